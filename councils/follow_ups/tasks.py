"""Home page tasks for answering a council follow-up (要対応事項) and reporting the answer."""

from typing import TYPE_CHECKING, TypedDict

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse_lazy

from councils.agenda import matters
from councils.meetings import deadlines
from councils.meetings.tasks import SecretariatTaskSource
from councils.models import (
    FollowUp,
    FollowUpStatus,
    Meeting,
)
from nerima_core.organization.charge_holders import SECTION_STAFF
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar, Task, TaskSource, register

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations


class _LaterMeeting(TypedDict):
    has_meeting: bool
    is_listed: bool


@register
class FollowUps(TaskSource):
    """Tasks to answer the council's open questions and comments (要対応事項) to the user's department.

    The secretariat answers those that name no department.
    """

    code = "follow_ups"
    title = "審議会の要対応事項"
    order = 53
    verb = "審議会で出た意見や質問に回答する"
    button = "回答"
    form = "answer_followup"
    actions = ("answer_followup",)
    roles = [*SECTION_STAFF, Role.SECRETARIAT]
    counted_in = "followup_list"
    name = "{row.task}"
    detail = "{row.meeting}で提起"
    due = "due_on"
    related = ["department__parent", "meeting__body"]
    list_url = reverse_lazy("followup_list")
    calendar = Calendar("follow_ups", "要対応事項", 60, actions=("view_followup",))
    queryset = FollowUp.objects.filter(status=FollowUpStatus.OPEN)
    staff_roles = [Role.CLERK, Role.SECRETARIAT]
    is_personal = False

    def own_rows(self) -> QuerySet:
        own = FollowUp.owned_by(self.user.department_ids_today)
        return super().own_rows().filter(own | Q(department=None) if Role.SECRETARIAT in self.user.roles_today else own)


@register
class WatchedFollowUps(TaskSource):
    code = "watched_follow_ups"
    title = "所管課の回答待ちの要対応事項"
    order = 54
    late_verb = "要対応事項の回答を督促する"
    late_button = "状況を確認"
    actions = ("edit_followup",)
    roles = [Role.SECRETARIAT]
    counted_in = None
    name = "{row.task}"
    detail = "{row.department.name}"
    due = "due_on"
    related = ["department"]
    queryset = FollowUp.objects.filter(status=FollowUpStatus.OPEN, department__isnull=False)
    is_personal = False

    def own_rows(self) -> QuerySet:
        return super().own_rows().exclude(FollowUp.owned_by(self.user.department_ids_today))


@register
class FollowUpsToReport(SecretariatTaskSource):
    """Tasks to report back to the council the answers to its questions and comments (要対応事項).

    A task is shown as waiting while there is no later meeting, or while the answer is on an agenda.
    """

    code = "follow_ups_to_report"
    title = "審議会に未報告の要対応事項"
    order = 55
    verb = "回答を審議会に報告する"
    button = "報告"
    form = "report_followup"
    actions = ("report_followup",)
    counted_in = "followup_list"
    name = "{row.task}"
    queryset = FollowUp.objects.filter(status=FollowUpStatus.ANSWERED)
    arose = "answered_on"
    related = ["meeting"]

    def read(self, rows: QuerySet) -> QuerySet:
        later = Meeting.objects.standing().filter(
            body=OuterRef("meeting__body"),
            held_on__gt=OuterRef("meeting__held_on"),
            held_on__gte=OuterRef("answered_on"),
        )
        listed = matters.open_items(matters.FollowUpAnswer.code, OuterRef("pk"))
        return super().read(rows.annotate(has_meeting=Exists(later), is_listed=Exists(listed)))

    def task(self, row: WithAnnotations[FollowUp, _LaterMeeting]) -> Task:
        if not row.has_meeting or row.answered_on is None:
            return self.line(row, detail="つぎの会議を待っています。", is_awaited=True)
        if row.is_listed:
            return self.line(row, detail="会議の次第にあります。", is_awaited=True)
        meetings = [
            meeting
            for meeting in self.meetings_ahead()
            if meeting.body_id == row.meeting.body_id
            and meeting.held_on > row.meeting.held_on
            and meeting.held_on >= row.answered_on
        ]
        if not meetings:
            return self.line(row)  # the later meeting is over, so only the report can be entered
        task = self.line(row, verb="回答を会議の次第に追加する", button="追加")
        deadline = deadlines.agenda_deadline(meetings, row.answered_on)
        return self.due_with_papers(task, deadline, matters.FollowUpAnswer(row).key)
