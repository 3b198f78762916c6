"""Issue (発出) a letter, and validate its date."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals import approval_bundles
from disclosures.appeals.current_decision import is_revoked
from disclosures.appeals.rules import FULL_GRANT_ONLY, results_after
from disclosures.cases import prefetches
from disclosures.cases.services.rows import WrongDay, require_day
from disclosures.deadlines.notice_dates import ACTS, is_of_earlier_term
from disclosures.deadlines.renewals import announces_renewal
from disclosures.decisions.services.transfers import require_transferred
from disclosures.letters import drafting, fact_snapshots, sending_effects
from disclosures.letters.naming import telling
from disclosures.letters.services.decisions import decide_with
from disclosures.letters.services.deliveries import require_recordable_notification
from disclosures.letters.services.drafts import date_for_issue, locked_draft
from disclosures.letters.services.encrypted_texts import decrypt_letter, encrypt_letter, texts_of
from disclosures.letters.services.errors import Incomplete, NothingToNotify, NotifiedOnOtherDay, Outdated
from disclosures.letters.subjects import ABOUT
from disclosures.letters.validation import validation_errors, why_outdated
from disclosures.models import Appeal, Letter, LetterKind
from disclosures.requesters.services.people import look_at_requester
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import issued_pdfs
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

SHEET = "letter"


@transaction.atomic
def issue_letter(
    letter: Letter,
    *,
    lock: int,
    on: date,
    actor: Actor,
    harmless: str = "",
    particulars: IssueDetails = NO_ISSUE_DETAILS,
) -> Letter:
    """Issue a draft letter (通知書等の発出) and store its PDF.

    It is dated `on`, which is today, or the day on which it was already sent (`set_day`). Its content counts as
    notified only once it is sent.
    `harmless` explains why text that a third party reads does not identify the requester, and is stored in the audit
    trail.
    Raises NoLongerDraft, StaleEdit, WrongDay, NotifiedOnOtherDay, Outdated, Incomplete, DomainError, NotApproved,
    ValidationError, or the errors of the service that records the notification.
    """
    row = locked_draft(letter, actor, "issue_letter")
    row.check_lock(lock)
    if why := approval_bundles.why_early(row):
        raise DomainError(why)
    _decide_first(row, particulars, on, actor)
    is_sent_as_dated = particulars.sent_on == row.paper_day
    _require_valid_draft(row, on)
    reason = _check_requester_anonymity(row, harmless, actor)
    _require_notifiable_letter(row, on, actor, checks_step=not is_sent_as_dated)
    with issuance.issue(Letter.PAPER_KIND, row, on=on, actor=actor, particulars=particulars):
        row.store_as(actor, action="issue_letter", reason=reason, status=PaperStatus.ISSUED, issued_on=row.paper_day)
    issued_pdfs.keep(SHEET, row, actor=actor, key=row.case.key)
    return row


def require_ready(letter: Letter, on: date, actor: Actor) -> None:
    """Raise the error that `issue_letter` would raise about the draft's content or date.

    The check is for `on`, or the letter's own date if later. Its approval, and whether it identifies the requester to a
    third party, are not checked.
    """
    row, day = locked_draft(letter, actor, "issue_letter"), max(on, letter.paper_day)
    if row.follows_ruling and approval_bundles.is_drafted_ahead(row) and approval_bundles.bundle_of(row) == [row]:
        raise DomainError(approval_bundles.why_early(row))
    _require_valid_draft(row, day)
    _require_notifiable_letter(row, day, actor, checks_step=True)
    if row.kind in ACTS:
        sending_effects.require_timely(row, decrypt_letter(row), day)


def set_day(letter: Letter, day: date) -> None:
    """Give an approved draft its issue date `day`, without saving. Called by `issuance.issue`.

    Raises DomainError if its text is invalid for that date.
    """
    words = decrypt_letter(letter)
    drafted_on = letter.paper_day
    letter.paper_day = day
    try:
        _check_day(letter)
    except NotifiedOnOtherDay, ValidationError:  # the request records the draft's date as the notification date
        fact_snapshots.pin_period_start(words, drafted_on)
    letter.paper_day = drafted_on
    date_for_issue(letter, words, day)
    drafting.layout_of(letter)
    if letter.kind in ACTS:  # their dates are corrected in the request, not in the editor
        sending_effects.require_timely(letter, words, day)
    if unfit := [one.label for one in validation_errors(letter, words) or fact_snapshots.changes_of(letter, words)]:
        raise DomainError(
            f"{format_date(day)}付けでは、「{'」「'.join(dict.fromkeys(unfit))}」の記載が合わなくなります。"
            "書類の日付とその項目を編集して、改めて決裁を受けてください。"
        )
    encrypt_letter(letter, words)
    vars(letter)["opened_words"] = words  # the PDF is printed from these


def why_wrong_day(letter: Letter, on: date) -> str:
    """Return the error message that `issue_letter` would give about the draft's date, or "" if the date is fine."""
    try:
        require_day(letter.case, "書類の日付", letter.paper_day, on)
        _check_day(letter)
    except (WrongDay, NotifiedOnOtherDay) as refusal:
        return str(refusal)
    except ValidationError as refusal:
        return "".join(refusal.messages)
    except NothingToNotify:  # changing the date would not help
        pass
    return ""


