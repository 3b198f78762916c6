"""Choose the letter that a request's page shows and offers to print when the current step has no letter of its own."""

from collections.abc import Sequence

from disclosures.cases import prefetches
from disclosures.letters.paper_kind import LETTERS
from disclosures.models import DisclosureRequest, Letter, RequestStatus
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY


@request_cached
def void_letter_labels(case: DisclosureRequest) -> dict[int, str]:
    """Return a dict from letter id to a label such as 「決定取消済」, for the request's letters that
    have become void.
    """
    return LETTERS.marks([one.pk for one in prefetches.all_rows(case, "letters")])


def offered_letter(case: DisclosureRequest, letters: Sequence[Letter]) -> Letter | None:
    """Return the letter to show on the request's page: the last one issued, or a later submitted draft.

    Return None if none qualifies. Letters whose basis was cancelled or changed are skipped. A sent letter qualifies
    only if it is about a decision, and only while the request's status is DECIDED.
    """
    keeps_sent = case.status == RequestStatus.DECIDED
    live = [one for one in letters if one.stage in UNDER_WAY or (keeps_sent and one.outcome_id and one.sent_on)]
    live = [one for one in live if one.pk not in void_letter_labels(case) and one.stage != Status.REPLACED]
    issued = {one.pk: one for one in live if one.status == PaperStatus.ISSUED}
    if len(issued) > 1:  # neither dates nor ids give the order of issue, so use the history
        last = Letter.history.filter(id__in=issued, status=PaperStatus.ISSUED).latest("history_id").id
        issued = {last: issued[last]}
    drafts = [one for one in live if one.status == PaperStatus.DRAFT]
    return max([*issued.values(), *drafts], key=lambda one: one.pk, default=None)
