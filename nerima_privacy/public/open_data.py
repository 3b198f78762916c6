"""オープンデータ: the public registers as CSV and JSON, and the schema that describes them (docs/public-site.md)."""

from collections.abc import Callable, Iterable
from datetime import date
from typing import Any

from django.urls import reverse

from nerima_core.common.municipality import localize
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_privacy.public import custom_fields
from nerima_privacy.public.entries import Entry, Page
from nerima_privacy.public.fields import (
    ACTIVITY_FIELDS,
    FILE_FIELDS,
    INCIDENT_FIELDS,
    MAY_BE_WITHHELD,
    PublicField,
    labels,
)
from nerima_privacy.public.registers import Register
from nerima_privacy.public.setting import Setting
from registry.activities.models import CustomField

Absolute = Callable[[str], str]  # makes a whole address of a path
DRAFT = "https://json-schema.org/draft/2020-12/schema"
_ALL_FIELDS = {"files": FILE_FIELDS, "activities": ACTIVITY_FIELDS, "incidents": INCIDENT_FIELDS}
# Beside the fields: where an entry stands and since when.
_FRAME = {"id": "識別子", "url": "アドレス"}
_DAYS = {
    "files": {"published_on": "公表日", "updated_on": "修正日"},
    "activities": {},
    "incidents": {"published_on": "公表日"},
}
# JSON only: a cell of the CSV says in words what is left out.
_WITHHELD = "掲載しない項目（法第75条第3項）"


def _frame(register_kind: str) -> dict[str, str]:
    return _FRAME | _DAYS[register_kind]


def record(entry: Entry, updated_on: date | None, absolute: Absolute) -> dict[str, Any]:
    """One entry as JSON: identity, days, and every public field; null for one that is left out of the register."""
    values = {key: text if text or key not in entry.withheld else None for key, text in entry.values.items()}
    marks = {"withheld": list(entry.withheld)} if entry.ref.kind == "files" else {}
    return _frame_of(entry, updated_on, absolute) | values | marks


def _frame_of(entry: Entry, updated_on: date | None, absolute: Absolute) -> dict[str, Any]:
    known = {"published_on": entry.published_on, "updated_on": updated_on}
    days = {key: known[key] for key in _DAYS[entry.ref.kind]}
    return {
        "id": str(entry.ref.key),
        "url": absolute(entry.ref.url),
        **{key: day.isoformat() if day else None for key, day in days.items()},
    }


def _today(register: Register, setting: Setting) -> list[tuple[Entry, date | None]]:
    """All entries of today, each with its 修正日."""
    rows = list(register.rows(setting, setting.today))
    updated = register.updated(rows, setting)
    return [(entry, updated.get(entry.ref.key)) for entry in register.entries(rows, setting)]


def as_json(register: Register, setting: Setting, absolute: Absolute) -> dict[str, Any]:
    """The register of today."""
    fields = register.fields(setting)
    return {
        "$schema": absolute(reverse("public_schema", args=[register.code])),
        "ward": setting.ward,
        "register": register.code,
        "label": register.label,
        "as_of": setting.today.isoformat(),
        "licence": licence(setting),
        "labels": _frame(register.kind) | labels(fields),
        "entries": [record(entry, day, absolute) for entry, day in _today(register, setting)],
    }


def as_table(register: Register, setting: Setting, absolute: Absolute) -> tuple[list[str], list[list[str]]]:
    """The register of today as Japanese headings and rows, in the order of the JSON."""
    columns = _frame(register.kind) | labels(register.fields(setting))
    cells = (_frame_of(entry, day, absolute) | entry.told for entry, day in _today(register, setting))
    return list(columns.values()), [[_cell(key, row[key] or "") for key in columns] for row in cells]


def _cell(key: str, text: str) -> str:
    if key == "persons":
        return FigureText(text)
    return text


def twin(page: Page, setting: Setting, absolute: Absolute) -> dict[str, Any]:
    """One entry's page as JSON; of an entry that is over only its days."""
    history = [{"date": item.day.isoformat(), "event": item.what, "items": list(item.items)} for item in page.events]
    return {
        "ward": setting.ward,
        "register": page.register,
        "label": page.label,
        "id": str(page.ref.key),
        "url": absolute(page.ref.url),
        "status": "published" if page.entry else "removed",
        "removed_on": page.over_on.isoformat() if page.over_on else None,
        "name": page.ref.name,
        "licence": licence(setting),
        "entry": record(page.entry, page.updated_on, absolute) if page.entry else None,
        "history": history,
    }


def licence(setting: Setting) -> dict[str, str] | None:
    """利用条件 as the ward has decided; None while it has not."""
    policy = setting.policy
    if policy is None or not policy.licence:
        return None
    return {"name": policy.licence, "url": policy.licence_url}


def schema(register: Register, absolute: Absolute, custom: Iterable[CustomField] = ()) -> dict[str, Any]:
    """JSON Schema of `as_json`; every field that may ever be there, those of 業務登録 as far as they are published."""
    fields = _ALL_FIELDS[register.kind]
    days = {
        key: {"type": ["string", "null"], "format": "date", "title": label}
        for key, label in _DAYS[register.kind].items()
    }
    properties = {
        "id": {"type": "string", "format": "uuid", "title": _FRAME["id"]},
        "url": {"type": "string", "format": "uri", "title": _FRAME["url"]},
        **days,
        **{field.key: _text(field) for field in fields},
    }
    if register.kind == "files":
        properties["withheld"] = {"type": "array", "items": {"enum": sorted(MAY_BE_WITHHELD)}, "title": _WITHHELD}
    required = ["id", "url", "name"] if register.kind == "activities" else list(properties)
    properties |= {field.key: _text(field) for field in custom_fields.public_fields(custom)}
    text = {"type": "string"}
    return {
        "$schema": DRAFT,
        "$id": absolute(reverse("public_schema", args=[register.code])),
        "title": register.label,
        "type": "object",
        "required": ["ward", "register", "label", "as_of", "licence", "labels", "entries"],
        "properties": {
            "$schema": text,
            "ward": text | {"title": localize("区")},
            "register": {"const": register.code},
            "label": text | {"title": "帳簿"},
            "as_of": {"type": "string", "format": "date", "title": "基準日"},
            "licence": {"type": ["object", "null"], "properties": {"name": text, "url": text}, "title": "利用条件"},
            "labels": {"type": "object", "additionalProperties": text, "title": "項目の名称"},
            "entries": {
                "type": "array",
                "items": {
                    "type": "object",
                    "required": required,
                    "additionalProperties": False,
                    "properties": properties,
                },
            },
        },
    }


def _text(field: PublicField) -> dict[str, Any]:
    kinds: Any = ["string", "null"] if field.key in MAY_BE_WITHHELD else "string"
    return {"type": kinds, "title": field.label}


def dictionary(fields: tuple[PublicField, ...], kind: str) -> list[tuple[str, str]]:
    """(key, label) of everything in one entry, for the page that explains the files."""
    explained = labels(fields)
    for field in fields:
        if field.page_label:  # programs rely on the files' headings, so those cannot follow the pages
            explained[field.key] += f"（ページの「{field.page_label}」の欄）"
    return list((_frame(kind) | explained | ({"withheld": _WITHHELD} if kind == "files" else {})).items())
