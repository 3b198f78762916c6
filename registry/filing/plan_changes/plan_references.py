"""Stores a snapshot of the plans that a plan change request names, and checks whether it is still current."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.filing.plan_changes.base_model import AbstractPlanChange
from registry.filing.states import FilingStatus
from registry.filing.timeline import TIMELINES, Plan, Timeline, Version

type Member = dict[str, Any]  # an item of `PlanChange.members`


class PlanGone(DomainError):
    """Raised when a register entry or its dates have changed since a request to reschedule or cancel was
    made for it.
    """

    def __init__(self, title: str, changed: str = "登録の内容または予定") -> None:
        super().__init__(
            f"{title}は、申請の後に{changed}が変わっています。必要な場合は、現在の内容で改めて申請してください。"
        )


def member_for(plan: Plan) -> Member:
    """Return a JSON snapshot of an entry's scheduled start or end, for a request to reschedule or cancel it.

    The request stores it in `PlanChange.members`.
    """
    timeline = plan.timeline
    days = {"written": plan.written, "former_written": timeline.written_start(plan)}
    return {
        **{name: day.serialise() for name, day in days.items() if day and day.basis != "day"},
        "key": plan.key,
        "version": plan.version.pk,
        "title": plan.title,
        "url": timeline.url(plan.version),
        "day": plan.day.isoformat(),
        "entry": _entry_state(timeline, timeline.versions(plan.version)),
        "last_days": {name: day.isoformat() for name, day in plan.last_days.items()},
        "former_last_days": {name: timeline.last_days(plan)[name].isoformat() for name in plan.last_days},
    }


def timeline_for(member: Member) -> Timeline:
    return TIMELINES[member["key"].partition("-")[0]]


def version_for(member: Member) -> Version:
    return timeline_for(member).model.objects.get(pk=member["version"])


def plans_of(change: AbstractPlanChange, day: date) -> list[Plan]:
    """Return the scheduled starts and ends that a request to reschedule or cancel names, as now set for `day`.

    `day` is the original date `change.day`, or the new date `change.on` for an undo. For a cancellation, each is looked
    up on the date stored with it, if any. Raises PlanGone if one is no longer scheduled so.
    """
    found = []
    for member in change.members:
        has_own_day = change.on is None and "day" in member
        plan = _plan_on(member, date.fromisoformat(member["day"]) if has_own_day else day)
        stored = member.get("last_days" if day == change.day else "former_last_days", {})
        last_days = {name: date.fromisoformat(text) for name, text in stored.items()}
        written = member.get("written" if day == change.day else "former_written")
        found.append(replace(plan, last_days=last_days, written=PartialDate.deserialise(written) if written else None))
    return found


def require_unchanged(change: AbstractPlanChange) -> None:
    """Raise PlanGone if an entry has changed since the request to reschedule or cancel its start, change or end.

    What counts is a change to its starts and ends, a new submission of the version, or a move to another department. A
    correction of its text, or a renaming or merger of its department, does not.
    """
    asked_at = _requested_at(change)
    for member in change.members:
        timeline = timeline_for(member)
        version = version_for(member)
        now = _entry_state(timeline, timeline.versions(version))
        # Release 0.6.0 stored no state, so its requests are compared with the audit trail.
        then = member.get("entry") or _entry_state(timeline, timeline.versions_at(version, asked_at))
        if then["owner"] != now["owner"] and _final_successors(then["owner"]) != _final_successors(now["owner"]):
            raise PlanGone(member["title"], "所管課")
        filed_again = version.history.filter(history_date__gt=asked_at, status=FilingStatus.SUBMITTED)
        if then["plans"] != now["plans"] or filed_again.exists():
            raise PlanGone(member["title"])
    plans_of(change, change.day)


def why_outdated(change: AbstractPlanChange) -> str:
    """Return why a request to reschedule or cancel an entry's start, change or end is outdated, or "" if it is not."""
    try:
        require_unchanged(change)
    except PlanGone as gone:
        return str(gone)
    return ""


def later_writes(change: AbstractPlanChange) -> Iterator[str]:
    """Yield a message for each version named in a request to reschedule or cancel that was written to afterwards.

    A correction is such a write.
    """
    asked_at = _requested_at(change)
    for member in change.members:
        writes = version_for(member).history.filter(history_date__gt=asked_at).order_by("history_id")
        if labels := dict.fromkeys(writes.values_list("action_label", flat=True)):
            yield f"{member['title']}：申請の後に、「{'」「'.join(labels)}」が行われています。"


def _plan_on(member: Member, day: date) -> Plan:
    timeline = timeline_for(member)
    version = version_for(member)
    for plan in timeline.plans(timeline.versions(version), date.min):
        is_named = plan.key == member["key"] and plan.day == day
        if is_named and (plan.version == version or plan.is_end or plan.version.pk in timeline.copies(version)):
            return plan
    raise PlanGone(member["title"])


def _entry_state(timeline: Timeline, versions: Iterable[Version]) -> dict[str, Any]:
    ordered = sorted(versions, key=lambda version: (version.valid_from or date.min, version.pk))
    # An end is not identified by its version: an abolition is stored on the last one, and a reorganization may add one.
    plans = [f"{plan.day} {'end' if plan.is_end else plan.version.pk}" for plan in timeline.plans(ordered, date.min)]
    return {"plans": sorted(plans), "owner": timeline.department(ordered[-1]).pk if ordered else 0}


def _final_successors(department_id: int) -> list[Department]:
    """Return the department's final successors, or the department itself if it does not end.

    Comparing these keeps a request to reschedule valid after its department is renamed or merged.
    """
    department = Department.objects.filter(pk=department_id).first()
    return successors_on(department, date.max) if department else []


def _requested_at(change: AbstractPlanChange) -> datetime:
    asked_at: datetime = change.history.earliest("history_id").history_date
    return asked_at
