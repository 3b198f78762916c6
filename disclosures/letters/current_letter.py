"""Which letter a request's page shows, and offers to print, while its step has none of its own."""

from collections.abc import Sequence

from disclosures.cases import prefetches
from disclosures.letters.paper_kind import LETTERS
from disclosures.models import DisclosureRequest, Letter, RequestStatus
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY


@request_cached
def marks_in(case: DisclosureRequest) -> dict[int, str]:
    """`LETTERS.marks` of all its letters."""
    return LETTERS.marks([one.pk for one in prefetches.every(case, "letters")])


def offered_letter(case: DisclosureRequest, letters: Sequence[Letter]) -> Letter | None:
    """The one that was issued last, unless a later draft is under way; none whose ground was cancelled or changed.

    Once it is sent, only a letter about a decision stays, and only until the closing.
    """
    keeps_sent = case.status == RequestStatus.DECIDED
    live = [one for one in letters if one.stage in UNDER_WAY or (keeps_sent and one.outcome_id and one.sent_on)]
    live = [one for one in live if one.pk not in marks_in(case) and one.stage != Status.REPLACED]
    issued = {one.pk: one for one in live if one.status == PaperStatus.ISSUED}
    if len(issued) > 1:  # neither their dates nor their keys are in the order of issue
        last = Letter.history.filter(id__in=issued, status=PaperStatus.ISSUED).latest("history_id").id
        issued = {last: issued[last]}
    drafts = [one for one in live if one.status == PaperStatus.DRAFT]
    return max([*issued.values(), *drafts], key=lambda one: one.pk, default=None)
