"""本人の数の記入: counts of persons, each with its day."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils import timezone

from nerima_core.common import persons
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.locks import lock_and_authorize
from registry.file_register.models import FileCount, PersonalFile, PersonalFileVersion

COUNTED_AHEAD = "本日より後の日付です。調査した日を入力してください。"


@transaction.atomic
def count_personal_file(file: PersonalFile, *, counted_on: date, text: str, actor: Actor, note: str = "") -> FileCount:
    """本人の数の記入: how many persons the file held on `counted_on`, in any spelling of common.persons.

    Sent twice with the same figure (a double click) it gives the first one back. Raises NotPermitted, ValidationError
    for an unreadable text, a day ahead of today or a day that already has another figure.
    """
    file = lock_and_authorize(file, actor, "count_personal_file")
    _refuse_ahead(counted_on)
    found = _read(text)
    earlier = FileCount.objects.filter(file=file, counted_on=counted_on, text=found.text, note=note).first()
    if earlier is not None:
        return earlier
    count = FileCount(
        file=file, counted_on=counted_on, text=found.text, lowest=found.lowest, highest=found.highest, note=note
    )
    return count.store_as(actor, action="count_personal_file")


@transaction.atomic
def correct_file_count(
    count: FileCount, *, counted_on: date, text: str, reason: str, actor: Actor, note: str = ""
) -> FileCount:
    """本人の数の訂正: another figure, or another day for it; the trail keeps the first.

    Raises ReasonRequired, and as count_personal_file.
    """
    lock_and_authorize(count.file, actor, "correct_file_count")
    _refuse_ahead(counted_on)
    count = FileCount.objects.get(pk=count.pk)
    if count.version is None or counted_on != count.version.valid_from:
        count.counted_on = counted_on
        count.version = None
    found = _read(text)
    count.text, count.lowest, count.highest, count.note = found.text, found.lowest, found.highest, note
    return count.store_as(actor, action="correct_file_count", reason=reason)


def count_on(file: PersonalFile, day: date, text: str, actor: Actor) -> None:
    """Enter a count that needs no change; another figure on the same day corrects it."""
    if last := file.counts.dated().filter(day=day).first():
        correct_file_count(last, counted_on=day, text=text, note=last.note, reason="回答の変更", actor=actor)
    else:
        count_personal_file(file, counted_on=day, text=text, actor=actor)


def hold_count(change: PersonalFileVersion, text: str, write: WriteContext) -> None:
    """Store the count of a change, which the caller has locked and may write. It counts from the change's day."""
    count = FileCount.objects.filter(version=change).first() or FileCount(file=change.file, version=change)
    found = _read(text)
    if count.text != found.text:
        values = {"text": found.text, "lowest": found.lowest, "highest": found.highest}
        count.store_as(write.actor, action=write.action, reason=write.reason, **values)


def inherit_counts(file: int, write: WriteContext) -> None:
    """A version that takes the place of a coming change keeps that change's count."""
    heirs = PersonalFileVersion.objects.filter(file=file, filed_count=None, supersedes__filed_count__isnull=False)
    for heir in heirs.exclude(valid_from=None).annotate(text=F("supersedes__filed_count__text")):
        hold_count(heir, heir.text, write)


def _refuse_ahead(day: date) -> None:
    if day > timezone.localdate():
        raise ValidationError({"counted_on": COUNTED_AHEAD})


def _read(text: str) -> persons.Persons:
    try:
        return persons.parse(text)
    except persons.PersonsTextError as error:
        raise ValidationError({"text": str(error)}) from error
