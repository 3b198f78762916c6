"""Home page tasks for disclosure requests (開示等請求). Tasks identify a request by its number only."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from itertools import dropwhile
from typing import Any

from django.db.models import BooleanField, Case, Exists, F, OuterRef, Q, QuerySet, Subquery, When
from django.urls import reverse, reverse_lazy

from disclosures.appeals.tasks import AppealsUnderWay, StaysToDecide, open_appeals
from disclosures.cases import prefetches
from disclosures.cases.narrowing import KEPT_ENOUGH
from disclosures.cases.open_points import DONE, EXECUTE, REFUND, WAITS, awaits_execution, with_waits
from disclosures.cases.steps import steps_after_notice, steps_of
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import RequestWait, current_wait
from disclosures.deadlines.notice_dates import date_if_sent, deadline_runs
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.renewals import renewals_of
from disclosures.deadlines.services.deadlines import policy_of, prefetch_policies
from disclosures.deadlines.terms import STATUTORY_MAXIMUM
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.tasks import RemediesToRecord
from disclosures.models import (
    Appeal,
    Copy,
    CopyState,
    DisclosureRequest,
    Document,
    Execution,
    Letter,
    LetterKind,
    Payment,
    Referral,
    RequestCorrection,
    RequestStatus,
)
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.tasks import ExposuresToSettle
from nerima_core.common import fiscal_year
from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Approval, Dispatch, Status
from nerima_core.organization import rules
from nerima_core.organization.permissions.disclosures import DISCLOSURES
from nerima_core.web.steps import Step, blocking_step, current_step
from nerima_core.web.tasks import Calendar, Due, Priority, Task, TaskSource, register
from nerima_core.web.tasks.keys import approval_key, paper_key
from nerima_core.web.tasks.sources import WEEK
from nerima_core.web.tasks.start_dates import last_of, latest

_AFTER_THE_NOTICE = (EXECUTE, REFUND, DONE, "fee", "remedy", "appeal")
_EVENTS = {
    "outcomes": ["decided_on", "notified_on"],
    "applications": ["applied_on"],
    "payments": ["paid_on"],
    "executions": ["executed_on", "returned_on", "paid_on"],
    "appeals": ["ruled_on", "new_notified_on"],
}
# Task wording, keyed by the code of a step or of an outstanding item.
_VERBS = {
    StepCode.DECIDE: "決定を入力する",
    StepCode.APPROVAL: "決裁の状況を確認する",
    StepCode.NOTICE: "決定を通知する",
    StepCode.REFER: "所管課に照会する",
    StepCode.DOCUMENTS: "対象文書を特定する",
    StepCode.COPY: "写しを作成する",
    StepCode.COPY_CHECK: "写しの承認の状況を確認する",
    StepCode.EXECUTE: "開示を実施する",
    StepCode.SEND: "写しを送付する",
    StepCode.REFUND: "過納の費用を還付する",
    StepCode.CLOSE: "請求を終了する",
    "referral": "所管課の回答を確認する",
}


def verb_of(code: str, name: str = "") -> str:
    """Return the task wording for a step code, falling back to a phrase built from the step's `name`."""
    return _VERBS.get(code, f"{name}を行う")


def _paper_button(case: DisclosureRequest, step: str | None = None) -> dict[str, str]:
    """Return the button, URL and key of the task to issue or send a request's letter, or {} if none is ready.

    `step` is the URL of the form that issues or sends the wanted letter; None selects the decision notice. The key is
    that of the letter's own task, so that the home page lists the action once.
    """
    for one in prefetches.all_rows(case, "letters"):
        if one.stage == Approval.APPROVED:
            form = reverse("issue_letter", args=[case.pk, one.pk])
        else:
            form = reverse("record_sending", args=[one.dispatch_key]) if one.stage == Status.ISSUED else ""
        if form and (form == step if step else one.kind == LetterKind.DECISION):
            url = f"{case.get_absolute_url()}?letter={one.pk}"
            button = "送付を登録" if one.stage == Status.ISSUED else "発出"
            return {"button": button, "step_url": url, "key": paper_key(one.dispatch_key)}
    return {}


def _approvals(case: DisclosureRequest) -> list[str]:
    """Return the task keys of pending approvals for the letters that must be sent by the decision deadline."""
    in_time = (LetterKind.DECISION, LetterKind.EXTENSION, LetterKind.MASS)
    letters = [letter for letter in prefetches.all_rows(case, "letters") if letter.kind in in_time]
    return [approval_key(letter.dispatch_key) for letter in letters if letter.stage == Approval.REQUESTED]


