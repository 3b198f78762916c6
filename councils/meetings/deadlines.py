"""Finds the meeting at which a pending matter is expected, and that meeting's deadline for papers (資料の期限).

The secretariat's to-do and the department's page both show the deadline.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import OuterRef, QuerySet, Subquery
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.utils.safestring import SafeString

from councils.agenda.candidates import candidates
from councils.agenda.lawful import consults_on_files
from councils.models import BlockKind, BodyKind, Meeting
from councils.papers.readiness import UNDER_WAY
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.tasks.start_dates import first_written, local_day
from registry.records.models import Proposal
from registry.records.states import Status


@dataclass(frozen=True)
class AgendaDeadline:
    """The meeting at which a pending matter is expected, with its deadline for papers (資料の期限).

    `day` is None if the meeting has no such deadline, or the matter arose after it.
    """

    meeting: Meeting
    day: date | None

    def url(self, key: str) -> str:
        """Return the URL of the meeting's agenda page, with the pending matter `key` listed first."""
        return reverse("view_agenda", args=[self.meeting.pk], query={"chosen": key})


def meetings_ahead() -> QuerySet[Meeting]:
    return Meeting.objects.filter(status__in=UNDER_WAY).select_related("body").order_by("held_on", "pk")


def agenda_deadline(meetings: Sequence[Meeting], since: date) -> AgendaDeadline | None:
    """Return the first of `meetings` whose deadline for papers had not passed on `since`, with that deadline.

    A meeting that has no deadline qualifies until its own date. If none qualifies, return the last meeting with `day`
    set to None. Returns None if there are no meetings.
    """
    for meeting in meetings:
        if since <= (meeting.papers_due_on or meeting.held_on):
            return AgendaDeadline(meeting, meeting.papers_due_on)
    return AgendaDeadline(meetings[-1], None) if meetings else None


def proposal_deadline(meetings: Sequence[Meeting], since: date, *, is_consultation: bool) -> AgendaDeadline | None:
    """Return the meeting and deadline for papers for a proposal pending from `since`.

    Only meetings of bodies that can hear the proposal count. Returns None if there is no such meeting.
    """
    hearing = [meeting for meeting in meetings if meeting.body.kind in (BodyKind.COUNCIL, BodyKind.MANAGEMENT)]
    if is_consultation:
        hearing = [meeting for meeting in hearing if consults_on_files(meeting.body, meeting.held_on)]
    return agenda_deadline(hearing, since)


def review_deadline() -> dict[str, Subquery]:
    """Return an annotation for assessments, `review_papers_due_on`: the deadline for papers of the review meeting.

    That is the first upcoming meeting after the public comment period (意見聴取) whose deadline is not before that
    period starts.
    """
    fitting = meetings_ahead().filter(held_on__gt=OuterRef("heard_until"), papers_due_on__gte=OuterRef("heard_from"))
    return {"review_papers_due_on": Subquery(fitting.values("papers_due_on")[:1])}


def expected_meeting_html(user: User, proposal: Proposal) -> SafeString:
    """Return the HTML naming the meeting at which an accepted proposal is expected, or "" if none is to be shown."""
    if proposal.status != Status.ACCEPTED or not rules.may(user, "view_agenda"):
        return SafeString()
    meetings = list(meetings_ahead())
    if not meetings:
        return SafeString()
    row = Proposal.objects.filter(pk=proposal.pk)
    since = local_day(row.values_list(first_written(Proposal, "status"), flat=True).get()) or timezone.localdate()
    is_consultation = candidates(BlockKind.CONSULTATION).filter(pk=proposal.pk).exists()
    deadline = proposal_deadline(meetings, since, is_consultation=is_consultation)
    if deadline is None:
        return SafeString()
    return render_to_string("councils/meeting/_awaited.html", {"deadline": deadline})
