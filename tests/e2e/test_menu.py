"""The menu and the head of a list in the browser: both leave the window to the rows."""

import pytest
from playwright.sync_api import expect

from tests.e2e.drafts import FILLED, collection_draft, send_to_the_office
from tests.e2e.filing import open_from_the_menu

LISTS = ("案件", "業務登録", "個人情報ファイル", "外部委託", "電算結合", "相手方", "会議", "委員")


@pytest.mark.sweep
@pytest.mark.parametrize("username", ["kokai-tanto", "shuno-tanto"])
def test_a_list_begins_in_the_top_quarter_and_has_the_count_of_the_home_page(ward, username):
    collection_draft()
    send_to_the_office(collection_draft(**FILLED))
    page = ward.window(username)
    page.goto("/")
    menu = page.locator("#menu")
    at_home = menu.locator(".n").inner_text()
    assert int(at_home)
    page.context.clear_cookies(name="menu_counts")
    page.goto("/proposals/")
    expect(menu.locator(".n")).to_have_text(at_home)
    for label in [*LISTS, "情報の流れ"] if username == "kokai-tanto" else LISTS[:2]:
        open_from_the_menu(page, label)
        assert menu.evaluate("menu => menu.scrollHeight <= menu.clientHeight"), label
        assert page.locator(".results tbody tr, .results .empty").first.bounding_box()["y"] <= 768 / 4, label
