"""所管の結びつけ: which department a name on paper means; whoever is tied to a case sees it."""

from collections.abc import Iterable
from datetime import date

from nerima_core.common.wareki import PartialDate
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.organization.models import Department


def tied(book: DepartmentBook, names: Iterable[str], occurred_on: PartialDate, today: date) -> dict[str, Department]:
    """name → the department that bore it when the case occurred, else the one that bears it today.

    A name that several bore is nobody's; one with its 係 or its parents' names is the 課's. Of what
    the organization does not know only the name is kept.
    """
    days = [day for day in (occurred_on.end or occurred_on.start, today) if day is not None]
    found = {}
    for name in names:
        bearers = next(filter(None, (book.bearers(name, day) for day in days)), [])
        if len(bearers) == 1:
            found[name] = bearers[0]
        elif not bearers and (within := next(filter(None, (book.within(name, day) for day in days)), None)):
            found[name] = within
    return found
