"""Keep a draft decision or ruling in sync with its letter. Approving (決裁) the letter finalizes the decision."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from typing import Any, cast

from django.db import transaction

from disclosures.appeals.approval_bundles import why_early
from disclosures.appeals.current_decision import drafted_on
from disclosures.appeals.letter_facts import ruling_day
from disclosures.appeals.services.course import make_ruling, rule_appeal
from disclosures.appeals.services.hearing import redecide_appeal, why_not_redecidable
from disclosures.appeals.services.reversals import FOLLOWING, return_ruling_to_draft
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked
from disclosures.decisions.services.drafts import is_changeable, make_decision, return_to_draft
from disclosures.letters import drafting, redraft_merge
from disclosures.letters.services.bundled_drafts import companions_dated
from disclosures.letters.services.drafts import compose, date_for_issue, move_day
from disclosures.letters.services.encrypted_texts import decrypt_letter, encrypt_letter
from disclosures.letters.subjects import letter_of
from disclosures.models import Appeal, Letter, LetterKind, Outcome, OutcomeKind
from disclosures.requesters.services.people import look_at_requester, person_of
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import SUBMITTED, Approval, Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import Actor

DATING = "decide_request"  # the audit action that gives a letter its decision's date
RULING_DATING = "rule_appeal"


def compose_notice(draft: Outcome, person: Mapping[str, str], on: date) -> Letter:
    """Return the unsaved notice for a draft decision, with the current facts and any edits from its stored letter."""
    stored = letter_of(draft)
    writers = ResponsibleOrgans(draft.case).of_outcome(draft)
    letter = prefetches.copied(stored or Letter(kind=LetterKind.DECISION, paper_day=on), draft.case)
    letter.outcome, letter.layout_code, letter.paper_day = draft, "", max(letter.paper_day, draft.decided_on)
    letter.organ = letter.organ if letter.organ in writers else writers[0]
    words = compose(letter, person)
    if stored:
        redraft_merge.carry_over(decrypt_letter(stored), words, letter.paper_day)
    encrypt_letter(letter, words)
    return letter


@transaction.atomic
def draft_notice(draft: Outcome, *, lock: int | None, on: date, actor: Actor) -> Letter:
    """Create or regenerate the notice for a draft decision, and save it.

    `lock` is the version of the letter that the user saw, or None if they saw none. Raises StaleEdit or NoLayout.
    """
    draft.case = locked(draft.case, actor, "draft_letter")
    if (stored := letter_of(draft)) and stored.lock != lock:
        raise StaleEdit(stored)
    person = look_at_requester(draft.case, purpose=f"{LetterKind.DECISION.label}の作成", actor=actor)
    return compose_notice(draft, person, on).store_as(actor, action="edit_letter" if stored else "draft_letter")


@transaction.atomic
def redecide_with_notice(appeal: Appeal, *, kind: OutcomeKind, on: date, actor: Actor, **values: Any) -> Appeal:
    """Call `redecide_appeal`, then regenerate the decision's draft letter.

    The letter keeps its number and edits, but needs a new approval (決裁).
    """
    case = locked(appeal.case, actor, "redecide_appeal")
    drafts = case.letters.filter(appeal=appeal, kind=LetterKind.DECISION, status=PaperStatus.DRAFT)
    for letter in drafts.all():  # first, or a draft for a different result would be dropped as an orphan
        write(letter, actor, "edit_letter", {"layout_code": drafting.decision_code(kind)}, {})
    appeal = redecide_appeal(appeal, kind=kind, on=on, actor=actor, **values)
    return _redrafted(appeal, LetterKind.DECISION, actor)


@transaction.atomic
def rule_with_letter(appeal: Appeal, *, on: date, actor: Actor, **values: Any) -> Appeal:
    """Call `rule_appeal`, then regenerate the appeal's draft ruling (裁決書) and decision letters,
    keeping their edits.
    """
    appeal = _redrafted(rule_appeal(appeal, on=on, actor=actor, **values), LetterKind.RULING, actor)
    return _redrafted(appeal, LetterKind.DECISION, actor)


def _redrafted(appeal: Appeal, kind: LetterKind, actor: Actor) -> Appeal:
    for letter in appeal.case.letters.filter(appeal=appeal, kind=kind, status=PaperStatus.DRAFT).with_dispatch():
        letter.case, letter.appeal = appeal.case, appeal
        words = compose(letter, look_at_requester(appeal.case, purpose=f"{kind.label}の作成", actor=actor))
        redraft_merge.carry_over(decrypt_letter(letter), words, letter.paper_day)
        encrypt_letter(letter, words)
        if letter.stage in SUBMITTED:  # a returned letter keeps that state and its comment
            approvals.void(Letter.PAPER_KIND, letter, actor=actor, action="edit_letter")
        letter.store_as(actor, action="edit_letter", lock=letter.lock + 1)
    return appeal


def follow_approval(letter: Letter, dispatch: Dispatch, on: date, actor: Actor) -> bool:
    """Update a disclosure decision or an appeal's ruling after its letter was approved (決裁) or sent back.

    This also follows a corrected approval. Return whether the letter itself changed. The caller must have locked it.
    """
    outcome, day = letter.outcome, dispatch.approved_on
    if letter.kind == LetterKind.RULING and letter.appeal:
        return _follow_ruling(letter, letter.appeal, day, actor)
    if letter.kind != LetterKind.DECISION or outcome is None:
        return False
    outcome.case = letter.case
    if letter.appeal:
        return _follow_after_ruling(letter, letter.appeal, day, on, actor)
    if not (outcome.is_draft or (outcome.follows_approval and _is_first_approved(letter))):
        return False
    if day is None:
        if not outcome.is_draft and is_changeable(outcome):
            with suppress(DomainError), transaction.atomic():  # the decision remains if a later step depends on it
                return_to_draft(outcome, actor, "決裁後の差戻し")
    elif letter.status == PaperStatus.ISSUED:
        write(outcome, actor, "record_approval", {"decided_on": day}, {})
    elif outcome.is_draft or is_changeable(outcome):
        decide_with(letter, day, on, actor, follows_approval=True)
        return True
    return False


def _follow_ruling(letter: Letter, appeal: Appeal, day: date | None, actor: Actor) -> bool:
    appeal.case = letter.case
    if not (appeal.draft_ruling or (appeal.follows_approval and _is_first_approved(letter))):
        return False
    if letter.status == PaperStatus.ISSUED:
        write(appeal, actor, "record_approval", {"ruled_on": day or appeal.ruled_on}, {})
        return False
    returned_with_it = Dispatch.objects.filter(kind=Letter.PAPER_KIND, lead__row=letter.pk, approval=Approval.RETURNED)
    others = letter.case.letters.standing().exclude(pk=letter.pk).exclude(pk__in=returned_with_it.values("row"))
    is_followed = others.filter(appeal=appeal, kind__in=FOLLOWING).exists()
    if (day is None and appeal.draft_ruling) or (appeal.ruled_on and (is_followed or appeal.new_decided_on)):
        return False  # keep the ruling if other letters cite its date
    _rule_with(letter, appeal, day, actor, follows_approval=True)
    return True


def _rule_with(letter: Letter, appeal: Appeal, day: date | None, actor: Actor, *, follows_approval: bool) -> None:
    """Finalize or redate the ruling as of `day`, or revert it to a draft if `day` is None; then update its letter.

    The ruling is not reverted if a later step depends on it. The caller must have locked the draft letter.
    """
    appeal.case, words, person = letter.case, decrypt_letter(letter), person_of(letter.case)
    if letter.party:  # the party was loaded with its own Appeal instance, which must show the ruling too
        letter.party.appeal = appeal
    before = drafting.draft(letter, person)
    if day is None:
        with suppress(DomainError), transaction.atomic(), companions_dated(letter, actor, RULING_DATING):
            return_ruling_to_draft(appeal, actor)  # the ruling remains if a later step depends on it
    elif appeal.draft_ruling:
        with companions_dated(letter, actor, RULING_DATING):
            make_ruling(appeal, day, actor, follows_approval=follows_approval)
    else:
        write(appeal, actor, "record_approval", {"ruled_on": day}, {})
    redraft_merge.replace_lines(words, before, drafting.draft(letter, person))
    if fact := words[redraft_merge.FACTS].get("ruled_on"):
        fact[1] = ruling_day(appeal)
    move_day(letter, words, max(day or date.min, letter.paper_day))
    encrypt_letter(letter, words)
    letter.store_as(actor, action=RULING_DATING, lock=letter.lock + 1)


def _follow_after_ruling(letter: Letter, appeal: Appeal, day: date | None, on: date, actor: Actor) -> bool:
    appeal.case = letter.case
    if day and appeal.draft_ruling:
        raise DomainError(why_early(letter))
    if not (appeal.has_draft or (drafted_on(appeal) and _is_first_approved(letter))):
        return False
    is_told = appeal.parties.standing().filter(disclosure_told_on__gte=appeal.new_decided_on or date.max).exists()
    is_issued = letter.status == PaperStatus.ISSUED
    if not (is_issued or appeal.has_draft) and (is_told or why_not_redecidable(appeal)):
        return False
    if day is None or is_issued:
        write(appeal, actor, "record_approval", {"new_decided_on": day}, {})
        return False
    decide_with(letter, day, on, actor, follows_approval=True)
    return True


def decide_with(letter: Letter, day: date, on: date, actor: Actor, *, follows_approval: bool) -> None:
    """Record the decision or ruling that a locked draft letter notifies as made on `day`.

    The letter's date and the dates that count from the decision are updated.
    """
    if letter.kind == LetterKind.RULING:
        _rule_with(letter, cast(Appeal, letter.appeal), day, actor, follows_approval=follows_approval)
        return
    outcome = cast(Outcome, letter.outcome)
    words = decrypt_letter(letter)
    person = person_of(letter.case)
    outcome.case = letter.case
    before = drafting.draft(letter, person)
    if letter.appeal:
        letter.appeal.case = letter.case
        write(letter.appeal, actor, "record_approval", {"new_decided_on": day}, {})
    elif outcome.is_draft:
        make_decision(outcome, day, on, actor, follows_approval=follows_approval)
    else:
        write(outcome, actor, DATING, {"decided_on": day}, {})
    redraft_merge.replace_lines(words, before, drafting.draft(letter, person))
    if not letter.appeal and (fact := words.get(redraft_merge.FACTS, {}).get("decided_on")):
        fact[1] = format_date(day)
    date_for_issue(letter, words, max(day, letter.paper_day))
    encrypt_letter(letter, words)
    letter.lock += 1
    letter.save_as(actor, action=DATING)


def _is_first_approved(letter: Letter) -> bool:
    """Return whether this is the first approved letter of its decision or ruling.

    Only that letter's approval (決裁) sets the decision date; a correction or another organ's letter does not.
    """
    notices = Letter.objects.with_dispatch().filter(kind=letter.kind)
    others = notices.filter(outcome=letter.outcome, appeal=letter.appeal).exclude(pk=letter.pk)
    if letter.status == PaperStatus.ISSUED:
        return not others.issued().filter(pk__lt=letter.pk).exists()
    return all(one.stage != Approval.APPROVED for one in others)
