"""見せかた: what the pages of an import show."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse

from nerima_core.common.tables.decoding import LABELS
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import registers, services
from nerima_core.exchange.drafts import Outcome
from nerima_core.exchange.holding import broken_off_words, is_at_work, is_broken_off
from nerima_core.exchange.importing.report import SENSITIVE, omitted_words
from nerima_core.exchange.models import ImportRow, ImportRun, RunState
from nerima_core.exchange.registers import Register
from nerima_core.organization import rules
from nerima_core.organization.models import User

LOOKS = {
    RunState.UPLOADED: ("", "clock"),
    RunState.READY: ("wait", "pen"),
    RunState.ASKING: ("warn", "alert"),
    RunState.WRONG: ("err", "ngc"),
    RunState.REFUSED: ("err", "ngc"),
    RunState.APPLYING: ("wait", "flow"),
    RunState.APPLIED: ("ok", "check"),
    RunState.CANCELLED: ("", "x"),
}
ROW_LOOKS = {
    Outcome.NEW: ("ok", "plus"),
    Outcome.CHANGED: ("wait", "pen"),
    Outcome.SAME: ("", "check"),
    Outcome.WRONG: ("err", "ngc"),
}
ACTIONS = ["check_import", "confirm_import", "cancel_import", "import_columns"]
ERROR_COLUMNS = ["行", "列", "値", "誤り"]


def open_registers(user: User) -> list[Register]:
    """The registers that the person may bring files into."""
    return [entry for entry in registers.every() if services.may_import(user, entry)]


def run_page(request: HttpRequest, run: ImportRun, report: dict[str, Any]) -> dict[str, Any]:
    """取込みの内容: how it stands, and what may be done."""
    waits = is_at_work(run)
    is_asking = run.status == RunState.REFUSED and bool(report.get("missing") and report.get("questions"))
    open_columns = tuple(f"列「{asked['heading']}」" for asked in report.get("questions", ()) if "heading" in asked)
    return {
        **reading_page(report),
        "question": () if run.status == RunState.READY else _question(report),
        "files": run.files,
        "warnings": [words for words in run.notes if SENSITIVE in words],
        "notes": [words for words in run.notes if SENSITIVE not in words and not words.startswith(open_columns)],
        "run": run,
        "state": (RunState.ASKING.label, *LOOKS[RunState.ASKING]) if is_asking else look_of(run),
        "is_asking": is_asking,
        "broken_off": broken_off_words(run) if is_broken_off(run) else "",
        "encoding": LABELS.get(run.encoding, ""),
        "may": rules.allowed(request.user, ACTIONS, run),
        "can_check": run.can_be_checked or is_broken_off(run),
        "register": registers.get(run.register),
        "list_url": reverse(registers.get(run.register).list_url),
        "waits": waits,
        "may_watch": waits and "view_job" in rules.allowed(request.user, ["view_job"], run.job),
    }


def _question(report: dict[str, Any]) -> tuple[str, ...]:
    """The route and the button of the step that can clear up what is wrong."""
    if report.get("doubts_ids"):
        return ("import_columns", "列の対応へ進む")
    return ("import_values", "値の対応へ進む") if report.get("unknown") else ()


def reading_page(report: dict[str, Any]) -> dict[str, Any]:
    """What was read of the files, for every step."""
    counts, sheets = report.get("omitted_counts", {}), report.get("sheets", [])
    return {
        "report": report,
        "omitted_words": omitted_words(counts),
        "omitted_more": sum(counts.values()) - len(report.get("omitted", ())),
        "sheet_words": "、".join(sheets[:2]) + (f" ほか{len(sheets) - 2:,}" if len(sheets) > 2 else ""),
    }


def look_of(run: ImportRun) -> tuple[str, str, str]:
    """The words, look and icon of its chip."""
    if is_broken_off(run):
        return ("中断", "err", "ngc")
    return (run.get_status_display(), *LOOKS[RunState(run.status)])


def errors_csv(run: ImportRun) -> bytes:
    """誤りの一覧: a line for each wrong cell, as Excel opens it."""
    wrong = ImportRow.objects.filter(run=run, outcome=Outcome.WRONG).order_by("line")
    lines = [[row.place or str(row.line), *fault] for row in wrong for fault in row.faults]
    return csv_bytes(ERROR_COLUMNS, lines, "utf-8-sig").content
