"""What the user adds to the rows of a file: one value for a whole column, and the meaning of unknown values."""

import re
from collections.abc import Iterator, Mapping, Sequence

from common.text import name_key
from exchange.drafts import Remark
from exchange.reading.shapes import Line, Record

_PARTS = re.compile(r"([、,，;；\n])")


def fill_in(records: Sequence[Record], constants: Mapping[str, str]) -> None:
    """Put each constant into the cells of its column that are missing or empty."""
    for record in records if constants else ():
        given = {label: text for label, text in constants.items() if not record.cells.get(label)}
        record.cells |= given
        record.given |= frozenset(given)


def match_values(records: Sequence[Record], values: Mapping[str, Mapping[str, str]]) -> None:
    """Replace what the user has matched: a whole cell, or one of the values that it lists."""
    for label, pairs in values.items():
        meant = {name_key(old): new for old, new in pairs.items()}
        for record in records:
            text = record.cells.get(label, "")
            parts = [text] if name_key(text) in meant else _PARTS.split(text)
            matched = "".join(meant.get(name_key(part), part) for part in parts)
            if matched != text:
                record.cells[label] = matched
                record.remarks.append(Remark(label, f"「{text[:40]}」は、指定のとおり「{matched[:40]}」と読みました。"))


def lines_of(records: Sequence[Record]) -> Iterator[Line]:
    """A key for each record: its row's number, as long as that rises."""
    key = 0
    for record in records:
        key = max(key + 1, record.place.number)
        yield Line(key, record.place)