def _as_pending_task(task: Task, wait: RequestWait, today: date) -> Task:
    """Return a disclosure request's task, reworded to show the outside event that the request is waiting for.

    The task needs action if the event is overdue or the office must act at once. It also does from a week before the
    legal deadline, which usually keeps running.
    """
    is_due = wait.is_due(today) or (task.countdown is not None and task.countdown.days <= WEEK)
    until = f"（{format_date(wait.until, 'weekday')}まで）" if wait.until else ""
    return replace(
        task,
        verb=wait.verb,
        detail=f"{wait.heading}{until}。{task.detail}",
        state=("waiting", wait.state),
        day=task.day or wait.until,
        target=wait.until or wait.owed_since,
        is_awaited=not is_due,
    )


def _last_event_date(case: DisclosureRequest) -> date | None:
    """Return the date of the latest event of a disclosure request, such as a decision, payment or ruling; or None.

    A step after the decision counts as outstanding since the event before it.
    """
    return latest(
        *(
            getattr(row, field)
            for relation, fields in _EVENTS.items()
            for row in prefetches.active_rows(case, relation)
            for field in fields
        )
    )


def _new_answers(case: DisclosureRequest) -> list[str]:
    """Return the names of the departments that have answered since the last decision."""
    decided_on = latest(*(outcome.decided_on for outcome in prefetches.active_rows(case, "outcomes"))) or date.min
    referrals = prefetches.active_rows(case, "referrals")
    names = (row.department.name for row in referrals if row.answered_on and row.answered_on > decided_on)
    return list(dict.fromkeys(names))


class OnOfficeDays(TaskSource):
    is_personal = False

    @cached_property
    def office_days(self) -> OfficeDays:
        return OfficeDays()

    def countdown(self, deadline: date) -> Countdown:
        return self.office_days.countdown(deadline, self.day)


@register
class RequestsToDecide(OnOfficeDays):
    code, title, order = "requests", "処理中の開示等請求", 20
    actions = ("notify_outcome",)
    counted_in, list_url = "request_list", reverse_lazy("request_list", query={"status": RequestStatus.OPEN})
    due = "due_on"
    is_legal = True
    head_action = "view_disclosurerequest"
    calendar = Calendar("requests", "開示等請求の決定", 20)
    related, assumed_days, memo = ["requester_kind"], WEEK, code
    ordering = [F("due_on").asc(nulls_last=True), "-fiscal_year", "-serial"]
    queryset = DisclosureRequest.objects.filter(deadline_runs())
    arose = "received_on"
    has_further_steps = True

    def read(self, rows: Any) -> QuerySet:
        return super().read(rows.with_statutory_maximum())

    def tasks(self, items: list[Any]) -> list[Task]:
        prefetches.prefetch(items)
        partly_decided = [
            case for case in items if case.status == RequestStatus.OPEN and prefetches.active_rows(case, "outcomes")
        ]
        prefetches.prefetch(partly_decided, "applications", "payments")
        may = {action for action in DISCLOSURES if rules.may_in_state(self.user, action, RequestStatus.OPEN)}
        return [replace(self._task(case, may), approvals=_approvals(case)) for case in items]

    def _task(self, case: DisclosureRequest, may: set[str]) -> Task:
        term = f"期限は{STATUTORY_MAXIMUM}の日数で計算しています。" if case.due_on and case.is_statutory_maximum else ""
        if case.status != RequestStatus.OPEN:  # the later steps would need extra queries
            return self.line(case, verb=verb_of(StepCode.NOTICE), detail=term, **_paper_button(case))
        steps = steps_of(case, may, self.day, compares=False)
        if wait := current_wait(steps):
            waits = [step.wait for step in steps if step.is_open and not step.optional]
            overdue = (other for other in waits if isinstance(other, RequestWait) and other.is_due(self.day))
            return _as_pending_task(self.line(case, detail=term), next(overdue, wait), self.day)
        step = current_step(steps) or blocking_step(steps) or steps[-1]
        form = {"button": step.button.label} | _paper_button(case, step.button.url) if step.button else {}
        later = dropwhile(lambda other: other.code != StepCode.DECIDED, steps)
        if left := [other.title for other in later if other is not step and current_step([other])]:
            term += f"ほかに必要な対応：{'、'.join(left)}"
        task = self.line(case, verb=verb_of(step.code, step.name), detail=f"{step.note}　{term}".strip(), **form)
        if step.button and (answered := _new_answers(case)):
            task = replace(task, detail=f"{'、'.join(answered)}が回答　{task.detail}".strip(), is_handed_over=True)
        if case.due_on is None and any(map(renewals_of, prefetches.active_rows(case, "corrections"))):
            # The date on which a correction was requested again is stored only in a note.
            return replace(task, since=latest(*(note.happened_on for note in prefetches.active_rows(case, "notes"))))
        return task

    def calendar_items(self) -> list[Any]:
        cases = list(super().calendar_items())
        prefetches.prefetch(cases, "referrals")
        return cases

    def dates(self, row: Any) -> Iterator[Due]:
        asked = sorted({one.department.full_name for one in prefetches.active_rows(row, "referrals")})
        title = f"{row}（{STATUTORY_MAXIMUM}）" if row.is_statutory_maximum else str(row)
        yield from self.entry(row, title=title, outside_title=title, departments=asked)
        if date_if_sent(row, "mass_notified_on") and row.due_on and row.rest_by != row.due_on:
            rest = f"{row}（残りの部分）"
            yield from self.entry(row, day=row.rest_by, title=rest, outside_title=rest, departments=asked, part="rest")

    def reminder_days(self, item: DisclosureRequest) -> list[int]:
        return [policy_of(item).reminder_days]


