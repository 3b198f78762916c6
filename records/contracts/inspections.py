"""The yearly on-site inspection (実地検査) of each outsourcing, entered as a supervision entry of that kind.

「少なくとも年1回以上、原則として実地検査により確認する」 (個人情報保護委員会 Q&A 行政機関等編 3-1-4).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Case, DateField, OuterRef, Q, Subquery, Value, When
from django.db.models.functions import Coalesce, Greatest, Least, NullIf
from django.urls import reverse

from common.expressions import DayBefore, YearAfter
from organization.department_names import full_name_of
from records.models import OutsourcingVersion, SupervisionEntry
from records.models.record_versions import OWNER
from records.sheets.kinds import OUTSOURCING
from records.sheets.regimes import is_under_act
from registry.models import ActivityVersion

INSPECTION = "inspection"
INSPECTED = {False: "未実施", True: "実施済"}


@dataclass(frozen=True)
class Inspection:
    """The next inspection of an outsourcing; `record` is the key of its version in force."""

    record: int
    title: str
    partner: str
    department: str
    last_on: date | None
    due_on: date
    owner: int = 0
    activity_owner: int | None = None

    @property
    def url(self) -> str:
        """The supervision entries of the outsourcing."""
        return reverse("supervision", args=[OUTSOURCING, self.record])

    @property
    def add_url(self) -> str:
        """Where the inspection is entered."""
        return f"{reverse('add_supervision', args=[OUTSOURCING, self.record])}?kind={INSPECTION}"


def last_inspected_on(day: date) -> Subquery:
    """Of an outsourcing's version: its last visit by `day`, here or in the former register; NULL for none."""
    entries = SupervisionEntry.objects.as_of(day).filter(outsourcing=OuterRef("outsourcing"))
    visits = entries.filter(Q(kind=INSPECTION) | Q(replaces_visit=True))
    never = Value(date.min)  # the engines differ on the greatest of a day and NULL
    entered = Coalesce(Subquery(visits.order_by("-on").values("on")[:1]), never)
    imported = Case(When(last_inspected_on__lte=day, then="last_inspected_on"), default=never)
    return _of_first_version(NullIf(Greatest(entered, imported), never))


def inspection_due_on(day: date) -> Coalesce:
    """A year after the last visit, else after the migration or the start."""
    over = Subquery(_begun().order_by("-valid_from", "-pk").values("valid_to")[:1])
    first_due = Case(
        When(proposal__migrated_on__isnull=False, then=YearAfter(Greatest("valid_from", "proposal__migrated_on"))),
        # A contract for one fiscal year is inspected while it runs.
        default=Least(YearAfter("valid_from"), Coalesce(DayBefore(over), Value(date.max))),
    )
    return Coalesce(YearAfter(last_inspected_on(day)), _of_first_version(first_due))


def _begun() -> Any:
    return OutsourcingVersion.objects.filter(valid_from__isnull=False, outsourcing=OuterRef("outsourcing"))


def _of_first_version(day: Any) -> Subquery:
    """Only the first version can be a migrated one."""
    return Subquery(_begun().order_by("valid_from", "pk").values(day=day)[:1], output_field=DateField())


def next_inspections(records: Any, day: date) -> list[Inspection]:
    """Of the versions in the queryset `records` that are in force on `day`, the most pressing first; one query."""
    if not is_under_act(day):
        return []
    activity = ActivityVersion.objects.as_of(day).filter(activity=OuterRef("activity"))
    rows = records.as_of(day).values(
        *("pk", "subject", "activity_name", "partner_name"),
        owner_name=full_name_of(OWNER),
        owner_id=OWNER,
        activity_owner=Subquery(activity.order_by().values("department")[:1]),
        last_on=last_inspected_on(day),
        due_on=inspection_due_on(day),
    )
    return sorted(map(_inspection, rows.order_by()), key=lambda one: (one.due_on, one.record))


def overdue_inspections(records: Any, day: date) -> list[Inspection]:
    """Those whose last day lies before `day`."""
    return [one for one in next_inspections(records, day) if one.due_on < day]


def _inspection(row: Mapping[str, Any]) -> Inspection:
    title = row["subject"] or row["activity_name"]
    facts = ("partner_name", "owner_name", "last_on", "due_on", "owner_id", "activity_owner")
    return Inspection(row["pk"], title, *(row[name] for name in facts))
