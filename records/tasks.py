"""What waits of proposals, of records in force and of the yearly survey.

Proposals to be accepted count down to a meeting, so `councils.tasks` declares them.
"""

from collections.abc import Collection, Hashable, Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.urls import reverse, reverse_lazy
from django.utils import timezone
from django.utils.text import Truncator

from common import fiscal_year
from common.wareki import format_date
from organization import modules, rules
from organization.charge_holders import staffed, unstaffed
from organization.models import Assignment, Department, Role
from organization.models.departments import heir_for
from organization.models.users import in_service
from records import models
from records.contracts import yearly_contracts
from records.contracts.inspections import Inspection, next_inspections
from records.importing.services.completing import incomplete_proposals
from records.models import Confirmation, Inquiry, Proposal, SheetStatus, Survey, SurveySheet, SurveyStatus
from records.models.renewals import BatchStatus, RenewalChoice, table_url
from records.planning.draft_deadlines import days_ahead
from records.planning.registrations import awaits_department, awaits_office, unnumbered_activities
from records.register.services.endings import ending, reminder_days
from records.review.inquiring import questions
from records.sheets.kinds import KINDS, OUTSOURCING, RecordKind
from records.states import UNDECIDED, Status
from records.surveys.surveys import unasked_count
from registry.tasks import Activities
from web.tasks import Calendar, Drafts, Due, Priority, Task, TaskSource, register
from web.tasks.arrivals import last_written, local_day
from web.tasks.keys import case_key, case_key_of
from web.tasks.sources import MONTH, RETURNED_FIRST
from web.tasks.unattended import awaiting_account

AHEAD = 366  # days for which the calendar has the ends of periods
_SURVEYS = Calendar("surveys", "状況調査", 80)


def proposals_in(status: Status) -> Any:
    """The URL of their list."""
    return reverse_lazy("proposal_list", query={"status": status})


class Proposals(TaskSource):
    """Those in a state in which the action can be taken, with their 提出日."""

    counted_in: str | None = "proposal_list"
    detail, related = "{row.owner.full_name}", ["department__parent", "transferred_to__parent"]
    due, counts_down = "form_date", False
    queryset: QuerySet = Proposal.objects.all()
    kept_with = __name__  # so that a proposal's step does not renew the council's other tasks


@register
class ProvisionsToConfirm(TaskSource):
    code, title, order = "confirmations", "提供課としての確認", 60
    priority = Priority.REVIEW
    verb = "情報の提供を確認する"
    button = "提供を確認"
    form = "confirm_provision"
    assumed_days = 7
    actions, counted_in = ("confirm_provision",), "proposal_list"
    due, counts_down = "proposal__form_date", False
    name, page, case_field = "{row.proposal.title}", "view_proposal", "proposal"
    detail = "{row.providing_department_name} → {row.department_name}　{row.activity_name}"
    related = ["proposal__department__parent"]
    can_return = True
    queryset = models.OutOfPurposeUseVersion.objects.filter(confirmation=Confirmation.PENDING, ends_on__isnull=True)

    def task(self, row: Any) -> Task:
        return self.line(row, state=(row.status, row.get_confirmation_display()))

    def acting_department(self, row: models.OutOfPurposeUseVersion) -> Department | None:
        return row.providing_department


@register
class InquiriesToAnswer(TaskSource):
    code, title, order = "inquiries", "照会への回答待ち", 61
    priority = Priority.PROMPT
    verb, button, form, assumed_days = "照会に回答する", "回答", "answer_inquiry", 7
    actions, counted_in = ("answer_inquiry",), "proposal_list"
    name, counts_down = "{row.proposal.title}", False
    related, can_return = ["proposal__department__parent"], True
    queryset = Inquiry.objects.exclude(proposal__status=Status.WITHDRAWN)
    case_field = "proposal"

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(questions(rows))

    def task(self, row: Any) -> Task:
        detail = f"{row.asking_words}から：{Truncator(row.first_text).chars(60)}"
        state = "submitted", row.get_state_display()
        return self.line(row, detail=detail, state=state, day=timezone.localdate(row.asked_at))

    def acting_department(self, row: Inquiry) -> Department | None:
        return row.provider if row.waits_for == models.Party.PROVIDER else row.proposal.owner


@register
class RequestedPapers(Proposals):
    code, title, order = "requested_papers", "資料の提出を依頼されている案件", 62
    verb, button = "資料を提出する", "提出"
    actions = ("submit_papers",)
    due, counts_down = "paper_due_on", True
    calendar = Calendar("papers", "資料の提出依頼", 50, actions=("supplement_paper",))
    queryset = Proposal.objects.exclude(paper_due_on=None)

    def dates(self, row: Proposal) -> Iterator[Due]:
        return self.entry(row, title=f"資料の提出：{row}", part="paper")


