"""Finds the writes that an undo will not reverse: those made after its step, to its rows or to rows that
refer to them.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any, Protocol

from django.db.models import Field, ForeignKey, Model
from django.urls import NoReverseMatch, resolve, reverse

from nerima_core.common.wareki import format_date
from nerima_core.history.changes import UNLISTED_FIELDS, trails_of
from nerima_core.history.related_objects import dependants
from nerima_core.organization import rules
from nerima_core.organization.models import User

Key = tuple[type[Model], int]
_GONE = ("is_struck", "is_removed")
# For each model, the URL argument that precedes the primary key in its undo routes.
ROUTE_PREFIXES: dict[type[Model], object] = {}


class HistoryRow(Protocol):
    """The attributes that this module reads from a row of the audit trail."""

    action: str
    request_id: str
    history_date: datetime
    tracked_fields: Sequence[Field]


@dataclass(frozen=True)
class Scope:
    """Where to look for the changes that were made after an action, and that undoing the action will leave.

    own         the rows that the action wrote; the undo restores the fields that it wrote there
    near        other rows that may have been changed because of the action
    restored    rows that the undo restores as a whole
    also_steps  names of actions that count as the action, besides those whose rule names the undo as `reverse`
    takes_back  later actions that the undo reverses too
    ended_on    a version that was ended on this day counts as a later change, even if that was entered first
    """

    own: Sequence[Model]
    near: Sequence[Model] = ()
    restored: Sequence[Model] = ()
    also_steps: Collection[str] = ()
    takes_back: Collection[str] = ()
    ended_on: date | None = None


@dataclass
class Remainder:
    """A row that was changed again after the action being undone, with the changes that the undo will leave.

    It is listed on the undo's page. `writes` maps each later action to its history row, the labels of the fields that
    it wrote ("" unless the row is in `Scope.own`), and the URL of its own undo, if any.
    """

    title: str
    url: str
    writes: dict[str, tuple[HistoryRow, str, str]] = field(default_factory=dict)
    outcome: str = ""  # a sentence on what remains, where the writes do not show it


def writes_left_by_undo(user: User, undo: str, scope: Scope) -> list[Remainder]:
    """Return the rows in `scope` that were changed after the action being undone, in ways that `undo` will leave.

    Only rows that `user` may see are returned. A row without a page of its own is listed under the row that it belongs
    to.
    """
    steps = {*scope.also_steps, *(action for action, rule in rules.RULES.items() if rule.reverse == undo)}
    own = [one for trail in trails_of(scope.own).values() for one in trail if one.action in steps]
    if not own:
        return []
    step = max(own, key=lambda one: one.history_date)

    def is_later(before: HistoryRow | None, after: HistoryRow) -> bool:
        is_step = after.request_id == step.request_id and (step.request_id or after.action in steps)
        if is_step or after.action in scope.takes_back:
            return False
        had_end, end = (getattr(one, "valid_to", None) for one in (before, after))
        ended_with_it = bool(end and getattr(before, "valid_from", None)) and had_end != end == scope.ended_on
        return ended_with_it or after.history_date > step.history_date

    given = {key: row for row in (*scope.near, *scope.own) for key in (_key(row), _identity(row)) if key}
    rows = _visible(user, given)
    pages = given | {key: row for key, row in rows.items() if _url(row)}
    resumed = {(type(row), getattr(row, "replaces_id", None)) for row in scope.restored}
    found: dict[str, Remainder] = {}
    for key, trail in trails_of(rows.values()).items():
        row = rows[key]
        page = pages.get(key) or next((pages[one] for one in _targets(row) if one in pages), None)
        if page is None or _key(page) not in rows or {row, page} & {*scope.restored} or not _url(page):
            continue
        if getattr(page, "is_end", False):  # an end is listed under the record that it ends
            page = getattr(page, "replaces")  # noqa: B009
        # If a change has ended a version, list the change and not the end.
        is_changed = hasattr(row, "replaced_by") and row.replaced_by.filter(valid_from__isnull=False).exists()
        restores = {"valid_to"} if key in resumed or is_changed else set()
        for write, fields in _writes_still_in_effect(trail, is_later, steps if row in scope.own else (), restores):
            if _view(type(row)) or (write.action in rules.RULES and rules.may(user, write.action)):
                title = f"{page._meta.verbose_name}：{page}"
                # A change of status is undone on the proposal.
                undone = filter(None, [page, getattr(row, "proposal", None) if "status" in fields else None])
                names = "、".join(fields.values()) if row in scope.own else ""
                entry = found.setdefault(_url(page), Remainder(title, _url(page)))
                entry.writes.pop(write.action, None)  # reinsert, to keep the order in which the end's steps were taken
                entry.writes[write.action] = write, names, _undo_url(user, write.action, undone)
                if "valid_to" in fields and "valid_from" not in fields and (last := getattr(row, "last_day", None)):
                    entry.outcome = f"{format_date(last)}で終了したままになります。"
    return list(found.values())


def _visible(user: User, given: Iterable[Key]) -> dict[Key, Model]:
    """Return the `given` rows and those with a foreign key to one, by (model, pk), as far as `user` may see them.

    Models without a history are left out. Those without a view permission of their own are included only if they are in
    the same apps as the given rows.
    """
    keys: dict[type[Model], set[int]] = defaultdict(set)
    for model, pk in given:
        keys[model].add(pk)
    apps = {model._meta.app_label for model in keys}
    found: dict[Key, Model] = {}
    for model, pks in dependants(keys).items():
        keys[model] |= pks
    for model, pks in keys.items():
        if hasattr(model, "history") and (_view(model) or model._meta.app_label in apps):
            rows = model._base_manager.filter(pk__in=pks).order_by("pk")
            found |= {_key(row): row for row in (rules.permitted(rows, user, _view(model)) if _view(model) else rows)}
    return found


def _writes_still_in_effect(
    trail: Sequence[HistoryRow],
    is_later: Callable[[HistoryRow | None, HistoryRow], bool],
    steps: Collection[str],
    restores: set[str],
) -> Iterator[tuple[HistoryRow, dict[str, str]]]:
    """Yield each history row in `trail` that came after the action being undone and is still in effect.

    Each comes with a dict from name to label of the fields that it changed.
    """
    now = trail[-1] if trail else None
    is_gone = getattr(now, "status", "") == "withdrawn" or any(getattr(now, name, False) for name in _GONE)
    if now is None or (is_gone and is_later(None, trail[0])):
        return
    # by field: the value before the first later write, and the last such write
    last: dict[Field, tuple[object, HistoryRow]] = {}
    for before, after in zip([None, *trail], trail, strict=False):
        for one in after.tracked_fields:
            if one.name in UNLISTED_FIELDS or _value(before, one) == _value(after, one):
                continue
            first, _ = last.pop(one, (_value(before, one), None))
            if is_later(before, after):
                last[one] = first, after
            elif after.action in steps:
                restores.add(one.name)
    held = {
        one: write for one, (first, write) in last.items() if one.name not in restores and first != _value(now, one)
    }
    for write in trail:
        if fields := {one.name: str(one.verbose_name) for one in held if held[one] is write}:
            yield write, fields


def _value(entry: HistoryRow | None, column: Field) -> object:
    value = getattr(entry, column.attname, None)
    return None if getattr(value, "is_blank", not value) else value


def _undo_url(user: User, action: str, rows: Iterable[Model]) -> str:
    """Return the URL of the page on which `user` can undo `action` on one of `rows`, or "" if there is none."""
    undo = (rules.RULES[action].reverse if action in rules.RULES else "") or ""
    for row in rows if undo.startswith("undo_") else ():
        prefix = [ROUTE_PREFIXES[type(row)]] if type(row) in ROUTE_PREFIXES else []
        try:
            url = reverse(undo, args=[*prefix, row.pk])
        except NoReverseMatch:
            continue
        view: Any = resolve(url).func
        served = view.view_class(**view.view_initkwargs).queryset if hasattr(view, "view_class") else None
        if (prefix or (served is not None and served.model is type(row))) and rules.may_on(user, undo, row):
            return url
    return ""


def _key(row: Model) -> Key:
    return type(row), row.pk


def _targets(row: Model) -> list[Key]:
    return [(one.related_model, one.value_from_object(row)) for one in row._meta.fields if isinstance(one, ForeignKey)]


def _identity(row: Model) -> Key | None:
    """Return the key of the row that `row` is a version of, or None if it is not a version."""
    return next((key for key in _targets(row) if f"{key[0].__name__}Version" == type(row).__name__), None)


def _view(model: type[Model]) -> str:
    action = f"view_{model._meta.model_name}"
    return action if action in rules.RULES else ""


def _url(row: Model) -> str:
    """Return the URL of the row's page, or of the page of what it is a version of.

    Return "" if there is no such page with a view permission.
    """
    if _view(type(row)) and hasattr(row, "get_absolute_url"):
        return str(row.get_absolute_url())
    identity = _identity(row)
    return reverse(_view(identity[0]), args=[identity[1]]) if identity else ""
