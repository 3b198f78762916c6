"""はじめの画面のうち、開示等請求: what the office has to decide, the nearest day first, and what it may erase."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from common.compiled import CompiledQuery
from common.expressions import CountOf
from common.wareki import format_date
from disclosures.models import DisclosureRequest, RequestStatus
from disclosures.narrowing import KEPT_ENOUGH, by_urgency
from disclosures.steps.upcoming import with_next_step
from disclosures.terms import STATUTORY_MAXIMUM
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import User

_GROUPS = {
    RequestStatus.OPEN: ("requests", "処理中の開示等請求", "対応", RequestStatus.OPEN),
    RequestStatus.CLOSED: ("requests_to_erase", "保存年限が経過した開示等請求", "消去", KEPT_ENOUGH),
}


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """決定を待っている開示等請求 and those whose retention period is over; by number alone, one statement each."""
    if not rules.may(user, "receive_request"):
        return []
    found = {
        RequestStatus.OPEN: _most_urgent(today) if "receive_request" in pending else [],
        RequestStatus.CLOSED: _erasable(today),
    }
    return [_group(status, rows, today) for status, rows in found.items() if rows]


@CompiledQuery
def _most_urgent(today: date) -> QuerySet:
    running = DisclosureRequest.objects.running()
    return _first(by_urgency(with_next_step(running.with_statutory_maximum(), today)), running)


def _erasable(today: date) -> list[DisclosureRequest]:
    rows = DisclosureRequest.objects.kept_long_enough(today)
    return list(_first(rows.order_by("-fiscal_year", "-serial"), rows))


def _first(ordered: QuerySet, counted: QuerySet) -> QuerySet:
    first: QuerySet = ordered.annotate(total_rows=CountOf(counted))[:SHOWN]
    return first


def _group(status: str, rows: Sequence[Any], today: date) -> Group:
    code, title, action, asked = _GROUPS[RequestStatus(status)]
    url = f"{reverse('request_list')}?status={asked}"
    unconfirmed = status == RequestStatus.OPEN and any(case.due_on and case.is_statutory_maximum for case in rows)
    note = f"条例の日数が未確認のため、{STATUTORY_MAXIMUM}の日数で計算した期限を含みます。" if unconfirmed else ""
    return Group(code, title, "期限", action, [_row(case, today) for case in rows], rows[0].total_rows, url, note)


def _row(case: DisclosureRequest, today: date) -> Row:
    runs = case.status == RequestStatus.OPEN and case.due_on is not None
    waits = case.next_step if case.status == RequestStatus.OPEN else ""
    return Row(
        title=str(case),
        url=case.get_absolute_url(),
        detail=f"つぎの処理：{waits}" if waits else "",
        state=case.shown_state.code,
        state_words=case.shown_state.label,
        day=format_date(case.due_on, "short") if case.due_on else "",
        days_left=(case.due_on - today).days if runs else None,
    )
