"""効力のある登録と記録: how many of each register were in force on a day, 部 by 部, and what its year had brought."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, F, Q, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.history.versions import in_force_on
from nerima_core.organization.department_names import successor_of
from nerima_core.organization.models import Department
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.register.flows import division, with_sides
from registry.records.register_changes.events import Event, count_changes
from registry.records.register_changes.periods import Period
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

    What the year brought is counted from the rows of 異動一覧. The number of statements is fixed.
    """
    departments = Department.objects.select_related("parent").in_bulk()
    events = count_changes(Period(fiscal_year.first_day(year), day))
    return [_held(register, day, departments, events) for register in REGISTERS]


def _held(
    register: Register, day: date, departments: Mapping[int, Department], events: Mapping[tuple[str, Event], int]
) -> Holding | None:
    begun = register.versions(day).filter(Q(valid_to=None) | Q(valid_to__gt=F("valid_from")), valid_from__lte=day)
    rows = begun.order_by().values("holder").annotate(standing=Count("pk", filter=in_force_on(day)))
    divisions: Counter[Department] = Counter()
    for row in rows:
        divisions[division(departments[row["holder"]])] += row["standing"]
    if not rows:
        return None
    new, changed, ended = (events[register.code, event] for event in (Event.NEW, Event.CHANGED, Event.ENDED))
    return Holding(register, +divisions, new, changed, ended)
