"""Finds the other sheet of a paired contract and linkage.

A pair is inactive while its two records have different departments or partners.
"""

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
    """Return whether both sheets belong to the same department, or to departments with exactly the same successors.

    Then whoever may act on one may act on the other. After a split, one successor in common is not enough for that.
    """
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


def is_active_pair(one: PairSheet, other: PairSheet, day: date) -> bool:
    """Return whether a paired contract and computer link (電算結合) still have the same outside party and department.

    An undecided (未定) party matches any, and departments with the same successors count as one. The feature for the
    kind of `other` must also be switched on.
    """
    has_one_partner = one.partner_is_open or other.partner_is_open or have_one_partner(one, other)
    return has_one_partner and _have_one_owner(one, other, day) and features.is_on(kind_of(other).code)


def last_day_of(sheet: RecordVersion) -> date | None:
    """Return the last day written on the sheet, or None if it is open-ended."""
    end = kind_of(sheet).period(sheet)[1]
    return end - timedelta(days=1) if end else None


def paired_versions(record: RecordVersion) -> QuerySet:
    """Return all versions of the computer link (電算結合) that is paired with a contract, or the reverse."""
    rows: QuerySet
    if isinstance(record, OutsourcingVersion):
        rows = LinkageVersion.objects.filter(linkage__contract=record.outsourcing_id)
    elif isinstance(record, LinkageVersion):
        rows = OutsourcingVersion.objects.filter(outsourcing__paired_linkage=record.linkage_id)
    else:
        return LinkageVersion.objects.none()
    return rows.select_related("proposal__department", "transferred_to")


def paired_sheet(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the computer link (電算結合) that is paired with a contract for the same service, or the reverse.

    The result is the last of its accepted, non-superseded versions that has begun by `day`, or else the first. Returns
    None if there is no such version, or if `is_active_pair` is false for it.
    """
    if not isinstance(record, PairSheet):
        return None
    line = list(paired_versions(record).filter(valid_from__isnull=False, is_superseded=False).order_by("valid_from"))
    if not line:
        return None
    other: PairSheet = version_on(line, day)
    return other if is_active_pair(record, other, day) else None


def nearest_paired_sheet(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the computer link (電算結合) that is paired with a contract, or the reverse, as of `day`; or None.

    `day` is first clamped to the period in which `record` is valid.
    """
    day = max(day, record.valid_from or day)
    return paired_sheet(record, min(day, record.last_day or day))


def paired_sheet_lasting_beyond(record: RecordVersion, day: date) -> PairSheet | None:
    """Return the computer link (電算結合) that is paired with a contract, or the reverse, as of `day`.

    Return None unless it continues after `day`.
    """
    lasting = paired_versions(record).filter(Q(valid_to=None) | Q(valid_to__gt=day + timedelta(days=1)))
    return paired_sheet(record, day) if lasting.filter(valid_from__isnull=False, is_superseded=False).exists() else None


@contextmanager
def paired_sheet_errors(other: RecordVersion) -> Iterator[None]:
    """Re-raise a DomainError from the block as an error about `other`, the same service's contract or computer link.

    The message says how to go on without that record.
    """
    try:
        yield
    except DomainError as refusal:
        way_out = "別に手続する場合は、併せて行う選択を外してください。"
        raise DomainError(f"{kind_of(other).label}は、併せて手続できません。{refusal}{way_out}") from refusal


def tabs_of(record: RecordVersion, day: date) -> list[tuple[str, RecordVersion]]:
    """Return (label, version) for the contract and the computer link (電算結合) of the record's service, in that order.

    Return [] if the record is not one of such a pair, or if `is_active_pair` is false for it.
    """
    other = nearest_paired_sheet(record, day)
    if other is None:
        return []
    sheets = [record, other] if isinstance(other, LinkageVersion) else [other, record]
    return [(kind_of(sheet).label, sheet) for sheet in sheets]


def is_paired(kind: RecordKind) -> Exists | Value:
    """Return an annotation for whether a contract has a paired computer link (電算結合), or the reverse.

    It saves a query on the page of an unpaired record.
    """
    if kind is OUTSOURCING:
        return Exists(Linkage.objects.filter(contract=OuterRef("outsourcing")))
    if kind is LINKAGE:
        return Exists(Linkage.objects.filter(pk=OuterRef("linkage")).exclude(contract=None))
    return Value(False)


def paired_among(record: RecordVersion, records: Iterable[RecordVersion]) -> PairSheet | None:
    """Return the computer link (電算結合) in `records` that is paired with the contract `record`, or the reverse.

    Both must be in the same proposal. Return None if there is none.
    """
    others = [other for other in records if isinstance(other, PairSheet) and type(other) is not type(record)]
    paired = set(paired_versions(record).filter(proposal=record.proposal_id)) if others else set()
    return next((other for other in others if other in paired), None)
