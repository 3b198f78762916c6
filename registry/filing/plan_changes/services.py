"""The steps of a plan change (予定の変更): a department requests it, its head approves, and the office accepts.

Each register's `Timeline` writes the new dates.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.cancellations import CALL_OFF_START
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role
from nerima_core.organization.models.departments import heir_for
from nerima_core.organization.paper_approvals import PaperApproval, paper_approval_reason
from registry.filing.plan_changes.base_model import AbstractPlanChange, plan_changes
from registry.filing.plan_changes.plan_references import (
    member_for,
    plans_of,
    require_unchanged,
    version_for,
    why_outdated,
)
from registry.filing.procedure import corrections
from registry.filing.procedure.register_interface import Register
from registry.filing.procedure.transitions import goes_to_head
from registry.filing.procedure.version_writes import Status, validate_and_save, with_paper_approval
from registry.filing.states import HANDED_ON
from registry.filing.timeline import (
    LATE_ACTIONS,
    LATE_CALL_OFF,
    LATE_MOVE,
    STRIKE_DUPLICATE,
    TIMELINES,
    Plan,
    Version,
    timeline_of,
)

SUBMIT = "submit_plan_change"
MOVE, CALL_OFF = "move_day", "call_off_end"  # the action codes in the entries' audit trail
LAPSE = "lapse_plan_change"


def plan_changes_for_entry(version: Version) -> QuerySet[AbstractPlanChange]:
    """Return the requests to move or cancel a start or end date of this activity, file or record, newest first.

    Withdrawn requests are left out.
    """
    named = Q(members__icontains=f'"{timeline_of(version).key(version)}')
    return plan_changes().filter(named).exclude(status=Status.WITHDRAWN).order_by("-pk")


def together(plan: Plan, *, calls_off: bool, is_duplicate: bool = False) -> list[Plan]:
    """Return `plan`, an accepted start or end date, then the others that may be moved or canceled with it.

    These are the starts and ends on the same date of its activities and their files and records. For a cancellation
    (`calls_off`), starts go only with starts and ends with ends, and a file filed with the activity or a paired record
    may count on another date too. For an activity that was filed twice (`is_duplicate`), they are all those starts, on
    any date.
    """
    activities = plan.timeline.activities(plan.version)
    others: list[Plan] = []
    for timeline in sorted(TIMELINES.values(), key=lambda timeline: timeline.rank):
        others += timeline.plans(timeline.of_activities(activities), date.min)
    if is_duplicate:
        starts = [other for other in others if other.is_start and plan.timeline.rank == 0]
        others = sorted(starts, key=lambda other: other.day, reverse=True)
    else:
        others = [
            other for other in others if other.day == plan.day or (calls_off and _is_start_of_companion(other, plan))
        ]
        others = [other for other in others if other.is_start == plan.is_start or not calls_off]
        companions = plan.timeline.companions(plan)
        others += [other for other in companions if other.day == plan.day or calls_off]
    return [plan, *{other.key: other for other in others if other.key != plan.key}.values()]


def _is_start_of_companion(file: Plan, activity: Plan) -> bool:
    """Return whether `file` is the start of a personal data file submitted together with `activity`'s version.

    The file may start on a later date than the activity.
    """
    return file.is_start and getattr(file.version, "filed_with", None) == activity.version


def last_day_field(plan: Plan) -> str:
    """Return the name of the form field for a record's new last day, asked when its start `plan` is moved."""
    return f"last_day-{plan.key}"


def remarks(plans: Sequence[Plan], on: date | None) -> Iterator[str]:
    """Yield warnings about the consequences of moving these start or end dates to `on`; None means canceling."""
    return (f"{one.title}：{words}" for one in plans for words in one.timeline.remarks(one, on))


