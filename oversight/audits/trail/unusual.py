"""通常と異なる操作: what an auditor looks at first. None of them says that something is wrong."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Count, F, Max, Min, QuerySet
from django.db.models.functions import Coalesce, TruncHour

from nerima_core.common.working_days import is_closed
from nerima_core.organization.permissions import RULES
from oversight.audits.models import IndexedChange, WatchPolicy
from oversight.audits.plan_access import PLAN_ACTIONS
from oversight.audits.trail.searching import found
from registry.filing.timeline import LATE_ACTIONS
from registry.records.models import Proposal
from registry.records.proposals.late_filings import was_filed_late

DAYS = 30  # of a period whose first day nobody chose
# Lines of each list; a shorter period shows the others.
SHOWN = 100
# What goes back on a step that was taken: a reason is demanded for each.
_BACK = ("correct_", "undo_", "reopen_")
CORRECTIONS = [action for action, rule in RULES.items() if rule.needs_reason and action.startswith(_BACK)]
CORRECTIONS += LATE_ACTIONS


@dataclass(frozen=True)
class Bout:
    """まとまった操作: what one person did on a day; `words` say why it is listed."""

    actor: int
    actor_name: str
    actor_department: str
    day: date
    first: datetime
    last: datetime
    count: int
    words: str


def changes_by_people(since: date, until: date) -> QuerySet[IndexedChange]:
    """Those of the period that a person made, not the system."""
    return found({"since": since, "until": until}).filter(actor__isnull=False)


def out_of_hours(since: date, until: date, policy: WatchPolicy) -> list[Bout]:
    """夜間・休日の操作, a line for each person and day, the newest first."""
    by_person: dict[tuple[date, int], list[dict[str, Any]]] = {}
    for one in _by_hour(changes_by_people(since, until)):
        day = one["hour"].date()
        if is_closed(day) or policy.is_night(one["hour"].hour):
            by_person.setdefault((day, one["actor"]), []).append(one)
    newest_first = sorted(by_person.items(), key=lambda item: item[0], reverse=True)
    return [_bout(groups, "休日" if is_closed(day) else "夜間") for (day, _), groups in newest_first[: SHOWN + 1]]


def in_masses(since: date, until: date, policy: WatchPolicy) -> list[Bout]:
    """大量の変更: as many in one hour by the same action as the policy calls many."""
    many = _by_hour(changes_by_people(since, until), "action_label").filter(count__gte=policy.mass_count)
    return [_bout([one], one["action_label"]) for one in many.order_by("-hour", "actor")[: SHOWN + 1]]


def corrections(since: date, until: date) -> QuerySet[IndexedChange]:
    """決定・確定のあとの訂正と取消し, the newest first."""
    return changes_by_people(since, until).filter(action__in=CORRECTIONS)[: SHOWN + 1]


def audit_plan_changes(since: date, until: date) -> QuerySet[IndexedChange]:
    """Return the cancelled audits, and the changes that the office made to the plan of its own audit."""
    # Besides a cancellation, only a change by the audited 課 is asked for a reason. A step without one stores its
    # label.
    changes = changes_by_people(since, until).filter(action__in=["plan_audit", *PLAN_ACTIONS])
    return changes.exclude(reason="").exclude(reason=F("action_label"))[: SHOWN + 1]


def approvals_by_deputies(since: date, until: date) -> QuerySet[IndexedChange]:
    """Return the approvals that a deputy gave (代決), the newest first."""
    changes = changes_by_people(since, until).filter(deputy_note__isnull=False, action__startswith="approve_")
    # An approval also writes the parts of what is approved, such as a proposal's sheets. Its first row stands for all.
    firsts = changes.order_by().values(group=Coalesce("operation", "sequence")).annotate(first=Min("sequence"))
    return changes.filter(sequence__in=firsts.values("first"))[: SHOWN + 1]


def filed_late(since: date, until: date) -> QuerySet[Proposal]:
    """事後届出 among the proposals submitted in the period, the newest first."""
    rows = Proposal.objects.filter(was_filed_late(), form_date__range=(since, until))
    return rows.select_related("department__parent").order_by("-form_date", "-pk")[: SHOWN + 1]


def _by_hour(rows: QuerySet[IndexedChange], *names: str) -> QuerySet[Any, dict[str, Any]]:
    groups = rows.order_by().values("actor", "actor_name", "actor_department", *names, hour=TruncHour("written_at"))
    return groups.annotate(count=Count("pk"), first=Min("written_at"), last=Max("written_at"))


def _bout(groups: Iterable[dict[str, Any]], words: str) -> Bout:
    groups = list(groups)
    one = groups[0]
    return Bout(
        actor=one["actor"],
        actor_name=one["actor_name"],
        actor_department=one["actor_department"],
        day=one["hour"].date(),
        first=min(group["first"] for group in groups),
        last=max(group["last"] for group in groups),
        count=sum(group["count"] for group in groups),
        words=words,
    )
