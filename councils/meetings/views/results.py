"""A meeting's results tab (事後): the results with their opinions (答申書), the minutes and the follow-ups."""

from collections.abc import Iterable

from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from councils.letters import queries
from councils.meetings.letter_status import LetterCell, letter_cells
from councils.meetings.sections import RESULTS
from councils.meetings.views.page_context import MeetingPage, Roster
from councils.meetings.views.running import Row
from councils.meetings.views.steps import find_meeting
from councils.models import LetterKind, Meeting
from nerima_core.common.request_cache import with_request_cache
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.steps import current_step

_ACTIONS = ["draft_opinion", "create_followup", "undo_outcome", "name_ward_side"]


@require_GET
@with_request_cache
def meeting_results(request: SignedInRequest, pk: int) -> HttpResponse:
    return results_page(request, find_meeting(request, RESULTS, pk))


def _open_opinions(page: MeetingPage, cells: Iterable[LetterCell]) -> set[int]:
    """Return the ids of the meeting's council opinions (答申書) with conditions or comments that nobody tracks yet.

    That is, their agenda item has no follow-up (要対応事項). Empty if the user may not create follow-ups.
    """
    has_any = any(cell.letter and (cell.letter.conditions or cell.letter.opinion) for cell in cells)
    if "create_followup" not in page.may or not has_any:
        return set()
    letters = queries.with_conditions().filter(item__meeting=page.meeting, item__follow_ups=None)
    return set(letters.values_list("pk", flat=True))


def results_page(request: SignedInRequest, meeting: Meeting, *, roster: Roster | None = None) -> HttpResponse:
    page = MeetingPage(meeting, request.user, RESULTS, _ACTIONS)
    letters = letter_cells(
        meeting,
        page.lines,
        LetterKind.OPINION,
        may_write="draft_opinion" in page.may,
        today=page.today,
    )
    results = page.steps.results()
    minutes = page.steps.minutes_card()
    opinions = [cell.step for cell in letters.values() if cell.step]
    context = {
        **page.context(),
        "parts": [
            (part, [(Row(line, line.outcome), letters.get(line.item.pk)) for line in part.lines]) for part in page.parts
        ],
        "has_opinions": bool(letters),
        "open_opinions": _open_opinions(page, letters.values()),
        "results": results,
        "opening": page.steps.opening(),
        "minutes": minutes,
        "packet": page.packet_card(),
        "primary": None if roster else current_step([results, *opinions, minutes.step]),
        "ward_form": page.ward_form(),
        "follow_ups": page.follow_ups(),
        **(roster or {}),
    }
    return render(request, "councils/meeting/results.html", context)
