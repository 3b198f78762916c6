"""効力の期間: from the dates on a record's paper to the days on which it is in force.

The versions of one record that took effect follow each other; each ends on the first of: its own last day on paper, the
day on which the next one starts, the last day of a withdrawn consent. Within the procedure only this module writes the
two dates. A version that has not begun may be superseded by one with the same first day.
"""

from datetime import date, timedelta

from django.db.models import Q
from django.utils import timezone

from common.wareki import format_date
from history.errors import DomainError
from history.writing import Actor
from records.models import RecordVersion
from records.models.record_versions import end_in_effect
from records.proposals.services.errors import (
    AlreadyChanged,
    ChangeTooEarly,
    Ended,
    InForce,
    RecordContradictory,
    SamePairInForce,
)
from records.proposals.services.notifications import notify
from records.sheets.kinds import kind_of
from records.states import Status
from registry.models import Activity
from registry.transfers.holders import heirs_of


def put_into_force(record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None:
    """Give a record its validity and end the version that it replaces; also after a correction of its dates.

    Raises ChangeTooEarly when the versions of the record would not start one after the other, SamePairInForce when
    another record says the same for the same time.
    """
    if record.is_end:
        _end_what_it_replaces(record, actor=actor, action=action, reason=reason)
        return
    start, own_end = period_on_paper(record)
    following = record.replaced_by.filter(valid_from__isnull=False).first() if record.pk else None
    stays_superseded = record.is_superseded and start == record.valid_from
    if following is not None and following.valid_from <= start and not stays_superseded:
        raise ChangeTooEarly(following.valid_from, start)
    if is_barred(record):
        take_back_force(record, actor=actor, action=action, reason=reason)
        return
    own_end = earlier(own_end, record.consent_until)
    # Two files about one business may be decided at the same moment: the second waits, and sees the first.
    if record.activity_id is not None:
        Activity.objects.select_for_update().filter(pk=record.activity_id).first()
    # The sheet may have been given its activity only after that was transferred.
    heirs = heirs_of(record.activity_id) if record.activity_id is not None else {}
    record.transferred_to_id = heirs.get(record.proposal.department_id)
    require_only_one(record, start, own_end)
    if (replaced := record.replaces) is not None:
        require_later(start, replaced)
        end = earlier(period_on_paper(replaced)[1], start)
        if not replaced.is_superseded:
            _end_on(replaced, end, actor=actor, action=action, reason=reason)
    cut_short = following.valid_from if following else ended_on(record)
    record.valid_from, record.valid_to = start, earlier(own_end, cut_short)
    record.is_superseded = following is not None and cut_short == start
    record.store_as(actor, action=action, reason=reason)
    if replaced is not None and replaced.is_superseded:  # a corrected start gives the first day back, once it is free
        _end_on(replaced, end, actor=actor, action=action, reason=reason)


def take_out_of_force(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """Undo `put_into_force` for a record whose first day has not come; the version before goes on as its paper says.

    Raises InForce for one that has been used already, AlreadyChanged for one that a later version follows.
    """
    if record.is_end:
        _undo_end(record, actor=actor, action=action, reason=reason)
        return
    if record.valid_from is not None:
        if record.valid_from <= timezone.localdate():
            raise InForce(record.valid_from)
        if record.replaced_by.filter(valid_from__isnull=False).exists():
            raise AlreadyChanged
        if record.replaced_by.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]).exists():
            raise DomainError(
                f"記録票「{record}」には、変更または終了の案件があります。先に、その案件を取り下げてください。取り下げた案件の内容は残ります。"
            )
    was_in_force, replaced = record.valid_from is not None, record.replaces
    record.valid_from = record.valid_to = None
    record.store_as(actor, action=action, reason=reason)
    if was_in_force and replaced is not None:
        _resume(replaced, actor=actor, action=action, reason=reason)


