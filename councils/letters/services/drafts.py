"""Services that draft and edit a council letter, and record the chair's confirmation of an opinion (答申書)."""

from collections.abc import Mapping
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from councils.keeping import UPLOADS
from councils.letters import blockers, letter_texts, queries
from councils.meetings.locks import locked_meeting
from councils.models import AgendaItem, Consultation, CouncilLetter, LetterKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.files import services as files
from nerima_core.files.forms import Upload
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import Snapshot, require_unchanged
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department

DRAFT_ACTIONS: dict[str, str] = {
    LetterKind.CONSULTATION: "draft_consultation_letter",
    LetterKind.OPINION: "draft_opinion",
}
_EDIT = "edit_council_letter"
_KIND = CouncilLetter.PAPER_KIND


@transaction.atomic
def draft_council_letter(
    item: AgendaItem, *, kind: str, organ: Department | None, on: date, actor: Actor, upload: Upload | None = None
) -> CouncilLetter:
    """Create a draft letter of `kind` for the agenda item's consultation (諮問).

    An existing draft is returned if it has the same `organ` and no `upload` is given. Raises DomainError, for example
    if any other draft or letter in force of that kind exists.
    """
    action = DRAFT_ACTIONS[kind]
    locked_meeting(item.meeting, actor, action)
    item = AgendaItem.objects.get(pk=item.pk)
    if obstacle := blockers.drafting_blocker(item, kind):
        raise DomainError(obstacle)
    existing = CouncilLetter.objects.current().filter(consultation__items=item, kind=kind).last()
    if existing is not None:
        if existing.is_draft and existing.organ == organ and upload is None:
            return existing
        raise DomainError(f"{existing}は、既にあります。会議のページから開き、編集または訂正してください。")
    letter = CouncilLetter(
        kind=kind, consultation=Consultation.objects.get(items=item), item=item, organ=organ, paper_day=on
    )
    letter_texts.fill(letter, {})
    _attach(letter, upload, actor)
    letter.store_as(actor, action=action)
    approvals.store_fact_snapshot(_KIND, letter, actor=actor, action=action)
    return letter


def draft_correction(old: CouncilLetter, sentence: str, on: date, actor: Actor) -> CouncilLetter:
    """Create a draft correction of the letter `old`, dated `on`, with its text and the current meeting data.

    `sentence` is printed as the correction note.
    """
    action = DRAFT_ACTIONS[old.kind]
    rules.require_action(actor, action)
    if obstacle := blockers.missing_source(old):
        raise DomainError(obstacle)
    names = ("kind", "consultation", "consultation_number", "item", "organ", "has_seal")
    copied = {name: getattr(old, name) for name in names} | _content(old)
    letter = CouncilLetter(**copied, paper_day=on, correction_note=sentence)
    if queries.outdated().filter(pk=old.pk).exists():
        letter.upload = None  # The uploaded PDF is out of date.
    letter_texts.fill(letter, Dispatch.objects.of(_KIND, old.pk).get().made_from)
    letter.store_as(actor, action=action)
    approvals.store_fact_snapshot(_KIND, letter, actor=actor, action=action)
    return letter


@transaction.atomic
def edit_council_letter(
    letter: CouncilLetter,
    *,
    values: Mapping[str, object],
    lock: int,
    actor: Actor,
    upload: Upload | None = None,
    removes_upload: bool = False,
) -> CouncilLetter:
    """Save `values`, a dict from field name to value, on a draft letter.

    Changing the content clears the chair's confirmation. Raises StaleEdit.
    """
    letter = lock_and_authorize(letter, actor, _EDIT)
    letter.check_lock(lock)
    before = _content(letter)
    for name, value in values.items():
        setattr(letter, name, value)
    if removes_upload:
        letter.upload = None
    _attach(letter, upload, actor)
    decided_on = letter.item.meeting.held_on
    if letter.is_opinion and letter.paper_day < decided_on:
        raise ValidationError({"paper_day": f"会議の日（{format_date(decided_on)}）以後の日にしてください。"})
    if _content(letter) != before:
        _clear_confirmation(letter)
    letter.store_as(actor, action=_EDIT)
    approvals.void(_KIND, letter, actor=actor, action=_EDIT)
    return letter


