"""What the council's forms and buttons share: the meeting, and the part of it that one came from."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property

from councils.meetings.convocation_changes import has_new_member
from councils.meetings.sections import meeting_frame
from councils.models import Meeting
from nerima_core.organization import rules
from nerima_core.web.service_views import ActionView, ServiceFormView, ServiceView

_MEETINGS = (
    Meeting.objects.with_notice_status()
    .select_related("body", "term", "announcement")
    .annotate(has_new_member=has_new_member())
)


def find_meeting(request: HttpRequest, action: str, pk: int) -> Meeting:
    """The meeting that the person may do `action` on, else 404 or 403."""
    return rules.find(_MEETINGS, request.user, action, pk=pk)


class MeetingMixin(ServiceView):
    """About a meeting, or a row that has one; `section` is the page of the meeting that one goes back to."""

    queryset: QuerySet = _MEETINGS
    section = "view_meeting"

    @cached_property
    def meeting(self) -> Meeting:
        return self.object if isinstance(self.object, Meeting) else self.object.meeting

    def get_back_url(self) -> str:
        return reverse(self.section, args=[self.meeting.pk])


class MeetingPartMixin(MeetingMixin):
    """About a row without permissions of its own: the table is asked about its meeting."""

    def get_object(self) -> Any:
        row = get_object_or_404(self.queryset, pk=self.kwargs["pk"])
        self.meeting = find_meeting(self.request, self.url_name, row.meeting_id)
        return row


class StepView(ServiceFormView):
    """A form of the council's pages, whose message names no day."""

    success_message = "保存しました（{view.title}）。"


class MeetingFormView(MeetingMixin, StepView):
    """A form that one of the meeting's views opens."""

    template_name = "councils/step_form.html"

    def get_breadcrumbs(self) -> list[str]:
        return ["審議会の会議", reverse("meeting_list"), str(self.meeting), self.get_back_url()]

    def page_context(self, form: Any) -> dict[str, Any]:
        return meeting_frame(self.meeting, self.user, self.section)


class MeetingActionView(MeetingMixin, ActionView):
    """A button on a page of a meeting."""
