"""An approval lapses with the request that changes its paper's facts, so lists and homes only read what is stored."""

import logging
from functools import partial

from django.http import HttpRequest, HttpResponse
from django.utils import timezone
from django.utils.deprecation import MiddlewareMixin

from nerima_core.common import municipality
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.approvals import is_void, lapse_if_changed
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.memo import Memo
from nerima_core.history.writing import request_id

logger = logging.getLogger("dispatches.middleware")
# A paper is compared again only after a write to a table that it is made from.
_VOID: Memo[bool] = Memo(ignoring=[CaseKey._meta.db_table])


class LapsedApprovalsMiddleware(MiddlewareMixin):
    """Whether any submitted draft exists is read with the user, so most requests cost no query."""

    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        """A failure leaves the paper to the hourly chore; the user's own step is saved already."""
        is_write = request.method == "POST" and response.status_code < 400
        if is_write and getattr(request.user, "has_submitted_papers", False):
            for one in Dispatch.objects.submitted():
                try:
                    if _VOID.get((one.pk, timezone.localdate(), municipality.last_read()), partial(is_void, one)):
                        with request_id(""):  # no part of the user's step
                            lapse_if_changed(one)
                except Exception:
                    logger.exception("the approval of dispatch %s could not be checked", one.pk)
        return response