@transaction.atomic
def submit_plan_change(
    plan: Plan,
    *,
    on: date | None,
    chosen: Collection[str],
    reason: str,
    actor: Actor,
    last_days: Mapping[str, date | None] | None = None,
    is_duplicate: bool = False,
    written: PartialDate | None = None,
) -> AbstractPlanChange:
    """Submit a request to move `plan`, an accepted start or end date, to `on`; None cancels it (予定の変更の申請).

    `chosen` are the keys of the other starts and ends to include; those that `actor` may not change are dropped.
    `last_days` gives, by plan key, the new ends of records whose start moves. `is_duplicate` cancels the whole
    activity, file or record as filed twice. `written` is the month that begins with `on`, if no exact day is known.

    Raises ValidationError or DomainError, also if the request could not be accepted today.
    """
    timeline = plan.timeline
    today = timezone.localdate()
    _, *others = together(plan, calls_off=on is None, is_duplicate=is_duplicate)
    plans = [plan, *(other for other in others if other.key in chosen)]
    _lock_entries(member.version for member in plans)
    lock_and_authorize(plan.version, actor, SUBMIT)
    if on is None and plan.follows_end:
        raise DomainError("業務の廃止に伴う変更です。業務の「変更する」から、廃止を取りやめてください。")
    if on == plan.day:
        raise ValidationError({"on": "現在の予定と同じ日です。変更後の日を入力してください。"})
    change = AbstractPlanChange.table(
        title=_title(replace(plan, written=written), on, is_duplicate), day=plan.day, on=on, reason=reason
    )
    if (change.is_late or is_duplicate) and not rules.may(actor, "accept_plan_change"):
        words = localize("過ぎた日に遡る変更や取りやめは、情報公開課が行います。情報公開課に連絡してください。")
        raise ValidationError({"on": words}) if on else DomainError(words)
    plans = [member for member in plans if rules.may_on(actor, SUBMIT, member.version)]
    if on:
        plans = _with_last_days(plans, on, last_days or {})
        plans = [replace(member, written=written) if member.is_start else member for member in plans]
    change.members = [member_for(member) for member in plans]
    if is_duplicate:
        for stored, member in zip(change.members, plans, strict=True):
            stored.update(is_duplicate=True, title=member.timeline.title(member.version))
    for member in plans:
        waiting = plan_changes_for_entry(member.version).filter(status__in=HANDED_ON).first()
        if waiting and not _lapse_if_outdated(waiting, actor):
            if (waiting.members, waiting.on, waiting.reason) == (change.members, on, reason):  # a double click
                return waiting
            raise DomainError(f"{waiting}の申請が手続中です。先に、その申請を取り下げてください。")
    change.due_on = max(today, min(plan.day - timedelta(days=1), on or plan.day))
    with transaction.atomic():  # a dry run, so that nobody approves what cannot be accepted
        _apply(change, plan.day, on, WriteContext(actor, _action(change), reason))
        transaction.set_rollback(True)
    to_head = goes_to_head(actor, has_records=any(one.timeline.names_last_day for one in plans))
    is_own = to_head and not rules.may(actor, "accept_plan_change")
    owned = timeline.base(plan.version, today) if plan.day <= today else plan.version
    change.department = heir_for(actor, timeline.department(owned), today)
    validate_and_save(
        change, WriteContext(actor, SUBMIT, ""), status=Status.AWAITING_HEAD if is_own else Status.SUBMITTED
    )
    return approve_plan_change(change, actor=actor) if rules.may_on(actor, "approve_plan_change", change) else change


@transaction.atomic
def approve_plan_change(
    change: AbstractPlanChange, *, actor: Actor, on_paper: PaperApproval | None = None
) -> AbstractPlanChange:
    """Record the department head's approval (課長承認) of a request to move or cancel a start or end date.

    This submits the request to the privacy office. Raises PlanGone or PaperApprovalMissing.
    """
    change = lock_and_authorize(change, actor, action := "approve_plan_change")
    require_unchanged(change)
    return validate_and_save(
        change,
        WriteContext(actor, action, paper_approval_reason(actor, action, change, on_paper)),
        status=Status.SUBMITTED,
    )


@transaction.atomic
def accept_plan_change(
    change: AbstractPlanChange, *, actor: Actor, on_paper: PaperApproval | None = None
) -> AbstractPlanChange:
    """Accept (受理) a request to move or cancel start or end dates, and apply it to all of them or none.

    Raises PlanGone, DomainError, ValidationError or PaperApprovalMissing.
    """
    _lock_entries(map(version_for, change.members))
    change = lock_and_authorize(change, actor, action := "accept_plan_change")
    require_unchanged(change)
    # Save the status first, or else a transfer that these writes complete would make the request lapse.
    validate_and_save(
        change, with_paper_approval(change, WriteContext(actor, action, ""), on_paper), status=Status.REGISTERED
    )
    _apply(change, change.day, change.on, WriteContext(actor, _action(change), change.reason))
    return change


