"""期間の終わり: 「事業は継続しますか」, asked of the department some days before a record's period ends.

No business shall run longer than its record. Going on is a 変更, begun with `revise_record`; ending is an answer, after
which the period runs out by itself.
"""

from datetime import date, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet

from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization import rules
from nerima_core.web.tasks import reminders
from registry.records.linked_contracts.sheets import paired_sheet, paired_sheet_errors
from registry.records.models import EndingAnswer, LinkageVersion, PeriodEnd, RecordVersion, ReminderDay
from registry.records.models.about import column_of
from registry.records.models.endings import activity_abolished_by
from registry.records.proposals.services.locks import locked_record
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import OUT_OF_PURPOSE, RecordKind
from registry.records.states import Status

# Until the ward has decided otherwise (基礎データ: 継続の確認の時期).
USUAL_DAYS = (90, 30)
RAN_OUT = "契約期間の満了"
_GIVEN_UP = (Status.WITHDRAWN, Status.REJECTED)


def reminder_days(day: date) -> list[int]:
    """継続の確認の時期 valid on `day`, the longest first; one statement."""
    rows = ReminderDay.objects.as_of(day).order_by("-days").values_list("days", flat=True)
    return list(dict.fromkeys(rows)) or list(USUAL_DAYS)


def ending(kind: RecordKind, today: date, within: int) -> QuerySet:
    """The records in force on `today` whose last day comes within so many days, neither followed nor said to end."""
    last = today + timedelta(days=within + 1)  # valid_to is the first day no longer in force
    return _left_open(kind, kind.model.objects.filter(valid_from__lte=today, valid_to__gt=today, valid_to__lte=last))


def run_out(kind: RecordKind, since: date, day: date) -> QuerySet:
    """期間の過ぎた記録: last in force on a day from `since` until before `day`, neither followed nor said to end.

    One that was over when it was migrated has not run out unnoticed.
    """
    over = kind.model.objects.filter(valid_to__gt=since, valid_to__lte=day)
    return _left_open(kind, over.filter(Q(proposal__migrated_on=None) | Q(proposal__migrated_on__lt=F("valid_to"))))


def _left_open(kind: RecordKind, records: QuerySet) -> QuerySet:
    """Those of `records` after which nobody knows whether the business goes on."""
    if kind is OUT_OF_PURPOSE:
        records = records.filter(consent_ends_on=None)
    # A change follows, or an end was filed.
    filed = Q(replaced_by__ends_on__isnull=False, replaced_by__is_called_off=False) & ~Q(
        replaced_by__status=Status.WITHDRAWN
    )
    followed = records.filter(Q(replaced_by__valid_from__isnull=False) | filed).order_by().values("pk")
    column = kind.model._meta.model_name
    same_end = {column: OuterRef("pk"), "until": OuterRef("valid_to")}
    said_to_end = Exists(PeriodEnd.objects.filter(answer=EndingAnswer.ENDS, **same_end))
    return records.exclude(pk__in=followed).exclude(said_to_end).exclude(activity_abolished_by(OuterRef("valid_to")))


def send_reminders(day: date, *, actor: Actor = SYSTEM) -> int:
    """継続の確認の通知 alone; the worker sends it with all other reminders. Returns of how many records."""
    rules.require_action(actor, "send_reminders")
    return reminders.send_deadlines(day, lambda source: source.code == "ending")


@transaction.atomic
def answer_ending(record: RecordVersion, *, note: str, day: date, actor: Actor, with_pair: bool = False) -> PeriodEnd:
    """「終了する」: the period runs out on its last day, and nobody is asked again. Raises DomainError.

    A second answer changes its words alone.
    """
    record = locked_record(record, actor, "answer_ending")
    if not record.in_force(day) or record.last_day is None:
        raise DomainError(
            "この記録票には、今後満了する期間がありません。終了するときは、終了の案件を作成してください。"
        )
    if with_pair and (other := ending_with(record)):
        with paired_sheet_errors(other):
            _end_with(other, record.last_day, note, actor)
    return let_run_out(record, note, actor, "answer_ending")


def ending_with(record: RecordVersion) -> RecordVersion | None:
    """Return the other sheet of its pair, if that runs out on the same day or is a link that outlasts the contract."""
    other = paired_sheet(record, record.last_day) if record.last_day else None
    if other is None or answer_of(other) or other.replaced_by.filter(~Q(status__in=_GIVEN_UP), is_called_off=False):
        return None
    outlasts = isinstance(other, LinkageVersion) and other.in_force(record.valid_to)
    return other if outlasts or other.valid_to == record.valid_to else None


def _end_with(other: RecordVersion, last_day: date, note: str, actor: Actor) -> None:
    if other.last_day == last_day:
        let_run_out(locked_record(other, actor, "answer_ending"), note, actor, "answer_ending")
        return
    title = f"{other.shown_title}の終了（電算結合）"[:200]
    proposal = end_record(other, title=title, ends_on=last_day, reason=note or RAN_OUT, actor=actor)
    side_effects.report(f"案件「{proposal}」（下書きを作成しました。承認依頼を行ってください）")


def let_run_out(record: RecordVersion, note: str, actor: Actor, action: str) -> PeriodEnd:
    """The record ends with its period: nothing is filed, and nobody is asked again."""
    return _end_of(record).store_as(actor, action=action, answer=EndingAnswer.ENDS, note=note)


def answer_of(record: RecordVersion) -> PeriodEnd | None:
    """What the department answered about the present last day; None while it has not."""
    if record.last_day is None:
        return None
    rows = PeriodEnd.objects.filter(until=record.valid_to, **column_of(record))
    return rows.exclude(answer=EndingAnswer.NONE).first()


def _end_of(record: RecordVersion) -> PeriodEnd:
    about: dict[str, Any] = {"until": record.valid_to, **column_of(record)}
    return PeriodEnd.objects.filter(**about).first() or PeriodEnd(**about)
