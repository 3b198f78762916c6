"""A long file of the register is checked and imported in the background."""

import re

import pytest
from playwright.sync_api import expect

from registry.activities.models import ActivityVersion
from tests.exchange.conftest import HEADER, table


def upload(page, content, name="業務登録.csv"):
    """From the menu to what the file would do."""
    page.goto("/imports/")
    page.get_by_text("ファイルを取り込む", exact=True).click()
    page.get_by_role("link", name="業務登録", exact=True).last.click()
    page.get_by_label("取り込むファイル").set_input_files({"name": name, "mimeType": "text/csv", "buffer": content})
    page.get_by_role("button", name="内容を確認").click()


@pytest.mark.sweep
def test_a_long_file_is_looked_at_and_written_in_the_background(ward):
    page = ward.window("kokai-tanto")
    rows = [(f"{8000 + at // 100}-{at % 100:02}", f"試験の業務{at}", "収納課", "R3.4.1") for at in range(600)]
    upload(page, table(*rows, header=HEADER))
    expect(page.get_by_role("heading", level=1)).to_have_text(re.compile("業務登録の取込みの確認"))
    expect(page.locator("#job").get_by_text("順番待ち")).to_be_visible()
    ward.work()
    page.get_by_role("link", name="結果を開く").click()
    page.get_by_role("button", name="この内容で取り込む（新規600件、変更0件）").click()
    expect(page.locator("#job").get_by_text("順番待ち")).to_be_visible()
    ward.work()
    expect(page.get_by_role("progressbar", name="進捗")).to_have_attribute("value", "600")
    page.get_by_role("link", name="結果を開く").click()
    expect(page.get_by_text("取込み済")).to_be_visible()
    assert ActivityVersion.objects.filter(name__startswith="試験の業務", is_migrated=True).count() == 600
