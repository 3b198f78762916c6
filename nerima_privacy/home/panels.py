"""Builds the home page's panels. Each takes one query, and is cached for all users until its tables change."""

from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import NamedTuple

from django.db.models import Count, Q, QuerySet, Value

from councils.models import BlockKind, Meeting
from councils.papers.missing_papers import items_without_paper
from councils.papers.readiness import UNDER_WAY
from disclosures.models import DisclosureRequest
from incidents.models import Incident
from nerima_core.common import fiscal_year
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from oversight.audits.models import TrailCheck
from registry.activities.models import ActivityVersion
from registry.records.models import LinkageVersion, OutsourcingVersion

_LABELS = {
    "activity_list": "業務登録（現在）",
    "outsourcing_list": "外部委託（現在）",
    "linkage_list": "電算結合（現在）",
    "request_list": "開示等請求",
    "incident_list": "事故",
}
_MEETING: ResultCache[Meeting | None] = ResultCache(room=2)
_TOTALS: ResultCache[dict[str, int]] = ResultCache(room=2)
_CHECK: ResultCache[TrailCheck | None] = ResultCache(room=1)


class Figure(NamedTuple):
    label: str
    total: int


@dataclass
class Panels:
    year: str
    leads_with_meeting: bool = False
    meeting: Meeting | None = None
    figures: tuple[Figure, ...] = ()
    offers_flows: bool = False
    offers_changes: bool = False
    report_year: int | None = None
    searches_history: bool = False
    trail_check: TrailCheck | None = None


def panels_of(user: User, today: date, trail: dict[int, object]) -> Panels:
    year = fiscal_year.of(today)
    panels = Panels(fiscal_year.label(year))
    if {Role.OFFICE, Role.SECRETARIAT} & user.roles_today and rules.may(user, "view_meeting"):
        panels.leads_with_meeting = Role.OFFICE not in user.roles_today
        panels.meeting = _MEETING.get(today, partial(_next_meeting, today), trail)
    if Role.OFFICE in user.roles_today:
        totals = _TOTALS.get(today, partial(_totals, today), trail)
        panels.figures = tuple(Figure(_LABELS[page], totals[page]) for page in _LABELS if rules.may(user, page))
        panels.offers_flows = rules.may(user, "flow_map")
        panels.offers_changes = rules.may(user, "register_changes")
        panels.report_year = year - 1 if rules.may(user, "annual_report") else None
    if rules.may(user, "change_list"):
        panels.searches_history = True
        panels.trail_check = _CHECK.get(None, TrailCheck.objects.last, trail)
    return panels


def _next_meeting(today: date) -> Meeting | None:
    is_kept = Q(items__is_removed=False)
    meetings = Meeting.objects.filter(status__in=UNDER_WAY, held_on__gte=today).annotate(
        item_count=Count("items", filter=is_kept),
        consultation_count=Count("items", filter=is_kept & Q(items__block__kind=BlockKind.CONSULTATION)),
        bare_item_count=items_without_paper(),
    )
    meeting: Meeting | None = meetings.select_related("body").order_by("held_on", "starts_at", "pk").first()
    return meeting


def _totals(today: date) -> dict[str, int]:
    """Return a dict from list route to count: entries in force today, or requests and incidents of this fiscal year."""
    year = fiscal_year.of(today)
    counted: dict[str, QuerySet] = {
        "activity_list": ActivityVersion.objects.as_of(today),
        "outsourcing_list": OutsourcingVersion.objects.as_of(today),
        "linkage_list": LinkageVersion.objects.as_of(today),
        "request_list": DisclosureRequest.objects.in_fiscal_year(year),
        "incident_list": Incident.objects.in_fiscal_year(year),
    }
    first, *others = (
        rows.order_by().values(page=Value(page)).annotate(total=Count("pk")) for page, rows in counted.items()
    )
    return {row["page"]: row["total"] for row in first.union(*others, all=True).order_by()}
