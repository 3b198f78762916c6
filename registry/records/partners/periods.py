"""Derives from a record's versions the period during which each partner held the record."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby, pairwise
from typing import cast

from django.db.models import Count, Exists, OuterRef, QuerySet
from django.utils import timezone

from nerima_core.common.wareki import format_date
from registry.records.models import OutsourcingVersion
from registry.records.partners.names import is_same_name
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, RecordKind, kind_of

PARTNER_KINDS = (OUTSOURCING, LINKAGE, PROVISION)
Sheet = OutsourcingVersion  # or another kind with a partner, whose columns have the same names
# The home page caches its tasks until a column that they read changes, so contract periods load few columns.
_COLUMNS = (
    "outsourcing", "replaces", "valid_from", "valid_to", "is_superseded", "activity_name", "partner", "partner_turn",
    "period_from", "period_to", "continues_from", "continuing_clause",
    "partner_name", "partner_address", "subcontracts", "contract_number", "clauses_signed_on",
)  # fmt: skip


@dataclass(eq=False)
class CompanyPeriod:
    """The period during which one company was the other party to a record, such as an outsourcing's contractor.

    `versions` are the record's successive versions in force in that period. `group_into_periods` fills `keys` with
    their primary keys and those of the company's drafts and superseded versions.
    """

    versions: list[OutsourcingVersion]
    keys: set[int]

    @property
    def latest(self) -> OutsourcingVersion:
        return self.versions[-1]

    @property
    def name(self) -> str:
        return self.latest.partner_name

    @property
    def first_day(self) -> date:
        return first_day_of(self.versions[0])

    @property
    def days(self) -> str:
        until = f"{format_date(self.latest.last_day)}まで" if self.latest.last_day else ""
        return f"{format_date(self.first_day)}から{until}"

    @property
    def label(self) -> str:
        return f"{self.name}（{self.days}）"

    def version_on(self, day: date) -> OutsourcingVersion:
        begun = [version for version in self.versions if first_day_of(version) <= day]
        return begun[-1] if begun else self.versions[0]


def sheets_of(kind: RecordKind) -> QuerySet:
    """Return a QuerySet of all record versions of `kind`, which is one of `PARTNER_KINDS`."""
    rows: QuerySet = kind.model.objects.all()
    return rows


def is_same_partner(one: Sheet, other: Sheet) -> bool:
    """Return whether two versions of the same record have the same partner."""
    return one.partner_turn == other.partner_turn or is_same_name(one.partner_name, other.partner_name)


def handover_of(sheet: Sheet) -> Sheet | None:
    """Return the record's first version with the same company as `sheet`, if it took over from another; else None."""
    if not sheet.partner_turn:
        return None
    kind = kind_of(sheet)
    day = sheet.valid_from or sheet.ends_on or kind.period(sheet)[0] or date.max
    versions = sheets_of(kind).filter(**{kind.identity: sheet.serializable_value(kind.identity)})
    first = cast(Sheet, sheet.replaces) if sheet.is_end else sheet
    for earlier in versions.filter(valid_from__lt=day, is_superseded=False).order_by("-valid_from"):
        if not is_same_partner(earlier, first):
            return first
        first = earlier
    return None


def last_version_with_company(record: OutsourcingVersion) -> OutsourcingVersion:
    """Return the contract's last version with the same company as `record`.

    If that company never took the contract over, return the contract's last version.
    """
    if record.valid_to is None:
        return record
    if period := period_containing(periods_of(record.outsourcing_id), record.pk):
        return period.latest
    versions = OutsourcingVersion.objects.filter(outsourcing=record.outsourcing_id, is_superseded=False)
    return versions.exclude(valid_from=None).order_by("valid_from").last() or record


def last_of_former_company(record: OutsourcingVersion) -> OutsourcingVersion | None:
    """Return the previous company's last version if `record` hands the contract to a new company, otherwise None."""
    replaced = cast(OutsourcingVersion | None, record.replaces)
    if replaced is None or (replaced.partner_name == record.partner_name and not replaced.is_superseded):
        return None
    periods = pairwise(periods_of(record.outsourcing_id))
    return next((former.latest for former, period in periods if period.versions[0] == record), None)


