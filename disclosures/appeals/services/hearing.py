"""Services that record an appeal's hearing events and stays, and the decision that follows its ruling."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.current_decision import DecryptedPart, documents_of, notice_of
from disclosures.appeals.effective_dates import deemed_served_on
from disclosures.appeals.event_labels import BY_THE_BOARD, EVENT_LABELS
from disclosures.appeals.procedure_warnings import last_of
from disclosures.appeals.rules import (
    FULL_GRANT_ONLY,
    ORDER_TOLD,
    STAY_END_TOLD,
    STAY_TOLD,
    as_ruled,
    parties_of,
    results_allowed,
)
from disclosures.appeals.searches import awaited_referrals
from disclosures.appeals.services.course import running
from disclosures.appeals.services.redecisions import store_parts
from disclosures.appeals.stays import (
    STAY_DECISIONS,
    STAY_EVENTS,
    is_stayed,
    last_stay,
    open_stay_application,
    require_no_execution,
)
from disclosures.cases.services.entries import enter, remove_row, write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.decisions import title_checks
from disclosures.decisions.outcomes import REASONED
from disclosures.models import Appeal, AppealEvent, EventKind, OutcomeKind
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_WITH_DUE = (EventKind.ORDER, EventKind.PERIOD, EventKind.ORAL_SET)
_FOLLOWS = {
    EventKind.CORRECTED: (EventKind.ORDER,),
    EventKind.FORWARDED: (EventKind.REBUTTAL, EventKind.OPINION),
    EventKind.ORAL_DROPPED: (EventKind.ORAL_ASKED,),
    EventKind.ORAL_SET: (EventKind.ORAL_ASKED,),
    EventKind.STAY_ANSWERED: STAY_DECISIONS,
    EventKind.SEPARATED: (EventKind.JOINED,),
}
# For each kind of event, the later kinds that depend on it and therefore block its removal.
_DEPENDENT_EVENTS: dict[str, tuple[EventKind, ...]] = {
    EventKind.STAY_ASKED: (EventKind.STAY_REFUSED, EventKind.STAY_ANSWERED),
    EventKind.STAY_REFUSED: (EventKind.STAY_ANSWERED,),
    EventKind.STAY: (EventKind.STAY_ANSWERED,),
    EventKind.ORAL_ASKED: (EventKind.ORAL_SET,),
    EventKind.JOINED: (EventKind.SEPARATED,),
}
# For each kind of event, the notices that must be sent again after it.
_NOTICES_TO_RESEND = {
    EventKind.ORDER: (ORDER_TOLD,),
    EventKind.STAY: (STAY_TOLD, STAY_END_TOLD),
    EventKind.STAY_LIFTED: (STAY_END_TOLD,),
}


@transaction.atomic
def record_appeal_event(
    appeal: Appeal,
    *,
    kind: EventKind,
    happened_on: date,
    on: date,
    actor: Actor,
    due_on: date | None = None,
    note: str = "",
) -> AppealEvent:
    """Record an event in the appeal's hearing (審理の経過). Raises DomainError, WrongDay or ValidationError."""
    checked = _lock_reported_appeal if kind in BY_THE_BOARD else _lock_open_appeal
    appeal = checked(appeal, happened_on, on, actor, "record_appeal_event")
    if kind not in EVENT_LABELS:
        raise ValidationError({"kind": "執行停止の決定と解除、公示送達は、それぞれの画面から登録してください。"})
    if kind == EventKind.STAY_ASKED:
        _require_new_application(appeal, happened_on)
    if kind in _WITH_DUE and (due_on is None or due_on <= happened_on):
        raise ValidationError({"due_on": "手続の日より後の日を、期限として入力してください。"})
    if kind not in _WITH_DUE and due_on is not None:
        raise ValidationError({"due_on": "期限は、補正命令、提出期限の設定および期日の指定の場合のみ入力します。"})
    if kind == EventKind.ORDER and not note.strip():
        raise ValidationError({"note": "補正を命ずる事項を入力してください。"})
    earlier = list(appeal.events.standing().filter(happened_on__lte=happened_on))
    if kind in _FOLLOWS and last_of(earlier, *_FOLLOWS[kind]) is None:
        first = "」または「".join(str(one.label) for one in _FOLLOWS[kind])
        raise ValidationError({"kind": f"この日以前の「{first}」がありません。先に登録してください。"})
    return _enter(appeal, kind, happened_on, due_on, note, actor, "record_appeal_event")


def _lock_reported_appeal(appeal: Appeal, day: date, on: date, actor: Actor, action: str) -> Appeal:
    appeal = locked_row(appeal, actor, action)
    if appeal.reported_on is None:
        raise DomainError("審査会の答申が未登録です。先に答申を登録してください。")
    require_day(appeal.case, "手続の日", day, on)
    if day < appeal.reported_on:
        raise ValidationError(
            {"happened_on": f"答申のあった日（{format_date(appeal.reported_on)}）以後の日にしてください。"}
        )
    return appeal


