"""Parses and applies the query string's filter condition for one column.

f.所管課=収納課&f.所管課=税務課   any of these values; for a date column, fiscal years
f.件名.has=健診 委託              contains every word
f.期限.from=R8.4&f.期限.to=R8.9   an inclusive range of dates or numbers
f.期限.empty=1                    also matches empty cells; 0 also matches filled ones
"""

import json
import re
import unicodedata
from dataclasses import dataclass
from datetime import date
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Q
from django.http import QueryDict

from nerima_core.common import wareki
from nerima_core.common.fields import MAX_TYPED
from nerima_core.common.word_search import contains_words, has_words
from nerima_core.web.columns import ColumnKind
from nerima_core.web.facets.definitions import DAYS, EMPTY, FILLED, Facet, as_day

PREFIX = "f."
PARTS = ("", ".has", ".from", ".to", ".empty")
_MOST_VALUES, _LONGEST = 300, 200
_NAMED = 3  # the most values that a chip lists by name
_NUMBER = re.compile(r"(-?[0-9]{1,15})[件人回枚]?")
_YEAR = re.compile(r"[1-8][0-9]{3}")


class InvalidCondition(ValueError):
    """Raised for an invalid filter condition. Its message tells the user why."""


@dataclass(frozen=True)
class Condition:
    """A filter condition on one column of a list.

    A row matches if it has one of `tokens`, contains all `words` and lies within the range. It also matches if its cell
    is empty or filled as `blanks` specifies.
    """

    facet: Facet
    tokens: tuple[str, ...]
    words: tuple[str, ...]
    lowest: Any
    highest: Any
    blanks: tuple[str, ...]  # EMPTY, FILLED

    def as_q(self, name: str) -> Q:
        """Return the condition as a Q, for a queryset in which `name` is an alias of the column's expression."""
        empty = Q((f"{name}__isnull", True)) | (Q((name, "")) if self.facet.is_text else Q())
        filled = Q((f"{name}__isnull", False)) & (~Q((name, "")) if self.facet.is_text else Q())
        found = self._among(name) & contains_words(" ".join(self.words), name)
        for lookup, limit in (("gte", self.lowest), ("lte", self.highest)):
            if limit is not None:
                found &= Q((f"{name}__{lookup}", limit))
        if self.highest is not None and self.facet.is_text:
            found &= filled  # a blank partial date is "", which sorts before every day
        return reduce(or_, (filled if blank else empty for blank in self.blanks), found)

    def _among(self, name: str) -> Q:
        if self.facet.column.is_multiple:
            return reduce(or_, (Q((f"{name}__contains", json.dumps(token))) for token in self.tokens), Q())
        if self.facet.kind in DAYS:
            years = ((date(int(one), 4, 1), date(int(one) + 1, 3, 31)) for one in self.tokens)
            return reduce(or_, (Q((f"{name}__range", days)) for days in years), Q())
        values = [one == "1" for one in self.tokens] if self.facet.kind is ColumnKind.YES_NO else self.tokens
        return Q((f"{name}__in", values)) if values else Q()

    def holds(self, value: Any) -> bool:
        """Return whether a value computed in Python meets the condition."""
        if value is None or value == "":
            return EMPTY in self.blanks
        if FILLED in self.blanks or not self._parts():
            return FILLED in self.blanks
        place = as_day(value) if isinstance(value, date) else value
        return (
            (not self.tokens or self.facet.token(value) in self.tokens)
            and has_words(" ".join(self.words), value)
            and (self.lowest is None or self.lowest <= place)
            and (self.highest is None or place <= self.highest)
        )

    def describe(self, *, in_full: bool = False) -> str:
        """Return the condition as Japanese text, such as 「要配慮個人情報：あり」.

        A long list of values is abbreviated unless `in_full` is set.
        """
        parts = ["かつ".join(self._parts(in_full)), *map(self.facet.label, self.blanks)]
        return f"{self.facet.column.condition_label}：{'、または'.join(filter(None, parts))}"

    def _parts(self, in_full: bool = False) -> list[str]:
        names = [self.facet.label(token) for token in self.tokens]
        among = "、".join(names) if in_full or len(names) <= _NAMED else f"{names[0]}ほか{len(names) - 1}件"
        limits = (
            f"{wareki.format_date(limit)}{of_day}" if isinstance(limit, date) else f"{limit:,}{of_number}"
            for limit, of_day, of_number in ((self.lowest, "から", "以上"), (self.highest, "まで", "以下"))
            if limit is not None
        )
        words = "".join(f"「{word}」" for word in self.words)
        return [part for part in (among, words and f"{words}を含む", "".join(limits)) if part]


