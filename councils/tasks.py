"""What waits of the 審議会."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from typing import Any

from django.db.models import Case, Count, Exists, F, IntegerField, Max, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce, Greatest, Least, TruncDate
from django.urls import reverse, reverse_lazy

from common.countdown import Countdown
from councils.agenda import matters
from councils.agenda.candidates import candidates
from councils.agenda.changes import agenda_changes
from councils.agenda.services.carry_overs import unfinished, waiting_items
from councils.letters import queries as letters
from councils.letters.obstacles import OFF_THE_AGENDA
from councils.letters.obstacles import OUTDATED as LETTER_OUTDATED
from councils.meetings import deadlines
from councils.meetings.deadlines import AgendaDeadline
from councils.meetings.discrepancies import discrepancies
from councils.meetings.notices import agenda_difference
from councils.meetings.services.convening import PAPER_KIND as NOTICE_KIND
from councils.meetings.waiting import carried_key, proposal_key
from councils.minutes.changes import outdated_headings
from councils.minutes.services.minutes import PAPER_KIND
from councils.models import (
    AgendaItem,
    Amendment,
    Attendance,
    BlockKind,
    BodyKind,
    Consultation,
    CouncilLetter,
    Distribution,
    FollowUp,
    FollowUpStatus,
    Meeting,
    MeetingStatus,
    Minutes,
    MinutesStatus,
    Outcome,
    Term,
)
from councils.models.votes import NO_DECISION
from councils.papers import readiness
from councils.papers.counts import items_without_paper
from councils.papers.packet_contents import OUTDATED, is_outdated
from dispatches.models import Dispatch
from dispatches.models import Status as DispatchStatus
from history.models import TrackedModel
from organization.charge_holders import SECTION_STAFF
from organization.models import Assignment, Role
from organization.models.users import in_service
from records.models import Proposal
from records.sheets.kinds import KINDS
from records.sheets.regimes import CRITERIA_CLOSED
from records.states import Route, Status
from records.tasks import Proposals, proposals_in
from web.tasks import Calendar, Due, Priority, Task, TaskSource, register
from web.tasks.arrivals import first_of, first_written, last_of, last_written, local_day

_QUARTER = timedelta(days=90)
_PREPARATION = timedelta(days=14)  # of a meeting without a 資料の期限
# What comes next for the minutes in each state, as verb, button and detail; "": they were not begun.
_NEXT = {
    "": ("会議要録を作成する", "作成", ""),
    MinutesStatus.DRAFT: ("会議要録を作成する", "作成", "発言を入力し、確認を依頼してください"),
    MinutesStatus.CHECKING: ("会議要録を確定する", "確定", "内容を確認し、確定してください"),
    MinutesStatus.SETTLED: ("会議要録を公開する", "公開", "公開してください"),
}


def _keepers(day: date, roles: Sequence[Role] = (Role.SECRETARIAT,)) -> QuerySet:
    return Assignment.objects.as_of(day).filter(in_service("user__"), role__in=roles)


class Secretariats(TaskSource):
    """The office only helps out, but has these while the secretariat has no account."""

    roles: Collection[str] = [Role.SECRETARIAT, Role.OFFICE]

    def own_rows(self) -> QuerySet:
        rows = super().own_rows()
        return rows if Role.SECRETARIAT in self.user.roles_today else rows.filter(~Exists(self.staff()))

    def staff(self) -> QuerySet:
        """The assignments of those who could take a row's next step."""
        return _keepers(self.day)

    def meetings_ahead(self) -> list[Meeting]:
        return self.shared("councils.meetings_ahead", lambda: list(deadlines.meetings_ahead()))

    def due_with_papers(self, task: Task, deadline: AgendaDeadline | None, key: str) -> Task:
        """Lead the task of a waiting matter to its meeting, and make it due on that meeting's 資料の期限."""
        if deadline is None:
            return task
        task = replace(task, step_url=deadline.url(key))
        if deadline.day is None:
            return task
        detail = f"{task.detail}　{deadline.meeting}の資料の期限".strip()
        return replace(task, detail=detail, day=deadline.day, countdown=Countdown.to(deadline.day, self.day))


