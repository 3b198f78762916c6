"""Finds every record that names a company: under any of its names, as the partner or as one behind the partner.

A record links to its partner, but stores only the name of a subcontractor (再委託先) or an onward partner (経由,
最終提供先). Spellings can be compared only in Python, so an index of all names is kept until they change.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from django.db.models import Case, Exists, OuterRef, QuerySet, TextChoices, Value, When
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.unions import Union
from registry.records.models import OutsourcingVersion, Partner, RecordVersion
from registry.records.partners.names import partner_key
from registry.records.partners.periods import PARTNER_KINDS
from registry.records.register.current_names import names_of, related_partners
from registry.records.register.flows import visible
from registry.records.register.responsible_departments import holder_on
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, RecordKind

# The part of `exposure` with the ended contracts whose data has not been certified as returned or destroyed.
UNCERTIFIED = "uncertified"
EXPOSURE_KINDS = {**{kind.code: kind for kind in PARTNER_KINDS}, UNCERTIFIED: OUTSOURCING}


class PartnerRole(TextChoices):
    """The role of a company in a record. The codes of the onward partners are those that their rows store."""

    CONTRACTOR = "contractor", "委託先"
    SUBCONTRACTOR = "subcontractor", "再委託先"
    LINKED = "linked", "結合先"
    VIA = "via", "経由"
    RECIPIENT = "recipient", "提供先"
    FINAL = "final", "最終提供先"


DIRECT_ROLES = {
    OUTSOURCING.code: PartnerRole.CONTRACTOR,
    LINKAGE.code: PartnerRole.LINKED,
    PROVISION.code: PartnerRole.RECIPIENT,
}


class Mention(NamedTuple):
    """One name in an accepted version of a record. `record` is the key of what the version is a version of."""

    kind: str
    pk: int
    record: int
    valid_from: date
    valid_to: date | None
    role: str
    name: str

    @property
    def is_direct(self) -> bool:
        return self.role == DIRECT_ROLES[self.kind]


@dataclass(frozen=True)
class Company:
    """A company with those that it merged with. `partners` are their keys in the register of partners, if any.

    `mentions` are the places where accepted versions name any of them.
    """

    partners: frozenset[int]
    mentions: Sequence[Mention]

    def contracts(self, role: PartnerRole) -> set[int]:
        """Return the keys of the outsourcings in which the company has or had `role`."""
        return {
            mention.record for mention in self.mentions if mention.kind == OUTSOURCING.code and mention.role == role
        }


def company_of(partner: Partner | str) -> Company:
    """Return the company of a registered partner, or of a name that the register does not have."""
    related = related_partners(partner) if isinstance(partner, Partner) else []
    index = _INDEX.get(None, _read_index)
    linked = [mention for member in related for mention in index.get(member.pk, ())]
    names = [name for member in related for name in names_of(member)] or [str(partner)]
    # A record that the office linked may print a spelling that the register does not have.
    printed = [mention.name for mention in linked if not mention.name.startswith("未定")]
    keys = set(map(partner_key, [*names, *printed]))
    mentions = {*linked, *(mention for key in keys for mention in index.get(key, ()))}
    return Company(frozenset(member.pk for member in related), list(mentions))


def company_url(company: Partner | str) -> str:
    """Return the URL of a company's page, or "" for a name that no URL can carry."""
    if isinstance(company, Partner):
        return company.get_absolute_url()
    name = " ".join(company.split())
    # A browser resolves "." and ".." between slashes, and would open another page.
    if not name.strip(".") or not {".", ".."}.isdisjoint(name.split("/")):
        return ""
    return reverse("view_partner_name", args=[name])


def partner_url(record: RecordVersion) -> str:
    """Return the URL of the page of the record's partner, or "" if the record names none."""
    if key := getattr(record, "partner_id", None):
        return reverse("view_partner", args=[key])
    return "" if getattr(record, "partner_is_open", True) else company_url(record.serializable_value("partner_name"))


