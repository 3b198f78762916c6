"""Reads the flows of personal information (情報の流れ): the records of all four kinds, and the two sides of each.

A record belongs to the department that has it on the day. A partner is called as the register of partners calls it, or
else as the record prints it.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Count, F, Q, QuerySet
from django.db.models.functions import Coalesce

from nerima_core.organization import rules
from nerima_core.organization.models import Department, DepartmentKind, User
from nerima_core.web.unions import Union
from registry.records.register.responsible_departments import holder_on, provider_name, provider_on
from registry.records.review.checks.words import NO_ITEMS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind

FLOW_KINDS = {kind.code: kind for kind in (OUTSOURCING, LINKAGE, OUT_OF_PURPOSE, PROVISION)}
KIND_OF_MODEL = {kind.model: kind for kind in FLOW_KINDS.values()}
NO_NAME = "（相手方の記入なし）"


@dataclass(frozen=True)
class Flow:
    """The `count` records of one kind between a department and another side, drawn as one line of the picture.

    `target` is the using department of an out-of-purpose use (目的外利用), and otherwise a name. `goes` and `comes`
    tell which way the information travels; in a linkage it may do both.
    """

    kind: RecordKind
    source: Department
    target: Department | str
    count: int
    goes: bool = True
    comes: bool = False

    @property
    def target_name(self) -> str:
        return self.target.full_name if isinstance(self.target, Department) else self.target

    @property
    def way(self) -> str:
        """The direction, as an arrow seen from the source."""
        return "⇄" if self.goes and self.comes else "←" if self.comes else "→"

    def joined(self, other: Flow) -> Flow:
        """Return this flow with the records of `other` added."""
        return replace(
            self, count=self.count + other.count, goes=self.goes or other.goes, comes=self.comes or other.comes
        )

    @property
    def filters(self) -> dict[str, str]:
        """The parameters of the list that leave this flow's records."""
        if isinstance(self.target, Department):
            return {"kind": self.kind.code, "provider": str(self.source.pk), "holder": str(self.target.pk)}
        return {"kind": self.kind.code, "holder": str(self.source.pk), "partner": self.target}

    @property
    def filters_of_source(self) -> dict[str, str]:
        """The parameters of the list that leave the source's records of this kind, whatever their other side."""
        return {"kind": self.kind.code, "department" if self.kind is OUT_OF_PURPOSE else "holder": str(self.source.pk)}


def visible(kind: RecordKind, user: User) -> QuerySet:
    """Return the versions of a kind that the user may open. There are none while its module is switched off."""
    rows = kind.model.objects.all()
    return rules.permitted(rows, user, kind.view_page) if rules.may(user, kind.view_page) else rows.none()


def flows_on(user: User, day: date) -> Union:
    """Return the records of all kinds that are in force on `day` and that the user may open, keyed by kind."""
    return Union({code: visible(kind, user).as_of(day) for code, kind in FLOW_KINDS.items()})  # type: ignore[attr-defined]


def other_side(kind: RecordKind, day: date) -> Coalesce:
    """Return an expression for the partner's name, or for the providing department's in an out-of-purpose use."""
    return provider_name(day) if kind is OUT_OF_PURPOSE else Coalesce(F("partner__name"), F("partner_name"))


def with_sides(rows: QuerySet, day: date) -> QuerySet:
    """Annotate the records with `holder`, the key of the department that has them on `day`.

    An out-of-purpose use also gets `provider`, and any other record `other`, the partner's name.
    """
    rows = rows.annotate(holder=holder_on(day))
    if rows.model is OUT_OF_PURPOSE.model:
        return rows.annotate(provider=provider_on(day))
    return rows.annotate(other=Coalesce(F("partner__name"), F("partner_name")))


def grouped(records: Union, day: date) -> list[Flow]:
    """Group the records by kind and by their two sides, with one query for each kind."""
    departments = Department.objects.select_related("parent").in_bulk()
    parts = records.map(lambda rows: with_sides(rows, day).order_by()).parts
    return joined(flow for code, rows in parts.items() for flow in _of_kind(FLOW_KINDS[code], rows, departments))


def _of_kind(kind: RecordKind, rows: QuerySet, departments: Mapping[int, Department]) -> Iterator[Flow]:
    if kind is OUT_OF_PURPOSE:
        for row in rows.values("provider", "holder", "providing_department_name").annotate(count=Count("pk")):
            holder = departments[row["holder"]]
            name = row["providing_department_name"] or NO_NAME
            if row["provider"]:
                yield Flow(kind, departments[row["provider"]], holder, row["count"])
            else:  # a migrated record may name a provider that is not among the departments
                yield Flow(kind, holder, name, row["count"], goes=False, comes=True)
        return
    ways = [Count("pk", filter=~Q((f"{name}__in", NO_ITEMS))) for name in ("provided_items", "received_items")]
    counts = dict(zip(("given", "taken"), ways, strict=True)) if kind is LINKAGE else {}
    for row in rows.values("holder", "other").annotate(count=Count("pk"), **counts):
        goes, comes = bool(row.get("given", True)), bool(row.get("taken"))
        name = row["other"] or NO_NAME
        yield Flow(kind, departments[row["holder"]], name, row["count"], goes=goes or not comes, comes=comes)


def by_division(found: Iterable[Flow]) -> list[Flow]:
    """Return the flows with each department replaced by its division (部)."""
    return joined(
        replace(
            flow,
            source=division(flow.source),
            target=division(flow.target) if isinstance(flow.target, Department) else flow.target,
        )
        for flow in found
    )


def joined(found: Iterable[Flow]) -> list[Flow]:
    """Merge the flows that have the same kind and the same two sides."""
    together: dict[tuple[str, Department, Department | str], Flow] = {}
    for flow in found:
        key = flow.kind.code, flow.source, flow.target
        together[key] = together[key].joined(flow) if key in together else flow
    return list(together.values())


def division(department: Department) -> Department:
    """Return the division (部) directly above a department, or the department itself if there is none."""
    above = department.parent
    return above if above is not None and above.kind == DepartmentKind.DIVISION else department