@register
class ProposalsToApprove(Proposals):
    code, title, order = "to_approve", "承認待ちの案件", 63
    priority = Priority.REVIEW
    verb = "案件を承認する"
    button = "承認"
    form = "approve_proposal"
    assumed_days = 3
    actions, list_url = ("approve_proposal",), proposals_in(Status.AWAITING_HEAD)
    queryset = Proposal.objects.filter(status=Status.AWAITING_HEAD)
    ordering, can_return = ["pk"], True


@register
class ScheduledProposals(Proposals):
    code, title, order = "scheduled", "付議済みの案件", 65
    actions, roles = ("decide_proposal",), [Role.OFFICE]
    counted_in, list_url = None, proposals_in(Status.SCHEDULED)
    queryset = Proposal.objects.filter(status=Status.SCHEDULED)


@register
class UnregisteredProposals(Proposals):
    code, title, order = "unregistered", "業務登録が必要な案件", 67
    verb, button, form = "業務を登録する", "起案", "start_registration"
    actions, roles, ordering = ("start_registration",), [Role.CLERK], RETURNED_FIRST

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(awaits_department(self.day), ~awaits_office(self.day))

    def task(self, row: Proposal) -> Task:
        if "file" in row.further_procedures and modules.is_on("files"):
            return self.line(row, detail=f"{row.owner.full_name}　個人情報ファイルも、業務と併せて登録します。")
        return self.line(row)


@register
class SheetsToLink(Proposals):
    """A sheet that has taken effect gets its 業務登録番号 only by the office's 正誤."""

    code, title, order = "sheets_to_link", "業務登録番号のない記録票", 68
    priority = Priority.HOUSEKEEPING
    verb = "記録票を業務登録に関連付ける"
    button = "関連付け"
    assumed_days = 14
    actions, roles = ("link_activity",), [Role.OFFICE]

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(awaits_office(self.day))


@register
class ActivitiesToNumber(Activities):
    code, title, order = "activities_to_number", "業務登録番号のない業務", 69
    priority = Priority.HOUSEKEEPING
    verb, button, form = "業務登録番号を付ける", "入力", "number_activity"
    actions, memo = ("number_activity",), code

    def rows(self) -> QuerySet:
        return unnumbered_activities(self.day)

    def task(self, row: Any) -> Task:
        return self.line(row, detail=row.department.full_name)


@register
class AcceptedProposals(Proposals):
    code, title, order = "to_decide", "審議会の決定・報告待ちの案件", 70
    actions, roles = ("decide_proposal",), [Role.OFFICE]
    counted_in, list_url = None, proposals_in(Status.ACCEPTED)
    queryset = Proposal.objects.filter(status=Status.ACCEPTED)


@register
class ProposalDrafts(Proposals, Drafts):
    code, title, order = "drafts", "作成中の案件", 71
    # A week, so that a filing that was just broken off stands in the home's first screen, and before its 提出期限.
    verb, button, assumed_days = "案件を作成して提出する", "再開", 7
    actions, list_url = ("request_approval",), proposals_in(Status.DRAFT)
    form = "resume_proposal"

    def read(self, rows: Any) -> QuerySet:
        drafts: QuerySet = super().read(rows.with_kinds())
        return drafts

    def tasks(self, items: list[Any]) -> list[Task]:
        """Once its week is over, a draft goes by its 提出期限, and is not late before that day."""
        days = days_ahead([row for row in items if self._has_had_its_week(row)], self.day)
        tasks = []
        for row in items:
            task = self.task(row)
            if day := days.get(row.pk):
                task = replace(task, target=day, detail=f"提出期限 {format_date(day)}　{task.detail}")
            tasks.append(task)
        return tasks

    def _has_had_its_week(self, row: Any) -> bool:
        written_on = local_day(row.arrived_at)
        return written_on is not None and self.target_from(written_on, self.assumed_days) <= self.day


