"""Regular expressions that find phone and ID numbers, dates of birth and email addresses in normalized text."""

import re
from collections.abc import Iterator

Span = tuple[int, int]

KANJI = "一-鿿々〆ヶ\U00020000-\U0003ffff"
KATAKANA = "ァ-ヺー"
HIRAGANA = "ぁ-ゖ"
NUMERAL = "0-9〇一二三四五六七八九十百千"
_DIGITS = str.maketrans("〇一二三四五六七八九", "0123456789")
_MISREAD = str.maketrans("OoDQθlI|", "00000111")
_AS_KANA = str.maketrans("卜力口工夕二八一1|丨", "トカロエタニハーーーー")

_GAP = r"(?: ?[-ー‐・.()] ?| )"
_PHONE = re.compile(rf"(?<![\d-])(?:\+81{_GAP}?|\(0|0)[1-9]\d{{0,3}}{_GAP}?\d{{1,4}}{_GAP}?\d{{3,4}}(?!\d|-\d)")
# In vertical writing the OCR takes a dash for 一 or 1, or drops it.
_KANJI_PHONE = re.compile(r"[〇0O](?:[ ー|丨lI(),、-]{0,3}[〇0O一二三四五六七八九1]){8,12}")
_LOCAL_PHONE = re.compile(r"(?:電話|TEL|Tel|FAX|Fax|携帯|連絡先|☎)[^\d]{0,5}(\d[\d ()ー-]{5,15}\d)(?![\d年月])")
_TWELVE = re.compile(
    r"(?<![\d-])\d{4}(?: ?[-ー] ?| )?\d{4}(?: ?[-ー] ?| )?\d{4}(?!\d|-\d)|(?<![\d-])(?:\d ?){11}\d(?!\d)"
)
_MAIL = re.compile(r"[A-Za-z0-9][\w.+-]* ?@ ?[\w-]+(?:[.,] ?[a-z0-9-]+|\.[A-Z]+)+", re.ASCII)
POSTAL_CODE = re.compile(r"[〒干テT]?(?<![\d-]) ?\d{3} ?[-ー] ?\d{4}(?![\d-])|〒 ?[\d〇一二三四五六七八九ー-]{7,8}")
ID_LABEL = (
    r"(?:被保険者[証等]?|組合員等?|加入者等?|受給者証?|口座|年金|免許証?|旅券|在留カード|手帳|保険証|宛名|世帯)の?(?:記号・?)?番号"
    "|記号・番号|住民票コード|宛名コード"
)
_ID = re.compile(
    rf"(?:{ID_LABEL})[ :は(第]{{0,3}}((?:[A-Z]{{0,2}}|[{KANJI}]{{1,3}} ?)\d[\d ・-]{{3,}}\d[A-Z]{{0,2}})(?![\d年])"
)

_ERAS = {"明治": 1867, "大正": 1911, "昭和": 1925, "平成": 1988, "令和": 2018}
_ERA_YEARS = _ERAS | {era[0]: year for era, year in _ERAS.items()} | dict(zip("MTSHR", _ERAS.values(), strict=True))
_N = rf"[{NUMERAL}](?: ?[{NUMERAL}]){{0,3}}"
DATE = re.compile(
    rf"(?:(?P<era>{'|'.join(_ERA_YEARS)})[ .]?(?P<of_era>元|{_N})"
    rf"|(?<![\d-])(?P<year>(?:19|20)\d\d|[一二][九〇][{NUMERAL}]{{2}}))"
    rf"(?: ?\([^()]{{2,7}}\))? ?(?:年 ?{_N} ?月(?: ?{_N} ?[日曰])?|[./・,-] ?\d\d? ?[./・,-] ?\d\d?(?!\d))"
)
_BORN_BEFORE = re.compile(r"(?:生年月日|誕生日|出生日?|生まれは)[^\d。]{0,8}$")
_BORN_AFTER = re.compile(r"[ )]?(?:に|の)?(?:生(?![活徒産命じ涯計])|出生|誕生)|[ 、(]{1,2}満?\d+[歳才]")


