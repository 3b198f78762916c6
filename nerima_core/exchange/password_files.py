"""Discards an import's stored files if they contain passwords, along with the cells that were read from them."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.exchange import registers
from nerima_core.exchange.errors import HoldsPasswords
from nerima_core.exchange.importing import passwords
from nerima_core.exchange.models import ImportReading, ImportRun, RunState
from nerima_core.files.errors import ContentChanged, Discarded
from nerima_core.files.models import StoredFile
from nerima_core.files.services import content_of, discard
from nerima_core.history.write_context import SYSTEM

_REASON = "パスワードなどを含むファイルの廃棄"
_AFTER_IMPORT = (
    "保管していた「{name}」は、{place}にパスワードなどの秘密の情報があったため、廃棄しました。"
    "取り込んだ内容は変わりません。以前のバックアップには残っているため、使用中のパスワードは変更してください。"
)
_UNDECODABLE = "保管していた「{name}」は、文字を読み取れず、パスワードなどの有無を確認できないため、廃棄しました。"
_RECENT = timedelta(days=7)


def place_of_passwords(register: str, stored: StoredFile) -> str:
    """Return a description of where a stored file contains a password; "" if it has none or its content is gone.

    A file whose text cannot be decoded gives `passwords.UNDECODABLE`.
    """
    try:
        content = content_of(stored)
    except Discarded, ContentChanged:
        return ""
    return passwords.place_in_file(registers.get(register), stored.name, content)


def examine_stored_files(runs: QuerySet[ImportRun]) -> list[ImportRun]:
    """Discard the files of these imports that contain passwords, and return the affected imports."""

    def examine(run: ImportRun) -> ImportRun | None:
        places = {stored: place_of_passwords(run.register, stored) for stored in run.files}
        return discard_files(run, places) if any(places.values()) else None

    return [run for run in error_isolation.each(runs.select_related("file").order_by("pk"), examine) if run]


def examine_unchecked_files(now: datetime) -> None:
    """Check the files of recent imports that were never checked, and discard those that contain passwords.

    A large workbook is stored unread, and the job that checks it may be stopped or may never run.
    """
    examine_stored_files(ImportRun.objects.filter(checked_on=None, uploaded_at__gte=now - _RECENT))


@transaction.atomic
def discard_files(run: ImportRun, places: Mapping[StoredFile, str]) -> ImportRun:
    """Discard the import's files that have a non-empty entry in `places`, and the cell data of the whole import.

    `places` says where each file contains a password. An unfinished import is cancelled.
    """
    run = ImportRun.objects.select_for_update().get(pk=run.pk)
    found = [stored for stored, place in places.items() if place]
    kept = StoredFile.objects.filter(pk__in=[stored.pk for stored in found], discarded_at=None)
    discard(kept, action="discard_file", actor=SYSTEM, at=timezone.now())
    run.sheet_parts.all().delete()
    for reading in ImportReading.objects.filter(run=run):
        # Strip the report too, because its list of omitted rows quotes their cells.
        reading.report = {key: value for key, value in reading.report.items() if key in ("signature", "labels")}
        reading.save()
    if run.status == RunState.APPLIED:
        run.found.update(origin={})
        run.message = _AFTER_IMPORT.format(name=found[0].name, place=places[found[0]])
    else:
        run.found.all().delete()
        run.new = run.changed = run.same = run.wrong = 0
        run.status = RunState.CANCELLED
        run.message = str(HoldsPasswords(found[0].name, places[found[0]]))
    if places[found[0]] == passwords.UNDECODABLE:
        run.message = _UNDECODABLE.format(name=found[0].name)
    return run.save_as(SYSTEM, action="import_register", reason=_REASON)
