"""Whether a sheet prints the bracket for the council's date and 諮問番号."""

from collections.abc import Mapping
from typing import Any

from nerima_core.printing.cells import Values
from registry.records.models import RecordVersion
from registry.records.states import Route, Status


def bracket_values(record: Any) -> dict[str, bool]:
    """For each bracket, whether it is filled or a 諮問 is going to fill it."""
    of_change = record.is_change and hasattr(record, "change_council_date")
    change = hasattr(record, "change_council_date") and (
        record.change_council_date or record.change_consultation_number or (of_change and _is_consulted(record))
    )
    first = record.council_date or record.consultation_number or (_is_consulted(record) and not of_change)
    return {"has_council": bool(first), "has_change_council": bool(change)}


def _is_consulted(record: RecordVersion) -> bool:
    """A record gets its route when it is submitted; before, the field holds a default."""
    return record.route == Route.CONSULTATION and record.status not in (Status.DRAFT, Status.AWAITING_HEAD)


def shows_bracket(values: Values, layout: Mapping[str, Any], name: str = "council") -> bool:
    """The forms of the ordinance print it also when it is empty."""
    return bool(values.get(f"has_{name}")) or not layout["wording"].get("omits_empty_brackets")