def fix_ocr_lookalikes(text: str) -> str:
    """Correct the look-alikes that the OCR puts for digits, katakana and 丁目. The text keeps its length."""
    between = r"(?<![A-Za-z@._])(?=[\dOoDQθlI|-]*\d[\dOoDQθlI|-]*\d)[\dOoDQθlI|-]+(?![A-Za-z@])"
    text = re.sub(between, lambda match: match[0].translate(_MISREAD), text)
    among_kana = rf"(?<=[{KATAKANA}])(?:[卜|丨]|[力口工夕二八一1](?=[{KATAKANA}]))|卜(?=[{KATAKANA}])"
    text = re.sub(among_kana, lambda match: match[0].translate(_AS_KANA), text)
    return re.sub(rf"(?<=[{NUMERAL}])[T了](?=[目自])", "丁", text).replace("丁自", "丁目")


def kanji_to_digits(text: str) -> str:
    """Convert the kanji numerals in the text to Arabic digits: both 八十一 and 八一 become 81."""

    def figures(match: re.Match[str]) -> str:
        digits = match[0].translate(_DIGITS)
        if digits.isdecimal():
            return digits
        units = {"千": 1000, "百": 100, "十": 10, "": 1}
        parts = re.findall(r"(\d*)([千百十]?)", digits)
        return str(sum(int(count or 1) * units[unit] for count, unit in parts if count or unit))

    return re.sub("[〇一二三四五六七八九十百千]{1,12}", figures, text)


def phones(text: str) -> Iterator[Span]:
    """Yield the spans of phone numbers: those of ten or eleven digits, and shorter ones after a label such as 電話."""
    for match in _PHONE.finditer(text):
        digits = re.sub(r"\D", "", match[0].replace("+81", "0"))
        if len(digits) == 10 or (len(digits) == 11 and digits[2] == "0"):
            yield match.start() + (match[0][0] == "(" and match[0].count("(") > match[0].count(")")), match.end()
    yield from (match.span() for match in _KANJI_PHONE.finditer(text) if re.search("[二三四五六七八九]", match[0]))
    yield from (match.span(1) for match in _LOCAL_PHONE.finditer(text) if _is_short_phone(match[1]))


def _is_short_phone(text: str) -> bool:
    return len(re.sub(r"\D", "", text)) <= 10 and not DATE.match(text)


def mail_addresses(text: str) -> Iterator[Span]:
    """Yield the spans of email addresses, allowing for the spaces and commas that the OCR puts in them."""
    return (match.span() for match in _MAIL.finditer(text)) if "@" in text else iter(())


def my_numbers(text: str, *, is_likely: bool) -> Iterator[Span]:
    """Yield the spans of My Numbers (個人番号): twelve digits with a valid check digit.

    With `is_likely` (a scan, or a page that mentions My Number), any twelve digits count unless labelled as another
    number.
    """
    for match in _TWELVE.finditer(text):
        *digits, check = map(int, re.sub(r"\D", "", match[0]))
        rest = sum(digit * (at % 6 + 2) for at, digit in enumerate(reversed(digits))) % 11
        is_other = re.search(r"(?<!個人)(?<!の)番号[ :]?$", text[: match.start()])
        if check == (0 if rest < 2 else 11 - rest) or (is_likely and not is_other):
            yield match.span()


def other_numbers(text: str) -> Iterator[Span]:
    """Yield the spans of insurance, account, licence and similar ID numbers that follow their label."""
    return (match.span(1) for match in _ID.finditer(text))


def year_of(date: re.Match[str]) -> int:
    """Return the Gregorian year of a match of `DATE`."""
    figures = re.sub(r"\D", "", kanji_to_digits((date["year"] or date["of_era"]).replace("元", "1")))
    return _ERA_YEARS.get(date["era"], 0) + int(figures or 0)


def birth_dates(text: str, latest_year: int) -> Iterator[Span]:
    """Yield the spans of dates that the context marks as dates of birth, and of old full dates.

    A date is old if it is before 1990 or over 12 years before `latest_year`, the latest year in the document.
    """
    for date in DATE.finditer(text):
        is_old = year_of(date) < max(1990, latest_year - 12) and not date[0].endswith("月")
        if is_old or _BORN_BEFORE.search(text[: date.start()][-16:]) or _BORN_AFTER.match(text, date.end()):
            yield date.span()
