"""Home page tasks for correspondence with the Commission, outdated errata (正誤表) and the unissued annual report."""

from datetime import datetime, time

from django.db.models import Exists, F, Q, QuerySet
from django.urls import reverse_lazy
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.result_cache import CONSTANT_TABLES
from nerima_core.organization.models import Ward
from nerima_core.web.tasks import Calendar, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import latest
from nerima_privacy.reports import errata
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport, CommissionMatter, Erratum, PresumedCompletion, VisitFinding
from nerima_privacy.reports.rechecks import ISSUED_REPORTS

CONSTANT_TABLES.add(PresumedCompletion._meta.db_table)  # otherwise every home page would recount each erratum's year


@register
class MattersToAnswer(TaskSource):
    code, title, order = "matters", "個人情報保護委員会への回答", 30
    verb, button, form = "個人情報保護委員会に回答する", "回答", "answer_matter"
    actions = ("answer_matter",)
    counted_in, list_url = "matter_list", reverse_lazy("matter_list")
    name, due, is_legal = "{row.subject}", "due_on", True
    head_action = "view_commissionmatter"
    calendar = Calendar("matters", title, 30)
    ordering = [F("due_on").asc(nulls_last=True), "-received_on", "-pk"]
    queryset = CommissionMatter.objects.waiting()
    is_personal = False

    def task(self, row: CommissionMatter) -> Task:
        return self.line(row, detail=row.get_kind_display())


@register
class VisitFindings(TaskSource):
    code, title, order = "visit_findings", "個人情報保護委員会の指摘事項", 109
    verb, button, form = "改善の状況を入力する", "入力", "improve_visit_finding"
    actions = ("improve_visit_finding",)
    counted_in, list_url = "finding_list", reverse_lazy("visit_finding_list")
    detail = "{row.place}"
    due = "due_on"
    calendar = Calendar("visit_findings", title, 101)
    related = ["department__parent", "matter"]
    queryset = VisitFinding.objects.filter(is_removed=False, improved_on=None)
    is_personal = False


@register
class OutdatedErrata(TaskSource):
    """The task source for published errata that do not match the current registers.

    The task is completed by withdrawing the erratum, or by publishing the current figure in its place.
    """

    code, title, order = "errata", "現在の記録と異なる正誤表", 124
    verb = "正誤表を見直す"
    button = "見直し"
    actions, counted_in = ("withdraw_errata",), "annual_report"
    is_computed, memo = True, code
    name, detail = "{row.report}の正誤表", "「{row.place}」が、現在の記録と異なります。"
    due, counts_down = "published_on", False
    queryset = Erratum.objects.filter(is_computed=True, withdrawn_on=None)
    case_field = "report"
    is_personal = False

    def read(self, rows: QuerySet) -> list[Erratum]:
        reports = AnnualReport.objects.filter(ISSUED_REPORTS.doubtful(), pk__in=rows.values("report"))
        return [row for one in reports for row in errata.outdated(corrections(one), errata.in_effect(one))[:1]]

    def task(self, row: Erratum) -> Task:
        return self.line(row, state=("submitted", "要訂正"))


@register
class ReportToIssue(TaskSource):
    """The task source for issuing last year's annual report.

    The task appears if someone has begun the report, or if the municipality used the application in that year.
    """

    code, title, order = "report_to_issue", "未発行の運用状況", 122
    verb = "運用状況を発行する"
    button = "発行"
    assumed_days = 90
    actions, counted_in = ("issue_annual_report",), "annual_report"
    is_personal = False

    def rows(self) -> QuerySet:
        year = fiscal_year.of(self.day)
        last = AnnualReport.objects.filter(fiscal_year=year - 1)
        in_use = Q(Exists(last)) | Q(started_on__lt=fiscal_year.first_day(year))
        # A municipality that was set up without the initial setup questions has no start date.
        april = timezone.make_aware(datetime.combine(fiscal_year.first_day(year), time.min))
        was_set_up = Exists(Ward.history.filter(history_date__lt=april))
        has_reported = Exists(AnnualReport.objects.filter(fiscal_year__lt=year - 1).exclude(issued_on=None))
        in_use |= Q(was_set_up | has_reported, started_on=None)
        return Ward.objects.filter(in_use, ~Exists(last.exclude(issued_on=None)))

    def task(self, row: Ward) -> Task:
        report = AnnualReport(fiscal_year=fiscal_year.of(self.day) - 1)
        return Task(
            str(report),
            report.get_absolute_url(),
            state=("draft", "発行前"),
            since=latest(fiscal_year.first_day(report.fiscal_year + 1), row.started_on),
            key=f"{self.code}:{report.fiscal_year}",
            case=f"{self.code}:{report.fiscal_year}",
        )
