"""本人の数の記入: counts of persons, each with its day."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common import persons
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import locked
from registry.file_register.models import FileCount, PersonalFile
from registry.file_register.services.locks import locked_file

COUNTED_AHEAD = "本日より後の日付です。調査した日を入力してください。"


@transaction.atomic
def count_personal_file(file: PersonalFile, *, counted_on: date, text: str, actor: Actor, note: str = "") -> FileCount:
    """本人の数の記入: how many persons the file held on `counted_on`, in any spelling of common.persons.

    Sent twice with the same figure (a double click) it gives the first one back. Raises NotPermitted, ValidationError
    for an unreadable text, a day ahead of today or a day that already has another figure.
    """
    file = locked(file, actor, "count_personal_file")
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
    locked_file(count.file)
    rules.require(actor, "correct_file_count", count.file)
    _refuse_ahead(counted_on)
    count = FileCount.objects.get(pk=count.pk)
    count.counted_on = counted_on
    found = _read(text)
    count.text, count.lowest, count.highest, count.note = found.text, found.lowest, found.highest, note
    return count.store_as(actor, action="correct_file_count", reason=reason)


def count_today(file: PersonalFile, text: str, actor: Actor) -> None:
    """The count that a filing gives; another figure on the same day corrects it."""
    today = timezone.localdate()
    if last := file.counts.filter(counted_on=today).first():
        correct_file_count(last, counted_on=today, text=text, note=last.note, reason="回答の変更", actor=actor)
    else:
        count_personal_file(file, counted_on=today, text=text, actor=actor)


def _refuse_ahead(day: date) -> None:
    if day > timezone.localdate():
        raise ValidationError({"counted_on": COUNTED_AHEAD})


def _read(text: str) -> persons.Persons:
    try:
        return persons.parse(text)
    except persons.PersonsTextError as error:
        raise ValidationError({"text": str(error)}) from error
