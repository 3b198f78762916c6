"""The yearly on-site inspection (実地検査) of each outsourcing, entered as a supervision entry of that kind.

「少なくとも年1回以上、原則として実地検査により確認する」 (個人情報保護委員会 Q&A 行政機関等編 3-1-4).
"""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import Case, DateField, Exists, Expression, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Cast, Coalesce, Greatest, Least, NullIf
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.expressions import DayBefore, YearAfter
from nerima_core.organization.department_names import full_name_of
from registry.activities.models import ActivityVersion
from registry.records.models import OutsourcingVersion, SupervisionEntry
from registry.records.models.record_versions import OWNER
from registry.records.partners.periods import CompanyPeriod, company_periods, period_of_fact, period_on
from registry.records.register.responsible_departments import holder_on
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.sheets.regimes import is_under_act

INSPECTION = "inspection"
INSPECTED = {False: "未実施", True: "実施済"}  # in the fiscal year of the day, as the safeguards board counts


@dataclass(frozen=True)
class Inspection:
    """The next on-site inspection of an outsourcing.

    `record` is the pk of the outsourcing's version in force, or of the contractor's last version if it has left.
    """

    record: int
    title: str
    partner: str
    department: str
    last_on: date | None
    due_on: date
    owner: int = 0
    activity_owner: int | None = None
    company_until: date = date.max
    outsourcing: int = 0
    is_over: bool = False

    @property
    def deadline(self) -> date | None:
        """The inspection's due date, or None if the contractor left before that date."""
        if self.is_over and self.due_on > self.company_until:
            return None
        return self.due_on

    @property
    def url(self) -> str:
        """The URL of the page that logs the supervision of this contractor, including inspections."""
        return reverse("supervision", args=[OUTSOURCING, self.record])

    @property
    def add_url(self) -> str:
        """The URL of the form for recording the inspection."""
        return f"{reverse('add_supervision', args=[OUTSOURCING, self.record])}?kind={INSPECTION}"


def of_current_companies(entries: QuerySet, periods: Mapping[int, list[CompanyPeriod]], day: date) -> QuerySet:
    """Narrow supervision entries to those about the company that has each contract on `day`."""
    facts = entries.filter(outsourcing__in=list(periods)).values_list("pk", "outsourcing", "contract_version", "on")
    of_others = [
        key
        for key, contract, version, done_on in facts
        if period_of_fact(periods[contract], version, done_on) is not period_on(periods[contract], day)
    ]
    return entries.exclude(pk__in=of_others)


class InspectionDays:
    """Builds ORM expressions for the inspection dates of an outsourcing version.

    They apply to the company that has the contract on `company_day` (default: `day`), and count its visits until `day`.
    """

    def __init__(self, day: date, company_day: date | None = None) -> None:
        self.day = day
        self.periods = company_periods()
        self._company_day = company_day or day

    def last_on(self) -> Subquery:
        """Return a subquery for the date of the last inspection, whether entered or imported.

        It is NULL if there was none.
        """
        never = Value(date.min)  # databases disagree on GREATEST(date, NULL)
        entered = Coalesce(Subquery(self._visits.order_by("-on").values("on")[:1]), never)
        imported = Case(When(last_inspected_on__lte=self.day, then="last_inspected_on"), default=never)
        return self._of_first_version(NullIf(Greatest(entered, imported), never))

    def due_on(self) -> Coalesce:
        """Return an expression for the due date of the next inspection, a year after the last one.

        With no inspection yet, it is a year after the migration or the company's start. Unless the record was migrated,
        that first due date is no later than the end of the term.
        """
        term_ends = Cast(Coalesce(NullIf("period_to__end", Value("")), Value(date.max.isoformat())), DateField())
        first_due = Case(
            When(proposal__migrated_on__isnull=False, then=YearAfter(Greatest("valid_from", "proposal__migrated_on"))),
            # A contract for one fiscal year is inspected while it runs, also if it is renewed.
            default=Least(YearAfter("valid_from"), term_ends, self.company_until()),
        )
        return Coalesce(YearAfter(self.last_on()), self._of_first_version(first_due))

    def company_until(self) -> Coalesce:
        over = Subquery(self._versions.order_by("-valid_from", "-pk").values("valid_to")[:1])
        return Coalesce(DayBefore(over), Value(date.max))

    @cached_property
    def _visits(self) -> QuerySet:
        visits: QuerySet = SupervisionEntry.objects.as_of(self.day).filter(Q(kind=INSPECTION) | Q(replaces_visit=True))
        return of_current_companies(visits, self.periods, self._company_day).filter(outsourcing=OuterRef("outsourcing"))

    @cached_property
    def _versions(self) -> QuerySet:
        of_others = [
            version.pk
            for periods in self.periods.values()
            for period in periods
            if period is not period_on(periods, self._company_day)
            for version in period.versions
        ]
        versions: QuerySet = OutsourcingVersion.objects.filter(valid_from__isnull=False, is_superseded=False)
        return versions.filter(outsourcing=OuterRef("outsourcing")).exclude(pk__in=of_others)

    def _of_first_version(self, day: Expression) -> Subquery:
        """Return a subquery that evaluates `day` on the outsourcing's first version with this contractor.

        Only that version can have been imported from before this application.
        """
        return Subquery(self._versions.order_by("valid_from", "pk").values(day=day)[:1], output_field=DateField())


