"""会議の日程: a meeting is planned, convened, opened, closed or cancelled."""

from collections.abc import Mapping
from contextlib import suppress
from copy import copy
from datetime import date, time
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Q
from django.utils import timezone

from councils.agenda.lawful import OnlyReported, unlawful_items
from councils.agenda.numbering import next_consultation_number, next_meeting_number, rule_of, series_of, term_on
from councils.agenda.services.agenda import remove_agenda_item
from councils.agenda.sheets import clock
from councils.announcements.services import announce_new_place
from councils.meetings import discrepancies, notifications
from councils.meetings.locks import locked_meeting
from councils.meetings.quorum import clock_of, counts_since, members_present, quorum_needed
from councils.meetings.roster import AmbiguousTermError
from councils.meetings.services import outcomes
from councils.meetings.services.attendance import call_members, clear_presences, require_all_within
from councils.minutes.drafting import headings_of
from councils.minutes.services.minutes import update_headings
from councils.models import Answer, Body, Consultation, Meeting, MeetingStatus, Outcome, Term
from councils.models.meetings import WRITTEN
from nerima_core.common.wareki import format_date
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable, with_note
from nerima_core.organization import rules

EDITABLE = (
    "number", "held_on", "starts_at", "ends_at", "place", "papers_due_on", "is_public", "closed_ground", "observers",
)  # fmt: skip


@transaction.atomic
def create_meeting(
    *, body: Body, held_on: date, term: Term | None = None, number: int | None = None, actor: Actor, **values: object
) -> Meeting:
    """会議の登録: counted within what the body's rule says (`number`: else the next one).

    `values` are those of its other fields. With `replies_due_on` it is held in writing.
    Raises NoBodyRule, DomainError, ValidationError (a number twice, a day outside the 期, 非公開 without ground).
    """
    rules.require_action(actor, "create_meeting")
    series = series_of(rule_of(body, held_on).session_restart, held_on, term)
    number = number or next_meeting_number(body, series)
    meeting = Meeting(body=body, term=term, series=series, number=number, held_on=held_on, token=uuid4(), **values)
    if meeting.is_written:
        meeting.starts_at = None
        meeting.place = WRITTEN
    return save_meeting(meeting, actor, "create_meeting")


@transaction.atomic
def edit_meeting(meeting: Meeting, *, values: Mapping[str, Any], lock: int, actor: Actor) -> Meeting:
    """会議の編集: `values` of EDITABLE, and perhaps `replies_due_on`. In another 年度 or 期 it is numbered again.

    When a meeting that is still ahead moves, the members are asked again and the departments are told.

    Raises StaleEdit, DomainError (the day of a meeting that has decided, or a day ahead for one that was
    opened), OnlyReported (a day from which its 諮問 are none any more), NoBodyRule, ValidationError. Who came
    has to fit the new day and times.
    """
    meeting = locked_meeting(meeting, actor, "edit_meeting")
    meeting.check_lock(lock)
    if values["held_on"] != meeting.held_on:
        _require_movable(meeting, values["held_on"])
        if values["held_on"] > timezone.localdate():
            clear_presences(meeting, actor)
    before, headings = copy(meeting), headings_of(meeting)
    for name in EDITABLE:
        setattr(meeting, name, values[name])
    _set_form(meeting, values.get("replies_due_on", meeting.replies_due_on))
    if items := unlawful_items(meeting):
        raise OnlyReported(items[0].title)
    has_moved = meeting.held_on != before.held_on
    if has_moved and meeting.term and not meeting.term.holds(meeting.held_on):
        meeting.term = term_on(meeting.body, meeting.held_on) or meeting.term
    restart = rule_of(meeting.body, meeting.held_on).session_restart
    meeting.series = series_of(restart, meeting.held_on, meeting.term)
    if has_moved and meeting.series != before.series and meeting.number == before.number:
        meeting.number = next_meeting_number(meeting.body, meeting.series)
    require_all_within(meeting)
    save_meeting(meeting, actor, "edit_meeting")
    announce_new_place(meeting, actor=actor)
    if has_moved:
        _renumber_consultations(meeting, actor)
    update_headings(meeting, headings, actor=actor, action="edit_meeting")
    if meeting.status in (MeetingStatus.PREPARING, MeetingStatus.CONVENED):
        _announce_move(meeting, before, actor)
        if meeting.place != before.place and not meeting.is_written:
            words = mailable(
                f"の場所は、{meeting.place or '未定'}に変更されました。", in_mail="の場所が変更されました。"
            )
            notifications.notify_departments(meeting, words, actor)
    return meeting


