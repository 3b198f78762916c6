"""取込みの実行: the look at every row and the writing of all of them, the same at once and in the background."""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import replace
from datetime import date
from itertools import batched
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import write_lock
from nerima_core.common.tables.sheets import Book
from nerima_core.exchange import importing, registers
from nerima_core.exchange.drafts import Draft, Outcome
from nerima_core.exchange.errors import ColumnsMissing, NotConfirmed, RegisterChanged
from nerima_core.exchange.importing import passwords, report, saved_mappings, unresolved_cells
from nerima_core.exchange.importing.cell_outcomes import CellOutcomes
from nerima_core.exchange.importing.workbook_reader import ParsedImport
from nerima_core.exchange.models import ImportReading, ImportRow, ImportRun, ImportSheetPart, RunState
from nerima_core.exchange.options import Options
from nerima_core.exchange.password_files import discard_files
from nerima_core.exchange.resources import Checked, RegisterResource, Step, no_step
from nerima_core.exchange.versioned import ID
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.life import signs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress

ACTION = "import_register"
ROWS_A_STATEMENT, PARTS_A_STATEMENT = 500, 10
# What PostgreSQL and SQLite call a second row under a unique key.
UNIQUE_VIOLATION = "23505"
_KEPT = ("signature", "labels", "omitted", "omitted_counts")
BROKEN = "取込みの途中で誤りがあり、何も取り込みませんでした。もう一度、内容を確認してください。"


def check_run(run: ImportRun, *, actor: Actor, today: date, step: Step = no_step) -> ImportRun:
    """確認: write down what each row would do. A file that cannot be read leaves its reason in `message`.

    Raises NotConfirmed for a run that is in already, being written or called off.
    """
    register, options = registers.get(run.register), Options(**run.options)
    reading: dict[str, Any] = {}
    found = None
    try:
        books = books_of(run)
        places = [passwords.place_in_book(register, book) for book in books]
        if any(places):
            return discard_files(run, dict(zip(run.files, places, strict=True)))
        reading["signature"], options = saved_mappings.recall(register, books, options)
        reading["offered"] = saved_mappings.last_constants(register.code, reading["signature"])
        found = importing.interpret(register, books, options)
        reading |= report.as_json(found) | {"lasting": saved_mappings.reusable_operations(found)}
        resource, checked = importing.check(register, found, options=options, today=today, step=step)
    except DomainError as refusal:
        missing = refusal.labels if isinstance(refusal, ColumnsMissing) else []
        return _refuse(run, str(refusal), actor, options, reading | {"missing": missing}, found)
    fates = CellOutcomes(found, checked.drafts)
    reading |= unresolved_cells.as_json(found, checked.drafts, fates, options)
    reading["options"] = {column.label: offered for column in resource.columns if (offered := column.widget.options())}
    reading |= {"unknown": list(report.unknown_values(checked.drafts)), "choices": report.choices_of(checked.drafts)}
    reading["doubts_ids"] = any(fault.column == ID for draft in checked.drafts for fault in draft.faults)
    with write_lock.named_transaction("取込みの確認"):
        run = locked_for_check(run)
        reading["labels"] = _keep_rows(run, resource, checked, fates)
        _keep_reading(run, options, reading, fates, actor)
        run.encoding, run.checked_on = found.encoding, today
        run.notes = [note.message for note in report.notes(found, options)]
        run.unknown_columns, run.absent_columns = found.left_aside, checked.absent
        for outcome in Outcome:
            setattr(run, outcome.value, checked.count(outcome))
        run.digest, run.message = importing.digest(checked), ""
        waits = reading["question_count"] and not options.is_unattended
        run.status = RunState.WRONG if run.wrong else RunState.ASKING if waits else RunState.READY
        return run.save_as(actor, action=ACTION, reason=run.file_name)


