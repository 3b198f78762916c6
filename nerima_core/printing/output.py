"""様式を印刷: rows of a sheet to one PDF, with the check for characters that the fonts lack."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from nerima_core.printing import document_info, glyphs, pdf, pdf_concatenation, sheets
from nerima_core.printing.errors import MissingGlyphs

# (row, allow_missing) → the PDF of a row that was issued; None for one that is printed as it stands.
Issued = Callable[[Any, bool], bytes | None]

_ISSUED: dict[str, Issued] = {}


def serve_issued(code: str, issued: Issued) -> None:
    """Have `issued` asked before a row of this sheet is printed (files.issued)."""
    _ISSUED[code] = issued


def print_rows(sheet: sheets.Sheet, rows: Iterable[Any], *, today: date, allow_missing: bool = False) -> bytes:
    """The PDF of `rows`, each on a new page in the layout of its own day (`today` for a draft).

    Raises MissingGlyphs when a character has no shape in the form's fonts; with `allow_missing` it prints as 〓.
    Raises NoLayout when no layout was in use on a form's day. The document's title is the sheet's, with the row's name
    when there is only one. Of an issued row it is the PDF that was kept, or a DomainError that says why not.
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


def print_anew(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    """One completed row as it stands, whether or not a PDF of it is kept. Raises as `print_rows`."""
    if sheet.bound is not None:
        return sheet.bound(row, today, allow_missing)
    return _print_fragments(sheet, [row], today, allow_missing)


def _print_row(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    issued = _ISSUED[sheet.code](row, allow_missing) if sheet.code in _ISSUED else None
    return issued or print_anew(sheet, row, today, allow_missing)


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
    """The pictures that a row's fragment shows."""
    return sheet.pictures(row) if sheet.pictures is not None else {}


def print_one(sheet: sheets.Sheet, row: Any, today: date, allow_missing: bool) -> bytes:
    """One row of a sheet, as `print_rows` prints it."""
    return print_rows(sheet, [row], today=today, allow_missing=allow_missing)


def checked(fragments: Iterable[str], *, allow_missing: bool) -> list[str]:
    """The fragments, fit to be printed: MissingGlyphs for what has no shape, or 〓 in its place when allowed."""
    fragments = list(fragments)
    if allow_missing:
        return [glyphs.substitute(fragment) for fragment in fragments]
    if missing := glyphs.blocking(glyphs.missing("\n".join(fragments))):
        raise MissingGlyphs(missing)
    return fragments