@transaction.atomic
def withdraw_plan_change(change: AbstractPlanChange, *, reason: str, actor: Actor) -> AbstractPlanChange:
    """Close a request to move or cancel a start or end date, without applying it.

    This serves both a return (差戻し) and a withdrawal (取下げ). A request cannot be edited, so the department submits
    a new one if needed.
    """
    change = lock_and_authorize(change, actor, action := "withdraw_plan_change")
    return validate_and_save(change, WriteContext(actor, action, reason), status=Status.WITHDRAWN, return_reason=reason)


@transaction.atomic
def undo_plan_change(change: AbstractPlanChange, *, reason: str, actor: Actor) -> AbstractPlanChange:
    """Undo the acceptance (受理の取消し) of a request to move or cancel start or end dates, restoring them.

    The request then awaits the office again, unless its entries have changed since or have another request.
    Raises DomainError if the old or the new date has come, or if the request canceled a start or a change.
    """
    _lock_entries(map(version_for, change.members))
    change = lock_and_authorize(change, actor, action := "undo_plan_change")
    write = WriteContext(actor, action, reason)
    if min(change.day, change.on or change.day) <= timezone.localdate():
        raise DomainError(
            "予定の日を過ぎているため、取り消せません。誤りは、各登録の「変更する」から訂正してください。"
        )
    if change.on:
        _apply(change, change.on, change.day, write)
    elif change.is_final:
        raise DomainError("開始または変更の取りやめは、取り消せません。行う場合は、改めて起案してください。")
    for member in () if change.on else change.members:
        version = version_for(member)
        timeline_of(version).end_again(version, change.day, write)
    if why_outdated(change) or _has_pending_request(change):
        return validate_and_save(change, write, status=Status.WITHDRAWN, return_reason=reason)
    return validate_and_save(change, write, status=Status.SUBMITTED)


def lapse_outdated(write: WriteContext, **kwargs: object) -> None:
    """Withdraw the pending requests to move or cancel a start or end date that have become outdated.

    That happens after a transfer or a reorganization, when the new department could not even see them.
    """
    for change in plan_changes().filter(status__in=HANDED_ON).order_by("pk"):
        _lapse_if_outdated(change, write.actor)


def _lapse_if_outdated(change: AbstractPlanChange, actor: Actor) -> bool:
    reason = why_outdated(change)
    if not (reason and plan_changes().select_for_update().filter(pk=change.pk, status__in=HANDED_ON).first()):
        return False
    _notify(change, f"は、失効しました。{reason}")
    validate_and_save(change, WriteContext(actor, LAPSE, reason), status=Status.WITHDRAWN, return_reason=reason)
    return True


def revive_lapsed(since: datetime, write: WriteContext) -> None:
    """Make the requests that lapsed at or after `since` pending again, if their entries are as they were when filed.

    Call it after undoing the step that made them lapse.
    """
    lapsed = AbstractPlanChange.table.history.filter(action=LAPSE, history_date__gte=since).values("id")
    for change in plan_changes().filter(status=Status.WITHDRAWN, pk__in=lapsed).select_for_update().order_by("-pk"):
        last, before = change.history.order_by("-history_id")[:2]
        if last.action == LAPSE and not why_outdated(change) and not _has_pending_request(change):
            validate_and_save(change, write, status=before.status, return_reason="")
            _notify(change, "の失効を取り消しました。申請は、手続中に戻ります。")


def _has_pending_request(change: AbstractPlanChange) -> bool:
    """Return whether any of the entries that `change` names has a request that awaits approval or acceptance."""
    entries = map(version_for, change.members)
    return any(plan_changes_for_entry(version).filter(status__in=HANDED_ON).exists() for version in entries)


def _notify(change: AbstractPlanChange, words: str) -> None:
    """Notify the departments of a pending request, and the office if it is submitted. `words` follow its name."""
    today = timezone.localdate()
    readers = set(holders([Role.OFFICE], today)) if change.status == Status.SUBMITTED else set()
    version = version_for(change.members[0])
    timeline = timeline_of(version)
    last = (timeline.line(version) or [version])[-1]
    for department in (change.department, timeline.department(last)):
        readers.update(holders([Role.CLERK, Role.HEAD], today, department))
    for user in readers:
        tell(user, f"{timeline.title(last)}の予定の変更の申請{words}", timeline.url(last))


