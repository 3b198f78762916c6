"""Formats an .xlsx or .xls cell by its number format (ECMA-376, 18.8.31). An .ods already stores the displayed text.

A full date is always written like 2022-03-31, with any words that the format puts around it, because all spellings mean
the same. The ssf package is not used, because it has had no release since 2020.
"""

import calendar
import operator
import re
from datetime import datetime
from decimal import ROUND_HALF_UP, Context, Decimal
from functools import lru_cache
from typing import NamedTuple

from openpyxl.styles.numbers import BUILTIN_FORMATS
from openpyxl.utils.datetime import from_excel

from nerima_core.common.tables.values import LONGEST_FORMAT, moment_text, number_text
from nerima_core.common.wareki.eras import FIRST_DAY, era_of

# The built-in formats of Japanese Excel, which files refer to only by number (18.8.30).
BUILT_IN = (
    BUILTIN_FORMATS
    | dict.fromkeys((*range(27, 32), 35, 36, 50, 51, 53, 54, 56, 57, 58), "yyyy/m/d")
    | dict.fromkeys((34, 52, 55), 'yyyy"年"m"月"')
    | dict.fromkeys((32, 33), "h:mm")
    | {5: '"¥"#,##0', 6: '"¥"#,##0', 7: '"¥"#,##0.00', 8: '"¥"#,##0.00'}
)
_TOKEN = re.compile(
    r'"(?P<quoted>[^"]*)"?|[\\!](?P<escaped>.)|[_*].|\[(?P<bracket>[^\]]*)\]'
    r"|(?P<code>general|g/標準|am/pm|a/p|e[+-]|y+|m+|d+|h+|s+|g+|e+|r+|a{3,}|[0#?.,%@/;])|(?P<plain>.)",
    re.IGNORECASE | re.DOTALL,
)
_CONDITION = re.compile(r"(<=|>=|<>|<|>|=)\s*(-?\d+(?:\.\d+)?)")
_COMPARE = {
    "<=": operator.le,
    ">=": operator.ge,
    "<>": operator.ne,
    "<": operator.lt,
    ">": operator.gt,
    "=": operator.eq,
}
_ROUNDING = Context(prec=1_000, rounding=ROUND_HALF_UP)
_DATE_WORDS = re.compile(r"\A(?:[\s日時分秒.,]|[（(]\s*(?:曜日?)?[)）]|曜日)*|(?:令和|平成|昭和|[RHS])?元?年?\Z")
_DIGITS, _WEEKDAYS = ("0", "#", "?"), ("aaa", "aaaa", "ddd", "dddd")
_UNKNOWN = "!"
_SECONDS = {"h": 3600, "m": 60, "s": 1}
_THOUSANDS = re.compile(r"[0#?](,+)(?![,0#?])")  # each of these commas divides by 1,000
_MAGNITUDES = {"千": 10**3, "万": 10**4, "百万": 10**6, "億": 10**8}
_SCALED = re.compile(r"(\D*)(\d[\d,]*(?:\.\d+)?)\s*(千|百?万|億)(?!.?(?:以|未満))(\D*)")


class _Section(NamedTuple):
    """One section of an Excel number format.

    Each of `parts` is `(format code, literal text)`, with one of them empty.
    """

    parts: list[tuple[str, str]]
    condition: tuple[str, float] | None
    codes: str  # the first character of each part's code


@lru_cache(maxsize=256)
def _sections(code: str) -> list[_Section]:
    found: list[_Section] = []
    parts: list[tuple[str, str]] = []
    condition = None
    for match in (*_TOKEN.finditer(code[:LONGEST_FORMAT]), None):
        name = ";" if match is None else (match["code"] or "").lower()
        if match is None or name == ";":
            found.append(_Section(parts, condition, "".join(one[:1] for one, _ in parts)))
            parts, condition = [], None
        elif name:
            parts.append(({"general": "G", "g/標準": "G", "e+": "E", "e-": "E"}.get(name, name), ""))
        elif re.fullmatch("[A-SU-Ya-z]", match["plain"] or ""):  # a literal letter would be quoted
            parts.append((_UNKNOWN, ""))
        elif (bracket := match["bracket"]) is None:
            parts.append(("", match["quoted"] or match["escaped"] or match["plain"] or ""))
        elif said := _CONDITION.fullmatch(bracket):
            condition = said[1], float(said[2])
        elif re.fullmatch("h+|m+|s+", bracket, re.IGNORECASE):
            parts.append((f"[{bracket.lower()}", ""))
        elif bracket.startswith("$"):  # a currency symbol, followed by its locale
            parts.append(("", bracket[1:].partition("-")[0]))
    return found


