"""Reads a .docx file into paragraphs and table rows in reading order, with all tracked changes accepted.

See ECMA-376, 17.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import count
from typing import Any, NamedTuple

from nerima_core.common.tables import archives, superscripts, symbols, word_fields
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.cp932 import GETA
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.sheets import NonCellContent, NonCellKind
from nerima_core.common.tables.word_styles import Styles, W, is_on, properties

BROKEN = "Wordファイルとして開けません。Wordで開いて保存し直してください。"
_P, _ROW, _CELL, _RUN, _CHUNK = (W + tag for tag in ("p", "tr", "tc", "r", "altChunk"))
_CHARACTERS = {f"{W}tab": "\t", f"{W}ptab": "\t", f"{W}br": "\n", f"{W}cr": "\n", f"{W}noBreakHyphen": "-"}
_FALLBACK = "{http://schemas.openxmlformats.org/markup-compatibility/2006}Fallback"  # a duplicate for old readers
_SKIPPED = {_FALLBACK, *(W + tag for tag in ("pPr", "rPr", "sdtPr", "moveFrom"))}
_TEXTS = {f"{W}t", "{http://schemas.openxmlformats.org/officeDocument/2006/math}t"}
_OMITTED = {f"{W}del": NonCellKind.DELETED, f"{W}rt": NonCellKind.RUBY}
_DRAWINGS = {f"{W}drawing", f"{W}pict", f"{W}object"}
_W14 = "{http://schemas.microsoft.com/office/word/2010/wordml}"
_NOTES = {"footnote": NonCellKind.FOOTNOTE, "endnote": NonCellKind.ENDNOTE, "comment": NonCellKind.NOTE}
_REFERENCES = {f"{W}{name}Reference": name for name in _NOTES}
_MARGINS = {"header": NonCellKind.HEADER, "footer": NonCellKind.FOOTER}
_GOES_ON = ("", "continue")
_RAISED_BY = 6  # in half points; a run that is raised this far counts as superscript


@dataclass(slots=True)
class Paragraph:
    """A paragraph of a Word document. Checkboxes of every kind appear in its text as □, and as ■ or ☑ when ticked.

    text      the displayed text, including line breaks and tabs
    unstruck  `text` without its struck-through parts, which are in `struck`
    number    the automatic number or bullet, which is not part of `text`
    asides    content that is attached to the paragraph or omitted from `text`; it has no row or column
    boxes     the blocks of each text box that is anchored in the paragraph
    """

    text: str = ""
    unstruck: str = ""
    struck: str = ""
    number: str = ""
    asides: list[NonCellContent] = field(default_factory=list)
    boxes: list[list[Block]] = field(default_factory=list)


class Cell(NamedTuple):
    """A cell of a Word table.

    `span` is its width in grid columns. `joins_above` and `joins_left` say whether it is merged with that neighbour.
    """

    blocks: list[Block]
    span: int = 1
    joins_above: bool = False
    joins_left: bool = False


class TableRow(NamedTuple):
    """A row of a Word table.

    `table` is a number shared by the rows of one table. `before` counts the grid columns to the left of the first cell.
    """

    table: int
    cells: list[Cell]
    before: int = 0
    is_hidden: bool = False


# A NonCellContent is a block of its own for a header, a footer, a deleted row, an embedded document, or a note that
# nothing refers to.
Block = Paragraph | TableRow | NonCellContent


def read_blocks(content: bytes, budget: Budget, *, cost: int = 1) -> Iterator[Block]:
    """Yield the blocks of a .docx file's body, and then its unreferenced notes, headers and footers.

    `cost` is the budget cost of one XML node. Each cell, paragraph and run also spends one of the budget's elements.
    Raises TableError if the file is too large (usually as OverBudget), and with the message BROKEN if it is damaged.
    """
    try:
        with archives.opened(content, "_rels/.rels", BROKEN, budget, cost=cost) as package:
            main = dict(package.related("").values())["officeDocument"]
            reader = _Reader(package, main, budget)
            yield from reader.blocks(package.elements(main, _P, _ROW, _CHUNK))
            yield from reader.around()
    except TableError:
        raise
    except (SyntaxError, ValueError, KeyError, TypeError) as error:
        raise TableError(BROKEN) from error


def paragraphs(blocks: Iterable[Block]) -> Iterator[Paragraph]:
    """Yield the paragraphs in `blocks`, including those in table cells but not those in text boxes."""
    for block in blocks:
        if isinstance(block, Paragraph):
            yield block
        elif isinstance(block, TableRow):
            yield from paragraphs(inner for cell in block.cells for inner in cell.blocks)


def _outermost(parent: Any, *tags: str) -> Iterator[Any]:
    """Yield the outermost descendants of `parent` that have one of `tags`.

    Direct children are not enough, because content controls wrap rows, cells and paragraphs.
    """
    for child in parent:
        if child.tag in tags:
            yield child
        elif len(child) and child.tag not in _SKIPPED:
            yield from _outermost(child, *tags)


def _raw_text(element: Any) -> str:
    return "".join(one.text or "" for one in element.iter(f"{W}t", f"{W}delText"))


class _Reader:
    def __init__(self, package: archives.Package, main: str, budget: Budget) -> None:
        self.package, self.budget = package, budget
        self.styles = Styles(package, dict(package.related(main).values()))
        self.tables = count(1)
        self.notes = {
            (name, one.get(f"{W}id")): NonCellContent(kind, "\n".join(map(_raw_text, one.iter(_P))).strip())
            for name, kind in _NOTES.items()
            if f"word/{name}s.xml" in package.names
            for one in package.elements(f"word/{name}s.xml", W + name)
        }

    def around(self) -> Iterator[NonCellContent]:
        found = list(self.notes.values())
        for name in self.package.names:
            if part := re.fullmatch(r"word/(header|footer)\d*\.xml", name):
                lines = paragraphs(self.blocks(self.package.elements(name, _P)))
                found.append(
                    NonCellContent(_MARGINS[part[1]], "\n".join(filter(None, map(_with_boxes, lines))).strip())
                )
        # Skip duplicates, and texts that are only a page number.
        return (one for one in dict.fromkeys(found) if re.search(r"[^\d\s\-－―/]", one.text))

    def blocks(self, elements: Iterable[Any]) -> Iterator[Block]:
        table, number = None, 0
        for element in elements:
            if element.tag == _P:
                if (paragraph := self._paragraph(element)) is not None:
                    yield paragraph
            elif element.tag == _CHUNK:
                yield NonCellContent(NonCellKind.PICTURE, "（埋め込まれた文書）")
            elif "del" in (own := properties(element, "trPr")):
                yield NonCellContent(NonCellKind.DELETED, "　".join(map(_raw_text, _outermost(element, _CELL))))
            else:
                if (parent := archives.ancestor(element, f"{W}tbl")) is not table:
                    table, number = parent, next(self.tables)
                cells = [self._cell(cell) for cell in _outermost(element, _CELL)]
                yield TableRow(number, cells, int(own.get("gridBefore") or 0), is_on(own, "hidden"))

    def within(self, parent: Any) -> list[Block]:
        elements = list(_outermost(parent, _P, _ROW, _CHUNK))
        self.budget.spend("elements", 1 + len(elements))
        return list(self.blocks(elements))

    def _cell(self, cell: Any) -> Cell:
        own = properties(cell, "tcPr")
        above, left = own.get("vMerge") in _GOES_ON, own.get("hMerge") in _GOES_ON
        return Cell(self.within(cell), max(int(own.get("gridSpan") or 1), 1), above, left)

    def _paragraph(self, element: Any) -> Paragraph | None:
        own = properties(element, "pPr")
        style, found = self.styles.of(own.get("pStyle")), Paragraph()
        line = _Line(self, found, style)
        line.read(element, style)
        line.finish()
        mark = properties(element.find(f"{W}pPr"), "rPr") if "rPr" in own else {}
        if not found.text and ("del" in mark or "moveFrom" in mark or is_on(style | mark, "vanish")):
            return found if found.asides or found.boxes else None  # a removed paragraph takes no list number
        found.number = self.styles.next_number(element, style) if style or "numPr" in own else ""
        return found


def _with_boxes(paragraph: Paragraph) -> str:
    return paragraph.text + "".join(_with_boxes(inner) for box in paragraph.boxes for inner in paragraphs(box))


@dataclass
class _Field:
    """A Word field that is being read.

    `result` is the index of the run at which its stored result begins, or None if the file stores no result.
    """

    instruction: str = ""
    result: int | None = None


class _Line:
    """A collector of the text runs of one Word paragraph."""

    def __init__(self, reader: _Reader, paragraph: Paragraph, style: dict[str, str]) -> None:
        self.reader, self.paragraph, self.style = reader, paragraph, style
        self.runs: list[tuple[str, str, bool]] = []  # text, superscript or subscript level, struck through
        self.omitted: dict[NonCellKind, list[str]] = {}
        self.fields: list[_Field] = []  # the fields that have begun but not yet ended

    def finish(self) -> None:
        found = self.paragraph
        texts, unread = superscripts.to_plain_text([(text, level) for text, level, _ in self.runs])
        found.text = found.unstruck = "".join(texts)
        if struck := {at for at, run in enumerate(self.runs) if run[2]}:
            found.struck = "".join(text for at, text in enumerate(texts) if at in struck)
            found.unstruck = "".join(text for at, text in enumerate(texts) if at not in struck)
        if unread:
            self.omitted[NonCellKind.RAISED] = [unread]
        if self.omitted:
            found.asides += [
                NonCellContent(kind, words) for kind, parts in self.omitted.items() if (words := "".join(parts))
            ]

    def read(self, parent: Any, font: dict[str, str]) -> None:
        for child in parent:
            tag = child.tag
            if tag in _TEXTS:
                self._add(child.text or "", font, font.get("rFonts", ""))
            elif tag == _RUN:
                self._run(child)
            elif tag in _SKIPPED:
                continue
            elif tag in _OMITTED:
                self.omitted.setdefault(_OMITTED[tag], []).append(_raw_text(child))
            elif tag == f"{W}fldSimple":
                simple = _Field(child.get(f"{W}instr", ""), len(self.runs) if len(child) else None)
                self.read(child, font)
                self._add(self._field(simple), font, "")
            elif (text := self._special_element_text(child)) is not None:
                self._add(text, font, child.get(f"{W}font", ""))
            else:
                self.read(child, font)

    def _run(self, run: Any) -> None:
        self.reader.budget.spend("elements")
        own = properties(run, "rPr")
        font = self.style | self.reader.styles.of(own.get("rStyle")) | own if own else self.style
        if is_on(font, "vanish"):
            self.omitted.setdefault(NonCellKind.HIDDEN, []).append(_raw_text(run))
        else:
            self.read(run, font)

    def _add(self, text: str, font: dict[str, str], face: str) -> None:
        if face and (signs := symbols.to_unicode(text, face)) != text:
            text = signs
            if GETA in signs:
                self.omitted[NonCellKind.SYMBOL] = [GETA]
        if not font:
            self.runs.append((text, "", False))
            return
        is_lifted = (lift := font.get("position", "")).isdecimal() and int(lift) >= _RAISED_BY
        level = superscripts.UP if is_lifted else font.get("vertAlign", "")
        self.runs.append((text, level, is_on(font, "strike") or is_on(font, "dstrike")))

    def _field(self, ended: _Field) -> str:
        """Return the text that replaces a Word field's stored result, and remove that result from the runs.

        Return "" and leave the runs alone if the stored result is to be kept.
        """
        result = None if ended.result is None else "".join(run[0] for run in self.runs[ended.result :])
        text, is_understood = word_fields.field_text(ended.instruction, result)
        if not is_understood:
            self.omitted.setdefault(NonCellKind.FIELD, []).append(text or "（文字なし）")
        if text is not None and ended.result is not None:
            del self.runs[ended.result :]
        return text or ""

    def _field_mark(self, mark: Any) -> str:
        kind = mark.get(f"{W}fldCharType")
        if kind == "begin":
            self.fields.append(_Field())
        elif kind == "separate" and self.fields:
            self.fields[-1].result = len(self.runs)
        elif self.fields:
            return self._field(self.fields.pop())
        return _form_field(mark)

    def _special_element_text(self, element: Any) -> str | None:
        """Handle a symbol, content control, field mark, note reference, drawing or break, and return its text.

        Return None for a content control with ordinary text and for any other element; the caller must read their
        children.
        """
        tag = element.tag
        if tag == f"{W}sym":
            sign, font = chr(int(element.get(f"{W}char", "F000"), 16) & 0xFFFF), element.get(f"{W}font", "")
            if symbols.is_symbol_font(font) or sign < "\ud800":
                return sign
            self.omitted[NonCellKind.SYMBOL] = [GETA]
            return GETA
        if tag == f"{W}sdt":
            return _content_control_text(element)
        if tag == f"{W}fldChar":
            return self._field_mark(element)
        if tag == f"{W}instrText" and self.fields:
            face = properties(element.getparent(), "rPr").get("rFonts", "")
            self.fields[-1].instruction += (
                symbols.to_unicode(text, face) if len(text := element.text or "") == 1 else text
            )
        elif tag in _REFERENCES:
            note = self.reader.notes.pop((_REFERENCES[tag], element.get(f"{W}id")), None)
            self.paragraph.asides += [note] if note and note.text else []
        elif tag in _DRAWINGS:
            boxes = [self.reader.within(box) for box in _outermost(element, f"{W}txbxContent")]
            self.paragraph.boxes += boxes
            if not any(_with_boxes(one) for box in boxes for one in paragraphs(box)):
                self.omitted[NonCellKind.PICTURE] = ["（図）"]
        else:
            return _CHARACTERS.get(tag)
        return ""


def _content_control_text(control: Any) -> str | None:
    """Return ■ or □ for a checkbox content control, and "" for a control that only shows its placeholder.

    Return None for any other control, whose content is read as ordinary text.
    """
    if (box := control.find(f"{W}sdtPr/{_W14}checkbox")) is not None:
        state = box.find(f"{_W14}checked")
        return "■" if state is not None and state.get(f"{_W14}val", "1") in ("1", "true") else "□"
    return "" if is_on(properties(control, "sdtPr"), "showingPlcHdr") else None


def _form_field(mark: Any) -> str:
    """Return ■ or □ for a legacy Word checkbox field, the selected entry for a drop-down field, and otherwise ""."""
    for data in mark.iterchildren(f"{W}ffData"):
        if data.find(f"{W}checkBox") is not None:
            state = properties(data, "checkBox")
            return "■" if is_on(state, "checked" if "checked" in state else "default") else "□"
        entries = [str(one.get(f"{W}val", "")) for one in data.iter(f"{W}listEntry")]
        state = properties(data, "ddList")
        return "".join(entries[int(state.get("result") or state.get("default") or 0) :][:1])
    return ""
