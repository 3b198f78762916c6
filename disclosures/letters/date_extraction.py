"""The days that the text of a letter names."""

import json
import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from disclosures.models import Letter, LetterKind
from nerima_core.common.wareki import DateTextError, parse

EXECUTE_ON = "execute_on"
# They tell a third party on which day the data is disclosed (法第86条第3項, 第107条第1項).
ANNOUNCING = (LetterKind.THIRD_PARTY_TOLD, LetterKind.RULING_TOLD)
_DAY = re.compile(r"((?:(?:令和|R)(?:\d+|元)|\d{4})[年./-])?(\d{1,2})(?(1)[月./-]|[月/])(\d{1,2})(?!\d)")


def days_in(text: str, since: date) -> Iterator[date]:
    """The days that `text` names; one without a year is the next such day from `since`."""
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
    """What a stored letter says in one section; empty where there is no such letter or section."""
    sections = json.loads(letter.opened("words"))["sections"] if letter else []
    return "".join(one["text"] for one in sections if one["key"] == key)
