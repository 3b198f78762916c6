"""The legal rules of an appeal: when a consultation (諮問) is needed, what may follow the ruling, and what is
outstanding.
"""

from collections.abc import Collection
from copy import copy
from datetime import date

from django.core.exceptions import ValidationError
from django.db.models import Exists, F, OuterRef, Q

from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import Organ
from disclosures.decisions.outcomes import SHOWING, WITHOUT_DOCUMENTS
from disclosures.kinds import ACT_BEGINS, RequestKind
from disclosures.models import (
    Appeal,
    AppealParty,
    DisclosureRequest,
    Execution,
    Letter,
    LetterKind,
    Outcome,
    OutcomeKind,
    PartyRole,
    Ruling,
    ThirdParty,
)

CONSULTATION_TOLD, RULING_TOLD, DISCLOSURE_TOLD = "consultation_told_on", "ruling_told_on", "disclosure_told_on"
ORDER_TOLD, DEFENCE_TOLD = "order_told_on", "defence_told_on"
CONCLUSION_TOLD, CHANGE_TOLD = "conclusion_told_on", "change_told_on"
STAY_TOLD, STAY_END_TOLD = "stay_told_on", "stay_end_told_on"
NOTICES = {
    STAY_TOLD: "執行停止の通知",
    STAY_END_TOLD: "執行停止の終了の通知",
    ORDER_TOLD: "補正命令書の送付",
    DEFENCE_TOLD: "弁明書の送付",
    CONCLUSION_TOLD: "審理手続の終結の通知",
    CHANGE_TOLD: "決定の取消しまたは変更の通知",
    CONSULTATION_TOLD: "諮問をした旨の通知",
    RULING_TOLD: "裁決書の送付",
    DISCLOSURE_TOLD: "裁決により開示する旨の通知",
}
IN_THE_PROCEEDINGS = (PartyRole.APPELLANT, PartyRole.PARTICIPANT)
UPHOLDING = (Ruling.UPHELD, Ruling.PARTLY_UPHELD)
FULL_GRANT_ONLY = "審査会の答申を経ずに認容したときは、請求の全部に応じる決定に限られます（法第105条第1項）。"
_NO_RESULTS = (OutcomeKind.TRANSFERRED, OutcomeKind.REVOKED)  # no new decision of the same kind follows these
_WON = Q(ruling__in=UPHOLDING, is_by_third_party=False, outcome__isnull=False)
# A closing dated on the filing day counts as earlier than the appeal, even if the ruling has that date too.
NOT_CLOSED_SINCE = Q(case__closed_on=None) | Q(case__closed_on__lt=F("ruled_on")) | Q(case__closed_on=F("filed_on"))
DECEASED_PARTY = Q(case__death_known_on__isnull=False, third_party=None, name="")


def objectors(appeal: Appeal) -> list[ThirdParty]:
    """Return the third parties who objected in writing (反対意見書) about the appeal's data, whether
    disclosed or not.
    """
    rows = [row for row in prefetches.active_rows(appeal.case, "third_parties") if row.opposes]
    return [
        row
        for row in rows
        if row.document is None
        or appeal.outcome_id in (None, row.document.outcome_id)
        or row.document.former.filter(outcome=appeal.outcome_id).exists()
    ]


def why_consultation_is_needed(appeal: Appeal, ruling: Ruling, *, grants_all: bool) -> str:
    """Return a message saying why this ruling requires consulting the review board first.

    Returns "" in the cases of 法第105条第1項各号, and for a withdrawn appeal.
    """
    if ruling in (Ruling.INADMISSIBLE, Ruling.WITHDRAWN):
        return ""
    if ruling != Ruling.UPHELD:
        return "裁決は、答申の後に行います。"
    if objectors(appeal):
        return "反対意見書が提出されているため、全部を認容するときも諮問が必要です（法第105条第1項第2号）。"
    if appeal.is_by_third_party or (appeal.outcome_id is None and not grants_all):
        return "諮問を省略できるのは、請求の全部に応じる裁決をするときだけです（法第105条第1項）。"
    return ""


