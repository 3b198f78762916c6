"""The items on which a contractor is checked, and their results.

The items come from the two outsourcing checklists, which the office may edit.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from nerima_core.printing.models import SheetLayout
from registry.records.models import OutsourcingVersion
from registry.records.models.supervision import UNMET, SupervisionEntry
from registry.records.partners.periods import company_periods, period_containing, period_of_fact

BEFORE_CHOOSING, CLAUSES = "選定前の確認", "契約の条項"
_LAYOUTS = {"checklist-outsourcing-ward": BEFORE_CHOOSING, "checklist-outsourcing-partner": CLAUSES}


def unmet_checks(versions: Sequence[OutsourcingVersion]) -> dict[int, dict[str, date]]:
    """Return a dict from version pk to {check item: date} for the items that its contractor last failed (否)."""
    contracts = {version.outsourcing_id for version in versions}
    periods = company_periods(contracts)
    unmet: dict[object, dict[str, date]] = defaultdict(dict)
    entries = SupervisionEntry.objects.in_use().filter(outsourcing__in=contracts).order_by("on", "pk")
    for contract, named, day, checks in entries.values_list("outsourcing", "contract_version", "on", "checks"):
        items = unmet[contract, period_of_fact(periods.get(contract, []), named, day)]
        for check in checks:
            if check["result"] == UNMET:
                items[check["item"]] = day
            else:
                items.pop(check["item"], None)
    return {
        version.pk: unmet[
            version.outsourcing_id, period_containing(periods.get(version.outsourcing_id, []), version.pk)
        ]
        for version in versions
    }


def check_items(day: date, stored: Iterable[Mapping[str, str]] = ()) -> dict[str, list[str]]:
    """Return the items for checking a contractor that are in force on `day`, grouped by heading, in one query.

    Items in `stored`, the results saved earlier, that are on no current checklist get a heading of their own.
    """
    wordings = dict(SheetLayout.objects.as_of(day).filter(code__in=_LAYOUTS).values_list("code", "wording"))
    found = {
        heading: [" ".join(item["text"].split()) for item in wordings.get(code, {}).get("items", [])]
        for code, heading in _LAYOUTS.items()
    }
    current = {item for items in found.values() for item in items}
    return found | {"以前の項目": [row["item"] for row in stored if row["item"] not in current]}
