"""Keys in place of the pointer: whatever a test clicks, fills, ticks or chooses is reached by Tab and done by a key.

So a main flow is a test of the keyboard too, and is written once. With `--keyboard` every browser test is.
"""

from contextlib import suppress

from playwright.sync_api import Error, Locator, expect

MOST_STOPS = 400
MOST_TURNS = 6  # to and fro around what the keys pass by
# The key that brings the focus nearer to an element; none once it is there. From the top of a page the first stop
# leads to its text (taken where scripts keep it out of the address); among the buttons of one choice only arrows move.
# Tab comes once for each stop that surely lies between: the browser draws, and is asked, only after the last.
NEXT_KEY = """element => {
  const here = document.activeElement;
  if (!element.isConnected) return "replaced";
  if (here === element) return null;
  if (here.matches(".skip") && element.closest("main") && window.htmx) return "Enter";
  const isBehind = here.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING;
  if (element.type === "radio" && here.name === element.name) return isBehind ? "ArrowUp" : "ArrowDown";
  const parts = [...document.querySelectorAll("*")];
  const [from, to] = [here, element].map(part => parts.indexOf(part)).sort((one, other) => one - other);
  const isStop = part => part.matches("a[href], button, input:not([type=radio]), select, textarea, summary")
    && part.tabIndex >= 0 && !part.matches(":disabled") && part.checkVisibility({visibilityProperty: true});
  const between = here === document.body ? [] : parts.slice(from + 1, to).filter(isStop);
  return (isBehind ? "Shift+Tab" : "Tab") + "+Tab".repeat(between.length);
}"""
IS_UNDER_A_BAR = """element => {
  const {left, width, top, bottom} = element.getBoundingClientRect();
  const barAt = y => document.elementFromPoint(left + width / 2, y)?.closest(".bar, .actionbar, .stick");
  const bar = barAt(top + 1);
  return Boolean(bar) && bar === barAt(bottom - 1) && !bar.contains(element);
}"""
# How many options lie between the chosen one and that of a value, a label or an index; upwards below 0.
OPTIONS_AWAY = """(box, [words, index]) => {
  const options = [...box.options].filter(one => !one.disabled);
  const is = one => one.index === index || one.value === words || one.label.trim() === words?.trim();
  return options.some(is) ? options.findIndex(is) - options.findIndex(one => one.selected) : null;
}"""
with_the_pointer = Locator.click  # for the tests of what a pointer alone does


def arrived(page):
    """Wait for the answer to a form that first asks whether the server is there (static/js/guard.js)."""
    page.locator("form[data-guard][data-sending]").wait_for(state="detached")


def loaded(page):
    """Wait for the page's scripts. Asked of the page: one that "back" has brought tells of no loading."""
    with suppress(Error):  # the page is being left
        if page.evaluate("document.readyState") == "complete":
            return
    expect(page.locator(":root")).to_have_js_property("ownerDocument.readyState", "complete")


def reach(target):
    """Press keys until `target` has the focus; gives back its element, which answers without being searched for."""
    arrived(target.page)
    target.wait_for()
    loaded(target.page)
    element = target.element_handle()
    stops, turns, was_backwards = 0, 0, False
    while stops < MOST_STOPS and turns < MOST_TURNS:
        key = element.evaluate(NEXT_KEY)
        if key is None:
            assert not element.evaluate(IS_UNDER_A_BAR), f"{target} has the focus where nobody sees it"
            return element
        if key == "replaced":
            element = target.element_handle()
        else:
            target.page.keyboard.press(key)
        stops += key.count("Tab") or 1
        turns += key.startswith("Shift") != was_backwards
        was_backwards = key.startswith("Shift")
    raise AssertionError(f"the keyboard does not reach {target}")


def click(target):
    kind = reach(target).get_attribute("type")
    target.press("Space" if kind in {"checkbox", "radio"} else "Enter")


def fill(target, text):
    reach(target)
    keys = target.page.keyboard
    keys.press("Control+A")
    if text:
        keys.insert_text(text)  # as an input method hands it over
    else:
        keys.press("Delete")


def check(target, checked=True):
    if reach(target).is_checked() != checked:
        target.page.keyboard.press("Space")
    expect(target).to_be_checked(checked=checked)


def uncheck(target):
    check(target, checked=False)


def select_option(target, value=None, *, label=None, index=None):
    box = reach(target)
    wanted = [value if label is None else label, index]
    away = box.evaluate(OPTIONS_AWAY, wanted)
    assert away is not None, f"{target} does not offer {wanted}"
    for _option in range(abs(away)):
        target.page.keyboard.press("ArrowDown" if away > 0 else "ArrowUp")
    assert target.evaluate(OPTIONS_AWAY, wanted) == 0


def set_input_files(target, files):
    reach(target)
    with target.page.expect_file_chooser() as opened:
        target.press("Space")
    opened.value.set_files(files)


def take_the_pointer_away(monkeypatch):
    """For the rest of one test."""
    for action in (click, fill, check, uncheck, select_option, set_input_files):
        monkeypatch.setattr(Locator, action.__name__, action)
    monkeypatch.setattr(Locator, "focus", reach)
