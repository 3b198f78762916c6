"""ログの行: whose request a line of the server's log is about."""

import logging

from nerima_core.history.write_context import current_request_id


class WhoAsked(logging.Filter):
    """Adds the person's number, whose name the trail knows, and the trail's id of the request; `who` is both."""

    def filter(self, record: logging.LogRecord) -> bool:
        """True. Who is signed in was asked before the page began: a line of the log never asks the database."""
        request = getattr(record, "request", None)
        record.user_number = request.user.pk if getattr(request, "is_visit", False) else None
        record.request_id = getattr(request, "META", {}).get("REQUEST_ID") or current_request_id()
        record.who = f"user={record.user_number or '-'} request={record.request_id or '-'}"
        return True
