"""見本の区の書類: cases whose papers are at hand, with their facts and the sheets as they went out.

From fixtures/demo/<ward>-statements.json. A case is a row of the yearly table (`row`: its number there) or one of an
earlier year. The sheets are taken over from paper: no file is kept with them, their sections are the papers' words.
"""

import uuid
from collections.abc import Mapping
from datetime import date
from typing import Any

from incidents.cases.figures import parse as parse_figures
from incidents.follow_up_notices.services import record_paper
from incidents.models import (
    Incident,
    IncidentDepartment,
    IncidentKind,
    IncidentStatus,
    Measure,
    Quantity,
    Statement,
    StatementSection,
    Telling,
    TimelineEvent,
)
from nerima_core.common.wareki import BLANK, parse
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.demo import read_fixture, write
from registry.records.demo.demo import DemoWard

_DAYS = ("occurred_on", "noticed_on", "department_knew_on", "reported_on", "published_on")


def load_statements(ward: DemoWard) -> None:
    """事故の書類: for a ward whose papers are at hand; after its incidents."""
    rules.require_action(SYSTEM, "load_demo")
    data = read_fixture(f"{ward.key}-statements")
    if not data:
        return
    for item in data["cases"]:
        incident = _row_of_the_table(item) if "row" in item else _earlier(item, ward, data["sources"])
        _load_facts(incident, item)
        for statement in item["statements"]:
            _load_statement(incident, statement, f"出典：{data['sources'][statement['source']]}")


def _row_of_the_table(item: Mapping[str, Any]) -> Incident:
    """The case that the yearly table brought, with what its papers say more."""
    incident = Incident.objects.get(source_note__endswith=f"表6の{item['row']}番")
    for name, value in _facts(item).items():
        setattr(incident, name, value)
    return write(incident)


def _earlier(item: Mapping[str, Any], ward: DemoWard, sources: Mapping[str, str]) -> Incident:
    departments = {department.name: department for department in ward.departments.values()}
    names = item["departments"]
    incident = write(
        Incident(
            kind=IncidentKind.objects.get(name=item["kind"]),
            department=departments.get(names[0]),
            status=IncidentStatus.CLOSED,
            token=uuid.uuid5(uuid.NAMESPACE_OID, item["incident"]["title"]),
            source_note=f"出典：{sources[item['source']]}　{item['note']}",
            **_facts(item),
        )
    )
    for place, name in enumerate(names):
        write(IncidentDepartment(incident=incident, name=name, department=departments.get(name), position=place))
    return incident


def _facts(item: Mapping[str, Any]) -> dict[str, Any]:
    return {name: parse(value) if name in _DAYS else value for name, value in item["incident"].items()}


def _load_facts(incident: Incident, item: Mapping[str, Any]) -> None:
    """Figures, timeline, measures and tellings, each in the order of the data."""
    place = incident.quantities.count()
    for given in item["figures"]:
        for figure in parse_figures(given["text"]):
            write(Quantity(incident=incident, counted=given["counted"], position=place, **figure._asdict()))
            place += 1
    for place, event in enumerate(item["events"]):
        day = parse(event["day"]) if event["day"] else BLANK
        write(TimelineEvent(incident=incident, position=place, **{**event, "day": day}))
    for place, measure in enumerate(item["measures"]):
        write(Measure(incident=incident, position=place, **measure))
    for telling in item["tellings"]:
        write(Telling(incident=incident, **{**telling, "told_on": parse(telling["told_on"])}))


def _load_statement(incident: Incident, item: Mapping[str, Any], note: str) -> Statement:
    statement = write(
        Statement(
            incident=incident,
            status=PaperStatus.ISSUED,
            token=uuid.uuid5(incident.token, item["kind"]),
            source_note=note,
            paper_day=date.fromisoformat(item["paper_day"]),
            issued_on=date.fromisoformat(item["issued_on"]),
            **{name: item[name] for name in ("kind", "title", "issuer")},
        )
    )
    for place, section in enumerate(item["sections"]):
        write(StatementSection(statement=statement, position=place, **section))
    record_paper(statement, actor=SYSTEM, action="load_demo")
    return statement
