"""Record or revoke the death of the data subject.

The Act protects only the living (法第2条第1項), so after a death nothing more is decided, notified or disclosed.
"""

from contextlib import suppress
from datetime import date

from django.db import transaction

from disclosures.cases.services.rows import locked, require_day
from disclosures.decisions.services.deciding import end_by_death, remove_outcome
from disclosures.models import DisclosureRequest, LetterKind, OutcomeKind, RequestStatus
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def record_death(case: DisclosureRequest, *, death_known_on: date, on: date, actor: Actor) -> DisclosureRequest:
    """Record the data subject's death (本人の死亡), which ends the undecided part of the request.

    A decision whose notice is still a draft is removed too, unless a sent letter or a later step depends on it. Raises
    DomainError or WrongDay.
    """
    case = locked(case, actor, "record_death")
    if case.lapsed_on is not None:
        raise DomainError("本人の死亡または代理人の資格喪失を登録済みです。誤りのときは、先に取り消してください。")
    require_day(case, "死亡を確認した日", death_known_on, on)
    drafts = case.letters.filter(kind=LetterKind.DECISION, status=PaperStatus.DRAFT).values("outcome")
    for outcome in case.outcomes.standing().filter(pk__in=drafts, notified_on=None).order_by("-pk"):
        with suppress(DomainError):  # the decision remains if a letter was sent or a later step depends on it
            case = remove_outcome(outcome, reason="通知の前に本人の死亡を確認したため", actor=actor).case
    case.death_known_on = death_known_on
    case.lock += 1
    case.save_as(actor, action="record_death")
    if case.status == RequestStatus.OPEN:
        end_by_death(case, death_known_on, on, actor)
    return case


@transaction.atomic
def revoke_death(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """Revoke a recorded death, so that the request resumes with its deadline. Raises DomainError or ReasonRequired."""
    case = locked(case, actor, "revoke_death")
    if case.death_known_on is None:
        raise DomainError("本人の死亡は、登録されていません。")
    case.death_known_on = None
    case.lock += 1
    case.save_as(actor, action="revoke_death", reason=reason)
    ending = case.outcomes.standing().filter(kind=OutcomeKind.DECEASED).first()
    return remove_outcome(ending, reason=reason, actor=actor).case if ending else case
