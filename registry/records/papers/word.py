"""Delivers a paper (資料) as a Word file."""

from django.http import HttpResponse

from nerima_core.printing import output, sheets
from nerima_core.web.word import word_response
from registry.records.models import Paper
from registry.records.papers.flows import with_pictures
from registry.records.papers.sheets import PAPER_SHEET, layout_of


def paper_word(paper: Paper) -> HttpResponse:
    """Return the paper as a download, with its drawn figures as pictures."""
    values = PAPER_SHEET.values(paper)
    flows, drawn = with_pictures(values["flows"])
    fragment = sheets.render_fragment(PAPER_SHEET, {**values, "flows": flows}, layout_of(paper))
    pictures = {**output.pictures_of(PAPER_SHEET, paper), **drawn}
    return word_response(fragment, str(paper)[:60], day=PAPER_SHEET.form_date(paper), pictures=pictures)
