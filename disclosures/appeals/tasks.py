"""Home page tasks for appeals: what the office must do, or whom it is waiting for."""

from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse

from disclosures.appeals import searches
from disclosures.appeals.next_actions import first_action_label, letter_task_fields, next_action_label, unsent_notices
from disclosures.appeals.notices import required_notices
from disclosures.appeals.pending_events import AppealWait, paper_stages, public_notice_wait, waits_of
from disclosures.appeals.procedure_warnings import open_oral_hearing, owes_forwarding, why_moot
from disclosures.appeals.rules import (
    CONCLUSION_TOLD,
    RULING_TOLD,
    kept_for_statistics,
    not_carried_out,
    parties_of,
    unserved,
)
from disclosures.appeals.stays import STAY_DECISIONS, needs_stay_answer
from disclosures.cases import prefetches
from disclosures.deadlines.notice_dates import deadline_runs
from disclosures.models import Appeal, AppealEvent, AppealParty, DisclosureRequest, EventKind, RequestStatus
from nerima_core.dispatches.models import Approval
from nerima_core.web.tasks import Priority, Task, TaskSource

_LAST_EVENT = Coalesce("ruled_on", "reported_on", "consulted_on", "filed_on")
_LAST_EVENTS = Appeal.objects.standing().filter(case=OuterRef("pk")).values(day=_LAST_EVENT)


class StaysToDecide(TaskSource):
    """Tasks for undecided applications for a stay of execution (執行停止).

    The law sets no deadline, but requires a prompt decision (行政不服審査法第25条第7項).
    """

    code = "stay_applications"
    title = "決定していない執行停止の申立て"
    order = 19
    priority = Priority.PROMPT
    verb = "執行停止をするかどうかを決定する"
    button = "決定"
    actions = ("decide_stay",)
    counted_in = "request_list"
    case_field = "case"
    name = "{row.case}の執行停止の申立て"
    detail = "速やかに決定してください（行政不服審査法第25条第7項）。"
    related = ["case"]
    assumed_days = 1
    is_urgent = True
    kept_with = __name__
    is_personal = False

    def rows(self) -> QuerySet:
        events = AppealEvent.objects.standing()
        day = OuterRef("happened_on")
        is_later = Q(happened_on__gt=day) | Q(happened_on=day, pk__gt=OuterRef("pk"))
        decisions = events.filter(is_later, appeal=OuterRef("appeal"), kind__in=STAY_DECISIONS)
        applications = events.filter(kind=EventKind.STAY_ASKED, appeal__ruled_on=None, appeal__is_removed=False)
        return applications.filter(~Exists(decisions))

    def url_of(self, row: AppealEvent) -> str:
        return reverse("decide_stay", args=[row.case_id, row.appeal_id])

    def task(self, row: AppealEvent) -> Task:
        return self.line(row, state=("submitted", "未決定"), since=row.happened_on)


