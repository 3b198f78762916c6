"""Supplies the audit's pre-check (事前点検) with a department's self-checks and log reviews of the preceding year."""

from collections.abc import Iterator

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from oversight.audits.models import FindingStatus, Register
from oversight.audits.precheck import About, Fault
from oversight.safeguards.board import evidence
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import LogReview, SelfCheck, SelfCheckAnswer


def _self_checks(about: About) -> Iterator[Fault | str]:
    years = fiscal_year.of(about.since), fiscal_year.of(about.day)
    sheets = SelfCheck.objects.filter(department__in=about.departments, plan__fiscal_year__range=years)
    sheets = sheets.filter(plan__self_check=True).select_related("plan", "department")
    urls = about.urls(sheets, "view_selfcheck")
    submitted = [one for one in sheets if one.submitted_on and one.submitted_on <= about.day]
    yield f"前年度と当年度の自己点検：対象{len(sheets):,}件、提出済{len(submitted):,}件"
    due = [one for one in sheets if (one.plan.self_check_due_on or about.day) < about.day]
    for sheet in (one for one in due if one not in submitted):
        yield Fault(str(sheet), "提出期限を過ぎていますが、提出されていません。", urls.get(sheet.pk, ""))
    unmet = SelfCheckAnswer.objects.unmet().filter(sheet__in=submitted)
    for answer in unmet.exclude(status=FindingStatus.DONE, improved_on__lte=about.day):
        yield Fault(str(answer), "「否」とした項目の改善が、完了していません。", urls.get(answer.sheet_id, ""))


def _log_reviews(about: About) -> Iterator[Fault | str]:
    scopes = [Scope(year, about.day) for year in range(fiscal_year.of(about.since), fiscal_year.of(about.day) + 1)]
    for scope in scopes:
        scope.departments = set(about.departments)
    periods = [one for scope in scopes for one in evidence.periods(scope, evidence.systems(scope))]
    due = [one for one in periods if about.since <= one.due_on < about.day]
    missing = [one for one in due if one.reviewed_on is None or one.reviewed_on > about.day]
    yield f"直近1年に期限が到来したログの点検：対象{len(due):,}件、点検済{len(due) - len(missing):,}件"
    for one in missing:
        yield Fault(str(one.system), f"{one.days}の点検の記録がありません（期限 {format_date(one.due_on)}）。", "")
    reviews = LogReview.objects.with_open_anomaly().filter(LogReview.owned_by(about.departments))
    urls = about.urls(reviews, "view_logreview")
    for review in reviews.filter(reviewed_on__lte=about.day).select_related("system"):
        yield Fault(str(review), "異常について、事故の報告も報告不要の判断もありません。", urls.get(review.pk, ""))


QUESTIONS = {Register.SELF_CHECKS.value: _self_checks, Register.LOG_REVIEWS.value: _log_reviews}
