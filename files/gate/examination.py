"""Examines one upload in a process of its own, within limits of time and memory."""

import subprocess
from pathlib import Path

from common import scratch
from common.tables.shapes import TableError
from files.errors import FileRefused
from files.gate import pdf_pages, workbooks
from files.gate.findings import UNEXAMINED, UNREAD_WORKBOOK, Result
from files.gate.pdf_copies import make_copy
from files.kinds import FileType
from files.redaction.apart import apart
from files.redaction.examination import UNREADABLE
from printing.uploads.pages import as_shown

_UNREADABLE = (*UNREADABLE, subprocess.TimeoutExpired, TableError, SyntaxError)


def examine(name: str, content: bytes, kind: FileType, seconds: int) -> Result:
    """Raises Ended when `seconds` or the memory do not suffice."""
    with scratch.folder() as folder:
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
    try:
        findings = pdf_pages.find(content, shown, folder)
    except _UNREADABLE:
        findings = [UNEXAMINED]
    if not findings:
        return Result([])
    try:
        return Result(findings, make_copy(name, content, shown.content, findings, folder))
    except FileRefused as refusal:
        return Result(findings, copy_refusal=str(refusal))
    except _UNREADABLE:
        return Result(findings)
