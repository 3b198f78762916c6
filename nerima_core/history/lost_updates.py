"""Lost updates: a save must not replace a value that somebody stored after its form was opened.

The audit trail knows what was stored since, so a row needs no `lock` for this. Saves of different columns merge,
and so do those of different keys of a JSON column.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from django.db.models import Field, Model
from django.db.models.signals import pre_save
from django.dispatch import receiver
from django.http import HttpRequest
from django.utils.text import Truncator

from nerima_core.common.text import looks_same
from nerima_core.history import changes, page_tokens
from nerima_core.history.errors import StaleEdit, StalePage
from nerima_core.history.links import Link
from nerima_core.history.models import TrackedWrites
from nerima_core.history.page_tokens import PageView
from nerima_core.history.write_context import current_request_id

IsGuarded = Callable[[Model, str], bool]  # (row, field name) → whether that field is protected

_guard: ContextVar[tuple[PageView, IsGuarded] | None] = ContextVar("history_overwrites", default=None)


class LostUpdate(StaleEdit):
    """Raised when a save would overwrite values stored after the form was opened. The message shows those values."""

    def __init__(self, stored: Model, columns: list[Field]) -> None:
        super().__init__(stored)
        texts = [(column.verbose_name, changes.text_of(stored, column)) for column in columns]
        values = "、".join(f"{label}「{Truncator(text or '空欄').chars(200)}」" for label, text in texts)
        self.args = (f"{self}保存されている内容：{values}",)


@contextmanager
def guard(request: HttpRequest, is_guarded: IsGuarded) -> Iterator[None]:
    """Within the block, make `save_as` raise LostUpdate rather than overwrite a value stored after the page was opened.

    `is_guarded` selects the fields. The check runs under the service's own locks. Raises StalePage without a valid page
    token.
    """
    opening = page_tokens.submitted_page_view(request)
    if opening is None:
        raise StalePage
    try:
        with _guard.set((opening, is_guarded)):
            yield
    except StaleEdit:
        page_tokens.renew(request)  # the user is shown both versions, and may then save
        raise


@receiver(pre_save)
def _check_before_saving(instance: Model, **kwargs: object) -> None:
    if isinstance(instance, TrackedWrites):
        check(instance)


def check(row: Model) -> None:
    """Raise LostUpdate if saving the row would overwrite a value stored after the page was opened.

    It does nothing outside a `guard` block.
    """
    current = _guard.get()
    if current is None or row._state.adding:
        return
    opening, is_guarded = current
    trail = row.history  # type: ignore[attr-defined]
    columns = [column for column in trail.model.tracked_fields if is_guarded(row, column.name)]
    if not columns:
        return
    newer = Link.objects.filter(sequence__gt=opening.position, table=trail.model._meta.db_table)
    own_requests = {opening.request_id, current_request_id()} - {""}
    since = list(trail.filter(pk__in=newer.values("row")).exclude(request_id__in=own_requests).order_by("pk"))
    if not since:
        return
    stored = since[-1]
    shown = trail.filter(pk__lt=since[0].pk).order_by("pk").last()
    if shown is None and getattr(row, "replaces_id", None):  # it began as a copy of the version that was shown
        shown = since[0]
    if replaced := [column for column in columns if _is_replaced(column, shown, stored, row)]:
        raise LostUpdate(stored.instance, replaced)


def _is_replaced(column: Field[Any, Any], shown: Model | None, stored: Model, saved: Model) -> bool:
    """Return whether `saved` would overwrite a change to the column that somebody made between `shown` and `stored`.

    `shown` is None if the row was added after the form was opened.
    """
    before = getattr(shown, column.attname) if shown else column.get_default()
    present = getattr(stored, column.attname)
    ours = getattr(saved, column.attname)
    # several form fields share one JSON column: choices, custom fields
    if all(isinstance(value, dict) for value in (before, present, ours)):
        return any(_is_lost(before.get(key), present.get(key), ours.get(key)) for key in {*before, *present})
    return _is_lost(before, present, ours)


def _is_lost(before: object, present: object, ours: object) -> bool:
    return not looks_same(present, before) and not looks_same(present, ours)
