"""Regex patterns for the ways of writing a person's name, address or phone number, to match `searchable` text."""

import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from itertools import permutations

from disclosures.letters.naming import house_of, key_of
from disclosures.requesters import birth_dates
from nerima_core.common.text import search_key

NAMES, ADDRESSES = ("name", "kana", "principal_name"), ("address", "principal_address", "phone")

_SHORTEST_NAME, _SHORTEST_KANA, _SHORTEST_ADDRESS = 2, 3, 6  # characters; shorter ones occur in too many other words
_MOST_PARTS = 3  # a name with more parts is searched for only in its given order
_LOCAL_NUMBER = 7  # trailing digits of a phone number
_TITLE_WORDS = ("さん", "さま", "殿", "君", "くん", "ちゃん", "宛", "あて", "先生", "本人", "夫妻")
_TITLES = f"(?:{'|'.join(map(key_of, _TITLE_WORDS))}|様(?![式々])|氏(?!名))"
_PARTICLES = "(?:[ノヘニガハトヲ]|カラ|ヨリ)"
# Not names: what is entered when a name is unknown, and what the error message suggests writing instead.
_NO_NAMES = frozenset({"請求者", "本人", "代理人", "第三者", "参加人", "同上", "不明", "匿名"})
_NO_PARTS = re.compile("(?:会社|法人|^見本)$")  # legal forms, and the mark of sample data
_KANJI = "々\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff"
# Japanese has no spaces, so a word ends where the script changes. Variation selectors belong to their kanji.
_WORD = re.compile(
    f"[{_KANJI}][{_KANJI}\ufe00-\ufe0f\U000e0100-\U000e01ef]*|[ぁ-ゖー]+|[ァ-ヺーｦ-ﾟ]+|\\d+|[^\\W\\d_ぁ-ヿｦ-ﾟ{_KANJI}]+"
)
_DIGITS, _UNITS = "〇一二三四五六七八九", {"十": 10, "百": 100, "千": 1000}
_NUMERAL = f"[{_DIGITS}{''.join(_UNITS)}]{{1,12}}"
_HOUSE_NUMERAL = re.compile(f"{_NUMERAL}(?=丁目|[-番号ノ]|$)|(?<=[-ノ]){_NUMERAL}")


class NameMatchLevel(IntEnum):
    """How readily a family or given name matches on its own. Each level includes the previous ones."""

    TITLED = 1  # with an honorific: 「中野さん」
    WORDS = 2  # as a whole word: 「中野の母」, but not 「中野区」
    ANYWHERE = 3


def searchable(text: str) -> str:
    """Return `text` normalized for pattern matching, as three lines.

    The first has only its letters and digits, the second also converts kanji house numbers to digits, and the third has
    its words separated by spaces.
    """
    return f"{key_of(text)}\n{_in_figures(text)}\n {' '.join(map(key_of, _WORD.findall(text)))} "


def whole_keys(person: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield (label, normalized text) for the person's full names, addresses and phone number.

    These identify the person wherever they occur. The texts need no regex escaping.
    """
    for parts in _names(person):
        orders = permutations(parts) if len(parts) <= _MOST_PARTS else [tuple(parts)]
        yield from (("氏名", "".join(order)) for order in orders)
    for column in ADDRESSES:
        if len(key_of(text := person.get(column, ""))) >= _SHORTEST_ADDRESS:
            keys = {key_of(text), _in_figures(text), house_of(text) or house_of(_in_figures(text))}
            yield from (("電話番号" if column == "phone" else "住所", key) for key in keys if key)


def patterns(person: Mapping[str, str], level: NameMatchLevel) -> Iterator[str]:
    """Yield regex patterns for the person's names, addresses, phone number and birth date.

    They include the phone number without its area code, and parts of names as far as `level` allows.
    """
    yield from (key for _, key in whole_keys(person))
    yield from (rf"(?<!\d){key_of(day)}(?!\d)" for day in birth_dates.spellings(person.get("birth_date", "")))
    numbers = re.findall(rf"\d{{{_LOCAL_NUMBER},}}", _in_figures(person.get("phone", "")))
    yield from (number[-_LOCAL_NUMBER:] for number in numbers)
    for parts in _names(person):
        whole = parts[0]  # without a space, the end of the family name is unknown
        guesses = [part for at in range(1, len(whole)) for part in (whole[:at], whole[at:]) if len(part) > 1]
        for part in parts if len(parts) > 1 else guesses:
            yield part + _TITLES
        for part in parts if len(parts) > 1 else [whole, *guesses]:
            is_telling = len(part) >= _SHORTEST_KANA or re.search(f"[{_KANJI}]", part)
            if level > NameMatchLevel.TITLED and is_telling and not _NO_PARTS.search(part):
                yield _by_itself(part, level)


def _by_itself(part: str, level: NameMatchLevel) -> str:
    if len(part) == 1:  # 「関の母」, but not 「に関する」
        return f" {part} (?:{_PARTICLES}|(?![ァ-ン]))"
    return part if level == NameMatchLevel.ANYWHERE else f" {' ?'.join(part)}(?: |{_PARTICLES})"


def _names(person: Mapping[str, str]) -> Iterator[list[str]]:
    """Yield the person's names as lists of normalized parts, skipping one-character names and placeholders."""
    for column in NAMES:
        parts = [key for part in re.split(r"[\s・･,，、]", person.get(column, "")) if (key := key_of(part))]
        if len(whole := "".join(parts)) >= _SHORTEST_NAME and whole not in _NO_NAMES:
            yield parts


def _in_figures(text: str) -> str:
    """Return the normalized text with kanji house numbers as digits, so that 「六丁目十二番一号」
    matches 「6-12-1」.
    """
    return key_of(_HOUSE_NUMERAL.sub(_number, search_key(text)))


def _number(numeral: re.Match[str]) -> str:
    total, figures = 0, ""
    for letter in numeral[0]:
        if letter in _UNITS:
            total, figures = total + int(figures or 1) * _UNITS[letter], ""
        else:
            figures += str(_DIGITS.index(letter))
    return str(total + int(figures or 0)) if total else figures
