"""The upgrade step that links records from releases up to 1.0.0 to the partner register.

Those releases identified companies by name only.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import batched, count

from django.db import transaction
from django.utils import timezone

from nerima_core.history.bulk import BATCH, create_all_as, save_all_as
from nerima_core.history.write_context import SYSTEM
from registry.records.models import Partner
from registry.records.partners.names import (
    PartnerIndex,
    bare_name,
    is_same_name,
    is_similar_name,
    is_single_organization,
    partner_key,
)
from registry.records.partners.periods import PARTNER_KINDS, Sheet, first_day_of, sheets_of
from registry.records.sheets.kinds import RecordKind
from registry.records.states import SETTLED, WAITING

_ACTION = "create_partner"
_REASON = "システムの更新に伴う、相手方の台帳への関連付け"


@transaction.atomic
def link_stored_partners() -> None:
    """Fill in `partner_turn` and `partner` on records from earlier releases, creating partners as needed.

    Printed values do not change. Records whose versions all have a `partner_turn` are skipped.
    """
    kinds = [kind for kind in PARTNER_KINDS if sheets_of(kind).filter(partner_turn=None).exists()]
    if not kinds:
        return
    stored = PartnerIndex()
    book = PartnerIndex()  # Receives the new partners, which must not affect how versions are grouped into periods.
    for kind in kinds:
        for versions in _waiting_records(kind):
            by_record = defaultdict(list)
            for version in versions:
                by_record[version.serializable_value(kind.identity)].append(version)
            companies = [company for own in by_record.values() for company in _set_turns(own, stored)]
            # Link companies with several names first, so that other records find them by any of those names.
            companies.sort(key=lambda company: -len({sheet.partner_name for sheet in company}))
            rows = [_link(company, book) for company in companies]
            unsaved = {row.token: row for row in filter(None, rows) if row.pk is None}
            create_all_as(list(unsaved.values()), SYSTEM, action=_ACTION, reason=_REASON)
            save_all_as(versions, SYSTEM, action=_ACTION, reason=_REASON)


def _waiting_records(kind: RecordKind) -> Iterator[list[Sheet]]:
    waiting = sheets_of(kind).filter(partner_turn=None).order_by(kind.identity + "_id")
    for keys in batched(list(waiting.values_list(kind.identity, flat=True).distinct()), BATCH):
        yield list(sheets_of(kind).filter(**{f"{kind.identity}__in": keys}).order_by("valid_from", "pk"))


def _set_turns(versions: Sequence[Sheet], book: PartnerIndex) -> list[list[Sheet]]:
    """Number the successive partner companies of one record, and return its versions grouped by company.

    Versions that name the same company get the same `partner_turn`. Nothing is saved.
    """
    names = _LegacyNameMatcher(versions, book)
    line = [version for version in versions if version.valid_from and not version.is_superseded]
    turns = count()
    for position, version in enumerate(line):
        named = next((later for later in line[position:] if not later.partner_is_open), version)
        goes_on = position and names.continues(line[position - 1], named)
        version.partner_turn = line[position - 1].partner_turn if goes_on else next(turns)
    placed = {version.pk: version for version in line}
    for version in sorted(set(versions) - set(line), key=lambda version: version.pk):
        # An undecided (未定) version that was filed later must not match the company that it replaced.
        others = [other for other in line if not (other.partner_is_open and version.pk < other.pk)]
        others.sort(key=lambda other: abs(first_day_of(other) - first_day_of(version)))
        if version.replaces_id in placed and not version.is_superseded:
            others.insert(0, placed[version.replaces_id])
        same = next((other for other in others if names.continues(other, version)), None)
        version.partner_turn = same.partner_turn if same else next(turns)
        placed[version.pk] = version
    companies = defaultdict(list)
    for version in placed.values():
        companies[version.partner_turn].append(version)
    return list(companies.values())


def _link(versions: Sequence[Sheet], book: PartnerIndex) -> Partner | None:
    """Link the record versions that name one company to a single Partner row, new if necessary, and return it.

    Return None if no accepted version names a partner, or if an unregistered name is not a single organization's. A
    version that names a company that has since merged keeps that company's own Partner.
    """
    named = [version for version in versions if version.partner_name.strip() and not version.partner_is_open]
    accepted = [version for version in named if version.status in (*WAITING, *SETTLED)]
    accepted.sort(key=lambda version: (first_day_of(version), version.pk), reverse=True)
    if not accepted:
        return None
    rows = (book.by_pk.get(version.partner_id or 0) or book.find(version.partner_name) for version in accepted)
    row = next(filter(None, rows), None)
    if row is None and is_single_organization(accepted[0].partner_name):
        row = book.add(accepted[0].partner_name.strip())
        row.address = accepted[0].partner_address
    if row is None:
        return None
    for version in named:
        own = book.by_pk.get(version.partner_id or 0) or book.find(version.partner_name)
        version.partner = own if own and own.successor_id else row
        if version in accepted:
            book.alias(version.partner_name, row)
    return row


class _LegacyNameMatcher:
    """Decides whether two versions of one record name the same company, by the rules of release 1.0.0."""

    def __init__(self, versions: Sequence[Sheet], book: PartnerIndex) -> None:
        self._versions = {version.pk: version for version in versions}
        self._stored = book

    def continues(self, earlier: Sheet, later: Sheet) -> bool:
        if earlier.partner_is_open or is_same_name(earlier.partner_name, later.partner_name):
            return True
        if earlier.partner_id and earlier.partner_id == later.partner_id:
            return True
        day = later.valid_from or max(first_day_of(later), timezone.localdate())
        earlier_keys = self._keys(earlier, day)
        later_keys = self._keys(later, day)
        # A name without its legal form is the same name, while 株式会社見本 and 見本株式会社 may be two companies.
        return bool(
            earlier_keys & later_keys
            or earlier_keys & set(map(bare_name, later_keys))
            or later_keys & set(map(bare_name, earlier_keys))
        )

    def _keys(self, version: Sheet, day: date) -> set[str]:
        keys = {self._key(name, day) for name in (version.partner_name, *_corrected_names(version))}
        replaced = self._versions.get(version.replaces_id or 0)
        is_said_to_be_same = version.answers.get("company") == ["same"] and not version.partner_is_open
        if replaced and (is_said_to_be_same or self._key(replaced.partner_name, day) in keys):
            keys |= self._keys(replaced, day)
        return keys

    def _key(self, name: str, day: date) -> str:
        partner = self._stored.find(name)
        while partner and partner.successor_id and partner.succeeded_on and partner.succeeded_on <= day:
            partner = self._stored.by_pk[partner.successor_id]
        return partner_key(partner.name if partner else name)


def _corrected_names(version: Sheet) -> list[str]:
    """Return the partner names that a record's version had before corrections (正誤), if they meant the same company.

    Releases up to 0.7.0 did not store whether they did, so similar names count as the same company.
    """
    written = version.history.filter(valid_from__isnull=False).order_by().values_list("partner_name", flat=True)
    alike = {name: is_similar_name(name, version.partner_name) for name in written}
    return [name for name, is_same in (alike | getattr(version, "corrected_names", {})).items() if is_same]
