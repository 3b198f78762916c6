"""横展開の照会先: whom an inquiry goes to, each once and under the name by which it is asked."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from incidents.cases.contractors import company_at
from incidents.models import Incident
from nerima_core.common.text import name_key
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Assignment, Department, Role, User
from registry.records.models import OutsourcingVersion, Partner
from registry.records.register.companies import company_of, exposure, holders


@dataclass(frozen=True)
class Whom:
    """照会先の選び方: `units` are 部 (or what stands above the 課), `names` schools, partners and others as typed."""

    all_departments: bool = False
    units: Collection[int] = ()
    departments: Collection[int] = ()
    all_partners: bool = False
    names: Sequence[str] = ()


@dataclass(frozen=True)
class Addressee:
    """照会先: a department answers on its own page; of a partner or another body the office enters the answer."""

    name: str
    department: Department | None = None
    partner: Partner | None = None


def others_on(incident: Incident, day: date) -> list[Department]:
    """`sections_on` but for who knows already: the department that reported the case, and the office that asks."""
    offices = Assignment.objects.as_of(day).filter(role=Role.OFFICE, stands_in_for=None)
    knowing = {incident.department_id, *offices.values_list("department", flat=True)}
    return [section for section in sections_on(day) if section.pk not in knowing]


def others_at_company(incident: Incident, user: User, day: date) -> tuple[str, list[Department]]:
    """Return the name of the company at which the incident happened, and the other departments whose data it holds."""
    if (company := company_at(incident)) is None:
        return "", []
    found = holders(exposure(company_of(company), user, day), day)
    return str(company), [section for section in others_on(incident, day) if section.pk in found]


def sections_on(day: date) -> list[Department]:
    """The 課 that exist on `day`, those under one unit together."""
    rows = Department.objects.sections().as_of(day).select_related("parent__parent__parent")
    return list(rows.order_by("parent", "pk"))


def partners_on(day: date) -> list[Partner]:
    """The partners of the 外部委託 in force on `day`."""
    in_force = OutsourcingVersion.objects.as_of(day).filter(partner__isnull=False)
    return list(Partner.objects.filter(pk__in=in_force.values("partner")).order_by("name"))


def addressees(whom: Whom, incident: Incident, day: date) -> list[Addressee]:
    """Departments first, then partners, then names in their order; a typed name of one of the former is that one.

    Who knows of `incident` already (`others_on`) is asked only by name. Raises DomainError.
    """
    sections = _named(sections_on(day))
    others = others_on(incident, day)
    chosen = [
        Addressee(name, department)
        for name, department in sections.items()
        if department in others
        and (whom.all_departments or department.parent_id in whom.units or department.pk in whom.departments)
    ]
    if whom.all_partners:
        chosen += [Addressee(partner.name, partner=partner) for partner in partners_on(day)]
    chosen += _typed(whom.names, sections)
    unique: dict[str, Addressee] = {}
    for one in chosen:
        unique.setdefault(one.name, one)
    return list(unique.values())


def units_of(sections: Iterable[Department]) -> list[tuple[Department, str]]:
    """What stands above `sections`, each once, with its name and how many of them stand under it."""
    below = Counter(section.parent for section in sections if section.parent is not None)
    known = Counter(unit.name for unit in below)
    return [
        (unit, f"{unit.name if known[unit.name] == 1 else _whole_name(unit)}（{number:,}課）")
        for unit, number in below.items()
    ]


def _named(sections: Iterable[Department]) -> dict[str, Department]:
    """「区民部 収納課」; where two are called so, all that stands above them too. None is left out for its name."""
    sections = list(sections)
    known = Counter(section.full_name for section in sections)
    named: dict[str, Department] = {}
    for section in sections:
        name = section.full_name if known[section.full_name] == 1 else _whole_name(section)
        named[f"{name}（{section.pk}）" if name in named else name] = section
    return named


def _whole_name(unit: Department) -> str:
    return " ".join(above.name for above in reversed(unit.lineage))


def _typed(names: Sequence[str], sections: dict[str, Department]) -> list[Addressee]:
    """Departments by their full name, or by their own where only one has it; partners by the name in the register."""
    known = {name_key(name): name for name in sections}
    bearers: dict[str, list[str]] = defaultdict(list)
    for name, section in sections.items():
        bearers[name_key(section.name)].append(name)
    partners = {partner.name: partner for partner in Partner.objects.filter(name__in=names)}
    for key, named in bearers.items():
        if len(named) == 1:
            known.setdefault(key, named[0])
    for name in names:
        if (key := name_key(name)) not in known and name not in partners and key in bearers:
            words = "、".join(f"「{bearer}」" for bearer in bearers[key])
            raise DomainError(f"「{name}」という課が複数あります。つぎのように入力してください：{words}")
    return [
        Addressee(known[key], sections[known[key]])
        if (key := name_key(name)) in known
        else Addressee(name, partner=partners.get(name))
        for name in names
    ]
