"""会議要録を作る: begun from what is known of the meeting, its headings, and the way to publication."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.db import IntegrityError, transaction
from django.utils import timezone

from councils.meetings import notifications
from councils.meetings.discrepancies import attendance_discrepancies
from councils.meetings.locks import locked_minutes
from councils.meetings.services.attendance import name_ward_side
from councils.minutes import editions
from councils.minutes.changes import minutes_changes
from councils.minutes.closed_item_leaks import leaks_in
from councils.minutes.closed_item_warnings import misplaced_speech_warning
from councils.minutes.drafting import headings_of
from councils.minutes.likely_names import names_in_speech
from councils.minutes.marks import unresolved
from councils.minutes.pdf_storage import store_minutes_pdf
from councils.minutes.services.generated_lines import redraft_headings, redraft_lines, replace_invented_lines
from councils.minutes.sheets import CODE
from councils.models import (
    CorrectionStatus,
    Meeting,
    MeetingStatus,
    Minutes,
    MinutesCorrection,
    MinutesStatus,
)
from councils.models.minutes import HEADINGS
from nerima_core.common.publication import PENDING, is_carried_out
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import issued_pdfs
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.fact_snapshots import require_unchanged, summary
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules

PAPER_KIND = "minutes"


@transaction.atomic
def begin_minutes(meeting: Meeting, *, actor: Actor) -> Minutes:
    """会議要録の作成: headings and the lines of the record from what the meeting's pages know; once a meeting."""
    rules.require(actor, "begin_minutes", meeting)
    if (there := Minutes.objects.filter(meeting=meeting).first()) is not None:
        return there
    meeting = Meeting.objects.select_related("body", "term").get(pk=meeting.pk)  # the caller's may be outdated
    minutes = Minutes(meeting=meeting, follows_record=True, **headings_of(meeting, in_detail=True))
    try:
        minutes.store_as(actor, action="begin_minutes")
    except IntegrityError:  # two clicks at the same moment
        return Minutes.objects.get(meeting=meeting)
    redraft_lines(minutes, actor)
    return minutes


@transaction.atomic
def edit_minutes(minutes: Minutes, *, values: Mapping[str, Any], lock: int, actor: Actor) -> Minutes:
    """見出しの編集: `values` of HEADINGS. Raises StaleEdit, ValidationError."""
    minutes = locked_minutes(minutes, actor, "edit_minutes")
    minutes.check_lock(lock)
    return minutes.store_as(actor, action="edit_minutes", **{name: values[name] for name in HEADINGS})


@transaction.atomic
def refresh_minutes(minutes: Minutes, *, actor: Actor) -> Minutes:
    """What nobody typed follows the meeting. Settled minutes are returned, to be checked again."""
    minutes = locked_minutes(minutes, actor, "refresh_minutes")
    replace_invented_lines(minutes, actor)
    if (found := minutes_changes(minutes)) and minutes.settled_on:
        minutes = return_minutes(minutes, reason=summary(found)[:500], actor=actor)
    redraft_lines(minutes, actor)
    redraft_headings(minutes, actor)
    return minutes


@transaction.atomic
def send_minutes(minutes: Minutes, *, actor: Actor) -> Minutes:
    """案 → 確認中: those who may settle it are notified. Raises DomainError."""
    minutes = locked_minutes(minutes, actor, "send_minutes")
    if not minutes.utterances.filter(is_removed=False).exists():
        raise DomainError("発言がないため、確認依頼はできません。先に発言を入力してください。")
    notifications.request_review(minutes, actor)
    return minutes.store_as(actor, action="send_minutes", status=MinutesStatus.CHECKING)