@register
class OwnDrafts(ProposalDrafts):
    """A head's own: the clerks' drafts do not wait for the head, unless no clerk is left to hand them in."""

    code, order, actions, list_url = "own_drafts", 72, ("submit_proposal",), ""

    def own_rows(self) -> QuerySet:
        is_left = Proposal.owned_by(unstaffed([Role.CLERK], self.day))
        return super().own_rows().filter(Q(written_by__in=self.user.writer_ids_today) | is_left)

    def task(self, row: Any) -> Task:
        if row.written_by_id in self.user.writer_ids_today:
            return self.line(row, key=self.key_of(row, ProposalDrafts.code))
        return awaiting_account(self.line(row))

    def can_be_blocked(self) -> bool:
        return True

    def blocked_rows(self) -> QuerySet:
        heads = Assignment.objects.as_of(self.day).filter(in_service("user__"), role=Role.HEAD)
        drafts = self.rows().filter(status=Status.DRAFT).exclude(written_by__in=heads.values("user"))
        has_head = Proposal.owned_by(staffed([Role.HEAD], self.day))
        return drafts.filter(has_head, Proposal.owned_by(unstaffed([Role.CLERK], self.day)))

    def acting_role(self, row: Proposal) -> Role:
        return Role.CLERK


@register
class IncompleteRecords(Proposals):
    """The office may complete any migrated record, but none waits for it."""

    code, title, order = "incomplete_records", "未記入の項目がある記録票（移行）", 130
    priority = Priority.HOUSEKEEPING
    verb, button = "未記入の項目を入力する", "追加入力"
    actions, roles = ("complete_record",), [Role.CLERK, Role.HEAD]
    list_url = reverse_lazy("incomplete_record_list")
    due, assumed_days = "", 365

    def probe(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.MIGRATED)

    def own_rows(self) -> QuerySet:
        return incomplete_proposals(self.user, self.day).filter(Proposal.owned_by(self.user.department_ids_today))


class Endings(TaskSource):
    """Records whose period ends soon. A department answers each of its own, and no list has them all."""

    kind: RecordKind
    probe_days: int
    code, order = "ending", 150
    verb, button = "事業の継続を回答する", "回答"
    actions: tuple[str, ...] = ("answer_ending", "correct_record")
    roles: Collection[str] = [Role.CLERK]
    except_roles: Collection[str] = [Role.OFFICE]
    name = "{row.shown_title}"
    calendar: Calendar | None = Calendar("endings", "期間が満了する記録票", 140, actions)
    has_later_dates = True
    related, ordering = ["proposal__department__parent", "transferred_to__parent"], ["valid_to", "pk"]

    @property
    def title(self) -> str:  # type: ignore[override]
        return f"期間が満了する記録票（{self._within()}日以内）"

    def _within(self) -> int:
        return max(self.reminder_days(None))

    def reminder_days(self, item: Any) -> list[int]:
        return self.shared("reminder_days", lambda: reminder_days(self.day))

    def for_reminders(self) -> TaskSource | None:
        asked = EndingsToAsk(self.user, self.day, self._shared, kind=self.kind, counted_in=self.counted_in)
        return asked if self.counted_in and asked.is_on() and asked.is_offered() else None

    def is_on(self) -> bool:
        return modules.is_on(self.kind.code)

    def probe_options(self) -> dict[str, Hashable]:
        # Not `_within`: the memo of the tasks must see that one read the setting.
        return {"probe_days": self.shared("days of the probe", lambda: max(reminder_days(self.day)))}

    def probe(self) -> QuerySet:
        last = self.day + timedelta(days=self.probe_days + 1)
        return self.kind.model.objects.filter(valid_to__gt=self.day, valid_to__lte=last)

    def rows(self) -> QuerySet:
        return ending(self.kind, self.day, self._within())

    def own_rows(self) -> QuerySet:
        """A department answers for its yearly contracts in one table, which is one task."""
        rows = super().own_rows()
        is_renewed = self.kind is OUTSOURCING and self.counted_in and modules.is_on("renew_contracts")
        return rows.exclude(yearly_contracts.runs_out_for_renewal(self.day)) if is_renewed else rows

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.defer("purpose", *self.kind.long_texts))

    def day_of(self, row: Any) -> date | None:
        return row.last_day

    def task(self, row: Any) -> Task:
        asks = rules.may(self.user, "answer_ending")
        question, department = "事業は継続しますか　" if asks else "", row.owner.full_name
        about = f"{self.kind.short}　{getattr(row, 'partner_name', '')}".strip()
        detail = f"{about}　{format_date(row.last_day)}まで　{question}{department}"
        step_url = reverse("answer_ending", args=[self.kind, row.pk]) if asks else ""
        return self.line(row, detail=detail, state=(row.status, row.get_status_display()), step_url=step_url)

    def calendar_items(self) -> Any:
        return self.read(self.permitted(ending(self.kind, self.day, AHEAD), self.actions))

    def dates(self, row: Any) -> Iterator[Due]:
        identity = f"{self.kind.code} {row.serializable_value(self.kind.identity)}"
        title = f"{self.kind.short}：{row.shown_title}"
        return self.entry(row, title=title, departments=[row.owner.full_name], identity=identity)


