"""Examines one upload in a process of its own, within limits of time and memory."""

import subprocess
from pathlib import Path

from nerima_core.common import temp_files
from nerima_core.common.tables.datatypes import TableError
from nerima_core.files.errors import FileRefused
from nerima_core.files.gate import pdf_pages, workbooks
from nerima_core.files.gate.findings import (
    DOUBTFUL_LAYER,
    NEVER_PASSED,
    UNEXAMINED,
    UNREAD_WORKBOOK,
    Concealed,
    Result,
    pages_to_rasterize,
)
from nerima_core.files.gate.pdf_copies import make_copy
from nerima_core.files.gate.pdf_fonts import untrimmable_pages
from nerima_core.files.kinds import FileType
from nerima_core.files.redaction.apart import apart
from nerima_core.files.redaction.examination import UNREADABLE
from nerima_core.printing.uploads.layers import Layers
from nerima_core.printing.uploads.pages import ShownPages, as_shown

_UNREADABLE = (*UNREADABLE, subprocess.TimeoutExpired, TableError, SyntaxError)
_NO_COPY_OF_LAYERS = (
    "閲覧ソフトによって表示が変わるため、写しは作成できません。レイヤーのないPDFを作成し直して、差し替えてください。"
)


def examine(name: str, content: bytes, kind: FileType, seconds: int) -> Result:
    """Examine a PDF or workbook for hidden content in a separate process.

    Raises Ended if it runs longer than `seconds`, runs out of memory or crashes.
    """
    with temp_files.folder() as folder:
        return apart(lambda report: _examine(name, content, kind, Path(folder)), seconds)


def _examine(name: str, content: bytes, kind: FileType, folder: Path) -> Result:
    try:
        if kind is FileType.XLSX:
            return Result(workbooks.find(name, content))
        return _examine_pdf(name, content, folder)
    except _UNREADABLE:
        return Result([UNREAD_WORKBOOK if kind is FileType.XLSX else UNEXAMINED])


def _examine_pdf(name: str, content: bytes, folder: Path) -> Result:
    shown = as_shown(content)
    findings = _find(content, shown, folder)
    if shown.has_doubtful_layer:
        # A box that only Acrobat draws was still meant to cover the text, so examine that view too.
        others = _find(content, as_shown(content, Layers), folder)
        findings += [other for other in others if other.kind in NEVER_PASSED and other not in findings]
        return Result([DOUBTFUL_LAYER, *findings], copy_refusal=_NO_COPY_OF_LAYERS)
    if not findings:
        return Result([])
    try:
        if UNEXAMINED not in findings:
            findings += untrimmable_pages(shown.content, pages_to_rasterize(findings))
        return Result(findings, make_copy(name, content, shown.content, findings, folder))
    except FileRefused as refusal:
        return Result(findings, copy_refusal=str(refusal))
    except _UNREADABLE:
        return Result(findings)


def _find(content: bytes, shown: ShownPages, folder: Path) -> list[Concealed]:
    try:
        return pdf_pages.find(content, shown, folder)
    except _UNREADABLE:
        return [UNEXAMINED]