def _decide_first(row: Letter, given: IssueDetails, on: date, actor: Actor) -> None:
    """Finalize the draft decision or ruling that the letter notifies, before the letter is issued.

    It is dated the day of the approval (決裁) on paper or, if no approval is required, the day that the user entered. A
    missing approval or an impossible date is left for the issue itself to reject.
    """
    follows_ruling = row.follows_ruling and row.appeal and row.appeal.has_draft
    first = row.outcome if row.outcome and row.outcome.is_draft else None
    if not (first or follows_ruling or row.tells_draft_ruling):
        return
    needs_approval = approval_mode() != Mode.NONE
    day = given.approved_on if needs_approval else first.decided_on if first else row.paper_day
    _require_valid_draft(row, on)
    if day and row.case.received_on <= day <= on:
        decide_with(row, day, on, actor, follows_approval=needs_approval)


@request_cache_scope()
def _require_valid_draft(row: Letter, on: date) -> None:
    require_day(row.case, "書類の日付", row.paper_day, on)
    words = decrypt_letter(row)
    if why := why_outdated(row, words):
        raise Outdated(why)
    if missing := validation_errors(row, words):
        raise Incomplete(missing)


def _check_requester_anonymity(letter: Letter, harmless: str, actor: Actor) -> str:
    """Check that a letter to a third party does not identify the requester, and return the reason for the audit trail.

    The reason is `harmless` if the text matches the requester's name or address, otherwise "". Raises DomainError if
    there is a match but no reason, and ValidationError if the reason itself identifies the requester.
    """
    if not letter.is_to_third_party:
        return ""
    person = look_at_requester(letter.case, purpose=f"{letter.get_kind_display()}の発出", actor=actor)
    found = telling(texts_of(decrypt_letter(letter)), person)
    if found and not harmless.strip():
        places = "、".join(dict.fromkeys(one.place for one in found))
        raise DomainError(
            f"第三者への通知に、請求者の氏名または住所と同じ語句があります：{places}。"
            "編集して削除するか、請求者を示す語句でないことを確認してください。"
        )
    if telling([("理由", harmless)], person):
        raise ValidationError({"harmless": "履歴に残るため、請求者の氏名や住所と同じ語句は、理由に入力できません。"})
    return harmless if found else ""


