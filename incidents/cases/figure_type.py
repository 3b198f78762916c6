"""The value type for one count of an incident, shared by the parser and the check of totals."""

from typing import NamedTuple

from incidents.models import Certainty


class Figure(NamedTuple):
    """One count (件数・人数) as it was parsed. `value` is None if the number is unknown."""

    value: int | None
    unit: str
    of_what: str = ""
    certainty: str = Certainty.EXACT
    is_gross: bool = False
    is_breakdown: bool | None = None
