"""値の読み取り: dates, periods, counts, names and ticks as people write them, the same for forms and imports.

A reader returns a `Read`: the value, and the part of the text that the value does not hold. An import reports that
part (`exchange.cells.used`); a form shows it or refuses it. What cannot be read at all is a ValueError in Japanese.
"""

import re
from typing import NamedTuple

_NOTE = re.compile(r"(?P<text>[^（(※]++)(?:[（(](?P<note>.*)[)）]|(?P<remark>※.*))", re.DOTALL)


class Read[T](NamedTuple):
    """`unused` is empty where the value says all that the text does."""

    value: T
    unused: str = ""


def joined(*parts: str) -> str:
    """Several unused parts as one."""
    return "、".join(filter(None, map(str.strip, parts)))


def without_note(text: str) -> Read[str]:
    """「含む」 of 「含む（病歴）」 or 「含む ※病歴」."""
    found = _NOTE.fullmatch(text.strip()) if re.search("[（(※]", text) else None
    return (
        Read(found["text"].strip(), (found["note"] or found["remark"] or "").strip()) if found else Read(text.strip())
    )


def listed(text: str) -> list[str]:
    """The items of a list, parted by commas and line breaks outside brackets."""
    items, depth = [""], 0
    for piece in re.split("([（()）、,，;；\n])", text):
        depth = max(0, depth + (piece in ("（", "(")) - (piece in ("）", ")")))
        if not depth and piece and piece in "、,，;；\n":
            items.append("")
        else:
            items[-1] += piece
    return [item.strip() for item in items if item.strip()]