@transaction.atomic
def settle_minutes(
    minutes: Minutes,
    *,
    actor: Actor,
    reason: str = "",
    ward_side: Sequence[str] = (),
    closed_speech_checked: bool = False,
) -> Minutes:
    """確認中 → 確定: slips of the source stay as they are. `ward_side`: the titles, where they were still missing.

    Raises FactsChanged. Unresolved marks, and speech without an item behind a closed one, need a `reason` to stay. A
    closed item without speech is refused, unless it was checked that its speech stands nowhere else.
    """
    minutes = locked_minutes(minutes, actor, "settle_minutes")
    if minutes.meeting.status not in (MeetingStatus.OPEN, MeetingStatus.CLOSED):
        raise DomainError("開会していない会議の会議要録は、確定できません。開会した後に確定してください。")
    require_unchanged(minutes_changes(minutes))
    _require_fitting_votes(minutes)
    redraft_headings(minutes, actor)
    if (marks := marks_left(minutes)) and not reason:
        words = "、".join(f"「{mark}」" for mark in marks)
        raise DomainError(f"未確認の箇所があります（{words}）。このまま確定するときは、その理由を入力してください。")
    if (count := beside_closed(minutes)) and not reason:
        raise DomainError(
            f"非公開の議題の発言の後に、議題が未選択の発言が{count}件あり、このままでは公開されます。"
            "発言の議題を選択するか、公開してよい理由を入力してください。"
        )
    if (warning := misplaced_speech_warning(minutes)) and not closed_speech_checked:
        raise DomainError(warning)
    if ward_side:
        name_ward_side(minutes.meeting, ward_side, actor=actor)
        minutes.ward_side = "、".join(ward_side)
    redraft_lines(minutes, actor)
    minutes.settled_on = timezone.localdate()
    minutes.store_as(actor, action="settle_minutes", reason=reason, status=MinutesStatus.SETTLED)
    store_minutes_pdf(minutes, actor)
    notifications.answer_review(minutes, "確定しました。", actor)
    return minutes


@transaction.atomic
def publish_minutes(minutes: Minutes, *, actor: Actor, particulars: IssueDetails = NO_ISSUE_DETAILS) -> Minutes:
    """確定 → 公開: from now on everybody can read it. Raises DomainError, NotApproved.

    Minutes that were taken down and changed are marked with the day of the correction, without a note.
    """
    minutes = locked_minutes(minutes, actor, "publish_minutes")
    if minutes.is_being_corrected:
        raise DomainError("訂正には説明が必要です。会議要録のページの「訂正を公開」から公開してください。")
    return publish(minutes, "", "publish_minutes", actor, particulars)


def publish(
    minutes: Minutes, note: str, action: str, actor: Actor, particulars: IssueDetails = NO_ISSUE_DETAILS
) -> Minutes:
    """For a service that has locked them. Minutes that were public before keep their first day."""
    if refusal := publication_refusal(minutes.meeting):
        raise refusal
    _require_fitting_votes(minutes)
    today = timezone.localdate()
    given = {"particulars": particulars, "options": {"note": note}, "action": action}
    with issuance.issue(PAPER_KIND, minutes, on=today, actor=actor, **given):
        minutes.published_on = today
        if correction := editions.pending_correction(minutes):
            minutes.published_on = editions.date_before_correction(correction, "published_on")
            if editions.changes(correction):
                correction.status, correction.corrected_on, correction.note = CorrectionStatus.PUBLISHED, today, note
            else:
                correction.status = CorrectionStatus.ABANDONED
            correction.store_as(actor, action=action)
        words = (
            "の会議要録が公開されました。" if not is_carried_out() else f"の会議要録の公開が登録されました。{PENDING}"
        )
        notifications.notify_departments(minutes.meeting, mailable(words), actor, page="meeting_minutes")
        return minutes.store_as(actor, action=action, status=MinutesStatus.PUBLISHED, names_closed_items=False)


@transaction.atomic
def return_minutes(minutes: Minutes, *, reason: str, actor: Actor) -> Minutes:
    """差戻し. It takes published minutes down; that of a correction leaves them online. Raises ReasonRequired."""
    minutes = locked_minutes(minutes, actor, "return_minutes")
    if minutes.status == MinutesStatus.PUBLISHED:
        return take_down(minutes, reason, "return_minutes", actor)
    minutes.settled_on, minutes.return_reason = None, reason
    approvals.void(PAPER_KIND, minutes, actor=actor, action="edit_minutes")
    notifications.answer_review(minutes, "差し戻されました。", actor)
    return minutes.store_as(actor, action="return_minutes", reason=reason, status=MinutesStatus.DRAFT)


def begin_correction(minutes: Minutes, reason: str) -> MinutesCorrection:
    """Not saved yet; it holds the published minutes as they are. Raises ReasonRequired."""
    if not reason.strip():
        raise ReasonRequired("会議要録の訂正・公開停止")
    before = editions.snapshot(minutes) | {"paper": issued_pdfs.kept_key(CODE, minutes)}
    return MinutesCorrection(minutes=minutes, reason=reason, before=before)


