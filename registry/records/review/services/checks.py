"""点検への回答: a warning of the pre-checks is answered with 「該当なし」 and the reason."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from registry.records.models import CheckAnswer, Proposal
from registry.records.review.checks import RULES, Level
from registry.records.review.checks.loading import read_file
from registry.records.review.checks.running import digest_of, finding_of


@transaction.atomic
def answer_check(proposal: Proposal, *, rule: str, reason: str, lock: int, actor: Actor) -> CheckAnswer:
    """該当なしの答え: the only one to this rule; a later one takes the place of the earlier, which the trail keeps.

    `lock`: that of the answer which stood when the form was opened, 0 for none. Raises DomainError, StaleEdit,
    ValidationError for an empty reason.
    """
    proposal = lock_and_authorize(proposal, actor, "answer_check")
    asked = RULES[rule]
    if asked.level is Level.STOP:
        raise DomainError(f"「{asked.name}」には「該当なし」と回答できません。記載を修正してください。")
    if not reason.strip():
        raise ValidationError("該当しない理由を入力してください。")
    answer = _standing(proposal, rule) or CheckAnswer(proposal=proposal, rule=rule)
    answer.check_lock(lock)
    reading = read_file(proposal)
    answer.reason, answer.is_taken_back = reason.strip(), False
    answer.answered_by = actor if isinstance(actor, User) else None
    answer.answered_at = timezone.now()
    answer.text_digest = digest_of(asked, reading, finding_of(asked, reading))
    return answer.store_as(actor, action="answer_check")


@transaction.atomic
def take_back_answer(proposal: Proposal, *, rule: str, lock: int, actor: Actor) -> CheckAnswer:
    """答えの取消し: the warning stands again; the answer stays in the trail. Raises StaleEdit."""
    proposal = lock_and_authorize(proposal, actor, "take_back_answer")
    answer = _standing(proposal, rule)
    if answer is None or answer.is_taken_back:
        raise StaleEdit(answer)
    answer.check_lock(lock)
    return answer.store_as(actor, action="take_back_answer", is_taken_back=True)


def _standing(proposal: Proposal, rule: str) -> CheckAnswer | None:
    return CheckAnswer.objects.select_for_update(of=("self",)).filter(proposal=proposal, rule=rule).first()
