"""An approval lapses with the request that changes its paper's facts, so lists and homes only read what is stored."""

import logging
from functools import partial

from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.approvals import is_void, lapse_if_changed
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import request_id

logger = logging.getLogger("dispatches.middleware")
# A paper is compared again only after a write to a table that it is made from.
_VOID: ResultCache[bool] = ResultCache(ignoring=[CaseKey._meta.db_table])


def lapse_changed_approvals() -> None:
    """Check each submitted paper. One that cannot be checked is left to the hourly chore, and stops no other."""
    today = timezone.localdate()
    for dispatch in Dispatch.objects.submitted():
        try:
            if _VOID.get((dispatch.pk, today, municipality.last_read()), partial(is_void, dispatch)):
                with request_id(""):  # no part of the user's step
                    lapse_if_changed(dispatch)
        except Exception:
            logger.exception("the approval of dispatch %s could not be checked", dispatch.pk)
