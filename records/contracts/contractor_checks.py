"""What a contractor is checked on: the items of the two checklists of an outsourcing, which the office may edit."""

from collections.abc import Iterable, Mapping
from datetime import date

from printing.models import SheetLayout
from records.models.supervision import UNMET, SupervisionEntry

BEFORE_CHOOSING, CLAUSES = "選定前の確認", "契約の条項"
_LAYOUTS = {"checklist-outsourcing-ward": BEFORE_CHOOSING, "checklist-outsourcing-partner": CLAUSES}


def unmet_checks(outsourcings: Iterable[int]) -> dict[int, dict[str, date]]:
    """By outsourcing, the items whose latest result is 否, each with the day of that; one query."""
    found: dict[int, dict[str, date]] = {key: {} for key in outsourcings}
    entries = SupervisionEntry.objects.in_use().filter(outsourcing__in=found).order_by("on", "pk")
    for key, on, checks in entries.values_list("outsourcing", "on", "checks"):
        for check in checks:
            if check["result"] == UNMET:
                found[key][check["item"]] = on
            else:
                found[key].pop(check["item"], None)
    return found


def check_items(day: date, stored: Iterable[Mapping[str, str]] = ()) -> dict[str, list[str]]:
    """The items by their heading, and those of an entry's `stored` checks that no list has any more; one query."""
    wordings = dict(SheetLayout.objects.as_of(day).filter(code__in=_LAYOUTS).values_list("code", "wording"))
    found = {
        heading: [" ".join(item["text"].split()) for item in wordings.get(code, {}).get("items", [])]
        for code, heading in _LAYOUTS.items()
    }
    current = {item for items in found.values() for item in items}
    return found | {"以前の項目": [row["item"] for row in stored if row["item"] not in current]}
