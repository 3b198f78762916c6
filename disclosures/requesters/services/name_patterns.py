"""The ways in which a name, an address or a telephone number is written, as patterns over `searchable` text."""

import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from itertools import permutations

from disclosures.letters.naming import house_of, key_of
from disclosures.requesters import birth_dates
from nerima_core.common.text import search_key

NAMES, ADDRESSES = ("name", "kana", "principal_name"), ("address", "principal_address", "phone")

_SHORTEST_NAME, _SHORTEST_KANA, _SHORTEST_ADDRESS = 2, 3, 6  # characters; fewer stand in too many other words
_MOST_PARTS = 3  # of a name that is looked for in every order
_LOCAL_NUMBER = 7  # the last figures of a telephone number
_TITLE_WORDS = ("さん", "さま", "殿", "君", "くん", "ちゃん", "宛", "あて", "先生", "本人", "夫妻")
_TITLES = f"(?:{'|'.join(map(key_of, _TITLE_WORDS))}|様(?![式々])|氏(?!名))"
_PARTICLES = "(?:[ノヘニガハトヲ]|カラ|ヨリ)"
# What is entered where a name is not known, and what the refusal asks to write instead.
_NO_NAMES = frozenset({"請求者", "本人", "代理人", "第三者", "参加人", "同上", "不明", "匿名"})
_NO_PARTS = re.compile("(?:会社|法人|^見本)$")  # legal forms, and the mark of sample data
_KANJI = "々\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff"
# Japanese has no blanks: a word ends where the script changes. Variation selectors belong to their kanji.
_WORD = re.compile(
    f"[{_KANJI}][{_KANJI}\ufe00-\ufe0f\U000e0100-\U000e01ef]*|[ぁ-ゖー]+|[ァ-ヺーｦ-ﾟ]+|\\d+|[^\\W\\d_ぁ-ヿｦ-ﾟ{_KANJI}]+"
)
_DIGITS, _UNITS = "〇一二三四五六七八九", {"十": 10, "百": 100, "千": 1000}
_NUMERAL = f"[{_DIGITS}{''.join(_UNITS)}]{{1,12}}"
_HOUSE_NUMERAL = re.compile(f"{_NUMERAL}(?=丁目|[-番号ノ]|$)|(?<=[-ノ]){_NUMERAL}")


class Parts(IntEnum):
    """Where a family name or a given name counts by itself; each includes those before it."""

    TITLED = 1  # 「中野さん」
    WORDS = 2  # 「中野の母」, but not 「中野区」
    ANYWHERE = 3


def searchable(text: str) -> str:
    """Three lines: letters and figures alone; the same with house numbers in figures; its words between blanks."""
    return f"{key_of(text)}\n{_in_figures(text)}\n {' '.join(map(key_of, _WORD.findall(text)))} "


def whole_keys(person: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """(what it is, key) of what means this person wherever it stands. Keys need no escaping."""
    for parts in _names(person):
        orders = permutations(parts) if len(parts) <= _MOST_PARTS else [tuple(parts)]
        yield from (("氏名", "".join(order)) for order in orders)
    for column in ADDRESSES:
        if len(key_of(text := person.get(column, ""))) >= _SHORTEST_ADDRESS:
            keys = {key_of(text), _in_figures(text), house_of(text) or house_of(_in_figures(text))}
            yield from (("電話番号" if column == "phone" else "住所", key) for key in keys if key)


def patterns(person: Mapping[str, str], level: Parts) -> Iterator[str]:
    """The whole keys, a birth date, a telephone number without its area code, and the parts of a name."""
    yield from (key for _, key in whole_keys(person))
    yield from (rf"(?<!\d){key_of(day)}(?!\d)" for day in birth_dates.spellings(person.get("birth_date", "")))
    numbers = re.findall(rf"\d{{{_LOCAL_NUMBER},}}", _in_figures(person.get("phone", "")))
    yield from (number[-_LOCAL_NUMBER:] for number in numbers)
    for parts in _names(person):
        whole = parts[0]  # without a blank, where the family name ends is not known
        guesses = [part for at in range(1, len(whole)) for part in (whole[:at], whole[at:]) if len(part) > 1]
        for part in parts if len(parts) > 1 else guesses:
            yield part + _TITLES
        for part in parts if len(parts) > 1 else [whole, *guesses]:
            is_telling = len(part) >= _SHORTEST_KANA or re.search(f"[{_KANJI}]", part)
            if level > Parts.TITLED and is_telling and not _NO_PARTS.search(part):
                yield _by_itself(part, level)


def _by_itself(part: str, level: Parts) -> str:
    if len(part) == 1:  # 「関の母」, but not 「に関する」
        return f" {part} (?:{_PARTICLES}|(?![ァ-ン]))"
    return part if level == Parts.ANYWHERE else f" {' ?'.join(part)}(?: |{_PARTICLES})"


def _names(person: Mapping[str, str]) -> Iterator[list[str]]:
    """The keys of the parts of each name."""
    for column in NAMES:
        parts = [key for part in re.split(r"[\s・･,，、]", person.get(column, "")) if (key := key_of(part))]
        if len(whole := "".join(parts)) >= _SHORTEST_NAME and whole not in _NO_NAMES:
            yield parts


def _in_figures(text: str) -> str:
    """The key in which 「六丁目十二番一号」 is 「6-12-1」."""
    return key_of(_HOUSE_NUMERAL.sub(_number, search_key(text)))


def _number(numeral: re.Match[str]) -> str:
    total, figures = 0, ""
    for letter in numeral[0]:
        if letter in _UNITS:
            total, figures = total + int(figures or 1) * _UNITS[letter], ""
        else:
            figures += str(_DIGITS.index(letter))
    return str(total + int(figures or 0)) if total else figures
