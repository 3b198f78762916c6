"""運用状況: the office follows a figure to its list, corrects a record, and issues the report all the same."""

import re

import pytest
from playwright.sync_api import expect

from nerima_privacy.reports.models import AnnualReport
from tests.e2e.filing import field, heading

pytestmark = pytest.mark.sweep


YEAR = "/reports/?year=2021"


def take_back_the_last_case(page):
    """From the figure of its kind to the case, which was none."""
    page.get_by_role("row", name=re.compile("^その他")).get_by_role("link").click()
    page.locator("tbody").get_by_role("link").first.click()
    page.get_by_text("事情が変わったとき").click()
    page.get_by_role("link", name="終了の取消し").click()
    field(page, "理由").fill("確認のため")
    page.locator("form[data-guard] button[type=submit]").click()
    page.get_by_text("事情が変わったとき").click()
    page.get_by_role("link", name="事故の取消し").click()
    field(page, "理由").fill("事故ではなかったため")
    with page.expect_navigation():  # the form itself speaks of 取消
        page.locator("form[data-guard] button[type=submit]").click()
    expect(page.get_by_text("取消").first).to_be_visible()


def test_a_figure_leads_to_its_list_and_what_was_issued_shows_its_corrections(ward):
    page = ward.window("kokai-tanto")
    page.goto(YEAR)
    page.get_by_role("article").get_by_role("link", name="617", exact=True).click()
    expect(heading(page)).to_have_text("外部委託")
    expect(page.locator(".head")).to_contain_text("617件")
    page.goto(YEAR)
    take_back_the_last_case(page)
    page.goto(YEAR)
    page.get_by_role("link", name="内容を確認して発行").click()
    page.get_by_role("button", name="発行してPDFを作成").click()
    expect(page.get_by_text(re.compile("一致しない数があります")).first).to_be_visible()
    field(page, "注記").fill("28番は、公表のあとに取り消した。")
    page.get_by_role("button", name="発行してPDFを作成").click()
    expect(page.get_by_text("発行済", exact=True)).to_be_visible()
    corrections = page.get_by_role("region", name="正誤の表")
    expect(corrections.get_by_role("rowheader")).to_have_count(1)
    expect(corrections).to_contain_text("SNS")
    ward.settle()
    assert AnnualReport.objects.get().remark == "28番は、公表のあとに取り消した。"