def _require_new_application(appeal: Appeal, day: date) -> None:
    if open_stay_application(appeal):
        raise DomainError("執行停止の申立てを登録済みです。先に、その申立てに対する決定を登録してください。")
    if (stay := last_stay(appeal)) and stay.ended_on is None and stay.holds_on(day):
        raise DomainError("既に執行停止中のため、申立ての登録は不要です。")


@transaction.atomic
def decide_stay(
    appeal: Appeal, *, is_granted: bool, happened_on: date, on: date, actor: Actor, note: str = ""
) -> AppealEvent:
    """Grant or refuse the pending application for a stay (行政不服審査法第25条第7項).

    Raises DomainError, WrongDay or ValidationError.
    """
    appeal = _lock_open_appeal(appeal, happened_on, on, actor, "decide_stay")
    if (application := open_stay_application(appeal)) is None:
        raise DomainError("決定していない執行停止の申立てがありません。")
    if happened_on < application.happened_on:
        message = f"申立てのあった日（{format_date(application.happened_on)}）以後の日にしてください。"
        raise ValidationError({"happened_on": message})
    if is_granted:
        return stay_disclosure(appeal, happened_on=happened_on, on=on, actor=actor, note=note)
    if not note.strip():
        raise ValidationError({"note": "執行停止をしない理由を入力してください。"})
    return _enter(appeal, EventKind.STAY_REFUSED, happened_on, None, note, actor, "decide_stay")


@transaction.atomic
def stay_disclosure(appeal: Appeal, *, happened_on: date, on: date, actor: Actor, note: str = "") -> AppealEvent:
    """Order a stay of execution (執行停止), which blocks disclosure until it is lifted or the appeal ends.

    Raises DomainError, WrongDay or ValidationError.
    """
    appeal = _lock_open_appeal(appeal, happened_on, on, actor, "stay_disclosure")
    if not appeal.is_by_third_party:
        raise DomainError("執行停止は、開示する決定に対する第三者の審査請求について登録します。")
    if is_stayed(appeal):
        raise DomainError("執行停止を登録済みです。")
    if (before := last_stay(appeal)) and happened_on < (before.ended_on or happened_on):
        raise ValidationError({"happened_on": "先の執行停止を解除した日より前です。"})
    if (application := open_stay_application(appeal)) and happened_on < application.happened_on:
        raise ValidationError({"happened_on": "執行停止の申立てのあった日より前です。"})
    event = _enter(appeal, EventKind.STAY, happened_on, None, note, actor, "stay_disclosure")
    require_no_execution(appeal)
    return event


@transaction.atomic
def lift_stay(appeal: Appeal, *, happened_on: date, on: date, actor: Actor, note: str = "") -> AppealEvent:
    """Lift the stay of execution (執行停止) while the appeal continues.

    Raises DomainError, WrongDay or ValidationError.
    """
    appeal = _lock_open_appeal(appeal, happened_on, on, actor, "lift_stay")
    if (stay := last_stay(appeal)) is None or stay.ended_on:
        raise DomainError("解除する執行停止がありません。")
    if happened_on < stay.order.happened_on:
        raise ValidationError({"happened_on": "解除した日が、執行停止をした日より前です。"})
    return _enter(appeal, EventKind.STAY_LIFTED, happened_on, None, note, actor, "lift_stay")


def _lock_open_appeal(appeal: Appeal, day: date, on: date, actor: Actor, action: str) -> Appeal:
    appeal = running(appeal, actor, action)
    require_day(appeal.case, "手続の日", day, on)
    if day < appeal.filed_on:
        raise ValidationError({"happened_on": "手続の日が、審査請求のあった日より前です。"})
    return appeal


def _enter(
    appeal: Appeal, kind: EventKind, day: date, due_on: date | None, note: str, actor: Actor, action: str
) -> AppealEvent:
    values = {"appeal": appeal, "kind": kind, "happened_on": day, "due_on": due_on}
    new = AppealEvent(case=appeal.case), actor, action, values, {"note": note}
    # Stay events have their own checks against double submission, and a stay may be ordered again on the day it was
    # lifted.
    is_guarded = kind in (*STAY_EVENTS, EventKind.STAY_ASKED, EventKind.STAY_REFUSED)
    event: AppealEvent = write(*new) if is_guarded else enter(*new)[0]
    if kind not in _NOTICES_TO_RESEND:
        return event
    for party in parties_of(appeal):
        told = [name for name in _NOTICES_TO_RESEND[kind] if kind in STAY_EVENTS or (getattr(party, name) or day) < day]
        write(party, actor, action, dict.fromkeys(told), {})
    return event