def as_ruled(appeal: Appeal) -> Appeal:
    """Return the appeal or, if it has a draft ruling, an unsaved copy that treats the draft as the ruling."""
    if not appeal.draft_ruling:
        return appeal
    planned = copy(appeal)
    planned.ruling = appeal.draft_ruling
    return planned


def overturns(appeal: Appeal) -> bool:
    """Return whether the appeal's ruling revokes or changes a decision, so that a new decision must follow."""
    return appeal.ruling in UPHOLDING and appeal.outcome is not None and appeal.outcome.kind not in _NO_RESULTS


def is_won(appeal: Appeal) -> bool:
    """Return whether the appeal is the requester's and its ruling overturns the decision."""
    return overturns(appeal) and not appeal.is_by_third_party


def discloses_more(appeal: Appeal) -> bool:
    """Return whether the ruling overturns a decision on a disclosure request in the requester's favour."""
    return is_won(appeal) and appeal.case.kind == RequestKind.DISCLOSURE


def results_after(appeal: Appeal) -> list[OutcomeKind]:
    """Return the results that may be notified after the ruling: the one entered, or else all that are allowed."""
    return [OutcomeKind(appeal.new_kind)] if appeal.new_kind else results_allowed(appeal)


def results_allowed(appeal: Appeal) -> list[OutcomeKind]:
    """Return the results that a new decision on the request may have after the appeal's ruling.

    A requester's appeal upheld without the review board allows only a full grant. Otherwise, if the overturned decision
    did not examine the data itself, the new one may still refuse it or find that it does not exist.
    """
    if appeal.outcome is None or not overturns(appeal):
        return []
    if appeal.is_by_third_party:  # after a procedural revocation, the same result is possible
        whole = [OutcomeKind.REFUSED, OutcomeKind.PARTIAL, OutcomeKind.FULL]
        return whole if appeal.ruling == Ruling.UPHELD else [OutcomeKind.PARTIAL]
    if appeal.ruling == Ruling.UPHELD and appeal.reported_on is None:
        return [OutcomeKind.FULL if appeal.case.kind == RequestKind.DISCLOSURE else OutcomeKind.ACCEPTED]
    is_unexamined = OutcomeKind(appeal.outcome.kind) in {*WITHOUT_DOCUMENTS, OutcomeKind.DISMISSED}
    if appeal.case.kind != RequestKind.DISCLOSURE:
        return [OutcomeKind.ACCEPTED, OutcomeKind.DECLINED] if is_unexamined else [OutcomeKind.ACCEPTED]
    shown = [OutcomeKind.FULL, OutcomeKind.PARTIAL] if appeal.ruling == Ruling.UPHELD else [OutcomeKind.PARTIAL]
    return [*shown, OutcomeKind.REFUSED, OutcomeKind.ABSENT] if is_unexamined else shown


def corrects() -> Q:
    """Return a filter for the appeals whose ruling leads to granting a correction (訂正)."""
    return grants() & Q(case__kind=RequestKind.CORRECTION)


def grants() -> Q:
    """Return a filter for the appeals whose ruling leads to granting a correction or suspension of use.

    It is the query equivalent of `Decision.corrects`, for lists of requests.
    """
    told = Letter.objects.issued().filter(appeal=OuterRef("pk"), kind=LetterKind.DECISION)
    accepted = Exists(told.filter(layout_code__endswith=f"-{OutcomeKind.ACCEPTED}"))
    is_examined = Q(outcome__kind__in=(OutcomeKind.DECLINED, OutcomeKind.PARTLY_ACCEPTED))
    return _WON & (is_examined | Q(accepted) | Q(new_kind=OutcomeKind.ACCEPTED, new_decided_on__isnull=False))


