"""Writes paragraphs and tables into a python-docx document."""

from collections.abc import Mapping
from dataclasses import replace
from io import BytesIO
from itertools import pairwise
from typing import Any

from docx.enum.table import WD_CELL_VERTICAL_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_LINE_SPACING
from docx.oxml.ns import qn
from docx.shared import Pt

from nerima_core.printing.pdf import PICTURE
from nerima_core.printing.word.blank import GOTHIC, element, fonts_element
from nerima_core.printing.word.blocks import LINE_HEIGHT, Block, Font, Paragraph, Picture, Run, Table, WordTableRow
from nerima_core.printing.word.cascade import BODY_SIZE

_ALIGNMENTS = {
    "center": WD_ALIGN_PARAGRAPH.CENTER,
    "end": WD_ALIGN_PARAGRAPH.RIGHT,
    "right": WD_ALIGN_PARAGRAPH.RIGHT,
    "distribute": WD_ALIGN_PARAGRAPH.DISTRIBUTE,
}
_EDGES = ("top", "left", "bottom", "right")  # in the order of Word's schema
_RULE = 0.5
_PIXEL = 0.75


class Writer:
    """Writes paragraphs and tables into one python-docx document. `pictures` maps digests to image bytes."""

    def __init__(self, document: Any, pictures: Mapping[str, bytes]) -> None:
        self.document, self.pictures = document, pictures
        self.heading_fonts: dict[int, Font] = {}

    def write(self, blocks: list[Block]) -> None:
        for block in _spaced(blocks):
            if isinstance(block, Table):
                self._table(self.document.add_table(0, len(block.widths)), block)
            elif isinstance(block, Paragraph):
                self._paragraph(self.document.add_paragraph(), block)

    def _paragraph(self, made: Any, paragraph: Paragraph) -> None:
        if paragraph.borders:
            lines = (_line(side, *paragraph.borders[side], space=3) for side in _EDGES if side in paragraph.borders)
            made.paragraph_format.element.get_or_add_pPr().append(element("pBdr", *lines))
        usual = self._style(made, paragraph)
        _format(made.paragraph_format, paragraph)
        for run in paragraph.runs:
            _run(made, run, usual)
        if not paragraph.runs and paragraph.font.size != usual.size:  # sets the size of text entered later
            mark = element("rPr", element("sz", val=round(paragraph.font.size * 2)))
            made.paragraph_format.element.get_or_add_pPr().append(mark)
        if paragraph.picture:
            self._picture(made, paragraph.picture)

    def _style(self, made: Any, paragraph: Paragraph) -> Font:
        """Apply the paragraph's heading style, if any, and return the font of its style.

        A heading style takes the font size and weight of its first use, so that headings added later in Word match.
        """
        if not paragraph.level:
            return Font()
        made.style = style = self.document.styles[f"Heading {paragraph.level}"]
        if paragraph.level not in self.heading_fonts:
            self.heading_fonts[paragraph.level] = Font(paragraph.font.size, paragraph.font.is_bold)
            style.font.size, style.font.bold = Pt(paragraph.font.size), paragraph.font.is_bold
        return self.heading_fonts[paragraph.level]

    def _picture(self, made: Any, picture: Picture) -> None:
        content = self.pictures.get(picture.source.removeprefix(PICTURE))
        if content is None:
            made.add_run(f"［{picture.description}］")
            return
        _, image = made.part.get_or_add_image(BytesIO(content))
        scale = min(_PIXEL, picture.max_width / image.px_width, picture.max_height / image.px_height)
        run = made.add_run()
        run.add_picture(BytesIO(content), Pt(image.px_width * scale), Pt(image.px_height * scale))
        run.element.xpath(".//wp:docPr")[0].set("descr", picture.description)

    def _table(self, made: Any, table: Table) -> None:
        made.style = "Table Grid" if table.is_ruled else None
        _set_properties(made, table)
        for column, width in zip(made.columns, table.widths, strict=True):
            column.width = Pt(width)
        for row in table.rows:
            is_last = row is table.rows[-1]
            is_held = table.keeps_with_next if is_last else table.is_whole or row.is_header
            self._row(made.add_row(), row, table.widths, is_held=is_held)

    def _row(self, made: Any, row: WordTableRow, widths: list[float], *, is_held: bool) -> None:
        """Fill the Word table row `made` from `row`. `is_held` keeps it on the same page as what follows."""
        places, at = made.cells, 0
        for cell in row.cells:
            place = places[at]
            place.width = Pt(sum(widths[at : at + cell.span]))
            place._tc.grid_span, place._tc.vMerge = cell.span, cell.merge
            for covered in places[at + 1 : at + cell.span]:
                made._tr.remove(covered._tc)
            if cell.is_centred:
                place.vertical_alignment = WD_CELL_VERTICAL_ALIGNMENT.CENTER
            self._cell(place, [replace(block, keeps_with_next=is_held) for block in cell.blocks])
            at += cell.span
        switches = (("cantSplit", row.is_whole or row.is_header), ("tblHeader", row.is_header))
        made._tr.get_or_add_trPr().extend(element(name) for name, is_on in switches if is_on)

    def _cell(self, place: Any, blocks: list[Block]) -> None:
        if blocks:
            place._tc.clear_content()
        for block in _spaced(blocks):
            if isinstance(block, Table):
                inner = place.add_table(0, len(block.widths))
                place._tc.remove(place._tc[-1])  # remove the empty paragraph that python-docx adds after a table
                self._table(inner, block)
            elif isinstance(block, Paragraph):
                self._paragraph(place.add_paragraph(), block)


