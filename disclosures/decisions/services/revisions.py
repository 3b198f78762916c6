"""Services for revising a notified decision (決定の見直し).

It stays on record, and the request reopens for a further one.

`decide_request` records the further decision, so referrals, documents, third-party hearings and redaction work as they
did for the first.
"""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.current_decision import decision_in_force, documents_of, first_notified_on, parts_after
from disclosures.cases.services.closing import reopen_request
from disclosures.cases.services.entries import drop_draft, write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.decisions.outcomes import require_no_revision
from disclosures.decisions.services import deciding
from disclosures.decisions.services.documents import Held, undecided, write_withheld
from disclosures.models import ENDINGS, Document, Outcome, OutcomeKind, RequestStatus, Revision
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def revise_outcome(
    outcome: Outcome, *, revision: str, revision_reason: str, on: date, actor: Actor, decided_on: date | None = None
) -> Outcome:
    """Reopen the request to change (変更決定), supplement (追加の決定) or revoke (職権取消し) a notified decision.

    A revocation is decided at once, on `decided_on`, and a new decision must follow it.
    Raises DomainError, WrongDay or ValidationError.
    """
    action = "revise_outcome"
    outcome = locked_row(outcome, actor, action)
    require_no_revision(outcome.case)
    if why := why_not_revisable(outcome, revision):
        raise DomainError(why)
    if not revision_reason.strip():
        raise ValidationError({"revision_reason": "通知書に記載するため、理由を入力してください。"})
    drop_draft(outcome.case, actor, action)
    leaves_rest, is_replaced = outcome.case.status == RequestStatus.OPEN, revision != Revision.SUPPLEMENT
    if outcome.case.status == RequestStatus.CLOSED:
        outcome.case = reopen_request(outcome.case, reason="決定の見直しのため", actor=actor)
    if is_replaced:
        _release_documents(outcome, actor, action)
    values = {"awaits": revision, "leaves_rest": leaves_rest, "is_replaced": is_replaced}
    write(outcome, actor, action, values, {"awaits_reason": revision_reason})
    deciding.open_again(outcome.case, actor, action)
    if revision == Revision.REVOCATION:
        require_day(outcome.case, "決定した日", day := decided_on or on, on)
        deciding.require_after(outcome, day)
        given = {"kind": OutcomeKind.REVOKED, "decided_on": day, "earlier": outcome, "revision": revision}
        write(Outcome(case=outcome.case), actor, action, given, {"revision_reason": revision_reason})
    return outcome


def why_not_revisable(outcome: Outcome, revision: str = Revision.CHANGE) -> str:
    """Return a message saying why the decision cannot be revised in this way, or "" if it can."""
    if outcome.kind in (*ENDINGS, OutcomeKind.REVOKED) or outcome.is_replaced:
        return "見直しができるのは、現在効力のある決定だけです。"
    if first_notified_on(outcome) is None:
        return "通知していない決定です。誤りのときは、決定を取り消して入力し直してください。"
    if outcome.case.death_known_on is not None:
        return "本人が死亡したため、見直しはできません。"
    if outcome.case.authority_lost_on is not None:
        return "代理人の資格喪失の届出があり、請求は取り下げられたものとみなされるため、見直しはできません。"
    if revision == Revision.SUPPLEMENT:
        is_open = outcome.case.status == RequestStatus.OPEN
        return "対応中の請求です。見つかった文書は、残りの部分とともに決定してください。" if is_open else ""
    return "" if decision_in_force(outcome).told_on else "先に、裁決に基づく決定をして通知してください。"


@transaction.atomic
def abandon_revision(outcome: Outcome, *, reason: str, on: date, actor: Actor) -> Outcome:
    """Abandon the revision of a decision, so that it is in force again with its documents as they were.

    Raises DomainError or ReasonRequired.
    """
    action = "abandon_revision"
    outcome = locked_row(outcome, actor, action)
    if not outcome.awaits:
        raise DomainError("この決定は、見直しの手続中ではありません。")
    for revocation in outcome.further.standing().filter(kind=OutcomeKind.REVOKED):
        if revocation.notified_on is not None:
            raise DomainError("職権取消しを通知済みのため、取りやめられません。改めて決定してください。")
        outcome.case = deciding.remove_outcome(revocation, reason=reason, actor=actor).case
    case = outcome.case
    drop_draft(case, actor, action)
    for document in case.documents.filter(former__outcome=outcome):
        kept = case.documents.get(current=document, outcome=outcome)
        _copy(kept, document, actor, "edit_documents", outcome=outcome, is_removed=False)
        write_withheld(kept, [], actor, "edit_documents")
        write(kept, actor, "edit_documents", {"outcome": None, "current": None}, {})
    outcome.awaits, outcome.awaits_reason, outcome.is_replaced = "", "", False
    is_settled, outcome.leaves_rest = not outcome.leaves_rest, False
    outcome.save_as(actor, action=action, reason=reason)
    if is_settled and undecided(case).exists():
        raise DomainError("見直しのために追加した対象文書があります。先に対象文書から削除してください。")
    if is_settled and outcome.kind != OutcomeKind.DISMISSED and (missing := deciding.waits(case, on)):
        raise DomainError(f"取りやめられません。{''.join(missing)}完了を登録するか、その登録を取り消してください。")
    deciding.follow(case, actor, action, reason, is_settled=is_settled)
    return outcome


def _release_documents(outcome: Outcome, actor: Actor, action: str) -> None:
    """Detach the decision's documents, with their originals and redaction marks, for use in the next decision.

    The old decision keeps a copy of each document's row as its record.
    """
    appeal = decision_in_force(outcome).appeal
    ruled, parts = (documents_of(appeal), parts_after(appeal)) if appeal and appeal.new_decided_on else ([], [])
    for document in outcome.documents.standing():
        document.case = outcome.case
        kept = Document(case=outcome.case, referral=document.referral, position=document.position, current=document)
        _copy(document, kept, actor, action, outcome=outcome, is_removed=True)
        write(document, actor, action, {"outcome": None, "found_after": None}, {})
        if document in ruled:
            held = [Held(one.part, one.reason, one.ground) for one in parts if one.document == document]
            write_withheld(document, held, actor, action)


def _copy(source: Document, target: Document, actor: Actor, action: str, **values: object) -> None:
    counts = {"pages": source.pages, "colour_pages": source.colour_pages, "discs": source.discs}
    values = {**counts, "found_after": source.found_after, **values}
    write(target, actor, action, values, {name: source.opened(name) for name in ("title", "purpose")})
    rows = source.withholdings.standing().select_related("ground", "case__key")
    write_withheld(target, [Held(row.opened("part"), row.opened("reason"), row.ground) for row in rows], actor, action)