def apply_run(run: ImportRun, *, actor: Actor, step: Step = no_step) -> ImportRun:
    """取込み: all rows with their history, or none, against the register that the preview saw.

    Raises NotConfirmed when the run was called off, RegisterChanged when the register is another by now.
    """
    with nullcontext() if run.job_id else signs().of_import(run.pk), _released_on_failure(run, actor):
        # Before the transaction: on SQLite all others wait.
        table = importing.interpret(registers.get(run.register), books_of(run), Options(**run.options))
        with write_lock.named_transaction("データの取込み"):
            run = locked(run)
            if run.status != RunState.APPLYING or run.checked_on is None:
                raise NotConfirmed
            _write(run, table, run.checked_on, actor, step)
            if reading := report_of(run):
                _remember(run, Options(**run.options), reading, actor)
            forget_cells(run)
            run.status, run.applied_at = RunState.APPLIED, timezone.now()
            return run.save_as(actor, action=ACTION, reason=run.file_name)


def forget_cells(run: ImportRun) -> None:
    """Once an import is over, the values that were corrected are in the stored file alone."""
    run.sheet_parts.all().delete()
    run.found.update(origin={})
    for reading in ImportReading.objects.filter(run=run):
        reading.report = {key: value for key, value in reading.report.items() if key in _KEPT}
        reading.save()


def _remember(run: ImportRun, options: Options, reading: dict[str, Any], actor: Actor) -> None:
    key, operations = reading["signature"], reading.get("lasting")
    saved_mappings.remember(run.register, key, options, actor=actor, reason=run.file_name, operations=operations)


def books_of(run: ImportRun) -> list[Book]:
    return importing.read_all([(stored.name, content_of(stored)) for stored in run.files])


