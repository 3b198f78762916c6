"""Middleware that caches custom field definitions per request, and runs the registers' work that has fallen due."""

import logging
from datetime import date

from django.db import DatabaseError, connection
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from nerima_core.common.middleware import Middleware
from nerima_core.history.write_context import request_id
from nerima_core.organization.http import SignedInRequest
from registry.activities.entry_updates import jobs
from registry.activities.models.custom_fields import REQUEST_CACHE, DefinitionCache
from registry.activities.transfers.services import complete_due_transfers
from registry.activities.transfers.splits import follow_splits

# The released names: log collectors filter by them.
transfers_logger = logging.getLogger("registry.transfers.middleware")
copies_logger = logging.getLogger("registry.copies.middleware")


class RegistryMiddleware(Middleware):
    """Middleware that carries out scheduled register changes that are due, before it serves a staff page.

    It completes transfers of activities between departments and splits of departments, and queues bulk updates of
    register entries. It writes on a GET too, so that these take effect on their day without a worker. Whether anything
    is due is loaded with the user, and costs no extra query. If a write fails or the database is read-only, the page is
    served anyway.
    """

    # (today, the due day) of the last attempt, so that work that is rejected is tried only once a day.
    transfers_tried: tuple[date, date] | None = None
    updates_tried: tuple[date, date] | None = None

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with REQUEST_CACHE.set(DefinitionCache()):
            return self.get_response(request)

    def process_view(self, request: SignedInRequest, *view: object) -> None:
        if not hasattr(request, "is_visit"):  # a public page never loads the user
            return
        if not getattr(request.user, "has_custom_fields", True):
            REQUEST_CACHE.get().fields = []
        today = timezone.localdate()
        self._complete_transfers(request, today)
        self._queue_updates(request, today)

    def _complete_transfers(self, request: SignedInRequest, today: date) -> None:
        transfer_on = getattr(request.user, "next_transfer_on", None) or date.max
        split_on = getattr(request.user, "next_split_on", None) or date.max
        due = min(transfer_on, split_on)
        if due > today or self.transfers_tried == (today, due):
            return
        try:
            if connection.is_read_only:  # type: ignore[attr-defined]
                return
            self.transfers_tried = today, due
            with request_id(""):  # as in the worker, these writes are not part of the user's step
                complete_due_transfers(today)
                if split_on <= today:
                    follow_splits(today)
        except DatabaseError:
            self.transfers_tried = None
            transfers_logger.exception("due transfers could not be completed")

    def _queue_updates(self, request: SignedInRequest, today: date) -> None:
        """Queue the scheduled bulk updates of register entries (一括反映) that are due.

        If that fails, the worker's periodic job does it later.
        """
        due = getattr(request.user, "next_update_on", None) or date.max
        if due > today:
            return
        request.has_due_update = True  # type: ignore[attr-defined]  # base.html says so
        if self.updates_tried == (today, due) or connection.is_read_only:  # type: ignore[attr-defined]
            return
        self.updates_tried = today, due
        try:
            jobs.queue_due(today, request.user)
        except Exception:
            copies_logger.exception("due updates of entries could not be queued")