def _set_form(meeting: Meeting, replies_due_on: date | None) -> None:
    """In writing, which has neither times nor a place, or in person."""
    if meeting.is_written != (replies_due_on is not None):
        took_part = meeting.attendances.filter(Q(came=True) | Q(replied_on__isnull=False))
        if took_part.exists() or Outcome.objects.filter(item__meeting=meeting, is_undone=False).exists():
            raise DomainError(
                "結果、出席または書面の回答が記録されているため、開催方法を変更できません。"
                "記録が誤りであれば、先に「当日」で結果を訂正し、「出欠」を未入力に戻してください。"
            )
        meeting.place = meeting.place.removeprefix(WRITTEN)
    meeting.replies_due_on = replies_due_on
    if meeting.is_written:
        meeting.starts_at, meeting.ends_at, meeting.place = None, None, WRITTEN


def _announce_move(meeting: Meeting, before: Meeting, actor: Actor) -> None:
    """An answer for the old day is none for the new one."""
    has_new_time = before.starts_at not in (None, meeting.starts_at)
    if not has_new_time and (before.held_on, before.is_written) == (meeting.held_on, meeting.is_written):
        return
    rows = list(meeting.attendances.all())
    for row in rows:
        if row.came is not True and (row.answer, row.answer_note, row.came) != (Answer.NONE, "", None):
            row.answer, row.answer_note, row.came = Answer.NONE, "", None
            row.save_as(actor, action="edit_meeting")
    if rows:
        with suppress(AmbiguousTermError):  # 名簿を読み込む names it
            call_members(meeting, actor=actor)
    notifications.notify_departments(
        meeting, mailable(f"は、{_when(before)}から{_when(meeting)}に変更されました。"), actor
    )


def _when(meeting: Meeting) -> str:
    return format_date(meeting.held_on, "weekday") + (
        f"の{WRITTEN}" if meeting.is_written else clock(meeting.starts_at)
    )


def can_open_on(meeting: Meeting, day: date) -> bool:
    """Not before its day."""
    return day >= meeting.held_on


def _require_its_day(meeting: Meeting) -> None:
    if not can_open_on(meeting, timezone.localdate()):
        raise DomainError(
            f"開催日（{format_date(meeting.held_on)}）より前には、開会できません。繰り上げるときは、開催日を変更してください。"
        )


@transaction.atomic
def open_meeting(meeting: Meeting, *, actor: Actor) -> Meeting:
    """開会: the roster of the day is called. Raises DomainError.

    A meeting without a time that is opened on its day begins now.
    """
    meeting = locked_meeting(meeting, actor, "open_meeting")
    _require_its_day(meeting)
    with suppress(AmbiguousTermError):  # no reason not to open; 名簿を読み込む names it
        call_members(meeting, actor=actor)
    now = timezone.localtime().replace(second=0, microsecond=0)
    if meeting.starts_at is None and now.date() == meeting.held_on and not meeting.is_written:
        meeting.starts_at = now.time()
    meeting.status = MeetingStatus.OPEN
    meeting.marks_moves = True
    return save_meeting(meeting, actor, "open_meeting")


@transaction.atomic
def close_meeting(
    meeting: Meeting,
    *,
    actor: Actor,
    starts_at: time | None = None,
    ends_at: time | None = None,
    observers: int | None = None,
    carry_over: bool = False,
) -> Meeting:
    """閉会: from when to when it was (not of a written one), and how many listened.

    `carry_over`: the items without an outcome go to the next meeting; else they are refused. Raises DomainError
    (also where somebody came after the close, or a result lacks its quorum) and ValidationError for the times.
    """
    meeting = locked_meeting(meeting, actor, "close_meeting")
    if carry_over:
        outcomes.carry_over(meeting, phrase=outcomes.CARRIED, actor=actor, action="close_meeting")
    open_items = meeting.items.filter(is_removed=False).exclude(outcome__is_undone=False)
    if titles := list(open_items.values_list("title", flat=True)):
        words = "、".join(f"「{title}」" for title in titles)
        raise DomainError(
            f"結果のない議題が残っています（{words}）。「当日」で結果を記録するか、次回へ持ち越して閉会してください。"
        )
    headings = headings_of(meeting)
    meeting.observers, meeting.status = observers, MeetingStatus.CLOSED
    if not meeting.is_written:
        if starts_at is None or ends_at is None:
            raise ValidationError("開会と閉会の時刻を入力してください。")
        meeting.starts_at, meeting.ends_at = starts_at, ends_at
        require_all_within(meeting)
        _forget_late_clock_times(meeting, actor)
        _require_before_close(meeting)
    save_meeting(meeting, actor, "close_meeting")
    if items := discrepancies.without_quorum(meeting):
        raise DomainError(discrepancies.quorum_words(items))
    update_headings(meeting, headings, actor=actor)
    return meeting


