"""見本の区の監査: the items, the kinds of 研修, what is unusual, and the audits whose paper is at hand.

From fixtures/demo/<ward>-audits.json. The audits are taken over from the paper, which tells no answer to each item:
they have none. The paper itself stands as it went out; no file is kept with it.
"""

import uuid
from collections.abc import Mapping
from datetime import date
from typing import Any

from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.demo import read_fixture, write
from oversight.audits.models import Audit, AuditItem, Auditor, AuditPaper, AuditStatus, TrainingKind, WatchPolicy
from oversight.audits.standard_items import standard_items
from registry.records.demo.demo import DemoWard

_DAYS = ("valid_from", "valid_to", "held_on", "paper_day", "issued_on")


def load_audits(ward: DemoWard) -> None:
    """監査: for a ward of which something is known or made up as a sample."""
    rules.require_action(SYSTEM, "load_demo")
    data = read_fixture(f"{ward.key}-audits")
    if not data:
        return
    for place, item in enumerate(data["items"]):
        write(AuditItem(position=place, **_fields(item)))
    for fields in standard_items() if data.get("has_standard_items") else ():
        write(AuditItem(**fields))
    for place, name in enumerate(data["training_kinds"]):
        write(TrainingKind(name=name, position=place, source_note=data["training_note"]))
    write(WatchPolicy(**_fields(data["watch"])))
    for item in data["audits"]:
        _load_audit(item, data["auditors"], ward)
    for item in data["papers"]:
        write(AuditPaper(status=PaperStatus.ISSUED, token=_token(item["title"], item), **_fields(item)))


def _load_audit(item: Mapping[str, Any], auditors: list[Mapping[str, Any]], ward: DemoWard) -> None:
    given = _fields(item) | {"department": ward.departments[item["department"]]}
    audit = write(Audit(status=AuditStatus.SETTLED, token=_token(item["name"], item), **given))
    for one in auditors:
        place = ward.departments[one["department"]] if one["department"] else None
        write(Auditor(audit=audit, auditee=audit.department, name=one["name"], department=place))


def _fields(item: Mapping[str, Any]) -> dict[str, Any]:
    """The columns of a row: days read, the note under its name."""
    given = {name: date.fromisoformat(value) if name in _DAYS and value else value for name, value in item.items()}
    return given | {"source_note": given.pop("note")}


def _token(name: str, item: Mapping[str, Any]) -> uuid.UUID:
    return uuid.uuid5(uuid.NAMESPACE_OID, f"{name}{item['fiscal_year']}")