@transaction.atomic
def remove_appeal_event(event: AppealEvent, *, reason: str, actor: Actor) -> AppealEvent:
    """Strike out an event of the appeal's hearing. Raises DomainError, RowTakenBack or ReasonRequired.

    Removing a correction order restores the previous order's sending date, which the later order had cleared.
    """
    action = "remove_appeal_event"
    event = remove_row(event, action=action, reason=reason, actor=actor)
    _require_unused(event)
    if event.kind in STAY_EVENTS:
        if event.appeal.events.standing().filter(kind__in=STAY_EVENTS, pk__gt=event.pk).exists():
            raise DomainError("この後の執行停止またはその解除が登録されています。後の登録から順に取り消してください。")
        if event.kind == EventKind.STAY_LIFTED:
            require_no_execution(event.appeal)
    order = last_of(list(event.appeal.events.standing()), EventKind.ORDER)
    if event.kind != EventKind.ORDER or order is None:
        return event
    for party in event.case.appeal_parties.standing().filter(appeal=event.appeal, order_told_on=None):
        versions = party.history.order_by("history_id")
        told = versions.exclude(order_told_on=None).last()
        if told is None or told.order_told_on < order.happened_on:
            continue
        # Do not restore a date that was cleared because its letter turned out not to have been sent.
        if versions.filter(history_id__gt=told.history_id)[0].action == "record_appeal_event":
            party.order_told_on = told.order_told_on
            party.save_as(actor, action=action, reason=reason)
    return event


def _require_unused(event: AppealEvent) -> None:
    if event.party and event.party.ruling_told_on == deemed_served_on(event):
        raise DomainError("公示送達の完了を登録済みです。先に、裁決書を未送付に戻すか、通知日を改めてください。")
    later = event.appeal.events.standing().filter(pk__gt=event.pk, kind__in=_DEPENDENT_EVENTS.get(event.kind, ()))
    if answer := later.last():
        raise DomainError(f"この後の「{answer.get_kind_display()}」があります。後の登録から順に取り消してください。")


@transaction.atomic
def redecide_appeal(
    appeal: Appeal,
    *,
    kind: OutcomeKind,
    decided_on: date | None,
    on: date,
    actor: Actor,
    withheld: Sequence[DecryptedPart] = (),
    reason: str = "",
    notified_on: date | None = None,
    checked_titles: Sequence[str] = (),
) -> Appeal:
    """Record or correct the new decision after a ruling (裁決に基づく決定).

    Without `decided_on` it is a draft until its letter is approved (決裁). `notified_on` is the date of a notice made
    outside this system.
    Raises DomainError, WrongDay or ValidationError.
    """
    action = "redecide_appeal"
    appeal = locked_row(appeal, actor, action)
    if why := why_not_redecidable(appeal):
        raise DomainError(why)
    if appeal.draft_ruling and decided_on:
        raise DomainError("裁決は、決裁前の案です。決定した日は、裁決の後に入力してください。")
    if awaited := awaited_referrals(appeal.case):
        raise DomainError(f"{awaited[0].department.name}の回答がありません。回答を待つか、照会を取り消してください。")
    if kind not in results_allowed(as_ruled(appeal)):
        why = "" if appeal.reported_on else FULL_GRANT_ONLY
        raise ValidationError({"kind": f"この裁決の後には、この決定を選択できません。{why}"})
    if kind in REASONED and not reason.strip():
        raise ValidationError({"reason": "請求に応じない理由を入力してください。"})
    if decided_on:
        _check_days(appeal, decided_on, notified_on, on)
    elif notified_on:
        raise ValidationError({"decided_on": "通知書を別に作成したときは、決定した日も入力してください。"})
    was_silent = appeal.outcome is not None and appeal.outcome.kind == OutcomeKind.EXISTENCE_REFUSED
    if title_checks.needs_check(kind, hides_titles=was_silent):
        title_checks.require_checked(title_checks.with_unprinted_titles(appeal, documents_of(appeal)), checked_titles)
    store_parts(appeal, kind, withheld, actor, action)
    values = {"new_kind": kind, "new_decided_on": decided_on, "new_notified_on": notified_on}
    write(appeal, actor, action, values, {"new_reason": reason})
    return appeal


def why_not_redecidable(appeal: Appeal) -> str:
    """Return a message saying why no decision after the ruling can be entered or corrected, or "" if one can."""
    if not results_allowed(as_ruled(appeal)):
        return "決定を取り消し、または変更する裁決がないため、新たな決定はありません。"
    if appeal.outcome is not None and appeal.outcome.is_replaced:
        return "この決定は、変更または職権取消しの対象になっているため、修正できません。"
    if notice_of(appeal):
        return "裁決に基づく決定の通知書を発出済みのため、決定は修正できません。"
    executions = appeal.case.executions.standing().filter(outcome=appeal.outcome_id)
    if appeal.new_decided_on and executions.filter(executed_on__gte=appeal.new_decided_on).exists():
        return "裁決に基づく開示を実施済みです。改めるときは、「決定の見直し」をしてください。"
    return ""


def _check_days(appeal: Appeal, decided_on: date, notified_on: date | None, on: date) -> None:
    require_day(appeal.case, "決定した日", decided_on, on)
    if appeal.ruled_on and decided_on < appeal.ruled_on:
        raise ValidationError({"decided_on": f"決定した日が、裁決した日（{format_date(appeal.ruled_on)}）より前です。"})
    if notified_on is not None:
        require_day(appeal.case, "通知した日", notified_on, on)
        if notified_on < decided_on:
            raise ValidationError({"notified_on": "通知した日が、決定した日より前です。"})