def take_down(minutes: Minutes, reason: str, action: str, actor: Actor) -> Minutes:
    """For a service that has locked minutes which are online. What was typed for a correction stays."""
    correction = editions.pending_correction(minutes) or begin_correction(minutes, reason)
    correction.status, correction.reason = CorrectionStatus.OFFLINE, reason.strip() or correction.reason
    correction.store_as(actor, action=action, reason=reason)
    minutes.settled_on = minutes.published_on = None
    minutes.return_reason = reason
    notifications.answer_review(minutes, "公開停止となり、差し戻されました。", actor)
    notifications.notify_departments(minutes.meeting, mailable("の会議要録は、公開停止となりました。"), actor)
    return minutes.store_as(actor, action=action, reason=reason, status=MinutesStatus.DRAFT)


def vote_discrepancies(minutes: Minutes) -> list[str]:
    """Return where the results contradict the attendance. Imported minutes keep what their source says."""
    return [] if minutes.imported_from_id else attendance_discrepancies(minutes.meeting)


def _require_fitting_votes(minutes: Minutes) -> None:
    if found := vote_discrepancies(minutes):
        raise DomainError("".join(found))


def publication_refusal(meeting: Meeting) -> DomainError | None:
    """Why the 要録 of `meeting` cannot be published now, however settled it is."""
    if not meeting.is_public:
        return DomainError(
            "非公開の会議の要録は、公開できません。非公開が誤りであれば、「会議を編集」で修正してください。"
        )
    if meeting.status != MeetingStatus.CLOSED:
        return DomainError("会議が開催中のため、会議要録を公開できません。先に閉会してください。")
    return None


def has_questions(minutes: Minutes) -> bool:
    """Whether settling needs its own page."""
    return needs_reason(minutes) or lacks_ward_side(minutes) or bool(misplaced_speech_warning(minutes))


def needs_reason(minutes: Minutes) -> bool:
    """Whether `settle_minutes` refuses without a reason."""
    return bool(marks_left(minutes) or beside_closed(minutes))


def lacks_ward_side(minutes: Minutes) -> bool:
    """Whether the pages have to ask for the 区側; nobody attends a written meeting."""
    return not minutes.ward_side and not minutes.meeting.is_written


def update_headings(
    meeting: Meeting, before: Mapping[str, str], *, actor: Actor, action: str = "close_meeting", reason: str = ""
) -> None:
    """A 要録 begun during the meeting learns its end; a heading that was edited, and so is not as `before`, stays."""
    unsettled = Minutes.objects.filter(meeting=meeting, settled_on=None)
    if (minutes := unsettled.select_for_update().first()) is None:
        return
    now = headings_of(meeting)
    if changed := [name for name in HEADINGS if getattr(minutes, name) == before[name] != now[name]]:
        minutes.store_as(actor, action=action, reason=reason, **{name: now[name] for name in changed})


def marks_left(minutes: Minutes) -> list[str]:
    """未確認の印 in the headings and utterances, names within what was said, and leaks of closed items."""
    texts = [getattr(minutes, name) for name in HEADINGS]
    texts += minutes.utterances.filter(is_removed=False, kind="").values_list("text", flat=True)
    marks = [mark for text in texts for mark in unresolved(text)] + leaks_in(minutes)
    members, others = names_in_speech(minutes)
    marks += [f"{name}（発言中の委員の氏名）" for name in members]
    return marks + [f"{name}（氏名や学校名と思われる語）" for name in others]


def beside_closed(minutes: Minutes) -> int:
    """How many utterances without an item stand behind one of a closed item, before the next of an open one."""
    count, closed = 0, False
    rows = list(minutes.utterances.filter(is_removed=False).select_related("item"))
    # The last one stands under 閉会 in the editor. More than one there may be the rest of the discussion.
    for one in rows[:-1] if minutes.follows_record else rows:
        if one.item is not None:
            closed = not one.item.is_public
        elif closed:
            count += 1
    return count


def locked(minutes: Minutes) -> Minutes:
    """The row as it stands, held until the end of the transaction."""
    rows = Minutes.objects.select_for_update(of=("self",)).select_related("meeting__body", "meeting__term")
    return rows.get(pk=minutes.pk)
