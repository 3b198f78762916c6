"""Loads the data shared by the three tabs of a meeting's page."""

from collections.abc import Iterable, Mapping

from django.db.models import QuerySet
from django.utils import timezone

from councils.agenda import agenda
from councils.announcements.contents import announcement_of
from councils.meetings import steps
from councils.meetings.discrepancies import discrepancies
from councils.meetings.forms.papers import DistributionDayForm, default_sending_day
from councils.meetings.sections import meeting_frame
from councils.meetings.services.meetings import can_open_on
from councils.meetings.summary_cards import Card
from councils.minutes import confidentiality
from councils.minutes.forms.attending_officials import WardSpeakersForm
from councils.models import FollowUp, FollowUpStatus, Meeting
from councils.papers.visibility import CLOSED
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.steps import Step

_ACTIONS = [
    *steps.ACTIONS, "cancel_meeting", "abandon_meeting", "undo_opening", "reopen_meeting", "undo_cancellation",
    "strike_out_meeting", "call_members", "record_all_present", "take_chair", "run_meeting", "announce_meeting",
    "withdraw_announcement",
]  # fmt: skip

# Template context for the roster, or a written meeting's replies, when that panel is open above the tab.
type Roster = Mapping[str, object]


class MeetingPage:
    """The data shared by the tabs of a meeting's page, loaded for one user.

    `view` is the tab's URL name. `actions` are the tab's own actions, besides those of the heading and the cards.
    """

    def __init__(self, meeting: Meeting, user: User, view: str, actions: Iterable[str]) -> None:
        self.meeting = meeting
        self.user = user
        self.view = view
        self.today = timezone.localdate()
        self.parts = agenda.read(meeting)
        self.lines = [line for part in self.parts for line in part.lines]
        self.hidden = confidentiality.hidden_among([line.item for line in self.lines], user)
        self.may = rules.allowed(user, {*_ACTIONS, *actions}, meeting)
        self.steps = steps.MeetingSteps(meeting, self.parts, user, self.may, self.today)

    def context(self) -> dict[str, object]:
        """Return the context of councils/meeting/page.html."""
        minutes = self.steps.minutes
        sending_day = default_sending_day(self.meeting, self.today)
        return {
            **meeting_frame(self.meeting, self.user, self.view),
            "may": self.may,
            "announcement": announcement_of(self.meeting),
            "hidden_items": self.hidden,
            "reads_closed": confidentiality.reads_all(self.user),
            "all_present_label": self.steps.all_present_label,
            "can_open": can_open_on(self.meeting, self.today),
            "is_imported": minutes is not None and minutes.imported_from_id is not None,
            "discrepancies": [] if self.hidden else discrepancies(self.meeting),
            "sending_form": DistributionDayForm(initial={"distributed_on": sending_day}, auto_id="packet_%s"),
        }

    def notice_card(self) -> Card:
        return Card(Step("開催通知", note=CLOSED)) if self.hidden else self.steps.notice_card()

    def packet_card(self) -> Card:
        return Card(Step("資料一式", note=CLOSED)) if self.hidden else self.steps.packet_card()

    def ward_form(self) -> WardSpeakersForm | None:
        if "name_ward_side" not in self.may or self.meeting.is_written:
            return None
        return WardSpeakersForm(meeting=self.meeting)

    def follow_ups(self) -> QuerySet[FollowUp]:
        """Return the open or answered follow-ups (要対応事項) of this and the body's earlier meetings.

        These have not been reported to the council yet. Those that the user may not view are left out.
        """
        rows = FollowUp.objects.filter(meeting__body=self.meeting.body_id, meeting__held_on__lte=self.meeting.held_on)
        rows = rows.filter(status__in=[FollowUpStatus.OPEN, FollowUpStatus.ANSWERED])
        return rules.permitted(rows, self.user, "view_followup").select_related("meeting__body")
