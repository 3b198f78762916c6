"""A transfer or a split takes effect on its day, with or without a worker."""

import logging
from datetime import date

from django.db import DatabaseError, connection
from django.http import HttpRequest
from django.utils import timezone
from django.utils.deprecation import MiddlewareMixin

from nerima_core.history.writing import request_id
from registry.activities.transfers.services import complete_due_transfers
from registry.activities.transfers.splits import follow_splits

logger = logging.getLogger("registry.transfers.middleware")


class DueTransfersMiddleware(MiddlewareMixin):
    """Completes them before a signed-in request. The next one's day is read with the user, so it costs no query."""

    tried: tuple[date, date] | None = None  # one that is refused is tried once a day

    def process_view(self, request: HttpRequest, *view: object) -> None:
        """While the database takes no writes, the page is served as it is."""
        user = request.user if hasattr(request, "is_visit") else None
        transfer_on, split_on = getattr(user, "next_transfer_on", None), getattr(user, "next_split_on", None)
        due = min(filter(None, [transfer_on, split_on]), default=None)
        if due and due <= (today := timezone.localdate()) and self.tried != (today, due):
            try:
                if not connection.is_read_only:  # type: ignore[attr-defined]
                    self.tried = today, due
                    with request_id(""):  # as for the worker: these writes are no part of the user's step
                        complete_due_transfers(today)
                        if split_on and split_on <= today:
                            follow_splits(today)
            except DatabaseError:
                self.tried = None
                logger.exception("due transfers could not be completed")
