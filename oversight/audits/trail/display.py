"""Formats history rows for the auditor's page and the evidence PDF.

`history.changes` already formats choices, dates and foreign keys. Its texts also go into the index and exported files,
whose values must stay as released, so the remaining codes and JSON are formatted here.
"""

import json
import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.db import models

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history import changes
from nerima_core.history.changes import UNLISTED_FIELDS, Change, HistoryEntry
from nerima_core.history.links import Link
from nerima_core.history.sealed import SealedField
from nerima_core.printing import catalog, layout_parts
from nerima_core.printing.errors import UnknownSheet
from nerima_core.printing.part_names import label_of
from oversight.audits.sheet_history.fields import day_text
from oversight.audits.trail import codes, registers
from registry.activities.models import ActivityVersion
from registry.records.models.partners import ContactField

# A retired code, or a value that was tampered with, is shown as it is stored.
_UNREADABLE = (LookupError, TypeError, ValueError, AttributeError, UnknownSheet)
_HIDDEN_FIELDS = (SealedField, ContactField)
_WORDING = "printing.sheetlayout.wording"
_REGISTERED_ON = "registry.activityversion.registered_on"
# Models whose `__str__` is a code, and models whose `__str__` ends in an ISO date.
_NAMED_BY_CODE = {
    "records.papersection",
    "records.checklistanswer",
    "records.checkanswer",
    "incidents.statementsection",
}
_NAMED_BY_DATE = {"file_register.publicentry", "file_register.publishedstate"}
_ISO_DATE = re.compile(r"\d{4}-\d\d-\d\d$")


def between(pairs: Iterable[tuple[Any, Any]]) -> list[list[Change]]:
    """Return the changed fields of each (before, after) pair of history rows, with codes and JSON as readable text.

    This extends `history.changes.between`.
    """
    pairs, layouts = list(pairs), codes.Layouts()
    fields = fields_by_label(pairs[0][1]) if pairs else {}
    return [
        [one for change in found for one in _named(change, fields.get(change.label), before, after, layouts)]
        for (before, after), found in zip(pairs, changes.between(pairs), strict=True)
    ]


def with_readable_changes(writes: Sequence[HistoryEntry]) -> list[HistoryEntry]:
    """Return copies of the history entries whose changes show codes and JSON as readable text.

    An entry without an earlier state gets no changes. Runs a few queries per table.
    """
    found: dict[models.Model, list[Change]] = {}
    for model in {type(write.after) for write in writes}:
        pairs = [(write.before, write.after) for write in writes if write.before and type(write.after) is model]
        found |= {after: told for (_, after), told in zip(pairs, between(pairs), strict=True)}
    return [replace(write, changes=found.get(write.after, [])) for write in writes]


def fields_by_label(history: Any) -> dict[str, Any]:
    """Return a history model's tracked fields by verbose name, omitting fields that share their name with another."""
    labels = [str(field.verbose_name) for field in history.tracked_fields]
    return {label: one for label, one in zip(labels, history.tracked_fields, strict=True) if labels.count(label) == 1}


def coded_labels(history: Any) -> set[str]:
    """Return the labels of a history model's fields that store a code or JSON rather than readable text."""
    return {
        label
        for label, field in fields_by_label(history).items()
        if type(field) is models.JSONField or f"{field.model._meta.label_lower}.{field.name}" in codes.NAMERS
    }


def subject(register: str, text: str) -> str:
    """Return a row's display name for the audit trail page, from its model's label `register` and its
    `str()`, `text`.
    """
    if register in _NAMED_BY_CODE:
        return registers.filter_label(register)
    if register in _NAMED_BY_DATE:
        return _ISO_DATE.sub(lambda found: format_date(date.fromisoformat(found[0])), text)
    return text


def _named(change: Change, field: Any, before: Any, after: Any, layouts: codes.Layouts) -> list[Change]:
    if field is None:
        return [change]
    key = f"{field.model._meta.label_lower}.{field.name}"
    with suppress(*_UNREADABLE):
        if key == _WORDING:
            return _layout_text_changes(change.label, before, after)
        sides = ((before, change.before), (after, change.after))
        label = _day_label(after.instance) if key == _REGISTERED_ON else change.label
        return [Change(label, *(text and _text(key, field, row, text, layouts) for row, text in sides))]
    return [change]


