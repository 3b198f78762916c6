"""Services that create, regenerate, edit and drop draft letters."""

from collections.abc import Collection, Mapping
from datetime import date

from django.db import transaction

from disclosures.appeals import letter_facts
from disclosures.cases import prefetches
from disclosures.cases.services.rows import locked, require_day
from disclosures.deadlines.notice_dates import is_of_earlier_term
from disclosures.letters import (
    drafting,
    fact_snapshots,
    objection_period,
    redraft_merge,
    sending_effects,
    typed_value_warnings,
    values,
    visit_days,
)
from disclosures.letters.drafting import Words, counted_from
from disclosures.letters.facts import last_day_to_apply_on
from disclosures.letters.named_blanks import NAMED
from disclosures.letters.notified_values import notified_values_in
from disclosures.letters.services.encrypted_texts import decrypt_letter, encrypt_letter
from disclosures.letters.services.errors import NothingToNotify, refuse_barred
from disclosures.letters.subjects import ABOUT, Subject, subjects_of
from disclosures.models import DisclosureRequest, Letter
from disclosures.requesters.services.people import look_at_requester
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import UNDELIVERED, Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.after_issue import correct_dispatch, correction_sentence, link_correction
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.municipality import signature

# The parts of a letter that a user may edit besides its sections.
HEADER_FIELDS = ("to_postcode", "to_address", "to_name", "issuer", "lead")


@transaction.atomic
def draft_letter(case: DisclosureRequest, *, about: str, paper_day: date, actor: Actor) -> Letter:
    """Create a draft letter (通知書等の下書き) for a disclosure request, or return the existing draft.

    `about` is the `Subject.key` of what the letter notifies, such as "decision-12". If an earlier letter came back
    undelivered, the new draft replaces it. Raises NothingToNotify, DomainError, WrongDay, NoLayout or ValidationError.
    """
    case = locked(case, actor, "draft_letter")
    subject = _subject(case, about)
    if (there := _existing_draft(case, subject)) is not None:
        return there
    if paper_day < case.received_on:
        require_day(case, "書類の日付", paper_day, paper_day)
    if old := _undelivered_letter(case, subject):
        dispatch = Dispatch.objects.of(Letter.PAPER_KIND, old.pk)[0]
        return correct_dispatch(dispatch, on=max(paper_day, dispatch.returned_days[-1][1]), actor=actor)
    letter, words = _new_letter(case, subject, paper_day, _look(case, subject, actor))
    encrypt_letter(letter, words)
    return letter.store_as(actor, action="draft_letter")


def preview_letter(case: DisclosureRequest, about: str, person: Mapping[str, str], on: date) -> Letter:
    """Return the letter that `draft_letter` would create on the date `on`, unsaved, ignoring any existing draft.

    Raises NothingToNotify, DomainError, NoLayout or ValidationError.
    """
    subject = _subject(case, about)
    if old := _undelivered_letter(case, subject):
        return _correction(
            old, subject, correction_sentence(Dispatch.objects.of(Letter.PAPER_KIND, old.pk)[0]), on, person
        )
    letter, words = _new_letter(case, subject, on, person)
    encrypt_letter(letter, words)
    return letter


@transaction.atomic
def redraft_letter(letter: Letter, *, actor: Actor) -> Letter:
    """Replace a draft letter with a new one generated from the current facts and layout (通知書等の再作成).

    The old draft is dropped but stays readable. Its number, date and edits are carried over
    (disclosures.letters.redraft_merge). Raises NoLongerDraft, NothingToNotify, DomainError or NoLayout.
    """
    old = locked_draft(letter, actor, "redraft_letter")
    subjects = [one for one in subjects_of(old.case) if one.is_told_by(old)]
    if not subjects:
        raise NothingToNotify
    subject = next((one for one in subjects if one.organ == old.organ), subjects[0])
    replaced = sending_effects.replaced_by(old)
    approvals.void(Letter.PAPER_KIND, old, actor=actor, action="redraft_letter")
    issuance.drop(old, actor=actor, action="redraft_letter")
    if (there := _existing_draft(old.case, subject)) is not None:
        return there
    typed = decrypt_letter(old)
    if keeps_periods := replaced is not None and not replaced.is_returned:
        fact_snapshots.pin_period_start(typed, replaced.paper_day)
    new, words = _new_letter(old.case, subject, counted_from(old, typed), _look(old.case, subject, actor))
    if keeps_periods:
        fact_snapshots.pin_period_start(words, new.paper_day)
        move_day(new, words, old.paper_day)
    redraft_merge.carry_over(typed, words, new.paper_day)
    if replaced is not None and replaced.citation not in words["lead"]:
        words["lead"] = f"{correction_sentence(replaced)}\n{words['lead']}"
    new.number = old.number
    encrypt_letter(new, words)
    new.store_as(actor, action="redraft_letter")
    if replaced is not None:
        link_correction(Letter.PAPER_KIND, new, replaced, actor)
    return new


