"""Fills the demo municipality with past fiscal years of completed cases. They add no open work."""

from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from typing import NamedTuple
from uuid import uuid4

from django.db import connection, transaction
from django.db.models import Model
from django.utils import timezone

from incidents.models import YearlyTable
from incidents.publication.services.yearly_tables import edit_yearly_table
from nerima_core.common import fiscal_year, regime
from nerima_core.dispatches.models import ApprovalPolicy, Mode
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_privacy.bench.data_growth import cases, copies, yearly_data
from nerima_privacy.bench.rows import ACTION
from nerima_privacy.home.demo.loading import scenario_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import issue_annual_report
from registry.records.models import Partner


class Volumes(NamedTuple):
    """The number of each kind of record that one past year adds.

    `leaks` is how many of the `incidents` are reported to the Commission. A year before the Act applied has none.
    """

    requests: int = 335
    incidents: int = 60
    leaks: int = 6
    renewals: int = 600
    proposals: int = 100
    meetings: int = 6
    audits: int = 20
    self_checks: int = 130
    trainees: int = 2600


_CASES: dict[str, Callable[[Department, date], Model]] = {
    "requests": cases.closed_request,
    "incidents": cases.closed_incident,
    "leaks": partial(cases.closed_incident, persons=150),
    "proposals": cases.reported_proposal,
    "meetings": cases.published_meeting,
    "audits": cases.finished_audit,
}
_DAYS_WITH_CASES = 320  # so that each case ends within its fiscal year
FIRST_SERIAL = 1000  # higher than the demo's own serial numbers
Originals = dict[str, copies.Original]


def record_originals() -> Originals:
    """Run one sample case of each kind to completion, and capture its rows for copying into past years.

    Call it before the demo's samples are loaded, while documents need no approval yet.
    """
    scenario = scenario_of("nerima", timezone.localdate())
    day = scenario.into(scenario.last_year, 7)
    department = scenario.departments["collection"]
    # otherwise each copied proposal would add this partner
    Partner(name=cases.TEXT, token=uuid4()).save_as(SYSTEM, action=ACTION)
    connection.finish()  # type: ignore[attr-defined]
    with scenario.acting(Role.OFFICE, day):
        return {kind: copies.record(partial(work, department, day), day) for kind, work in _CASES.items()}


def add_years(originals: Originals, count: int, volumes: Volumes) -> None:
    """Fill the `count` fiscal years before the current one with data, and issue their annual reports."""
    scenario = scenario_of("nerima", timezone.localdate())
    years = range(scenario.year - count, scenario.year)
    departments = yearly_data.ensure_sections(volumes.self_checks)
    contracts = yearly_data.prepare_contracts(volumes.renewals, scenario.year)
    serial = FIRST_SERIAL
    for year in years:
        for kind, number in _cases_of_year(volumes, year).items():
            days = [
                fiscal_year.first_day(year) + timedelta(index * _DAYS_WITH_CASES // number) for index in range(number)
            ]
            copies.write(originals[kind], [copies.Copy(day, serial + index) for index, day in enumerate(days)])
            serial += number
        with transaction.atomic(), scenario.acting(Role.OFFICE, fiscal_year.last_day(year)):
            yearly_data.add_renewals(contracts, year)
            yearly_data.add_safeguards(departments, volumes.trainees, year)
    _choose_approval(Mode.NONE)
    for year in years:
        _issue_report(year, scenario.into(year + 1, 61), scenario.today)
    _choose_approval(Mode.IN_APPLICATION)


def _cases_of_year(volumes: Volumes, year: int) -> dict[str, int]:
    numbers = {kind: getattr(volumes, kind) for kind in _CASES}
    if regime.on(fiscal_year.first_day(year)).regime != regime.Regime.ACT:
        numbers["leaks"] = 0
    numbers["incidents"] -= numbers["leaks"]
    return numbers


def _choose_approval(mode: Mode) -> None:
    for policy in ApprovalPolicy.objects.all():
        policy.store_as(SYSTEM, action=ACTION, mode=mode)


def _issue_report(year: int, day: date, today: date) -> None:
    table = YearlyTable.objects.of_year(year)
    edit_yearly_table(
        year,
        breaks="",
        note=cases.TEXT,
        issued_on=table.issued_on or day,
        reason=cases.TEXT,
        lock=table.lock,
        on=today,
        actor=SYSTEM,
    )
    lock = AnnualReport.objects.of_year(year).lock
    issue_annual_report(year, issued_on=day, remark=cases.TEXT, lock=lock, on=today, actor=SYSTEM)
