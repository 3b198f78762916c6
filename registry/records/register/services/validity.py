"""効力の期間: from the dates on a record's paper to the days on which it is in force.

The versions of one record that took effect follow each other; each ends on the first of: its own last day on paper, the
day on which the next one starts, the last day of a 終了 or of a withdrawn consent. Only this module and `timelines`
write the two dates. A version that has not begun may be superseded by one with the same first day, or by a 終了.
"""

from datetime import date, timedelta
from functools import partial

from django.db.models import Q
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.models import Notice
from registry.activities.models import Activity
from registry.activities.transfers.responsible_departments import current_owner_map
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.timeline import CARRY, timeline_of
from registry.records.models import RecordVersion
from registry.records.models.record_versions import end_in_effect
from registry.records.partners.name_changes import record_partner_change, sync_partner_change
from registry.records.proposals.services.errors import (
    ChangeTooEarly,
    ChangeTooLate,
    Ended,
    RecordContradictory,
    SamePairInForce,
)
from registry.records.proposals.services.notifications import notify
from registry.records.register.same_parties import known_to_differ
from registry.records.register.services.providers import notifies_provider
from registry.records.sheets.kinds import kind_of
from registry.records.states import Status

_GONE, _DAY = (Status.WITHDRAWN, Status.REJECTED), timedelta(days=1)


