"""A clerk takes an example and follows a check, with scripts and without."""

import pytest
from playwright.sync_api import expect

from records.sheets.kinds import OUTSOURCING
from tests.e2e.drafts import sheet_draft
from tests.e2e.filing import field, fill

pytestmark = pytest.mark.sweep
WORK = "執務室に従事者5名と業務責任者を置く。指示の経路は一つとし、苦情と繁忙期に備える。"


@pytest.mark.parametrize("scripts", [True, False])
def test_an_example_is_added_and_a_check_goes_when_it_is_written(ward, scripts):
    page = ward.window("shuno-tanto", java_script_enabled=scripts)
    draft = sheet_draft(OUTSOURCING, work="窓口の受付。", protection="契約で定める。")  # an empty field has no notes
    page.goto(f"/records/outsourcing/{draft.pk}/edit/")
    expect(page.locator("#notes_volume")).to_be_hidden()
    expect(page.locator("#notes_work")).to_contain_text("執務場所")
    fill(page, {"委託理由": "書きかけの理由。", "委託内容": WORK})
    examples = page.locator("#examples_purpose")
    if not scripts:
        examples.get_by_role("button", name="文例を表示").click()
    expect(page.locator("#notes_work")).to_be_hidden()
    examples.locator("summary").click()
    text = examples.locator("blockquote").first.text_content()
    examples.get_by_role("button", name="この文を追加").first.click()
    expect(field(page, "委託理由")).to_have_value(f"書きかけの理由。\n{text}")
    page.locator("#aids-index").get_by_role("link", name="個人情報の保護").click()
    expect(field(page, "個人情報の保護")).to_be_focused()