@register
class MeetingsAhead(Secretariats):
    """Also those that should have been opened, closed or cancelled."""

    code, title, order = "meetings", "開催予定の会議", 50
    verb, button = "会議を準備する", "準備"
    actions, counted_in = ("arrange_agenda",), "meeting_list"
    due = "held_on"
    calendar = Calendar("meetings", "会議", 40, actions=("view_meeting",))
    related = ["body", "convocation"]
    queryset = Meeting.objects.filter(status__in=[MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN])
    has_further_steps = True

    def read(self, rows: QuerySet) -> QuerySet:
        kept, is_asked = Q(items__is_removed=False), Q(items__block__kind=BlockKind.CONSULTATION)
        packets = Distribution.objects.filter(meeting=OuterRef("pk"), paper=None)
        counted = rows.annotate(
            reply_by=F("convocation__reply_by"),
            changed_at=last_written(Meeting),
            has_packet=Exists(packets),
            packet_sent_on=Subquery(packets.values("distributed_on")[:1]),
            asked=Count("items", filter=kept & is_asked),
            told=Count("items", filter=kept & ~is_asked),
            bare=items_without_paper(),
        )
        return super().read(counted)

    def task(self, row: Any) -> Task:
        missing = f"　資料のない議題 {row.bare}件" if row.bare else ""
        late = "　開催日を過ぎています" if row.held_on < self.day else ""
        detail = f"諮問 {row.asked}件　報告 {row.told}件{missing}{late}"
        is_due = row.status == MeetingStatus.OPEN or row.held_on <= self.day
        step = {}
        if is_due:
            step = {"verb": "会議の結果を記録する", "button": "記録", "step_url": reverse("run_meeting", args=[row.pk])}
            if row.held_on == self.day and row.status != MeetingStatus.OPEN and not row.is_written:
                step |= {"verb": "会議を開会する", "button": "開会"}
        elif reissue := self._reissue_task(row):
            return reissue
        elif row.has_packet and is_outdated(row.distributions.filter(paper=None).first()):
            detail, step = OUTDATED, {"verb": "資料一式を再作成する", "button": "再作成"}
        elif row.has_packet and row.packet_sent_on is None:
            step = {"verb": "資料一式を送付する", "button": "送付"}
        elif row.has_packet and self._has_sent_all(row):
            task = self.line(row, verb="会議の開催を待つ", detail=detail, is_awaited=True)
            return replace(task, countdown=Countdown((row.held_on - self.day).days))
        begins_on = self.day if step else row.papers_due_on or row.held_on - _PREPARATION
        # A meeting is held on its day, also on a closed one.
        countdown = Countdown((row.held_on - self.day).days)
        return self.line(row, detail=detail, countdown=countdown, begins_on=begins_on, **step)

    def _reissue_task(self, row: Any) -> Task | None:
        """Owed at once, since the members still go by the old notice. From the 決裁依頼 on, its dispatch has it."""
        moved = next(readiness.moved_since(row), None)
        if moved is None or Dispatch.objects.of(NOTICE_KIND, row.pk).submitted().exists():
            return None
        task = self.line(row, verb="開催通知を再発出する", button="再発出", detail=moved.words, countdown=None)
        return replace(task, target=local_day(row.changed_at))

    def _has_sent_all(self, meeting: Meeting) -> bool:
        if not Dispatch.objects.of(NOTICE_KIND, meeting.pk).filter(status=DispatchStatus.SENT).exists():
            return False
        items = meeting.items.filter(is_removed=False, block__kind=BlockKind.CONSULTATION)
        unwritten = items.exclude(consultation__in=CouncilLetter.objects.in_force().values("consultation"))
        if any(
            item.consultation is None or letters.has_letters(item) for item in unwritten.select_related("consultation")
        ):
            return False
        return not agenda_difference(meeting) and not agenda_changes(meeting)

    def cancelled_items(self) -> QuerySet:
        cancelled = Meeting.objects.filter(status=MeetingStatus.CANCELLED, held_on__gte=self.day)
        return self.read(self.permitted(cancelled, ("view_meeting",)))

    def dates(self, row: Any) -> Iterator[Due]:
        """Never late here: whether papers or answers are still missing, the meeting's own page says."""
        yield from self.entry(row, is_event=True, starts_at=row.starts_at, ends_at=row.ends_at, place=row.place)
        days = {
            "資料の提出期限": row.papers_due_on,
            "出欠の回答期限": row.reply_by,
            "書面の回答期限": row.replies_due_on,
        }
        for words, day in days.items():
            yield from self.entry(row, day=day, title=f"{words}：{row}", is_event=True, part=words)