def draft_correction(old: Letter, sentence: str, on: date, actor: Actor) -> Letter:
    """Create a draft dated `on` that replaces the issued letter `old` and keeps its edits. Used by `correct_dispatch`.

    `sentence` is put before the opening paragraph. Deadlines still count from the date of `old`, unless that came back
    undelivered.
    """
    case = locked(old.case, actor, "draft_letter")
    subject = next((one for one in subjects_of(case) if one.is_told_by(old) and one.organ == old.organ), None)
    if subject is None:
        raise NothingToNotify
    if _existing_draft(case, subject) is not None:
        raise DomainError("同じ通知書の下書きがあります。その下書きを取りやめてから、訂正の書類を作成してください。")
    old = prefetches.copied(old, case)
    return _correction(old, subject, sentence, on, _look(case, subject, actor)).store_as(actor, action="draft_letter")


def _correction(old: Letter, subject: Subject, sentence: str, on: date, person: Mapping[str, str]) -> Letter:
    typed = decrypt_letter(old)
    is_resent = old.stage == UNDELIVERED
    if is_resent and old.is_resent_as_issued:
        raise DomainError(
            "返戻された裁決書は、作り直しません。発出した裁決書に送付書を添えて再送し、送付を登録します。"
        )
    new, words = _new_letter(old.case, subject, on if is_resent else counted_from(old, typed), person)
    if earlier := sending_effects.replaced_by(old):
        typed["lead"] = typed["lead"].replace(correction_sentence(earlier), "").strip()
    redraft_merge.carry_over(typed, words, new.paper_day)
    if not is_resent:
        fact_snapshots.pin_period_start(words, new.paper_day)
    offered = notified_values_in(words, old.paper_day).offered_days
    move_day(new, words, on)
    visit_days.postpone_offered_days(new, words, old.paper_day, offered)
    words["lead"] = f"{sentence}\n{words['lead']}"
    encrypt_letter(new, words)
    return new


@transaction.atomic
def edit_letter(
    letter: Letter,
    *,
    number: str,
    paper_day: date,
    head: Mapping[str, str],
    texts: Mapping[str, str],
    lock: int,
    actor: Actor,
    entered: Mapping[str, str] | None = None,
    corrected: Collection[str] = (),
) -> Letter:
    """Save a user's edits to a draft letter (通知書等の編集), and void its approval.

    `head` has the fields in `HEADER_FIELDS` and `seal`, and may have a `title` if the layout gave none. `texts` maps
    section keys to texts. `entered` maps blank names to dates, times and amounts as `blanks.value_of` returns them.
    `corrected` has the keys of the sections that the writer confirms as clerical corrections (誤記の訂正).
    The application deadline and the signer's name are updated with the letter's date.
    Raises NoLongerDraft, StaleEdit, WrongDay, NoLayout or ValidationError.
    """
    row = locked_draft(letter, actor, "edit_letter")
    row.check_lock(lock)
    apply_edits(row, number=number, paper_day=paper_day, head=head, texts=texts, entered=entered, corrected=corrected)
    row.full_clean()
    row.save_as(actor, action="edit_letter")
    approvals.void(Letter.PAPER_KIND, row, actor=actor, action="edit_letter")
    return row


def apply_edits(
    row: Letter,
    *,
    number: str,
    paper_day: date,
    head: Mapping[str, str],
    texts: Mapping[str, str],
    entered: Mapping[str, str] | None = None,
    corrected: Collection[str] = (),
) -> None:
    """Apply the edits of `edit_letter` to a draft without saving. Raises WrongDay, NoLayout or ValidationError."""
    if paper_day < row.case.received_on:
        require_day(row.case, "書類の日付", paper_day, paper_day)
    words = decrypt_letter(row)
    figures = typed_value_warnings.figures_in(words, paper_day)
    words |= {name: head[name] for name in (*HEADER_FIELDS, "seal") if name in head}
    if "title" in head and redraft_merge.has_own_title(words):
        words["title"] = head["title"]
    for section in words["sections"]:
        section["text"] = texts.get(section["key"], section["text"])
    if rewritten := values.sync_with_text(words, paper_day):
        words[values.EDITED] = sorted(rewritten.union(words.get(values.EDITED, [])))
    typed_value_warnings.note_added(words, figures, paper_day)
    if paper_day != row.paper_day:
        move_day(row, words, paper_day)
    for name, value in (entered or {}).items():
        values.enter(words, name, value)
    fact_snapshots.confirm_corrections(row, words, corrected)
    row.number = number
    drafting.layout_of(row)  # raises if no layout is in force on that date
    encrypt_letter(row, words)


@transaction.atomic
def drop_letter(letter: Letter, *, actor: Actor) -> Letter:
    """Mark a draft letter as dropped (通知書等の取りやめ) without deleting it. Raises NoLongerDraft."""
    return issuance.drop(locked_draft(letter, actor, "drop_letter"), actor=actor, action="drop_letter")


