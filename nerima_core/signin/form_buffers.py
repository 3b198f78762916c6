"""Stores unsaved form fields for the server to read back, in one FormBuffer per user and name, shared by all tabs."""

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from django.db.models import QuerySet

from nerima_core.history import casekeys
from nerima_core.signin.buffering import KEPT_FOR, digest
from nerima_core.signin.models import FormBuffer

_DIGEST_LENGTH = 12  # short enough to fit `FormBuffer.opening` after the kind prefix


class BufferKind(StrEnum):
    """The kind of unsaved form input that the server stores, used as the prefix of `FormBuffer.opening`.

    Input saved by the browser's script has a number there instead.
    """

    SHEET = "sheet:"  # a meeting paper (資料) or record (記録票); kept until it is saved or discarded
    REVIEW = "review:"  # interview input that could not be saved yet; expires like any form's buffer


@dataclass(frozen=True)
class RowBuffer:
    name: str
    user_id: int
    fields: dict[str, Any]
    saved_at: datetime


def keep(kind: BufferKind, user_id: int, name: str, fields: Mapping[str, object], *, at: datetime) -> None:
    """Encrypt and store a user's unsaved form fields under `name`, replacing any previous buffer."""
    typed = json.dumps(fields, ensure_ascii=False)  # unescaped, because an erasure searches it for names
    values = {"form": digest(kind + name), "sealed": casekeys.encrypt(typed), "saved_at": at}
    FormBuffer.objects.update_or_create(user_id=user_id, opening=_opening(kind, name), defaults=values)


def find(kind: BufferKind, user_ids: Collection[int], names: Iterable[str]) -> list[RowBuffer]:
    """Return the users' stored unsaved form input under these names, oldest first.

    Input whose encryption key is lost is skipped. The caller checks permission.
    """
    by_opening = {_opening(kind, name): name for name in names}
    found = []
    for row in FormBuffer.objects.filter(user__in=user_ids, opening__in=by_opening).order_by("saved_at"):
        try:
            fields = json.loads(row.typed)
        except casekeys.WardKeyMissing:
            continue
        found.append(RowBuffer(by_opening[row.opening], row.user_id, fields, row.saved_at))
    return found


def forget(kind: BufferKind, user_ids: Collection[int], name: str) -> None:
    FormBuffer.objects.filter(user__in=user_ids, opening=_opening(kind, name)).delete()


def sheet_buffers(user_ids: Collection[int]) -> QuerySet[FormBuffer]:
    return FormBuffer.objects.filter(user__in=user_ids, opening__startswith=BufferKind.SHEET).order_by("pk")


def expired(now: datetime) -> QuerySet[FormBuffer]:
    """Return the expired form buffers, including those saved by the browser's script. SHEET buffers never expire."""
    return FormBuffer.objects.filter(saved_at__lte=now - KEPT_FOR).exclude(opening__startswith=BufferKind.SHEET)


def _opening(kind: BufferKind, name: str) -> str:
    return kind + digest(name)[:_DIGEST_LENGTH]
