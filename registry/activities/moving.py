"""組織改正と業務登録: from the day of the change, a registered business is the successor's."""

from collections.abc import Collection
from datetime import date

from django.db.models import Q, QuerySet

from nerima_core.common.text import name_key
from nerima_core.exchange.states import by_number
from nerima_core.history.write_context import Actor
from nerima_core.organization import reassignment
from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.walking import reached
from nerima_core.organization.reassignment import Share, Transferring, Way, WithActivity
from registry.activities import collecting
from registry.activities.models import ActivityTransfer, ActivityVersion, PlanChange
from registry.filing.states import UNDECIDED, FilingStatus

ACTION = "reorganize"
# What a version of its own has for itself; everything else goes over as it stands.
OWN_FIELDS = frozenset({"id", "department", "replaces", "valid_from", "valid_to", "lock", "moved", "supersedes"})


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.register(
        ActivityVersion,
        Share(
            field="department",
            label="登録された業務",
            way=Way.MOVES,
            affected=_registered,
            view="view_activityversion",
            text=_text,
            move=move_activity,
            needs_successor=True,
            whole="activity_id",
        ),
        Share(
            field="department",
            label="手続中の業務登録",
            way=Way.FOLLOWS,
            affected=_undecided,
            view="view_activityversion",
            text=_text,
            needs_successor=True,
            with_activity=WithActivity(_drafts_of, _move_draft),
        ),
    )
    reassignment.exempt(PlanChange, "department", "申請した課の記録であり、手続中のものは承継先が続ける")
    for side in ("source", "target"):
        reassignment.exempt(ActivityTransfer, side, "移管そのものの記録であり、改正の後も変わらない")


def move_activity(
    version: ActivityVersion,
    successor: Department | None,
    *,
    on: date,
    actor: Actor,
    reason: str,
    action: str = ACTION,
    responsible: str = "",
) -> ActivityVersion | None:
    """組織改正による所管課の変更: `version` ends on `on`, an equal one of `successor` is in force from then.

    One that starts on that day or later changes its department in place: it never was the old department's. A 変更
    under way goes on from the new version. None without a successor; `organization.reorganizing` lets none be left.
    A transfer splits its business in the same way, under its own `action`, and with another `responsible`.
    """
    if successor is None:
        return None
    version = ActivityVersion.objects.select_for_update(of=("self",)).get(pk=version.pk)
    responsible = responsible or retitled(version.responsible, version.department, successor)
    if version.valid_from is not None and version.valid_from >= on:
        return version.store_as(actor, action=action, reason=reason, department=successor, responsible=responsible)
    values = {field.name: getattr(version, field.name) for field in version._meta.concrete_fields}
    values["responsible"] = responsible
    moved = ActivityVersion(
        **{name: value for name, value in values.items() if name not in OWN_FIELDS},
        department=successor,
        replaces=version,
        valid_from=on,
        valid_to=version.valid_to,
        moved=True,
    )
    followers = list(version.replaced_by.exclude(status=FilingStatus.WITHDRAWN))
    # An abolition already entered for a later day goes over with the rest.
    version.store_as(actor, action=action, reason=reason, valid_to=on, abolished_on=None, abolition_reason="")
    moved.store_as(actor, action=action, reason=reason)
    collecting.copy_forms(version, moved, actor=actor)
    for follower in followers:
        follower.store_as(actor, action=action, reason=reason, replaces=moved)
    return moved


def retitled(responsible: str, old: Department, new: Department) -> str:
    """The 責任者 under `new`: its head where that was the head of `old`, with or without the 部; any other as it is."""
    if old == new or not (old.head_title and new.head_title):
        return responsible
    titles = {with_division(old.head_title, old): with_division(new.head_title, new), old.head_title: new.head_title}
    return {name_key(before): after for before, after in titles.items()}.get(name_key(responsible), responsible)


def with_division(title: str, unit: Department) -> str:
    """「区民部収納課長」 for 「収納課長」."""
    above = unit.full_name.removesuffix(unit.name).strip()
    return above + title.removeprefix(above)


def _drafts_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Also a change that a coming successor has begun: it will not get the business now."""
    line = reached(departments, Succession.objects.values_list("before_id", "after_id"))
    return _undecided(line, on).filter(activity=activity)


def _move_draft(version: ActivityVersion, transferring: Transferring) -> None:
    target = transferring.target
    transferring.change(version, department_id=target.pk, responsible=target.head_title or version.responsible)


def _registered(departments: Collection[int], on: date) -> QuerySet:
    """In force on `on`, or from a later day."""
    rows = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, department__in=departments)
    return _in_order(rows.filter(Q(valid_to__isnull=True) | Q(valid_to__gt=on)))


def _undecided(departments: Collection[int], on: date) -> QuerySet:
    return _in_order(ActivityVersion.objects.filter(status__in=UNDECIDED, department__in=departments))


def _in_order(rows: QuerySet) -> QuerySet:
    return rows.select_related("activity").order_by(by_number("activity__number"), "pk")


def _text(version: ActivityVersion) -> str:
    number = version.activity.number or version.number_as_printed
    return "　".join(part for part in (number, version.name) if part)
