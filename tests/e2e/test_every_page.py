"""Every page: axe, narrow windows, legibility, print, weight, rows, security header; a fixture watches the console."""

import gzip

import pytest

from nerima_core.history.write_context import SYSTEM
from registry.records.models import LinkageVersion
from tests.e2e import legibility, pages
from tests.e2e.access import axe_findings, unspoken

NARROW = [320, 683]  # 683: the ward's screen at 200 %
SCRIPTS, WHOLE = 60_000, 150_000  # docs/development.md: bytes, compressed as a proxy would
REQUESTS = 40  # the page with all that it fetches, on a first visit
SHIFT = 0.001  # of the window: nothing that an eye would see
# What a page fetched, and by how much of the window its parts have moved since it began to be drawn.
MEASURES = """() => new Promise(resolve => {
  const fetched = [...new Set(performance.getEntriesByType('resource').map(entry => entry.name))];
  let shift = 0;
  new PerformanceObserver(list => list.getEntries().forEach(entry => { shift += entry.value; }))
    .observe({type: 'layout-shift', buffered: true});
  requestAnimationFrame(() => setTimeout(() => resolve([fetched, shift])));
})"""
# Names of text boxes that come in three rows or more of one form, outside of what takes cells copied in Excel
# (static/js/rows.js).
ROWS_THAT_TAKE_NO_CELLS = """() => {
  const name = box => box.name.replace(/[0-9]+/g, "#");
  const boxes = [...document.querySelectorAll("form :is(textarea, input[type=text])")];
  const alone = boxes.filter(box => !box.closest("[data-rows]"));
  const alike = box => alone.filter(other => other.form === box.form && name(other) === name(box));
  return [...new Set(alone.filter(box => alike(box).length > 2).map(name))];
}"""
# Each field is thought over, not brought from a table.
QUESTIONS = {"edit_checklist", "add_supervision", "correct_supervision", "answer_duties", "complete_statement"}
QUESTIONS |= {"answer_self_check", "view_disclosurerequest", "view_incident", "confirm_accounts"}
QUESTIONS |= {"view_meeting", "meeting_results", "meeting_attendance"}  # who explained each item


def too_wide(page):
    """The narrow widths at which the page scrolls sideways."""
    found = []
    for width in NARROW:
        page.set_viewport_size({"width": width, "height": 640})
        if page.evaluate("document.documentElement.scrollWidth") > width:
            found.append(f"{width}px: scrolls sideways")
    page.set_viewport_size({"width": 1366, "height": 768})
    return found


class Measured:
    """What pages weigh; a file that many of them use is fetched once."""

    def __init__(self):
        self._weights = {}

    def too_much(self, window, body):
        """What of the page in `window`, whose own text is `body`, is more than docs/development.md allows."""
        fetched, shift = window.evaluate(MEASURES)
        for url in fetched:
            if url not in self._weights:
                self._weights[url] = _weight(window.request.get(url).body())
        scripts = sum(self._weights[url] for url in fetched if url.endswith(".js"))
        whole = _weight(body) + sum(self._weights[url] for url in fetched)
        found = {"scripts": (scripts, SCRIPTS), "whole": (whole, WHOLE), "shift": (shift, SHIFT)}
        found["requests"] = (1 + len(fetched), REQUESTS)
        print(window.url, {name: value for name, (value, _) in found.items()})
        return [f"{name}: {value}" for name, (value, limit) in found.items() if value >= limit]


def _weight(body):
    return len(gzip.compress(body, mtime=0))


@pytest.fixture(scope="module")
def measured():
    """Weights of the files that were fetched already."""
    return Measured()


class Visit:
    """One walk through many pages with a window for each person."""

    def __init__(self, ward):
        self._ward = ward
        self._windows = {}

    def opened(self, listed):
        """[(page of the list, window in which it stands, answer)]."""
        for page in listed:
            window = self._windows.get(page.username) or self._ward.window(page.username)
            self._windows[page.username] = window
            yield page, window, window.goto(page.address)


