"""Compares two lists of recorded items, to tell whether an edit can have brought in a new kind of data."""

import re
import unicodedata

_SEPARATOR = re.compile(r"[\s、。,;・]+")
_NUMBER = re.compile(r"^\(?\d+[).]?")


def _items(value: object) -> set[str]:
    """Return the items of a text or of a list of codes, without the numbers that a removal would shift."""
    text = " ".join(value) if isinstance(value, list) else unicodedata.normalize("NFKC", str(value))
    return {_NUMBER.sub("", item) for item in _SEPARATOR.split(text)} - {""}


def adds_items(before: object, after: object) -> bool:
    """Return whether the list `after` has an item that `before` lacks. A reworded item counts as a new one."""
    return not _items(after) <= _items(before)
