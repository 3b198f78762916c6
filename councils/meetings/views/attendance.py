"""出欠: the roster, which opens above the meeting's present view, and who led the meeting."""

from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.decorators import method_decorator

from councils.meetings.chairs import chair_context
from councils.meetings.forms.meetings import AttendanceForm, ChairForm
from councils.meetings.forms.replies import RepliesForm
from councils.meetings.quorum import moments, quorum_shown
from councils.meetings.services import attendance as services
from councils.meetings.services.meetings import can_open_on
from councils.meetings.services.replies import record_replies
from councils.meetings.views.stages import current_tab_page
from councils.meetings.views.steps import (
    MeetingActionView,
    MeetingFormView,
    MeetingPartMixin,
    find_meeting,
)
from councils.models import Attendance, Chairing, Meeting
from nerima_core.common.request_cache import with_request_cache
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.service_views import ActionView

SECTION = "meeting_attendance"


@with_request_cache
def meeting_attendance(request: SignedInRequest, pk: int) -> HttpResponse:
    meeting = find_meeting(request, SECTION, pk)
    if meeting.is_written:
        return current_tab_page(request, meeting, _replies(meeting, RepliesForm(meeting=meeting)))
    return current_tab_page(request, meeting, _roster(meeting, AttendanceForm(attendances=_attendances(meeting))))


class RosterFormView(MeetingFormView):
    """A refused roster stays in its place in the meeting's page."""

    request: SignedInRequest
    section = SECTION

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        response = current_tab_page(self.request, self.object, context)
        if self.request.method == "POST":
            response.status_code = HTTPStatus.UNPROCESSABLE_ENTITY
        return response


class CallMembersView(MeetingActionView):
    section = SECTION
    service = services.call_members

    def succeed(self, result: Any) -> HttpResponse:
        if result:
            messages.success(self.request, f"名簿から{len(result)}人を読み込みました。")
        elif self.object.attendances.exists():
            messages.success(self.request, "開催日の委員は、すべて読込み済みです。")
        else:
            messages.warning(self.request, "この日に委嘱されている委員がいません。「委員」で、委嘱を登録してください。")
        return super().succeed(result)


class RecordAllPresentView(MeetingActionView):
    """全員出席, from the roster or from the board of the day."""

    service = services.record_all_present

    def get_back_url(self) -> str:
        return reverse("run_meeting" if self.request.POST.get("then") == "board" else SECTION, args=[self.object.pk])

    def get_success_message(self, result: Any) -> str:
        return all_present_message(result)


def all_present_message(rows: list[Attendance]) -> str:
    """What 全員出席 recorded, with the exceptions by name."""
    absent, late = ("、".join(str(row) for row in rows if row.came is came) for came in (False, None))
    return "".join(
        [
            f"{sum(bool(row.came) for row in rows)}人を出席としました。",
            f"欠席と回答した{absent}は、欠席としました。" if absent else "",
            f"遅れて出席と回答した{late}は、到着後に記録してください。" if late else "",
        ]
    )


class RecordPresenceView(RosterFormView):
    """出欠の記入, for the whole roster at once."""

    form_class = AttendanceForm
    service = services.record_presences
    success_message = "出欠を保存しました（変更した委員 {result}人）。"

    def get_next_url(self, result: Any) -> Any:
        return self.object

    def form_options(self) -> dict[str, Any]:
        return {"attendances": _attendances(self.object)}

    def perform(self, form: Any) -> Any:
        try:
            return super().perform(form)
        except services.StaleAttendance as stale:
            form.compare_with(stale.rows)
            raise

    def page_context(self, form: Any) -> dict[str, Any]:
        return _roster(self.object, form)


@method_decorator(with_request_cache, name="get")
class RecordRepliesView(RosterFormView):
    """書面の回答, for the whole roster at once."""

    form_class = RepliesForm
    form_takes = {"meeting": "object"}
    service = record_replies
    success_message = "書面の回答を保存しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        return _replies(self.object, form)


def _replies(meeting: Meeting, form: RepliesForm) -> dict[str, Any]:
    return {
        "roster_template": "councils/meeting/_replies.html",
        "form": form,
        "quorum_words": quorum_shown(meeting)[1],
        "counted": meeting.attendances.replied().count(),
    }


class TakeChairView(MeetingFormView):
    form_class = ChairForm
    form_takes = {"meeting": "object"}
    service = services.take_chair
    heading = "議長の登録"
    submit_label = "登録"
    explanation = "会長（不在の場合は副会長）が議長となるときは、登録は不要です。"
    section = SECTION


class RemoveChairingView(MeetingPartMixin, ActionView):
    section = SECTION
    queryset = Chairing.objects.filter(is_removed=False)
    service = services.remove_chairing


def _attendances(meeting: Meeting) -> list[Attendance]:
    rows = meeting.attendances.select_related("appointment__member").prefetch_related("presences")
    return list(rows)


def _roster(meeting: Meeting, form: AttendanceForm) -> dict[str, Any]:
    needed, quorum_words = quorum_shown(meeting)
    seated = set(meeting.attendances.seated().values_list("pk", flat=True))
    return {
        "roster_template": "councils/meeting/_roster.html",
        "form": form,
        "can_call_all": can_open_on(meeting, timezone.localdate())
        and all(row.came is None for row in form.attendances),
        "quorum_words": quorum_words,
        "unseated": {row.pk for row in form.attendances} - seated,
        "moments": [(at, present, needed is None or present >= needed) for at, present in moments(meeting)],
        **chair_context(meeting),
    }
