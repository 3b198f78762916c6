"""The period of each company on a contract, derived from the contract's versions.

Another name starts a new period, unless it is known to mean the same company: by its spelling, by the register of
partners, or by the answer of whoever changed it. A 未定 company is the one that is named next.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from difflib import SequenceMatcher
from functools import cached_property
from itertools import pairwise
from typing import cast

from django.db.models import Count, Exists, OuterRef
from django.utils import timezone

from nerima_core.common.wareki import format_date
from registry.records.contracts.partner_names import PartnerBook, bare_name, partner_key
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.sheets.kinds import OUTSOURCING

QUESTION = "company"  # in fixtures/interview.toml
SAME = "same"
ANOTHER = "another"
_SIMILARITY = 0.8
# The home keeps its tasks until a column that they read changes, so the periods read few.
_COLUMNS = (
    "outsourcing", "replaces", "valid_from", "valid_to", "is_superseded", "answers", "corrected_names", "activity_name",
    "period_from", "period_to", "continues_from", "continuing_clause",
    "partner", "partner_name", "partner_address", "subcontracts", "contract_number", "clauses_signed_on",
)  # fmt: skip


@dataclass(eq=False)
class CompanyPeriod:
    """`versions` are in force one after the other. `keys` also has the company's drafts and superseded versions."""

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
        return _first_day(self.versions[0])

    @property
    def label(self) -> str:
        until = f"{format_date(self.latest.last_day)}まで" if self.latest.last_day else ""
        return f"{self.name}（{format_date(self.first_day)}から{until}）"

    def version_on(self, day: date) -> OutsourcingVersion:
        begun = [version for version in self.versions if _first_day(version) <= day]
        return begun[-1] if begun else self.versions[0]


class Companies:
    """Compares the companies of versions. It reads the partners and the trail only once two names differ."""

    def __init__(self, versions: Iterable[OutsourcingVersion]) -> None:
        self._versions = {version.pk: version for version in versions}

    def continues(self, earlier: OutsourcingVersion, later: OutsourcingVersion) -> bool:
        """Return whether `later` names the company of `earlier`."""
        if earlier.partner_is_open or partner_key(earlier.partner_name) == partner_key(later.partner_name):
            return True
        if earlier.partner_id and earlier.partner_id == later.partner_id:
            return True
        day = _first_day(later) if later.valid_from else max(_first_day(later), timezone.localdate())
        earlier_keys = self._keys(earlier, day)
        later_keys = self._keys(later, day)
        # A name without its legal form is the same name, while 株式会社見本 and 見本株式会社 may be two companies.
        return bool(
            earlier_keys & later_keys
            or earlier_keys & set(map(bare_name, later_keys))
            or later_keys & set(map(bare_name, earlier_keys))
        )

    def former_names(self, version: OutsourcingVersion) -> dict[str, bool]:
        """Return the names that a version has had, each with whether it meant the present company."""
        # Up to release 0.7.0 a correction stored no answer.
        unanswered = {name: _is_respelling(name, version.partner_name) for name in self._written_names[version.pk]}
        return {**unanswered, **version.corrected_names}

    def _keys(self, version: OutsourcingVersion, day: date) -> set[str]:
        names = [name for name, is_same in self.former_names(version).items() if is_same]
        keys = {self._key(name, day) for name in (version.partner_name, *names)}
        replaced = self._versions.get(version.replaces_id or 0)
        if replaced and (is_said_to_be_same(version) or self._key(replaced.partner_name, day) in keys):
            keys |= self._keys(replaced, day)
        return keys

    def _key(self, name: str, day: date) -> str:
        partner = self._partners.find(name)
        while partner and partner.successor_id and partner.succeeded_on and partner.succeeded_on <= day:
            partner = self._partners.by_pk[partner.successor_id]
        return partner_key(partner.name if partner else name)

    @cached_property
    def _partners(self) -> PartnerBook:
        return PartnerBook()

    @cached_property
    def _written_names(self) -> dict[int, list[str]]:
        """Return the names that each version has had since its acceptance."""
        trail = OutsourcingVersion.history.filter(id__in=self._versions, valid_from__isnull=False)
        names = defaultdict(list)
        for key, name in trail.order_by().values_list("id", "partner_name").distinct():
            names[key].append(name)
        return names


def is_same_company(earlier: OutsourcingVersion, later: OutsourcingVersion) -> bool:
    return Companies([earlier, later]).continues(earlier, later)


def is_said_to_be_same(version: OutsourcingVersion) -> bool:
    return bool(version.answers.get(QUESTION) == [SAME]) and not version.partner_is_open


def _is_respelling(name: str, corrected: str) -> bool:
    return SequenceMatcher(None, bare_name(name), bare_name(corrected)).ratio() >= _SIMILARITY


def is_similar_name(version: OutsourcingVersion, name: str) -> bool:
    """Return whether `name` looks like a respelling of a name of the company. A likeness can deceive."""
    former = [earlier for earlier, is_same in Companies([version]).former_names(version).items() if is_same]
    return any(_is_respelling(known, name) for known in (version.partner_name, *former))


def is_known_name(version: OutsourcingVersion, name: str) -> bool:
    """Return whether `name` is known to mean the company of `version`."""
    return is_same_company(version, OutsourcingVersion(partner_name=name, valid_from=timezone.localdate()))


