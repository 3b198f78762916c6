"""Parsers for dates, periods, counts, names and checkboxes as people write them, shared by forms and imports.

A parser returns a `Read`: the value, and the part of the text that the value does not cover. An import reports that
part (`exchange.cells.used`); a form shows it or rejects the input. Text that cannot be parsed at all raises ValueError
with a Japanese message.
"""

import re
from typing import NamedTuple

_NOTE = re.compile(r"(?P<text>[^（(※]++)(?:[（(](?P<note>.*)[)）]|(?P<remark>※.*))", re.DOTALL)


class Read[T](NamedTuple):
    """A parsed value, with the part of the source text that it does not cover in `unused` (empty if there is none)."""

    value: T
    unused: str = ""


def join_unused(*parts: str) -> str:
    """Join the non-blank parts with 「、」, to combine several leftover texts into one `Read.unused`."""
    return "、".join(filter(None, map(str.strip, parts)))


def without_note(text: str) -> Read[str]:
    """Split a trailing bracketed or ※ note off the text, and return the note as `unused`.

    「含む（病歴）」 and 「含む ※病歴」 both give the value 「含む」.
    """
    found = _NOTE.fullmatch(text.strip()) if re.search("[（(※]", text) else None
    return (
        Read(found["text"].strip(), (found["note"] or found["remark"] or "").strip()) if found else Read(text.strip())
    )


def listed(text: str) -> list[str]:
    """Split the text into non-blank items at commas, semicolons and line breaks that are outside brackets."""
    items, depth = [""], 0
    for piece in re.split("([（()）、,，;；\n])", text):
        depth = max(0, depth + (piece in ("（", "(")) - (piece in ("）", ")")))
        if not depth and piece and piece in "、,，;；\n":
            items.append("")
        else:
            items[-1] += piece
    return [item.strip() for item in items if item.strip()]
