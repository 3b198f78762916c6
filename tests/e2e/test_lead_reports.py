"""The office issues the yearly report from its home page by primary buttons alone."""

from django.utils import timezone
from playwright.sync_api import expect

from incidents.models import YearlyTable
from nerima_core.common import fiscal_year
from nerima_privacy.reports.models import AnnualReport
from tests.dispatches.desk import choose
from tests.e2e.approving import ADDED, WITH_APPROVAL, approve
from tests.e2e.filing import downloaded
from tests.e2e.leading import Walk
from tests.printing.papers import fold, text_of


@WITH_APPROVAL
def test_the_yearly_report_is_issued_in_four_pages(ward, is_asked):
    if is_asked:
        choose()
    today = timezone.localdate()
    year = fiscal_year.of(today) - 1
    assert YearlyTable.objects.of_year(year).issued_on is None
    page = ward.window("kokai-tanto")
    walk = Walk(page)
    walk.start("前年度の運用状況")
    ward.picture(page, "report-steps")
    walk.next("決裁依頼" if is_asked else "内容を確認して発行")
    heads = approve(ward, walk) if is_asked else 0
    expect(page.get_by_role("region", name="印刷プレビュー")).to_contain_text(fiscal_year.label(year))
    walk.next("発行してPDFを作成")
    expect(page.get_by_text("発行済", exact=True)).to_be_visible()
    assert walk.loads + heads <= 4 + ADDED * is_asked
    ward.settle()
    assert AnnualReport.objects.of_year(year).issued_on == YearlyTable.objects.of_year(year).issued_on == today
    report = fold(text_of(downloaded(page, page.get_by_role("link", name="PDF出力", exact=True).first)))
    assert [
        one for one in (fiscal_year.label(year), "運用状況", "業務の登録の状況") if fold(one) not in report
    ] == [], report