def has_other_names() -> Exists:
    """Return a query condition: the version's contract has an accepted version with a different partner name."""
    accepted = OutsourcingVersion.objects.filter(outsourcing=OuterRef("outsourcing"), valid_from__isnull=False)
    return Exists(accepted.exclude(partner_name=OuterRef("partner_name")))


def company_periods(contracts: Iterable[int | None] | None = None) -> dict[int, list[CompanyPeriod]]:
    """Return a dict from outsourcing contract pk to the periods of its successive contractors, oldest first.

    Contracts with no accepted version, or with one partner name in all versions, are left out. `contracts=None` means
    all contracts.
    """
    # Count the names instead of using `has_other_names`, which would compare each year's version of a contract with
    # every other year's.
    counted = OutsourcingVersion.objects.order_by().values("outsourcing")
    counted = counted.annotate(names=Count("partner_name", distinct=True), accepted=Count("valid_from"))
    renamed = counted.filter(names__gt=1, accepted__gt=0)
    if contracts is not None:
        renamed = renamed.filter(outsourcing__in={key for key in contracts if key})
    rows = sheets_of(OUTSOURCING).filter(outsourcing__in=renamed.values("outsourcing")).only(*_COLUMNS)
    by_record = defaultdict(list)
    for version in rows.order_by("valid_from", "pk"):
        by_record[version.outsourcing_id].append(version)
    return {key: group_into_periods(versions) for key, versions in by_record.items()}


def periods_of(contract: int | None) -> list[CompanyPeriod]:
    return company_periods([contract]).get(contract or 0, [])


def period_containing(periods: Sequence[CompanyPeriod], version: int | None) -> CompanyPeriod | None:
    """Return the company period that contains the version with this pk.

    Return None if the version's company never took the contract over, or if `periods` is empty.
    """
    return next((period for period in periods if version in period.keys), None)


def period_on(periods: Sequence[CompanyPeriod], day: date) -> CompanyPeriod | None:
    """Return the last contractor's period that has begun by `day`, or else the first; None if there are none."""
    begun = [period for period in periods if period.first_day <= day]
    return begun[-1] if begun else next(iter(periods), None)


def period_of_fact(periods: Sequence[CompanyPeriod], version: int | None, day: date) -> CompanyPeriod | None:
    """Return the contractor's period that a supervision entry belongs to: by its contract `version`, else by `day`."""
    return period_containing(periods, version) if version else period_on(periods, day)


def group_into_periods(versions: Sequence[Sheet]) -> list[CompanyPeriod]:
    """Group the versions of one record, ordered by first day, into one period per successive company.

    A company that wins its contract twice in a row keeps its period. The versions of a company that never took over are
    left out.
    """
    line = [version for version in versions if version.valid_from and not version.is_superseded]
    periods: list[CompanyPeriod] = []
    for _, group in groupby(line, lambda version: version.partner_turn):
        run = list(group)
        named = next((version for version in run if not version.partner_is_open), run[0])
        if not periods or not is_same_partner(periods[-1].latest, named):
            periods.append(CompanyPeriod([], set()))
        periods[-1].versions += run
        periods[-1].keys.update(version.pk for version in run)
    for version in versions:
        if version not in line and (period := _nearest_period(version, periods)):
            period.keys.add(version.pk)
    return periods


def _nearest_period(version: Sheet, periods: Sequence[CompanyPeriod]) -> CompanyPeriod | None:
    day = first_day_of(version)
    if version.partner_is_open and version.is_superseded:
        return period_on(periods, day)
    return period_on([period for period in periods if is_same_partner(period.version_on(day), version)], day)


def first_day_of(version: Sheet) -> date:
    return version.valid_from or kind_of(version).period(version)[0] or timezone.localdate()
