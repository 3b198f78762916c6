"""会議資料 as a sheet (print_sheet code `meeting-paper`): a text of its own, as 資料４〜６ of 2013 (domain §6.6)."""

from collections.abc import Mapping
from typing import Any

from councils.agenda.agenda import fullwidth
from councils.models import MeetingPaper
from councils.papers.dates import in_paper_style
from councils.papers.filing_summary import summary_text
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import typeset_blocks
from nerima_core.printing.sheets import Sheet

CODE = "meeting-paper"


def number_of(paper: MeetingPaper) -> str:
    """「６」, 「５４－１」."""
    return fullwidth(paper.number) + (f"－{fullwidth(paper.branch)}" if paper.branch else "")


def values(paper: MeetingPaper) -> Mapping[str, Any]:
    """number, dated, senders, title and text, as printed."""
    heading = {"number": number_of(paper), "title": paper.title}
    if paper.is_from_filing:
        dated = format_date(paper.meeting.held_on)
        return {**heading, "dated": dated, "senders": paper.item.printed_presenters, "text": summary_text(paper)}
    return {**heading, "dated": paper.dated, "senders": paper.senders.splitlines(), "text": paper.text}


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above)."""
    number = values.get("number", "")
    return {
        "sheet": {"code": layout["code"], "title": layout["title"]},
        "number": layout["wording"]["phrases"]["label"].format(number=number) if number else "",
        "dated": in_paper_style(values.get("dated", "")),
        "senders": values.get("senders", ()),
        "title": values.get("title", ""),
        "pieces": typeset_blocks(clean(values.get("text", ""))),
    }


MEETING_PAPER_SHEET = Sheet(
    code=CODE,
    title="会議資料",
    template="councils/_sheet_meeting_paper.html",
    queryset=lambda: MeetingPaper.objects.filter(is_removed=False, paper=None, file=None).select_related(
        "meeting__body", "meeting__term"
    ),
    values=values,
    context=context,
    form_date=lambda paper: paper.meeting.held_on,
    label=str,
)