def _spaced(blocks: list[Block]) -> list[Block]:
    """Return the blocks with adjacent margins collapsed, and with thin spacer paragraphs where Word needs them.

    A Word table has no margins, merges with an adjacent table, and cannot end a cell or the document.
    """
    spaced = blocks[:1]
    for above, block in pairwise(blocks):
        gap = max(above.after, block.before)
        above.after = block.before = 0
        if isinstance(block, Paragraph):
            block.before = gap
        elif isinstance(above, Paragraph) and not block.starts_page:
            above.after = gap
        else:
            spaced.append(Paragraph(height=max(gap, 1), starts_page=block.starts_page, keeps_with_next=True))
        spaced.append(block)
    if spaced and isinstance(spaced[-1], Table):
        spaced.append(Paragraph(height=1))
    return spaced


def _format(form: Any, paragraph: Paragraph) -> None:
    """Apply the paragraph's indents, spacing and page-break settings to a python-docx paragraph format.

    Default values are left unset, so that editing the style in Word still has an effect.
    """
    lengths = {
        "left_indent": paragraph.left,
        "right_indent": paragraph.right,
        "first_line_indent": paragraph.first_line,
        "space_before": paragraph.before,
        "space_after": paragraph.after,
    }
    switches = {
        "page_break_before": paragraph.starts_page,
        "keep_with_next": paragraph.keeps_with_next,
        "keep_together": paragraph.keeps_lines,
        "alignment": _ALIGNMENTS.get(paragraph.align),
    }
    for name, value in ({name: Pt(length) for name, length in lengths.items()} | switches).items():
        if value:
            setattr(form, name, value)
    if paragraph.tab:
        form.tab_stops.add_tab_stop(Pt(paragraph.left + paragraph.first_line + paragraph.tab))
    if paragraph.height:
        form.line_spacing, form.line_spacing_rule = Pt(paragraph.height), WD_LINE_SPACING.EXACTLY
    elif (line := paragraph.font.size * paragraph.line_height) != BODY_SIZE * LINE_HEIGHT:
        form.line_spacing, form.line_spacing_rule = Pt(line), WD_LINE_SPACING.AT_LEAST


def _run(paragraph: Any, run: Run, usual: Font) -> None:
    made, font = paragraph.add_run(run.text), run.font
    # Add these first and in schema order. python-docx then inserts its own properties at the right positions.
    if font.is_gothic:
        made.element.get_or_add_rPr().append(fonts_element(GOTHIC))
    if font.spacing:
        made.element.get_or_add_rPr().append(element("spacing", val=Pt(font.spacing).twips))
    if font.is_boxed:
        made.element.get_or_add_rPr().append(_line("bdr", _RULE, space=4))
    if font.size != usual.size:
        made.font.size = Pt(font.size)
    if font.is_bold != usual.is_bold:
        made.bold = font.is_bold
    if font.is_underlined:
        made.underline = True


def _set_properties(made: Any, table: Table) -> None:
    properties = made._tbl.tblPr
    above, beside = (Pt(length).twips for length in table.padding)
    margins = (element(side, w=above if side in ("top", "bottom") else beside, type="dxa") for side in _EDGES)
    frame = [element("tblBorders", *(_line(side, table.frame) for side in _EDGES))] if table.frame else []
    properties[:] = [
        *properties.findall(qn("w:tblStyle")),
        element("tblW", w=Pt(sum(table.widths)).twips, type="dxa"),
        element("tblInd", w=Pt(table.left).twips, type="dxa"),
        *frame,
        element("tblLayout", type="fixed"),
        element("tblCellMar", *margins),
    ]


def _line(tag: str, width: float, style: str = "single", space: int = 0) -> Any:
    return element(tag, val=style, sz=round(max(width, _RULE) * 8), space=space, color="000000")
