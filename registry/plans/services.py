"""A department asks, its head approves, the office accepts. Each register's `Timeline` does the writing."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from common.wareki import format_date
from history.errors import DomainError
from history.writing import Actor, Write
from organization import rules
from organization.locks import locked
from organization.models.departments import heir_for
from organization.paper_approvals import note_of
from registry.coming import TIMELINES, Plan, Version, timeline_of
from registry.models import HANDED_ON, PlanChange
from registry.procedure import effects
from registry.procedure.corrections import registration_effects
from registry.procedure.filings import goes_to_head
from registry.procedure.registers import Register
from registry.procedure.steps import Status, store, with_paper_approval

SUBMIT = "submit_plan_change"
MOVE, CALL_OFF = "move_day", "call_off_end"  # in the trail of the entries
CALL_OFF_START = "call_off_start"


class PlanGone(DomainError):
    """What was asked about has begun, or has changed since."""

    def __init__(self, title: str) -> None:
        super().__init__(
            f"{title}は、予定の日を過ぎたか、予定が変わっています。申請を取り下げ、現在の内容を確認してください。"
        )


def of_entry(version: Version) -> QuerySet[PlanChange]:
    """The requests that name its entry and were not given up, newest first."""
    named = Q(members__icontains=f'"{timeline_of(version).key(version)}')
    return PlanChange.objects.filter(named).exclude(status=Status.WITHDRAWN).order_by("-pk")


def together(plan: Plan, *, calls_off: bool) -> list[Plan]:
    """`plan`, and what else of its activities starts or ends on its day; for a call-off, what does as it does."""
    activities, today = plan.timeline.activities(plan.version), timezone.localdate()
    timelines = sorted(TIMELINES.values(), key=lambda its: its.rank)
    found = [one for its in timelines for one in its.plans(its.of_activities(activities), today) if one.day == plan.day]
    return [plan, *(one for one in found if one.key != plan.key and (one.is_start == plan.is_start or not calls_off))]


def remarks(plans: Sequence[Plan], on: date | None) -> Iterator[str]:
    """What no longer fits once they are moved to `on`, or called off."""
    return (f"{one.title}：{words}" for one in plans for words in one.timeline.remarks(one, on))


def plans_of(change: PlanChange, day: date) -> list[Plan]:
    """Its members, as they are planned for `day` now. Raises PlanGone."""
    found = []
    for member in change.members:
        its = TIMELINES[member["key"].partition("-")[0]]
        plans = its.plans(its.versions(its.model.objects.get(pk=member["version"])), timezone.localdate())
        if not (same := [one for one in plans if (one.key, one.day) == (member["key"], day)]):
            raise PlanGone(member["title"])
        found.append(same[-1])
    return found


@transaction.atomic
def submit_plan_change(
    plan: Plan, *, on: date | None, reason: str, actor: Actor, chosen: Collection[str] | None = None
) -> PlanChange:
    """予定の変更の申請: move `plan` to `on`, or with None call it off; `chosen` are the keys of what goes with it.

    Without `chosen`, an activity takes all of `together` along. Raises whatever its acceptance would today.
    """
    its, today = plan.timeline, timezone.localdate()
    locked(plan.version, actor, SUBMIT)
    if on is None and plan.follows_end:
        raise DomainError("業務の廃止に伴う変更です。業務の「変更する」から、廃止を取りやめてください。")
    if on == plan.day:
        raise ValidationError({"on": "現在の予定と同じ日です。変更後の日を入力してください。"})
    _, *others = together(plan, calls_off=on is None)
    plans = [plan, *(one for one in others if (its.rank == 0 if chosen is None else one.key in chosen))]
    plans = [one for one in plans if rules.may_on(actor, SUBMIT, one.version)]
    members = [
        {"key": one.key, "version": one.version.pk, "title": one.title, "url": one.timeline.url(one.version)}
        for one in plans
    ]
    for one in plans:
        if waiting := of_entry(one.version).filter(status__in=HANDED_ON).first():
            if (waiting.members, waiting.on, waiting.reason) == (members, on, reason):  # a second click
                return waiting
            raise DomainError(f"{waiting}の申請が手続中です。先に、その申請を取り下げてください。")
    days = [format_date(day - plan.offset) for day in (plan.day, on) if day]
    title = f"{plan.title}の" + (f"日付の変更（{days[0]}から{days[1]}へ）" if on else f"取りやめ（{days[0]}）")
    change = PlanChange(title=title, day=plan.day, on=on, members=members, reason=reason)
    change.due_on = min(plan.day - timedelta(days=1), on or plan.day)
    with transaction.atomic():  # on trial, so that nobody approves what cannot be accepted
        _apply(change, plan.day, on, Write(actor, SUBMIT, reason))
        transaction.set_rollback(True)
    to_head = goes_to_head(actor, has_records=any(one.timeline.names_last_day for one in plans))
    is_own = to_head and not rules.may(actor, "accept_plan_change")
    change.department = heir_for(actor, its.department(plan.version), today)
    store(change, Write(actor, SUBMIT, ""), status=Status.AWAITING_HEAD if is_own else Status.SUBMITTED)
    return approve_plan_change(change, actor=actor) if rules.may_on(actor, "approve_plan_change", change) else change


@transaction.atomic
def approve_plan_change(change: PlanChange, *, actor: Actor) -> PlanChange:
    """課長承認: on to the office. Raises PaperApprovalMissing."""
    change = locked(change, actor, action := "approve_plan_change")
    return store(change, Write(actor, action, note_of(actor, action, change)), status=Status.SUBMITTED)


@transaction.atomic
def accept_plan_change(change: PlanChange, *, actor: Actor) -> PlanChange:
    """受理: all its members or none. Raises PlanGone, DomainError, ValidationError, PaperApprovalMissing."""
    change = locked(change, actor, action := "accept_plan_change")
    write = with_paper_approval(change, Write(actor, action, ""))
    _apply(change, change.day, change.on, Write(actor, action, change.reason))
    return store(change, write, status=Status.REGISTERED)


@transaction.atomic
def withdraw_plan_change(change: PlanChange, *, reason: str, actor: Actor) -> PlanChange:
    """差戻し・取下げ: it ends without effect. It has nothing to edit, so it is asked for again."""
    change = locked(change, actor, action := "withdraw_plan_change")
    return store(change, Write(actor, action, reason), status=Status.WITHDRAWN, return_reason=reason)


@transaction.atomic
def undo_plan_change(change: PlanChange, *, reason: str, actor: Actor) -> PlanChange:
    """受理の取消し: its members have their day again, while that is still to come. Raises DomainError."""
    change = locked(change, actor, action := "undo_plan_change")
    write = Write(actor, action, reason)
    if min(change.day, change.on or change.day) <= timezone.localdate():
        raise DomainError(
            "予定の日を過ぎているため、取り消せません。誤りは、各登録の「変更する」から訂正してください。"
        )
    if change.on:
        _apply(change, change.on, change.day, write)
    elif change.is_final:
        raise DomainError("開始または変更の取りやめは、取り消せません。行う場合は、改めて起案してください。")
    for member in () if change.on else change.members:
        its = TIMELINES[member["key"].partition("-")[0]]
        its.end_again(its.model.objects.select_for_update().get(pk=member["version"]), change.day, write)
    return store(change, write, status=Status.WITHDRAWN, return_reason=reason)


def _apply(change: PlanChange, day: date, on: date | None, write: Write) -> None:
    if on and on < timezone.localdate():
        raise ValidationError(
            {"on": "過ぎた日には変更できません。本日以後に始まる（効力がなくなる）日にしてください。"}
        )
    for plan in sorted(plans_of(change, day), key=lambda one: (one.timeline.rank, one.key)):
        list(plan.timeline.versions(plan.version).select_for_update().order_by("pk").values_list("pk"))
    if write.action != "undo_plan_change":
        write = replace(write, action=MOVE if on else CALL_OFF)
    # Each write leaves a register that holds: what is put off first is what depends on the others, or follows them.
    order = sorted(plans_of(change, day), key=lambda one: (one.is_end, -one.timeline.rank))
    for plan in reversed(order) if on and on < day else order:
        plan.version.refresh_from_db()
        try:
            plan.timeline.move(plan, on, write) if on else _call_off(plan, write)
        except (DomainError, ValidationError) as refusal:
            words = "".join(refusal.messages) if isinstance(refusal, ValidationError) else refusal
            raise DomainError(f"{plan.title}：{words}") from refusal


def _call_off(plan: Plan, write: Write) -> None:
    if plan.is_start:
        write = replace(write, action=CALL_OFF_START)
    if plan.is_start and isinstance(plan.timeline, Register):
        effects.apply(registration_effects(plan.timeline, plan.version), write)
        plan.version.refresh_from_db()
        store(plan.version, write, status=Status.WITHDRAWN)
    else:
        plan.timeline.call_off(plan, write)
