"""The cells of a roster (委員名簿) as offices write them: name, term, offices and period."""

import re
from datetime import date
from typing import Any, NamedTuple

from councils.members.naming import body_named, joined_name
from councils.models import Body, Office
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.text import name_key
from nerima_core.common.values import Read, dates
from nerima_core.exchange.cells import Day, Name, Text, UnknownValueError, Value, day_of, plain

UNKNOWN = "不明"  # what the list of members exports for an empty value
MOST_TERMS = 999
Period = tuple[date | None, date | None]

_NAME = re.compile(r"(?P<mark>[◎○〇]?)\s*(?P<name>.*?)\s*(?:[（(](?P<distinction>[^（）()]{1,2})[）)])?", re.S)
# A post before or behind the name; joined to it, not where it ends another word (町会長, 元会長).
_POST = r"副?(?:会長|委員長)|委員"
_POSTED = re.compile(
    rf"\A(?P<before>{_POST})[\s：:]+|(?<=..)(?:[\s・／/]*[（(]\s*|[\s・／/]+|(?<![町部協議治合究員副元前会生童育査]))"
    rf"(?P<behind>{_POST})\s*[）)]?\Z|(?<=..)(?:\s+氏|\s*様)\Z"
)
_OFFICE = re.compile(r"([^（）()]+)(?:[（(](.*)[）)])?")
OFFICES = {"会長": Office.CHAIR, "委員長": Office.CHAIR, "副会長": Office.VICE_CHAIR, "副委員長": Office.VICE_CHAIR}


class Holding(NamedTuple):
    """An office with its days; without them, for the whole appointment."""

    office: str
    starts_on: date | None = None
    ends_on: date | None = None


class PrintedName(NamedTuple):
    """「◎中村（三）」 in its parts; `name` has one full-width blank between surname and given name."""

    mark: str
    name: str
    distinction: str
    post: str = ""


def read_name(value: Any) -> PrintedName:
    """The parts of a name's cell."""
    text = plain(value)
    post = _POSTED.search(text)
    found = _NAME.fullmatch(_POSTED.sub("", text, count=1))
    if found is None or not found["name"]:
        return PrintedName("", text, "")
    word = (post["before"] or post["behind"] or "") if post else ""
    return PrintedName(found["mark"], joined_name(found["name"]), found["distinction"] or "", word)


def known_text(value: Any) -> str:
    """The text of a cell; empty for 不明."""
    text = plain(value)
    return "" if text == UNKNOWN else text


def read_period(text: str) -> Read[Period]:
    """「令和6年4月1日～令和8年3月31日」, either end open. ValueError or ValidationError says what is wrong."""
    period = dates.read_period(text.replace(UNKNOWN, ""))
    if period is None:
        raise ValueError("期間は「令和6年4月1日～令和8年3月31日」のように入力してください。")
    first, last = (day_of(end.text if end else "") for end in period.value)
    return Read((first, last), period.unused)


class KnownText(Name):
    """A name, or 不明 for none."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """The text on one line."""
        return super().clean(known_text(value))


class MemberName(KnownText):
    """氏名."""

    kind = ValueKind.PERSON

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """The name without its mark, distinction and post."""
        return read_name(value).name


class BodyName(Value):
    """審議体, by its name or its short name."""

    bodies: list[Body]

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Body | None:
        """The body; None for an empty cell."""
        text = plain(value)
        body = body_named(text, self.bodies) if text else None
        if text and body is None:
            message = f"「{text[:60]}」という審議体はありません。会議の一覧の「審議体を登録」で登録できます。"
            raise UnknownValueError(message, [body.name for body in self.bodies])
        return body


class TermNumber(Value):
    """期: 第7期, or 7."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> int | None:
        """The number; None for an empty cell."""
        text = name_key(plain(value))
        found = re.fullmatch(r"第?([0-9]{1,4})期?", text)
        if text and not (found and 0 < int(found[1]) <= MOST_TERMS):
            raise ValueError("期は「第7期」のように入力してください。")
        return int(found[1]) if found else None

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """「第7期」."""
        return f"第{value}期" if value else ""


class PeriodText(Text):
    """任期: both days in one cell."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Period:
        """The first and the last day."""
        return self.used(read_period(text), kwargs.get("draft")) if (text := known_text(value)) else (None, None)


class Offices(Text):
    """役職: 「会長」, or 「副会長（2024-04-01～2025-03-31）、会長（2025-04-01～）」."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> tuple[Holding, ...]:
        """The offices; 委員 is none."""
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
        """The offices, with their days where they have any."""
        day = Day().render
        return "、".join(
            Office(office).label + (f"（{day(first)}～{day(last)}）" if first or last else "")
            for office, first, last in value or ()
        )

    def same(self, old: Any, new: Any) -> bool:
        """An office named without days is the one that is registered, whatever its days."""
        return tuple(old or ()) == new or bool(old and new == (Holding(old[-1].office),))
