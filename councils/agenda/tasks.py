"""Home page tasks for things that await a place on an agenda, or the office's review that precedes it."""

from dataclasses import replace
from datetime import date, datetime
from functools import cached_property
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Case, Exists, Max, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Least, TruncDate
from django.urls import reverse

from councils.agenda import matters
from councils.agenda.candidates import candidates
from councils.agenda.services.carry_overs import unfinished_items, waiting_items
from councils.meetings import deadlines
from councils.meetings.pending_items import carried_key, proposal_key
from councils.meetings.tasks import SecretariatTaskSource
from councils.models import (
    AgendaItem,
    BlockKind,
    BodyKind,
    Meeting,
)
from councils.papers import readiness
from nerima_core.common.countdown import Countdown
from nerima_core.web.tasks import Priority, Task, register
from nerima_core.web.tasks.start_dates import first_written, last_written, local_day
from registry.records.models import Proposal
from registry.records.proposals.tasks import Proposals, proposal_list_url
from registry.records.sheets.kinds import KINDS
from registry.records.states import Route, Status

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations


class _Arrival(TypedDict):
    arose_at: datetime | None


class _Deadline(TypedDict):
    papers_due_on: date | None


@register
class Candidates(SecretariatTaskSource, Proposals):
    """A task source for accepted proposals that wait for a place on an agenda, including deferred ones."""

    code = "candidates"
    title = "付議待ちの案件"
    order = 51
    verb = "案件を次第に追加する"
    button = "次第に追加"
    actions = ("decide_proposal",)
    counted_in = "meeting_list"
    queryset = candidates(BlockKind.CONSULTATION) | candidates(BlockKind.REPORT)
    arose = first_written(Proposal, "status")

    @cached_property
    def consultations(self) -> set[int]:
        return set(candidates(BlockKind.CONSULTATION).values_list("pk", flat=True))

    def task(self, row: WithAnnotations[Proposal, _Arrival]) -> Task:
        if not self.may(["choose_meeting"]):
            return self.line(row, verb="審議会の結果を登録する", button="登録")  # meetings are managed elsewhere
        task = self.line(row, step_url=reverse("choose_meeting", args=[row.pk]))
        meetings = self.meetings_ahead()
        if not meetings:
            return task
        since = local_day(row.arose_at) or self.day
        deadline = deadlines.proposal_deadline(meetings, since, is_consultation=row.pk in self.consultations)
        return self.due_with_papers(task, deadline, proposal_key(row.pk))


@register
class CarriedItems(SecretariatTaskSource):
    """A task source for manually entered agenda items that were deferred, or whose meeting was cancelled."""

    code = "carried_items"
    title = "持越しの議題"
    order = 51
    verb = "持越しの議題を次第に追加する"
    button = "追加"
    actions = ("create_meeting",)
    counted_in = "meeting_list"
    related = ["meeting"]

    def probe(self) -> QuerySet:
        return unfinished_items().filter(meeting__held_on__gte=self.day - matters.SUGGESTED_FOR)

    def rows(self) -> QuerySet:
        return waiting_items(self.day)

    def read(self, rows: QuerySet) -> QuerySet:
        ahead = Meeting.objects.filter(body=OuterRef("meeting__body"), status__in=readiness.UNDER_WAY)
        ahead = ahead.exclude(pk=OuterRef("meeting")).order_by("held_on", "pk")
        day = OuterRef("meeting__held_on")
        later = ahead.filter(Q(held_on__gt=day) | Q(held_on=day, pk__gt=OuterRef("meeting")))
        # As in `carried_over`, only an item of a cancelled meeting can move to an earlier meeting. One that is
        # past, and merely not recorded yet, cannot take it up.
        open_to_it = ahead.filter(Q(held_on__gte=day) | Q(held_on__gte=self.day))
        first = Case(
            When(is_removed=True, then=Subquery(open_to_it.values("pk")[:1])), default=Subquery(later.values("pk")[:1])
        )
        return super().read(rows.annotate(next_meeting=first))

    def task(self, row: AgendaItem) -> Task:
        task = Task(row.title, row.meeting.get_absolute_url(), state=("waiting", "持越し"), since=row.meeting.held_on)
        if key := getattr(row, "next_meeting", None):
            meetings = [meeting for meeting in self.meetings_ahead() if meeting.pk == key]
            since = date.min if row.is_removed else row.meeting.held_on
            return self.due_with_papers(task, deadlines.agenda_deadline(meetings, since), carried_key(row.pk))
        return replace(task, verb="つぎの会議を登録する", button="登録", step_url=reverse("create_meeting"))


@register
class PapersToReport(SecretariatTaskSource):
    """Supplies home page tasks for matters still to be reported to the council, once a meeting is planned.

    It lists documents that were deferred or issued since the last meeting, and proposals cancelled after the council
    heard them. The agenda page suggests older documents too.
    """

    code = "papers_to_report"
    title = "審議会に未報告の書類"
    order = 51
    verb = "報告を会議の次第に追加する"
    button = "追加"
    actions = ("add_agenda_item",)
    counted_in = "meeting_list"
    is_computed = True
    queryset = Meeting.objects.filter(status__in=matters.AHEAD, body__kind=BodyKind.COUNCIL)

    def read(self, rows: QuerySet) -> list[matters.Matter]:
        last = Meeting.objects.held().filter(body__kind=BodyKind.COUNCIL).aggregate(day=Max("held_on"))["day"]
        return [matter for matter in matters.pending_matters(self.day) if matter.is_task(last or date.min)]

    def task(self, row: matters.Matter) -> Task:
        url = reverse("bring_matter", query={"matter": row.key})
        task = Task(str(row), url, state=("waiting", "未報告"), since=row.since)
        meetings = [meeting for meeting in self.meetings_ahead() if meeting.body.kind == BodyKind.COUNCIL]
        return self.due_with_papers(task, deadlines.agenda_deadline(meetings, row.since), row.key)


@register
class ProposalsToAccept(Proposals):
    """A task source for submitted proposals that the office must review.

    Each is due at the first meeting paper deadline after its arrival, except a notification (届出), which goes to no
    meeting.
    """

    code = "to_accept"
    title = "審査待ちの案件"
    order = 64
    priority = Priority.REVIEW
    verb = "案件を審査する"
    button = "審査"
    form = "accept_proposal"
    assumed_days = 14
    actions = ("accept_proposal",)
    list_url = proposal_list_url(Status.SUBMITTED)
    can_return = True

    def read(self, rows: QuerySet) -> QuerySet:
        rows = rows.annotate(arrived_on=Least(TruncDate(last_written(Proposal)), Value(self.day)))
        meetings = Meeting.objects.filter(status__in=readiness.UNDER_WAY, papers_due_on__gte=OuterRef("arrived_on"))
        first = meetings.order_by("papers_due_on").values("papers_due_on")[:1]
        goes_to_meeting = Q()
        for kind in KINDS.values():
            sheets = kind.model.objects.filter(proposal=OuterRef("pk"), status=Status.SUBMITTED)
            goes_to_meeting |= Q(Exists(sheets.exclude(route=Route.NOTIFICATION)))
        return super().read(rows.annotate(papers_due_on=Case(When(goes_to_meeting, then=Subquery(first)))))

    def task(self, row: WithAnnotations[Proposal, _Deadline]) -> Task:
        if (due := row.papers_due_on) is None:
            return self.line(row)
        detail = f"{row.department.full_name}　会議資料の期限まで"
        return self.line(row, detail=detail, day=due, countdown=Countdown.to(due, self.day))