def _check_day(letter: Letter) -> None:
    """Check that the letter's date is consistent with the decision or step that it notifies.

    Raises NothingToNotify, NotifiedOnOtherDay or ValidationError.
    """
    if any(row.is_removed for name in ABOUT if (row := getattr(letter, name))):
        raise NothingToNotify
    require_transferred(letter)
    is_correction = sending_effects.replaced_by(letter) is not None  # a correction has a date of its own
    if letter.kind == LetterKind.TRANSFER:
        _require_after_decision(letter)
    elif letter.follows_ruling and letter.appeal:
        _require_after_ruling(letter, letter.appeal, is_correction=is_correction)
    elif letter.kind == LetterKind.DECISION and letter.outcome and is_revoked(letter.outcome):
        raise ValidationError("この決定は、裁決により取り消され、または変更されています。下書きは取りやめてください。")
    elif is_correction or (
        announces_renewal(letter) and letter.correction and letter.paper_day >= letter.correction.asked_on
    ):
        return
    elif sending_effects.shared_writers(letter):
        _require_after_decision(letter)
        _require_day_of_first(letter)
        if letter.outcome and (told := letter.outcome.notified_on) and letter.paper_day > told:
            raise NotifiedOnOtherDay(told)
    elif letter.kind != LetterKind.OWN and (day := sending_effects.registered_day(letter)) not in (
        None,
        letter.paper_day,
    ):
        raise NotifiedOnOtherDay(day)
    elif is_of_earlier_term(letter.case, letter) and (entered := letter.case.term_entered_on):
        raise ValidationError(f"書類の日付が、延長または期限の特例を登録した日（{format_date(entered)}）より前です。")


def _require_notifiable_letter(letter: Letter, on: date, actor: Actor, *, checks_step: bool) -> None:
    """Raise unless the letter's date is valid and the decision or step that it notifies still stands.

    With `checks_step`, also raise the errors that recording the notification on the letter's date would raise.
    """
    _check_day(letter)
    if is_of_earlier_term(letter.case, letter):
        raise NothingToNotify
    if letter.tells_draft_ruling or (letter.outcome and letter.outcome.is_draft):  # notified only after its 決裁
        return
    if approval_bundles.why_early(letter):
        return
    if (
        checks_step
        and letter.kind not in ACTS
        and sending_effects.sets_notified_day(letter)
        and not sending_effects.registered_day(letter)
    ):
        require_recordable_notification(letter, letter.paper_day, on, actor)


def _require_day_of_first(letter: Letter) -> None:
    """Raise ValidationError if the same organ has already issued this notice under a different date.

    The periods for an appeal and for an application (申出) run from the notice, so a repeat must keep its date.
    """
    about = {"outcome": letter.outcome, "appeal": letter.appeal, "organ": letter.organ}
    same = prefetches.issued(letter.case, letter.kind, **about)
    if same and same[-1].paper_day != letter.paper_day:
        told = format_date(same[-1].paper_day)
        raise ValidationError(f"この決定は、{told}付けで発出済みです。再度発出するときは、同じ日付にしてください。")


def _require_after_ruling(letter: Letter, appeal: Appeal, *, is_correction: bool) -> None:
    if letter.layout_code not in map(drafting.decision_code, results_after(appeal)):
        why = "" if appeal.reported_on else FULL_GRANT_ONLY
        raise ValidationError(f"この通知書は、裁決に基づく決定と異なります。{why}下書きは取りやめてください。")
    if appeal.ruled_on and letter.paper_day < appeal.ruled_on:
        raise ValidationError(f"書類の日付が、裁決した日（{format_date(appeal.ruled_on)}）より前です。")
    if appeal.new_decided_on and letter.paper_day < appeal.new_decided_on:
        raise ValidationError(f"書類の日付が、決定した日（{format_date(appeal.new_decided_on)}）より前です。")
    if is_correction:
        return
    if appeal.new_notified_on not in (None, letter.paper_day):
        raise NotifiedOnOtherDay(appeal.new_notified_on)
    _require_day_of_first(letter)


def _require_after_decision(letter: Letter) -> None:
    if letter.outcome and letter.paper_day < letter.outcome.decided_on:
        raise ValidationError(f"書類の日付が、決定した日（{format_date(letter.outcome.decided_on)}）より前です。")
