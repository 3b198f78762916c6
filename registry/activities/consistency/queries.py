"""Runs the consistency rules for departments, for a user, or for one row's page."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import lru_cache, partial
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet

from nerima_core.common import municipality
from nerima_core.history.result_cache import ExistenceCache, ResultCache
from nerima_core.history.write_context import Actor
from nerima_core.organization import features
from nerima_core.organization import rules as permissions
from nerima_core.organization.models import Role, User
from nerima_core.web.tasks.sources import USERS_A_DAY
from nerima_core.web.tasks.start_dates import first_written
from registry.activities.consistency.rules import Inconsistency, Remedy, Rule, all_rules
from registry.activities.models import Dismissal

OWN = "own"
WATCHED = "watched"
_SUSPECTS = ExistenceCache(room=USERS_A_DAY)
_APPLYING: ResultCache[list[Rule]] = ResultCache(room=USERS_A_DAY)
_OWNED: ResultCache[frozenset[int]] = ResultCache(room=USERS_A_DAY)
_FOUND: ResultCache[list[Inconsistency]] = ResultCache(room=USERS_A_DAY)
_SIFTED: ResultCache[Mapping[int, Sequence[Any]]] = ResultCache(room=USERS_A_DAY)


def find(asked: Iterable[tuple[Rule, QuerySet]], day: date, reader: Actor) -> list[Inconsistency]:
    """Return the inconsistencies, dismissed ones included, that each rule finds in the queryset paired with it.

    It takes one query per rule, and a few more for what is found.
    """
    return _with_dismissals([one for rule, rows in asked for one in _misfits(rule, rows, day, reader)])


def _misfits(rule: Rule, rows: QuerySet, day: date, reader: Actor) -> list[Inconsistency]:
    suspects = _read_whole(rule, rows, day, reader)
    return list(rule.misfits(suspects, day)) if suspects else []


def _read_whole(rule: Rule, rows: QuerySet, day: date, reader: Actor) -> list[Any]:
    same = rule.model.objects.filter(pk=OuterRef("pk"))
    is_visible = Exists(permissions.permitted(same, reader, f"view_{rule.model._meta.model_name}"))
    # A page's lookup may join a row more than once.
    read = dict.fromkeys(rule.read(rows.annotate(is_visible=is_visible).order_by("pk")))
    # Checked here too, so that lists, detail pages and home pages agree.
    return [row for row in read if rule.may_apply(row, day)]


def _with_dismissals(found: list[Inconsistency]) -> list[Inconsistency]:
    standing = Dismissal.objects.filter(rule__in={one.rule.code for one in found}, is_undone=False)
    dismissals = {(one.rule, one.case, one.fact): one for one in standing}
    return [one if one.is_blocking else replace(one, dismissal=dismissals.get(one.key)) for one in found]


def of_departments(departments: Collection[int] | None, day: date, reader: Actor) -> list[Inconsistency]:
    """Return the inconsistencies of these departments, or of all if `departments` is None.

    Mere warnings, about rows that have not taken effect, are left out.
    """
    trail: dict[int, Any] = {}
    found = []
    for rule, keys in _suspect_keys(None if departments is None else frozenset(departments), day, trail):
        found += _effective_misfits(rule, rule.model.objects.filter(pk__in=keys), day, reader, trail)
    return _with_dismissals(found)


def _effective_misfits(
    rule: Rule, rows: QuerySet, day: date, reader: Actor, trail: dict[int, Any]
) -> list[Inconsistency]:
    """Return the inconsistencies of those sifted `rows` that have taken effect."""
    sifted = _sift(rule, day, trail)  # called again here, so that a cached result is invalidated with that one
    suspects = _read_whole(rule, rows, day, reader)
    misfits = rule.sifted_misfits(suspects, day, sifted) if suspects else []
    return [misfit for misfit in misfits if misfit.since is not None]


def _suspect_keys(
    departments: frozenset[int] | None, day: date, trail: dict[int, Any]
) -> Iterator[tuple[Rule, frozenset[int]]]:
    """Yield each rule that may find something in the departments, with the primary keys of the rows to examine."""
    for rule in _rules_worth_running(departments, day, trail):
        keys = frozenset(_sift(rule, day, trail))
        if keys and departments is not None:
            keys &= _OWNED.get((rule.model, departments, day), partial(_owned_keys, rule.model, departments), trail)
        if keys:
            yield rule, keys


def _sift(rule: Rule, day: date, trail: dict[int, Any]) -> Mapping[int, Sequence[Any]]:
    # Few rows are suspect, so the whole municipality is sifted once for all departments.
    return _SIFTED.get((rule, day), lambda: rule.sift(_rows(rule, day), day), trail)


def _rules_worth_running(departments: Collection[int] | None, day: date, trail: dict[int, Any]) -> list[Rule]:
    """Return the register consistency rules that have any rows to examine. Most find nothing on most days."""
    rules = [rule for rule in all_rules().values() if _is_on(rule)]
    if departments is not None:
        # A cached answer is free. Only before a new probe is it worth reading which rules apply to the departments.
        unanswered = _SUSPECTS.unanswered([_rows(rule, day) for rule in rules], trail)
        doubtful = {rule for rule in rules if _rows(rule, day) in unanswered}
        for model in dict.fromkeys(rule.model for rule in rules if rule in doubtful):
            key = (model, frozenset(departments), day)
            doubtful -= set(_APPLYING.get(key, partial(_applying_rules, model, departments, day), trail))
        rules = [rule for rule in rules if rule not in doubtful]
    # Probe the whole municipality for each rule's rows, so that all users share the cached answer and its SQL.
    found = _SUSPECTS.with_rows([_rows(rule, day) for rule in rules], trail)
    return [rule for rule in rules if _rows(rule, day) in found]


def _applying_rules(model: Any, departments: Collection[int], day: date) -> list[Rule]:
    rules = [rule for rule in all_rules().values() if rule.model is model]
    columns = {column for rule in rules for column in rule.columns}
    rows = list(model.objects.filter(model.owned_by(departments)).only("pk", *columns).order_by())
    return [rule for rule in rules if any(rule.may_apply(row, day) for row in rows)]


def _owned_keys(model: Any, departments: Collection[int]) -> frozenset[int]:
    return frozenset(model.objects.filter(model.owned_by(departments)).order_by().values_list("pk", flat=True))


@lru_cache(maxsize=256)  # building these querysets takes longer than running them
def _rows(rule: Rule, day: date) -> QuerySet:
    """Return the rows that a register consistency rule examines on `day`, as a cached queryset.

    Callers must filter a copy and never evaluate it directly.
    """
    return rule.rows(day)


def _is_on(rule: Rule) -> bool:
    return features.is_on(f"view_{rule.model._meta.model_name}")


def of_user(user: User, day: date, trail: dict[int, Any] | None = None) -> list[Inconsistency]:
    """Return the inconsistencies that the user may see, newest first, dismissed ones included.

    The office and auditors get those of all departments, and other users those of their own. Mere warnings, about rows
    that have not taken effect, are left out.
    """
    departments = None
    if user.roles_today.isdisjoint({Role.OFFICE, Role.AUDITOR}):
        departments = frozenset(own_departments(user))
    trail = {} if trail is None else trail

    def read(rule: Rule, keys: frozenset[int]) -> list[Inconsistency]:
        rows = rule.model.objects.filter(pk__in=keys).annotate(entered_at=first_written(rule.model))
        return [misfit for misfit in _effective_misfits(rule, rows, day, user, trail) if misfit.is_visible]

    whose = day, permissions.reach(user), municipality.last_read()
    found = []
    for rule, keys in _suspect_keys(departments, day, trail):
        found += _FOUND.get((rule, keys, whose), partial(read, rule, keys), trail)
    return sorted(_with_dismissals(found), key=lambda one: one.since or day, reverse=True)


def own_departments(user: User) -> set[int]:
    """Return the ids of the departments for which the user works as a clerk or a head."""
    return user.departments_of(one for one in user.assignments_today if one.role in (Role.CLERK, Role.HEAD))


def task_side(user: User, own: Collection[int], misfit: Inconsistency) -> str:
    """Return OWN if the inconsistency is the user's task, WATCHED if it is another's, or "" if the home
    page omits it.
    """
    if misfit.dismissal:
        return ""
    is_offices = Role.OFFICE in user.roles_today and (misfit.for_office or not misfit.departments)
    if is_offices or any(department.pk in own for department in misfit.departments):
        return "" if misfit.rule.has_other_task else OWN
    return "" if misfit.is_submitted else WATCHED


def of_row(rule: Rule, row: Any, day: date, reader: Actor) -> Inconsistency | None:
    """Return the inconsistency that the rule finds in this row, or None."""
    return next(iter(find([(rule, _rows(rule, day).filter(pk=row.pk))], day, reader)), None)


@dataclass(frozen=True)
class Mark:
    """An inconsistency as shown on a page, with the remedies open to the user.

    `is_own` means that it is about the page's own row.
    """

    misfit: Inconsistency
    is_own: bool
    remedies: list[Remedy]
    may_dismiss: bool


def marks(user: User, row: Any, day: date, parts: Sequence[Any] | None = None) -> list[Mark]:
    """Return the inconsistencies to show on the row's page, each with what the user may do about it.

    If the page has already loaded all the other rows whose inconsistencies it shows, pass them as `parts` to save
    queries.
    """
    model = type(row)
    asked = []
    for rule in all_rules().values():
        if model in rule.pages() and _may_concern(rule, row, parts, day):
            shown = _rows(rule, day).filter(rule.shown_on(model, row.pk))
            keys = list(shown.order_by().values_list("pk", flat=True))
            if keys:
                asked.append((rule, rule.model.objects.filter(pk__in=keys)))
    return [_mark(user, misfit, model) for misfit in find(asked, day, user) if misfit.is_visible]


def _may_concern(rule: Rule, row: Any, parts: Sequence[Any] | None, day: date) -> bool:
    if isinstance(row, rule.model):
        return rule.may_apply(row, day)
    if parts is None:
        return True
    return any(rule.may_apply(part, day) for part in parts if isinstance(part, rule.model))


def _mark(user: User, misfit: Inconsistency, model: Any) -> Mark:
    is_own = misfit.rule.pages()[model] == misfit.rule.case_field
    remedies = misfit.remedies if is_own and misfit.dismissal is None else ()
    allowed = [remedy for remedy in remedies if permissions.allowed(user, [remedy.action], remedy.row)]
    action = "undo_dismissal" if misfit.dismissal else "dismiss_misfit"
    may_dismiss = not misfit.is_blocking and bool(permissions.allowed(user, [action], misfit.row))
    return Mark(misfit, is_own, allowed, may_dismiss)
