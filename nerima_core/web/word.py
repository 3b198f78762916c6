"""Responses that deliver a sheet as a Word file."""

from datetime import date
from typing import Any

from django.http import HttpResponse
from django.utils import timezone

from nerima_core.common.municipality import current
from nerima_core.common.views import download
from nerima_core.files.kinds import MEDIA_TYPES, FileType
from nerima_core.printing import output, sheets
from nerima_core.printing.pdf import Pictures

WORD = MEDIA_TYPES[FileType.DOCX]


def word_response(
    fragment: str,
    name: str,
    *,
    title: str = "",
    author: str = "",
    day: date | None = None,
    number: str = "",
    pictures: Pictures = None,
) -> HttpResponse:
    """Convert an HTML fragment to Word (printing.word.files), and return it as the download `name`.docx.

    The author defaults to the municipality, and the date to today.
    """
    from nerima_core.printing.word.files import as_docx

    content = as_docx(
        fragment,
        title=title,
        author=author or default_author(),
        day=day or timezone.localdate(),
        number=number,
        pictures=pictures,
    )
    return download(content, f"{name}.docx", WORD)


def sheet_word(code: str, row: Any, name: str, *, title: str = "", author: str = "") -> HttpResponse:
    """Render `row` in the official form (様式) `code`, as it would print today, as the download `name`.docx.

    The file's date is the form's date, or today for a draft.
    """
    sheet, today = sheets.get(code), timezone.localdate()
    if sheet.complete is not None:
        sheet.complete([row], today)
    layout = sheets.layout_for(sheet, row, today=today)
    fragment = sheets.render_fragment(sheet, sheet.values(row), layout, standing=sheet.standing(row, today))
    pictures = output.pictures_of(sheet, row)
    return word_response(fragment, name, title=title, author=author, day=sheet.form_date(row), pictures=pictures)


def default_author() -> str:
    """Return the municipality's name, or its privacy office's name if the former is not set."""
    town = current()
    return town.name or town.office
