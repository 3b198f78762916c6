"""What a contractor is checked on: the items of the two checklists of an outsourcing, which the office may edit."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from nerima_core.printing.models import SheetLayout
from registry.records.models import OutsourcingVersion
from registry.records.models.supervision import UNMET, SupervisionEntry
from registry.records.partners.periods import company_periods, period_of_fact, period_with

BEFORE_CHOOSING, CLAUSES = "選定前の確認", "契約の条項"
_LAYOUTS = {"checklist-outsourcing-ward": BEFORE_CHOOSING, "checklist-outsourcing-partner": CLAUSES}


def unmet_checks(versions: Sequence[OutsourcingVersion]) -> dict[int, dict[str, date]]:
    """Return by version the items whose latest result for its company is 否, each with the day of that."""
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
        version.pk: unmet[version.outsourcing_id, period_with(periods.get(version.outsourcing_id, []), version.pk)]
        for version in versions
    }


def check_items(day: date, stored: Iterable[Mapping[str, str]] = ()) -> dict[str, list[str]]:
    """The items by their heading, and those of an entry's `stored` checks that no list has any more; one query."""
    wordings = dict(SheetLayout.objects.as_of(day).filter(code__in=_LAYOUTS).values_list("code", "wording"))
    found = {
        heading: [" ".join(item["text"].split()) for item in wordings.get(code, {}).get("items", [])]
        for code, heading in _LAYOUTS.items()
    }
    current = {item for items in found.values() for item in items}
    return found | {"以前の項目": [row["item"] for row in stored if row["item"] not in current]}
