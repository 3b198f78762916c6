"""The counter for requests moves: from the office's home to every public entry of the demo."""

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from registry.activities.entry_updates import queries
from registry.file_register.models import PublishedState
from tests.e2e.access import axe_findings
from tests.e2e.leading import Walk, follow

NEW = "見本：総務部情報公開課（西庁舎10階）"


@pytest.mark.sweep
def test_the_counters_move_reaches_every_public_entry_in_five_loads(ward):
    today = timezone.localdate()
    assert queries.waiting(today) == {}
    page = ward.window("kokai-tanto")
    page.goto("/")
    walk = Walk(page, start="")
    page.get_by_role("searchbox").fill("請求の窓口")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    walk.start("請求の窓口が移転した")
    page.get_by_label("変更日").fill(today.isoformat())
    page.get_by_label("変更の理由").fill("庁舎の移転のため")
    page.get_by_label("開示請求等を受理する組織").fill(NEW)
    walk.next("変更")

    expect(page.get_by_role("main")).to_contain_text("件の記載が変更後の内容と異なります。")
    expect(page.get_by_role("region", name="変更の内容")).to_contain_text(NEW)
    assert axe_findings(page) == []
    page.get_by_role("textbox", name="理由").fill("庁舎の移転のため")
    walk.next("一括反映")
    ward.work()
    expect(page.get_by_role("main")).to_contain_text("件に反映しました。")
    expect(page.get_by_role("progressbar")).to_be_visible()
    assert walk.loads <= 5, walk.visited

    states = PublishedState.objects.as_of(today).select_related("entry__file", "version")
    assert {one.version.request_office for one in states} == {NEW}
    follow(page.get_by_role("link", name="結果を開く"))
    expect(page.get_by_text("未反映の変更はありません。")).to_be_visible()
    page.goto(reverse("public_entry", args=["files", states[0].entry.file.token]))
    expect(page.get_by_role("main")).to_contain_text(NEW)