def next_inspections(records: Any, day: date) -> list[Inspection]:
    """Return the next inspection of each version in `records` that is in force on `day`, earliest due date first.

    The list is empty for a day before the Act applies.
    """
    if not is_under_act(day):
        return []
    return _by_deadline(_read(records.as_of(day), InspectionDays(day)))


def inspections_of_year(records: QuerySet, day: date) -> list[Inspection]:
    """Return the next inspections for all companies that had a contract in the fiscal year up to `day`.

    Companies that left during the year are included. The list is empty for a day before the Act applies.
    """
    if not is_under_act(day):
        return []
    year_begins = fiscal_year.first_day(fiscal_year.of(day))
    begun = Q(valid_from__lte=day, is_superseded=False)
    later = OutsourcingVersion.objects.filter(
        begun, outsourcing=OuterRef("outsourcing"), valid_from__gt=OuterRef("valid_from")
    )
    days = InspectionDays(day)
    found = _read(records.filter(begun, ~Exists(later)).exclude(valid_to__lte=year_begins), days)
    replaced = defaultdict(list)
    for periods in days.periods.values():
        for period in periods:
            last_day = period.latest.last_day
            if last_day and year_begins <= last_day < day and period is not period_on(periods, day):
                replaced[last_day].append(period.latest.pk)
    for last_day, keys in replaced.items():
        found += _read(records.filter(pk__in=keys), InspectionDays(day, company_day=last_day))
    return _by_deadline(found)


def _by_deadline(inspections: list[Inspection]) -> list[Inspection]:
    return sorted(inspections, key=lambda inspection: (inspection.due_on, inspection.record))


def _read(records: QuerySet, days: InspectionDays) -> list[Inspection]:
    activity = ActivityVersion.objects.as_of(days.day).filter(activity=OuterRef("activity"))
    rows = records.values(
        *("pk", "outsourcing", "valid_to", "subject", "activity_name", "partner_name"),
        owner_name=full_name_of(holder_on(days.day)),
        owner_id=OWNER,
        activity_owner=Subquery(activity.order_by().values("department")[:1]),
        last_on=days.last_on(),
        due_on=days.due_on(),
        company_until=days.company_until(),
    )
    return [_inspection(row, days.day) for row in rows.order_by()]


def overdue_inspections(records: Any, day: date) -> list[Inspection]:
    """Return the inspections of `records` that were due before `day` and are not done."""
    return [one for one in next_inspections(records, day) if one.due_on < day]


def _inspection(row: Mapping[str, Any], day: date) -> Inspection:
    title = row["subject"] or row["activity_name"]
    facts = (
        "partner_name",
        "owner_name",
        "last_on",
        "due_on",
        "owner_id",
        "activity_owner",
        "company_until",
        "outsourcing",
    )
    inspection = Inspection(row["pk"], title, *(row[name] for name in facts))
    if row["valid_to"] and row["valid_to"] <= day:
        return replace(inspection, is_over=True)
    return inspection