def _day_label(version: ActivityVersion) -> str:
    """Return the label for an activity version's `registered_on`: registration date, change date, or both.

    That column fills two cells of the sheet, and a transfer (移管) copies whichever date came last.
    """
    if not version.replaces_id:
        return "登録年月日"
    return "登録・変更年月日" if version.moved else "変更年月日"


def _text(key: str, field: Any, row: Any, text: str, layouts: codes.Layouts) -> str:
    value = getattr(row, field.attname)
    if key in codes.NAMERS:
        return codes.NAMERS[key](value, row, layouts)
    if field.remote_field is not None:
        return subject(field.related_model._meta.label_lower, text)
    if isinstance(value, PartialDate) and value.start:
        return day_text(value) + ("以降継続" if value.is_open else "")
    if isinstance(field, models.TimeField):
        return f"{value.hour}時{value.minute:02}分"
    return codes.listed(value) if isinstance(value, dict) and not hasattr(field, "in_words") else text


def _layout_text_changes(label: str, before: Any, after: Any) -> list[Change]:
    """Return a Change for each text that differs between two history rows of a layout.

    They are labelled as in the layout editor. One more Change stands for any difference in structure or formatting.
    """
    sheet = catalog.for_layout(after.code)
    new = {name: getattr(after, name) for name in ("code", *layout_parts.PRINTED)}
    old: dict[str, Any] = new | {"wording": before.wording if before else {}}
    was = layout_parts.texts_of(old)
    now = layout_parts.texts_of(new)
    found = [
        Change(f"{label}：{label_of(sheet, new if path in now else old, path)}", was.get(path, ""), now.get(path, ""))
        for path in now | was
        if was.get(path, "") != now.get(path, "")
    ]
    if before and (not found or _settings(old) != _settings(new)):
        found.append(Change(f"{label}：構成・体裁", "", "変更あり（内容は保存値のとおり）"))
    return found


def _settings(layout: catalog.Layout) -> dict[layout_parts.Path, Any]:
    texts = layout_parts.texts_of(layout)
    return {path: value for path, value in layout_parts.leaves(layout) if path not in texts}


@dataclass(frozen=True)
class StoredValues:
    """The values that one write set, exactly as they were signed: each field's label, column name and JSON text."""

    sequence: int
    row: Any
    values: list[tuple[str, str, str]]


def stored_values(trails: Iterable[Sequence[Any]], links: Iterable[Link]) -> list[StoredValues]:
    """Return the raw values that the history rows set, as signed in the audit trail, newest first.

    `trails` has one sequence of history rows for each database row that makes up a record. Encrypted personal data
    and a partner's contact for incidents are omitted, and so is a row without a readable entry in `links`.
    """
    by_row = {(link.table, link.row): link for link in links}
    found = [one for rows in trails if rows for one in _stored_values(rows, by_row)]
    return sorted(found, key=lambda one: -one.sequence)


def _stored_values(rows: Sequence[Any], by_row: dict[tuple[str, int], Link]) -> list[StoredValues]:
    fields = [
        field
        for field in rows[0].tracked_fields
        if field.name not in UNLISTED_FIELDS and not field.primary_key and not isinstance(field, _HIDDEN_FIELDS)
    ]
    found: list[StoredValues] = []
    was: dict[str, Any] = {}
    for row in rows:
        # Skip a row without a readable link. The page lists it among the verification errors.
        with suppress(*_UNREADABLE):
            link = by_row[row._meta.db_table, row.pk]
            now = json.loads(link.content)["values"]
            values = [
                (str(field.verbose_name), field.attname, json.dumps(now[field.attname], ensure_ascii=False))
                for field in fields
                if field.attname in now and now[field.attname] != was.get(field.attname)
            ]
            found.append(StoredValues(link.sequence, row, values))
            was = now
    return found