@pytest.mark.sweep
@pytest.mark.parametrize("part", [*pages.PARTS, pages.of_the_admin], ids=lambda part: part.__name__)
def test_axe_finds_nothing_narrow_windows_fit_it_is_light_rows_take_cells_the_header_is_strict(ward, measured, part):
    found = {}
    for page, window, answer in Visit(ward).opened(part()):
        policy = answer.headers["content-security-policy"]
        wrong = [] if answer.status == 200 else [f"status {answer.status}"]
        wrong += [] if "default-src 'none'" in policy and "unsafe" not in policy else [policy]
        if part is not pages.of_the_admin:  # these are Django's own, with its scripts
            wrong += measured.too_much(window, answer.body())
        if page.name not in QUESTIONS:
            wrong += window.evaluate(ROWS_THAT_TAKE_NO_CELLS)
        wrong += axe_findings(window) + too_wide(window)
        wrong += legibility.on_screen(window) + legibility.on_paper(window)
        if page.address.startswith("/public/"):
            wrong += legibility.on_a_phone(window)
        if wrong:
            found[page.address] = wrong
    assert found == {}


def test_axe_finds_nothing_on_a_refused_form_and_on_a_page_that_does_not_exist(ward):
    page = ward.window("shuno-tanto")
    page.goto("/proposals/new/")
    assert any(url.endswith(".js") for url in page.evaluate(MEASURES)[0])  # what is weighed above are all files
    page.get_by_role("button", name="作成して次へ").click()
    page.get_by_role("group", name="入力の誤り").wait_for()
    assert axe_findings(page) + too_wide(page) == []
    assert page.goto("/proposals/999999/").status == 404
    assert axe_findings(page) + too_wide(page) == []


def test_a_button_without_words_is_found_by_axe_or_in_the_accessibility_tree(ward):
    page = ward.window()
    page.goto("/")
    page.locator("main").evaluate("main => main.innerHTML += '<button></button><button>×</button>'")
    assert "button-name" in axe_findings(page)[0]
    assert sorted(unspoken(page)) == ["button is called ''", "button is called '×'"]


def test_axe_finds_pale_text_though_the_same_words_have_passed_in_other_paint(ward):
    page = ward.window()
    page.goto("/")
    parts = "<div id=around><p id=words>見本の文</p></div><p id=beneath></p>"
    page.locator("main").evaluate("(main, parts) => main.insertAdjacentHTML('afterbegin', parts)", parts)
    paint = "(part, paint) => part.style.cssText = paint"
    page.locator("#around").evaluate(paint, "position: relative; z-index: 2")
    assert axe_findings(page) == []
    for part, wrong in (
        ("#words", "color: #eee"),
        ("#beneath", "position: absolute; inset: 0; z-index: 1; background: #222"),
        ("#around", "position: relative; z-index: 2; opacity: .1"),
    ):
        page.locator(part).evaluate(paint, wrong)
        assert [line for line in axe_findings(page) if line.startswith("color-contrast") and "#words" in line], part
        page.locator(part).evaluate(paint, "")


@pytest.mark.sweep
def test_the_checks_that_come_after_the_page_move_nothing_below_them(ward):
    """The sweep above measures before they come, unless the machine is busy."""
    sheet = LinkageVersion.objects.filter(proposal__status="accepted").earliest("pk")
    sheet.activity_name = "登録と異なる業務の名称"  # for a warning beside the unconfirmed answers
    sheet.save_as(SYSTEM, action="correct_record", reason="見本")
    window, held = ward.window("kansa"), []
    window.route(lambda url: url.endswith("?number=1"), lambda route: held.append(route))
    with window.expect_request(lambda request: request.url.endswith("?number=1")):
        window.goto(sheet.proposal.get_absolute_url())
    below = window.locator("dt:text-is('注記')")
    before = below.bounding_box()
    held[0].continue_()
    window.locator("[role=status] > .chip >> nth=1").wait_for()
    assert below.bounding_box() == before


@pytest.mark.sweep
@pytest.mark.parametrize("address", ["/public/files/", "/login/"])
def test_neither_frame_is_drawn_before_its_end_has_come_to_a_slow_computer(ward, address):
    window = ward.window("")
    window.context.new_cdp_session(window).send("Emulation.setCPUThrottlingRate", {"rate": 8})
    for _ in range(5):  # where the parser pauses is a matter of chance
        window.goto(address)
        assert window.evaluate(MEASURES)[1] < SHIFT
    assert window.locator(window.locator("link[rel=expect][blocking=render]").get_attribute("href")).count() == 1
