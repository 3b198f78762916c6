"""Renders a sheet's subcontracts (再委託) cell, labelling each consent date if the layout has a label for it."""

from collections.abc import Mapping, Sequence
from typing import Any

from nerima_core.printing.cells import Values

Lines = Sequence[tuple[str, str]]  # the text of each line, and the date of its consent


class SubcontractsCell(str):
    """The text of the subcontracts cell on an outsourcing form, which also keeps its `lines` as (text, consent date).

    The string itself has no label before the dates, because the digests of stored bundles of council papers are
    computed from it.
    """

    lines: Lines

    @classmethod
    def of(cls, lines: Lines) -> SubcontractsCell:
        cell = cls(_text(lines, ""))
        cell.lines = lines
        return cell


def with_consent_labels(values: Values, layout: Mapping[str, Any]) -> Values:
    """Return an outsourcing form's `values` with a label before each date on which a subcontract was permitted.

    The label comes from the print `layout`. The layouts of forms submitted earlier have no such label.
    """
    cell = values.get("subcontracts")
    if not isinstance(cell, SubcontractsCell):
        return values
    return {**values, "subcontracts": _text(cell.lines, layout["wording"]["phrases"].get("permitted_on", ""))}


def _text(lines: Lines, label: str) -> str:
    return "\n".join("　".join(filter(None, (words, day and label, day))) for words, day in lines if words)
