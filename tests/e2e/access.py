"""What axe finds on a page, and what a screen reader is told of it; asked of every state that a test comes through."""

import hashlib
import re

from django.conf import settings
from playwright.sync_api import Error

from tests.e2e.keyboard import arrived, loaded

RULES = {
    "runOnly": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "resultTypes": ["violations"],
    "preload": False,  # axe would read style sheets through style elements, which our own header refuses
}
# In forced colours axe reads the page's own colours, which nobody sees then (test_other_ways reads the painted ones).
VIOLATIONS = """async options => {
  const rules = {"color-contrast": {enabled: !matchMedia("(forced-colors: active)").matches}};
  const {violations} = await opener.runAxe(document.documentElement, {...options, rules});
  return violations.map(({id, nodes}) => [id, nodes.map(node => node.target)]);
}"""
# Amid a flow any link may be scrolled half under a bar, and is not too small for that; tests.e2e.keyboard sees to it
# that what has the focus comes out.
BARS = "place => document.querySelectorAll('.bar, .actionbar, .stick').forEach(bar => bar.style.position = place)"
# A state: the page, whatever its numbers, and the sorts of parts that are on it. Nothing of a PDF or an empty window.
STATE = """() => document.querySelector("html[lang=ja] main") && [
  location.pathname.replace(/[0-9]+/g, "#"),
  ...new Set([...document.querySelectorAll("main *, :popover-open")].map(
    part => [part.tagName, part.getAttribute("class"), part.role, part.open].join())),
].sort().join()"""
# axe only doubts these, and a label then names, and works, the field of another form.
IDS_USED_TWICE = """() => [...document.querySelectorAll("label[for]")].map(label => label.htmlFor)
  .filter(id => document.querySelectorAll(`[id="${id}"]`).length > 1).map(id => `two fields are #${id}`)"""
CONTROLS = {"button", "checkbox", "combobox", "link", "listbox", "radio", "searchbox", "spinbutton", "textbox"}
SPOKEN = re.compile(r"\w")


def _mark_of(state):
    """The file that is there once a process of this run has checked `state`: many flows pass the same ones."""
    return settings.CHECKED_STATES / hashlib.sha256(str(state).encode()).hexdigest()


def axe_findings(page):
    """What axe finds on the page, and fields that share a label; one line each. For a window of tests.e2e.profiles."""
    # Only these leave the browser: what has passed is far more, and nobody reads it.
    violations = page.evaluate(VIOLATIONS, RULES)
    _mark_of(page.evaluate(STATE)).touch()
    found = [f"{rule}: {targets}" for rule, targets in violations]
    return found + page.evaluate(IDS_USED_TWICE)


def unspoken(page):
    """What in the browser's own accessibility tree can be worked, and has no name that can be read aloud."""
    session = page.context.new_cdp_session(page)  # ends with the page: detaching would unplug a test's passkey
    nodes = session.send("Accessibility.getFullAXTree")["nodes"]
    named = [(node["role"]["value"], node.get("name", {}).get("value", "")) for node in nodes if not node["ignored"]]
    return [f"{role} is called {name!r}" for role, name in named if role in CONTROLS and not SPOKEN.search(name)]


def findings_of_a_new_state(page, *, with_tree):
    """Nothing where the state was checked before."""
    arrived(page)
    loaded(page)
    try:
        state = page.evaluate(STATE)
        if not state:
            return []
        found = []
        if with_tree and not (heard := _mark_of(state).with_suffix(".tree")).exists():
            found += unspoken(page)
            heard.touch()
        if _mark_of(state).exists():
            return found
        print("state checked:", page.url)
        page.evaluate(BARS, "static")
        found += axe_findings(page)
        page.evaluate(BARS, "")
    except Error as error:
        if "navigation" not in error.message:
            raise
        return findings_of_a_new_state(page, with_tree=with_tree)  # the page went on by itself meanwhile
    return found
