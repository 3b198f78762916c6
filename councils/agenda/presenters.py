"""Queries about who presents an agenda item (説明担当課), and the names under which they are printed."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import date

from councils.models import AgendaItem, Presenter
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on

MAX_LENGTH = 200
SEPARATOR = "・"


def presenters_by_item(items: Iterable[AgendaItem]) -> dict[int, list[Presenter]]:
    """Return a dict from each item's key to its presenters, in one query."""
    rows = Presenter.objects.filter(item__in=[item.pk for item in items], is_removed=False)
    found: dict[int, list[Presenter]] = defaultdict(list)
    for row in rows.select_related("department"):
        found[row.item_id].append(row)
    return found


def presenters_of(item: AgendaItem) -> list[Presenter]:
    return presenters_by_item([item])[item.pk]


def departments_among(presenters: Iterable[Presenter]) -> list[Department]:
    return list(dict.fromkeys(row.department for row in presenters if row.department))


def outside_body_among(presenters: Iterable[Presenter]) -> str:
    return printed_names(row for row in presenters if row.department_id is None)


def printed_names(presenters: Iterable[Presenter]) -> str:
    """Return the presenters' names as the agenda prints them, such as 「高齢社会対策課・介護保険課」."""
    return SEPARATOR.join(dict.fromkeys(row.name for row in presenters))


def presenting_departments(presenters: Iterable[Presenter], day: date) -> list[Department]:
    """Return the departments that present on `day`: the chosen ones, or their successors."""
    chosen = departments_among(presenters)
    return list(dict.fromkeys(acting for department in chosen for acting in _acting_departments(department, day)))


def _acting_departments(department: Department, day: date) -> list[Department]:
    """Return the departments that do this department's work on `day`, or the department itself if there are none."""
    return successors_on(department, day) or [department]


def build_presenters(departments: Sequence[Department], outside_body: str, day: date) -> list[Presenter]:
    """Return unsaved Presenters for the departments, under their names on `day`, and for the outside body if given."""
    rows = []
    for department in dict.fromkeys(departments):
        name = SEPARATOR.join(acting.name for acting in _acting_departments(department, day))
        rows.append(Presenter(department=department, name=name[:MAX_LENGTH]))
    if outside_body:
        rows.append(Presenter(name=outside_body))
    return rows
