"""Detects HTML tags pasted into plain text, which would be printed literally on documents."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

# HTML elements that appear when the source of a page or an email is pasted. 「<氏名>」 and 「a<b」 do not match.
_ELEMENTS = (
    "a abbr article aside b base blockquote body br button center code dd div dl dt em embed font footer form frame "
    "h[1-6] head header hr html i iframe img input ins li link main math meta nav noscript object ol option p pre s "
    "script section select small span strike strong style sub sup svg table tbody td template textarea tfoot th thead "
    "title tr u ul video"
).replace(" ", "|")
# Matches a bare tag or one with an attribute value, so 「a<b かつ c>d」 is not a tag.
_TAG = re.compile(
    rf"<!--|<!doctype|</?(?:{_ELEMENTS})(?:\s*/?>|(?:\s+[a-z:-]+)*\s+[a-z:-]+\s*=[^<>]*>?)", re.IGNORECASE
)
_SHOWN = 30  # characters of the tag in the message


def first_tag(value: Any) -> str:
    """Return the first HTML tag in a string or in nested lists and dicts of strings, shortened for a message; or ""."""
    return next((found[0][:_SHOWN] for text in _texts(value) if (found := _TAG.search(text))), "")


def _texts(value: Any) -> Iterable[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping):
        for part in value.values():
            yield from _texts(part)
    elif isinstance(value, list | tuple):
        for part in value:
            yield from _texts(part)