class AppealsUnderWay(TaskSource):
    """Tasks for requests with an unfinished appeal.

    An undecided request whose deadline is still running is left out, because it has a task of its own.
    """

    code = "appeals"
    title = "処理中の審査請求"
    order = 23
    priority = Priority.PROMPT
    verb = "審査請求の手続を進める"
    actions = ("rule_appeal",)
    counted_in = "request_list"
    name = "{row}の審査請求"
    detail = "審理、裁決または裁決後の通知が残っています。"
    arose = Subquery(_LAST_EVENTS.order_by("-day")[:1])
    has_further_steps = True
    kept_with = __name__
    is_personal = False

    def rows(self) -> QuerySet:
        decided = DisclosureRequest.objects.filter(~Q(status=RequestStatus.OPEN) | ~deadline_runs(), erased_on=None)
        return decided.filter(pk__in=open_appeals().values("case"))

    def read(self, rows: QuerySet) -> QuerySet:
        """Annotate each request with `has_begun`: whether any of its appeals may have gone beyond being received.

        An appeal that was only received awaits nobody, so its related rows need not be loaded.
        """
        has_begun = Q(consulted_on__isnull=False) | Q(letters__isnull=False) | Q(events__isnull=False)
        has_begun |= Q(parties__defence_told_on__isnull=False) | Q(ruled_on__isnull=False) | ~Q(draft_ruling="")
        has_begun |= Q(outcome=None) | Q(filed_against__isnull=False)  # these may have become moot
        return super().read(rows.annotate(has_begun=Exists(Appeal.objects.filter(has_begun, case=OuterRef("pk")))))

    def tasks(self, items: list[Any]) -> list[Task]:
        # A reopened request needs a decision, whatever its appeal is waiting for.
        begun = [case for case in items if case.has_begun and case.status != RequestStatus.OPEN]
        prefetches.prefetch(begun, "appeals", "appeal_parties", "appeal_events", "letters", "outcomes")
        prefetches.prefetch(list(filter(searches.appeal_awaiting_redecision, begun)), "referrals")
        open_keys = set(open_appeals().filter(case__in=begun).values_list("pk", flat=True))
        fields: dict[DisclosureRequest, dict[str, Any]] = {
            case: {"verb": first_action_label(case), "state": ("submitted", "対応中")} for case in items
        }
        for case in begun:
            appeals = [appeal for appeal in prefetches.active_rows(case, "appeals") if appeal.pk in open_keys]
            fields[case] |= _task_fields(case, appeals, self.day)
        return [self.line(case, **fields[case]) for case in items]


def open_appeals() -> QuerySet:
    unserved_appeals = AppealParty.objects.standing().filter(unserved()).values("appeal")
    appeals = Appeal.objects.standing().exclude(kept_for_statistics())
    return appeals.filter(Q(ruled_on=None) | not_carried_out() | Q(pk__in=unserved_appeals))


def _task_fields(case: DisclosureRequest, appeals: list[Appeal], today: date) -> dict[str, Any]:
    """Return the Task fields for the request's open appeals: the office's next action, or else what it awaits."""
    waits: list[AppealWait] = []
    if not any(map(unsent_notices, appeals)) and (referrals := searches.awaited_referrals(case)):
        due_on = min(referral.due_on for referral in referrals)
        detail = "裁決に基づく決定のため、所管課の回答を待っています。"
        fields = {"verb": "所管課に回答を督促する", "detail": detail, "day": due_on, "target": due_on}
        return fields | {"is_awaited": today <= due_on}
    for appeal in appeals:
        if paper_stages(appeal) == {Approval.REQUESTED}:
            continue
        own = list(waits_of(appeal, today))
        if not own or _has_work(appeal):
            return letter_task_fields(case, appeals) or {"verb": next_action_label(appeal)}
        waits += own
    if not waits:
        return {"verb": "決裁の状況を確認する", "detail": "書類の決裁を待っています。", "is_awaited": True}
    first = min(waits, key=lambda wait: wait.until)
    return {
        "verb": first.expected.late_verb,
        "detail": f"{first.expected.heading}。",
        "day": first.until,
        "target": first.until,
        "is_awaited": today <= first.until,
    }


def _has_work(appeal: Appeal) -> bool:
    parties = parties_of(appeal)
    if appeal.ruled_on:
        to_serve = [party for party in parties if RULING_TOLD in required_notices(party) and not party.ruling_told_on]
        return not all(map(public_notice_wait, to_serve))
    events = prefetches.of(appeal, "appeal_events")
    unsent = unsent_notices(appeal) - {CONCLUSION_TOLD}
    hearing = open_oral_hearing(events)
    has_duty = owes_forwarding(appeal) or needs_stay_answer(appeal) or (hearing and not hearing.due_on)
    return bool(unsent or has_duty or paper_stages(appeal) or appeal.draft_ruling or why_moot(appeal))
