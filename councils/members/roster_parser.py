"""Parses the cells of an imported member roster (委員名簿): name, term, offices and period."""

import re
from datetime import date
from typing import Any, NamedTuple

from councils.members.naming import body_named, joined_name
from councils.models import Body, Office
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.text import name_key
from nerima_core.common.values import Read, dates
from nerima_core.exchange.cells import Day, Name, Text, UnknownValueError, Value, day_of, plain

UNKNOWN = "不明"  # "Unknown": what the member list exports for an empty value.
MOST_TERMS = 999
Period = tuple[date | None, date | None]

_NAME = re.compile(r"(?P<mark>[◎○〇]?)\s*(?P<name>.*?)\s*(?:[（(](?P<distinction>[^（）()]{1,2})[）)])?", re.S)
# Matches a title before or after the name. A title joined to the name does not count if it ends another word (町会長,
# 元会長).
_POST = r"副?(?:会長|委員長)|委員"
_POSTED = re.compile(
    rf"\A(?P<before>{_POST})[\s：:]+|(?<=..)(?:[\s・／/]*[（(]\s*|[\s・／/]+|(?<![町部協議治合究員副元前会生童育査]))"
    rf"(?P<behind>{_POST})\s*[）)]?\Z|(?<=..)(?:\s+氏|\s*様)\Z"
)
_OFFICE = re.compile(r"([^（）()]+)(?:[（(](.*)[）)])?")
OFFICES = {"会長": Office.CHAIR, "委員長": Office.CHAIR, "副会長": Office.VICE_CHAIR, "副委員長": Office.VICE_CHAIR}


class Holding(NamedTuple):
    """An office, such as chair, with its dates. Without dates, it is held for the whole appointment."""

    office: str
    starts_on: date | None = None
    ends_on: date | None = None


class PrintedName(NamedTuple):
    """The parts of a council member's name as printed in a roster, such as 「◎中村（三）」.

    `mark` is the leading symbol for a chair or vice-chair, `distinction` the bracketed text that tells namesakes apart,
    and `post` a title such as 会長. Gaps in `name` are normalized to a full-width space, or closed where they only
    spread the letters out. No gap is added to a name that has none.
    """

    mark: str
    name: str
    distinction: str
    post: str = ""


def read_name(value: Any) -> PrintedName:
    """Split a council roster's name cell into its leading symbol (◎), name, suffix for namesakes and title."""
    text = plain(value)
    post = _POSTED.search(text)
    found = _NAME.fullmatch(_POSTED.sub("", text, count=1))
    if found is None or not found["name"]:
        return PrintedName("", text, "")
    word = (post["before"] or post["behind"] or "") if post else ""
    return PrintedName(found["mark"], joined_name(found["name"]), found["distinction"] or "", word)


def known_text(value: Any) -> str:
    """Return the cell's text, or "" if it says "unknown" (不明)."""
    text = plain(value)
    return "" if text == UNKNOWN else text


def read_period(text: str) -> Read[Period]:
    """Parse a date range such as 「令和6年4月1日～令和8年3月31日」; either end may be open.

    Raises ValueError or ValidationError.
    """
    period = dates.read_period(text.replace(UNKNOWN, ""))
    if period is None:
        raise ValueError("期間は「令和6年4月1日～令和8年3月31日」のように入力してください。")
    first, last = (day_of(end.text if end else "") for end in period.value)
    return Read((first, last), period.unused)


class KnownText(Name):
    """An import widget for a name, which reads "unknown" (不明) as empty."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        return super().clean(known_text(value))


class MemberName(KnownText):
    """An import widget for a member's name (氏名)."""

    kind = ValueKind.PERSON

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """Return the member's bare name, without a leading symbol (◎), a suffix that tells namesakes
        apart, or a title.
        """
        return read_name(value).name


class BodyName(Value):
    """An import widget that finds a council body (審議体) by its name or short name."""

    bodies: list[Body]

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Body | None:
        """Return the council body named in the cell, or None for an empty cell."""
        text = plain(value)
        body = body_named(text, self.bodies) if text else None
        if text and body is None:
            message = f"「{text[:60]}」という審議体はありません。会議の一覧の「審議体を登録」で登録できます。"
            raise UnknownValueError(message, [body.name for body in self.bodies])
        return body


class TermNumber(Value):
    """An import widget for a term number (期), written as 第7期 or 7."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> int | None:
        """Return the term number in the cell, or None for an empty cell."""
        text = name_key(plain(value))
        found = re.fullmatch(r"第?([0-9]{1,4})期?", text)
        if text and not (found and 0 < int(found[1]) <= MOST_TERMS):
            raise ValueError("期は「第7期」のように入力してください。")
        return int(found[1]) if found else None

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Format a term number as in 「第7期」."""
        return f"第{value}期" if value else ""


class PeriodText(Text):
    """An import widget for an appointment period (任期), with both dates in one cell."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Period:
        """Return the first and last date of the period in the cell; a missing date is None."""
        return self.used(read_period(text), kwargs.get("draft")) if (text := known_text(value)) else (None, None)


class Offices(Text):
    """An import widget for a member's offices (役職), each with optional dates.

    Examples: 「会長」, 「副会長（2024-04-01～2025-03-31）、会長（2025-04-01～）」.
    """

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> tuple[Holding, ...]:
        """Return the offices listed in the cell. "Member" (委員) is accepted but is not an office."""
        holdings = []
        for part in filter(None, (part.strip() for part in re.split("[、\n]", plain(value)))):
            found = _OFFICE.fullmatch(part)
            word = "".join(found[1].split()) if found else part
            if found and word in OFFICES:
                days = self.used(read_period(found[2]), kwargs.get("draft")) if found[2] else ()
                holdings.append(Holding(OFFICES[word].value, *days))
            elif word != "委員":
                message = f"「{part[:40]}」という役職はありません。会長、副会長、委員のいずれかにしてください。"
                raise UnknownValueError(message, [*Office.labels, "委員"], part)
        return tuple(holdings)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Format a member's offices as cell text, with their dates if they have any."""
        day = Day().render
        return "、".join(
            Office(office).label + (f"（{day(first)}～{day(last)}）" if first or last else "")
            for office, first, last in value or ()
        )

    def same(self, old: Any, new: Any) -> bool:
        """Return whether the imported offices equal the stored ones.

        A single office without dates matches the last stored office, whatever its dates.
        """
        return tuple(old or ()) == new or bool(old and new == (Holding(old[-1].office),))
