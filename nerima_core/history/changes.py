"""Turns a row's audit trail into readable entries, field by field with Japanese labels."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from itertools import accumulate, zip_longest
from typing import Any

from django.db import models

from nerima_core.common import fiscal_year, inclusive_end_dates
from nerima_core.common.templatetags.ui import moment_text
from nerima_core.common.wareki import format_date
from nerima_core.history import actions, deleted_rows
from nerima_core.history.encrypted_texts import Decrypted
from nerima_core.history.versions import VersionModel


@dataclass(frozen=True)
class Change:
    """One field that a write changed: its label, and its old and new value as display text."""

    label: str
    before: str
    after: str


@dataclass(frozen=True)
class HistoryEntry:
    """One write in a row's history: when, who, what, why, and the fields that it changed.

    A row's first entry lists its `SHOWN_AT_CREATION` fields. `row` is the tracked row; `before` and `after` are its
    history rows.
    """

    when: datetime
    actor_name: str
    actor_department: str
    actor_role: str
    action: str
    action_label: str
    reason: str
    subject: str
    changes: list[Change]
    row: Any = None
    before: Any = None
    after: Any = None

    @property
    def typed_reason(self) -> str:
        """The reason that the user entered for this write, or "" if none was given."""
        return actions.entered_reason(self.action, self.action_label, self.reason)


# Bookkeeping columns that are never listed as changes; readers want the form's fields.
UNLISTED_FIELDS = {"lock", "text_digest", "token", "undo_log", "coverage", "unaffected_coverage", "change_rows"}
# These repeat other fields as JSON. A row's own page shows the step and its reason; only the auditor sees these.
_SNAPSHOT_FIELDS = {"published_facts", "waived_updates"}


def entries(
    rows: Iterable[models.Model],
    subjects: Mapping[models.Model, str] | None = None,
    reword: Callable[[HistoryEntry], HistoryEntry] = lambda entry: entry,
) -> list[HistoryEntry]:
    """Return the history entries of the tracked `rows`, newest first, with one query per table.

    `subjects` maps rows to display names. If it is given, what one request wrote by one action is merged into one
    entry. `reword` can alter each entry before the merge. Foreign keys cost further queries unless `rows` have loaded
    them (`select_related`).
    """
    rows = list(rows)
    trails = trails_of(rows)
    found: list[tuple[datetime, int, HistoryEntry]] = []
    for row in rows:
        trail = _last_of_each_step(trails[type(row), row.pk])
        names = ValueFormatter(row)
        subject = (subjects or {}).get(row, row.trail_subject)  # type: ignore[attr-defined]
        # Keeps the order of the entries even if the clock was set back.
        reached = accumulate((written.history_date for written in trail), max)
        for before, after, at in zip([None, *trail], trail, reached, strict=False):
            found.append((at, after.history_id, reword(_entry(row, before, after, names, subject))))
    if subjects:
        return _grouped(found)
    found.sort(key=lambda item: item[:2], reverse=True)
    return [entry for *_, entry in found]


def _last_of_each_step(trail: list[Any]) -> list[Any]:
    """Drop all but the last of consecutive history rows with the same HTTP request, user, action and reason.

    The first row always stays.
    """

    def step(written: Any) -> tuple[object, ...]:
        return written.request_id, written.history_user_id, written.action, written.history_change_reason

    return [
        written
        for written, following in zip_longest(trail, trail[1:])
        if written is trail[0] or not (written.request_id and following and step(written) == step(following))
    ]


def between(pairs: Iterable[tuple[Any, Any]]) -> list[list[Change]]:
    """Return the changed fields for each (before, after) pair of history rows.

    Where `before` is None, the initial values are listed.
    """
    pairs = list(pairs)
    if not pairs:
        return []
    names = ValueFormatter(pairs[0][1].instance_type())
    for field in pairs[0][1].tracked_fields:
        if field.remote_field is not None:
            keys = {getattr(row, field.attname) for pair in pairs for row in pair if row}
            names.learn(field.remote_field.model, keys)
    told = [_changes(before, after, names) for before, after in pairs]
    return [[change for change in changes if change.before or change.after] for changes in told]


def trails_of(rows: Iterable[Any]) -> dict[tuple[type, Any], list[Any]]:
    """Return a dict from (model, primary key) to that row's history rows, oldest first."""
    keys: dict[Any, list[Any]] = {}
    for row in rows:
        keys.setdefault(type(row), []).append(row.pk)
    found: dict[tuple[type, Any], list[Any]] = {(model, pk): [] for model, pks in keys.items() for pk in pks}
    for model, pks in keys.items():
        for entry in model.history.filter(**{f"{model._meta.pk.attname}__in": pks}).order_by("history_id"):
            found[model, getattr(entry, model._meta.pk.attname)].append(entry)
    return found


