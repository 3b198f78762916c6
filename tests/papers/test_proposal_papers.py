"""What a proposal's 資料, checklists and attachments show of what was entered."""

from functools import partial

import pytest
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.layouts import read_seeds
from registry.records.models import Attachment, ChecklistAnswer, PaperAttachment
from registry.records.papers.layouts import checklists_of
from registry.records.papers.packet import packet_parts
from registry.records.papers.services.papers import create_paper
from tests.papers.declarations import Fields, Variant, sheet_of
from tests.papers.markers import check
from tests.papers.rows import stored
from tests.records.factories import draft
from tests.records.paper_factories import layout
from tests.seeds import seed_layouts
from tests.wards import shared

WORDINGS = {seed["code"]: seed["wording"] for seed in read_seeds() if seed["valid_to"] is None}


def build():
    seed_layouts(SYSTEM)
    return {"proposal": draft()}


_rows, rows = shared(build)


def with_paper(code, rows):
    paper = create_paper(rows["proposal"], layout=layout(code), actor=SYSTEM)
    return {"paper": paper} | {f"section {section.key}": section for section in paper.sections.all()}


def packet_html(rows):
    """Return all that is bound with the paper, which is what the council reads."""
    parts = packet_parts(
        rows["paper"], timezone.localdate(), True, render=lambda fragments, **_: "".join(fragments).encode()
    )
    return "".join(part.pdf.decode() for part in parts)


PAPER = Fields(
    shown="title",
    left_out={"only a paper that marks its changes names it": "baseline_name copied_from"},
    steers={
        "it chooses the layout": "proposal layout_code made_on is_supplement heading_choices marks_changes",
        "it adds the page of the workflow": "flow_steps",
    },
)
SECTION = Fields(
    shown="text",
    left_out={
        "changes are marked against it": "baseline_text",
        "the editor compares the text with it": "sheet_text seen_sheet_text",
    },
    values={"sheet_text": ["記録票の文"]},
)


def paper_variant(code):
    wording = WORDINGS[code]
    paper = PAPER.but(left_out={"the layout fixes the title": "title"}) if wording.get("fixed_title") else PAPER
    fields = {"paper": paper} | {f"section {section['key']}": SECTION for section in wording["sections"]}
    return Variant(code, f"layout:{code}", sheet_of("paper", "paper"), fields, partial(with_paper, code))


def checklist_variant(paper_code, code):
    wording = WORDINGS[code]

    def build_variant(rows):
        rows = with_paper(paper_code, rows)
        checklist = rows["paper"].checklists.get(layout_code=code)
        return rows | {"answer": stored(ChecklistAnswer(checklist=checklist, item=wording["items"][-1]["key"]))}

    answer = Fields(
        shown="answer note",
        says={"item": wording["items"][-1]["text"]},
        steers={"it chooses the layout": "checklist"},
        values={"answer": list(wording["answers"])},
    )
    return Variant(code, f"layout:{code}", packet_html, {"answer": answer}, build_variant)


def with_attachment(rows, papers=1):
    attachment = stored(Attachment(proposal=rows["proposal"], name="見本の添付"))
    for _ in range(papers):
        paper = with_paper("paper-linkage", rows)["paper"]
        stored(PaperAttachment(paper=paper, attachment=attachment, position=9))
    return {"paper": paper, "attachment": attachment}


def with_flow(rows):
    paper = with_paper("paper-linkage", rows)["paper"]
    steps = [{"flow": "1", "activities": "", "step": "見本の処理", "source": "見本の課", "target": "見本の会社"}]
    return {"paper": paper.store_as(SYSTEM, action="edit_paper", flow_steps=steps)}


ATTACHMENT = Fields(
    shown="name text",
    left_out={"it says whose document this is, for the office's review": "partner is_third_party"},
    steers={"it is bound in place of the text": "file", "its papers may attach it": "proposal"},
)
PAPER_CODES = [code for code in WORDINGS if code.startswith("paper-")]
VARIANTS = [
    *map(paper_variant, PAPER_CODES),
    *(checklist_variant(code, checklist) for code in PAPER_CODES for checklist in checklists_of(WORDINGS[code])),
    Variant(
        "workflow",
        "template:records/_sheet_flow.html",
        packet_html,
        {"paper": PAPER.but(says={"flow_steps": "見本の処理"})},
        with_flow,
    ),
    Variant(
        "attachment",
        "template:records/_sheet_attachment.html",
        packet_html,
        {"attachment": ATTACHMENT},
        with_attachment,
    ),
    Variant(
        "attachment of an earlier paper",
        "template:records/_sheet_omitted.html",
        packet_html,
        {"attachment": ATTACHMENT.but(left_out={"the earlier paper prints it": "text"})},
        partial(with_attachment, papers=2),
    ),
]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
