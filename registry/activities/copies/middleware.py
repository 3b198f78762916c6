"""Whichever page saves a source says how many entries differ. A request queues the updates that are due."""

import logging
from collections.abc import Callable, Sequence
from contextvars import ContextVar
from datetime import date

from django.contrib import messages
from django.db import connection
from django.db.models import Model
from django.http import HttpRequest, HttpResponseBase
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from registry.activities.copies import jobs, queries, services
from registry.activities.copies.sources import SOURCES

logger = logging.getLogger("registry.copies.middleware")
_SAVED: ContextVar[list[Model]] = ContextVar("saved_sources")


def note_saved(sender: type[Model], rows: Sequence[Model], **kwargs: object) -> None:
    """Receives `rows_written`."""
    if any(sender in source.saved_in for source in SOURCES):
        _SAVED.get([]).extend(rows)


class CopiesMiddleware:
    """Neither costs a query unless it has something to do: the next update's day is read with the user."""

    tried: tuple[date, date] | None = None  # one that fails is tried once a day

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        saved: list[Model] = []
        token = _SAVED.set(saved)
        try:
            response = self.get_response(request)
        finally:
            _SAVED.reset(token)
        is_done = response.status_code in (302, 303) or "HX-Redirect" in response.headers
        if saved and is_done and isinstance(request.user, User):
            _announce(request, request.user, saved)
        return response

    def process_view(self, request: SignedInRequest, *view: object) -> None:
        """Where that fails the page is served as it is, and the worker's chore does the update."""
        due = getattr(request.user, "next_update_on", None) if hasattr(request, "is_visit") else None
        today = timezone.localdate()
        if due is None or due > today:
            return
        request.has_due_update = True  # type: ignore[attr-defined]  # base.html says so
        if self.tried != (today, due) and not connection.is_read_only:  # type: ignore[attr-defined]
            self.tried = today, due
            try:
                jobs.queue_due(today, request.user)
            except Exception:
                logger.exception("due updates of entries could not be queued")


def _announce(request: HttpRequest, user: User, saved: Sequence[Model]) -> None:
    for cause, entries in queries.waiting(timezone.localdate()).items():
        rows = [row for row in saved if any(type(row) in source.saved_in for source in {one.source for one in entries})]
        if not any(cause.subject in (None, row.pk) for row in rows):
            continue
        words = f"{cause.title}により、{queries.counted(entries)}の記載が変更後の内容と異なります。"
        if rules.may(user, services.UPDATE):
            messages.info(request, f"{words}「変更の一括反映」で、まとめて反映できます。")
        else:
            messages.info(request, words + localize("情報公開課が、まとめて反映します。"))
            services.tell_office(cause, entries)