def parameter_names_of(column: str) -> list[str]:
    """Return the names of the query parameters that make up a column's filter condition."""
    return [f"{PREFIX}{column}{part}" for part in PARTS]


def column_in(parameter: str) -> str:
    """Return the name of the column that a filter parameter such as "f.期限.from" refers to."""
    name = parameter.removeprefix(PREFIX)
    column, dot, part = name.rpartition(".")
    return column if dot + part in PARTS else name


def read_condition(facet: Facet, query: QueryDict) -> Condition:
    """Parse the column's filter condition from the query string. Raises InvalidCondition if it is invalid."""
    values, has, start, end, empty = (
        [one for one in query.getlist(n) if one] for n in parameter_names_of(facet.column.name)
    )
    words = " ".join(has).split()
    if words and facet.column.is_multiple and not values:
        # Such a column stores codes, so the words select the choices whose labels have them.
        values = [token for token, label in facet.labels.items() if token and has_words(" ".join(words), label)]
        words = [] if values else words
    is_wordy = facet.kind in (ColumnKind.TEXT, ColumnKind.LONG_TEXT, ColumnKind.CHOICE) and not facet.labels
    if (words and not is_wordy) or set(empty) - {"0", "1"} or any("\0" in one for one in (*values, *words)):
        raise InvalidCondition("この項目には使用できない条件です。")
    if len(values) > _MOST_VALUES or len(" ".join(words)) > _LONGEST:
        raise InvalidCondition(f"選択できる値は{_MOST_VALUES}個まで、入力できる語句は{_LONGEST}文字までです。")
    lowest, highest = (_limit(facet, texts[-1], at) if texts else None for at, texts in enumerate((start, end)))
    if lowest is not None and highest is not None and highest < lowest:
        raise InvalidCondition("範囲の終わりが、始めより前になっています。")
    tokens = tuple(dict.fromkeys(_checked(facet, token) for value in values for token in _tokens_for(facet, value)))
    blanks = tuple(token for token, text in ((EMPTY, "1"), (FILLED, "0")) if text in empty)
    return Condition(facet, tokens, tuple(words), lowest, highest, blanks)


def _tokens_for(facet: Facet, value: str) -> list[str]:
    """Return the tokens that a URL value stands for. A choice may be given by its stored code or by its label."""
    if value in facet.labels or facet.kind is not ColumnKind.CHOICE:
        return [value]
    typed = unicodedata.normalize("NFKC", value)
    named = [token for token, label in facet.labels.items() if token and unicodedata.normalize("NFKC", label) == typed]
    return named or [value]


def _checked(facet: Facet, token: str) -> str:
    if facet.kind is ColumnKind.NUMBER:
        return str(_number(token))
    if facet.kind in DAYS:
        is_known = bool(_YEAR.fullmatch(token))
    elif facet.column.has_only_choices:
        is_known = token in facet.labels
    else:
        is_known = token in facet.labels or (
            facet.is_text and facet.kind not in (ColumnKind.YES_NO, ColumnKind.LONG_TEXT)
        )
    if not is_known:
        raise InvalidCondition("選択肢にない値です。")
    return token


def _limit(facet: Facet, text: str, side: int) -> Any:
    """Parse the lower (`side` 0) or upper (`side` 1) limit of a range, as a number or a date.

    A month or a fiscal year gives its first day as a lower limit, and its last day as an upper one.
    """
    if facet.kind is ColumnKind.NUMBER:
        return _number(text)
    if facet.kind not in DAYS:
        raise InvalidCondition("この項目には、範囲を指定できません。")
    try:
        day = wareki.parse(text[:MAX_TYPED])
    except wareki.DateTextError as error:
        raise InvalidCondition(str(error)) from error
    if (limit := (day.start, day.end)[side]) is None:
        raise InvalidCondition("日付は、「R8.4.1」「令和8年4月」「令和8年度」のように入力します。")
    return limit


def _number(text: str) -> int:
    if not (found := _NUMBER.fullmatch(unicodedata.normalize("NFKC", text).replace(",", "").strip())):
        raise InvalidCondition("整数で入力します。")
    return int(found[1])
