"""The view for choosing the meeting whose agenda takes an accepted proposal."""

from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_GET

from councils.agenda.candidates import ROUTES, candidates
from councils.agenda.lawful import consults_on_files, is_asked_under_the_act
from councils.meetings.deadlines import meetings_ahead
from councils.meetings.pending_items import proposal_key
from councils.models import BlockKind, BodyKind, Meeting
from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from registry.records.models import Proposal


@require_GET
def choose_meeting(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show the meetings that can take the proposal (付議する会議の選択), nearest first.

    Those of appeals boards and review bodies come last. Redirect to the agenda if there is only one, or to the meeting
    that already has the proposal.
    """
    proposal = rules.find(Proposal.objects.all(), request.user, "view_proposal", pk=pk)
    kinds = [kind for kind in ROUTES if candidates(kind).filter(pk=pk).exists()]
    meetings = meetings_ahead()
    offers = [(meeting, kind) for meeting in meetings for kind in _blocks(meeting, kinds)]
    # An appeals board (審査会) or review body (第三者点検) hears proposals only where it is also the council, so list
    # it last.
    offers.sort(key=lambda offer: offer[0].body.kind in (BodyKind.APPEALS, BodyKind.REVIEW))
    listed = meetings.filter(items__proposal=proposal, items__is_removed=False)
    if not kinds and (meeting := listed.last()):
        return htmx_redirect(request, meeting)
    if len({meeting for meeting, _kind in offers}) == 1:
        return htmx_redirect(
            request, reverse("view_agenda", args=[offers[0][0].pk], query={"chosen": proposal_key(pk)})
        )
    context = {"proposal": proposal, "is_waiting": bool(kinds), "offers": offers, "key": proposal_key(pk)}
    return render(request, "councils/choose_meeting.html", context)


def _blocks(meeting: Meeting, kinds: list[BlockKind]) -> list[BlockKind]:
    """Return the agenda sections among `kinds`, such as consultations or reports, that can take a proposal.

    If the meeting's council can no longer be consulted on proposals, the proposal can at most be reported to it.
    """
    if consults_on_files(meeting.body, meeting.held_on) or BlockKind.CONSULTATION not in kinds:
        return kinds
    return [BlockKind.REPORT] if BlockKind.REPORT in kinds or not is_asked_under_the_act(meeting.held_on) else []
