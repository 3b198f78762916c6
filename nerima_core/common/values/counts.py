"""Parses counts and ranges of counts in Japanese text.

The callers, such as `common.persons` and `incidents.cases.figures`, interpret the unit.
"""

import re
import unicodedata
from decimal import Decimal
from typing import NamedTuple

from nerima_core.common.text import DASHES, TILDES
from nerima_core.common.values import Read

PENDING = ("調査中", "確認中", "精査中", "集計中", "未確定", "未集計", "未調査")
UNKNOWN = frozenset({"不明", "不詳", *PENDING})
_DIGITS = r"(?:[0-9]{1,3}(?:,[0-9]{3})+(?![0-9])|[0-9]+)"
NUMBER = rf"(?:{_DIGITS}(?:\.[0-9]+)?万(?:[0-9]千[0-9]{{0,3}}|{_DIGITS})?|[0-9]+(?:\.[0-9])?千[0-9]{{0,3}}|{_DIGITS})"
_KANJI = re.compile(r"(?<![0-9.万])([一二三四五六七八九]?)([十百千]?)(万?)(?<=[十百千万])(?=[人名件]|[~以未])")
_TO = rf"(?:[{DASHES}{TILDES}]|から)"
_UNIT = r"(?:(?!以[上下内]|未満|超|程度|前後|ほど|余|から|まで)[^\W\dー]){0,4}"
_BAND = re.compile(
    rf"(?P<about>約|およそ|概ね|おおむね|概数)?"
    rf"(?:(?P<low>{NUMBER})(?P<unit>{_UNIT})(?P<over>以上|超え?|を超え|余り?)?)?(?P<to>{_TO}|(?<=[上超え])[、,・]?)?"
    rf"(?:(?(low)(?(to)|(?!)))(?P<high>{NUMBER})(?P<last_unit>{_UNIT}))?"
    r"(?:(?P<under>以下|以内|未満|まで)|(?P<roughly>程度|前後|ほど))?"
)
# Words and signs before a number that mark it as an estimate or a bound. If they were mistaken for the name of what is
# counted, the number would be read as exact.
QUALIFIER = (
    "最[大小多少高低]で?も?|少なく[とて]も|すくなくとも|多く[とて]も?|せいぜい|推[定計]|概[算数]|概ね|おおむね|凡そ"
    "|おおよそ|ほぼ|だいたい|大体|ざっと|たぶん|多分|おそらく|恐らく|暫定|見込み?|想定|やく"
    r"|(?i:(?<![a-z])(?:about|abt|approx(?:imately)?|around|circa|ca|roughly|nearly|almost|over|under|above|below|some"
    r"|maybe|est(?:imated)?|max(?:imum)?|min(?:imum)?|at ?least|at ?most|up ?to|(?:more|less|fewer) ?than)\.?)"
    "|[<>＜＞≦≧≤≥≒≈±]=?"
)
_IN_BRACKETS = re.compile(r"(?P<words>[^\d（()）]*)[（(](?P<count>[^（()）]*\d[^（()）]*)[)）]")


class Band(NamedTuple):
    """A range of counts, with its unit and whether it is approximate.

    Both bounds are inclusive; None means unbounded. `unit` is empty if the text gives none.
    """

    lowest: int | None
    highest: int | None
    unit: str = ""
    is_about: bool = False


def folded(text: str) -> str:
    """Normalize the text with NFKC, so that digits and letters are half-width, and remove all whitespace."""
    return "".join(unicodedata.normalize("NFKC", text).split())


def number_of(text: str) -> int:
    """Convert a text that matches `NUMBER` to an integer: 「12,000」, 「1.2万」 and 「1万2千」 all give 12000."""
    myriads, _, rest = text.replace(",", "").rpartition("万")
    thousands, _, rest = rest.rpartition("千")
    return int(Decimal(myriads or 0) * 10_000 + Decimal(thousands or 0) * 1_000 + Decimal(rest or 0))


def band_of(text: str) -> Band | None:
    """Parse a count or a range of counts into a `Band`; return None for any other text.

    Examples: 「1,234人」「約1万人」「900～1,100人」「100人以上1,000人未満」「千人以下」.
    """
    found = _BAND.fullmatch(_KANJI.sub(_kanji_to_digits, folded(text))) if len(text) < 100 else None
    if found is None or not (found["low"] or found["high"]):
        return None
    units = {"人" if unit == "名" else unit for unit in (found["unit"], found["last_unit"]) if unit}
    is_open = bool(found["to"]) and not (found["low"] and found["high"])
    if len(units) > 1 or (is_open and found["to"] in tuple(DASHES)):
        return None
    low, high = (number_of(found[end]) if found[end] else None for end in ("low", "high"))
    if low and high and "万" in found["high"] and not (found["unit"] or found["over"]) and low * 10_000 <= high:
        low *= 10_000  # in 25～30万, the 万 applies to both ends
    if high is None and not (found["over"] or found["to"]):
        low, high = (None, low) if found["under"] else (low, low)
    elif high is None and found["under"]:
        return None
    if low is not None and "超" in (found["over"] or ""):
        low += 1
    if high is not None and found["under"] == "未満":
        high -= 1
    return Band(low, high, "".join(units), bool(found["about"] or found["roughly"]))


def _kanji_to_digits(found: re.Match[str]) -> str:
    if not found[0]:
        return ""
    digit = "一二三四五六七八九".find(found[1]) + 1 if found[1] else 1
    return f"{digit * {'十': 10, '百': 100, '千': 1_000}.get(found[2], 1)}{found[3]}"


def count_in_brackets(text: str) -> Read[str]:
    """Extract a count that follows other words in brackets: 「氏名、住所（2名分）」 gives 「2名分」.

    The words before the brackets are returned as `unused`. Any other text is returned unchanged.
    """
    found = _IN_BRACKETS.fullmatch(text.strip())
    return Read(found["count"], found["words"].strip()) if found else Read(text)
