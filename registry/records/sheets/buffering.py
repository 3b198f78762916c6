"""書きかけの保存: autosave, without history and without a lock."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.http import QueryDict
from django.urls import reverse

from nerima_core.organization.models import User
from registry.records.models import EditBuffer, Paper, RecordVersion
from registry.records.sheets.kinds import kind_of, sheet_name

_LOCK_DIGITS = 10


def find(user: User, record: RecordVersion | Paper) -> EditBuffer | None:
    """What `user` typed into `record` and did not save, else the newest of those whose work they took over; or None."""
    buffers = EditBuffer.objects.filter(user__in=user.writer_ids_today, target=_target(record)).order_by("-saved_at")
    return max(buffers, key=lambda buffer: buffer.user_id == user.pk, default=None)


def keep(user: User, record: RecordVersion | Paper, typed: QueryDict, *, names: Iterable[str], at: datetime) -> None:
    """Remember the fields `names` of the form as typed, right or wrong; what else was sent is not kept."""
    data = {name: typed.getlist(name) for name in names if name in typed}
    EditBuffer.objects.update_or_create(
        user=user,
        target=_target(record),
        defaults={"data": data, "base_lock": _lock_in(typed.get("lock", ""), record.lock), "saved_at": at},
    )


def _lock_in(text: str, present: int) -> int:
    """The lock as sent; `present` for what can be none."""
    lock = int(text) if text.isdecimal() and len(text) <= _LOCK_DIGITS else present
    return min(lock, present)


@dataclass(frozen=True)
class Unsaved:
    """A sheet or paper with text that was typed and not saved; `url` opens it."""

    row: RecordVersion | Paper
    url: str
    saved_at: datetime

    @property
    def name(self) -> str:
        """With its kind."""
        return f"資料「{self.row}」" if isinstance(self.row, Paper) else sheet_name(self.row)


def unsaved(user: User, rows: Iterable[RecordVersion | Paper]) -> list[Unsaved]:
    """書きかけのある記録票と資料: those of `rows` into which `user` typed something and did not save it."""
    targets = {_target(row): row for row in rows}
    buffers = EditBuffer.objects.filter(user__in=user.writer_ids_today, target__in=targets).order_by("saved_at")
    times = {buffer.target: buffer.saved_at for buffer in buffers}
    return [Unsaved(row, _url(row), times[target]) for target, row in targets.items() if target in times]


def _url(row: RecordVersion | Paper) -> str:
    if isinstance(row, Paper):
        return reverse("edit_paper", args=[row.pk])
    return reverse("open_sheet", args=[kind_of(row), row.pk])


def forget(user: User, record: RecordVersion | Paper) -> None:
    """What was buffered is saved, or not wanted."""
    EditBuffer.objects.filter(user__in=user.writer_ids_today, target=_target(record)).delete()


def as_form_data(buffer: EditBuffer) -> Any:
    """The buffer as a form's data."""
    data = QueryDict(mutable=True)
    for name, values in buffer.data.items():
        data.setlist(name, values)
    return data


def _target(record: RecordVersion | Paper) -> str:
    code = "paper" if isinstance(record, Paper) else kind_of(record).code
    return f"{code}:{record.pk}"
