"""Declares what the council's 諮問書 and 答申書 show."""

import pytest
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.forms import Upload
from nerima_core.history.write_context import SYSTEM
from nerima_core.web.sheets import sheet_html
from tests.councils import letters
from tests.councils.sittings import sitting
from tests.files.conftest import pdf
from tests.papers.declarations import Fields, Variant, public_page, sheet_of
from tests.papers.markers import check
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.wards import shared


def build():
    seed_layouts(SYSTEM)
    ward()
    meeting = sitting(members=1)
    item = letters.decided(letters.asked(meeting))
    attached = letters.opinion_draft(meeting, upload=Upload("答申.pdf", pdf()))
    return {
        "request": letters.drafted(item, "consultation"),
        "outcome": item.outcome,
        "opinion": letters.opinion_draft(meeting),
        "attached": attached,
    }


def page_of(name):
    return lambda rows: public_page("public_opinion", letters.published(rows[name]).publication.key)


def drafted_from_the_result(rows):
    return sheet_html("council-opinion", letters.drafted(rows["outcome"].item))


_rows, rows = shared(build)

OF_A_REQUEST = "question ground presenter"
OF_AN_OPINION = "citation conclusion conditions opinion dissent course"
REQUEST = Fields(
    shown="consultation_number document_number paper_day addressee sender has_seal title "
    f"correction_note reasons {OF_A_REQUEST}",
    left_out={
        "the other paper has it": OF_AN_OPINION,
        "the secretariat's own record": "confirmed_on confirmed_by issued_on drop_reason",
    },
    steers={
        "the words were drafted from it": "consultation item organ resolution",
        "it selects the paper": "kind status upload file",
    },
)
OPINION = REQUEST.but(shown=OF_AN_OPINION, left_out={"the other paper has it": OF_A_REQUEST})
PUBLIC = OPINION.but(
    says={"consultation_number": "諮問第", "paper_day": format_date(timezone.localdate())},
    left_out={"only paper bears a seal": "has_seal"},
)
ATTACHED = PUBLIC.but(left_out={"the PDF has taken its place": f"addressee sender reasons {OF_AN_OPINION}"})
OUTCOME = Fields(
    shown="result phrase conditions opinion dissent decided_on",
    left_out={"the meeting's own record": "vote taken_at by_clock moved_file expects_opinion undone_reason"},
    steers={"it selects the result": "item is_undone"},
    values={"result": ["approved", "by_majority", "conditional", "rejected"]},
)
VARIANTS = [
    Variant(
        "consultation letter",
        "layout:council-consultation kind:council-letter",
        sheet_of("council-consultation", "request"),
        {"request": REQUEST},
    ),
    Variant(
        "opinion",
        "layout:council-opinion page:public_opinion_pdf",
        sheet_of("council-opinion", "opinion"),
        {"opinion": OPINION},
    ),
    Variant("opinion as drafted", "layout:council-opinion", drafted_from_the_result, {"outcome": OUTCOME}),
    Variant("public opinion", "page:public_opinion", page_of("opinion"), {"opinion": PUBLIC}),
    Variant(
        "public opinion that was written elsewhere", "page:public_opinion", page_of("attached"), {"attached": ATTACHED}
    ),
]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