@register
class Candidates(Secretariats, Proposals):
    """Accepted proposals that are on no agenda yet."""

    code, title, order = "candidates", "付議待ちの案件", 51
    verb = "案件を次第に追加する"
    button = "次第に追加"
    actions, counted_in = ("decide_proposal",), "meeting_list"
    queryset = candidates(BlockKind.CONSULTATION) | candidates(BlockKind.REPORT)
    arose = first_written(Proposal, "status")

    @cached_property
    def consultations(self) -> set[int]:
        return set(candidates(BlockKind.CONSULTATION).values_list("pk", flat=True))

    def task(self, row: Any) -> Task:
        if not self.may(["choose_meeting"]):
            return self.line(row, verb="審議会の結果を登録する", button="登録")  # the meetings are kept elsewhere
        task = self.line(row, step_url=reverse("choose_meeting", args=[row.pk]))
        meetings = self.meetings_ahead()
        if not meetings:
            return task
        since = local_day(row.arose_at) or self.day
        deadline = deadlines.proposal_deadline(meetings, since, is_consultation=row.pk in self.consultations)
        return self.due_with_papers(task, deadline, proposal_key(row.pk))


@register
class CarriedItems(Secretariats):
    """Typed items that were put off, or whose meeting was cancelled."""

    code, title, order = "carried_items", "持越しの議題", 51
    verb, button = "持越しの議題を次第に追加する", "追加"
    actions, counted_in, related = ("create_meeting",), "meeting_list", ["meeting"]

    def probe(self) -> QuerySet:
        return unfinished().filter(meeting__held_on__gte=self.day - matters.OFFERED)

    def rows(self) -> QuerySet:
        return waiting_items(self.day)

    def read(self, rows: QuerySet) -> QuerySet:
        ahead = Meeting.objects.filter(body=OuterRef("meeting__body"), status__in=readiness.UNDER_WAY)
        ahead = ahead.exclude(pk=OuterRef("meeting")).order_by("held_on", "pk")
        day = OuterRef("meeting__held_on")
        later = ahead.filter(Q(held_on__gt=day) | Q(held_on=day, pk__gt=OuterRef("meeting")))
        # As in `carried_over`, only the item of a cancelled meeting can go to an earlier one.
        first = Case(
            When(is_removed=True, then=Subquery(ahead.values("pk")[:1])), default=Subquery(later.values("pk")[:1])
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
class PapersToReport(Secretariats):
    """Those put off or issued since the council last met, once a meeting is ahead. The agenda offers older ones too."""

    code, title, order = "papers_to_report", "審議会に未報告の書類", 51
    verb, button = "報告を会議の次第に追加する", "追加"
    actions, counted_in, is_computed = ("add_agenda_item",), "meeting_list", True
    queryset = Meeting.objects.filter(status__in=matters.AHEAD, body__kind=BodyKind.COUNCIL)

    def read(self, rows: QuerySet) -> list[matters.Matter]:
        last = Meeting.objects.held().filter(body__kind=BodyKind.COUNCIL).aggregate(day=Max("held_on"))["day"]
        return [matter for matter in matters.waiting(self.day) if matter.is_task(last or date.min)]

    def task(self, row: matters.Matter) -> Task:
        url = reverse("bring_matter", query={"matter": row.key})
        task = Task(str(row), url, state=("waiting", "未報告"), since=row.since)
        meetings = [meeting for meeting in self.meetings_ahead() if meeting.body.kind == BodyKind.COUNCIL]
        return self.due_with_papers(task, deadlines.agenda_deadline(meetings, row.since), row.key)


@register
class OpinionsToDraft(Secretariats):
    code = "opinions_to_draft"
    title = "未作成の答申書"
    order = 52
    verb = "答申書を作成する"
    button = "作成"
    actions = ("draft_opinion",)
    counted_in = "meeting_list"
    assumed_days = 14
    related = ["item__consultation", "item__meeting"]

    def probe(self) -> QuerySet:
        return Outcome.objects.filter(expects_opinion=True)

    def rows(self) -> QuerySet:
        return letters.owed_opinions()

    def task(self, row: Outcome) -> Task:
        return Task(
            f"{row.item.consultation}の答申書",
            row.item.meeting.get_absolute_url(),
            detail=row.item.title,
            state=("waiting", "未作成"),
            since=row.decided_on,
            step_url=reverse("meeting_results", args=[row.item.meeting_id]),
        )


class CouncilLetters(Secretariats):
    order = 52
    counted_in = "meeting_list"
    assumed_days = 7
    detail = "{row.title}"

    def probe(self) -> QuerySet:
        return CouncilLetter.objects.all()


@register
class LetterDrafts(CouncilLetters):
    """From the 決裁依頼 on, a draft is the task of its dispatch."""

    code = "council_letter_drafts"
    title = "諮問書・答申書の下書き"
    button = "確認"
    actions = ("issue_council_letter",)
    announces_arrival = False

    def rows(self) -> QuerySet:
        drafts = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=DispatchStatus.DRAFT)
        return CouncilLetter.objects.filter(pk__in=drafts.filter(approval="", digest="").values("row"))

    def task(self, row: CouncilLetter) -> Task:
        if row.is_opinion and row.confirmed_on is None:
            return self.line(row, verb="答申書の会長の確認を受ける")
        return self.line(row, verb=f"{row.get_kind_display()}を発出する")


