"""Writes of an appeal's hearing, and of the decision that follows its ruling."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from common.wareki import format_date
from disclosures.appeals.decisions import Part, documents_of, notice_of, parts_after, parts_before
from disclosures.appeals.proceedings import last_of
from disclosures.appeals.rules import FULL_GRANT_ONLY, results_allowed
from disclosures.appeals.services.course import OutOfTurn, running
from disclosures.cases.holders import Holders, is_outside_the_act
from disclosures.cases.services.entries import enter, remove_row, write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.decisions.outcomes import REASONED
from disclosures.decisions.services.documents import NoSuchGround, grounds_of
from disclosures.models import Appeal, AppealEvent, EventKind, NewWithholding, OutcomeKind, Ruling
from history.writing import Actor

_WITH_DUE = (EventKind.ORDER, EventKind.PERIOD)
_FOLLOWS = {
    EventKind.CORRECTED: (EventKind.ORDER,),
    EventKind.FORWARDED: (EventKind.REBUTTAL, EventKind.OPINION),
    EventKind.ORAL_DROPPED: (EventKind.ORAL_ASKED,),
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
    """審理の経過の登録. Raises OutOfTurn, WrongDay, ValidationError."""
    appeal = running(appeal, actor, "record_appeal_event")
    require_day(appeal.case, "手続の日", happened_on, on)
    if happened_on < appeal.filed_on:
        raise ValidationError({"happened_on": "手続の日が、審査請求のあった日より前です。"})
    if kind in _WITH_DUE and (due_on is None or due_on <= happened_on):
        raise ValidationError({"due_on": "手続の日より後の日を、期限として入力してください。"})
    if kind not in _WITH_DUE and due_on is not None:
        raise ValidationError({"due_on": "期限は、補正命令と提出期限の設定の場合のみ入力します。"})
    if kind == EventKind.ORDER and not note.strip():
        raise ValidationError({"note": "補正を命ずる事項を入力してください。"})
    earlier = list(appeal.events.standing().filter(happened_on__lte=happened_on))
    if kind in _FOLLOWS and last_of(earlier, *_FOLLOWS[kind]) is None:
        first = "」または「".join(str(one.label) for one in _FOLLOWS[kind])
        raise ValidationError({"kind": f"この日以前の「{first}」がありません。先に登録してください。"})
    values = {"appeal": appeal, "kind": kind, "happened_on": happened_on, "due_on": due_on}
    event: AppealEvent = enter(AppealEvent(case=appeal.case), actor, "record_appeal_event", values, {"note": note})[0]
    if kind == EventKind.ORDER:  # a second order is sent too
        for party in appeal.case.appeal_parties.standing().filter(appeal=appeal, order_told_on__lt=happened_on):
            write(party, actor, "record_appeal_event", {"order_told_on": None}, {})
    return event


@transaction.atomic
def remove_appeal_event(event: AppealEvent, *, reason: str, actor: Actor) -> AppealEvent:
    """審理の経過の取消し. A later order had cleared the day on which the one before it was sent, which comes back.

    Raises RowTakenBack, ReasonRequired.
    """
    action = "remove_appeal_event"
    event = remove_row(event, action=action, reason=reason, actor=actor)
    order = last_of(list(event.appeal.events.standing()), EventKind.ORDER)
    if event.kind != EventKind.ORDER or order is None:
        return event
    for party in event.case.appeal_parties.standing().filter(appeal=event.appeal, order_told_on=None):
        versions = party.history.order_by("history_id")
        told = versions.exclude(order_told_on=None).last()
        if told is None or told.order_told_on < order.happened_on:
            continue
        # Not a day that was cleared because its letter had not left.
        if versions.filter(history_id__gt=told.history_id)[0].action == "record_appeal_event":
            party.order_told_on = told.order_told_on
            party.save_as(actor, action=action, reason=reason)
    return event


@transaction.atomic
def redecide_appeal(
    appeal: Appeal,
    *,
    kind: OutcomeKind,
    decided_on: date | None,
    on: date,
    actor: Actor,
    withheld: Sequence[Part] = (),
    reason: str = "",
    notified_on: date | None = None,
) -> Appeal:
    """裁決に基づく決定, or its correction; `notified_on`: of a notice that was made elsewhere.

    Without `decided_on` it is a draft until its letter's 決裁.
    Raises OutOfTurn, WrongDay, NoSuchGround, ValidationError.
    """
    action = "redecide_appeal"
    appeal = locked_row(appeal, actor, action)
    if why := why_not_redecidable(appeal):
        raise OutOfTurn(why)
    if kind not in results_allowed(appeal):
        why = "" if appeal.reported_on else FULL_GRANT_ONLY
        raise ValidationError({"kind": f"この裁決の後には、この決定を選択できません。{why}"})
    if kind in REASONED and not reason.strip():
        raise ValidationError({"reason": "請求に応じない理由を入力してください。"})
    if decided_on:
        _check_days(appeal, decided_on, notified_on, on)
    elif notified_on:
        raise ValidationError({"decided_on": "通知書を別に作成したときは、決定した日も入力してください。"})
    parts = [one._replace(part=one.part.strip(), reason=one.reason.strip()) for one in withheld]
    _check_parts(appeal, kind, parts)
    if parts != parts_after(appeal):
        for old in appeal.case.new_withholdings.standing().filter(appeal=appeal):
            write(old, actor, action, {"is_removed": True}, {})
        for one in parts:
            row = NewWithholding(case=appeal.case, appeal=appeal, document=one.document, ground=one.ground)
            write(row, actor, action, {}, {"part": one.part, "reason": one.reason})
    values = {"new_kind": kind, "new_decided_on": decided_on, "new_notified_on": notified_on}
    write(appeal, actor, action, values, {"new_reason": reason})
    return appeal


def why_not_redecidable(appeal: Appeal) -> str:
    """A sentence where no new decision can be entered or corrected; else empty."""
    if not results_allowed(appeal):
        return "決定を取り消し、または変更する裁決がないため、新たな決定はありません。"
    if appeal.outcome is not None and appeal.outcome.is_replaced:
        return "この決定は、変更または職権取消しの対象になっているため、修正できません。"
    if notice_of(appeal):
        return "裁決に基づく決定の通知書を発出済みのため、決定は修正できません。"
    executions = appeal.case.executions.standing().filter(outcome=appeal.outcome_id)
    if appeal.new_decided_on and executions.filter(executed_on__gte=appeal.new_decided_on).exists():
        return "裁決に基づく開示を実施済みです。修正するときは、先に実施の登録を取り消してください。"
    return ""


def _check_days(appeal: Appeal, decided_on: date, notified_on: date | None, on: date) -> None:
    require_day(appeal.case, "決定した日", decided_on, on)
    if appeal.ruled_on and decided_on < appeal.ruled_on:
        raise ValidationError({"decided_on": f"決定した日が、裁決した日（{format_date(appeal.ruled_on)}）より前です。"})
    if notified_on is not None:
        require_day(appeal.case, "通知した日", notified_on, on)
        if notified_on < decided_on:
            raise ValidationError({"notified_on": "通知した日が、決定した日より前です。"})


def _check_parts(appeal: Appeal, kind: OutcomeKind, parts: list[Part]) -> None:
    if kind == OutcomeKind.PARTIAL and not parts:
        raise ValidationError({"kind": "部分開示には、開示しない部分とその理由の入力が必要です。"})
    if parts and kind not in (OutcomeKind.PARTIAL, OutcomeKind.REFUSED):
        raise ValidationError({"kind": "この決定には、開示しない部分はありません。その行を空欄にしてください。"})
    is_same_kind = appeal.outcome is not None and appeal.outcome.kind == kind
    if appeal.ruling == Ruling.PARTLY_UPHELD and is_same_kind and parts == parts_before(appeal):
        raise ValidationError("開示しない部分が、元の決定と同じです。裁決に従って、行を修正してください。")
    documents, known = documents_of(appeal), set(grounds_of(appeal.case))
    is_outside = is_outside_the_act(appeal.case, Holders(appeal.case).of_appeal(appeal)[0])
    for one in parts:
        if one.document not in documents and (documents or one.document is not None):
            raise ValidationError(f"「{one.part}」の文書は、この審査請求の対象ではありません。")
        if one.ground is not None and one.ground not in known:
            raise NoSuchGround(one.ground)
        if one.ground is None and known and not is_outside:
            raise ValidationError(f"「{one.part}」を開示しない条文を選択してください。")
