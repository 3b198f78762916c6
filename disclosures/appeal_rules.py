"""What an appeal requires: when a 諮問 is needed, who is owed which notice, and the wait of 法第107条."""

from datetime import date

from django.db.models import Exists, F, OuterRef, Q

from common.regime import Regime
from disclosures.kinds import RequestKind
from disclosures.models import (
    Appeal,
    AppealParty,
    Execution,
    Letter,
    LetterKind,
    LetterStatus,
    Outcome,
    OutcomeKind,
    PartyRole,
    Ruling,
    ThirdParty,
)
from disclosures.outcomes import SHOWING, WITHOUT_DOCUMENTS

CONSULTATION_TOLD, RULING_TOLD, DISCLOSURE_TOLD = "consultation_told_on", "ruling_told_on", "disclosure_told_on"
NOTICES = {
    CONSULTATION_TOLD: "諮問をした旨の通知",
    RULING_TOLD: "裁決書の送付",
    DISCLOSURE_TOLD: "裁決により開示する旨の通知",
}
IN_THE_PROCEEDINGS = (PartyRole.APPELLANT, PartyRole.PARTICIPANT)
_UPHELD = (Ruling.UPHELD, Ruling.PARTLY_UPHELD)
_NOT_UPHELD = (Ruling.INADMISSIBLE, Ruling.REJECTED, Ruling.PARTLY_UPHELD)
_WON = Q(ruling__in=_UPHELD, is_by_third_party=False, outcome__isnull=False)
NOT_CLOSED_SINCE = Q(case__closed_on=None) | Q(case__closed_on__lt=F("ruled_on"))


def objectors(appeal: Appeal) -> list[ThirdParty]:
    """Who sent a 反対意見書 about the data of the appeal, whether or not the decision discloses it."""
    rows = appeal.case.third_parties.standing().filter(opposes=True).select_related("document")
    return [row for row in rows if row.document is None or appeal.outcome_id in (None, row.document.outcome_id)]


def why_consultation_is_needed(appeal: Appeal, ruling: Ruling, *, grants_all: bool) -> str:
    """A sentence; empty in the cases of 法第105条第1項各号, and for an appeal that was withdrawn."""
    if ruling in (Ruling.INADMISSIBLE, Ruling.WITHDRAWN):
        return ""
    if ruling != Ruling.UPHELD:
        return "裁決は、答申の後に行います。"
    if objectors(appeal):
        return "反対意見書が提出されているため、全部を認容するときも諮問が必要です（法第105条第1項第2号）。"
    if appeal.is_by_third_party or (appeal.outcome_id is None and not grants_all):
        return "諮問を省略できるのは、請求の全部に応じる裁決をするときだけです（法第105条第1項）。"
    return ""


def is_won(appeal: Appeal) -> bool:
    """Whether the ruling overturns a decision, or a part of it, for the requester."""
    if appeal.ruling not in _UPHELD or appeal.is_by_third_party:
        return False
    return appeal.outcome is not None and appeal.outcome.kind != OutcomeKind.TRANSFERRED


def discloses_more(appeal: Appeal) -> bool:
    """Whether the ruling changes a decision so that the requester gets what was withheld."""
    return is_won(appeal) and appeal.case.kind == RequestKind.DISCLOSURE


def results_after(appeal: Appeal) -> list[OutcomeKind]:
    """What the requester may be told after winning. Data that was never examined may still be refused."""
    if appeal.outcome is None or not is_won(appeal):
        return []
    is_unexamined = OutcomeKind(appeal.outcome.kind) in {*WITHOUT_DOCUMENTS, OutcomeKind.DISMISSED}
    if appeal.case.kind != RequestKind.DISCLOSURE:
        return [OutcomeKind.ACCEPTED, OutcomeKind.DECLINED] if is_unexamined else [OutcomeKind.ACCEPTED]
    shown = [OutcomeKind.FULL, OutcomeKind.PARTIAL] if appeal.ruling == Ruling.UPHELD else [OutcomeKind.PARTIAL]
    return [*shown, OutcomeKind.REFUSED] if is_unexamined else shown


def corrects() -> Q:
    """The appeals whose ruling leads to a 訂正; after a 却下 only the new decision says so (`results_after`)."""
    told = Letter.objects.filter(appeal=OuterRef("pk"), kind=LetterKind.DECISION, status=LetterStatus.ISSUED)
    accepted = Exists(told.filter(layout_code__endswith=f"-{OutcomeKind.ACCEPTED}"))
    is_examined = Q(outcome__kind__in=(OutcomeKind.DECLINED, OutcomeKind.PARTLY_ACCEPTED))
    return _WON & Q(case__kind=RequestKind.CORRECTION) & (is_examined | Q(accepted))


def not_carried_out() -> Q:
    """The appeals that were won and that neither a new notice nor an execution has followed.

    A request that was closed after the ruling stays as it is.
    """
    told = Letter.objects.filter(appeal=OuterRef("pk"), kind=LetterKind.DECISION, status=LetterStatus.ISSUED)
    # On the day of the ruling itself, an execution may still be that of the first decision.
    same_day = Q(executed_on=OuterRef("ruled_on")) & ~Q(outcome__kind__in=SHOWING)
    since = Q(executed_on__gt=OuterRef("ruled_on")) | same_day
    shown = Execution.objects.standing().filter(since, outcome=OuterRef("outcome"))
    return _WON & ~Q(outcome__kind=OutcomeKind.TRANSFERRED) & NOT_CLOSED_SINCE & ~Q(Exists(told)) & ~Q(Exists(shown))


def holds_back(party: AppealParty) -> bool:
    """法第107条第1項: whether the ruling discloses against this third party, who gets two weeks and a notice again."""
    appeal = party.appeal
    if party.is_requester or appeal.case.kind != RequestKind.DISCLOSURE or appeal.case.regime != Regime.ACT:
        return False
    if party.role == PartyRole.APPELLANT:
        return appeal.ruling in _NOT_UPHELD
    return party.role == PartyRole.PARTICIPANT and party.opposes and discloses_more(appeal)


def owed(party: AppealParty) -> dict[str, date]:
    """The notices that this party is owed, sent or not: the field of each, with the first day on which it can go."""
    appeal, found = party.appeal, {}
    if appeal.consulted_on is not None and appeal.case.regime == Regime.ACT:
        found[CONSULTATION_TOLD] = appeal.consulted_on
    if appeal.ruled_on is not None and appeal.ruling != Ruling.WITHDRAWN:
        if party.role in IN_THE_PROCEEDINGS:
            found[RULING_TOLD] = appeal.ruled_on
        if holds_back(party):
            found[DISCLOSURE_TOLD] = appeal.ruled_on
    return found


def parties_of(appeal: Appeal) -> list[AppealParty]:
    """Its parties, the appellant first, each with the appeal and the request at hand."""
    rows = list(appeal.parties.standing().select_related("third_party"))
    for row in rows:
        row.case = appeal.case
        if row.third_party is not None:
            row.third_party.case = appeal.case
    return sorted(rows, key=lambda row: PartyRole.values.index(row.role))


def rulings_on(outcome: Outcome) -> list[Appeal]:
    """The appeals against a decision that were ruled upon."""
    rows = list(outcome.appeals.standing().exclude(ruled_on=None))
    for row in rows:
        row.case = outcome.case
    return rows
