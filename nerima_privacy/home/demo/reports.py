"""Sample annual reports (運用状況): carried-over totals for years without samples, and last year's issued report."""

from datetime import date

from django.db import transaction
from django.utils import timezone

from incidents.models import YearlyTable
from incidents.publication.services.yearly_tables import edit_yearly_table
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.dispatches.services.approvals import approve_dispatch, approvers, bundle_digest, submit_paper
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.notices.services import read_notice
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import Role
from nerima_privacy.home.demo.registers import FIRST_YEAR
from nerima_privacy.home.demo.scenario import Scenario
from nerima_privacy.reports.facts import PAPER_KIND
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import issue_annual_report
from nerima_privacy.reports.services.carry_over import record_carried_over
from registry.activities.demo import MARK

ISSUED_AFTER = 61  # days into the next fiscal year
NOTE = f"{MARK}実際の区の運用状況ではありません。"


def carry_over_earlier_years(scenario: Scenario) -> None:
    """Add demo totals for the fiscal years before last year, as if counted before this system was introduced (移行値).

    They give last year's annual report a year to compare with, and leave no gap in the trends.
    """
    for year in range(FIRST_YEAR, scenario.last_year):
        step = year % 4
        values = {
            "requests": 126 + 9 * step,
            "requesters": 104 + 5 * step,
            "appeals": step % 2,
            "out_of_purpose_persons": 1_580_000 + 31_000 * step,
            "provision_persons": 362_000 + 8_000 * step,
            "incidents": 9 + step,
            "source": SAMPLE,
        }
        record_carried_over(year=year, values=values, on=scenario.today, actor=SYSTEM)


@transaction.atomic
def issue_last_report(scenario: Scenario) -> None:
    """Issue last year's table of incidents and annual report, skipping either if someone has begun to edit it.

    The report is also skipped if the table remains unissued.
    """
    year, day = scenario.last_year, scenario.into(scenario.year, ISSUED_AFTER)
    if not YearlyTable.objects.filter(fiscal_year=year).exists():
        edit_yearly_table(year, breaks="", note=NOTE, issued_on=day, reason="", lock=0, on=day, actor=SYSTEM)
    if YearlyTable.objects.of_year(year).issued_on and not AnnualReport.objects.filter(fiscal_year=year).exists():
        _approve(year, day, scenario.today)
        issue_annual_report(year, issued_on=day, remark=NOTE, lock=0, on=day, actor=SYSTEM)


def _approve(year: int, day: date, today: date) -> None:
    if approval_mode() != Mode.IN_APPLICATION:
        return
    report, officer = AnnualReport.objects.of_year(year), holders([Role.OFFICE], today)[0]
    dispatch = submit_paper(PAPER_KIND, report, options={"remark": NOTE}, on=day, actor=officer)
    approve_dispatch(dispatch, seen=bundle_digest(dispatch), on=day, actor=approvers(dispatch, report, today)[0])
    for notice in Notice.objects.filter(read_at=None, text__endswith=dispatch.title):
        read_notice(notice, actor=notice.user, at=timezone.now())
