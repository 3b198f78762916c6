"""第三者への意見照会 (法第86条): who else a document is about is asked, answers, and is told what was decided."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.services.parties import sync_parties
from disclosures.cases import prefetches
from disclosures.cases.services.entries import enter, write
from disclosures.cases.services.rows import locked, locked_row, require_day
from disclosures.decisions.outcomes import SHOWING
from disclosures.models import DisclosureRequest, Document, Outcome, ThirdParty
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def ask_third_party(
    case: DisclosureRequest,
    *,
    document: Document | None,
    name: str,
    address: str,
    asked_on: date,
    due_on: date,
    on: date,
    actor: Actor,
    basis: str = "",
    basis_reason: str = "",
    sends_later: bool,
) -> ThirdParty:
    """第三者への意見照会 about one document, or all of them; with a `basis` the mandatory one of 法第86条第2項.

    With `sends_later` it counts once its letter has left. Raises WrongDay, ValidationError.
    """
    case = locked(case, actor, "ask_third_party")
    require_day(case, "照会した日", asked_on, on)
    if basis and not basis_reason.strip():
        raise ValidationError({"basis_reason": "照会書に記載するため、理由を入力してください（令第25条第3項第2号）。"})
    if basis_reason.strip() and not basis:
        raise ValidationError({"basis": "理由を入力したときは、開示しようとする根拠を選択してください。"})
    values = {"document": document, "asked_on": asked_on, "due_on": due_on, "basis": basis}
    values["is_notice_unsent"] = sends_later
    texts = {"name": name, "address": address, "basis_reason": basis_reason}
    row, _is_new = enter(ThirdParty(case=case), actor, "ask_third_party", values, texts)
    return row


@transaction.atomic
def answer_third_party(
    third_party: ThirdParty, *, answered_on: date, opposes: bool, opinion: str, on: date, actor: Actor
) -> ThirdParty:
    """第三者の意見書, or that none came: whether the third party opposes. Raises WrongDay, ValidationError."""
    row = locked_row(third_party, actor, "answer_third_party")
    if row.is_notice_unsent:
        raise ValidationError("意見照会書が未送付です。先に、その送付を登録してください。")
    require_day(row.case, "意見書の届いた日", answered_on, on)
    values = {"answered_on": answered_on, "opposes": opposes}
    write(row, actor, "answer_third_party", values, {"opinion": opinion})
    for appeal in row.case.appeals.standing().filter(ruled_on=None):
        sync_parties(appeal, actor, "answer_third_party")
    return row


@transaction.atomic
def tell_third_party(
    third_party: ThirdParty, *, told_on: date, on: date, actor: Actor, outcome: Outcome | None = None
) -> ThirdParty:
    """第三者への開示決定の通知 (法第86条第3項) of `outcome`, else of whichever shows what they were asked about.

    Raises DomainError, WrongDay, ValidationError.
    """
    row = locked_row(third_party, actor, "tell_third_party")
    require_shown(row, outcome, told_on, on)
    return write(row, actor, "tell_third_party", {"told_on": told_on}, {})


def require_shown(row: ThirdParty, outcome: Outcome | None, told_on: date, on: date) -> None:
    """Raise as `tell_third_party` does."""
    outcomes = [one for one in row.case.outcomes.standing() if outcome in (None, one)]
    decided = [one.decided_on for one in outcomes if concerns(row, one)]
    if not decided:
        raise DomainError("開示の決定がないため、第三者に通知した日は登録できません。")
    require_day(row.case, "通知した日", told_on, on)
    if told_on < min(decided):
        raise ValidationError({"told_on": "通知した日が、開示を決定した日より前です。"})


def concerns(third_party: ThirdParty, outcome: Outcome) -> bool:
    """Whether `outcome` shows what the third party was asked about."""
    if outcome.kind not in SHOWING or outcome.is_replaced:
        return False
    return third_party.document is None or outcome.covers(third_party.document)


def is_told(third_party: ThirdParty, outcome: Outcome) -> bool:
    """Whether the third party was told of `outcome`: a day before it told of an earlier decision."""
    return third_party.told_on is not None and third_party.told_on >= outcome.decided_on


def opponents(outcome: Outcome) -> list[ThirdParty]:
    """反対した第三者 whose data the decision shows."""
    return [
        row for row in prefetches.active_rows(outcome.case, "third_parties") if row.opposes and concerns(row, outcome)
    ]
