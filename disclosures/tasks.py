"""What waits of 開示等請求. A request is named by its number alone."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import cached_property
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.urls import reverse, reverse_lazy

from common.countdown import Countdown
from disclosures.appeals.rules import not_carried_out, unserved
from disclosures.cases import related_rows
from disclosures.cases.narrowing import KEPT_ENOUGH
from disclosures.cases.open_points import DONE, WAITS, with_waits
from disclosures.cases.steps import steps_of
from disclosures.deadlines.notices import deadline_runs
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.terms import STATUTORY_MAXIMUM
from disclosures.decisions.outcomes import SHOWING
from disclosures.execution.tasks import RemediesToRecord
from disclosures.models import (
    Appeal,
    AppealParty,
    Copy,
    CopyState,
    DisclosureRequest,
    Document,
    Execution,
    Letter,
    Outcome,
    Referral,
    RequestStatus,
)
from disclosures.redaction.drafts import Draft
from dispatches.models import Dispatch, Status
from organization import rules
from organization.permissions.disclosures import DISCLOSURES
from web.steps import awaited, current
from web.tasks import Calendar, Due, Place, Task, TaskSource, register


class OnOfficeDays(TaskSource):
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
    due, day_label, button, place = "due_on", "期限", "対応", Place.CLOCK
    calendar = Calendar("requests", "開示等請求の決定", 20)
    related, memo = ["requester_kind"], code
    ordering = [F("due_on").asc(nulls_last=True), "-fiscal_year", "-serial"]
    queryset = DisclosureRequest.objects.filter(deadline_runs())

    def read(self, rows: Any) -> QuerySet:
        return super().read(rows.with_statutory_maximum())

    def tasks(self, items: list[Any]) -> list[Task]:
        related_rows.prefetch(items)
        may = {action for action in DISCLOSURES if rules.may_in_state(self.user, action, RequestStatus.OPEN)}
        return [self.line(case, detail=f"つぎの処理：{self._next_step(case, may)}") for case in items]

    def _next_step(self, case: DisclosureRequest, may: set[str]) -> str:
        if case.status != RequestStatus.OPEN:  # whose later steps would take queries of their own
            return "決定の通知"
        steps = steps_of(case, may, self.day)
        if step := current(steps):
            return step.title
        if any(row.answered_on is None for row in related_rows.standing(case, "referrals")):
            return "所管課の回答待ち"
        return (awaited(steps) or steps[-1]).title

    def note(self, items: list[Any]) -> str:
        unconfirmed = any(case.due_on and case.is_statutory_maximum for case in items)
        return f"条例の日数が未確認のため、{STATUTORY_MAXIMUM}の日数で計算した期限を含みます。" if unconfirmed else ""

    def calendar_items(self) -> list[Any]:
        cases = list(super().calendar_items())
        related_rows.prefetch(cases, "referrals")
        return cases

    def dates(self, row: Any) -> Iterator[Due]:
        asked = sorted({one.department.full_name for one in related_rows.standing(row, "referrals")})
        title = f"{row}（{STATUTORY_MAXIMUM}）" if row.is_statutory_maximum else str(row)
        return self.entry(row, title=title, departments=asked)


@register
class RequestsToFinish(TaskSource):
    """From the decision to the closing. A paper under way and an appeal have tasks of their own."""

    code, title, order = "requests_to_finish", "決定後の開示等請求", 22
    actions, counted_in, button, memo = ("close_request",), "request_list", "対応", code
    ordering = ["status", "fiscal_year", "serial"]  # withdrawals last

    def rows(self) -> QuerySet:
        papers = Dispatch.objects.filter(kind=Letter.PAPER_KIND, status__in=(Status.DRAFT, Status.ISSUED))
        under_way = papers.exclude(status=Status.DRAFT, approval="").values("case")
        ended = DisclosureRequest.objects.exclude(status__in=(RequestStatus.OPEN, RequestStatus.CLOSED))
        # Former registers hold withdrawals that nobody closed.
        ended = ended.filter(Q(status=RequestStatus.DECIDED) | Q(received_on__gte=self.day - timedelta(days=365)))
        appealed = Appeal.objects.standing().filter(ruled_on=None).values("case")
        ended = ended.exclude(pk__in=DisclosureRequest.objects.filter(deadline_runs()))  # those are listed as due
        return ended.filter(erased_on=None).exclude(pk__in=under_way).exclude(pk__in=appealed)

    def read(self, rows: QuerySet) -> QuerySet:
        shown = Outcome.objects.standing().filter(case=OuterRef("pk"), kind__in=SHOWING, is_replaced=False)
        shown = shown.filter(case__authority_lost_on=None, case__death_known_on=None)
        owed = shown.exclude(pk__in=Execution.objects.standing().values("outcome"))
        return super().read(with_waits(rows).annotate(awaits_execution=Exists(owed)))

    def task(self, row: Any) -> Task:
        step = "開示の実施" if row.waits_for == DONE and row.awaits_execution else WAITS[row.waits_for]
        return self.line(row, detail=f"つぎの処理：{step}")


@register
class AppealsUnderWay(TaskSource):
    """Of a request that is still open, the appeal is among its own steps."""

    code, title, order = "appeals", "処理中の審査請求", 23
    actions, counted_in, button = ("rule_appeal",), "request_list", "対応"
    name, detail = "{row}の審査請求", "審理、裁決または裁決後の通知が残っています。"

    def rows(self) -> QuerySet:
        waiting = Appeal.objects.standing().filter(Q(ruled_on=None) | not_carried_out()).values("case")
        owed = AppealParty.objects.standing().filter(unserved()).values("case")
        decided = DisclosureRequest.objects.filter(erased_on=None).exclude(status=RequestStatus.OPEN)
        return decided.filter(Q(pk__in=waiting) | Q(pk__in=owed))

    def task(self, row: DisclosureRequest) -> Task:
        return self.line(row, state=("submitted", "対応中"))  # the request itself may be closed


@register
class RequestsToErase(TaskSource):
    code, title, order = "requests_to_erase", "保存年限が経過した開示等請求", 21
    actions = ("erase_request",)
    counted_in, list_url = "request_list", reverse_lazy("request_list", query={"status": KEPT_ENOUGH})
    due, day_label, button, assumed_days = "due_on", "期限", "消去", 365
    ordering, counts_down, memo = ["-fiscal_year", "-serial"], False, code

    def rows(self) -> QuerySet:
        return DisclosureRequest.objects.kept_long_enough(self.day)


@register
class CopiesToCheck(TaskSource):
    code, title, order = "copies", "確認待ちの写し", 22
    actions = ("approve_copy",)
    counted_in, case_field, is_computed = "request_list", "case", True
    button, assumed_days, related = "確認", 7, ["case__key", "outcome"]
    queryset = Document.objects.standing().filter(
        pk__in=Copy.objects.filter(state=CopyState.WAITING).values("document")
    )

    def read(self, rows: QuerySet) -> list[Document]:
        """Not a void copy, and not one's own."""
        return [row for row in super().read(rows) if Draft(row).may_approve(self.user)]

    def key(self, item: Document) -> int:
        return item.case_id

    def task(self, row: Document) -> Task:
        return Task(f"{row}の写し", reverse("view_copy", args=[row.pk]), state=("submitted", "確認待ち"))


@register
class ReferralsToAnswer(OnOfficeDays):
    code, title, order = "referrals", "回答待ちの開示等請求の照会", 40
    actions = ("answer_referral",)
    counted_in, list_url = "referral_list", reverse_lazy("referral_list")
    name, detail = "{row.case}", "{row.department.name}　対象文書の有無を回答してください。{late}"
    due, day_label, button = "due_on", "回答期限", "回答"
    calendar = Calendar("referrals", "開示等請求の照会", 70)
    related, can_return = ["case", "department__parent"], True
    queryset = Referral.objects.standing().filter(answered_on=None)

    def task(self, row: Referral) -> Task:
        state = ("returned", "差戻し") if row.return_reason else ("submitted", "回答待ち")
        return self.line(row, state=state, step_url=reverse("answer_referral", args=[row.pk]))


register(RemediesToRecord)