def not_carried_out() -> Q:
    """Return a filter for the appeals whose overturning ruling has not been acted on.

    No new decision notice was sent, and what the requester won was not executed. Requests closed after the ruling are
    excluded.
    """
    told = Letter.objects.sent().filter(appeal=OuterRef("pk"), kind=LetterKind.DECISION)
    # On the day of the ruling itself, an execution may still be that of the first decision.
    same_day = Q(executed_on=OuterRef("ruled_on")) & ~Q(outcome__kind__in=SHOWING)
    since = Q(executed_on__gt=OuterRef("ruled_on")) | same_day
    shown = Execution.objects.standing().filter(since, outcome=OuterRef("outcome"))
    overturned = Q(ruling__in=UPHOLDING, outcome__isnull=False) & ~Q(outcome__kind__in=_NO_RESULTS)
    untold = ~Q(Exists(told)) & Q(new_notified_on=None)
    return overturned & NOT_CLOSED_SINCE & untold & (Q(is_by_third_party=True) | ~Q(Exists(shown)))


def kept_for_statistics() -> Q:
    """Return a filter for the appeals from before the Act that are kept only for statistics and need no action.

    Their request is closed, and unlike appeals handled in this system they have neither a party nor a notified
    decision.
    """
    return Q(
        ~Exists(AppealParty.objects.filter(appeal=OuterRef("pk"))),
        case__closed_on__lt=ACT_BEGINS,
        filed_on__lt=ACT_BEGINS,
        outcome__isnull=False,
        outcome__notified_on=None,
        consulted_on=None,
        ruled_on=None,
    )


def unserved() -> Q:
    """Return a filter for the parties still to be sent the written ruling (裁決書), or a notice of what it changed.

    If the request was closed after the ruling, only the appellant and participants match.
    """
    ruled = Q(appeal__is_removed=False, appeal__ruled_on__isnull=False) & ~Q(appeal__ruling=Ruling.WITHDRAWN)
    is_open = Q(case__closed_on=None) | Q(case__closed_on__lt=F("appeal__ruled_on"))
    changed = Q(appeal__ruling__in=UPHOLDING, appeal__outcome__kind__in=SHOWING) & is_open
    served = Q(role__in=IN_THE_PROCEEDINGS) | (Q(role=PartyRole.REQUESTER, appeal__ruling__in=UPHOLDING) & is_open)
    told = Q(role=PartyRole.OBJECTOR, third_party__told_on__isnull=False, change_told_on=None)
    return ruled & ~DECEASED_PARTY & ((served & Q(ruling_told_on=None)) | (changed & told))


def check_full_grant(case: DisclosureRequest, kind: str, decided_on: date, organs: Collection[Organ]) -> None:
    """Raise ValidationError if the decision must grant the request in full and `kind` does not.

    An organ (実施機関) is bound to do so once an appeal against its inaction (不作為) was upheld without the review
    board.
    """
    if kind in (OutcomeKind.FULL, OutcomeKind.ACCEPTED):
        return
    rows = [one for one in prefetches.active_rows(case, "appeals") if not (one.outcome_id or one.reported_on)]
    upheld = [one for one in rows if one.ruling == Ruling.UPHELD and one.ruled_on <= decided_on]
    if any(one.organ is None or one.organ in organs for one in upheld):
        raise ValidationError({"kind": FULL_GRANT_ONLY})


def parties_of(appeal: Appeal) -> list[AppealParty]:
    """Return the appeal's parties, the appellant first, with their appeal and request already loaded."""
    rows = prefetches.of(appeal, "appeal_parties")
    for row in rows:
        if row.third_party is not None:
            row.third_party.case = appeal.case
    return sorted(rows, key=lambda row: PartyRole.values.index(row.role))


def first_served(appeal: Appeal) -> AppealParty | None:
    """Return the appeal's party whose certified copy of the ruling (謄本) is approved together with the draft ruling.

    That is the first party to the proceedings, skipping a requester who has died. Returns None if there is none.
    """
    is_alive = appeal.case.death_known_on is None
    served = (one for one in parties_of(appeal) if one.role in IN_THE_PROCEEDINGS)
    return next((one for one in served if is_alive or not one.is_requester), None)


def rulings_on(outcome: Outcome) -> list[Appeal]:
    """Return the appeals against the decision that have ended, by a ruling or by withdrawal."""
    rows = prefetches.active_rows(outcome.case, "appeals")
    return [row for row in rows if row.outcome_id == outcome.pk and row.ruled_on]