def exposure(company: Company, user: User, day: date) -> Union:
    """Return the records by which the company holds the ward's data on `day`, each with its `role`.

    These are the records in force, and the ended contracts without a certificate of return or destruction. The
    annotation `place` orders them by role, with the ended ones last.
    """
    latest: dict[tuple[str, int], Mention] = {}
    for mention in sorted(company.mentions, key=lambda mention: (mention.valid_from, mention.is_direct, mention.role)):
        if mention.valid_from <= day:
            latest[mention.kind, mention.record] = mention
    found = defaultdict(list)
    for mention in latest.values():
        if day < (mention.valid_to or date.max):
            found[mention.kind].append(mention)
        elif mention.kind == OUTSOURCING.code:
            found[UNCERTIFIED].append(mention)
    parts = {part: _with_roles(part, user, found[part]) for part in EXPOSURE_KINDS}
    if found[UNCERTIFIED]:
        parts[UNCERTIFIED] = parts[UNCERTIFIED].filter(~_is_certified(day))
    # An empty part would only cost time, but a union needs one.
    return Union({part: rows for part, rows in parts.items() if found[part] or part == OUTSOURCING.code})


def holders(records: Union, day: date) -> set[int]:
    """Return the keys of the departments that have the records on `day`."""
    first, *rest = (rows.order_by().values_list(holder_on(day)) for rows in records.parts.values())
    return {key for (key,) in first.union(*rest).order_by()}


def may_read_contact(user: User, partner: Partner) -> bool:
    """Return whether the user may see the partner's contact for incidents: the office and the partner's departments."""
    if rules.may(user, "rename_partner"):
        return True
    own = {charge.department_id for charge in rules.charges(user, "edit_partner")}
    today = timezone.localdate()
    return bool(own) and not own.isdisjoint(holders(exposure(company_of(partner), user, today), today))


def _with_roles(part: str, user: User, mentions: Sequence[Mention]) -> QuerySet:
    kind = EXPOSURE_KINDS[part]
    if not mentions:
        return kind.model.objects.none().annotate(role=Value(""), place=Value(0))
    behind = defaultdict(list)
    for mention in mentions:
        if not mention.is_direct:
            behind[mention.role].append(mention.pk)

    def by_role(value: Callable[[str], object]) -> Case:
        roles = (When(pk__in=keys, then=Value(value(role))) for role, keys in behind.items())
        return Case(*roles, default=Value(value(DIRECT_ROLES[kind.code].value)))

    first_place = len(PartnerRole) if part == UNCERTIFIED else 0
    place = by_role(lambda role: first_place + PartnerRole.values.index(role))
    records = visible(kind, user).filter(pk__in=[mention.pk for mention in mentions])
    return records.annotate(role=by_role(str), place=place)


def _is_certified(day: date) -> Exists:
    """Return whether the version's contractor had given its certificate by `day`.

    It is entered on the contractor's last version, which is a later one if a subcontractor left before the end.
    """
    later = OutsourcingVersion.objects.filter(
        outsourcing=OuterRef("outsourcing"),
        partner_turn=OuterRef("partner_turn"),
        valid_from__gte=OuterRef("valid_from"),
        return_certificate_on__start__lte=day.isoformat(),
    )
    return Exists(later.exclude(return_certificate_on__start=""))


_INDEX: ResultCache[Mapping[int | str, list[Mention]]] = ResultCache(room=1)


def _read_index() -> Mapping[int | str, list[Mention]]:
    """Return all mentions by the `partner_key` of their name, and those of a linked partner by its primary key too."""
    index: dict[int | str, list[Mention]] = defaultdict(list)
    for kind in PARTNER_KINDS:
        for partner, mention in _mentions(kind):
            names = {mention.name, *mention.name.split("、")}  # one cell may list several companies
            for key in filter(None, {partner, *map(partner_key, names)}):
                index[key].append(mention)
    return dict(index)


def _mentions(kind: RecordKind) -> Iterator[tuple[int | None, Mention]]:
    accepted = kind.model.objects.filter(valid_from__isnull=False, is_superseded=False).order_by()
    version = ("pk", kind.identity, "valid_from", "valid_to")
    for *values, partner, name in accepted.values_list(*version, "partner", "partner_name"):
        yield partner, Mention(kind.code, *values, DIRECT_ROLES[kind.code].value, name)  # type: ignore[call-arg]
    for field in behind_fields(kind):
        for *values, rows in accepted.exclude(**{field: []}).values_list(*version, field):
            for row in rows:
                yield None, Mention(kind.code, *values, role_of(row).value, row["name"])  # type: ignore[call-arg]


def behind_fields(kind: RecordKind) -> list[str]:
    """Return the names of the kind's fields that list those behind the partner."""
    return [name for name in ("subcontracts", "onward_partners") if hasattr(kind.model, name)]


def role_of(row: Mapping[str, str]) -> PartnerRole:
    """Return the role of one row of the `behind_fields`."""
    return PartnerRole(row.get("role") or PartnerRole.SUBCONTRACTOR)
