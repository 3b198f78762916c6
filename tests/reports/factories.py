"""Reports and what they rest on, made by the services themselves."""

from datetime import date
from typing import Any

from incidents.models import IncidentStatus, YearlyTable
from incidents.public_explanation.status import with_unready_explanation
from incidents.publication import yearly
from incidents.publication.services.yearly_tables import edit_yearly_table
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.printing.models import SheetLayout
from nerima_privacy.reports.models import AnnualReport, CarriedOverYear, CommissionMatter, MatterKind
from nerima_privacy.reports.services.annual import issue_annual_report
from nerima_privacy.reports.services.carry_over import Completions, declare_registers, record_carried_over
from nerima_privacy.reports.services.matters import record_matter
from tests.incidents.factories import confirmed
from tests.seeds import seed_layouts

TODAY = date(2025, 6, 2)


def layouts() -> None:
    """The wording of the sheets, once."""
    if not SheetLayout.objects.exists():
        seed_layouts(SYSTEM)


def table_issued(year: int = 2024, on: date = TODAY, reason: str = "") -> YearlyTable:
    """表6 of a year, as the log is now."""
    layouts()
    for incident in with_unready_explanation(list(yearly.worded(year).exclude(status=IncidentStatus.REPORTED))):
        confirmed(incident, state="")
    lock = YearlyTable.objects.of_year(year).lock
    return edit_yearly_table(
        year, breaks="", note="", issued_on=on, reason=reason, lock=lock, on=on, actor=SYSTEM
    )  # fmt: skip


def issued(year: int = 2024, on: date = TODAY, actor: Actor = SYSTEM, **given: Any) -> AnnualReport:
    """The report of a year as it went out on a day; its 表6 is issued already."""
    values = {"issued_on": on, "remark": "", "lock": AnnualReport.objects.of_year(year).lock} | given
    return issue_annual_report(year, on=on, actor=actor, **values)


def carried(year: int = 2024, **values: Any) -> CarriedOverYear:
    """The figures of a year from before the move."""
    return record_carried_over(year=year, values=values, on=TODAY, actor=SYSTEM)


def declared(**years: int | None) -> None:
    """Registers as complete from these years."""
    declare_registers(years=years, lock=Completions.read().lock, actor=SYSTEM)


def matter(received_on: date = TODAY, on: date = TODAY, actor: Actor = SYSTEM, **given: Any) -> CommissionMatter:
    """What the Commission asked for."""
    values = {"kind": MatterKind.MATERIALS, "subject": "見本：資料の提出の求め", "received_on": received_on} | given
    return record_matter(values=values, on=on, actor=actor)