def note_corrected_name(corrected: RecordVersion, stored: RecordVersion, same_company: bool | None) -> None:
    """Set on `corrected` whether its earlier names meant the same company. Unanswered, only a known name does."""
    if not (isinstance(stored, OutsourcingVersion) and isinstance(corrected, OutsourcingVersion)):
        return
    if stored.partner_name == corrected.partner_name or stored.partner_is_open:
        return
    if same_company is None:
        same_company = is_known_name(stored, corrected.partner_name)
    names = Companies([stored]).former_names(stored) | {stored.partner_name: True}
    names.pop(corrected.partner_name, None)
    corrected.corrected_names = {name: is_same and same_company for name, is_same in names.items()}
    if is_said_to_be_same(corrected) and not same_company:
        corrected.answers = {**corrected.answers, QUESTION: [ANOTHER]}


def last_of_company(record: OutsourcingVersion) -> OutsourcingVersion:
    """Return the version with which the company of `record` leaves the contract, or still has it."""
    if record.valid_to is None:
        return record
    if period := period_with(periods_of(record.outsourcing_id), record.pk):
        return period.latest
    versions = OutsourcingVersion.objects.filter(outsourcing=record.outsourcing_id, is_superseded=False)
    return versions.exclude(valid_from=None).order_by("valid_from").last() or record


def last_of_former_company(record: OutsourcingVersion) -> OutsourcingVersion | None:
    """Return the last version of the company from which `record` takes the contract over."""
    replaced = cast(OutsourcingVersion | None, record.replaces)
    if replaced is None or (replaced.partner_name == record.partner_name and not replaced.is_superseded):
        return None
    periods = pairwise(periods_of(record.outsourcing_id))
    return next((former.latest for former, period in periods if period.versions[0] == record), None)


def has_other_names() -> Exists:
    """Return the condition that a version's contract has an accepted version with another name."""
    accepted = OutsourcingVersion.objects.filter(outsourcing=OuterRef("outsourcing"), valid_from__isnull=False)
    return Exists(accepted.exclude(partner_name=OuterRef("partner_name")))


def company_periods(contracts: Iterable[int | None] | None = None) -> dict[int, list[CompanyPeriod]]:
    """Return the periods by contract, oldest first. A contract whose versions all bear one name is left out."""
    # `has_other_names` would compare each year's version of a contract with every other year's.
    counted = OutsourcingVersion.objects.order_by().values("outsourcing")
    counted = counted.annotate(names=Count("partner_name", distinct=True), accepted=Count("valid_from"))
    renamed = counted.filter(names__gt=1, accepted__gt=0)
    if contracts is not None:
        renamed = renamed.filter(outsourcing__in={key for key in contracts if key})
    rows = OutsourcingVersion.objects.filter(outsourcing__in=renamed.values("outsourcing"))
    versions = list(rows.only(*_COLUMNS).order_by("valid_from", "pk"))
    by_contract = defaultdict(list)
    for version in versions:
        by_contract[version.outsourcing_id].append(version)
    companies = Companies(versions)
    return {key: _periods(own_versions, companies) for key, own_versions in by_contract.items()}


def periods_of(contract: int | None) -> list[CompanyPeriod]:
    return company_periods([contract]).get(contract or 0, [])


def period_with(periods: Sequence[CompanyPeriod], version: int | None) -> CompanyPeriod | None:
    """Return None for a company that never took the contract over, and where there are no `periods`."""
    return next((period for period in periods if version in period.keys), None)


def period_on(periods: Sequence[CompanyPeriod], day: date) -> CompanyPeriod | None:
    """Return the last period that has begun by `day`, or else the first."""
    begun = [period for period in periods if period.first_day <= day]
    return begun[-1] if begun else next(iter(periods), None)


def period_of_fact(periods: Sequence[CompanyPeriod], version: int | None, day: date) -> CompanyPeriod | None:
    """A fact belongs to the company of the version that it names, and without one to the company of its day."""
    return period_with(periods, version) if version else period_on(periods, day)


def _periods(versions: Sequence[OutsourcingVersion], companies: Companies) -> list[CompanyPeriod]:
    line = [version for version in versions if version.valid_from and not version.is_superseded]
    periods: list[CompanyPeriod] = []
    for position, version in enumerate(line):
        named = next((later for later in line[position:] if not later.partner_is_open), version)
        if not periods or not companies.continues(periods[-1].latest, named):
            periods.append(CompanyPeriod([], set()))
        periods[-1].versions.append(version)
        periods[-1].keys.add(version.pk)
    for version in versions:
        if version not in line and (period := _nearest_period(version, periods, companies)):
            period.keys.add(version.pk)
    return periods


def _nearest_period(
    version: OutsourcingVersion, periods: Sequence[CompanyPeriod], companies: Companies
) -> CompanyPeriod | None:
    day = _first_day(version)
    if version.partner_is_open and version.is_superseded:
        return period_on(periods, day)
    own = []
    for period in periods:
        neighbour = period.version_on(day)
        was_filed_earlier = version.pk < neighbour.pk
        if not (was_filed_earlier and neighbour.partner_is_open) and companies.continues(neighbour, version):
            own.append(period)
    return period_on(own, day)


def _first_day(version: OutsourcingVersion) -> date:
    return version.valid_from or OUTSOURCING.period(version)[0] or timezone.localdate()
