"""情報の流れ: between whom personal information goes, by the records in force on a day.

A record belongs to the department that has it on that day.
Who is outside the ward is called as the register of partners calls them, else as the record prints it.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from urllib.parse import urlencode

from django.db.models import Count, F, Q, QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Department, DepartmentKind
from registry.records.register.responsible_departments import holder_on, provider_on
from registry.records.review.checks.words import NO_ITEMS
from registry.records.search import VERSIONS
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, RecordKind

NO_NAME = "（相手方の記入なし）"


@dataclass(frozen=True)
class Flow:
    """情報の流れ: `count` records of one kind between a department of the ward and another side.

    `target` is a department for 目的外利用, else the name of a partner. `comes` and `goes`: which way the information
    takes; a linkage may do both.
    """

    kind: RecordKind
    source: Department
    target: Department | str
    count: int
    goes: bool = True
    comes: bool = False

    @property
    def target_name(self) -> str:
        """The other side in words."""
        return self.target.full_name if isinstance(self.target, Department) else self.target

    @property
    def way(self) -> str:
        """向き, as an arrow from the department."""
        return "⇄" if self.goes and self.comes else "←" if self.comes else "→"

    def joined(self, other: Flow) -> Flow:
        """Both as one, between the two sides of this one."""
        return replace(
            self, count=self.count + other.count, goes=self.goes or other.goes, comes=self.comes or other.comes
        )

    def url(self, day: date, *, to_anybody: bool = False) -> str:
        """The list of its records on `day`; `to_anybody`: of all of that kind that leave its source."""
        sides = {"holder": self.source.pk, "partner": self.target}
        if to_anybody:
            sides = {"provider" if self.kind is OUT_OF_PURPOSE else "holder": self.source.pk}
        elif isinstance(self.target, Department):
            sides = {"provider": self.source.pk, "holder": self.target.pk}
        return f"{reverse(self.kind.list_page)}?{urlencode({'as_of': format_date(day, 'short'), **sides})}"


_MEMO: ResultCache[list[Flow]] = ResultCache()


def with_sides(rows: QuerySet, day: date) -> QuerySet:
    """Records with `holder`: the department that has them on `day`.

    A use for another purpose has `provider` too, any other record `other`: the partner's name.
    """
    rows = rows.annotate(holder=holder_on(day))
    if rows.model is OUT_OF_PURPOSE.model:
        return rows.annotate(provider=provider_on(day))
    return rows.annotate(other=Coalesce(F("partner__name"), F("partner_name")))


def flows(day: date, kinds: Iterable[str], text: str = "") -> list[Flow]:
    """What goes on `day` by the records of `kinds` in which `text` stands: a statement a kind, and two.

    Grouping reads every record in force, so without `text` the result is kept until one of them changes.
    """
    codes = tuple(kinds)
    return _grouped(day, codes, text) if text else list(_MEMO.get((day, codes), lambda: _grouped(day, codes, "")))


def _grouped(day: date, kinds: Iterable[str], text: str) -> list[Flow]:
    departments = Department.objects.select_related("parent").in_bulk()
    return [flow for code in kinds for flow in _of_kind(KINDS[code], day, text, departments)]


def _of_kind(kind: RecordKind, day: date, text: str, departments: Mapping[int, Department]) -> Iterator[Flow]:
    rows = with_sides(kind.model.objects.as_of(day), day).order_by()
    if text:
        rows = rows.filter(VERSIONS[kind.code].matches(text))
    if kind is OUT_OF_PURPOSE:
        for row in rows.exclude(provider=None).values("provider", "holder").annotate(count=Count("pk")):
            yield Flow(kind, departments[row["provider"]], departments[row["holder"]], row["count"])
        return
    ways = [Count("pk", filter=~Q(**{f"{name}__in": NO_ITEMS})) for name in ("provided_items", "received_items")]
    counts = dict(zip(("given", "taken"), ways, strict=True)) if kind is LINKAGE else {}
    for row in rows.values("holder", "other").annotate(count=Count("pk"), **counts):
        goes, comes = bool(row.get("given", True)), bool(row.get("taken"))
        name = row["other"].strip() or NO_NAME
        yield Flow(kind, departments[row["holder"]], name, row["count"], goes=goes or not comes, comes=comes)


def of_department(found: Iterable[Flow], chosen: Department) -> list[Flow]:
    """Those in which `chosen`, or a department under it, has a part."""
    return [flow for flow in found if chosen in {above for side in sides(flow) for above in (side, side.parent)}]


def sides(flow: Flow) -> list[Department]:
    """The departments of the ward that take part in it."""
    return [flow.source, flow.target] if isinstance(flow.target, Department) else [flow.source]


def by_division(found: Iterable[Flow]) -> list[Flow]:
    """The same, 部 by 部: what goes between the same two is one flow."""
    return joined(
        replace(
            flow,
            source=division(flow.source),
            target=division(flow.target) if isinstance(flow.target, Department) else flow.target,
        )
        for flow in found
    )


def joined(found: Iterable[Flow]) -> list[Flow]:
    """One flow for each kind and two sides."""
    together: dict[tuple[str, Department, Department | str], Flow] = {}
    for flow in found:
        key = flow.kind.code, flow.source, flow.target
        together[key] = together[key].joined(flow) if key in together else flow
    return list(together.values())


def division(department: Department) -> Department:
    """部 of a 課; of any other its own."""
    above = department.parent
    return above if above is not None and above.kind == DepartmentKind.DIVISION else department


def offered(found: Collection[Flow]) -> list[Department]:
    """The departments that take part, each 課 after its 部."""
    taking_part = {side for flow in found for side in sides(flow)}
    every = taking_part | {division(one) for one in taking_part}
    return sorted(every, key=lambda one: (division(one).pk, one.kind != DepartmentKind.DIVISION, one.pk))
