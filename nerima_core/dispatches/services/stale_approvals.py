"""Clears outdated approvals at the end of the web request that changed a document's facts.

Lists and the home page can therefore rely on the stored approval state.
"""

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
# A document is checked again only after a write to one of the tables that it is made from.
_VOID: ResultCache[bool] = ResultCache(ignoring=[CaseKey._meta.db_table])


def lapse_changed_approvals() -> None:
    """Clear the approval of each submitted draft whose content has changed.

    An error in one draft is logged and does not stop the others; the hourly job checks that draft again.
    """
    today = timezone.localdate()
    for dispatch in Dispatch.objects.submitted():
        try:
            if _VOID.get((dispatch.pk, today, municipality.last_read()), partial(is_void, dispatch)):
                with request_id(""):  # keep this write out of the user's step in the audit trail
                    lapse_if_changed(dispatch)
        except Exception:
            logger.exception("the approval of dispatch %s could not be checked", dispatch.pk)
