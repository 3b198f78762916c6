"""見本の区の事故: kinds, policies and the cases of the yearly table, from fixtures/demo/<ward>-incidents.json."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from incidents.cases.figures import parse
from incidents.cases.sharing import Shared
from incidents.importing.table_book import row_token
from incidents.importing.taking_over import closed_case
from incidents.models import (
    CauseCode,
    Incident,
    IncidentKind,
    LeakPolicy,
)
from incidents.upgrading import add_cyberattack_choices
from nerima_core.common import fiscal_year
from nerima_core.common.fields import to_partial_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.demo import SAMPLE, read_fixture, write
from registry.records.demo.demo import DemoWard

# Channel and recipient stand only where the source's own words say them.
_AS_TOLD = ("occurred_on", "channel", "recipient", "actor", "actor_note", "summary", "cause")


def load_incidents(ward: DemoWard) -> None:
    """事故: kinds, policies, and the cases as the office closed them; where `source` is empty all is sample."""
    rules.require_action(SYSTEM, "load_demo")
    data = read_fixture(f"{ward.key}-incidents")
    if not data:
        return
    note = f"出典：{data['sources'][data['source']]}" if data["source"] else SAMPLE
    kinds = {}
    for place, name in enumerate(data["kinds"]):
        kinds[name] = write(IncidentKind(name=name, position=place, source_note=f"{note}。{data['note']}"[:300]))
    causes = {
        name: write(CauseCode(name=name, position=place, source_note=f"{data['cause_note']}（{note}）"[:300]))
        for place, name in enumerate(data["cause_codes"])
    }
    add_cyberattack_choices("load_demo")
    for item in data["leak_policies"]:
        write(LeakPolicy(**item | {"valid_from": date.fromisoformat(item["valid_from"])}))
    departments = {department.name: department for department in ward.departments.values()}
    for number, item in enumerate(data["incidents"], start=1):
        rows = {"kind": kinds[item["kind"]], "cause_code": causes[item["cause_code"]]}
        _load(number, item, rows, departments, f"{note}　表6の{number}番")


def _load(
    number: int, item: Mapping[str, Any], rows: Mapping[str, Any], departments: Mapping[str, Any], note: str
) -> Incident:
    case = closed_case(
        shared=[Shared(name) for name in item["departments"]],
        figures=parse(item["figures"]),
        known=departments,
        token=row_token(_year(item), number),
        source_note=note,
        **rows,
        publication=item.get("publication", ""),
        published_on=item.get("published_on", ""),
        **{name: item[name] for name in _AS_TOLD},
    )
    incident = write(case.incident)
    for row in (*case.shares, *case.quantities):
        row.incident = incident
        write(row)
    return incident


def _year(item: Mapping[str, Any]) -> int:
    """年度 of the table in which the case stands: an import of that table finds it by its number."""
    day = to_partial_date(item["occurred_on"])
    return fiscal_year.of_span(day.start, day.end) if day.start else 0
