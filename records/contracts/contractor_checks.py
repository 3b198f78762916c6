"""What a contractor is checked on: the items of the two checklists of an outsourcing, which the office may edit."""

from collections.abc import Iterable, Mapping
from datetime import date

from printing.models import SheetLayout

BEFORE_CHOOSING, CLAUSES = "選定前の確認", "契約の条項"
_LAYOUTS = {"checklist-outsourcing-ward": BEFORE_CHOOSING, "checklist-outsourcing-partner": CLAUSES}


def check_items(day: date, stored: Iterable[Mapping[str, str]] = ()) -> dict[str, list[str]]:
    """The items by their heading, and those of an entry's `stored` checks that no list has any more; one query."""
    wordings = dict(SheetLayout.objects.as_of(day).filter(code__in=_LAYOUTS).values_list("code", "wording"))
    found = {
        heading: [" ".join(item["text"].split()) for item in wordings.get(code, {}).get("items", [])]
        for code, heading in _LAYOUTS.items()
    }
    current = {item for items in found.values() for item in items}
    return found | {"以前の項目": [row["item"] for row in stored if row["item"] not in current]}