def _grouped(found: list[tuple[datetime, int, HistoryEntry]]) -> list[HistoryEntry]:
    """Merge the history entries into one per HTTP request and action, newest first.

    Reads and side effects join the request's main action. Entries written outside an HTTP request stay separate.
    """
    main: dict[tuple[str, int], HistoryEntry] = {}
    for *_, entry in found:
        if not actions.is_incidental(entry.action):
            main.setdefault((entry.after.request_id, entry.after.history_user_id), entry)
    groups: dict[object, list[tuple[datetime, int, HistoryEntry]]] = {}
    for number, (when, serial, entry) in enumerate(found):
        request = entry.after.request_id
        if request and actions.is_incidental(entry.action):
            lead = main.get((request, entry.after.history_user_id), entry)
            reason = entry.typed_reason or lead.reason
            entry = replace(entry, action=lead.action, action_label=lead.action_label, reason=reason)
        groups.setdefault((request, entry.action) if request else number, []).append((when, serial, entry))
    newest_first = sorted(groups.values(), key=lambda group: max(item[:2] for item in group), reverse=True)
    return [joined(_without_bookkeeping_only([entry for *_, entry in group])) for group in newest_first]


def _without_bookkeeping_only(parts: list[HistoryEntry]) -> list[HistoryEntry]:
    """Drop the entries that list no change and whose model has bookkeeping fields, unless that would leave none."""
    return [part for part in parts if part.changes or not part.after.instance_type.BOOKKEEPING] or parts


def joined(parts: list[HistoryEntry]) -> HistoryEntry:
    """Merge the history entries of several rows into one entry.

    A change common to all the rows is listed once. Any other is labelled with the names of its rows.
    """
    if len(parts) == 1:
        return parts[0]
    subjects = list(dict.fromkeys(part.subject for part in parts))
    told: dict[Change, list[str]] = {}
    for part in parts:
        for change in part.changes:
            told.setdefault(change, []).append(part.subject)
    changes = [
        change
        if set(where) == set(subjects)
        else replace(change, label=f"{'、'.join(dict.fromkeys(where))}　{change.label}".lstrip())
        for change, where in told.items()
    ]
    reason = next((part.reason for part in parts if part.typed_reason), parts[0].reason)
    return replace(parts[0], subject="、".join(subjects), changes=changes, reason=reason)


def _entry(row: models.Model, before: Any, after: Any, names: ValueFormatter, subject: str) -> HistoryEntry:
    return HistoryEntry(
        when=after.history_date,
        actor_name=after.actor_name,
        actor_department=after.actor_department,
        actor_role=after.actor_role,
        action=after.action,
        action_label=after.action_label,
        reason=after.history_change_reason,
        subject=subject,
        changes=_changes_on_page(row, before, after, names) if before else _first_values(after, names),
        row=row,
        before=before,
        after=after,
    )


def bookkeeping_fields(model: Any) -> set[str]:
    """Return the names of the model's fields that a page's history omits: bookkeeping fields and JSON snapshots."""
    return {*_SNAPSHOT_FIELDS, *model.BOOKKEEPING}


def _first_values(after: Any, names: ValueFormatter) -> list[Change]:
    shown = after.instance_type.SHOWN_AT_CREATION
    if not shown:
        return []
    others = [field.name for field in after.tracked_fields if field.name not in shown]
    return [change for change in _changes(None, after, names, others) if change.after]


def _changes_on_page(row: models.Model, before: Any, after: Any, names: ValueFormatter) -> list[Change]:
    """Return the changed fields between two history rows, for display in a page's history.

    A dated setting's stored end date is exclusive, and is shown as the last day in force, as in its edit form.
    """
    old, new = (getattr(state, inclusive_end_dates.STORED, None) for state in (before, after))
    if old == new or isinstance(row, VersionModel):
        return _changes(before, after, names, bookkeeping_fields(after.instance_type))
    end = Change(
        inclusive_end_dates.last_day_label(type(row)),
        inclusive_end_dates.last_day_text(old),
        inclusive_end_dates.last_day_text(new),
    )
    return [*_changes(before, after, names, [inclusive_end_dates.STORED]), end]


