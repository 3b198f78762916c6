"""Decides whether a sheet prints the bracket for the council's date and consultation number (諮問番号)."""

from collections.abc import Mapping
from typing import Any

from nerima_core.printing.cells import Values
from registry.records.models import RecordVersion
from registry.records.states import Route, Status


def bracket_values(record: Any) -> dict[str, bool]:
    """Return whether the printed record has a council date or consultation number (諮問番号) to show in brackets.

    `has_council` is for the original record and `has_change_council` for its change. Each is also true if a submitted
    consultation (諮問) will supply them.
    """
    of_change = record.is_change and hasattr(record, "change_council_date")
    change = hasattr(record, "change_council_date") and (
        record.change_council_date or record.change_consultation_number or (of_change and _is_consulted(record))
    )
    first = record.council_date or record.consultation_number or (_is_consulted(record) and not of_change)
    return {"has_council": bool(first), "has_change_council": bool(change)}


def _is_consulted(record: RecordVersion) -> bool:
    """Return whether the record (記録票) was submitted for the advisory council's opinion (諮問).

    Before submission, its `route` is only a default.
    """
    return record.route == Route.CONSULTATION and record.status not in (Status.DRAFT, Status.AWAITING_HEAD)


def shows_bracket(values: Values, layout: Mapping[str, Any], name: str = "council") -> bool:
    """Return whether the printed record shows the brackets for the council's date and consultation number.

    `name` is "council" or "change_council". The ordinance's forms print them even when empty; a layout with
    `omits_empty_brackets` does not.
    """
    return bool(values.get(f"has_{name}")) or not layout["wording"].get("omits_empty_brackets")
