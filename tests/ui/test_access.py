"""Access: every page of the shell for a keyboard, a narrow window, large type, forced colours and paper."""

import gzip

import pytest
from playwright.sync_api import Page

from tests.e2e.access import axe_findings

# No database is asked: one run is enough, on the engine that a quick run takes.
pytestmark = pytest.mark.only_on("sqlite")

PAGES = [
    "/",
    "/list/",
    "/list/?empty",
    "/editor/",
    "/login/?next=/list/",
    "/password/",
    "/reason/",
    *[f"/error/{code}/" for code in ("400", "403", "403_csrf", "404", "500")],
]


@pytest.mark.parametrize("path", [*PAGES[:4], *(pytest.param(path, marks=pytest.mark.sweep) for path in PAGES[4:])])
def test_axe_finds_nothing_and_the_security_header_is_kept(ui, watched, path):
    answer = watched.goto(ui + path)
    policy = answer.headers["content-security-policy"]
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy
    assert axe_findings(watched) == []


@pytest.mark.sweep
@pytest.mark.parametrize("path", PAGES)
def test_a_narrow_window_does_not_scroll_sideways(ui, watched, path):
    watched.set_viewport_size({"width": 320, "height": 640})
    watched.goto(ui + path)
    assert watched.evaluate("document.documentElement.scrollWidth") <= 320
    assert axe_findings(watched) == []
    watched.set_viewport_size({"width": 683, "height": 640})  # the ward's screen at 200 %
    assert watched.evaluate("document.documentElement.scrollWidth") <= 683


def test_a_narrow_window_begins_with_the_page_and_opens_the_menu_by_its_button(ui, window):
    page = window(viewport={"width": 320, "height": 640}, java_script_enabled=False)
    page.goto(ui + "/list/")
    menu = page.get_by_role("navigation", name="主なメニュー")
    assert page.get_by_role("heading", level=1).bounding_box()["y"] < 320
    assert not menu.is_visible()
    page.get_by_role("button", name="メニュー").click()
    assert menu.get_by_role("link").last.is_visible()


def test_axe_finds_nothing_after_a_wrong_sign_in(ui, watched):
    watched.goto(ui + "/login/")
    watched.get_by_role("button", name="ログイン").click()
    assert watched.get_by_role("group", name="入力の誤り").inner_text().startswith("2か所に誤りがあります。")
    assert axe_findings(watched) == []


def test_the_error_summary_takes_the_focus_and_leads_to_the_field(ui, watched):
    watched.goto(ui + "/")
    assert watched.evaluate("document.activeElement.matches('.summary-errors')")
    watched.get_by_role("group", name="入力の誤り").get_by_role("link", name="記録の種別").click()
    assert watched.evaluate("document.activeElement.id") == "id_kinds_0"


def test_the_first_stop_of_the_keyboard_leads_to_the_text(ui, watched):
    watched.goto(ui + "/list/")
    watched.keyboard.press("Tab")
    assert watched.evaluate("document.activeElement.textContent") == "本文へ"
    watched.keyboard.press("Enter")
    watched.keyboard.press("Tab")
    assert watched.evaluate("document.activeElement.closest('main') !== null")


def test_what_has_the_focus_shows_it_in_black_and_yellow(ui, watched):
    watched.goto(ui + "/list/")
    watched.keyboard.press("Tab")  # the browser shows the ring to those who use the keyboard
    for selector in (".btn-p", ".nav a", ".views a", "form button.bar-btn", "#list-search"):
        watched.focus(f"{selector} >> nth=0")
        style = watched.evaluate(
            "(({outline, outlineOffset, boxShadow}) => [outline, outlineOffset, boxShadow])"
            "(getComputedStyle(document.activeElement))"
        )
        assert style == ["rgb(0, 0, 0) solid 4px", "2px", "rgb(255, 212, 61) 0px 0px 0px 2px"], selector


def test_forced_colours_keep_borders_and_the_place_in_the_menu(ui, window):
    page = window(forced_colors="active")
    page.goto(ui + "/list/")
    outline = page.locator(".nav [aria-current=page]").evaluate("element => getComputedStyle(element).outlineStyle")
    border = page.locator(".chip").first.evaluate("element => getComputedStyle(element).borderTopStyle")
    assert (outline, border) == ("solid", "solid")


def test_printing_the_page_leaves_menus_and_buttons_out(ui, watched):
    watched.goto(ui + "/list/")
    watched.emulate_media(media="print")
    assert watched.get_by_role("table").is_visible()
    for selector in (".bar", ".nav", ".tools", ".btn", ".pager nav"):
        assert not watched.locator(selector).first.is_visible()


def test_printing_an_editor_prints_its_sheet_alone(ui, watched):
    watched.goto(ui + "/editor/")
    watched.emulate_media(media="print")
    assert watched.locator(".sheet").is_visible()
    assert not watched.locator("#editor-form").is_visible()
    assert not watched.get_by_role("heading", name="印刷プレビュー").is_visible()


@pytest.fixture
def first_visit(watched: Page) -> Page:
    """A page that has nothing from earlier visits."""
    session = watched.context.new_cdp_session(watched)
    session.send("Network.enable")
    session.send("Network.setCacheDisabled", {"cacheDisabled": True})
    return watched


@pytest.mark.parametrize("path", ["/", "/list/", "/editor/"])
def test_a_page_stays_light(ui, first_visit, path):
    """At most 60 kB of compressed script and 150 kB for the whole page, compressed as a proxy would."""
    responses = []
    first_visit.on("response", lambda response: responses.append(response))  # a body read here may come too late
    first_visit.goto(ui + path, wait_until="networkidle")
    weights = {one.url: len(gzip.compress(one.body(), mtime=0)) for one in responses}
    scripts = sum(weight for url, weight in weights.items() if url.endswith(".js"))
    assert 0 < scripts < 60_000
    assert sum(weights.values()) < 150_000


def test_nothing_is_fetched_from_elsewhere_or_missing(ui, first_visit):
    answers = []
    first_visit.on("response", lambda answer: answers.append((answer.status, answer.url)))
    first_visit.goto(ui + "/editor/", wait_until="networkidle")
    assert len(answers) > 10
    assert all(status == 200 and url.startswith(ui) for status, url in answers)
