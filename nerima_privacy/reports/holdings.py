"""効力のある登録と記録: how many of each register were in force on a day, 部 by 部, and what its year had brought."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.history.versions import in_force_on
from nerima_core.organization.department_names import successor_of
from nerima_core.organization.models import Department
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.register.flows import division, with_sides
from registry.records.sheets.kinds import KINDS


@dataclass(frozen=True)
class Register:
    """台帳: its words, its list and its table."""

    code: str
    label: str
    short: str
    list_page: str
    model: Any

    def versions(self, day: date) -> QuerySet:
        """All of them, each with its `holder` on `day`."""
        if self.code in KINDS:
            return with_sides(self.model.objects.all(), day)
        return self.model.objects.annotate(holder=successor_of("department", day))


REGISTERS = [
    Register("activities", "業務登録", "業務登録", "activity_list", ActivityVersion),
    Register("files", "個人情報ファイル", "ファイル", "personal_file_list", PersonalFileVersion),
    *(Register(kind.code, kind.short, kind.short, kind.list_page, kind.model) for kind in KINDS.values()),
]


@dataclass(frozen=True)
class Holding:
    """台帳の数: in force on the day, by 部 too; first registered, changed and ended in the year."""

    register: Register
    divisions: Mapping[Department, int]
    new: int
    changed: int
    ended: int

    @property
    def standing(self) -> int:
        """効力のある数."""
        return sum(self.divisions.values())


def holdings(year: int, day: date) -> list[Holding | None]:
    """Each of REGISTERS on `day`, a day of the fiscal year; None for one in which nothing had begun: nobody knows.

    A statement a register, and one.
    """
    departments = Department.objects.select_related("parent").in_bulk()
    return [_held(register, year, day, departments) for register in REGISTERS]


def _held(register: Register, year: int, day: date, departments: Mapping[int, Department]) -> Holding | None:
    begun = Q(valid_from__gte=fiscal_year.first_day(year))
    # A version that takes the place of another on its last day is a 変更, neither an end nor a beginning.
    follows, versions = begun & Q(replaces__valid_to=F("valid_from")), register.versions(day)
    if identity := getattr(register.model, "IDENTITY", ""):  # a record's superseded version was never in force
        before = Q((identity, OuterRef(identity)), valid_to=OuterRef("valid_from"), is_superseded=False)
        follows &= Q(replaces__is_superseded=False) | Q(Exists(register.model.objects.filter(before)))
        versions = versions.filter(is_superseded=False)
    conditions = {
        "standing": in_force_on(day),
        "begun": begun,
        "over": Q(valid_to__range=(fiscal_year.first_day(year), day)),
        "follows": follows,
        "moved": Q(pk__in=[]) if register.code in KINDS else follows & Q(moved=True),  # by a 組織改正 alone
    }
    rows = versions.filter(valid_from__lte=day).order_by().values("holder")
    counts: Any = {name: Count("pk", filter=condition) for name, condition in conditions.items()}
    found: Sequence[Mapping[str, Any]] = rows.annotate(**counts)
    divisions: Counter[Department] = Counter()
    totals: Counter[str] = Counter()
    for row in found:
        divisions[division(departments[row["holder"]])] += row["standing"]
        totals.update({name: row[name] for name in conditions})
    if not found:
        return None
    return Holding(
        register,
        +divisions,
        new=totals["begun"] - totals["follows"],
        changed=totals["follows"] - totals["moved"],
        ended=totals["over"] - totals["follows"],
    )