@register
class LettersToCorrect(CouncilLetters):
    code = "council_letters_to_correct"
    title = "会議の記録と異なる諮問書・答申書"
    verb = "発出した書類を訂正する"
    button = "確認"
    actions = ("draft_opinion",)
    detail = LETTER_OUTDATED
    arose = Greatest(
        last_written(CouncilLetter),
        last_of(Consultation.history.filter(id=OuterRef("consultation"))),
        Coalesce(last_of(Outcome.history.filter(item=OuterRef("item"))), last_written(CouncilLetter)),
        Coalesce(last_of(AgendaItem.history.filter(id=OuterRef("item"), is_removed=True)), last_written(CouncilLetter)),
    )

    def rows(self) -> QuerySet:
        drafts = CouncilLetter.objects.filter(status=DispatchStatus.DRAFT)
        return letters.outdated().filter(
            ~Exists(drafts.filter(consultation=OuterRef("consultation"), kind=OuterRef("kind")))
        )

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.annotate(is_off_the_agenda=letters.is_off_the_agenda()))

    def task(self, row: CouncilLetter) -> Task:
        if getattr(row, "is_off_the_agenda", False):
            return self.line(row, verb="次第にない諮問を確認する", detail=OFF_THE_AGENDA)
        return super().task(row)


@register
class OpinionsToPublish(CouncilLetters):
    code = "opinions_to_publish"
    title = "未公開の答申書"
    verb = "答申書を公開する"
    button = "公開"
    form = "publish_opinion"
    actions = ("publish_opinion",)
    can_return = True  # it arrives with its issue, not with its draft

    def rows(self) -> QuerySet:
        return letters.to_publish()


@register
class MinutesToWrite(Secretariats):
    """Meetings that are over and whose minutes are not out; those of a closed session are done once settled."""

    code, title, order = "minutes", "会議要録", 52
    verb = "会議要録を作成する"
    button = "作成"
    actions, counted_in = ("begin_minutes",), "meeting_list"
    due = "held_on"
    related, page = ["body", "minutes"], "meeting_minutes"

    def rows(self) -> QuerySet:
        unsettled = Q(minutes=None) | Q(minutes__status=MinutesStatus.DRAFT)
        # From the 決裁依頼 on, the publication is the task of its dispatch.
        asked = Dispatch.objects.filter(kind=PAPER_KIND, status=DispatchStatus.DRAFT).exclude(approval="", digest="")
        unpublished = Q(minutes__status=MinutesStatus.SETTLED, is_public=True) & ~Q(minutes__in=asked.values("row"))
        settled = Outcome.objects.filter(is_undone=False).exclude(result__in=NO_DECISION).values("item__meeting")
        is_void = Q(lacked_quorum=True, minutes=None) & ~Q(pk__in=settled)
        return Meeting.objects.filter(unsettled | unpublished, ~is_void, status=MeetingStatus.CLOSED)

    def task(self, row: Any) -> Task:
        minutes = getattr(row, "minutes", None)
        look = "scheduled" if minutes and minutes.status == MinutesStatus.SETTLED else "draft"
        state = look, minutes.status_words if minutes else "未作成"
        verb, button, detail = _NEXT[minutes.status if minutes else ""]
        return self.line(row, verb=verb, button=button, detail=detail, state=state, countdown=None)


