"""The wait after a third party's objection (法第86条第3項, 第107条第1項), in a letter that discloses."""

import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from datetime import date

from common.wareki import DateTextError, format_date, parse
from disclosures.models import Letter
from disclosures.services.executing import earliest

EXECUTION = "execution"
_DAY = re.compile(r"((?:(?:令和|R)(?:\d+|元)|\d{4})[年./-])?(\d{1,2})(?(1)[月./-]|[月/])(\d{1,2})(?!\d)")
_UNMET_WISH = re.compile(r"ご希望（.*?）のとおり(?=には実施できません|の実施の可否)")


def first_day(letter: Letter) -> date | None:
    """The first day of a disclosure that this letter announces; None where nobody objects."""
    if letter.outcome is None:
        return None
    letter.outcome.case = letter.case
    return earliest(letter.outcome)


def sentence(day: date) -> str:
    """What the requester is told."""
    return f"・開示の実施は、{format_date(day)}以後となります。"


def without_unmet_wish(text: str) -> str:
    """A wished day that the letter quotes without granting it is no day that it offers."""
    return _UNMET_WISH.sub("", text)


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
