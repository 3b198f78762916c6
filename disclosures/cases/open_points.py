"""残っていること: what a request waits for, asked of its rows; the list names the first, the closing all of them."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache, reduce
from operator import or_
from typing import Any

from django.db.models import Case, CharField, Exists, F, IntegerField, OuterRef, Q, QuerySet, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce
from django.db.models.lookups import GreaterThan

from disclosures.appeals.rules import DECEASED_PARTY, NOT_CLOSED_SINCE, UPHOLDING, corrects, not_carried_out, unserved
from disclosures.cases import prefetches
from disclosures.decisions.outcomes import ACCEPTING, SHOWING
from disclosures.execution.corrections_and_suspensions import OWED_BY_DEPARTMENT, OWED_BY_OFFICE
from disclosures.execution.recipients import untold
from disclosures.kinds import ACT_BEGINS, RequestKind
from disclosures.models import (
    ENDINGS,
    Appeal,
    AppealParty,
    DisclosureRequest,
    Document,
    Execution,
    Handover,
    Outcome,
    OutcomeKind,
    Payment,
    PaymentKind,
    RecipientNotice,
    Referral,
    RequestCorrection,
    RequestStatus,
    Ruling,
)
from nerima_core.common.request_cache import remember, request_cached

_WITHDRAWN = Q(status=RequestStatus.WITHDRAWN)
# 却下 and 取下げ wait for no 補正 and no answer, and none can be registered after them.
_CUT_SHORT = Outcome.objects.standing().filter(case=OuterRef("pk"), kind__in=(OutcomeKind.DISMISSED, *ENDINGS))
_ENDED_EARLY = _WITHDRAWN | (~Q(status=RequestStatus.OPEN) & Q(Exists(_CUT_SHORT)))
_LAPSED = Q(authority_lost_on__isnull=False) | Q(death_known_on__isnull=False)
_NEVER = Q(pk__in=[])
_REVOKING = Appeal.objects.standing().filter(outcome=OuterRef("pk"), is_by_third_party=True, ruling__in=UPHOLDING)
_LISTED = RecipientNotice.objects.standing().filter(case=OuterRef("case"))


@dataclass(frozen=True)
class OpenPoint:
    """残っていること: in words for a list and for who wants to close; `rows` of `model` that are open.

    `unless` names requests of which it is not asked: nobody answers or decides for one that was withdrawn.
    """

    code: str
    waits: str
    refusal: str
    model: Any
    rows: Q
    unless: Q = _NEVER

    def stands(self) -> Q:
        """The requests that have such a row."""
        open_rows = self.model.objects.standing().filter(self.rows, case=OuterRef("pk"))
        return Q(Exists(open_rows)) & ~self.unless


POINTS: Sequence[OpenPoint] = (
    OpenPoint(
        "correction_notice", "補正の求めの送付", "補正を求める通知が未送付です", RequestCorrection,
        Q(corrected_on=None, is_notice_unsent=True), _ENDED_EARLY,
    ),
    OpenPoint(
        "correction", "補正", "補正が完了していません", RequestCorrection, Q(corrected_on=None), _ENDED_EARLY
    ),
    OpenPoint("referral", "所管課の回答", "回答のない照会があります", Referral, Q(answered_on=None), _ENDED_EARLY),
    OpenPoint("document", "文書の決定", "未決定の文書があります", Document, Q(outcome=None), _WITHDRAWN),
    OpenPoint("revision", "決定の見直し", "決定の見直しが完了していません", Outcome, ~Q(awaits="")),
    OpenPoint(
        "notice", "決定の通知", "通知していない決定があります",
        Outcome, Q(notified_on=None) & ~Q(kind=OutcomeKind.WITHDRAWN) & ~Q(Exists(_REVOKING)),
        _LAPSED,
    ),
    OpenPoint("fee", "費用", "未受領の費用があります", Execution, Q(fee__gt=0, paid_on=None)),
    OpenPoint(
        "consultation_notice", "諮問の通知", "諮問をした旨を通知していない関係人がいます", AppealParty,
        Q(appeal__is_removed=False, appeal__consulted_on__isnull=False, consultation_told_on=None)
        & ~Q(appeal__ruling=Ruling.WITHDRAWN) & ~DECEASED_PARTY,
        Q(received_on__lt=ACT_BEGINS),
    ),
    OpenPoint("appeal", "審査請求の裁決", "裁決のない審査請求があります", Appeal, Q(ruled_on=None)),
    OpenPoint(
        "board", "諮問の取下げ", "諮問の取下げを審査会に通知していません", Appeal,
        Q(ruled_on__isnull=False, consulted_on__isnull=False, reported_on=None, board_told_on=None),
        Q(status=RequestStatus.CLOSED),
    ),
    OpenPoint("ruling_notice", "裁決書の送付", "裁決書を送付していない関係人がいます", AppealParty, unserved()),
    OpenPoint(
        "granted", "裁決に基づく決定",
        "認容の裁決に基づく決定を通知していません",
        Appeal, not_carried_out(), _LAPSED,
    ),
    OpenPoint("remedy", "所管課の実施", "所管課が訂正または利用停止を実施していません", Referral, OWED_BY_DEPARTMENT),
    OpenPoint("own_remedy", "実施の登録", "訂正または利用停止の実施を登録していません", Outcome, OWED_BY_OFFICE),
    OpenPoint(
        "recipients", "提供先の確認", "訂正した情報の提供先を確認していません",
        Outcome, Q(kind__in=ACCEPTING, case__kind=RequestKind.CORRECTION) & ~Q(Exists(_LISTED)),
    ),
    OpenPoint(
        "ruled_recipients", "提供先の確認", "裁決により訂正した情報の提供先を確認していません",
        Appeal, corrects() & NOT_CLOSED_SINCE & ~Q(Exists(_LISTED)),
    ),
    OpenPoint("recipient", "提供先への通知", "通知していない提供先があります", RecipientNotice, untold()),
)  # fmt: skip
UNDECIDED, EXECUTE, DONE = "undecided", "execute", "done"
REFUND = "refund"
WAITS = {point.code: point.waits for point in POINTS} | {UNDECIDED: "決定", EXECUTE: "開示の実施", DONE: "終了"}
WAITS[REFUND] = "費用の還付"
_NOTHING_DECIDED = "決定がありません"


def awaits_execution() -> Exists:
    """The requests with a notified disclosure that is not carried out in full. It does not bar the closing."""
    shown = Outcome.objects.standing().filter(case=OuterRef("pk"), kind__in=SHOWING, is_replaced=False)
    shown = shown.filter(case__authority_lost_on=None, case__death_known_on=None, notified_on__isnull=False)
    handed = Handover.objects.standing().filter(execution__isnull=False, execution__returned_on=None)
    left = Document.objects.standing().filter(outcome__in=handed.values("execution__outcome"))
    left = left.exclude(pk__in=handed.values("document"))
    delivered = Execution.objects.standing().filter(returned_on=None)
    owed = shown.filter(~Q(pk__in=delivered.values("outcome")) | Q(documents__in=left))
    return Exists(owed)


def _awaits_execution_after_ruling() -> Exists:
    """Return a filter for the requests that have won a disclosure on appeal, and have been given nothing since."""
    since = Execution.objects.standing().filter(outcome=OuterRef("outcome"), executed_on__gte=OuterRef("ruled_on"))
    won = Appeal.objects.standing().filter(case=OuterRef("pk"), is_by_third_party=False, new_kind__in=SHOWING)
    won = won.filter(case__authority_lost_on=None, case__death_known_on=None, outcome__is_replaced=False)
    return Exists(won.filter(~Exists(since.filter(returned_on=None))))


def _is_overpaid() -> GreaterThan:
    """Return the requests that hold more money than their executions cost (disclosures.execution.payment_balances)."""
    signed = Case(When(kind=PaymentKind.REFUNDED, then=-F("amount")), default="amount", output_field=IntegerField())
    payments = Payment.objects.standing().filter(case=OuterRef("pk")).exclude(kind=PaymentKind.WAIVED)
    held = payments.order_by().values("case").annotate(total=Sum(signed)).values("total")
    executions = Execution.objects.standing().filter(~Q(charge=None) | Q(paid_on=None), case=OuterRef("pk"))
    cost = executions.order_by().values("case").annotate(total=Sum("fee")).values("total")
    return GreaterThan(Subquery(held), Coalesce(Subquery(cost), 0, output_field=IntegerField()))


def with_waits(rows: QuerySet[DisclosureRequest]) -> QuerySet[DisclosureRequest]:
    """The requests with `waits_for`, a code of WAITS; empty for closed ones."""
    return rows.annotate(waits_for=_first_open_point())


@cache  # it is the same for every query, and costly to put together
def _first_open_point() -> Case:
    return Case(
        When(status=RequestStatus.CLOSED, then=Value("")),
        *(When(point.stands(), then=Value(point.code)) for point in POINTS),
        When(status=RequestStatus.OPEN, then=Value(UNDECIDED)),
        When(awaits_execution() | _awaits_execution_after_ruling(), then=Value(EXECUTE)),
        When(_is_overpaid(), then=Value(REFUND)),
        default=Value(DONE),
        output_field=CharField(),
    )


@cache  # as `_first_open_point`
def anything_open() -> Q:
    """The requests of which some point is open, also closed ones: a complaint may come afterwards."""
    return reduce(or_, (point.stands() for point in POINTS))


@cache  # as `_first_open_point`
def _point_flags() -> dict[str, Case]:
    return {point.code: Case(When(point.stands(), then=Value(1)), default=Value(0)) for point in POINTS}


@request_cached
def refusals(case: DisclosureRequest) -> list[str]:
    """Why the request cannot be closed yet, each in words; one statement."""
    return _refusals(case, POINTS)


@request_cached
def shown_refusals(case: DisclosureRequest) -> list[str]:
    """Return `refusals` for a page. It leaves out the points for whose model the page has found no row."""
    found = _refusals(case, [point for point in POINTS if not prefetches.has_none(case, point.model)])
    remember(refusals, found, case)
    return found


def _refusals(case: DisclosureRequest, points: Sequence[OpenPoint]) -> list[str]:
    decided = Exists(Outcome.objects.standing().filter(case=OuterRef("pk")))
    found = DisclosureRequest.objects.filter(pk=case.pk).annotate(is_decided=decided, state=F("status"))
    flags = {point.code: _point_flags()[point.code] for point in points}
    row = found.values("is_decided", "state", **flags).get()
    nothing = row["state"] == RequestStatus.OPEN and not row["is_decided"]
    return [point.refusal for point in points if row[point.code]] + ([_NOTHING_DECIDED] if nothing else [])
