"""To-dos for writing, reviewing, publishing and correcting minutes."""

from collections.abc import Sequence
from dataclasses import replace

from django.db.models import Exists, IntegerField, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce

from councils.meetings.tasks import SecretariatTaskSource, active_assignments
from councils.minutes.changes import outdated_headings
from councils.minutes.services.minutes import PAPER_KIND
from councils.models import (
    Attendance,
    Meeting,
    MeetingStatus,
    Minutes,
    MinutesStatus,
    Outcome,
)
from councils.models.votes import NO_DECISION
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.models import Status as DispatchStatus
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import first_of

# The next step for each status of the minutes, as (verb, button, detail). The key "" means not started.
_NEXT = {
    "": ("会議要録を作成する", "作成", ""),
    MinutesStatus.DRAFT: ("会議要録を作成する", "作成", "発言を入力し、確認を依頼してください"),
    MinutesStatus.CHECKING: ("会議要録を確定する", "確定", "内容を確認し、確定してください"),
    MinutesStatus.SETTLED: ("会議要録を公開する", "公開", "公開してください"),
}


@register
class MinutesToWrite(SecretariatTaskSource):
    """To-dos for finished meetings whose minutes still need writing or publishing.

    The minutes of a non-public meeting are done once they are finalized.
    """

    code = "minutes"
    title = "会議要録"
    order = 52
    verb = "会議要録を作成する"
    button = "作成"
    actions = ("begin_minutes",)
    counted_in = "meeting_list"
    due = "held_on"
    related = ["body", "minutes"]
    page = "meeting_minutes"

    def rows(self) -> QuerySet:
        unsettled = Q(minutes=None) | Q(minutes__status=MinutesStatus.DRAFT)
        # After the approval request (決裁依頼), the Dispatch provides the to-do for the publication.
        asked = Dispatch.objects.filter(kind=PAPER_KIND, status=DispatchStatus.DRAFT).exclude(approval="", digest="")
        unpublished = Q(minutes__status=MinutesStatus.SETTLED, is_public=True) & ~Q(minutes__in=asked.values("row"))
        settled = Outcome.objects.filter(is_undone=False).exclude(result__in=NO_DECISION).values("item__meeting")
        is_void = Q(lacked_quorum=True, minutes=None) & ~Q(pk__in=settled)
        return Meeting.objects.filter(unsettled | unpublished, ~is_void, status=MeetingStatus.CLOSED)

    def task(self, row: Meeting) -> Task:
        minutes = getattr(row, "minutes", None)
        look = "scheduled" if minutes and minutes.status == MinutesStatus.SETTLED else "draft"
        state = look, minutes.status_words if minutes else "未作成"
        verb, button, detail = _NEXT[minutes.status if minutes else ""]
        return self.line(row, verb=verb, button=button, detail=detail, state=state, countdown=None)


@register
class MinutesToReview(MinutesToWrite):
    """To-dos for reviewing minutes, for the other secretariat staff or, failing that, the privacy office.

    The user who requested the review sees the to-do as pending, unless there is no other reviewer.
    """

    code = "minutes_to_review"
    priority = Priority.REVIEW
    is_personal = True

    def rows(self) -> QuerySet:
        return Meeting.objects.filter(minutes__status=MinutesStatus.CHECKING)

    def staff(self, roles: Sequence[Role] = (Role.SECRETARIAT,)) -> QuerySet:
        """Return the role assignments of the possible reviewers, excluding the user who requested the review."""
        sent = Minutes.history.filter(meeting=OuterRef(OuterRef("pk")), action="send_minutes").order_by("-history_id")
        sender = Coalesce(Subquery(sent.values("history_user_id")[:1]), 0, output_field=IntegerField())
        return active_assignments(self.day, roles).exclude(user=sender)

    def read(self, rows: QuerySet) -> QuerySet:
        able = self.staff([Role.SECRETARIAT, Role.OFFICE])
        return super().read(rows.annotate(is_with_reviewer=Exists(able) & ~Exists(able.filter(user=self.user))))

    def task(self, row: Meeting) -> Task:
        task = super().task(row)
        if getattr(row, "is_with_reviewer", False):
            return replace(task, detail="確認を依頼しています。", is_awaited=True)
        return task


@register
class MinutesToCorrect(TaskSource):
    """To-dos for published minutes whose header is outdated, because the meeting or attendance was edited later."""

    code = "minutes_to_correct"
    title = "会議の記録と異なる会議要録"
    order = 50
    verb = "公開した会議要録を訂正する"
    button = "訂正"
    assumed_days = 7
    actions = ("correct_minutes",)
    counted_in = "meeting_list"
    form = "correct_minutes"
    is_computed = True
    detail = "公開した後に、日時、場所または出席者が変わりました。"
    case_field = "meeting"
    is_personal = False

    def rows(self) -> QuerySet:
        publications = Minutes.history.filter(id=OuterRef("pk"), action__in=["publish_minutes", "republish_minutes"])
        last = Subquery(publications.order_by("-history_id").values("history_date")[:1])
        since = {"history_date__gt": OuterRef("published_at")}
        meeting = Exists(Meeting.history.filter(id=OuterRef("meeting"), **since))
        attendance = Exists(Attendance.history.filter(meeting=OuterRef("meeting"), **since))
        return Minutes.objects.annotate(published_at=last).filter(meeting | attendance, status=MinutesStatus.PUBLISHED)

    def read(self, rows: QuerySet) -> list[Minutes]:
        return [row for row in rows.filter(meeting__is_public=True) if outdated_headings(row)]

    def arrival(self, model: type[TrackedModel]) -> Coalesce:
        is_later = Q(history_date__gt=OuterRef("published_at"))
        meeting = Meeting.history.filter(is_later, id=OuterRef("meeting"))
        attendance = Attendance.history.filter(is_later, meeting=OuterRef("meeting"))
        return Coalesce(first_of(meeting), first_of(attendance))