@transaction.atomic
def abandon_meeting(meeting: Meeting, *, actor: Actor) -> Meeting:
    """流会: it ends for want of its quorum. What was settled before stands, and the rest is carried over.

    Raises DomainError.
    """
    action = "abandon_meeting"
    meeting = locked_meeting(meeting, actor, action)
    _require_its_day(meeting)
    if not lacks_quorum(meeting):
        raise DomainError(
            "定足数を欠いていないため、流会にはできません。先に出欠を記録するか、閉会または中止してください。"
        )
    if items := discrepancies.without_quorum(meeting):
        raise DomainError(discrepancies.quorum_words(items))
    outcomes.carry_over(meeting, phrase=f"流会のため{outcomes.CARRIED}", actor=actor, action=action)
    headings = headings_of(meeting)
    meeting.status, meeting.lacked_quorum = MeetingStatus.CLOSED, True
    meeting.marks_moves = True
    save_meeting(meeting, actor, action)
    update_headings(meeting, headings, actor=actor, action=action)
    return meeting


def lacks_quorum(meeting: Meeting) -> bool:
    """Now, while it runs; else at some time of it. Raises NoBodyRule."""
    at = clock_of(meeting)
    return (members_present(meeting, at) if at else min(counts_since(meeting, None))) < (quorum_needed(meeting) or 0)


def _forget_late_clock_times(meeting: Meeting, actor: Actor) -> None:
    """A result that was entered after the meeting's true end got the time of its entry, which says nothing."""
    late = Outcome.objects.filter(item__meeting=meeting, is_undone=False, by_clock=True, taken_at__gt=meeting.ends_at)
    for outcome in late.select_related("vote"):
        outcome.by_clock = False
        for row in filter(None, (outcome, outcome.vote)):
            row.taken_at = None
            row.save_as(actor, action="record_outcome")


@transaction.atomic
def cancel_meeting(meeting: Meeting, *, reason: str, actor: Actor) -> Meeting:
    """中止: its files wait for another agenda, its number is free again. Raises ReasonRequired."""
    meeting = locked_meeting(meeting, actor, "cancel_meeting")
    notifications.notify_departments(meeting, with_note("は中止となりました。", f"理由：{reason}"), actor)
    for item in meeting.items.filter(is_removed=False):
        remove_agenda_item(item, actor=actor, reason=reason, is_dropped=True)
    clear_presences(meeting, actor)
    meeting.refresh_from_db()
    meeting.status, meeting.cancel_reason = MeetingStatus.CANCELLED, reason
    return meeting.store_as(actor, action="cancel_meeting", reason=reason)


def _renumber_consultations(meeting: Meeting, actor: Actor) -> None:
    """In the count of the new day. A 諮問 keeps its number if it goes on from another meeting, or has its 諮問書."""
    series = series_of(rule_of(meeting.body, meeting.held_on).consultation_restart, meeting.held_on, meeting.term)
    for row in Consultation.objects.filter(items__meeting=meeting, items__is_removed=False).exclude(series=series):
        if not row.items.exclude(meeting=meeting).exists() and not row.letters.in_force().exists():
            former, number = str(row), next_consultation_number(meeting.body, series)
            row.store_as(actor, action="edit_meeting", series=series, number=number)
            side_effects.report(f"{former}の番号（{row}に変更）")


def _require_before_close(meeting: Meeting) -> None:
    if late := meeting.items.filter(is_removed=False, begun_at__gt=meeting.ends_at).first():
        what = f"「{late}」の審議開始の時刻（{late.begun_at:%H:%M}）"
    elif vote := meeting.votes.filter(outcomes__is_undone=False, taken_at__gt=meeting.ends_at).first():
        what = f"採決の時刻（{vote.taken_at:%H:%M}）"
    else:
        return
    raise DomainError(
        f"{what}が、閉会の時刻（{meeting.ends_at:%H:%M}）より後です。"
        "閉会の時刻を修正するか、誤っている記録を訂正してください。"
    )


def _require_movable(meeting: Meeting, day: date) -> None:
    if Outcome.objects.filter(item__meeting=meeting, is_undone=False).exists():
        raise DomainError(
            f"{meeting}には記録された結果があるため、開催日を変更できません。"
            "続きを別の日に行うときは、残りの議題を持ち越して閉会してください。"
            "日の誤りであれば、「当日」の「訂正」で結果を取り消し、変更後に記録し直します。議題と資料は残ります。"
        )
    if meeting.status in (MeetingStatus.OPEN, MeetingStatus.CLOSED) and day > timezone.localdate():
        raise DomainError(
            f"{meeting}は既に開会したため、将来の日（{format_date(day)}）に変更できません。"
            "延期するときは、先に「開会の取消し」を行ってください。議題と資料は残ります。"
        )


def save_meeting(meeting: Meeting, actor: Actor, action: str, reason: str = "") -> Meeting:
    """Checked and saved; a number that somebody took at the same moment is a refusal in words."""
    try:
        return meeting.store_as(actor, action=action, reason=reason)
    except IntegrityError as refusal:
        raise ValidationError({"number": "この回の会議は既にあります。別の回にしてください。"}) from refusal
