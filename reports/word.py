"""運用状況の書出し: the report as .docx, since 庁議 and 区議会 get it as part of a longer paper."""

from collections.abc import Mapping, Sequence
from io import BytesIO
from typing import Any

from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.shared import Pt

from records.papers.word import empty_document
from reports.texts import Piece


def as_docx(report: Mapping[str, Any]) -> bytes:
    """The file of a template's context (reports.sheets.composed): its texts and tables in their order."""
    document = empty_document()
    document.core_properties.title = report["sheet"]["title"]
    document.add_heading(report["sheet"]["title"], level=1)
    if report["unfinished"]:
        document.add_paragraph(report["unfinished"])
    _say(document, report["lead"])
    document.add_heading(report["heads"]["requests"], level=2)
    _say(document, report["asked"])
    for place, table in enumerate(report["tables"], start=1):
        _table(
            document, table["caption"], [table["division"], *table["columns"]], _rows(table, report["labels"]["total"])
        )
        if place == 2 and report["remark"]:
            document.add_paragraph(f"※ {report['remark']}")
    for _, heading, words in report["sections"]:
        document.add_heading(heading, level=2)
        _say(document, words)
    document.add_heading(report["heads"]["reviews"], level=2)
    _say(document, report["reviewed"])
    labels = [report["labels"][name] for name in ("review_name", "review_departments", "reviewed_on")]
    for table in report["reviews"]:
        rows = [[row["name"], "\n".join(row["departments"]), row["day"]] for row in table["rows"]]
        _table(document, table["caption"], labels, rows)
    _incidents(document, report)
    content = BytesIO()
    document.save(content)
    return content.getvalue()


def _incidents(document: Any, report: Mapping[str, Any]) -> None:
    told = report["incidents"]
    document.add_heading(report["heads"]["incidents"], level=2)
    document.add_paragraph(told["lead"])
    if report["leaks"]:
        _say(document, report["leaks"])
    for table in told["tables"]:
        rows = [
            [
                str(row["number"]),
                row["kind"],
                f"{row['content']}{row['figures']}",
                row["cause"],
                "\n".join(row["departments"]),
            ]
            for row in table["rows"]
        ]
        _table(document, told["caption"], [words for _, words in told["labels"]], rows)
    for line in report["legend"]:
        document.add_paragraph(f"※ {line}")
    if report["note"]:
        document.add_paragraph(f"注　{report['note']}")


def _say(document: Any, words: Sequence[Piece]) -> None:
    document.add_paragraph("".join(piece.text for piece in words)).paragraph_format.first_line_indent = Pt(10.5)


def _rows(table: Mapping[str, Any], total: str) -> list[list[str]]:
    found = []
    for part in table["parts"]:
        if part["heading"]:
            found.append([part["heading"], ""])
        found += [[line["label"], *(f"{count:,}" for count, _ in line["cells"])] for line in part["lines"]]
    return [*found, [total, *(f"{count:,}" for count, _ in table["total"]["cells"])]]


def _table(document: Any, caption: str, labels: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    """A ruled table under its caption; figures stand at the right."""
    document.add_paragraph(caption)
    table = document.add_table(rows=0, cols=len(labels), style="Table Grid")
    for cells in (labels, *rows):
        for cell, text in zip(table.add_row().cells, cells, strict=True):
            cell.text = text
            if text.replace(",", "").isdecimal() and cells is not labels:
                cell.paragraphs[0].alignment = WD_ALIGN_PARAGRAPH.RIGHT
    document.add_paragraph()
