"""Reads the tables of a .docx, each as a sheet; the text between them is no part of a register."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import Any

from common.tables import archives, limits
from common.tables.budget import Budget
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, Merge, SheetBuilder, SheetRow

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
_DOCUMENT = "word/document.xml"
_BROKEN = "Wordファイルとして開けません。Wordで開いて保存し直してください。"
_BLANKS = {f"{W}br": "\n", f"{W}cr": "\n", f"{W}tab": "\t"}
_OFF = ("0", "false", "off")
_NODE_COST = 4  # against one of Excel


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """TableError when it is no .docx, too large, or has no table."""
    builder = SheetBuilder(budget)
    try:
        with archives.opened(content, _DOCUMENT, _BROKEN, builder.budget, cost=_NODE_COST) as package:
            tables = groupby(package.elements(_DOCUMENT, f"{W}tr"), lambda row: archives.ancestor(row, f"{W}tbl"))
            for number, (_, rows) in enumerate(tables, start=1):
                merges: list[Merge] = []
                builder.add(f"表{number}", _rows(rows, merges, builder.budget), merges)
    except TableError:
        raise
    except (SyntaxError, ValueError) as error:
        raise TableError(_BROKEN) from error
    if not builder.sheets:
        raise TableError("Wordファイルに表がありません。取り込めるのは、表に書かれた内容だけです。")
    return Book(name, "docx", builder.sheets)


def properties(element: Any, tag: str) -> dict[str, str]:
    """{name: value} of what the child `tag` (rPr, tcPr …) sets; "" for a property without a value."""
    return {
        one.tag.removeprefix(W): one.get(f"{W}val", "") for child in element if child.tag == W + tag for one in child
    }


def is_on(found: dict[str, str], name: str) -> bool:
    """Whether a switch among `properties` is set."""
    return found.get(name, "0") not in _OFF


def _outermost(parent: Any, *tags: str) -> list[Any]:
    """Also within content controls, which wrap rows, cells and paragraphs."""
    found, waiting = [], list(reversed(parent))
    while waiting:
        child = waiting.pop()
        if child.tag in tags:
            found.append(child)
        elif len(child):
            waiting += reversed(child)
    return found


def _rows(rows: Iterable[Any], merges: list[Merge], budget: Budget) -> Iterator[SheetRow]:
    above: dict[int, int] = {}  # position → which of `merges` began there last
    for number, row in enumerate(rows, start=1):
        cells, unstruck = [""] * min(int(properties(row, "trPr").get("gridBefore", 0)), limits.MAX_COLUMNS), {}
        for cell in _outermost(row, f"{W}tc"):
            at, own = len(cells), properties(cell, "tcPr")
            span = int(own.get("gridSpan", 1))
            limits.check_columns(at + span)
            text, left = _texts(cell, budget)
            cells += [text, *[""] * (span - 1)]
            if left != text:
                unstruck[at] = left
            if own.get("vMerge") in ("", "continue") and at in above:
                merges[above[at]] = merges[above[at]]._replace(bottom=number)
            elif "vMerge" in own or span > 1:
                budget.spend("ranges")
                above[at] = len(merges)
                merges.append(Merge(number, at, number, at + span - 1))
        yield SheetRow(number, cells, unstruck=unstruck or NOTHING)


def _texts(cell: Any, budget: Budget) -> tuple[str, str]:
    """As it is shown, and without what is struck through. A table within the cell gives a line for each paragraph."""
    runs = [_outermost(line, f"{W}r") for line in _outermost(cell, f"{W}p")]
    budget.spend("elements", 1 + len(runs) + sum(map(len, runs)))
    lines = [[(_text(run), _is_struck(run)) for run in line] for line in runs]
    text = "\n".join("".join(run for run, _ in line) for line in lines)
    return text.strip(), "\n".join("".join(run for run, struck in line if not struck) for line in lines).strip()


def _text(run: Any) -> str:
    """With the check boxes of Word's old forms, and the base text of a ruby."""
    texts = []
    for part in _outermost(run, f"{W}t", f"{W}rt", f"{W}checkBox", *_BLANKS):
        if part.tag == f"{W}checkBox":
            state = next((one for tag in ("checked", "default") for one in part.iter(W + tag)), None)
            return "□" if state is None or state.get(f"{W}val") in _OFF else "■"
        if part.tag != f"{W}rt":
            texts.append(_BLANKS.get(part.tag, part.text or ""))
    return "".join(texts)


def _is_struck(run: Any) -> bool:
    found = properties(run, "rPr")
    return is_on(found, "strike") or is_on(found, "dstrike")