@lru_cache(maxsize=256)
def around_text(code: str) -> list[str] | None:
    """Return the literals that the number format puts around a text value, for use as `text.join(literals)`.

    An empty list means that the format hides the text. None means that it shows the text unchanged.
    """
    sections = _sections(code)
    last = sections[-1]
    if "@" not in last.codes and len(sections) < 4:
        return None
    literals = "".join("\0" if name == "@" else text for name, text in last.parts).strip().split("\0", 1)
    literals = [one.replace("\0", "") for one in literals]
    return None if literals == ["", ""] or "G" in last.codes else [] if literals == [""] else literals


@lru_cache(maxsize=256)
def is_unsupported_format(code: str) -> bool:
    """Return whether the number format is not fully supported, so that `shown_number` may differ from
    Excel's display.
    """
    for section in _sections(code)[:3]:
        names, codes = {name for name, _ in section.parts}, section.codes
        has_words = re.search(r"[^\W\d]", "".join(text for _, text in section.parts))
        within = "".join("\0" if name else text for name, text in section.parts).split("\0")[1:-1]
        if _UNKNOWN in codes or (has_words and ("E" in codes or "?/" in codes)):
            return True
        if names & {"d", "dd"} and (re.search(r"[^\W\d年月日時分秒曜午前後T]", "".join(within)) or "m" not in codes):
            return True
        if _THOUSANDS.search(codes) and len(re.findall("[千万億]", "".join(text for _, text in section.parts))) != 1:
            return True
    return False


def in_full(shown: str, value: float) -> str:
    """Expand a number displayed in rounded units to its full value: 12,345人 for 12345 shown as 12千人 or 1.2万人.

    Any other text is returned unchanged.
    """
    if found := _SCALED.fullmatch(shown[:100]):
        unit = _MAGNITUDES[found[3]]
        if abs(float(found[2].replace(",", "")) * unit - abs(value)) <= unit / 2:
            return f"{found[1]}{Decimal(number_text(abs(value))):,}{found[4]}"
    return shown


def shown_text(text: str, code: str) -> str:
    """Apply an Excel number format to a text value: 「収納」 with the format @"課" gives 収納課."""
    literals = around_text(code)
    return text if literals is None or not text else text.join(literals)


@lru_cache(maxsize=4096, typed=True)  # a column repeats its dates
def shown_number(value: int | float, code: str, epoch: datetime) -> str:
    """Format a numeric cell by the Excel number format `code`, as a number, date or time; "" if the format hides it."""
    section, has_sign = _section_for(value, code)
    if section is None or _UNKNOWN in section.codes:
        return number_text(value)
    if set(section.codes) & set("ymdhsgera["):
        try:
            return _moment(value, section, epoch)
        except OverflowError, ValueError:
            return "#VALUE!"
    return ("-" * (has_sign and value < 0) + _number(abs(value), section)).strip()


def _section_for(value: float, code: str) -> tuple[_Section | None, bool]:
    """Return the format section that applies to `value` (None if none does), and a flag for the sign.

    The flag says whether a minus sign must be added if the value is negative.
    """
    sections = [one for one in _sections(code)[:3] if "@" not in one.codes]
    if not sections or not code:
        return None, True
    if any(one.condition for one in sections):
        fitting = (one for one in sections if not one.condition or _COMPARE[one.condition[0]](value, one.condition[1]))
        return next(fitting, None), True
    at = 1 if value < 0 else 2 if value == 0 else 0
    return (sections[at], False) if at < len(sections) else (sections[0], True)


