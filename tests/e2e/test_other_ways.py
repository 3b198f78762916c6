"""The same work without a mouse, without scripts, and in the colours that a person has chosen."""

import pytest
from playwright.sync_api import expect

from tests.e2e import keyboard
from tests.e2e.drafts import paper_of_a_change
from tests.e2e.filing import (
    open_waiting,
    state,
    take_step,
)
from tests.e2e.test_lead_records import TITLE, file_linkage


def test_what_only_a_pointer_can_work_fails_its_flow(ward):
    page = ward.window()
    page.goto("/")
    button = page.get_by_role("button", name="ログイン")
    button.evaluate("button => button.tabIndex = -1")
    with pytest.raises(AssertionError, match="does not reach"):
        keyboard.click(button)


# What is painted in a picture, and with what.
PAINTED = {"svg text": "fill", ".flows path": "stroke", ".chart .col, .meter .fg": "fill"}
# The colours too dark to be seen on black (less than 3 : 1), as "what colour".
UNSEEN = """painted => Object.entries(painted).flatMap(([selector, property]) =>
  [...document.querySelectorAll(selector)].map(element => getComputedStyle(element)[property]).filter(colour => {
    const [red, green, blue] = colour.match(/[\\d.]+/g).map(part => (part / 255) ** 2.2);
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue < 0.1;
  }).map(colour => `${selector} ${colour}`))"""


def test_in_forced_colours_focus_place_changes_and_pictures_are_seen(ward):
    changed = paper_of_a_change()
    office, clerk = (
        ward.window(username, forced_colors="active", color_scheme="dark")
        for username in ("kokai-tanto", "zeimu-tanto")
    )
    unseen = {}
    for address in ("/", "/activities/", "/flows/", "/reports/?year=2021"):
        office.goto(address)
        if found := office.evaluate(UNSEEN, PAINTED):
            unseen[address] = found
        expect(office.locator("svg.ic").first).to_have_css("forced-color-adjust", "auto")  # as the words beside it
        place = office.get_by_role("navigation", name="主なメニュー").locator("[aria-current=page]")
        expect(place).to_have_css("outline-style", "solid")
        office.keyboard.press("Tab")
        expect(office.locator(":focus")).to_have_css("outline-width", "4px")
    assert unseen == {}
    clerk.goto(f"/papers/{changed.pk}/edit/")
    clerk.locator("#id_text_start").fill("平成２５年５月")
    expect(clerk.locator(".sheet .chg").first).to_have_css("text-decoration-line", "underline")


def test_the_whole_filing_without_scripts(ward):
    clerk, head = (ward.window(name, java_script_enabled=False) for name in ("shuno-tanto", "shuno-kacho"))
    file_linkage(ward, clerk).next("承認依頼")
    expect(state(clerk)).to_have_text("課長承認待ち")
    open_waiting(head, TITLE)
    take_step(head, "承認")
    expect(state(head)).to_have_text("提出済")
