"""The menu in the browser: it fits the window, and the counts that a page fetches move nothing."""

import pytest
from playwright.sync_api import expect

from tests.e2e.drafts import FILLED, collection_draft, send_to_the_office
from tests.e2e.filing import open_from_the_menu

PLACES = "links => links.map((link) => JSON.stringify(link.getBoundingClientRect()))"
TITLES = "links => links.map((link) => link.title)"


@pytest.mark.sweep
@pytest.mark.parametrize("username", ["kokai-tanto", "shuno-tanto"])
def test_every_page_has_the_counts_of_the_home_page(ward, username):
    collection_draft()
    send_to_the_office(collection_draft(**FILLED))
    page = ward.window(username)
    page.goto("/")
    menu, links = page.locator("#menu"), page.locator("a[data-pages]")
    assert menu.evaluate("menu => menu.scrollHeight <= menu.clientHeight")
    at_home = menu.locator("a").evaluate_all(TITLES)
    open_from_the_menu(page, "電算結合")
    expect(menu.locator("[data-pages=proposal_list] .n")).not_to_be_empty()
    assert menu.locator("a").evaluate_all(TITLES) == at_home
    with_counts = links.evaluate_all(PLACES)
    links.locator(".n").evaluate_all("counts => counts.forEach((count) => { count.textContent = '' })")
    assert links.evaluate_all(PLACES) == with_counts