def _write(run: ImportRun, table: ParsedImport, today: date, actor: Actor, step: Step) -> None:
    """A row that was looked at again is half done, and done when it is written: the figures never pass the rows."""
    rows = run.rows
    resource, checked = importing.check(
        registers.get(run.register),
        table,
        today=today,
        options=Options(**run.options),
        locking=True,
        step=lambda done, total: step(done // 2, total),
    )
    if importing.digest(checked) != run.digest:
        raise RegisterChanged
    half = rows // 2
    resource.write(
        checked.written,
        actor=actor,
        reason=run.file_name,
        step=lambda done, total: step(half + (rows - half) * done // total, rows),
    )
    step(rows, rows)


def locked(run: ImportRun) -> ImportRun:
    """The run as it stands, locked: whoever writes it in, calls it off or looks at it anew does so alone."""
    return ImportRun.objects.select_for_update(of=("self",)).select_related("owner", "job", "file").get(pk=run.pk)


def report_of(run: ImportRun) -> dict[str, Any]:
    """What the reader made of its files; empty before a check, and where they could not be opened."""
    return ImportReading.objects.filter(run=run).values_list("report", flat=True).first() or {}


def work_check(job: Job, progress: Progress, *, run: int) -> None:
    """背景での確認."""
    found = check_run(ImportRun.objects.get(pk=run), actor=job.owner, today=timezone.localdate(), step=progress.step)
    job.message, job.result_url = found.summary, reverse("view_import", args=[run])


def work_apply(job: Job, progress: Progress, *, run: int) -> None:
    """背景での取込み."""
    job.result_url = reverse("view_import", args=[run])
    found = apply_run(ImportRun.objects.get(pk=run), actor=job.owner, step=progress.step)
    job.message = found.summary


@contextmanager
def _released_on_failure(run: ImportRun, actor: Actor) -> Iterator[None]:
    """Whatever breaks the writing, the register is free again and the file can be looked at anew."""
    try:
        yield
    except NotConfirmed:
        raise
    except Exception as error:
        refusal = _refusal_of(error)
        with transaction.atomic():
            standing = locked(run)
            if standing.status == RunState.APPLYING:
                standing.status, standing.applying_since = RunState.UPLOADED, None
                standing.message = str(refusal) if isinstance(refusal, DomainError) else BROKEN
                standing.save_as(actor, action=ACTION, reason=standing.file_name)
        raise refusal from error


def _refusal_of(error: Exception) -> Exception:
    """What to tell: a domain error for what a person can mend, else the error itself."""
    if isinstance(error, ValidationError):
        return DomainError(f"何も取り込みませんでした。{' '.join(error.messages)}")
    # A row that came in between and no lock could hold: a number given out in this moment.
    return RegisterChanged() if _is_taken(error) else error


def _is_taken(error: Exception) -> bool:
    """Whether a unique key refused a row; no other constraint says that the register has changed."""
    if not isinstance(error, IntegrityError):
        return False
    # pysqlite3 has one code for all constraints.
    return getattr(error.__cause__, "sqlstate", "") == UNIQUE_VIOLATION or "UNIQUE constraint failed" in str(error)


def _refuse(
    run: ImportRun, message: str, actor: Actor, options: Options, reading: dict[str, Any], found: ParsedImport | None
) -> ImportRun:
    fates = found and CellOutcomes(found, ())
    with transaction.atomic():
        run = locked_for_check(run)
        asked = unresolved_cells.as_json(found, (), fates, options, reading["missing"]) if fates else {}
        _keep_reading(run, options, reading | asked, fates, actor)
        run.notes = []
        run.found.all().delete()
        run.status, run.message, run.digest = RunState.REFUSED, message, ""
        run.new = run.changed = run.same = run.wrong = 0
        return run.save_as(actor, action=ACTION, reason=run.file_name)


def locked_for_check(run: ImportRun) -> ImportRun:
    run = locked(run)
    if not run.can_be_checked:
        raise NotConfirmed
    return run


def _keep_reading(
    run: ImportRun, options: Options, reading: dict[str, Any], fates: CellOutcomes | None, actor: Actor
) -> None:
    """The options are complete from now on: the import must read as the preview did, whatever is remembered later."""
    run.options = replace(options, is_complete=True).as_json()
    kept, _ = ImportReading.objects.get_or_create(run=run)
    choices = kept.report.get("choices", {}) | reading.get("choices", {})
    kept.report = reading | {"choices": choices, "earlier": kept.report.get("earlier", [])}
    kept.report["parts"] = []
    run.sheet_parts.all().delete()
    for parts in batched(fates.parts() if fates else (), PARTS_A_STATEMENT):
        kept.report["parts"] += [[part["sheet"], part["first_row"], part.pop("page")] for part in parts]
        ImportSheetPart.objects.bulk_create([ImportSheetPart(run=run, **part) for part in parts])
    kept.save()
    if "lasting" in reading and kept.report["earlier"]:  # also for a file that is mended and uploaded again
        _remember(run, options, reading, actor)


def _keep_rows(run: ImportRun, resource: RegisterResource, checked: Checked, fates: CellOutcomes) -> list[str]:
    """The headings under which a row has anything to show."""
    run.found.all().delete()
    labels = set(checked.matched)
    for drafts in batched(checked.drafts, ROWS_A_STATEMENT):
        rows = ImportRow.objects.bulk_create([_row(run, resource, one, fates) for one in drafts])
        labels.update(cell[0] for row in rows for cell in (*row.values, *row.faults))
    return [column.label for column in resource.columns if column.label in labels and not column.readonly]


def _row(run: ImportRun, resource: RegisterResource, draft: Draft, fates: CellOutcomes) -> Any:
    values = resource.values_of(draft)
    return ImportRow(
        origin=fates.origin(draft, values),
        run=run,
        line=int(draft.line),
        place="" if str(draft.line) == str(int(draft.line)) else str(draft.line),
        values=[[label, text] for label, text in values.items() if text],
        outcome=draft.outcome,
        title=draft.title,
        kind=draft.words,
        changes=[[each.column, each.before, each.after] for each in draft.changes],
        faults=[[each.column, each.value, each.message] for each in draft.faults],
    )
