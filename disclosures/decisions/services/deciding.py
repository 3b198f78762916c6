"""決定: what becomes of a request or a part of it, when that was told, and how it is taken back."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from datetime import date, timedelta
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.rules import check_full_grant
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans
from disclosures.cases.services.entries import drop_draft, enter, write
from disclosures.cases.services.rows import locked, locked_row, require_day, settled_status
from disclosures.cases.special_rules import EXCHANGE_RECORD_NOTE, is_barred
from disclosures.deadlines.notice_dates import unsent_notice_blockers
from disclosures.deadlines.services.deadlines import save_recounted
from disclosures.decisions import title_checks
from disclosures.decisions.outcomes import (
    ACCEPTING,
    REASONED,
    SHOWING,
    WITHHOLDING,
    outcomes_of,
    require_no_revision,
    under_revision,
)
from disclosures.decisions.services.documents import PARTIAL_NEEDS_PARTS, parts_of, undecided, undecided_rows
from disclosures.decisions.services.referring import spare_departments
from disclosures.decisions.services.transfers import require_conferred
from disclosures.models import (
    DisclosureRequest,
    Document,
    Letter,
    LetterKind,
    Outcome,
    OutcomeKind,
    RequestStatus,
    Revision,
    SpecialBasis,
    Unheard,
)
from disclosures.redaction.leak_check import has_originals
from disclosures.redaction.services.exposures import record_exposures
from disclosures.requesters.services.people import unproven
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


class OutcomeInUse(DomainError):
    """もとになっている決定: an execution, a complaint or a notice to a recipient rests on it."""

    def __init__(self, what: str) -> None:
        super().__init__(f"この決定には{what}があります。それも誤りのときに限り、先にその登録を取り消してください。")


class AlreadySent(DomainError):
    """送付済みの決定: what has left is superseded, never erased."""

    default_message = (
        "この決定は、書類を送付済みのため、登録を取り消せません。改めるときは、通知の後に「決定の見直し」から"
        "変更決定または職権取消しをしてください。実際には送付していないときは、先に書類の送付の登録を取り消してください。"
        "返戻されたときは再送します。返戻された書類と決定を取り消すと、請求は元の期限のまま未決定に戻ります。"
    )


@dataclass(frozen=True)
class Scope:
    """決定の対象: some documents, a part in words, or, without either, all that is left of the request.

    `leaves_rest`: more of the request is decided later (法第84条).
    `absent_part`: what of it is not held, beside the documents that are.
    `checked_titles`: the `title_key` of each document whose title was confirmed to hold nothing that is withheld.
    """

    documents: Sequence[Document] = ()
    part: str = ""
    leaves_rest: bool = False
    absent_part: str = ""
    absent_reason: str = ""
    checked_titles: Sequence[str] = ()

    @property
    def texts(self) -> dict[str, str]:
        """Return its texts by the names of the `Outcome` fields."""
        return {"part": self.part, "absent_part": self.absent_part, "absent_reason": self.absent_reason}


@dataclass(frozen=True)
class Particulars:
    """What only some decisions have; each is the `Outcome` field of its name."""

    organ: Organ = None
    is_as_wished: bool | None = None
    basis: str = ""
    unheard: str = ""
    transferred_to: str = ""
    conferred_on: date | None = None
    hides_titles: bool = False


def waits(case: DisclosureRequest, on: date) -> list[str]:
    """決定できない理由, a sentence each: 補正, proof of the person, departments and third parties still to answer."""
    found = unsent_notice_blockers(case)
    if any(not (row.corrected_on or row.is_notice_unsent) for row in prefetches.active_rows(case, "corrections")):
        found.append("補正が完了していません。")
    if missing := unproven(case):
        found.append(f"{'と、'.join(missing)}を確認した書類がありません。")
    asked = [row for row in prefetches.active_rows(case, "referrals") if row.answered_on is None]
    if names := "、".join(row.department.name for row in asked):
        found.append(f"{names}の回答を待っています。")
    hearings = prefetches.active_rows(case, "third_parties")
    heard = [row.due_on for row in hearings if not (row.answered_on or row.is_notice_unsent)]
    if heard and max(heard) >= on:
        found.append(f"第三者の意見書を待っています（{format_date(max(heard))}まで）。")
    return found


def is_held_by_nobody(case: DisclosureRequest) -> bool:
    """Whether every department that was asked has said that it holds nothing, and no document was entered."""
    answers = {row.is_held for row in prefetches.active_rows(case, "referrals")}
    return answers == {False} and not prefetches.active_rows(case, "documents")


@transaction.atomic
def decide_request(
    case: DisclosureRequest,
    *,
    kind: OutcomeKind,
    decided_on: date,
    scope: Scope,
    reason: str,
    on: date,
    actor: Actor,
    particulars: Particulars | None = None,
) -> Outcome:
    """開示決定等: one result for what `scope` names; the request is decided once nothing of it is left.

    A day after the deadline is taken: late is late, and the pages say so. 却下 waits for nothing, since a 補正 that was
    not made is what it is for. During a 見直し this is the further decision.
    Raises DomainError, WrongDay, ValidationError.
    """
    case, given = locked(case, actor, "decide_request"), particulars or Particulars()
    documents = check_decision(case, kind, decided_on, scope, reason, given, on)
    if title_checks.needs_check(kind, hides_titles=given.hides_titles):
        title_checks.require_checked(documents, scope.checked_titles)
    drop_draft(case, actor, "decide_request")
    values = {"kind": kind, "decided_on": decided_on} | {one.name: getattr(given, one.name) for one in fields(given)}
    return record(Outcome(case=case), values, scope, documents, reason, on, actor, "decide_request")


@request_cache_scope()
def check_decision(
    case: DisclosureRequest,
    kind: OutcomeKind,
    decided_on: date,
    scope: Scope,
    reason: str,
    given: Particulars,
    on: date,
) -> list[Document]:
    """The documents that such a decision is about. Raises as `decide_request`, and writes nothing."""
    if (
        missing := unsent_notice_blockers(case, with_hearings=False)
        if kind == OutcomeKind.DISMISSED
        else waits(case, on)
    ):
        raise DomainError(f"決定できません。{''.join(missing)}")
    require_day(case, "決定した日", decided_on, on)
    _check_kind(case, kind, reason)
    documents = _concerned(case, scope)
    if earlier := under_revision(case):
        require_after(earlier, decided_on)
        _check_further_scope(case, earlier, scope, documents)
    _check_absent_part(kind, scope)
    _check_documents(case, kind, documents, scope)
    if kind != OutcomeKind.EXISTENCE_REFUSED:  # which is the same whoever holds something
        _check_holder(case, documents, given.organ)
    _check_basis(case, kind, documents, reason, given)
    _check_hearings(case, kind, documents, decided_on)
    holders = ResponsibleOrgans(case)
    deciders = [organ for one in documents for organ in holders.of_document(one, given.organ)]
    check_full_grant(case, kind, decided_on, deciders or [given.organ])
    _check_transfer(case, kind, decided_on, given)
    return documents


@transaction.atomic
def withdraw_request(
    case: DisclosureRequest,
    *,
    withdrawn_on: date,
    documents: Sequence[Document] = (),
    part: str = "",
    on: date,
    actor: Actor,
    is_deemed: bool = False,
    remaining: str = "",
) -> Outcome:
    """取下げ of all that is not decided yet, or of some documents or a part in words: then the rest goes on.

    `remaining`: the wording of what is still asked for.
    Nobody has to answer for a request that is withdrawn. What was notified cannot be withdrawn, also during its 見直し,
    unless the law deems it so (`is_deemed`). Raises DomainError, WrongDay, ValidationError.
    """
    case = locked(case, actor, "withdraw_request")
    if under_revision(case) and not is_deemed:
        raise DomainError("決定を通知した請求は、取り下げられません。決定をするか、見直しを取りやめてください。")
    require_day(case, "取り下げた日", withdrawn_on, on)
    scope = Scope(documents, part, leaves_rest=bool(part.strip()))
    concerned = _concerned(case, scope)
    values = {"kind": OutcomeKind.WITHDRAWN, "decided_on": withdrawn_on}
    outcome = record(Outcome(case=case), values, scope, concerned, "", on, actor, "withdraw_request")
    if remaining.strip() and case.status != RequestStatus.OPEN:
        raise ValidationError({"remaining": "請求の残りがありません。取り下げた文書または部分を指定してください。"})
    write(outcome, actor, "withdraw_request", {}, {"remaining": remaining} if remaining.strip() else {})
    return outcome


@transaction.atomic
def notify_outcome(outcome: Outcome, *, notified_on: date, on: date, actor: Actor) -> Outcome:
    """決定の通知: on which day the person was told. Raises DomainError, OutcomeInUse, WrongDay, ValidationError."""
    outcome = locked_row(outcome, actor, "notify_outcome")
    require_notifiable(outcome, notified_on, on)
    outcome.store_as(actor, action="notify_outcome", notified_on=notified_on)
    follow_notice(outcome.case, actor, "notify_outcome")
    if has_originals(outcome.case):
        record_exposures(outcome.case, actor, "notify_outcome")
    return outcome


def require_notifiable(outcome: Outcome, notified_on: date, on: date) -> None:
    """Raise as `notify_outcome` does."""
    if outcome.kind == OutcomeKind.WITHDRAWN:
        raise DomainError("取下げには、決定の通知はありません。")
    if notified_on >= (outcome.case.death_known_on or date.max):
        raise DomainError("本人の死亡を確認した後は、通知しません。死亡の登録が誤りのときは、先に取り消してください。")
    _refuse_used(outcome, executions="実施の記録")
    if outcome.further.standing().filter(decided_on__lt=notified_on).exists() and outcome.notified_on:
        raise ValidationError({"notified_on": "通知した日が、この決定を見直した決定の日より後です。"})
    require_day(outcome.case, "通知した日", notified_on, on)
    require_conferred(outcome)


def follow_notice(case: DisclosureRequest, actor: Actor, action: str) -> None:
    """Under 84条 the deadline of a locked request depends on whether a decision has left."""
    if case.mass_notified_on is not None:
        save_recounted(case, actor, action)


@transaction.atomic
def remove_outcome(outcome: Outcome, *, reason: str, actor: Actor) -> Outcome:
    """決定の取消し, of one that has not left or of a false entry: its documents wait for another, in an open request.

    Raises AlreadySent, OutcomeInUse, DomainError, ReasonRequired.
    """
    return undo(locked_row(outcome, actor, "remove_outcome"), actor, reason, is_removed=True)


def undo(outcome: Outcome, actor: Actor, reason: str, **values: object) -> Outcome:
    """Store `values` by which a result of a locked request no longer holds. Raises as `remove_outcome`."""
    case, earlier = outcome.case, outcome.earlier
    if is_sent(outcome):
        raise AlreadySent
    _refuse_used(outcome, executions="実施の記録", appeals="審査請求", further="見直しによる決定")
    _refuse_used(outcome, applications="実施の申出", payments="費用の記録")
    _require_latest(outcome)
    if case.death_known_on is not None:
        raise OutcomeInUse("本人の死亡の登録")
    if case.authority_lost_on is not None:
        raise OutcomeInUse("代理人の資格喪失の届出")
    told = case.recipient_notices.standing()
    if outcome.kind in ACCEPTING and (told.filter(notified_on__gte=outcome.decided_on) if earlier else told).exists():
        raise OutcomeInUse("提供先への通知の記録")
    outcome.store_as(actor, action="remove_outcome", reason=reason, **values)
    for document in outcome.documents.standing():
        document.outcome = None
        document.save_as(actor, action="remove_outcome", reason=reason)
    if earlier:  # whose 見直し goes on
        if outcome.kind == OutcomeKind.REVOKED:
            earlier.awaits = Revision.CHANGE
        else:
            earlier.awaits, earlier.leaves_rest = outcome.revision, case.status == RequestStatus.OPEN
        earlier.awaits_reason = outcome.revision_reason
        earlier.save_as(actor, action="remove_outcome", reason=reason)
    open_again(case, actor, "remove_outcome", reason)
    return outcome


def _require_latest(outcome: Outcome) -> None:
    earlier = outcome.earlier
    if outcome.kind != OutcomeKind.REVOKED:
        require_no_revision(outcome.case)
    elif earlier and not earlier.awaits:
        raise OutcomeInUse("取消し後の決定")
    if earlier and earlier.further.standing().filter(pk__gt=outcome.pk).exists():
        raise OutcomeInUse("後の決定")


def is_sent(outcome: Outcome) -> bool:
    """Whether its notice or its 移送書 has left, even if it came back."""
    letters = outcome.letters.filter(kind__in=(LetterKind.DECISION, LetterKind.TRANSFER))
    returned = Dispatch.objects.filter(kind=Letter.PAPER_KIND, row__in=letters.values("pk")).exclude(returns=[])
    return bool(letters.sent().exists() or returned.exclude(status=Status.CANCELLED).exists())


def require_after(earlier: Outcome, day: date) -> None:
    """Raise ValidationError for a further decision that is dated before what it follows."""
    made = earlier.further.standing().values_list("decided_on", flat=True)
    if day < (first := max([decision_in_force(earlier).told_on or earlier.decided_on, *made])):
        raise ValidationError({"decided_on": f"先の決定より前の日です。{format_date(first)}以後の日にしてください。"})


def open_again(case: DisclosureRequest, actor: Actor, action: str, reason: str = "") -> None:
    """Let a locked request wait for a decision. Raises ValidationError."""
    if case.status != RequestStatus.OPEN:
        case.store_as(actor, action=action, reason=reason, status=RequestStatus.OPEN)
    save_recounted(case, actor, action, reason)


def follow(case: DisclosureRequest, actor: Actor, action: str, reason: str = "", *, is_settled: bool) -> None:
    """Let the deadline and the state of a locked request follow its results. Raises ValidationError."""
    save_recounted(case, actor, action, reason)
    if is_settled:
        drop_draft(case, actor, action)
        case.store_as(actor, action=action, reason=reason, status=settled_status(case))


def record(
    outcome: Outcome,
    values: Mapping[str, Any],
    scope: Scope,
    documents: Sequence[Document],
    reason: str,
    on: date,
    actor: Actor,
    action: str,
) -> Outcome:
    """Write the result, tie its documents to it, and let the state of the locked request follow."""
    case = outcome.case
    texts = scope.texts | {"reason": reason}
    if earlier := under_revision(case):
        values = {**values, "earlier": earlier, "revision": earlier.awaits}
        texts["revision_reason"] = earlier.opened("awaits_reason")
        write(earlier, actor, action, {"awaits": "", "leaves_rest": False}, {"awaits_reason": ""})
    if documents or outcome.pk:  # one that is decided cannot come a second time
        write(outcome, actor, action, values, texts)
    else:
        outcome, _is_new = enter(outcome, actor, action, values, texts)
    for document in documents:
        document.outcome = outcome
        document.save_as(actor, action=action)
    follow(case, actor, action, is_settled=not scope.leaves_rest and not undecided(case).exists())
    if case.status != RequestStatus.OPEN:
        spare_departments(case, on, actor)
    if outcome.hides_titles:
        record_exposures(case, actor, action)
    return outcome


def end_by_death(case: DisclosureRequest, day: date, on: date, actor: Actor) -> None:
    """End all that is undecided of an open request, which the caller has locked."""
    values = {"kind": OutcomeKind.DECEASED, "decided_on": day}
    record(Outcome(case=case), values, Scope(), list(undecided(case)), "", on, actor, "record_death")


def _check_kind(case: DisclosureRequest, kind: OutcomeKind, reason: str) -> None:
    words = outcomes_of(case)
    if kind not in words or kind == OutcomeKind.WITHDRAWN:
        raise ValidationError({"kind": f"{case.get_kind_display()}には、この決定を選択できません。"})
    if is_barred(case, kind):
        raise ValidationError({"kind": EXCHANGE_RECORD_NOTE})
    if kind in REASONED and not reason.strip():
        raise ValidationError({"reason": f"「{words[kind]}」には、理由が必要です。"})


def _check_holder(case: DisclosureRequest, documents: Sequence[Document], chosen: Organ) -> None:
    """Each document has one holder, and `chosen` decides nothing that only others hold. Raises ValidationError."""
    holders = ResponsibleOrgans(case)
    organs = [holders.of_document(document, chosen) for document in documents]
    if any(len(some) > 1 for some in organs):
        message = "所管課の回答にない文書があります。その文書を保有する実施機関を選択してください。"
        raise ValidationError({"organ": message})
    if chosen is not None and organs and [holders.organ_of(chosen)] not in organs:
        raise ValidationError({"organ": "決定するのは、対象の文書を保有する実施機関です。選択を外してください。"})


def _check_basis(
    case: DisclosureRequest, kind: OutcomeKind, documents: Sequence[Document], reason: str, given: Particulars
) -> None:
    """法第86条第2項: a disclosure on a special basis follows the hearing of the third party. Raises ValidationError."""
    if not given.basis:
        if given.unheard:
            raise ValidationError({"basis": "意見照会をしない理由を選択したときは、開示の根拠も選択してください。"})
        return
    if kind not in SHOWING:
        raise ValidationError({"basis": "この根拠は、開示する決定の場合のみ選択します。"})
    if not reason.strip():
        raise ValidationError({"reason": "この根拠により開示する理由を入力してください。"})
    if given.unheard == Unheard.NOBODY and given.basis != SpecialBasis.DISCRETION:
        raise ValidationError({"unheard": "この根拠で開示するのは第三者に関する情報です。意見照会が必要です。"})
    heard = case.third_parties.standing().filter(Q(document=None) | Q(document__in=documents), basis=given.basis)
    if not given.unheard and not heard.exists():
        message = (
            "この根拠で開示する前に、同じ根拠を示して第三者に意見照会をしてください（法第86条第2項）。"
            "第三者の所在が判明しないときなどは、「意見照会をしない理由」を選択してください。"
        )
        raise ValidationError({"basis": message})


def first_decidable_day(outcome: Outcome) -> date:
    """Of a decision that is made: no corrected 決裁 can date it earlier."""
    days = _hearing_ends(outcome.case, outcome.kind, list(outcome.documents.standing()))
    if earlier := outcome.earlier:
        days.append(earlier.notified_on or earlier.decided_on)
    return max([outcome.conferred_on or outcome.case.received_on, *days])


def _hearing_ends(case: DisclosureRequest, kind: str, documents: Sequence[Document]) -> list[date]:
    heard = prefetches.active_rows(case, "third_parties") if kind in SHOWING else []
    hearings = [row for row in heard if row.basis and row.document in (None, *documents)]
    return [min(row.answered_on or date.max, row.due_on + timedelta(days=1)) for row in hearings]


def _check_hearings(case: DisclosureRequest, kind: OutcomeKind, documents: Sequence[Document], day: date) -> None:
    """法第86条第2項: a disclosure is dated after the 意見書 or the time given for it. Raises ValidationError."""
    ends = _hearing_ends(case, kind, documents)
    if ends and day < max(ends):
        message = (
            "開示の決定は、第三者の意見書が届いた後、またはその提出期限の後に行います（法第86条第2項）。"
            f"{format_date(max(ends), 'weekday')}以降の日を入力してください。"
        )
        raise ValidationError({"decided_on": message})


def _check_transfer(case: DisclosureRequest, kind: OutcomeKind, decided_on: date, given: Particulars) -> None:
    """法第85条第1項, 第96条第1項: the 協議 comes first. Raises ValidationError."""
    if kind != OutcomeKind.TRANSFERRED and (given.transferred_to or given.conferred_on):
        raise ValidationError({"transferred_to": "移送先と協議をした日は、移送の場合のみ入力します。"})
    if given.conferred_on is not None and not case.received_on <= given.conferred_on <= decided_on:
        raise ValidationError({"conferred_on": "協議をした日は、請求のあった日から移送を決定した日までの日です。"})


def _concerned(case: DisclosureRequest, scope: Scope) -> list[Document]:
    """The documents that the result is about, those of `scope` or all that are left. Raises ValidationError."""
    left = undecided_rows(case)
    if scope.leaves_rest and not scope.documents and not scope.part.strip():
        raise ValidationError(
            {"part": "一部のみを決定するときは、対象の文書を選択するか、対象の部分を入力してください。"}
        )
    if not scope.documents:
        return [] if scope.part.strip() else left
    if not set(scope.documents) <= set(left):
        raise ValidationError({"documents": "選択した文書に、決定済みの文書が含まれています。"})
    return [document for document in left if document in scope.documents]


def _check_further_scope(
    case: DisclosureRequest, earlier: Outcome, scope: Scope, documents: Sequence[Document]
) -> None:
    """One decision ends a 見直し, and leaves of the request what was left before. Raises ValidationError."""
    left = Document.objects.filter(pk__in=[one.pk for one in undecided_rows(case) if one not in documents])
    if earlier.leaves_rest and (not scope.leaves_rest or left.filter(former__outcome=earlier).exists()):
        raise ValidationError("見直す決定の文書を全て選択し、「残りの部分は後日決定する」にチェックを入れてください。")
    if not earlier.leaves_rest and (scope.leaves_rest or left.exists()):
        raise ValidationError("見直しは、未決定の文書の全部について、1件の決定で行います。一部の指定を外してください。")


def _check_absent_part(kind: OutcomeKind, scope: Scope) -> None:
    part = scope.absent_part.strip()
    reason = scope.absent_reason.strip()
    if (part or reason) and kind not in WITHHOLDING:
        message = (
            "保有していない部分は、部分開示または不開示のときに入力します。"
            "保有する文書を全て開示するときも、「部分開示」を選択してください。その他の決定では、空欄にしてください。"
        )
        raise ValidationError({"absent_part": message})
    if reason and not part:
        raise ValidationError({"absent_part": "請求のどの部分を保有していないかを入力してください。"})
    if part and not reason:
        raise ValidationError(
            {"absent_reason": "保有していない理由（廃棄した、作成していないなど）を入力してください。"}
        )


def _check_documents(case: DisclosureRequest, kind: OutcomeKind, documents: Sequence[Document], scope: Scope) -> None:
    """What is withheld has to fit the result. Raises ValidationError."""
    withheld = parts_of(case, documents)
    if kind == OutcomeKind.ABSENT and documents:
        message = (
            "対象の文書があります。一部のみ保有していないときは、「部分開示」を選択して「保有していない部分」を入力します。"
            "文書が誤りのときは、対象文書を削除してください。"
        )
        raise ValidationError({"kind": message})
    if kind == OutcomeKind.FULL and withheld:
        words = "開示しない部分のある文書は、全部開示にできません。先に、対象文書からその部分を削除します。"
        raise ValidationError({"kind": words})
    if kind == OutcomeKind.PARTIAL and not (withheld or (documents and scope.absent_part.strip())):
        raise ValidationError({"kind": PARTIAL_NEEDS_PARTS})


def _refuse_used(outcome: Outcome, **used: str) -> None:
    """`used`: related rows that must not be there, with what people call them."""
    for name, words in used.items():
        if getattr(outcome, name).standing().exists():
            raise OutcomeInUse(words)
