"""Finds the other sheet of a pair. The pair rests while its two have different departments or partners."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date, timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet, Value
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.organization import features
from nerima_core.organization.models.departments import successors_on
from registry.filing.timeline import version_on
from registry.records.models import Linkage, LinkageVersion, OutsourcingVersion, RecordVersion
from registry.records.partners.names import partner_key
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, RecordKind, kind_of

PairSheet = OutsourcingVersion | LinkageVersion


def _have_one_owner(one: PairSheet, other: PairSheet, day: date) -> bool:
    """Whoever may act on one may act on the other. After a split that takes more than a successor in common."""
    if one.owner == other.owner:
        return True
    day = max(day, timezone.localdate())
    successors = successors_on(one.owner, day)
    return bool(successors) and successors == successors_on(other.owner, day)


def have_one_partner(one: PairSheet, other: PairSheet) -> bool:
    if one.partner_id and other.partner_id:
        return one.partner_id == other.partner_id
    return partner_key(one.partner_name) == partner_key(other.partner_name)


def are_of_one_service(contract: OutsourcingVersion, linkage: LinkageVersion) -> bool:
    if contract.activity_id and linkage.activity_id:
        has_one_activity = contract.activity_id == linkage.activity_id
    else:
        has_one_activity = contract.activity_name == linkage.activity_name
    return has_one_activity and have_one_partner(contract, linkage)


def go_together(one: PairSheet, other: PairSheet, day: date) -> bool:
    """Return whether two versions of a pair still describe one service. A 未定 partner is the other's."""
    has_one_partner = one.partner_is_open or other.partner_is_open or have_one_partner(one, other)
    return has_one_partner and _have_one_owner(one, other, day) and features.is_on(kind_of(other).code)


def last_day_of(sheet: RecordVersion) -> date | None:
    """Return the last day that the sheet itself names."""
    end = kind_of(sheet).period(sheet)[1]
    return end - timedelta(days=1) if end else None


def other_versions(record: RecordVersion) -> QuerySet:
    """Return all versions of the record that is paired with this one."""
    rows: QuerySet
    if isinstance(record, OutsourcingVersion):
        rows = LinkageVersion.objects.filter(linkage__contract=record.outsourcing_id)
    elif isinstance(record, LinkageVersion):
        rows = OutsourcingVersion.objects.filter(outsourcing__paired_linkage=record.linkage_id)
    else:
        return LinkageVersion.objects.none()
    return rows.select_related("proposal__department", "transferred_to")


def paired_sheet(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the other record's last version that has begun by `day`, or else its first."""
    if not isinstance(record, PairSheet):
        return None
    line = list(other_versions(record).filter(valid_from__isnull=False, is_superseded=False).order_by("valid_from"))
    if not line:
        return None
    other: PairSheet = version_on(line, day)
    return other if go_together(record, other, day) else None


def sheet_beside(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the other sheet as of the record's own day that is nearest to `day`."""
    day = max(day, record.valid_from or day)
    return paired_sheet(record, min(day, record.last_day or day))


def lasting_beyond(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the other sheet, unless its record is over after `day`."""
    lasting = other_versions(record).filter(Q(valid_to=None) | Q(valid_to__gt=day + timedelta(days=1)))
    return paired_sheet(record, day) if lasting.filter(valid_from__isnull=False, is_superseded=False).exists() else None


@contextmanager
def refusal_of_pair(other: RecordVersion) -> Iterator[None]:
    """Say that a refusal is about the other sheet, and how to go on without it."""
    try:
        yield
    except DomainError as refusal:
        way_out = "別に手続する場合は、併せて行う選択を外してください。"
        raise DomainError(f"{kind_of(other).label}は、併せて手続できません。{refusal}{way_out}") from refusal


def tabs_of(record: RecordVersion, day: date) -> list[tuple[str, RecordVersion]]:
    """Return both sheets with their labels, the contract first."""
    other = sheet_beside(record, day)
    if other is None:
        return []
    sheets = [record, other] if isinstance(other, LinkageVersion) else [other, record]
    return [(kind_of(sheet).label, sheet) for sheet in sheets]


def is_paired(kind: RecordKind) -> Exists | Value:
    """Return the condition that a version's record has a pair, which spares the page of any other a query."""
    if kind is OUTSOURCING:
        return Exists(Linkage.objects.filter(contract=OuterRef("outsourcing")))
    if kind is LINKAGE:
        return Exists(Linkage.objects.filter(pk=OuterRef("linkage")).exclude(contract=None))
    return Value(False)


def paired_among(record: RecordVersion, records: Iterable[RecordVersion]) -> PairSheet | None:
    """Return the other sheet where it is one of `records`."""
    others = [other for other in records if isinstance(other, PairSheet) and type(other) is not type(record)]
    paired = set(other_versions(record).filter(proposal=record.proposal_id)) if others else set()
    return next((other for other in others if other in paired), None)
