"""The homes and an approval with the samples of today, for docs/; the other pictures are taken in a flow."""

import pytest
from playwright.sync_api import expect

from tests.e2e.access import axe_findings
from tests.wards import add_samples

pytestmark = pytest.mark.sweep

HOMES = {
    "clerk-home": "shuno-tanto",
    "office-home": "kokai-tanto",
    "council-home": "shingikai",
    "auditor-home": "kansa",
}


def test_the_homes_of_the_demo_have_work_and_no_axe_finding(ward, settings, tmp_path):
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    add_samples()
    for name, username in HOMES.items():
        page = ward.window(username)
        page.goto("/", wait_until="networkidle")
        assert page.get_by_role("region", name="要対応").get_by_role("link").count() > 0
        assert axe_findings(page) == []
        ward.picture(page, name)
    ward.picture(page, "public-home", at="/public/search/?q=住民税")

    head = ward.window("shuno-kacho")
    head.goto("/")
    head.get_by_role("listitem").filter(has_text="案件を承認する").get_by_role("link").last.click()
    expect(head.locator(".margin-sheet").first).to_contain_text("第５号様式")
    ward.picture(head, "head-approve")
