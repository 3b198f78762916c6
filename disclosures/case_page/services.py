"""Services behind the submit button of the case page's letter form."""

from collections.abc import Iterable, Mapping
from datetime import date

from django.db import transaction

from disclosures.letters.blanks import Blank
from disclosures.letters.defaults import new_settings
from disclosures.letters.services import drafts, encrypted_texts
from disclosures.letters.services.decisions import decide_with
from disclosures.letters.validation import IN_CASE, validation_errors
from disclosures.models import ExecutionPolicy, Letter
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.dispatches.services.approvals import submit_paper
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User


@transaction.atomic
def finish_letter(
    letter: Letter,
    edits: Mapping[str, object],
    blanks: Iterable[tuple[Blank, str]],
    *,
    submits: bool,
    on: date,
    actor: User,
) -> None:
    """Save `edits` to the letter, store any new settings from `blanks`, and request approval (決裁) if `submits`.

    If approvals are not used, a complete draft decision is finalized at once.
    """
    letter = drafts.edit_letter(letter, actor=actor, **edits)  # type: ignore[arg-type]
    if settings := new_settings(letter, blanks):
        remember_settings(settings, actor=actor)
    if submits:
        submit_paper(Letter.PAPER_KIND, letter, on=on, actor=actor)
    elif (draft := letter.outcome) and draft.is_draft and approval_mode() == Mode.NONE and not _lacks_reason(letter):
        decide_with(letter, draft.decided_on, on, actor, follows_approval=False)


def _lacks_reason(letter: Letter) -> bool:
    return any(gap.code == IN_CASE for gap in validation_errors(letter, encrypted_texts.decrypt_letter(letter)))


def remember_settings(values: Mapping[str, object], *, actor: Actor) -> None:
    """Save values first entered in a letter to the ExecutionPolicy, by field name. Raises ValidationError."""
    rules.require_action(actor, "edit_reference")
    policy = ExecutionPolicy.objects.first() or ExecutionPolicy()
    policy.store_as(actor, action="edit_reference", reason="決定通知書への入力による", **values)
