"""What axe finds on a page, and what a screen reader is told of it; asked of every state that a test comes through."""

import re

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Error

from tests.e2e.keyboard import arrived, loaded

AXE = Axe().axe_script
RULES = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],
    "preload": False,  # axe would read style sheets through style elements, which our own header refuses
}
# From the top of the page: a link that happens to be scrolled half under the bar is not too small for that.
VIOLATIONS = """async rules => {
  const place = [scrollX, scrollY];
  scrollTo(0, 0);
  const {violations} = await axe.run(rules);
  scrollTo(...place);
  return violations;
}"""
# A state: the page, whatever its numbers, and the sorts of parts that are on it. Nothing of a PDF or an empty window.
STATE = """() => document.querySelector("html[lang=ja] main") && [
  location.pathname.replace(/[0-9]+/g, "#"),
  ...new Set([...document.querySelectorAll("main *, :popover-open")].map(
    part => [part.tagName, part.getAttribute("class"), part.role, part.open].join())),
].sort().join()"""
CONTROLS = {"button", "checkbox", "combobox", "link", "listbox", "radio", "searchbox", "spinbutton", "textbox"}
SPOKEN = re.compile(r"\w")
_checked = set()  # by this process: many flows pass the same states


def axe_findings(page):
    """What axe finds on the page, one line each."""
    page.evaluate(AXE)
    # Only these leave the browser: what has passed is far more, and nobody reads it.
    violations = page.evaluate(VIOLATIONS, RULES)
    _checked.add(page.evaluate(STATE))
    return [f"{item['id']}: {[node['target'] for node in item['nodes']]}" for item in violations]


def unspoken(page):
    """What in the browser's own accessibility tree can be worked, and has no name that can be read aloud."""
    session = page.context.new_cdp_session(page)
    nodes = session.send("Accessibility.getFullAXTree")["nodes"]
    session.detach()
    named = [(node["role"]["value"], node.get("name", {}).get("value", "")) for node in nodes if not node["ignored"]]
    return [f"{role} is called {name!r}" for role, name in named if role in CONTROLS and not SPOKEN.search(name)]


def findings_of_a_new_state(page, *, with_tree):
    """Nothing where the state was checked before."""
    arrived(page)
    loaded(page)
    try:
        state = page.evaluate(STATE)
        if not state or state in _checked:
            return []
        print("state checked:", page.url)
        return axe_findings(page) + (unspoken(page) if with_tree else [])
    except Error as error:
        if "navigation" not in error.message:
            raise
        return findings_of_a_new_state(page, with_tree=with_tree)  # the page went on by itself meanwhile