def take_back_force(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """Undo `put_into_force` of a decision that was entered wrongly, also of a record that has been used meanwhile.

    The caller has seen to it that nothing follows the record.
    """
    was_in_force, replaced = record.valid_from is not None, record.replaces
    until = replaced.valid_to if replaced is not None else None
    record.store_as(actor, action=action, reason=reason, valid_from=None, valid_to=None, is_superseded=False)
    if replaced is not None and (was_in_force or record.is_end):
        _end_on(replaced, period_on_paper(replaced)[1], actor=actor, action=action, reason=reason)
    # The step itself notifies the department of its proposal or batch, which may be another.
    if record.transferred_to is not None and (was_in_force or (replaced is not None and replaced.valid_to != until)):
        outcome = "変更・終了の前の内容に戻りました" if replaced else "効力がなくなりました"
        text = f"移管された業務の記録票「{replaced or record}」は、{outcome}。理由：{reason}"
        notify([record.transferred_to], text, replaced.get_absolute_url() if replaced else "", actor=actor)


def is_barred(record: RecordVersion) -> bool:
    """Whether the providing department's consent ends before the record would begin."""
    return record.consent_ends_on is not None and record.consent_ends_on < (starts_on(record) or date.min)


def end_with_consent(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """Save a version whose `consent_ends_on` was just set, and end it then."""
    if is_barred(record):
        take_back_force(record, actor=actor, action=action, reason=reason)
        return
    if record.valid_from is not None:
        record.valid_to = earlier(record.valid_to, record.consent_until)
    record.store_as(actor, action=action, reason=reason)


def ended_on(record: RecordVersion) -> date | None:
    """First day no longer in force because a 終了 took effect; None when there is none."""
    end = record.replaced_by.filter(end_in_effect()).first() if record.pk else None
    return end.ends_on + timedelta(days=1) if end is not None else None


def _end_what_it_replaces(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """終了: the version before ends after `ends_on`; raises RecordContradictory when it does not hold on that day."""
    if problems := end_problems(record):
        raise RecordContradictory([f"{record}：{problem}" for problem in problems])
    _end_on(record.replaces, record.ends_on + timedelta(days=1), actor=actor, action=action, reason=reason)
    record.store_as(actor, action=action, reason=reason)


def _undo_end(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """The record that was to end goes on as its paper says; Ended once its last day is over."""
    after = record.ends_on + timedelta(days=1)
    took_effect = record.replaces.valid_to == after and record.replaces.valid_to != period_on_paper(record.replaces)[1]
    if took_effect and after <= timezone.localdate():
        raise Ended(record.ends_on)
    record.store_as(actor, action=action, reason=reason)
    if took_effect:
        _resume(record.replaces, actor=actor, action=action, reason=reason)


def _resume(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """Let a version that was cut short go on as its paper says. Raises SamePairInForce where another took its place."""
    own_end = earlier(period_on_paper(record)[1], record.consent_until)
    if record.valid_to not in (None, own_end):
        require_only_one(record, record.valid_to, own_end)
    _end_on(record, own_end, actor=actor, action=action, reason=reason)


def end_problems(record: RecordVersion) -> list[str]:
    """What does not fit in a 終了: its day lies within the days on which the record is in force."""
    ended = record.replaces
    if ended.valid_from is None or record.ends_on < ended.valid_from:
        since = format_date(ended.valid_from) if ended.valid_from else "未発生"
        return [f"終了する日は、効力発生日（{since}）以後の日にしてください。"]
    if ended.last_day is not None and record.ends_on >= ended.last_day:
        return [f"この記録は、{format_date(ended.last_day)}に期間が満了します。それより前の日にしてください。"]
    return []


def period_on_paper(record: RecordVersion) -> tuple[date, date | None]:
    """First day in force and first day no longer in force (the paper's last day …まで plus one; None: no end)."""
    return kind_of(record).period(record)


def starts_on(record: RecordVersion) -> date:
    """The first day in force, as the paper says."""
    return period_on_paper(record)[0]


def require_only_one(record: RecordVersion, start: date, end: date | None) -> None:
    """Raise SamePairInForce when another record of the same business and the same other side is in force meanwhile."""
    if (pair := kind_of(record).same_pair(record)) is not None:
        require_none_of(pair, record, start, end)


def require_none_of(pair: Q, record: RecordVersion, start: date, end: date | None) -> None:
    """`require_only_one` for a caller who has the record's `same_pair` already."""
    kind = kind_of(record)
    same_record = {kind.identity: getattr(record, f"{kind.identity}_id")}
    meanwhile = Q(valid_from__isnull=False, is_superseded=False) & (Q(valid_to__isnull=True) | Q(valid_to__gt=start))
    if end is not None:
        meanwhile &= Q(valid_from__lt=end)
    others = kind.model.objects.filter(pair, meanwhile).exclude(**same_record).order_by("valid_from")
    if not others.exists():
        return
    migrated = kind.model.objects.filter(status=Status.MIGRATED)
    if migrated.filter(**same_record).exists():
        # Records that stood side by side in the former register may go on doing so.
        others = others.exclude(**{f"{kind.identity}__in": migrated.values(kind.identity)})
    elif first := kind.model.objects.filter(**same_record, valid_from__isnull=False).order_by("pk").first():
        # Nor does one that was brought in beside this record stand in its way.
        later = migrated.filter(pk__gt=first.pk)
        others = others.exclude(**{f"{kind.identity}__in": later.values(kind.identity)})
    if (other := others.first()) is not None:
        raise SamePairInForce(other, other.valid_from)


def require_later(start: date, previous: RecordVersion) -> None:
    """Raise ChangeTooEarly unless a change that starts on `start` comes after the start of what it replaces.

    What has not begun yet may also be changed from its first day.
    """
    if previous.valid_from is None or start > previous.valid_from:
        return
    is_unused = previous.is_superseded or previous.valid_from > timezone.localdate()
    if start < previous.valid_from or not is_unused:
        raise ChangeTooEarly(start, previous.valid_from, or_same=is_unused)


def earlier(one: date | None, other: date | None) -> date | None:
    """The earlier of two ends; None is no end."""
    return min(filter(None, (one, other)), default=None)


def _end_on(record: RecordVersion, day: date | None, *, actor: Actor, action: str, reason: str) -> None:
    day = earlier(day, record.consent_until)
    if record.valid_from is None or record.valid_to == day:
        return
    record.store_as(actor, action=action, reason=reason, valid_to=day, is_superseded=day == record.valid_from)
