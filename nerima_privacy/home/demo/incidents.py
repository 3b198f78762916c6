"""Sample incidents: closed ones from last fiscal year and this one, and an open one at each stage."""

from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from typing import Any

from incidents.cases.figures import parse
from incidents.cases.services import reporting
from incidents.cases.sharing import Shared
from incidents.demo.demo_publication import load_accounts
from incidents.duties.services import duties
from incidents.duties.standing import duties_of
from incidents.importing.taking_over import TableCase, closed_case, take_over
from incidents.models import (
    CauseCode,
    DutyReply,
    Identifiability,
    IncidentKind,
    Publication,
    Recipient,
    SecondaryDamage,
)
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import Scenario, stable_token
from registry.activities.demo import MARK

DAYS_APART = 43
DAYS_TO_CLOSE = 30


def load_closed_incidents(scenario: Scenario) -> None:
    """Create closed sample incidents, spread over last fiscal year and, in reverse order, over this year so far."""
    items = scenario.data["closed_incidents"]
    cases = [*_closed(scenario, scenario.last_year, items), *_closed(scenario, scenario.year, items[::-1])]
    take_over(cases, actor=SYSTEM, reason=SAMPLE)
    load_accounts()


def _closed(scenario: Scenario, year: int, items: list[Mapping[str, Any]]) -> Iterator[TableCase]:
    kinds, causes = ({row.name: row for row in model.objects.all()} for model in (IncidentKind, CauseCode))
    for place, item in enumerate(items):
        day = working_day_on_or_after(fiscal_year.first_day(year) + timedelta(days=10 + place * DAYS_APART))
        if day + timedelta(days=DAYS_TO_CLOSE) > scenario.today:
            return
        department = scenario.departments[item["department"]]
        case = closed_case(
            shared=[Shared(department.name)],
            figures=parse(item["figures"]),
            known={department.name: department},
            token=stable_token("incident", year, place),
            source_note=SAMPLE,
            kind=kinds[item["kind"]],
            cause_code=causes[item["cause_code"]],
            occurred_on=PartialDate.of(day),
            channel=item["channel"],
            summary=f"{MARK}{item['summary']}",
            cause=item["cause"],
            has_my_number=False,
            publication=Publication.BATCH,
            published_on=_published_on(day, scenario.today),
        )
        case.incident.title = f"{MARK}{case.incident.title}"
        case.incident.full_clean(validate_constraints=False)
        yield case


def _published_on(day: date, today: date) -> PartialDate | str:
    """Return the publication date of a sample incident that occurred on `day`, or "" while its half-year is running.

    Incidents are published as a batch in the month after the half-year. The date is never later than `today`.
    """
    year = fiscal_year.of(day)
    next_half = date(year, 10, 1) if day < date(year, 10, 1) else fiscal_year.first_day(year + 1)
    if today < next_half:
        return ""
    return PartialDate.of(min(working_day_on_or_after(next_half.replace(day=20)), today))


def load_open_incidents(scenario: Scenario) -> None:
    """Create the open sample incidents, each either just reported, or accepted and judged.

    In a judged incident, a reporting criterion (号) is answered yes if the facts suggest it, and otherwise no.
    """
    for item in scenario.data["open_incidents"]:
        # An incident occurs on a working day but may be noticed on a closed day. Otherwise holidays would use up the
        # days for the prompt report (速報).
        day = max(scenario.today - timedelta(days=item["days"]), fiscal_year.first_day(scenario.year))
        incident = reporting.report_incident(
            department=scenario.departments[item["department"]],
            values=_values(item, scenario.ago(item["days"]), day),
            figures=parse(item["figures"]),
            on=day,
            actor=SYSTEM,
            source_note=SAMPLE,
        )
        if item["stage"] == "judged":
            incident = reporting.accept_incident(incident, actor=SYSTEM)
            suggested = {one.head.code: one.suggestion.reply for one in duties_of(incident, day).answerable}
            answers = {
                head: (DutyReply.YES if reply == DutyReply.YES else DutyReply.NO, f"{MARK}所管課に確認した事実による")
                for head, reply in suggested.items()
            }
            duties.answer_duties(incident, answers=answers, lock=incident.lock, on=day, actor=SYSTEM)


def _values(item: Mapping[str, Any], occurred_on: date, noticed_on: date) -> dict[str, Any]:
    return {
        **item["values"],
        **{name: f"{MARK}{item['values'][name]}" for name in ("title", "summary")},
        "occurred_on": PartialDate.of(occurred_on),
        **dict.fromkeys(("noticed_on", "department_knew_on", "office_knew_on"), PartialDate.of(noticed_on)),
        **dict.fromkeys(("has_special_care", "has_my_number", "is_encrypted", "risks_property", "is_wrongful"), False),
        "kind": IncidentKind.objects.get(name=item["kind"]),
        "recipient": Recipient.OTHER_PERSON,
        "identifiability": Identifiability.IDENTIFIABLE,
        "secondary_damage": SecondaryDamage.NONE,
    }
