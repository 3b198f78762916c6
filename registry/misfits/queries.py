"""What the rules find: for departments, for a user, and for the page of one row."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date
from functools import lru_cache, partial
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet
from django.db.models.functions import JSONObject

from common import municipality
from history.memo import Memo, Probes
from history.writing import Actor
from organization import modules
from organization import rules as permissions
from organization.models import Role, User
from registry.misfits.rules import Misfit, Remedy, Rule, all_rules
from registry.models import Dismissal
from web.tasks.arrivals import first_written
from web.tasks.sources import USERS_A_DAY

OWN = "own"
WATCHED = "watched"
_SUSPECTS = Probes(room=USERS_A_DAY)
_FOUND: Memo[list[Misfit]] = Memo(room=USERS_A_DAY)
_SIFTED: Memo[set[int]] = Memo()


def find(asked: Iterable[tuple[Rule, QuerySet]], day: date, reader: Actor) -> list[Misfit]:
    """The misfits among some of each rule's `rows`, dismissed ones too; a query a rule, and few for what it finds."""
    return _with_dismissals([one for rule, rows in asked for one in _misfits(rule, rows, day, reader)])


def _misfits(rule: Rule, rows: QuerySet, day: date, reader: Actor) -> list[Misfit]:
    same = rule.model.objects.filter(pk=OuterRef("pk"))
    is_visible = Exists(permissions.permitted(same, reader, f"view_{rule.model._meta.model_name}"))
    # A page's lookup may join a row more than once.
    read = list(dict.fromkeys(rule.read(rows.annotate(is_visible=is_visible).order_by("pk"))))
    return list(rule.misfits(read, day)) if read else []


def _with_dismissals(found: list[Misfit]) -> list[Misfit]:
    standing = Dismissal.objects.filter(rule__in={one.rule.code for one in found}, is_undone=False)
    dismissals = {(one.rule, one.case, one.fact): one for one in standing}
    return [one if one.is_blocking else replace(one, dismissal=dismissals.get(one.key)) for one in found]


def of_departments(departments: Collection[int] | None, day: date, reader: Actor) -> list[Misfit]:
    """Of these departments, or with None of all; without mere warnings."""
    asked = [(rule, _owned(rule, departments, day)) for rule in _suspects(day, {})]
    return [one for one in find(asked, day, reader) if one.since is not None]


def _owned(rule: Rule, departments: Collection[int] | None, day: date) -> QuerySet:
    return _rows(rule, day) if departments is None else _rows(rule, day).filter(rule.model.owned_by(departments))


def _suspects(day: date, trail: dict[int, Any]) -> list[Rule]:
    """Most rules find nothing on most days. Asked of the whole ward, so that all users share the answer."""
    rows = {rule: _rows(rule, day) for rule in all_rules().values() if _is_on(rule)}
    found = _SUSPECTS.with_rows(rows.values(), trail)
    return [rule for rule, its in rows.items() if its in found]


@lru_cache(maxsize=256)  # putting them together takes longer than the database's answer
def _rows(rule: Rule, day: date) -> QuerySet:
    """Never evaluated itself: each caller filters a copy."""
    return rule.rows(day)


def _is_on(rule: Rule) -> bool:
    return modules.is_on(f"view_{rule.model._meta.model_name}")


def of_user(user: User, day: date, trail: dict[int, Any] | None = None) -> list[Misfit]:
    """All for the office and the auditor, else those of the user's departments; the newest first."""
    departments = own_departments(user) if user.roles_today.isdisjoint({Role.OFFICE, Role.AUDITOR}) else None
    trail = {} if trail is None else trail

    def read(rule: Rule) -> list[Misfit]:
        rows = _owned(rule, departments, day)
        rows = rows.annotate(entered_at=first_written(rule.model))
        if rule.is_sifted:
            rows = rows.filter(pk__in=_SIFTED.get((day, rule.code), partial(rule.sift, _rows(rule, day), day), trail))
        return [one for one in _misfits(rule, rows, day, user) if one.since is not None and one.is_visible]

    whose = day, permissions.reach(user), municipality.last_read()
    found = [one for rule in _suspects(day, trail) for one in _FOUND.get((rule, whose), partial(read, rule), trail)]
    return sorted(_with_dismissals(found), key=lambda one: one.since or day, reverse=True)


def own_departments(user: User) -> set[int]:
    """Those for which the user works as a clerk or a head."""
    return user.departments_of(one for one in user.assignments_today if one.role in (Role.CLERK, Role.HEAD))


def task_side(user: User, own: Collection[int], misfit: Misfit) -> str:
    """Return whether it is the user's OWN task or WATCHED; empty where the home does not count it."""
    if misfit.dismissal:
        return ""
    is_offices = Role.OFFICE in user.roles_today and (misfit.for_office or not misfit.departments)
    if is_offices or any(department.pk in own for department in misfit.departments):
        return "" if misfit.rule.has_other_task else OWN
    return "" if misfit.is_submitted else WATCHED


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
