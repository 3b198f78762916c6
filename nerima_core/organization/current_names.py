"""Replaces the names of former departments in a text with those of their successors."""

from collections.abc import Callable
from datetime import date

from nerima_core.organization.lineage import Lineage
from nerima_core.organization.models import Department


def successor_names(day: date, spelling: Callable[[Department], str], between: str) -> Callable[[str], str]:
    """Return a function that replaces former departments' names in a text with their successors' names on `day`.

    Names are separated by `between`, and written as `spelling` gives them. A name that is in use, unknown or without a
    successor is unchanged.
    """
    found: dict[str, list[str]] = {}
    if ended := list(Department.objects.filter(valid_to__lte=day).select_related("parent").order_by("valid_to")):
        lineage = Lineage(day)
        names = {pk: spelling(one) for pk, one in lineage.departments.items()}
        gone = [one for one in ended if spelling(one) not in names.values()]
        found = {spelling(one): [names[pk] for pk in lineage.heirs(one.pk)] for one in gone}

    def rewritten(text: str) -> str:
        parts = [text] if text in found else text.split(between)
        if not any(map(found.get, parts)):
            return text
        return between.join(dict.fromkeys(name for part in parts for name in found.get(part) or [part]))

    return rewritten
