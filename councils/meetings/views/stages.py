"""Serves a meeting's main URL with the tab that matches the meeting's progress."""

from django.http import HttpResponse
from django.views.decorators.http import require_GET

from councils.meetings.sections import DAY, RESULTS, present_view
from councils.meetings.views.page_context import Roster
from councils.meetings.views.preparation import preparation_page
from councils.meetings.views.results import results_page
from councils.meetings.views.running import day_page
from councils.meetings.views.steps import find_meeting
from councils.models import Meeting
from nerima_core.common.request_cache import with_request_cache
from nerima_core.organization.http import SignedInRequest


@require_GET
@with_request_cache
def view_meeting(request: SignedInRequest, pk: int) -> HttpResponse:
    return current_tab_page(request, find_meeting(request, "view_meeting", pk))


def current_tab_page(request: SignedInRequest, meeting: Meeting, roster: Roster | None = None) -> HttpResponse:
    view = present_view(meeting, request.user)
    if view == RESULTS:
        return results_page(request, meeting, roster=roster)
    if view == DAY:
        return day_page(request, meeting, roster=roster)
    return preparation_page(request, meeting, roster=roster)
