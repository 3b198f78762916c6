"""The yearly on-site inspection (実地検査) of each outsourcing, entered as a supervision entry of the kind 立入調査.

「少なくとも年1回以上、原則として実地検査により確認する」 (個人情報保護委員会 Q&A 行政機関等編 3-1-4).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import OuterRef, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse

from organization.models.departments import NAMED_WITH_SECTION
from records.kinds import OUTSOURCING
from records.models import OutsourcingVersion, SupervisionEntry
from records.regimes import is_under_act

INSPECTION = "inspection"


@dataclass(frozen=True)
class Inspection:
    """The next inspection of an outsourcing; `record` is the key of its version in force."""

    record: int
    title: str
    partner: str
    department: str
    last_on: date | None
    due_on: date

    @property
    def url(self) -> str:
        """The supervision entries of the outsourcing."""
        return reverse("supervision", args=[OUTSOURCING, self.record])

    @property
    def add_url(self) -> str:
        """Where the inspection is entered."""
        return f"{reverse('add_supervision', args=[OUTSOURCING, self.record])}?kind={INSPECTION}"


def next_inspections(records: Any, day: date) -> list[Inspection]:
    """Of the versions in the queryset `records` that are in force on `day`, the most pressing first; one query."""
    if not is_under_act(day):
        return []
    same = {"outsourcing": OuterRef("outsourcing")}
    visits = SupervisionEntry.objects.as_of(day).filter(kind=INSPECTION, **same).order_by("-on")
    begun = OutsourcingVersion.objects.filter(valid_from__isnull=False, **same)
    # Only the first version can be a migrated one.
    first, last = begun.order_by("valid_from")[:1], begun.order_by("-valid_from")[:1]
    rows = records.as_of(day).values(
        *("pk", "subject", "activity_name", "partner_name"),
        section=_of_owner("name"),
        parent=_of_owner("parent__name"),
        parent_kind=_of_owner("parent__kind"),
        entered=Subquery(visits.values("on")[:1]),
        imported=Subquery(first.values("last_inspected_on")),
        moved=Subquery(first.values("proposal__migrated_on")),
        began=Subquery(first.values("valid_from")),
        over=Subquery(last.values("valid_to")),
    )
    return sorted((_inspection(row, day) for row in rows.order_by()), key=lambda one: (one.due_on, one.record))


def overdue_inspections(records: Any, day: date) -> list[Inspection]:
    """Those whose last day lies before `day`."""
    return [one for one in next_inspections(records, day) if one.due_on < day]


def _of_owner(path: str) -> Coalesce:
    return Coalesce(f"transferred_to__{path}", f"proposal__department__{path}")


def _inspection(row: Mapping[str, Any], day: date) -> Inspection:
    last_on = max((one for one in (row["entered"], row["imported"]) if one and one <= day), default=None)
    due_on = _year_after(last_on or max(row["began"], row["moved"] or date.min))
    if row["over"] and not (last_on or row["moved"]):  # a contract for one fiscal year is inspected while it runs
        due_on = min(due_on, row["over"] - timedelta(days=1))
    division = row["parent"] if row["parent_kind"] in NAMED_WITH_SECTION else ""
    return Inspection(
        record=row["pk"],
        title=row["subject"] or row["activity_name"],
        partner=row["partner_name"],
        department=f"{division} {row['section']}".strip(),
        last_on=last_on,
        due_on=due_on,
    )


def _year_after(day: date) -> date:
    return day.replace(year=day.year + 1, day=28 if (day.month, day.day) == (2, 29) else day.day)
