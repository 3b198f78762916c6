"""Bad input: the longest titles, words without end, emoji, letters from right to left, 300 sheets in one file."""

import pytest
from django.db import transaction

from nerima_core.organization.models import Department
from nerima_privacy.bench.rows import add_sheets
from registry.records.filings.links import sheet_url
from registry.records.proposals.services import drafting
from registry.records.sheets.kinds import LINKAGE
from tests.e2e.drafts import person

TITLE = ("W" * 90 + "👩‍👩‍👧‍👦🏳️‍🌈" * 4 + "שלום עולם（第26号）" + "長" * 200)[:200]
SIZES = [(1366, 768), (320, 640)]
PATIENCE = 10_000  # milliseconds for a page, on a machine that is busy with something else

# Lines of text that lie on one another, as far as they can be seen: what is scrolled away lies nowhere.
OVERLAPS = """() => {
  const lines = [];
  const texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const box = texts.currentNode.parentElement;
    const isElsewhere = !box.checkVisibility() || box.closest(".vh, .actionbar, .stick, .sheet");
    if (isElsewhere || !texts.currentNode.data.trim()) continue;
    const panes = [];
    for (let pane = box; pane; pane = pane.parentElement)
      if (getComputedStyle(pane).overflowY !== "visible") panes.push(pane.getBoundingClientRect());
    const range = document.createRange();
    range.selectNodeContents(texts.currentNode);
    // A line that ends in "…" is told twice, whole and as far as it is shown; the second is what is seen.
    const byStart = new Map([...range.getClientRects()].map(line => [`${line.x} ${line.y}`, line]));
    for (const line of byStart.values())
      if (panes.every(pane => line.top >= pane.top && line.bottom <= pane.bottom))
        lines.push({line, text: texts.currentNode.data.trim().slice(0, 20)});
  }
  lines.sort((one, other) => one.line.top - other.line.top);
  const found = [];
  lines.forEach(({line, text}, place) => {
    for (const below of lines.slice(place + 1)) {
      if (below.line.top > line.bottom - line.height / 2) break;
      if (Math.min(line.right, below.line.right) - Math.max(line.left, below.line.left) > 2)
        found.push(`${text} / ${below.text}`);
    }
  });
  return found;
}"""


@pytest.fixture
def record(ward):
    """The first of 300 sheets in one file, with a purpose of 10,000 characters in one word."""
    clerk, department = person("shuno-tanto"), Department.objects.get(name="収納課")
    with transaction.atomic():
        proposal = drafting.create_proposal(title=TITLE, department=department, actor=clerk)
        first, *_ = add_sheets(proposal, kind=LINKAGE, count=300, actor=clerk)
        first.purpose, first.partner_name = "X" * 10_000, "A" * 150
        return first.save_as(clerk, action="edit_record")


@pytest.mark.sweep
def test_the_main_pages_keep_their_shape_and_their_time(ward, record):
    page = ward.window("shuno-tanto")
    file = f"/proposals/{record.proposal_id}/"
    sheet = sheet_url(record)
    found = {}
    for address in ("/", "/proposals/", file, f"{file}history/", sheet, record.get_absolute_url(), "/search/?q=WWWW"):
        assert page.goto(address, timeout=PATIENCE).status == 200
        for width, height in SIZES:
            page.set_viewport_size({"width": width, "height": height})
            wide = page.evaluate("document.documentElement.scrollWidth") > width
            if wide or (overlaps := page.evaluate(OVERLAPS)):
                found[address, width] = "scrolls sideways" if wide else overlaps[:5]
    assert found == {}
