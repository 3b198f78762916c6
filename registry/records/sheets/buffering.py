"""Autosave (一時保存) of a paper, and what the former editor of a record left. It has no history and takes no lock."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.http import QueryDict
from django.urls import reverse

from nerima_core.organization.models import User
from nerima_core.signin import form_buffers
from nerima_core.signin.form_buffers import BufferKind, RowBuffer
from registry.records.models import Paper, RecordVersion
from registry.records.sheets.kinds import kind_of, sheet_name


def find(user: User, record: RecordVersion | Paper) -> RowBuffer | None:
    """What `user` typed into `record` and did not save, else the newest of those whose work they took over; or None."""
    buffers = form_buffers.find(BufferKind.SHEET, user.writer_ids_today, [_target(record)])
    return max(buffers, key=lambda buffer: (buffer.user_id == user.pk, buffer.saved_at), default=None)


def keep(user: User, record: RecordVersion | Paper, typed: QueryDict, *, names: Iterable[str], at: datetime) -> None:
    """Remember the fields `names` of the form as typed, right or wrong; what else was sent is not kept.

    The form's `lock` is among them, so a save from the buffer notices a newer one.
    """
    fields = {name: typed.getlist(name) for name in names if name in typed}
    form_buffers.keep(BufferKind.SHEET, user.pk, _target(record), fields, at=at)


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
    times = {
        buffer.name: buffer.saved_at for buffer in form_buffers.find(BufferKind.SHEET, user.writer_ids_today, targets)
    }
    return [Unsaved(row, _url(row), times[target]) for target, row in targets.items() if target in times]


def _url(row: RecordVersion | Paper) -> str:
    if isinstance(row, Paper):
        return reverse("edit_paper", args=[row.pk])
    return reverse("open_sheet", args=[kind_of(row), row.pk])


def forget(user: User, record: RecordVersion | Paper) -> None:
    """What was buffered is saved, or not wanted."""
    form_buffers.forget(BufferKind.SHEET, user.writer_ids_today, _target(record))


def as_form_data(buffer: RowBuffer) -> QueryDict:
    """The buffer as a form's data."""
    data = QueryDict(mutable=True)
    for name, values in buffer.fields.items():
        data.setlist(name, values)
    return data


def _target(record: RecordVersion | Paper) -> str:
    code = "paper" if isinstance(record, Paper) else kind_of(record).code
    return f"{code}:{record.pk}"
