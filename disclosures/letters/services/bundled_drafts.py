"""Draft and date the letters that go for approval (決裁) with a consultation letter (諮問書) or a ruling (裁決書)."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from django.db import transaction

from disclosures.appeals import approval_bundles, letter_facts
from disclosures.appeals.services.redecisions import plan_decision
from disclosures.letters import drafting, redraft_merge
from disclosures.letters.drafting import Words
from disclosures.letters.services.drafts import draft_letter, locked_draft, move_day
from disclosures.letters.services.encrypted_texts import decrypt_letter, encrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import Appeal, Letter, LetterKind
from disclosures.requesters.services.people import person_of
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.history.write_context import Actor


@transaction.atomic
def draft_companions(letter: Letter, *, actor: Actor) -> list[Letter]:
    """Draft the missing letters that go for approval together with `letter`, and return the whole bundle.

    Raises the same errors as `draft_letter`.
    """
    letter = locked_draft(letter, actor, "draft_letter")
    if letter.appeal and letter.kind in approval_bundles.COMPANIONS and approval_bundles.is_drafted_ahead(letter):
        if letter.kind == LetterKind.RULING and not letter.appeal.new_kind:
            plan_decision(letter.appeal, actor)
        wanted = (approval_bundles.COMPANIONS[letter.kind], letter.appeal, letter.organ)
        for subject in subjects_of(letter.case, with_own=False):
            if (subject.kind, subject.appeal, subject.organ) == wanted:
                draft_letter(letter.case, about=subject.key, paper_day=letter.paper_day, actor=actor)
    return approval_bundles.bundle_of(letter)


@contextmanager
def companions_dated(lead: Letter, actor: Actor, action: str) -> Iterator[None]:
    """Wrap the recording of an appeal's consultation (諮問) or ruling (裁決), then put its date into related drafts.

    These are the draft letters that go for approval together with `lead`. They keep their approval.
    """
    drafts = approval_bundles.sibling_drafts(lead, approval_bundles.COMPANIONS[lead.kind])
    drafted_before = {draft.pk: _drafted(draft) for draft in drafts}
    yield
    for letter in Letter.objects.filter(pk__in=drafted_before, status=PaperStatus.DRAFT):
        if letter.appeal:
            words = decrypt_letter(letter)
            redraft_merge.replace_lines(words, drafted_before[letter.pk], _drafted(letter))
            with approvals.kept(Letter.PAPER_KIND, letter, actor=actor, action=action):
                _fill_in_day(letter, letter.appeal, words)
                encrypt_letter(letter, words)
                letter.store_as(actor, action=action, lock=letter.lock + 1)


def _drafted(letter: Letter) -> Words:
    """Generate the letter's content afresh, without its tables, which have no dates and must stay as approved."""
    words = drafting.draft(letter, person_of(letter.case))
    return words | {"sections": [section for section in words["sections"] if not section["columns"]]}


def _fill_in_day(letter: Letter, appeal: Appeal, words: Words) -> None:
    """Replace the placeholder for an appeal's ruling or consultation date with the real date in a draft letter.

    Both its text, including lines that the writer has reworded, and its stored facts are updated.
    """
    if letter.kind == LetterKind.DECISION:
        name = "ruled_on"
        blank = approval_bundles.DAY_OF_APPROVAL
        text = letter_facts.ruling_day(appeal)
    else:
        name = "consulted_on"
        blank = approval_bundles.DAY_OF_CONSULTATION
        text = format_date(appeal.consulted_on) if appeal.consulted_on else blank
        move_day(letter, words, max(appeal.consulted_on or date.min, letter.paper_day))
    words["lead"] = words["lead"].replace(blank, text)
    for section in words["sections"]:
        section["text"] = section["text"].replace(blank, text)
    if fact := words.get(redraft_merge.FACTS, {}).get(name):
        fact[1] = text