def _number(value: float, section: _Section) -> str:
    parts, codes = section.parts, section.codes
    if "E" in codes or "?/" in codes:  # an exponent or a fraction would round what people want in full
        return number_text(value)
    places = [at for at, (name, _) in enumerate(parts) if name in _DIGITS]
    point = next((at for at, (name, _) in enumerate(parts) if name == "."), len(parts))
    whole_places, fraction_places = [at for at in places if at < point], [at for at in places if at > point]
    texts = [number_text(value) if name == "G" else text or name.strip("0#?,") for name, text in parts]
    thousands = _THOUSANDS.search(codes)
    if places:
        scale = 2 * codes.count("%") - 3 * len(thousands[1] if thousands else "")
        number = Decimal(number_text(value)).scaleb(scale, _ROUNDING)
        number = number.quantize(Decimal(1).scaleb(-len(fraction_places)), context=_ROUNDING)
        whole, _, fraction = f"{number:f}".partition(".")
        whole = whole.lstrip("0").zfill(len("".join(parts[at][0] for at in whole_places).lstrip("#?")))
        whole = whole or "0" * bool(thousands and value)
        if whole and re.search("[0#?],+[0#?]", codes):
            whole, whole_places = f"{int(whole):,}", whole_places[-1:]
        for at in reversed(whole_places[1:]):
            texts[at], whole = whole[-1:], whole[:-1]
        texts[whole_places[0] if whole_places else point] = whole + ("" if whole_places else ".")
        for at, digit in zip(fraction_places, fraction.rstrip("0").ljust(len(fraction), " "), strict=True):
            texts[at] = digit.strip() or "0" * (parts[at][0] == "0")
    return in_full("".join(texts), value) if thousands else "".join(texts)


def _moment(value: float, section: _Section, epoch: datetime) -> str:
    codes = section.codes
    moment, names = from_excel(value, epoch), {name for name, _ in section.parts}
    if set(codes) & set("hs[") and not set(codes) & set("yder") and not names & set(_WEEKDAYS):
        return _clock(value, section)
    if not isinstance(moment, datetime):
        return moment_text(moment)
    if names - {""} <= set(_WEEKDAYS):
        day, english = "月火水木金土日"[moment.weekday()], calendar.day_name[moment.weekday()]
        words = dict(zip(_WEEKDAYS, (day, f"{day}曜日", english[:3], english), strict=True))
        return "".join(words.get(name, text) for name, text in section.parts).strip()
    if names & {"d", "dd"} or moment.date() < FIRST_DAY or not set(codes) & set("ymer"):
        marked = "".join("\0" if name and name not in _WEEKDAYS else text for name, text in section.parts)
        lead, trail = marked.partition("\0")[0], marked.rpartition("\0")[2]
        return whole_day(moment if "h" in codes else datetime.combine(moment, datetime.min.time()), lead, trail)
    if "m" in codes and (not set(codes) & set("er") or names & {"mmm", "mmmm", "mmmmm"}):
        trail = "".join(text for _, text in section.parts).partition("月")[2]
        return f"{moment.year}年{moment.month}月{trail}"
    return _partial_date_text(moment, section)


def _clock(value: float, section: _Section) -> str:
    """Format an Excel time value as a 24-hour time of day, or as a duration if the format has [h]."""
    seconds, texts = round(abs(value) * 86_400), ["-" * (value < 0)]
    for name, text in section.parts:
        unit = name.lstrip("[")[:1]
        if unit in _SECONDS:
            count = seconds // _SECONDS[unit]
            is_padded = len(name.lstrip("[")) > 1 or (name == "h" and ("", ":") in section.parts)
            texts.append(str(count if name[0] == "[" else count % (24 if unit == "h" else 60)).zfill(1 + is_padded))
        else:
            texts.append(text)
    return re.sub(r"(?<=:\d\d):00", "", "".join(texts)).strip()


def whole_day(moment: datetime, lead: str = "", trail: str = "") -> str:
    """Return the date, and its time if any, in ISO form with the words that its format puts around it.

    Examples of such words are 「自」, 「～」 and 「現在」.
    """
    return (_DATE_WORDS.sub("", lead) + moment_text(moment) + _DATE_WORDS.sub("", trail)).strip()


def _partial_date_text(moment: datetime, section: _Section) -> str:
    """Format a date whose number format shows only a year, fiscal year or month.

    A year of the Japanese era gets the era's name if the format omits it.
    """
    era = era_of(moment.date())
    year, literals = era.year_of(moment.year), "".join(text for _, text in section.parts)
    unsaid = "" if "g" in section.codes or re.search("[令平昭RHS]", literals) else era.name
    words = {"g": era.letter, "gg": era.name[0], "ggg": era.name, "e": f"{unsaid}{year}", "ee": f"{unsaid}{year:02}"}
    words |= {"r": f"{era.name}{year}", "rr": f"{era.name}{year}", "m": str(moment.month), "mm": f"{moment.month:02}"}
    return "".join(
        str(moment.year) if name.startswith("y") else words.get(name, text or name) for name, text in section.parts
    ).strip()