@register
class MinutesToReview(MinutesToWrite):
    """The task of the rest of the secretariat, else of the office. Whoever asked waits, unless there is nobody else."""

    code = "minutes_to_review"
    priority = Priority.REVIEW

    def rows(self) -> QuerySet:
        return Meeting.objects.filter(minutes__status=MinutesStatus.CHECKING)

    def staff(self, roles: Sequence[Role] = (Role.SECRETARIAT,)) -> QuerySet:
        """Not whoever asked for the review."""
        sent = Minutes.history.filter(meeting=OuterRef(OuterRef("pk")), action="send_minutes").order_by("-history_id")
        sender = Coalesce(Subquery(sent.values("history_user_id")[:1]), 0, output_field=IntegerField())
        return _keepers(self.day, roles).exclude(user=sender)

    def read(self, rows: QuerySet) -> QuerySet:
        able = self.staff([Role.SECRETARIAT, Role.OFFICE])
        return super().read(rows.annotate(is_with_reviewer=Exists(able) & ~Exists(able.filter(user=self.user))))

    def task(self, row: Any) -> Task:
        task = super().task(row)
        return replace(task, detail="確認を依頼しています。", is_awaited=True) if row.is_with_reviewer else task


@register
class MinutesToCorrect(TaskSource):
    """Published minutes whose meeting or attendance was edited afterwards, and now gives other headings."""

    code, title, order = "minutes_to_correct", "会議の記録と異なる会議要録", 50
    verb, button, assumed_days = "公開した会議要録を訂正する", "訂正", 7
    actions, counted_in, form = ("correct_minutes",), "meeting_list", "correct_minutes"
    is_computed, detail = True, "公開した後に、日時、場所または出席者が変わりました。"
    case_field = "meeting"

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


@register
class MeetingsToCorrect(TaskSource):
    """Closed meetings whose outcomes or attendance were changed, until results, quorum and minutes fit again."""

    code, title, order = "meetings_to_correct", "訂正が必要な会議の記録", 49
    verb = "会議の記録を訂正する"
    button = "記録を訂正"
    assumed_days = 7
    actions, counted_in = ("undo_outcome",), "meeting_list"
    is_computed = True

    def rows(self) -> QuerySet:
        undone = Outcome.history.filter(is_undone=True).order_by().values("item__meeting")
        closed = Meeting.history.filter(
            id=OuterRef("meeting"),
            action__in=["close_meeting", "abandon_meeting"],
            history_date__lt=OuterRef("history_date"),
        )
        mended = Attendance.history.filter(Exists(closed)).order_by().values("meeting")
        return Meeting.objects.filter(Q(pk__in=undone) | Q(pk__in=mended), status=MeetingStatus.CLOSED)

    def read(self, rows: QuerySet) -> list[Meeting]:
        return [meeting for meeting in rows.select_related("body") if discrepancies(meeting)]

    def task(self, row: Meeting) -> Task:
        return self.line(row, detail="".join(discrepancies(row)))

    def arrival(self, model: type[TrackedModel]) -> Coalesce:
        undone = Outcome.history.filter(is_undone=True, item__meeting=OuterRef("pk"))
        mended = Attendance.history.filter(meeting=OuterRef("pk"))
        return Coalesce(last_of(undone), last_of(mended))


@register
class ProposalsToAccept(Proposals):
    """A proposal is due with the first papers of a meeting after its arrival. A 届出 goes to no meeting."""

    code, title, order = "to_accept", "審査待ちの案件", 64
    priority = Priority.REVIEW
    verb, button, form, assumed_days = "案件を審査する", "審査", "accept_proposal", 14
    actions, list_url = ("accept_proposal",), proposals_in(Status.SUBMITTED)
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

    def task(self, row: Any) -> Task:
        if (due := row.papers_due_on) is None:
            return self.line(row)
        detail = f"{row.department.full_name}　会議資料の期限まで"
        return self.line(row, detail=detail, day=due, countdown=Countdown.to(due, self.day))


