"""Services for a draft decision (決定案).

Until its approval (決裁), it links no documents and its request stays open.
"""

from collections.abc import Iterable
from dataclasses import fields
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases import prefetches
from disclosures.cases.services.rows import locked, locked_row
from disclosures.decisions import title_checks
from disclosures.decisions.outcomes import DECIDED_APART, draft_of, under_revision
from disclosures.decisions.services import deciding
from disclosures.decisions.services.deciding import Particulars, Scope
from disclosures.decisions.services.documents import undecided_rows
from disclosures.models import DisclosureRequest, Document, Letter, Outcome, OutcomeKind, RequestStatus
from nerima_core.dispatches.models import SUBMITTED, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_ACTION = "decide_request"
_CHECKED = "checked_titles"  # a key in `draft_scope`; drafts of an earlier release lack it


def compose_decision(
    case: DisclosureRequest,
    *,
    kind: OutcomeKind,
    scope: Scope,
    reason: str,
    particulars: Particulars,
    on: date,
    decided_on: date | None = None,
) -> Outcome:
    """Return the disclosure request's draft decision with these values, validated but unsaved. `on` is today.

    Without `decided_on`, an existing draft keeps its date and a new one is dated `on`. Raises DomainError, WrongDay or
    ValidationError.
    """
    deciding.check_decision(case, kind, decided_on or on, scope, reason, particulars, on)
    draft = prefetches.copied(draft_of(case) or Outcome(is_draft=True, decided_on=on), case)
    draft.kind, draft.decided_on = kind, decided_on or draft.decided_on
    draft.draft_scope = {
        "documents": [document.pk for document in scope.documents],
        "leaves_rest": scope.leaves_rest,
        _CHECKED: list(scope.checked_titles),
    }
    for one in fields(particulars):
        setattr(draft, one.name, getattr(particulars, one.name))
    draft.seal(reason=reason, **scope.texts)
    if earlier := under_revision(case):
        draft.earlier, draft.revision = earlier, earlier.awaits
        draft.seal(revision_reason=earlier.opened("awaits_reason"))
    return draft


@transaction.atomic
def draft_decision(case: DisclosureRequest, *, on: date, actor: Actor, **values: object) -> Outcome:
    """Create or update the request's single draft decision from `values`, the arguments of `compose_decision`.

    Raises DomainError, WrongDay or ValidationError.
    """
    case = locked(case, actor, _ACTION)
    draft = compose_decision(case, on=on, **values)  # type: ignore[arg-type]
    _require_checked_titles(draft, filter(draft.covers, undecided_rows(case)))
    return draft.store_as(actor, action="draft_decision")


def why_undecidable(draft: Outcome, on: date) -> str:
    """Return why a disclosure request's draft decision can no longer be finalized on the day `on`, or "" if it can."""
    if draft.is_as_wished and (draft.case.wished_on or date.max) < on:
        return "請求者の希望する日を経過しました。"
    try:
        _check(draft, on, on)
    except DomainError as refusal:
        return str(refusal)
    except ValidationError as refusal:
        return "".join(refusal.messages)
    return ""


def make_decision(draft: Outcome, day: date, on: date, actor: Actor, *, follows_approval: bool) -> Outcome:
    """Finalize a disclosure request's draft decision, dated `day`. `on` is today. The request must be locked.

    `follows_approval` records that the decision takes its date from its letter's approval (決裁). Raises DomainError,
    WrongDay or ValidationError.
    """
    scope, documents = _scope_of(draft), _check(draft, day, on)
    values = {"is_draft": False, "draft_scope": {}, "decided_on": day, "follows_approval": follows_approval}
    return deciding.record(draft, values, scope, documents, draft.opened("reason"), on, actor, _ACTION)


def is_changeable(outcome: Outcome) -> bool:
    """Return whether the decision on a disclosure request can become a draft again.

    Nobody may have been notified of it, any issued letter of it must be cancelled, and no other draft may exist. It
    never can for a transfer, revocation, withdrawal or death, or once the request has lapsed.
    """
    case = outcome.case
    if outcome.kind in DECIDED_APART or outcome.notified_on or case.lapsed_on or draft_of(case):
        return False
    issued = [one for one in prefetches.all_rows(case, "letters") if one.status == PaperStatus.ISSUED]
    told = [one.told_on for one in prefetches.active_rows(case, "third_parties") if one.told_on]
    has_left = any(one.outcome_id == outcome.pk and one.stage != Status.CANCELLED for one in issued)
    return not has_left and max(told, default=date.min) < outcome.decided_on


@transaction.atomic
def reopen_decision(outcome: Outcome, *, actor: Actor) -> Outcome:
    """Turn a decision that nobody was notified of back into a draft, voiding its letter's approval.

    Raises DomainError.
    """
    outcome = locked_row(outcome, actor, "remove_outcome")
    if not is_changeable(outcome):
        raise DomainError("この決定は、書類を発出済みのため変更できません。「決定の見直し」から改めてください。")
    for letter in outcome.letters.filter(status=PaperStatus.DRAFT).with_dispatch():
        if letter.stage in SUBMITTED:  # a returned letter keeps its state and comment
            approvals.void(Letter.PAPER_KIND, letter, actor=actor, action="edit_letter")
    return return_to_draft(outcome, actor, "通知前の決定の変更")


def return_to_draft(outcome: Outcome, actor: Actor, reason: str) -> Outcome:
    """Turn the decision back into a draft, keeping its letter. The request must be locked.

    Raises AlreadySent, OutcomeInUse, DomainError or ReasonRequired.
    """
    is_of_some = outcome.case.status == RequestStatus.OPEN
    documents = prefetches.of(outcome, "documents")
    chosen = [document.pk for document in documents] if is_of_some or outcome.part else []
    scope = {"documents": chosen, "leaves_rest": is_of_some, _CHECKED: []}
    if title_checks.needs_check(outcome.kind, hides_titles=outcome.hides_titles):  # already checked for this decision
        scope[_CHECKED] = [title_checks.title_key(document) for document in documents]
    return deciding.undo(outcome, actor, reason, is_draft=True, draft_scope=scope, follows_approval=False)


def _scope_of(draft: Outcome) -> Scope:
    stored = draft.draft_scope
    documents = [one for one in prefetches.all_rows(draft.case, "documents") if one.pk in stored["documents"]]
    texts = {name: draft.opened(name) for name in Scope().texts}
    return Scope(documents, leaves_rest=stored["leaves_rest"], **texts)


def _check(draft: Outcome, day: date, on: date) -> list[Document]:
    given = Particulars(**{one.name: getattr(draft, one.name) for one in fields(Particulars)})
    kind, reason = OutcomeKind(draft.kind), draft.opened("reason")
    documents = deciding.check_decision(draft.case, kind, day, _scope_of(draft), reason, given, on)
    _require_checked_titles(draft, documents)
    return documents


def _require_checked_titles(draft: Outcome, documents: Iterable[Document]) -> None:
    if _CHECKED in draft.draft_scope and title_checks.needs_check(draft.kind, hides_titles=draft.hides_titles):
        title_checks.require_checked(documents, draft.draft_scope[_CHECKED])