class EndingsToAsk(Endings):
    """継続の確認 goes to whoever may answer it, heads too, unless a 変更 is under way."""

    actions = ("answer_ending",)
    roles = except_roles = ()
    announces_arrival = False  # its first reminder is its arrival

    def own_rows(self) -> QuerySet:
        rows = self.permitted(self.rows(), self.actions)
        changing = rows.model.objects.filter(replaces__isnull=False, status__in=UNDECIDED).values("replaces")
        return rows.exclude(pk__in=changing)


class WatchedEndings(Endings):
    """The office sees those of all departments, and only watches them."""

    code, roles, except_roles, counted_in = "watched_ending", [Role.OFFICE], [], None
    calendar = None


for _kind in KINDS.values():
    register(Endings, kind=_kind, counted_in=_kind.list_page)
    register(WatchedEndings, kind=_kind)


@dataclass(frozen=True)
class DueContracts:
    """Those of one department, the earliest first, and the batch in which it marks them."""

    department: Department
    contracts: list[yearly_contracts.Contract]
    batch: models.RenewalBatch | None

    @property
    def last_day(self) -> date:
        return self.contracts[0].last_day

    def get_absolute_url(self) -> str:
        return table_url(self.department)


def _not_with_the_head(due: DueContracts) -> DueContracts:
    if due.batch is None or due.batch.status == BatchStatus.DRAFT:
        return due
    chosen = set(due.batch.lines.exclude(choice=RenewalChoice.NONE).values_list("record", flat=True))
    return replace(due, contracts=[contract for contract in due.contracts if contract.record.pk not in chosen])


@register
class ContractsToRenew(TaskSource):
    """One task for each department, however many contracts it has."""

    code, title, order = "renewals", "期間が満了する契約", 149
    verb, button = "契約の更新を入力する", "入力"
    actions, counted_in = ("renew_contracts",), "outsourcing_list"
    name, due = "年度更新（{row.department.name}）", "last_day"
    is_computed, calendar = True, Calendar("renewals", "契約の年度更新", 139)

    def rows(self) -> QuerySet:
        return yearly_contracts.candidates(self.day)

    def read(self, rows: QuerySet) -> list[DueContracts]:
        heirs: dict[Department, Department] = {}
        found: dict[Department, list[yearly_contracts.Contract]] = {}
        for contract in yearly_contracts.due(rows.defer("purpose", *OUTSOURCING.long_texts), self.day):
            if (owner := contract.record.owner) not in heirs:
                heirs[owner] = heir_for(self.user, owner, self.day)
            found.setdefault(heirs[owner], []).append(contract)
        items = [DueContracts(one, its, yearly_contracts.open_batch(one, self.day)) for one, its in found.items()]
        return [item for item in map(_not_with_the_head, items) if item.contracts]

    def task(self, row: DueContracts) -> Task:
        state = row.batch.shown_state if row.batch else ("waiting", "未入力")
        earliest = "最も早いものは" if row.contracts[-1].last_day != row.last_day else ""
        detail = f"外部委託{len(row.contracts)}件　{earliest}{format_date(row.last_day)}まで"
        key = f"{self.code}:{row.department.pk}:{fiscal_year.of(row.last_day)}"
        task = self.line(row, detail=detail, state=state, key=key)
        if row.batch is None:
            return task
        task = replace(task, case=case_key_of(row.batch), concerns_head=row.batch.written_by_id == self.user.pk)
        if row.batch.status == BatchStatus.DRAFT:
            return task
        detail += "　承認依頼に含まれていません。依頼中の年度更新の承認、差戻しまたは取下げの後に入力できます。"
        return replace(task, detail=detail, state=("waiting", "未入力"), button="確認")


@register
class EmptyRenewals(TaskSource):
    """Its contracts have since been changed or ended in another way, so `ContractsToRenew` no longer leads to it."""

    code, title, order = "empty_renewals", "対象の契約がない年度更新", 149
    priority = Priority.HOUSEKEEPING
    verb, button, form = "年度更新を取り下げる", "取下げ", "withdraw_renewal"
    actions, counted_in = ("withdraw_renewal",), "outsourcing_list"
    detail, related = "更新する契約が残っていません。", ["department__parent"]
    is_computed, announces_arrival = True, False
    queryset = models.RenewalBatch.objects.filter(status=BatchStatus.DRAFT)
    arose = last_written(models.RenewalBatch)

    def read(self, rows: QuerySet) -> list[models.RenewalBatch]:
        return [one for one in super().read(rows) if not yearly_contracts.contracts_of(one.department, self.day)]