@register
class FollowUps(TaskSource):
    """What names no department is the secretariat's to answer."""

    code, title, order = "follow_ups", "審議会の要対応事項", 53
    verb, button, form = "審議会の要対応事項に回答する", "回答", "answer_followup"
    actions, roles, counted_in = ("answer_followup",), [*SECTION_STAFF, Role.SECRETARIAT], "followup_list"
    name, due, related = "{row.task}", "due_on", ["department__parent"]
    list_url = reverse_lazy("followup_list")
    calendar = Calendar("follow_ups", "要対応事項", 60, actions=("view_followup",))
    queryset = FollowUp.objects.filter(status=FollowUpStatus.OPEN)
    staff_roles = [Role.CLERK, Role.SECRETARIAT]

    def own_rows(self) -> QuerySet:
        own = FollowUp.owned_by(self.user.department_ids_today)
        return super().own_rows().filter(own | Q(department=None) if Role.SECRETARIAT in self.user.roles_today else own)


@register
class WatchedFollowUps(TaskSource):
    code, title, order = "watched_follow_ups", "所管課の回答待ちの要対応事項", 54
    late_verb = "要対応事項の回答を督促する"
    late_button = "状況を確認"
    actions, roles, counted_in = ("edit_followup",), [Role.SECRETARIAT], None
    name = "{row.task}"
    detail = "{row.department.name}"
    due = "due_on"
    related = ["department"]
    queryset = FollowUp.objects.filter(status=FollowUpStatus.OPEN, department__isnull=False)

    def own_rows(self) -> QuerySet:
        return super().own_rows().exclude(FollowUp.owned_by(self.user.department_ids_today))


@register
class FollowUpsToReport(Secretariats):
    """They wait until there is a later meeting, at which the council can be told."""

    code, title, order = "follow_ups_to_report", "審議会に未報告の要対応事項", 55
    verb, button, form = "回答を審議会に報告する", "報告", "report_followup"
    actions, counted_in = ("report_followup",), "followup_list"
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
        listed = matters.open_items(matters.Answer.code, OuterRef("pk"))
        return super().read(rows.annotate(has_meeting=Exists(later), is_listed=Exists(listed)))

    def task(self, row: Any) -> Task:
        if not row.has_meeting:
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
        return self.due_with_papers(task, deadline, matters.Answer(row).key)


@register
class EndingTerms(TaskSource):
    """Around its last day only: a body may also have come to its end."""

    code, title, order = "ending_terms", "任期が満了する審議体", 56
    verb, button = "つぎの期を登録する", "登録"
    actions, roles, counted_in = ("begin_term",), [Role.SECRETARIAT], "member_list"
    name, due, related = "{row.body.short_name}の第{row.number}期の満了", "ends_on", ["body"]

    def rows(self) -> QuerySet:
        following = Term.objects.filter(body=OuterRef("body"), number__gt=OuterRef("number"))
        return Term.objects.filter(~Exists(following), ends_on__range=(self.day - _QUARTER, self.day + _QUARTER))

    def url_of(self, row: Term) -> str:
        return f"{reverse('begin_term')}?body={row.body_id}"

    def task(self, row: Term) -> Task:
        return self.line(row, state=("waiting", "未登録"))


@register
class AmendmentsUnderWay(Secretariats):
    code, title, order = "amendments", "公布を待つ条例改正", 57
    actions, counted_in, detail = ("enact_amendment",), None, "議決と公布の後に、公布日を登録します。"
    queryset = Amendment.objects.filter(enacted_on=None)

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("draft", row.get_stage_display()))


@register
class AmendmentsToFile(TaskSource):
    """法第167条 asks it of the ordinances on personal data, not of a 規則 or of other ordinances."""

    code, title, order = "amendments_to_file", "届出をしていない条例改正", 57
    priority = Priority.PROMPT
    verb, button, form, assumed_days = "条例を個人情報保護委員会に届け出る", "届出", "file_amendment", 14
    actions, counted_in = ("file_amendment",), "amendment_list"
    due, counts_down = "enacted_on", False
    queryset = Amendment.objects.filter(
        enacted_on__gte=CRITERIA_CLOSED, filed_on=None, ordinance__contains="個人情報"
    ).exclude(ordinance__endswith="規則")

    def task(self, row: Amendment) -> Task:
        return self.line(row, state=("waiting", "未届出"))
