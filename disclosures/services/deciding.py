"""決定: what becomes of a request or a part of it, when that was told, and how it is taken back."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from common.wareki import format_date
from disclosures.models import DisclosureRequest, Document, Outcome, OutcomeKind, RequestStatus
from disclosures.outcomes import ACCEPTING, REASONED, WITHOUT_DOCUMENTS, outcomes_of
from disclosures.services.deadlines import save_recounted
from disclosures.services.documents import undecided
from disclosures.services.entries import enter, take_back, write
from disclosures.services.people import unproven
from disclosures.services.referring import spare_departments
from disclosures.services.rows import locked, locked_row, require_day
from history.errors import DomainError
from history.writing import Actor


class NotYetDecidable(DomainError):
    """まだ決定できない請求: something that the decision rests on is still waited for."""

    def __init__(self, waits: Sequence[str]) -> None:
        super().__init__(f"まだ決定できません。{''.join(waits)}")


class OutcomeInUse(DomainError):
    """もとになっている決定: an execution, a complaint or a notice to a recipient rests on it."""

    def __init__(self, what: str) -> None:
        super().__init__(f"この決定には{what}があります。さきに、それを取り消してください。")


class NothingToNotify(DomainError):
    """通知しない結果: who withdraws a request knows it."""

    def __init__(self) -> None:
        super().__init__("取下げには、決定の通知はありません。")


@dataclass(frozen=True)
class Scope:
    """決定の対象: some documents, a part in words, or, without either, all that is left of the request.

    `leaves_rest`: more of the request is decided later (法第84条).
    """

    documents: Sequence[Document] = ()
    part: str = ""
    leaves_rest: bool = False


def waits(case: DisclosureRequest, on: date) -> list[str]:
    """決定できない理由, a sentence each: 補正, proof of the person, departments and third parties still to answer."""
    found = []
    if case.corrections.standing().filter(corrected_on=None).exists():
        found.append("補正を待っています。")
    if missing := unproven(case):
        found.append(f"{'と、'.join(missing)}を確認した書類がありません。")
    asked = case.referrals.standing().filter(answered_on=None).select_related("department")
    if names := "、".join(row.department.name for row in asked):
        found.append(f"{names}の回答を待っています。")
    heard = case.third_parties.standing().filter(answered_on=None, due_on__gte=on).order_by("-due_on").first()
    if heard is not None:
        found.append(f"第三者の意見書を待っています（{format_date(heard.due_on)}まで）。")
    return found


@transaction.atomic
def decide_request(
    case: DisclosureRequest, *, kind: OutcomeKind, decided_on: date, scope: Scope, reason: str, on: date, actor: Actor
) -> Outcome:
    """開示決定等: one result for what `scope` names; the request is decided once nothing of it is left.

    A day after the deadline is taken: late is late, and the pages say so. 却下 waits for nothing, since a 補正 that was
    not made is what it is for. Raises NotYetDecidable, WrongDay, ValidationError.
    """
    case = locked(case, actor, "decide_request")
    if kind != OutcomeKind.DISMISSED and (missing := waits(case, on)):
        raise NotYetDecidable(missing)
    require_day(case, "決定した日", decided_on, on)
    _check_kind(case, kind, reason)
    documents = _concerned(case, scope)
    _check_documents(kind, documents)
    outcome = _record(case, kind, decided_on, scope, documents, reason, actor, "decide_request")
    _spare_if_over(case, on)
    return outcome


@transaction.atomic
def withdraw_request(
    case: DisclosureRequest,
    *,
    withdrawn_on: date,
    documents: Sequence[Document] = (),
    part: str = "",
    on: date,
    actor: Actor,
) -> Outcome:
    """取下げ of all that is not decided yet, or of some documents or a part in words: then the rest goes on.

    Nobody has to answer for a request that is withdrawn. Raises WrongDay, ValidationError.
    """
    case = locked(case, actor, "withdraw_request")
    require_day(case, "取り下げた日", withdrawn_on, on)
    scope = Scope(documents, part, leaves_rest=bool(part.strip()))
    concerned = _concerned(case, scope)
    outcome = _record(case, OutcomeKind.WITHDRAWN, withdrawn_on, scope, concerned, "", actor, "withdraw_request")
    _spare_if_over(case, on)
    return outcome


@transaction.atomic
def notify_outcome(outcome: Outcome, *, notified_on: date, on: date, actor: Actor) -> Outcome:
    """決定の通知: on which day the person was told. Raises NothingToNotify, OutcomeInUse, WrongDay, ValidationError."""
    outcome = locked_row(outcome, actor, "notify_outcome")
    if outcome.kind == OutcomeKind.WITHDRAWN:
        raise NothingToNotify
    _refuse_used(outcome, executions="実施の記録")
    require_day(outcome.case, "通知した日", notified_on, on)
    outcome.notified_on = notified_on
    outcome.full_clean()
    return outcome.save_as(actor, action="notify_outcome")


@transaction.atomic
def remove_outcome(outcome: Outcome, *, reason: str, actor: Actor) -> Outcome:
    """決定の取消し: its documents wait for another one, and the request is open again.

    Raises OutcomeInUse, ReasonRequired.
    """
    outcome = locked_row(outcome, actor, "remove_outcome")
    _refuse_used(outcome, executions="実施の記録", appeals="審査請求")
    case = outcome.case
    if outcome.kind in ACCEPTING and case.recipient_notices.standing().exists():
        raise OutcomeInUse("提供先への通知の記録")
    take_back(outcome, actor, "remove_outcome", reason)
    for document in outcome.documents.standing():
        document.outcome = None
        document.save_as(actor, action="remove_outcome", reason=reason)
    save_recounted(case, actor, "remove_outcome", reason)
    if case.status != RequestStatus.OPEN:
        case.status = RequestStatus.OPEN
        case.full_clean()
        case.save_as(actor, action="remove_outcome", reason=reason)
    return outcome


def _record(
    case: DisclosureRequest,
    kind: OutcomeKind,
    day: date,
    scope: Scope,
    documents: Sequence[Document],
    reason: str,
    actor: Actor,
    action: str,
) -> Outcome:
    """Write the result, tie its documents to it, and let the state of the locked request follow."""
    outcome = Outcome(case=case)
    values, texts = {"kind": kind, "decided_on": day}, {"part": scope.part, "reason": reason}
    if documents:  # one that is decided cannot come a second time
        write(outcome, actor, action, values, texts)
    else:
        outcome, _is_new = enter(outcome, actor, action, values, texts)
    for document in documents:
        document.outcome = outcome
        document.save_as(actor, action=action)
    save_recounted(case, actor, action)
    if not scope.leaves_rest and not undecided(case).exists():
        _settle(case, actor, action)
    return outcome


def _settle(case: DisclosureRequest, actor: Actor, action: str) -> None:
    """決定ずみ; withdrawn where nothing else became of the request."""
    kinds = set(case.outcomes.standing().values_list("kind", flat=True))
    case.status = RequestStatus.WITHDRAWN if kinds == {OutcomeKind.WITHDRAWN} else RequestStatus.DECIDED
    case.full_clean()
    case.save_as(actor, action=action)


def _spare_if_over(case: DisclosureRequest, on: date) -> None:
    if case.status != RequestStatus.OPEN:
        spare_departments(case, on)


def _check_kind(case: DisclosureRequest, kind: OutcomeKind, reason: str) -> None:
    words = outcomes_of(case)
    if kind not in words or kind == OutcomeKind.WITHDRAWN:
        raise ValidationError({"kind": f"{case.get_kind_display()}を、このようには決定できません。"})
    if kind in REASONED and not reason.strip():
        raise ValidationError({"reason": f"「{words[kind]}」には、理由が必要です。"})


def _concerned(case: DisclosureRequest, scope: Scope) -> list[Document]:
    """The documents that the result is about, those of `scope` or all that are left. Raises ValidationError."""
    left = list(undecided(case))
    if scope.leaves_rest and not scope.documents and not scope.part.strip():
        raise ValidationError({"part": "残りがあるときは、対象の文書を選ぶか、どの部分かを書いてください。"})
    if not scope.documents:
        return [] if scope.part.strip() else left
    if not set(scope.documents) <= set(left):
        raise ValidationError({"documents": "選んだ文書のなかに、すでに決定したものがあります。"})
    return [document for document in left if document in scope.documents]


def _check_documents(kind: OutcomeKind, documents: Sequence[Document]) -> None:
    """What is withheld has to fit the result. Raises ValidationError."""
    withheld = [document for document in documents if document.withholdings.standing().exists()]
    if kind in WITHOUT_DOCUMENTS and documents:
        raise ValidationError(
            {"kind": "対象の文書があります。不存在や存否応答拒否は、どの部分についてかを書くか、文書を除いてください。"}
        )
    if kind == OutcomeKind.FULL and withheld:
        raise ValidationError({"kind": "開示しない部分のある文書は、全部開示にできません。"})
    if kind == OutcomeKind.PARTIAL and not withheld:
        raise ValidationError(
            {"kind": "部分開示には、開示しない部分と理由が必要です。さきに、対象文書に書いてください。"}
        )


def _refuse_used(outcome: Outcome, **used: str) -> None:
    """`used`: related rows that must not be there, with what people call them."""
    for name, words in used.items():
        if getattr(outcome, name).standing().exists():
            raise OutcomeInUse(words)