def refresh_draft(letter: CouncilLetter, made_from: Snapshot, actor: Actor) -> None:
    """Update a locked draft letter from the current meeting data, and clear the chair's confirmation.

    An uploaded PDF is detached if the result or the consultation number has changed.
    """
    if obstacle := blockers.missing_source(letter):
        raise DomainError(obstacle)
    letter.check_lock(letter.lock)  # Increment the version, so that open edit forms become stale.
    stated = (str(letter.consultation_number), letter.resolution)
    letter_texts.fill(letter, made_from)
    if letter.upload is not None and stated != (str(letter.consultation_number), letter.resolution):
        letter.upload = None  # An uploaded PDF cannot be updated.
        side_effects.report(
            "別に作成したPDFの添付の解除（現在の審議の結果と諮問番号に合うPDFを、「編集」で添付し直してください）"
        )
    _clear_confirmation(letter)
    letter.store_as(actor, action=_EDIT)


@transaction.atomic
def confirm_opinion(
    letter: CouncilLetter, *, confirmed_on: date, confirmed_by: str, on: date, actor: Actor, reason: str = ""
) -> CouncilLetter:
    """Record that the chair has confirmed the current text of the opinion (答申書).

    `reason` is required if the text contains a member's name or another likely name. Raises DomainError, FactsChanged,
    ValidationError.
    """
    letter = lock_and_authorize(letter, actor, "confirm_opinion")
    if not letter.is_opinion:
        raise DomainError("会長の確認を記録するのは、答申書のみです。")
    require_finished(letter)
    if (names := blockers.member_names(letter)) and not reason.strip():
        raise DomainError(f"{names}残す場合は、その理由を入力してください。")
    first = letter.item.meeting.held_on
    if not first <= confirmed_on <= on:
        raise ValidationError({"confirmed_on": f"会議の日（{format_date(first)}）から本日までの日にしてください。"})
    if letter.upload is None:
        letter.paper_day = max(letter.paper_day, confirmed_on)
    letter.check_lock(letter.lock)
    return letter.store_as(
        actor, action="confirm_opinion", reason=reason, confirmed_on=confirmed_on, confirmed_by=confirmed_by
    )


@transaction.atomic
def undo_opinion_confirmation(letter: CouncilLetter, *, reason: str, actor: Actor) -> CouncilLetter:
    """Undo the chair's confirmation of an opinion (答申書), and void any approval (決裁) based on it."""
    action = "undo_opinion_confirmation"
    letter = lock_and_authorize(letter, actor, action)
    if letter.confirmed_on is None:
        raise DomainError("会長の確認は、記録されていません。")
    _clear_confirmation(letter)
    letter.store_as(actor, action=action, reason=reason)
    approvals.void(_KIND, letter, actor=actor, action="withdraw_dispatch")
    return letter


@transaction.atomic
def drop_council_letter(letter: CouncilLetter, *, reason: str, actor: Actor) -> CouncilLetter:
    letter = lock_and_authorize(letter, actor, "drop_council_letter")
    issuance.drop(letter, actor=actor, action="drop_council_letter", reason=reason)
    return letter


def require_finished(letter: CouncilLetter) -> None:
    """Raise DomainError unless the draft letter is complete and matches the current meeting data."""
    if obstacle := blockers.missing_source(letter) or blockers.unfinished_text(letter):
        raise DomainError(obstacle)
    require_unchanged(approvals.ApprovalState.of(kinds.get(_KIND), letter).changes)


def _content(letter: CouncilLetter) -> dict[str, object]:
    names = ("addressee", "sender", "title", "citation", "resolution", "upload", *letter_texts.SECTIONS[letter.kind])
    return {name: getattr(letter, name) for name in names}


def _attach(letter: CouncilLetter, upload: Upload | None, actor: Actor) -> None:
    if upload is not None:
        letter.upload = files.store(upload.name, upload.content, actor=actor, purpose=UPLOADS[letter.kind])


def _clear_confirmation(letter: CouncilLetter) -> None:
    letter.confirmed_on = None
    letter.confirmed_by = ""
