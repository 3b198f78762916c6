"""The blanks in a letter's text, named by the words around them so that each can have a field."""

import re
from collections.abc import Sequence
from itertools import pairwise

from printing.prose.filling import TO_FILL

_UNIT = re.compile(r"[^、。（　]{0,4}")


def labels_of(text: str, heading: str) -> list[str]:
    """「時間（○○時から）」 for the first blank of 「・時間　（記入してください）時から…」."""
    labels = []
    for line in text.splitlines():
        parts, name = line.split(TO_FILL), heading
        for before, after in pairwise(parts):
            if before.endswith("　"):
                name = re.split("[、。]", before)[-1].strip("・　") or name
            unit = match[0] if (match := _UNIT.match(after)) else ""
            labels.append(f"{name}（○○{unit}）" if unit else name)
    return labels


def filled(text: str, values: Sequence[str]) -> str:
    """`text` with one value for each blank; an empty value leaves its blank."""
    first, *rest = text.split(TO_FILL)
    return first + "".join((value or TO_FILL) + part for value, part in zip(values, rest, strict=True))