@register
class LapsedCorrections(TaskSource):
    """Tasks for requests whose requester has missed the deadline for correcting the request (補正).

    The decision deadline is suspended during a correction, so it gives no warning of the delay.
    """

    code, title, order = "lapsed_corrections", "補正の期限を過ぎた開示等請求", 21
    verb = "補正されない請求に対応する"
    button = "補正を確認"
    actions, counted_in = ("settle_request_correction",), "request_list"
    name, detail = "{row.case}", "補正の完了の登録、期限の変更または決定を行ってください。"
    due, related = "due_on", ["case"]
    case_field = "case"
    is_personal = False

    def rows(self) -> QuerySet:
        waiting = RequestCorrection.objects.standing().filter(corrected_on=None, case__status=RequestStatus.OPEN)
        return waiting.filter(due_on__lt=self.day).exclude(is_notice_unsent=True)

    def url_of(self, row: RequestCorrection) -> str:
        return row.case.get_absolute_url()

    def task(self, row: RequestCorrection) -> Task:
        return self.line(row, state=("waiting", "補正待ち"), key=self.key_of(row.case, RequestsToDecide.code))


@register
class RequestsToFinish(OnOfficeDays):
    """Tasks for the steps between a request's decision and its closing.

    Letters in progress and appeals have tasks of their own.
    """

    code, title, order = "requests_to_finish", "決定後の開示等請求", 22
    actions = ("close_request",)
    counted_in = "request_list"
    memo = code
    assumed_days = WEEK
    ordering = ["status", "fiscal_year", "serial"]  # withdrawals last
    has_further_steps = True

    def rows(self) -> QuerySet:
        papers = Dispatch.objects.filter(kind=Letter.PAPER_KIND, status__in=(Status.DRAFT, Status.ISSUED))
        under_way = papers.exclude(status=Status.DRAFT, approval="").values("case")
        # includes those reopened for a new decision
        ended = DisclosureRequest.objects.exclude(status=RequestStatus.CLOSED)
        # Imported registers contain withdrawn requests that nobody closed.
        ended = ended.exclude(status=RequestStatus.WITHDRAWN, received_on__lt=self.day - timedelta(days=365))
        appealed = open_appeals().values("case")
        # Requests with a running deadline are listed by RequestsToDecide, but a notified part does not wait for the
        # rest.
        is_due = Q(pk__in=DisclosureRequest.objects.filter(deadline_runs()))
        unpaid = Execution.objects.standing().filter(case=OuterRef("pk"), fee__gt=0, paid_on=None)
        is_listed = Case(
            When(is_due, then=awaits_execution() | Exists(unpaid)),
            default=~Q(pk__in=under_way),
            output_field=BooleanField(),
        )
        # The requester's own appeal does not delay copies that are paid for or were returned undelivered.
        is_paid = Q(pk__in=Payment.objects.standing().values("case"))
        is_back = Q(pk__in=Execution.objects.standing().exclude(returned_on=None).values("case"))
        is_owed = (is_paid | is_back) & ~Q(pk__in=appealed.filter(is_by_third_party=True)) & Q(awaits_execution())
        return ended.filter(is_listed, ~Q(pk__in=appealed) | is_owed, erased_on=None)

    def read(self, rows: QuerySet) -> QuerySet:
        rulings = Appeal.objects.standing().filter(case=OuterRef("pk")).exclude(ruled_on=None).order_by("-ruled_on")
        rows = rows.annotate(is_running=deadline_runs(), last_ruled_on=Subquery(rulings.values("ruled_on")[:1]))
        return super().read(with_waits(rows).select_related("key"))

    def tasks(self, items: list[Any]) -> list[Task]:
        notified = [case for case in items if case.is_running or case.waits_for in _AFTER_THE_NOTICE]
        prefetches.prefetch_decided(notified)
        prefetch_policies(notified)
        actions = (*DISCLOSURES, "edit_redaction")
        may = {action for action in actions if rules.may_in_state(self.user, action, RequestStatus.DECIDED)}
        return [self._task(case, steps_after_notice(case, may, self.day) if case in notified else []) for case in items]

    def _task(self, row: Any, steps: list[Step]) -> Task:
        since = _last_event_date(row) if steps else row.last_ruled_on
        step = current_step(steps) or blocking_step(steps)
        if step and isinstance(step.wait, RequestWait):
            return _as_pending_task(self.line(row, since=since, detail=step.note), step.wait, self.day)
        if step and step.code == StepCode.COPY_CHECK:  # approvers get their task from CopiesToCheck
            task = self.line(row, verb=verb_of(step.code), since=since, detail="写しの承認を待っています。")
            return replace(task, is_awaited=since is not None and (self.day - since).days <= WEEK)
        if step:
            priority = None if step.code == StepCode.CLOSE else Priority.PROMPT  # the requester is waiting
            task = self.line(row, verb=verb_of(step.code, step.name), since=since, priority=priority)
            if step.code == StepCode.SEND:
                return replace(task, button="送付を登録", target=self._promised_day(row, since))
            return task
        for lapsed in steps:
            if lapsed.is_open and isinstance(lapsed.wait, RequestWait):
                return _as_pending_task(self.line(row, since=since), lapsed.wait, self.day)
        code = DONE if row.waits_for == EXECUTE else row.waits_for  # only the documents show what remains
        return self.line(row, verb=verb_of(code, WAITS[code]), since=since)

    def _promised_day(self, case: DisclosureRequest, since: date | None) -> date | None:
        """Return the day by which the copies must be sent, counted from `since`, or None if there is none.

        A decision notice may state how many days sending takes, and the shortest period applies. A closed day moves to
        the next open one.
        """
        plans = [HandoverPlan(outcome, self.day) for outcome in prefetches.active_rows(case, "outcomes")]
        days = [plan.preparation_days for plan in plans if plan.preparation_days is not None]
        return self.office_days.open_day(since + timedelta(days=min(days))) if since and days else None


