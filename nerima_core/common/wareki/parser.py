"""Splits a date text into its parts (era, year, month, day), without checking that such a day exists."""

import re
import unicodedata
from dataclasses import dataclass

from nerima_core.common.text import fold_dashes
from nerima_core.common.wareki.eras import ERA_PATTERN, ERAS, Era, era_named
from nerima_core.common.wareki.errors import AmbiguousError, UnreadableError

_ERA = rf"(?P<era>{ERA_PATTERN})"
_YEAR_FORMS = (
    rf"{_ERA}(?P<year>元|[0-9]{{1,4}})年(?:\((?P<western>[0-9]{{4}})年\))?",  # 令和3年, 令和3年（2021年）
    rf"(?P<western>[0-9]{{4}})年(?:\({_ERA}(?P<year>元|[0-9]{{1,4}})年\))?",  # 2021年, 2021年（令和3年）
    rf"{_ERA}(?P<year>元|[0-9]{{1,2}})\((?P<western>[0-9]{{4}})\)年",  # 令和3（2021）年
    rf"(?P<western>[0-9]{{4}})\({_ERA}(?P<year>元|[0-9]{{1,2}})\)年",  # 2021（令和3）年
    r"(?P<year>元|[0-9]{1,2})年",  # 3年: the era is implied
)
# The number before 月 or 日 may be missing, in a partly filled template (平成12年4月　日).
_MONTH_AND_DAY = r"(?:(?P<month>[0-9]{1,2})?月(?:(?P<day>[0-9]{1,2})?日|(?P<part>末日?|[初上中下]旬))?)?"
_SEPARATED = r"(?P<sep>[./-])(?P<month>[0-9]{1,2})(?:(?P=sep)(?P<day>[0-9]{1,2})|(?P<part>末日?|[初上中下]旬))?"
_FORMS = tuple(
    re.compile(form)
    for form in (
        *(year + _MONTH_AND_DAY for year in _YEAR_FORMS),
        rf"(?:{_ERA}(?P<fiscal>元|[0-9]{{1,4}})|(?P<western>[0-9]{{4}})|(?P<fiscal2>元|[0-9]{{1,2}}))年度",
        r"(?P<month>[0-9]{1,2})月(?:(?P<day>[0-9]{1,2})?日|(?P<part>末日?|[初上中下]旬))?",  # 8月: the year is implied
        r"(?P<day>[0-9]{1,2})日",  # 18日: the year and month are implied
        rf"{_ERA}(?P<year>元|[0-9]{{1,4}}){_SEPARATED}",  # R4.6.1
        rf"(?P<western>[0-9]{{4}}){_SEPARATED}",  # 2022/6/1
        r"(?P<year>元|[0-9]{1,2})(?P<sep>[./-])(?P<month>[0-9]{1,2})(?P=sep)(?P<day>[0-9]{1,2})",  # 4.6.1
        rf"{_ERA}(?P<year>[0-9]{{2}})(?P<month>[0-9]{{2}})(?P<day>[0-9]{{2}})",  # R040601
        r"(?P<western>[0-9]{4})(?P<month>[0-9]{2})(?P<day>[0-9]{2})",  # 20220601
        rf"{_ERA}(?P<year>元|[0-9]{{1,4}})|(?P<western>[0-9]{{4}})",  # R4, 2022
    )
)
_TAIL = re.compile(
    r"(?P<core>.+?)"
    r"(?:\((?P<weekday>[月火水木金土日])(?:曜日?)?(?:・?祝日?)?\))?"
    r"(?:(?P<open>以降(?:継続)?)|現在|時点|付け?|頃|ごろ|予定)?"
)
# Matches an unfilled date template: 令和　年　月　日, 年　月, 年　月　日から, 年　月　日以降継続, or an empty text.
_TEMPLATE = re.compile(rf"(?:(?:{'|'.join(era.name for era in ERAS)})?年)?(?:月日?)?(?:から|まで|以降継続)?")
_BRACKETED = re.compile(r"[【〔\[(](?P<inside>.*)[】〕\])]")
_TWO_FIGURES = re.compile(r"(?P<first>[0-9]{1,2})[./-](?P<second>[0-9]{1,2})")


@dataclass(frozen=True)
class Parts:
    """The components of a date text, such as era, year, month and day. Those that it omits are None or False."""

    era: Era | None = None
    year: int | None = None  # year of the era; 元 = 1
    western: int | None = None
    month: int | None = None
    day: int | None = None
    part: str | None = None  # part of the month: 末, 初旬 …
    weekday: str | None = None
    fiscal: bool = False
    is_open: bool = False


def squeeze(text: str) -> str:
    """Normalize a date text for pattern matching: NFKC, upper case, one kind of dash, no spaces, no outer brackets.

    NFKC handles ㋿ and full-width characters. Spaces are removed because documents space out letters (平 成 25年, 2 5
    日), and Unicode format characters because they come with pasted cells.
    """
    folded = fold_dashes(unicodedata.normalize("NFKC", text)).upper()
    bare = "".join(c for c in folded if not c.isspace() and unicodedata.category(c) != "Cf")
    match = _BRACKETED.fullmatch(bare)
    return match["inside"] if match else bare


def is_template(squeezed: str) -> bool:
    """Return whether a normalized date text is empty or an unfilled template, such as 令和年月日."""
    return _TEMPLATE.fullmatch(squeezed) is not None


def read(text: str) -> Parts:
    """Split a date text into its `Parts`. The text must not be an unfilled template.

    Raises UnreadableError if no format matches, or AmbiguousError if the text can be read in two ways.
    """
    tail = _TAIL.fullmatch(squeeze(text))
    found = tail and _first_form(tail["core"])
    if not tail or not found:
        raise _parse_error(text)
    era, fiscal = found.get("era"), found.get("fiscal") or found.get("fiscal2")
    return Parts(
        era=era_named(era) if era else None,
        year=_number(fiscal or found.get("year")),
        western=_number(found.get("western")),
        month=_number(found.get("month")),
        day=_number(found.get("day")),
        part=found.get("part"),
        weekday=tail["weekday"],
        fiscal="年度" in tail["core"],
        is_open=tail["open"] is not None,
    )


def _first_form(core: str) -> dict[str, str | None] | None:
    for form in _FORMS:
        if match := form.fullmatch(core):
            # A text that has a day but leaves the month blank (令和4年　月5日) is not a date.
            return None if match.groupdict().get("day") and "年月" in core else match.groupdict()
    return None


def _number(figure: str | None) -> int | None:
    return 1 if figure == "元" else int(figure) if figure else None


def _parse_error(text: str) -> UnreadableError | AmbiguousError:
    squeezed = squeeze(text)
    if two := _TWO_FIGURES.fullmatch(squeezed):
        first, second = two["first"], two["second"]
        readings = {f"「R{first}.{second}」": int(second), f"「{first}月{second}日」": int(first)}
        if advice := "または".join(words for words, month in readings.items() if 0 < month <= 12):
            return AmbiguousError(f"「{squeezed}」は年と月か、月と日か、分かりません。{advice}と入力してください。")
    if "から" in squeezed or "まで" in squeezed:
        return UnreadableError("「から」「まで」は付けずに、日付を1つだけ入力してください。")
    shown = text.strip() if len(text.strip()) <= 30 else text.strip()[:30] + "…"
    return UnreadableError(
        f"「{shown}」は日付として読めません。R4.6.1、令和4年6月、2022/6/1 のように入力してください。"
    )