def _lock_entries(versions: Iterable[Version]) -> None:
    """Lock the activities, files and records that the versions belong to, in the order that every writer uses.

    That is activities, then files, then proposals with their records. A request to change their dates is locked last.
    """
    entries = [(timeline_of(version), version) for version in versions]
    activities = [pk for timeline, version in entries for pk in timeline.activities_to_lock(version)]
    TIMELINES["activity"].lock_entries(activities)
    for timeline, version in sorted(entries, key=lambda entry: (entry[0].rank, entry[0].key(entry[1]))):
        timeline.lock(version)


def _title(plan: Plan, on: date | None, is_duplicate: bool) -> str:
    day = format_date(plan.day - plan.offset)
    if is_duplicate:
        return f"{plan.timeline.title(plan.version)}の{LATE_ACTIONS[STRIKE_DUPLICATE]}"
    if on:
        return f"{plan.title}の日付の変更（{day}から{plan.as_written(on - plan.offset).display()}へ）"
    return f"{plan.title}の取りやめ（{day}）"


def _with_last_days(plans: Sequence[Plan], on: date, typed: Mapping[str, date | None]) -> list[Plan]:
    """Return the `plans` (starts or ends being moved to `on`), each with its record's new last days.

    `typed` has the entered last days by plan key. Raises ValidationError for each record that would end before `on`.
    """
    found = []
    errors = {}
    for plan in plans:
        present = plan.timeline.last_days(plan)
        earliest = min(present.values(), default=date.max)
        last_day = typed.get(plan.key) or earliest
        if last_day < on:
            errors[last_day_field(plan)] = (
                f"末日（{format_date(last_day)}）が、変更後の日より前になります。{format_date(on)}以後の末日を入力してください。"
            )
        moved = [name for name, day in present.items() if day != last_day and day <= max(earliest, last_day)]
        found.append(replace(plan, last_days=dict.fromkeys(moved, last_day)))
    if errors:
        raise ValidationError(errors)
    return found


def _action(change: AbstractPlanChange) -> str:
    """Return the audit trail's action code for applying this request to move or cancel a date today."""
    if change.is_duplicate:
        return STRIKE_DUPLICATE
    if change.on:
        return LATE_MOVE if change.is_late else MOVE
    if change.is_late:
        return LATE_CALL_OFF
    return CALL_OFF_START if change.is_final else CALL_OFF


def _apply(change: AbstractPlanChange, day: date, on: date | None, write: WriteContext) -> None:
    plans = plans_of(change, day)
    loses_activity = any(plan.timeline.rank == 0 and plan.is_start and not plan.version.replaces_id for plan in plans)
    # Order the writes so that each leaves the registers consistent: when postponing or canceling, dependents go first.
    order = sorted(plans, key=lambda plan: (plan.is_end, -plan.timeline.rank))
    for plan in reversed(order) if on and on < day else order:
        plan.version.refresh_from_db()
        try:
            if on:
                plan.timeline.move(plan, on, write)
            elif change.is_duplicate or (loses_activity and _is_only_plan(plan)):
                _strike_out(plan, write)
            elif plan.is_start and isinstance(plan.timeline, Register):
                corrections.call_off_registration(plan.timeline, plan.version, write)
            else:
                plan.timeline.call_off(plan, write)
        except (DomainError, ValidationError) as refusal:
            words = "".join(refusal.messages) if isinstance(refusal, ValidationError) else refusal
            raise DomainError(f"{plan.title}：{words}") from refusal
    if write.action in LATE_ACTIONS:
        for plan in order:
            plan.timeline.follow_correction(plan, write)


def _is_only_plan(plan: Plan) -> bool:
    """Return whether `plan` is the only start, change or end that its activity, file or record has.

    A record that was changed from its first day has two versions, but one start.
    """
    return list(plan.timeline.plans(plan.timeline.versions(plan.version), date.min)) == [plan]


def _strike_out(plan: Plan, write: WriteContext) -> None:
    if isinstance(plan.timeline, Register):
        corrections.strike_out(plan.timeline, plan.version, write)
    else:
        plan.timeline.strike_out(plan.version, write)
