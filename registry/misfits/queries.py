"""What the rules find: for departments, for a user, and for the page of one row."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date
from functools import lru_cache, partial
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Value
from django.db.models.functions import JSONObject

from history.memo import Memo
from history.writing import Actor
from organization import modules
from organization import rules as permissions
from organization.models import Role, User
from registry.misfits.rules import Misfit, Remedy, Rule, all_rules
from registry.models import Dismissal

_SUSPECTS: Memo[set[str]] = Memo()
_SIFTED: Memo[set[int]] = Memo()


def find(asked: Iterable[tuple[Rule, QuerySet]], day: date, reader: Actor) -> list[Misfit]:
    """The misfits among some of each rule's `rows`, dismissed ones too; a query a rule, and few for what it finds."""
    found: list[Misfit] = []
    for rule, rows in asked:
        same = rule.model.objects.filter(pk=OuterRef("pk"))
        is_visible = Exists(permissions.permitted(same, reader, f"view_{rule.model._meta.model_name}"))
        # A page's lookup may join a row more than once.
        if read := list(dict.fromkeys(rule.read(rows.annotate(is_visible=is_visible).order_by("pk")))):
            found += rule.misfits(read, day)
    standing = Dismissal.objects.filter(rule__in={one.rule.code for one in found}, is_undone=False)
    dismissals = {(one.rule, one.case, one.fact): one for one in standing}
    for one in found:
        one.dismissal = None if one.is_blocking else dismissals.get(one.key)
    return found


def of_departments(departments: Collection[int] | None, day: date, reader: Actor) -> list[Misfit]:
    """Of these departments, or with None of all; without mere warnings."""
    codes = _suspects(_asked(all_rules(), departments, day))
    return _in_effect(_asked(codes, departments, day), day, reader)


def _asked(codes: Collection[str], departments: Collection[int] | None, day: date) -> list[tuple[Rule, QuerySet]]:
    asked = [(rule, _rows(rule, day)) for rule in all_rules().values() if rule.code in codes and _is_on(rule)]
    if departments is None:
        return asked
    return [(rule, rows.filter(rule.model.owned_by(departments))) for rule, rows in asked]


def _suspects(asked: list[tuple[Rule, QuerySet]]) -> set[str]:
    """Most rules find nothing on most days: one narrow query says which of them are worth reading."""
    parts = [rows.order_by().values_list(Value(rule.code), flat=True) for rule, rows in asked]
    return set(parts[0].union(*parts[1:])) if parts else set()


def _in_effect(asked: list[tuple[Rule, QuerySet]], day: date, reader: Actor) -> list[Misfit]:
    return [one for one in find(asked, day, reader) if one.since is not None]


@lru_cache(maxsize=64)  # putting them together takes longer than the database's answer
def _rows(rule: Rule, day: date) -> QuerySet:
    """Never evaluated itself: each caller filters a copy."""
    return rule.rows(day)


def _is_on(rule: Rule) -> bool:
    return modules.is_on(f"view_{rule.model._meta.model_name}")


def of_user(user: User, day: date) -> list[Misfit]:
    """All for the office and the auditor, else those of the user's departments; the newest first."""
    sees_all = not user.roles_today.isdisjoint({Role.OFFICE, Role.AUDITOR})
    trail: dict[int, Any] = {}
    asked = []
    for rule, rows in _asked(_kept_suspects(day, trail), None if sees_all else own_departments(user), day):
        if not rule.is_sifted:
            asked.append((rule, rows))
        elif keys := _SIFTED.get((day, rule.code), partial(rule.sift, _rows(rule, day), day), trail):
            asked.append((rule, rows.filter(pk__in=keys)))
    found = _in_effect(asked, day, user)
    return sorted((one for one in found if one.is_visible), key=lambda one: one.since or day, reverse=True)


def _kept_suspects(day: date, trail: dict[int, Any]) -> set[str]:
    """Of the whole ward, so that all users share the answer."""
    groups: dict[object, list[tuple[Rule, QuerySet]]] = defaultdict(list)
    for rule, rows in _asked(all_rules(), None, day):
        groups[rule.is_sifted, rule.model if rule.is_costly or rule.is_sifted else None].append((rule, rows))
    codes: set[str] = set()
    for asked in groups.values():
        codes |= _SUSPECTS.get((day, *(rule.code for rule, _ in asked)), partial(_suspects, asked), trail)
    return codes


def own_departments(user: User) -> set[int]:
    """Those for which the user works as a clerk or a head."""
    return user.departments_of(one for one in user.assignments_today if one.role in (Role.CLERK, Role.HEAD))


def of_row(rule: Rule, row: Any, day: date, reader: Actor) -> Misfit | None:
    """What `rule` says of one of its model's rows."""
    return next(iter(find([(rule, _rows(rule, day).filter(pk=row.pk))], day, reader)), None)


@dataclass(frozen=True)
class Mark:
    """A misfit on a page, with what the user may do about it. `is_own`: it is about the page's own row."""

    misfit: Misfit
    is_own: bool
    remedies: list[Remedy]
    may_dismiss: bool


def with_marks(rows: QuerySet, day: date, *, but: Collection[Any] = ()) -> QuerySet:
    """For `marks`: a rule that has nothing for the page needs no query of its own to know that.

    `but`: the models of the row's parts, which the page reads through `with_part_marks` where it has any.
    """
    model: Any = rows.model
    shown = tuple(rule for rule in all_rules().values() if model in rule.pages() and rule.model not in but)
    annotated: QuerySet = rows.annotate(may_have_marks=_may_have_marks(shown, model, day))
    return annotated


def with_part_marks(rows: QuerySet, whole: Any, day: date) -> QuerySet:
    """The same for rows whose marks also stand on the page of the model `whole`."""
    model: Any = rows.model
    shown = tuple(rule for rule in all_rules().values() if whole in rule.pages() and rule.model is model)
    annotated: QuerySet = rows.annotate(may_have_marks=_may_have_marks(shown, model, day))
    return annotated


def marks(user: User, row: Any, day: date, parts: Iterable[Any] = ()) -> list[Mark]:
    """For the page of `row`, which was read through `with_marks`."""
    codes = {code for one in (row, *parts) for code, may_have in one.may_have_marks.items() if may_have}
    suspect = [rule for rule in all_rules().values() if rule.code in codes]
    found = find([(rule, _shown_on(rule, type(row), row.pk, day)) for rule in suspect], day, user)
    return [_mark(user, one, type(row)) for one in found if one.is_visible]


def _mark(user: User, misfit: Misfit, model: Any) -> Mark:
    is_own = misfit.rule.pages()[model] == misfit.rule.case_field
    remedies = misfit.remedies if is_own and misfit.dismissal is None else ()
    allowed = [one for one in remedies if permissions.may_on(user, one.action, one.row)]
    action = "undo_dismissal" if misfit.dismissal else "dismiss_misfit"
    return Mark(misfit, is_own, allowed, not misfit.is_blocking and permissions.may_on(user, action, misfit.row))


def _shown_on(rule: Rule, model: Any, key: Any, day: date) -> QuerySet:
    return _rows(rule, day).filter(rule.shown_on(model, key)).order_by()


@lru_cache(maxsize=32)  # putting it together takes longer than the database's answer
def _may_have_marks(shown: tuple[Rule, ...], model: Any, day: date) -> JSONObject:
    return JSONObject(**{rule.code: Exists(_shown_on(rule, model, OuterRef("pk"), day)) for rule in shown})
