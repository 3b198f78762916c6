"""提出前の点検 in the browser: a clerk follows a warning to its field, and answers one without scripts."""

import pytest
from playwright.sync_api import expect

from registry.records.models import CheckAnswer, Paper
from tests.e2e.filing import save

WHY = "件数は、法務省が公表していないため"


@pytest.fixture
def paper(ward):
    """資料1 of 2013, a draft without a sheet."""
    return Paper.objects.get(layout_code="paper-linkage", proposal__status="draft")


def card(page, code):
    """The warning of a rule."""
    return page.locator(f'section[aria-labelledby="check-{code}"]')


def test_a_clerk_sees_the_number_follows_a_link_to_the_field_and_the_warning_goes(ward, paper):
    page = ward.window("koseki-tanto")
    page.goto(f"/proposals/{paper.proposal_id}/")
    expect(page.get_by_text("1件 要修正")).to_be_visible()
    expect(page.get_by_text("件 注意")).to_have_count(0)
    page.get_by_role("link", name="点検結果").click()
    card(page, "K5").get_by_role("link", name="事業目的").click()
    field = page.locator("#id_text_purpose")
    expect(field).to_be_in_viewport()
    field.fill(f"{field.input_value()}\n戸籍は約30万件である。")
    save(page)
    page.goto(f"/proposals/{paper.proposal_id}/checks/")
    expect(page.get_by_text("参考", exact=True)).to_have_count(6)
    expect(card(page, "K5")).to_have_count(0)


def test_a_warning_is_answered_with_a_reason(ward, paper):
    page = ward.window("koseki-tanto", java_script_enabled=False)
    page.goto(f"/proposals/{paper.proposal_id}/checks/")
    card(page, "K5").get_by_text("該当なしと回答").first.click()
    card(page, "K5").get_by_role("button", name="該当なしと回答").click()
    expect(page.get_by_text("該当しない理由を入力してください。").first).to_be_visible()
    card(page, "K5").get_by_label("該当しない理由").fill(WHY)
    card(page, "K5").get_by_role("button", name="該当なしと回答").click()
    expect(card(page, "K5").get_by_text(f"該当なし：{WHY}")).to_be_visible()
    ward.settle()
    assert CheckAnswer.objects.get().answered_by.username == "koseki-tanto"