def locked_draft(letter: Letter, actor: Actor, action: str) -> Letter:
    """Lock the request, check the permission, and reload the letter, which must be a draft."""
    case = locked(letter.case, actor, action)
    row = Letter.objects.select_related(*ABOUT, "organ").get(pk=letter.pk, case=case)
    issuance.require_draft(row)
    row.case = case
    return row


def move_day(letter: Letter, words: Words, day: date) -> None:
    """Change a draft's date, and update its signer and the deadlines that count from that date. Does not save."""
    before, signed = _counted_days(letter, words), signature(letter.organ, letter.paper_day)
    letter.paper_day = day
    after, signs = _counted_days(letter, words), signature(letter.organ, day)
    if words["issuer"] == signed:
        words["issuer"] = signs
    if (stored := words.get(redraft_merge.FACTS)) and stored["signature"][1] == signed:
        stored["signature"][1] = signs
    # a rebuttal deadline that was set does not move
    if words.get(redraft_merge.FACTS, {}).get("rebut_by", ["", ""])[1]:
        del before["rebut_by"]
    for name, old in before.items():
        if old and (new := after[name]):
            _move_value(words, name, old, new, day)
    if before["apply_by"] and after["apply_by"]:
        _extend_offer(words, day, before["apply_by"], after["apply_by"])


def date_for_issue(letter: Letter, words: Words, day: date) -> None:
    """Redate a draft letter as `move_day` does, and also postpone the dates on which it offers a visit.

    Use it for a date that no user entered.
    """
    since = letter.paper_day
    offered = notified_values_in(words, since).offered_days
    move_day(letter, words, day)
    visit_days.postpone_offered_days(letter, words, since, offered)


def _extend_offer(words: Words, day: date, old_deadline: date, new_deadline: date) -> None:
    """Extend the last date on which a letter offers a visit to the requester's new deadline to apply (申出).

    It is extended only if it was on or after both the old deadline and `day`.
    """
    last_day = values.day_in(words, "last_day")
    if last_day and max(day, old_deadline) <= last_day < new_deadline:
        values.enter(words, "last_day", new_deadline.isoformat())


def _move_value(words: Words, name: str, old: date, new: date, paper_day: date) -> None:
    values.sync_with_text(words, paper_day)
    if values.day_in(words, name) == old:
        values.enter(words, name, new.isoformat())
    elif not values.is_stored_in(words):
        for section in words["sections"]:
            if section["key"] == NAMED[name].section:
                section["text"] = section["text"].replace(format_date(old), format_date(new))


@request_cache_scope()
def compose(letter: Letter, person: Mapping[str, str]) -> Words:
    """Set the unsaved letter's layout code, and return its content generated from the request's current data."""
    refuse_barred(letter.case, letter.kind)
    letter.layout_code = drafting.choose_code(letter)
    return fact_snapshots.with_snapshot(letter, redraft_merge.with_digests(drafting.draft(letter, person)), person)


def _new_letter(
    case: DisclosureRequest, subject: Subject, day: date, person: Mapping[str, str]
) -> tuple[Letter, Words]:
    letter = subject.letter(case)
    letter.paper_day = day
    return letter, compose(letter, person)


def _look(case: DisclosureRequest, subject: Subject, actor: Actor) -> dict[str, str]:
    return look_at_requester(case, purpose=f"{subject.kind.label}の作成", actor=actor)


def _subject(case: DisclosureRequest, about: str) -> Subject:
    if subject := next((one for one in subjects_of(case) if one.key == about), None):
        return subject
    raise NothingToNotify


def _undelivered_letter(case: DisclosureRequest, subject: Subject) -> Letter | None:
    """Return the letter about `subject` that came back undelivered, or None."""
    own = (
        one for one in prefetches.all_rows(case, "letters") if one.stage == UNDELIVERED and one.organ == subject.organ
    )
    return next((one for one in own if subject.is_told_by(one) and not is_of_earlier_term(case, one)), None)


def _counted_days(letter: Letter, words: Words) -> dict[str, date | None]:
    """Return the letter's computed dates by placeholder name.

    `apply_by` is the deadline to apply for the disclosure, `execute_on` the disclosure day told to a third party, and
    `rebut_by` the proposed deadline for a reply.
    """
    since = counted_from(letter, words)
    first = (
        objection_period.execution_day(letter, objection_period.waits_since(letter))
        if letter.is_to_third_party
        else None
    )
    return {
        "apply_by": last_day_to_apply_on(letter.case, since),
        "execute_on": first,
        "rebut_by": letter_facts.proposed_reply_day(letter, since),
    }


def _existing_draft(case: DisclosureRequest, subject: Subject) -> Letter | None:
    """Return the existing draft about `subject`, or None. This prevents a double click from creating two letters."""
    drafts = case.letters.filter(status=PaperStatus.DRAFT, organ=subject.organ)
    return next(filter(subject.is_told_by, drafts), None)