@notifies_provider
def put_into_force(record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None:
    """Give a record its validity and end the version that it replaces; also after a correction of its dates.

    Raises ChangeTooEarly when the versions of the record would not start one after the other, SamePairInForce when
    another record says the same for the same time.
    """
    if record.is_end:
        _end_what_it_replaces(record, actor=actor, action=action, reason=reason)
        return
    start, own_end = period_on_paper(record)
    following = _following(record)
    stays_superseded = record.is_superseded and start == record.valid_from
    if following is not None and following.valid_from <= start and not stays_superseded:
        raise ChangeTooEarly(following.valid_from, start)
    if is_barred(record) or record.is_called_off:
        take_back_force(record, actor=actor, action=action, reason=reason)
        return
    own_end = earlier(own_end, record.consent_until)
    # Two files about one business may be decided at the same moment: the second waits, and sees the first.
    if record.activity_id is not None:
        Activity.objects.select_for_update().filter(pk=record.activity_id).first()
    # The sheet may have been given its activity only after that was transferred.
    heirs = current_owner_map(record.activity_id) if record.activity_id is not None else {}
    record.transferred_to_id = heirs.get(record.proposal.department_id)
    require_only_one(record, start, own_end)
    replaced, ended, later, merges = record.replaces, ended_on(record), [], []
    if replaced is not None:
        (require_later if record.valid_from else require_room)(start, replaced, timeline_of(record).filed_on(record))
        if record.valid_from is None and replaced.valid_to is not None:  # it may come before something
            following, merges = _following(replaced), timeline_of(record).merges(record, start)
            later = list(replaced.replaced_by.exclude(status__in=_GONE).exclude(pk=record.pk))
        end = _until(replaced, start, ended)
        if not replaced.is_superseded:
            _end_on(replaced, end, actor=actor, action=action, reason=reason)
    follow_partner_event = sync_partner_change if record.valid_from else record_partner_change
    record.valid_from = start
    record.valid_to = _until(record, following and following.valid_from, ended)
    record.is_superseded = record.valid_to == start
    record.store_as(actor, action=action, reason=reason)
    if replaced is not None and replaced.is_superseded:  # a corrected start gives the first day back, once it is free
        _end_on(replaced, end, actor=actor, action=action, reason=reason)
    for follower in later:
        validate_and_save(follower, WriteContext(actor, CARRY, ""), replaces=record)
    follow_partner_event(record, WriteContext(actor, action, reason))
    timeline_of(record).carry(record, merges, actor)


def realign(record: RecordVersion, write: WriteContext) -> None:
    """Give each version of its record the end that it has now. Raises SamePairInForce where one lasts longer."""
    rows = list(timeline_of(record).versions(record).filter(valid_from__isnull=False).order_by("valid_from", "pk"))
    ended, starts = ended_on(record), [*(row.valid_from for row in rows[1:]), None]
    ends = [(row, _until(row, start, ended)) for row, start in zip(rows, starts, strict=False)]
    # The constraints allow no overlap meanwhile, so what gets shorter is written first.
    for row, end in sorted(ends, key=lambda pair: (pair[1] or date.max) > (pair[0].valid_to or date.max)):
        if (end or date.max) > (row.valid_to or date.max):
            require_only_one(row, row.valid_to, end)
        _end_on(row, end, actor=write.actor, action=write.action, reason=write.reason)
        for held in (one for one in (record, record.replaces) if one == row):
            held.valid_to, held.is_superseded = row.valid_to, row.is_superseded
    sync_partner_change(next((row for row in rows if row == record), record), write)


def leave_line(record: RecordVersion, write: WriteContext) -> RecordVersion | None:
    """Before a change loses its force: take it out of the later versions. Answers what was filed since, if anything."""
    copies, newer = timeline_of(record).since_accepted(record)
    if newer:
        return newer[0]
    for leaving in [*copies, record]:
        replaced = leaving.replaces_id
        for follower in leaving.replaced_by.exclude(status__in=_GONE):
            validate_and_save(follower, write, replaces_id=replaced)
        if leaving != record:
            validate_and_save(
                leaving, write, status=Status.WITHDRAWN, valid_from=None, valid_to=None, is_superseded=False
            )
    return None


def _following(record: RecordVersion) -> RecordVersion | None:
    return record.replaced_by.filter(valid_from__isnull=False).first() if record.pk else None


def _until(record: RecordVersion, following: date | None, ended: date | None) -> date | None:
    """Its `valid_to`, given the first day of the next version and the first after a 終了."""
    end = earlier(period_on_paper(record)[1], following, ended, record.consent_until)
    return end and max(end, record.valid_from or end)


@notifies_provider
def take_out_of_force(record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None:
    """Undo `put_into_force` for a record whose first day has not come; the version before goes on as its paper says.

    Raises DomainError for one that has been used already, or for one on which another was built.
    """
    if record.is_end:
        _undo_end(record, actor=actor, action=action, reason=reason)
        return
    if record.valid_from is not None:
        if record.valid_from <= timezone.localdate():
            raise DomainError(
                f"{format_date(record.valid_from)}から効力のある記録票があるため、取り下げられません。"
                "終了する場合は、終了の案件を作成してください。受理が誤りの場合は、先に「受理の取消し」が必要です。"
                "実施しなかった場合と重複の場合は、記録票の「変更する」から、遡っての取りやめが必要です。"
            )
        if leave_line(record, WriteContext(actor, action, reason)):
            raise DomainError(
                f"記録票「{record}」には、変更または終了の案件があります。先に、その案件を取り下げてください。取り下げた案件の内容は残ります。"
            )
    was_in_force = record.valid_from is not None
    record.store_as(actor, action=action, reason=reason, valid_from=None, valid_to=None, is_superseded=False)
    if was_in_force:
        realign(record, WriteContext(actor, action, reason))


@notifies_provider
def take_back_force(record: RecordVersion, *, actor: Actor, action: str, reason: str = "") -> None:
    """Undo `put_into_force` of a decision that was entered wrongly, also of a record that has been used meanwhile.

    The caller has seen to it that nothing follows the record.
    """
    was_in_force, replaced = record.valid_from is not None, record.replaces
    until = replaced.valid_to if replaced is not None else None
    record.store_as(actor, action=action, reason=reason, valid_from=None, valid_to=None, is_superseded=False)
    if replaced is not None and (was_in_force or record.is_end):
        realign(record, WriteContext(actor, action, reason))
    # The step itself notifies the department of its proposal or batch, which may be another.
    if record.transferred_to is not None and (was_in_force or (replaced is not None and replaced.valid_to != until)):
        outcome = "変更・終了の前の内容に戻りました" if replaced else "効力がなくなりました"
        text = Notice.quoting(f"移管された業務の記録票「{replaced or record}」は、{outcome}。", f"理由：{reason}")
        notify([record.transferred_to], text, replaced.get_absolute_url() if replaced else "", actor=actor)


def is_barred(record: RecordVersion) -> bool:
    """Whether the providing department's consent ends before the record would begin."""
    return record.consent_ends_on is not None and record.consent_ends_on < (period_on_paper(record)[0] or date.min)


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
    is_alone = record.replaces_id is None and record.valid_from is None
    end = None if is_alone else timeline_of(record).versions(record).filter(end_in_effect()).first()
    return end.ends_on + timedelta(days=1) if end is not None else None


def put_end_into_force(end: RecordVersion, filed_on: date, *, actor: Actor, action: str, reason: str) -> None:
    """Do as `put_into_force` for an end that was filed before its proposal existed, with an activity's abolition."""
    step = notifies_provider(partial(_end_what_it_replaces, filed_on=filed_on))
    step(end, actor=actor, action=action, reason=reason)


def _end_what_it_replaces(
    record: RecordVersion, *, actor: Actor, action: str, reason: str, filed_on: date | None = None
) -> None:
    """終了: the version before ends after `ends_on`; raises RecordContradictory when it does not hold on that day."""
    if other := timeline_of(record).versions(record).filter(end_in_effect()).exclude(pk=record.pk).first():
        raise Ended(other.ends_on)
    require_fitting_end(record, filed_on)
    record.store_as(actor, action=action, reason=reason)
    realign(record, WriteContext(actor, action, reason))


def _undo_end(record: RecordVersion, *, actor: Actor, action: str, reason: str) -> None:
    """The record that was to end goes on as its paper says; Ended once its last day is over."""
    took_effect = type(record).objects.filter(end_in_effect(), pk=record.pk).exists()
    if took_effect and record.ends_on < timezone.localdate():
        raise Ended(record.ends_on)
    record.store_as(actor, action=action, reason=reason)
    if took_effect:
        realign(record, WriteContext(actor, action, reason))


def require_fitting_end(record: RecordVersion, today: date | None = None) -> None:
    """Raise RecordContradictory with the `end_problems` of a 終了."""
    if problems := end_problems(record, today):
        raise RecordContradictory([f"{record}：{problem}" for problem in problems])


def end_problems(record: RecordVersion, today: date | None = None) -> list[str]:
    """What does not fit in a 終了: its day lies within the days on which the record is in force."""
    ended = record.replaces
    if ended.valid_from is None or record.ends_on < ended.valid_from:
        since = format_date(ended.valid_from) if ended.valid_from else "未発生"
        is_coming = (ended.valid_from or date.min) > timezone.localdate()
        way = f"実施しない場合は、終了ではなく、「変更する」の「{ended.event}の取りやめ」から申請します。"
        if not is_coming:
            way = localize("実施しなかった場合は、情報公開課が遡って取りやめます。")
        return [f"終了する日は、効力発生日（{since}）以後の日にしてください。{way}"]
    if ended.valid_to is not None and (following := _following(ended)):
        if following.valid_from <= max(record.ends_on, today or timeline_of(record).filed_on(record)):
            return [
                f"{format_date(following.valid_from)}から変更されます。その日からの記録票で、終了を起案してください。"
            ]
    elif (own := earlier(period_on_paper(ended)[1], ended.consent_until)) and record.ends_on >= own - _DAY:
        return [f"この記録は、{format_date(own - _DAY)}に期間が満了します。それより前の日にしてください。"]
    return []


def period_on_paper(record: RecordVersion) -> tuple[date, date | None]:
    """First day in force and first day no longer in force (the paper's last day …まで plus one; None: no end)."""
    return kind_of(record).period(record)


def require_only_one(record: RecordVersion, start: date, end: date | None) -> None:
    """Raise SamePairInForce when another record of the same business and the same other side is in force meanwhile."""
    if (pair := kind_of(record).same_pair(record)) is not None:
        require_none_of(pair, record, start, end)


def require_none_of(pair: Q, record: RecordVersion, start: date, end: date | None) -> None:
    """`require_only_one` for a caller who has the record's `same_pair` already."""
    if record.distinction:
        return
    kind = kind_of(record)
    same_record = {kind.identity: getattr(record, f"{kind.identity}_id")}
    meanwhile = Q(valid_from__isnull=False, is_superseded=False) & (Q(valid_to__isnull=True) | Q(valid_to__gt=start))
    if end is not None:
        meanwhile &= Q(valid_from__lt=end)
    others = kind.model.objects.filter(pair, meanwhile).exclude(**same_record).order_by("valid_from")
    if not others.exists():
        return
    others = others.exclude(known_to_differ(record))
    migrated = kind.model.objects.filter(status=Status.MIGRATED)
    if migrated.filter(**same_record).exists():
        # Records that stood side by side in the former register may go on doing so.
        others = others.exclude(**{f"{kind.identity}__in": migrated.values(kind.identity)})
    elif first := kind.model.objects.filter(**same_record, valid_from__isnull=False).order_by("pk").first():
        # Nor does one that was brought in beside this record stand in its way.
        later = migrated.filter(pk__gt=first.pk)
        others = others.exclude(**{f"{kind.identity}__in": later.values(kind.identity)})
    if (other := others.first()) is not None:
        raise SamePairInForce(other.purpose, other.valid_from)


def require_later(start: date, previous: RecordVersion, today: date | None = None) -> None:
    """Raise ChangeTooEarly unless a change that starts on `start` comes after the start of what it replaces.

    What has not begun yet may also be changed from its first day.
    """
    if previous.valid_from is None or start > previous.valid_from:
        return
    is_unused = previous.is_superseded or previous.valid_from > (today or timezone.localdate())
    if start < previous.valid_from or not is_unused:
        raise ChangeTooEarly(start, previous.valid_from, or_same=is_unused)


def require_room(start: date, replaced: RecordVersion, today: date | None = None) -> None:
    """As `require_later`; a new change also begins before what follows `replaced`, while that is still to come."""
    require_later(start, replaced, today)
    if replaced.valid_to is None:
        return
    if (ended := ended_on(replaced)) and start >= ended:
        last = format_date(ended - _DAY)
        raise ChangeTooLate(f"この記録は{last}で終了します。その日以前にするか、先に終了の予定を改めてください。")
    if (following := _following(replaced)) and following.valid_from <= max(start, today or timezone.localdate()):
        day = format_date(following.valid_from)
        raise ChangeTooLate(f"{day}からの変更が先に効力を生じます。変更の開始日を、それより後の日に改めてください。")


def earlier(one: date | None, other: date | None, *more: date | None) -> date | None:
    """The earliest of these ends; None is no end."""
    return min(filter(None, (one, other, *more)), default=None)


def _end_on(record: RecordVersion, day: date | None, *, actor: Actor, action: str, reason: str) -> None:
    day = earlier(day, record.consent_until)
    if record.valid_from is None or record.valid_to == day:
        return
    record.store_as(actor, action=action, reason=reason, valid_to=day, is_superseded=day == record.valid_from)
