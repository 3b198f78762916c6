"""Describes register changes in words: the fields that differ, with their texts before and after."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import timedelta
from functools import partial
from typing import cast

from django.db.models import BooleanField, OuterRef, Subquery

from nerima_core.common.wareki import format_date
from nerima_core.history.changes import ValueFormatter
from nerima_core.history.conflicts import Difference
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.timeline import is_same
from registry.records.interview import answer_columns, stored_answers
from registry.records.interview.question_definitions import questions
from registry.records.models import RecordVersion
from registry.records.register_changes.events import Change, Event, Trail
from registry.records.register_changes.registers import RecordRegister, Register
from registry.records.sheets.data_categories import UNCONFIRMED

type Descriptions = dict[Change, list[Difference]]
type Row = Mapping[str, object]

NOT_SHOWN = "（非表示）"
_OF_PAGES = ResultCache[Descriptions](room=256)


def describe(
    changes: Sequence[Change], user: User, *, is_cached: bool = False, is_outgoing: bool = False
) -> Descriptions:
    """Return what each change altered, as far as the user may read it. The number of queries has a fixed limit.

    Pass `is_cached` for the rows of one page. Pass `is_outgoing` for a text that leaves the office: a correction's new
    value is then hidden if a later correction has replaced it.
    """
    by_register = defaultdict(list)
    for change in changes:
        by_register[change.register].append(change)
    trail: Trail = {}
    descriptions: Descriptions = {}
    for register, own in by_register.items():
        read = partial(_describe_register, register, own, user, is_outgoing=is_outgoing)
        key = (tuple(own), rules.reach(user), is_outgoing)
        descriptions |= _OF_PAGES.get(key, read, trail) if is_cached else read()
    return descriptions


def _describe_register(register: Register, changes: Sequence[Change], user: User, *, is_outgoing: bool) -> Descriptions:
    descriptions = _compare_versions(register, [change for change in changes if change.former_version])
    corrections = [change for change in changes if change.writes]
    descriptions |= _describe_corrections(register, corrections, user, is_outgoing=is_outgoing)
    descriptions |= _describe_ends(register, [change for change in changes if change.event == Event.ENDED], user)
    for change in changes:
        if change.event == Event.NEW:
            descriptions[change] = [Difference(register.summary_label, "", change.version.summary)]
        elif change.former_holder:
            descriptions[change] = [Difference("所管課", change.former_holder.full_name, change.holder.full_name)]
    return descriptions


def _describe_ends(register: Register, changes: Sequence[Change], user: User) -> Descriptions:
    """Give the reason of each end. That of a record is on the sheet that ends it, which not everybody may open."""
    reasons: dict[int | None, str] = {}
    is_record = isinstance(register, RecordRegister)
    if is_record and (keys := [change.end_version for change in changes if change.end_version]):
        sheets = rules.permitted(register.rows.filter(pk__in=keys), user, register.view_permission)
        reasons = dict(sheets.values_list("pk", "end_reason"))
    descriptions = {}
    for change in changes:
        reason = change.version.end_reason
        if is_record:
            last_day = format_date(change.day - timedelta(days=1))
            if change.end_version:
                reason = reasons.get(change.end_version) or "終了の手続"
            else:
                reason = "提供する課の同意の撤回" if reason else "期間の満了"
            reason += f"（{last_day}まで）"
        descriptions[change] = [Difference("終了の理由", "", reason)]
    return descriptions


def _compare_versions(register: Register, changes: Sequence[Change]) -> Descriptions:
    if not changes:
        return {}
    labels = _labels(register, is_correction=False)
    keys = {key for change in changes for key in (change.version.pk, change.former_version) if key}
    rows = {row["pk"]: row for row in register.rows.filter(pk__in=keys).values("pk", *labels)}
    parts = register.parts(keys)
    descriptions = {}
    for change in changes:
        old = change.former_version or 0
        new = change.version.pk
        descriptions[change] = list(_differences(register, labels, rows[old], rows[new]))
        if parts.get(old, []) != parts.get(new, []):
            descriptions[change].append(Difference(register.parts_label, "\n".join(parts[old]), "\n".join(parts[new])))
    return descriptions


def _describe_corrections(
    register: Register, changes: Sequence[Change], user: User, *, is_outgoing: bool
) -> Descriptions:
    """Compare each corrected version with its history row before, and hide the removed words where need be."""
    if not changes:
        return {}
    labels = _labels(register, is_correction=True)
    history = register.model.history
    earlier = history.filter(id=OuterRef("id"), history_id__lt=OuterRef("history_id")).order_by("-history_id")
    written = history.filter(history_id__in=[write for change in changes for write in change.writes])
    previous = dict(written.values_list("history_id", Subquery(earlier.values("history_id")[:1])))
    states = history.filter(history_id__in={*previous, *filter(None, previous.values())})
    rows = {row["history_id"]: row for row in states.values("history_id", "id", "action_label", *labels)}
    keys = {row["id"] for row in rows.values()}
    readable = _with_readable_history(register, keys, user)
    restricted = register.rows.filter(pk__in=keys if is_outgoing else keys - readable)
    current = {row["pk"]: row for row in restricted.values("pk", *labels)}
    descriptions = {}
    for change in changes:
        found = []
        for write in filter(previous.get, change.writes):
            row = rows[write]
            replaced = {later.label for later in _differences(register, labels, row, current.get(row["id"], row))}
            for difference in _differences(register, labels, rows[previous[write]], row):
                before = difference.before if row["id"] in readable else NOT_SHOWN
                after = NOT_SHOWN if difference.label in replaced else difference.after
                found.append(Difference(difference.label, before, after))
        # A correction of rows in another table, such as an activity's forms, is only named.
        descriptions[change] = list(dict.fromkeys(found)) or [
            Difference(rows[change.writes[0]]["action_label"], "", "")
        ]
    return descriptions


def _with_readable_history(register: Register, keys: Collection[int], user: User) -> set[int]:
    if not rules.may(user, register.history_page):
        return set()
    versions = register.rows.filter(pk__in=keys)
    return set(rules.permitted(versions, user, register.history_page).values_list("pk", flat=True))


def _labels(register: Register, *, is_correction: bool) -> dict[str, str]:
    """Return the compared fields with their labels. A link to another row is left to the name printed beside it."""
    meta = register.model._meta
    labels = register.compared_fields(is_correction=is_correction)
    labels = {name: label for name, label in labels.items() if not meta.get_field(name).is_relation}
    bundles = [field.name for field in meta.fields if hasattr(field, "changed_parts") or field.name == "answers"]
    return labels | dict.fromkeys(bundles, "")


def _differences(register: Register, labels: Mapping[str, str], before: Row, after: Row) -> Iterator[Difference]:
    formatter = ValueFormatter()
    for name, label in labels.items():
        old = before[name]
        new = after[name]
        if is_same(old, new):
            continue
        field = register.field(name)
        if name == "answers":
            yield from _changed_answers(*(_as_record(register, labels, row) for row in (before, after)))
        elif hasattr(field, "changed_parts"):
            yield from (Difference(*part) for part in field.changed_parts(old or {}, new or {}))
        elif formatter.shown(field, old) != formatter.shown(field, new):
            is_question = name in answer_columns.FIELDS or isinstance(field, BooleanField)
            blank = UNCONFIRMED if is_question else ""
            yield Difference(label, formatter.shown(field, old) or blank, formatter.shown(field, new) or blank)


def _as_record(register: Register, names: Collection[str], row: Row) -> RecordVersion:
    return cast(RecordVersion, register.model(**{name: row[name] for name in names}))


def _changed_answers(before: RecordVersion, after: RecordVersion) -> Iterator[Difference]:
    for key in stored_answers.inheritable_answers(before.answers) | stored_answers.inheritable_answers(after.answers):
        question = questions()[key]
        blank = "" if question.when else UNCONFIRMED  # a conditional question may not have been asked
        old = question.words(before) or blank
        new = question.words(after) or blank
        if old != new:
            yield Difference(question.label, old, new)