@register
class RenewalsToApprove(TaskSource):
    code, title, order = "renewals_to_approve", "承認待ちの年度更新", 64
    priority = Priority.REVIEW
    verb = "年度更新を承認する"
    button = "承認"
    assumed_days = 3
    actions, counted_in = ("approve_renewal",), "outsourcing_list"
    detail, related, can_return = "{row.department.full_name}", ["department__parent"], True
    queryset = models.RenewalBatch.objects.filter(status=BatchStatus.AWAITING_HEAD)


@register
class Inspections(TaskSource):
    """In the calendar from the start, and a task from a month before its day."""

    code = "inspections"
    title = "実地検査が必要な外部委託"
    order = 120
    verb = "委託先を検査する"
    button = "検査を記録"
    actions = ("add_supervision",)
    counted_in, list_url = "inspection_list", reverse_lazy("inspection_list")
    name, detail, calendar_name = "{row.title}", "{row.department}　{row.partner}", "実地検査：{name}（{row.partner}）"
    due = "due_on"
    calendar = Calendar("inspections", "委託先の実地検査", 130)
    is_computed, memo = True, code
    kept_with = code  # only a write to an outsourcing renews it
    queryset = models.OutsourcingVersion.objects.all()

    def read(self, rows: QuerySet) -> list[Inspection]:
        return next_inspections(rows, self.day)

    def is_pressing(self, item: Inspection) -> bool:
        return item.due_on <= min(self.day + timedelta(days=MONTH), item.company_until)

    def url_of(self, row: Inspection) -> str:
        return row.url

    def task(self, row: Inspection) -> Task:
        state = ("waiting", "期限超過") if row.due_on < self.day else ("waiting", "期限間近")
        return self.line(row, state=state, step_url=row.add_url, case=case_key(models.OutsourcingVersion, row.record))

    def dates(self, row: Inspection) -> Iterator[Due]:
        return self.entry(row, departments=[row.department], identity=f"outsourcing {row.outsourcing}")


@register
class SheetsToAnswer(TaskSource):
    code, title, order = "surveys", "回答待ちの状況調査", 95
    verb, button, form = "状況調査に回答する", "入力", "answer_survey"
    actions = ("answer_survey",)
    counted_in, list_url = "survey_sheet_list", reverse_lazy("survey_sheet_list")
    name, calendar_name = "{row.survey.year_label}の状況調査", "{name}の回答"
    detail = "{row.department.full_name}　{row.asked}件中{row.answered}件入力済み"
    due = "survey__due_on"
    calendar, related, can_return = _SURVEYS, ["survey", "department__parent"], True
    queryset = SurveySheet.objects.filter(status=SheetStatus.DRAFT)

    def read(self, rows: QuerySet) -> QuerySet:
        asked = Q(rows__in_scope=True, rows__by_consent=False)
        answered = asked & Q(rows__persons__isnull=False)
        return super().read(rows.annotate(asked=Count("rows", filter=asked), answered=Count("rows", filter=answered)))


@register
class SurveysUnderWay(TaskSource):
    code, title, order = "surveys_under_way", "実施中の状況調査", 96
    late_verb, late_button, form = "状況調査の回答を督促する", "督促", "remind_survey"
    actions = ("close_survey",)
    counted_in, list_url = None, reverse_lazy("survey_list")
    detail, calendar_name = "提出 {row.submitted}／{row.asked}課", "{name}の締切り"
    due, calendar = "due_on", _SURVEYS
    queryset = Survey.objects.filter(status=SurveyStatus.OPEN)

    def read(self, rows: QuerySet) -> QuerySet:
        submitted = Count("sheets", filter=Q(sheets__status=SheetStatus.SUBMITTED))
        return super().read(rows.annotate(asked=Count("sheets"), submitted=submitted))

    def task(self, row: Any) -> Task:
        if count := unasked_count(row):
            step = {"verb": "状況調査の対象を更新する", "step_url": reverse("refresh_survey", args=[row.pk])}
            return self.line(row, detail=f"調査に未反映の記録{count:,}件", button="更新", **step)
        done = {"verb": "状況調査を締め切る", "button": "締切り", "step_url": reverse("close_survey", args=[row.pk])}
        return self.line(
            row, state=("in_force", row.get_status_display()), **done if row.submitted == row.asked else {}
        )