def _changes(before: Any, after: Any, names: ValueFormatter, without: Collection[str] = ()) -> list[Change]:
    changed = []
    is_deleted = after.history_type == "-"  # a deletion's history row repeats the last values
    for field in after.tracked_fields:
        old, new = getattr(before, field.attname, None), getattr(after, field.attname)
        # a proposed value is shown with the step that finalizes it
        if states := after.instance_type.PROPOSED_IN.get(field.name):
            old = None if getattr(before, "status", None) in states else old
            new = old if after.status in states else new
        if is_deleted:
            old, new = new, None
        if hasattr(field, "changed_parts") and field.name not in without:  # one column that holds several fields
            changed += [Change(*part) for part in field.changed_parts(old or {}, new or {})]
        elif old != new and field.name not in UNLISTED_FIELDS and field.name not in without and not field.primary_key:
            label = label_of(after.instance_type, field)
            changed.append(Change(label, names.shown(field, old), names.shown(field, new)))
    return changed


def label_of(model: Any, field: models.Field) -> str:
    """Return the field's label in a history: the model's `TRAIL_LABELS` entry, or else the verbose name."""
    return str(model.TRAIL_LABELS.get(field.name, field.verbose_name))


def changes_between_values(history: Any, before: Mapping[str, Any], after: Mapping[str, Any]) -> list[Change]:
    """Return the fields that differ between two dicts of a row's canonical values (see `history.chain.content_of`).

    `history` is the history model that the row belongs to.
    """
    live, fields = history.instance_type, {field.attname: field for field in history._meta.concrete_fields}
    fields |= {field.attname: field for field in live._meta.concrete_fields if field.attname in fields}
    names = ValueFormatter(live())
    return [
        Change(str(field.verbose_name), *(names.shown(field, field.to_python(side[name])) for side in (before, after)))
        for name, field in fields.items()
        if name in before and name in after and before[name] != after[name]
    ]


def text_of(row: models.Model, field: models.Field) -> str:
    """Return the field's current value on the row, formatted as in its history."""
    return ValueFormatter(row if field.is_relation else None).shown(field, field.value_from_object(row))


def _plain(value: object) -> str:
    """Return the value as text. A dict of lists, such as the answers to choices, gets one line per key."""
    if isinstance(value, dict) and all(isinstance(one, list) for one in value.values()):
        return "\n".join(f"{name}：{'、'.join(map(str, one))}" for name, one in value.items())
    return str(value)


class ValueFormatter:
    """Formats field values for display in a history, and caches the names of the rows that foreign keys point to.

    Related rows already loaded on `row` cost no query. Any other is fetched once.
    """

    def __init__(self, row: models.Model | None = None) -> None:
        self._known: dict[tuple[type, Any], str] = {}
        if row is None:
            return
        for field in row._meta.concrete_fields:
            if field.remote_field is not None and field.is_cached(row):  # type: ignore[attr-defined]
                target = getattr(row, field.name)
                self._known[field.remote_field.model, field.value_from_object(row)] = (
                    "" if target is None else str(target)
                )

    def learn(self, model: Any, keys: Collection[Any]) -> None:
        """Fetch and cache the display names of the model's rows with these primary keys, in bulk."""
        found = deleted_rows.in_bulk(model, [key for key in keys if (model, key) not in self._known])
        self._known |= {(model, key): str(target) for key, target in found.items()}

    def shown(self, field: models.Field, value: Any) -> str:
        """Return a value of the field as display text, or "" if it is empty."""
        if value in (None, "", {}):
            return ""
        if field.remote_field is not None:
            return self._related(field.remote_field.model, value)
        if field.flatchoices:
            return str(dict(field.flatchoices).get(value, value))
        if field.name == "fiscal_year":
            return fiscal_year.label(value)
        if isinstance(value, datetime):
            return moment_text(value)
        if isinstance(value, date):
            return format_date(value)
        if isinstance(value, bool):
            yes, no = getattr(field.model, "ANSWER_WORDS", {}).get(field.name, ("はい", "いいえ"))
            return str(yes if value else no)
        if hasattr(field, "in_words"):
            return field.in_words(value)
        texts = getattr(field.model, "CODE_LISTS", {}).get(field.name, {})
        value = value.split(",") if texts and isinstance(value, str) else value
        if isinstance(value, list):
            # The findings of an audit trail verification are a list of dicts of texts.
            return "、".join(
                " ".join(map(str, item.values())) if isinstance(item, dict) else str(texts.get(item, item))
                for item in value
            )
        return value if isinstance(value, Decrypted) else _plain(value)

    def _related(self, model: Any, pk: Any) -> str:
        key = (model, pk)
        if key not in self._known:
            target = deleted_rows.in_bulk(model, [pk]).get(pk)
            self._known[key] = str(target) if target is not None else str(pk)
        return self._known[key]
