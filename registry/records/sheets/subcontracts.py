"""再委託 on the sheet: the day of each consent has its label where the layout has one."""

from collections.abc import Mapping, Sequence
from typing import Any

from nerima_core.printing.cells import Values

Lines = Sequence[tuple[str, str]]  # the words of each line, and the day of its consent


class SubcontractsCell(str):
    """As a text it has no labels, because the digests of stored packets are made from that text."""

    lines: Lines

    @classmethod
    def of(cls, lines: Lines) -> SubcontractsCell:
        cell = cls(_text(lines, ""))
        cell.lines = lines
        return cell


def with_consent_labels(values: Values, layout: Mapping[str, Any]) -> Values:
    """The wording of a sheet that was submitted earlier has no label."""
    cell = values.get("subcontracts")
    if not isinstance(cell, SubcontractsCell):
        return values
    return {**values, "subcontracts": _text(cell.lines, layout["wording"]["phrases"].get("permitted_on", ""))}


def _text(lines: Lines, label: str) -> str:
    return "\n".join("　".join(filter(None, (words, day and label, day))) for words, day in lines if words)
