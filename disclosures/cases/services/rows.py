"""請求の行: the request under its lock, as every step begins."""

from datetime import date
from typing import Any

from django.db.models import Min

from disclosures.models import ENDINGS, DisclosureRequest, OutcomeKind, RequestStatus
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class RowTakenBack(DomainError):
    """取り消された行: somebody took it back meanwhile."""

    default_message = "この登録は、別の画面で取り消されています。"


class OtherState(rules.NotPermitted):
    """状態の変わった請求: withdrawn, decided or closed since somebody opened the page."""

    def __init__(self, action: str, case: DisclosureRequest) -> None:
        super().__init__(action)
        label, state = rules.RULES[action].label, case.get_status_display()
        self.args = (f"この請求は、現在「{state}」のため、「{label}」はできません。保存していません。",)


class WrongDay(DomainError):
    """ありえない日: before the request, or to come."""


def locked(case: DisclosureRequest, actor: Actor, action: str) -> DisclosureRequest:
    """The request as it stands, kept from others until the transaction ends. Raises NotPermitted, RowTakenBack."""
    try:
        case = DisclosureRequest.objects.select_for_update(of=("self",)).select_related("key").get(pk=case.pk)
    except DisclosureRequest.DoesNotExist:
        raise RowTakenBack from None
    require(actor, action, case, case)
    return case


def require(actor: Actor, action: str, row: Any, case: DisclosureRequest) -> None:
    """As rules.require; who has the action on other requests is told the state of this one. Raises NotPermitted."""
    try:
        rules.require(actor, action, row)
    except rules.NotPermitted:
        if rules.may(actor, action):
            raise OtherState(action, case) from None
        raise


def locked_row(row: Any, actor: Actor, action: str) -> Any:
    """A row of a request as it stands, its request under lock. Raises NotPermitted, RowTakenBack."""
    case = locked(row.case, actor, action)
    found = type(row).objects.standing().filter(pk=row.pk, case=case).first()
    if found is None:
        raise RowTakenBack
    found.case = case
    return found


def settled_status(case: DisclosureRequest) -> RequestStatus:
    """Decided, unless it ended without any decision and no appeal against 不作為 needs its steps."""
    kinds = set(case.outcomes.standing().values_list("kind", flat=True))
    if kinds.difference(ENDINGS) or case.appeals.standing().exists():
        return RequestStatus.DECIDED
    return RequestStatus.DECEASED if OutcomeKind.DECEASED in kinds else RequestStatus.WITHDRAWN


def first_step(case: DisclosureRequest) -> date | None:
    """The earliest day on which something was decided or asked about the request; None while nothing was."""
    found = [
        case.outcomes.standing().aggregate(day=Min("decided_on")),
        case.referrals.standing().aggregate(day=Min("asked_on")),
        case.third_parties.standing().aggregate(day=Min("asked_on")),
        case.appeals.standing().aggregate(day=Min("filed_on")),
    ]
    return min((one["day"] for one in found if one["day"]), default=None)


def require_day(case: DisclosureRequest, what: str, day: date, on: date) -> None:
    """Raise WrongDay unless `day` lies between the request and today (`on`)."""
    if day < case.received_on:
        raise WrongDay(f"{what}（{format_date(day)}）が、請求のあった日（{format_date(case.received_on)}）より前です。")
    if day > on:
        raise WrongDay(f"{what}（{format_date(day)}）は、本日（{format_date(on)}）より後です。")