register(StaysToDecide)
register(AppealsUnderWay)


@register
class RequestsToErase(TaskSource):
    code, title, order = "requests_to_erase", "保存年限が経過した開示等請求", 21
    verb, button, form = "請求の記録を消去する", "消去", "erase_request"
    actions = ("erase_request",)
    counted_in, list_url = "request_list", reverse_lazy("request_list", query={"status": KEPT_ENOUGH})
    ordering, assumed_days, memo = ["-fiscal_year", "-serial"], 365, code
    is_personal = False

    def rows(self) -> QuerySet:
        return DisclosureRequest.objects.kept_long_enough(self.day)

    def task(self, row: Any) -> Task:
        last_year = fiscal_year.of(row.closed_on) + row.retention_years
        return self.line(row, since=fiscal_year.first_day(last_year + 1))


@register
class CopiesToCheck(TaskSource):
    code, title, order = "copies", "確認待ちの写し", 22
    priority = Priority.REVIEW
    verb = "墨塗りした写しを確認する"
    button = "写しを確認"
    actions = ("approve_copy",)
    counted_in, case_field, is_computed = "request_list", "case", True
    assumed_days, related = 7, ["case__key", "outcome"]
    queryset = Document.objects.standing().filter(
        pk__in=Copy.objects.filter(state=CopyState.WAITING).values("document")
    )
    arose = last_of(Copy.history.filter(document=OuterRef("pk"), state=CopyState.WAITING))

    def read(self, rows: QuerySet) -> list[Document]:
        """Return the documents whose redacted copy the user may approve.

        Void copies are excluded. So are the user's own, unless there is only one officer or the second person's check
        is waived.
        """
        return [row for row in super().read(rows) if RedactionState(row).may_approve(self.user)]

    def task(self, row: Document) -> Task:
        return Task(f"{row}の写し", reverse("view_copy", args=[row.pk]), state=("submitted", "確認待ち"))


@register
class ReferralsToAnswer(OnOfficeDays):
    code, title, order = "referrals", "回答待ちの開示等請求の照会", 40
    verb, button, form = "文書の有無を回答する", "回答", "answer_referral"
    actions = ("answer_referral",)
    counted_in, list_url = "referral_list", reverse_lazy("referral_list")
    name = "{row.case}"
    detail = "{row.department.name}への照会"
    due = "due_on"
    calendar = Calendar("referrals", "開示等請求の照会", 70)
    related, can_return = ["case", "department__parent"], True
    queryset = Referral.objects.standing().filter(answered_on=None)
    case_field = "case"

    def task(self, row: Referral) -> Task:
        state = ("returned", "差戻し") if row.return_reason else ("submitted", "回答待ち")
        deadline = row.case.due_on
        is_near = deadline is not None and self.countdown(deadline).days <= WEEK
        priority = Priority.PROMPT if is_near else None
        return self.line(row, state=state, concerns_head=is_near, priority=priority, is_handed_over=True)


register(RemediesToRecord)
register(ExposuresToSettle)
