"""Extract dates and section texts from a letter."""

import json
import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from disclosures.models import Letter, LetterKind
from nerima_core.common.wareki import DateTextError, parse

EXECUTE_ON = "execute_on"
# Letters that notify a third party of the date on which the data is disclosed (法第86条第3項, 第107条第1項).
ANNOUNCING = (LetterKind.THIRD_PARTY_TOLD, LetterKind.RULING_TOLD)
_DAY = re.compile(r"((?:(?:令和|R)(?:\d+|元)|\d{4})[年./-])?(\d{1,2})(?(1)[月./-]|[月/])(\d{1,2})(?!\d)")


def days_in(text: str, since: date) -> Iterator[date]:
    """Yield the dates written in `text`. A date without a year is read as its next occurrence on or after `since`."""
    for match in _DAY.finditer(unicodedata.normalize("NFKC", text)):
        year, month, day = match.groups()
        with suppress(DateTextError, ValueError):
            if year:
                if named := parse(f"{year[:-1]}年{month}月{day}日").start:
                    yield named
            else:
                found = date(since.year, int(month), int(day))
                yield found if found >= since else found.replace(year=since.year + 1)


def section_of(letter: Letter | None, key: str) -> str:
    """Return the text of one section of a stored letter, or "" if `letter` is None or has no such section."""
    sections = json.loads(letter.opened("words"))["sections"] if letter else []
    return "".join(one["text"] for one in sections if one["key"] == key)
