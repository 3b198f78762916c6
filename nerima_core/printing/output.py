"""Renders rows of a sheet as one PDF, checking for characters that the fonts lack."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from nerima_core.printing import document_info, glyphs, pdf, pdf_concatenation, sheets
from nerima_core.printing.errors import MissingGlyphs

# Takes (row, allow_missing). Returns the stored PDF of an issued row, or None to render the row from current data.
Issued = Callable[[Any, bool], bytes | None]

_ISSUED: dict[str, Issued] = {}


def register_issued_pdf_source(code: str, issued: Issued) -> None:
    """Register a callback that supplies the stored PDF of a sheet's issued rows (`files.issued_pdfs`).

    `print_rows` calls it for each row of the sheet, and renders the row only if it returns None.
    """
    _ISSUED[code] = issued


def print_rows(sheet: sheets.Sheet, rows: Iterable[Any], *, today: date, allow_missing: bool = False) -> bytes:
    """Return one PDF of `rows`, each starting on a new page in the layout for its own date (`today` for a draft).

    If the sheet stores its PDFs, an issued row gives the stored one, or raises a DomainError that says why it cannot.
    The PDF's title is the sheet's, plus the row's label if there is only one row. A single PDF that is stored or comes
    from `sheet.bound` keeps its own title.

    Raises MissingGlyphs if the fonts lack a character, unless `allow_missing` lets it print as 〓. Raises NoLayout if
    no layout is in force on a form's date.
    """
    rows = list(rows)
    if sheet.complete is not None and sheet.bound is None:
        sheet.complete(rows, today)
    with document_info.using(day=today):
        if sheet.bound is None and sheet.code not in _ISSUED:
            return _print_fragments(sheet, rows, today, allow_missing)
        parts = [
            pdf_concatenation.PdfPart(sheet.label(row), _print_row(sheet, row, today, allow_missing)) for row in rows
        ]
        return parts[0].pdf if len(parts) == 1 else pdf_concatenation.join(parts, title=sheet.title)


def print_from_current_data(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    """Render one row as a PDF from its current data, ignoring any stored PDF.

    The caller runs `sheet.complete` first. Raises MissingGlyphs, NoLayout.
    """
    if sheet.bound is not None:
        return sheet.bound(row, today, allow_missing)
    return _print_fragments(sheet, [row], today, allow_missing)


def _print_row(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    issued = _ISSUED[sheet.code](row, allow_missing) if sheet.code in _ISSUED else None
    return issued or print_from_current_data(sheet, row, today, allow_missing)


def _print_fragments(sheet: sheets.Sheet, rows: Sequence[Any], today: date, allow_missing: bool) -> bytes:
    fragments = [
        sheets.render_fragment(
            sheet, sheet.values(row), sheets.layout_for(sheet, row, today=today), standing=sheet.standing(row, today)
        )
        for row in rows
    ]
    title = f"{sheet.title} {sheet.label(rows[0])}" if len(rows) == 1 else sheet.title
    pictures = {digest: content for row in rows for digest, content in pictures_of(sheet, row).items()}
    return pdf.render(checked(fragments, allow_missing=allow_missing), title=title, pictures=pictures)


def pictures_of(sheet: sheets.Sheet, row: Any) -> Mapping[str, bytes]:
    """Return the images in a row's printed sheet, by digest."""
    return sheet.pictures(row) if sheet.pictures is not None else {}


def print_one(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    """Return the PDF of a single row of a sheet. This is a shortcut for `print_rows`."""
    return print_rows(sheet, [row], today=today, allow_missing=allow_missing)


def checked(fragments: Iterable[str], *, allow_missing: bool) -> list[str]:
    """Return the HTML fragments after checking that the fonts have all their characters.

    A character without a glyph raises MissingGlyphs, or is replaced with 〓 if `allow_missing` is set.
    """
    fragments = list(fragments)
    if allow_missing:
        return [glyphs.substitute(fragment) for fragment in fragments]
    if missing := glyphs.blocking(glyphs.missing("\n".join(fragments))):
        raise MissingGlyphs(missing)
    return fragments
