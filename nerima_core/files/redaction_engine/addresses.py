"""Finds Japanese addresses (住所) in text: a place name, its block numbers, and the building after them."""

import re
from collections.abc import Iterator

from nerima_core.files.redaction_engine.lexicon import PLACE, Lexicon
from nerima_core.files.redaction_engine.patterns import (
    DATE,
    HIRAGANA,
    KANJI,
    KATAKANA,
    NUMERAL,
    POSTAL_CODE,
    Span,
    kanji_to_digits,
)

_PREFECTURE = re.compile(
    "北海道|東京都|京都府|大阪府|(?:青森|岩手|宮城|秋田|山形|福島|茨城|栃木|群馬|埼玉|千葉|神奈川|新潟|富山|石川|福井|山梨|"
    "長野|岐阜|静岡|愛知|三重|滋賀|兵庫|奈良|和歌山|鳥取|島根|岡山|広島|山口|徳島|香川|愛媛|高知|福岡|佐賀|長崎|熊本|大分|"
    "宮崎|鹿児島|沖縄)県"
)
_N = rf"(?:\d+|[{NUMERAL}]{{1,5}})"
_DASH = r" ?[-ー一の|丨] ?"
_NUMBERS = re.compile(
    rf"(?P<worded>{_N} ?(?:丁目|番地|番(?= ?{_N} ?号))"
    rf"(?: ?[東西南北]?の?{_N}(?: ?(?:番地?|号室?)|(?![\d年月日人名回時階])))"
    rf"{{0,3}}(?:{_DASH}{_N}(?:号室?)?)*)"
    rf"|(?P<dashed>\d{{1,5}}(?:{_DASH}[A-Z]?\d{{1,4}}){{1,4}}(?:号室?)?(?![\d年月日時人名回%])"
    rf"|[{NUMERAL}]{{1,4}}(?:[-ーの|丨 ][{NUMERAL}]{{1,4}}){{1,4}}(?![{NUMERAL}年月日時人名回]))"
    r"|(?P<bare>\d{1,5}(?:番\d*|(?![\d,.:/年月日時分人名回件円歳階世か号条%A-Za-z]))"
    rf"|[〇一二三四五六七八九]{{2,5}}(?:番|(?![{KANJI}])))"
)
_PLACE_LETTER = re.compile(
    rf"[{KANJI}{KATAKANA}]|[がのつ][丘台森里内宮島原関谷浜崎木野出杜川沢]|(?<=[市区])[おご]|\d+[条線]"
)
_KANA_TOWN = re.compile(
    rf"(?:(?<=[都道府県郡市区])|(?<![{KANJI}{HIRAGANA}]))(?![はがのにをでとも])[{HIRAGANA}]{{2,5}}[市区町村野台]"
)
_LEAD = re.compile(
    r".*(?:住所地?|所在地|本籍地?|居所|現在|自宅|実家|以前|当時|場所|[居出入務絡付送]先|住民票|番号|電話)"
)
_TOWN = re.compile(r".[市区町村郡]|大字")
_HOUSES = (
    "荘|ハイツ|コーポ|マンション|アパート|メゾン|ビル|レジデンス|ハウス|コート|パレス|ヒルズ|タワー|ハイム|テラス|団地|住宅|寮|"
    "ヴィラ|ビラ|カーサ|シャトー|ホームズ|プラザ|ガーデン|館|号棟"
)
_WORD = rf"(?:第\d|[{KANJI}{KATAKANA}A-Za-z・])"
_ROOM = (
    rf" ?(?:[A-Z]-?)?{_N}(?:号?棟 ?{_N}|-\d{{1,4}})?(?:号室?|階|F|[A-Z](?![A-Za-z]))?(?![\d年月日時人名回円歳]|[-(.]\d)"
)
_KANA_WORD = rf"(?:{_WORD}|(?!から|まで|です|[はにをへでと])[{HIRAGANA}]|(?<=[{HIRAGANA}])[{HIRAGANA}](?={_WORD}))"
_BUILDING = re.compile(
    rf" ?(?!電話|携帯|連絡|TEL|Tel|FAX|昭和|平成|令和|[のが])(?:"
    rf"{_KANA_WORD}{{0,12}}?(?:{_HOUSES})(?:(?: ?{_KANA_WORD}{{1,10}}?)??{_ROOM}(?![{NUMERAL}])|{_WORD}{{0,8}})"
    rf"|{_WORD}{{2,16}}(?:が丘)?(?: {_WORD}{{1,10}})?(?= ?\d){_ROOM}|{_WORD}{{1,20}}(?:号室|〇[一二三四五六七八九])"
    rf"|\d{{1,4}}(?:号室?|階))"
)
_LONE_BUILDING = re.compile(rf"{_WORD}{{0,10}}(?:{_HOUSES}){_WORD}{{0,8}} ?(?:\d{{3,4}}(?:号室?|$)|\d+号室)")
_LIVES = re.compile(r"在住|[にで](?:住|居住|在住|一人暮|暮ら)|[へに](?:転居|転出|引っ?越)|の(?:実家|自宅)")


def addresses(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the span of each address in `text`, including the postal code before it and the building after it.

    Buildings with a room number, and postal codes that have 〒 or are the whole text, are also found by themselves, so
    spans may overlap.
    """
    places = [word for word in lexicon.words(text) if word.kind == PLACE]
    named = {at for word in places for at in range(word.start, word.end)}
    in_kana = {at for match in _KANA_TOWN.finditer(text) for at in range(*match.span())}
    dates = {at for date in DATE.finditer(text) for at in range(*date.span())}
    end = 0
    for numbers in _NUMBERS.finditer(text):
        if numbers.start() < end or numbers.start() in dates:
            continue
        start = _place_start(text, numbers.start(), end, named | in_kana)
        if _is_address(
            numbers, text[start : numbers.start()].strip(), not named.isdisjoint(range(start, numbers.end()))
        ):
            building = _BUILDING.match(text, numbers.end())
            end = building.end() if building and not _is_next_field(building[0]) else numbers.end()
            yield _with_postal_code(text, start), end
    yield from (match.span() for match in _LONE_BUILDING.finditer(text))
    yield from (code.span() for code in POSTAL_CODE.finditer(text) if "〒" in code[0] or code[0] == text)


def plain(address: str) -> str:
    """Normalize an address for comparison, as in 練馬区豊玉北9-81-4: no postal code or prefecture, numbers hyphenated.

    `address` must have passed through `folded` already.
    """
    address = _PREFECTURE.sub("", POSTAL_CODE.sub("", address, count=1) or address)
    return re.sub(r"(?<=\d)(?:丁目|番地の?|番|号室?|[のー])", "-", kanji_to_digits(address)).strip("-〒")


def _place_start(text: str, numbers: int, limit: int, named: set[int]) -> int:
    """Return the index at which the place name before an address's numbers begins."""
    start = numbers
    while start > max(limit, numbers - 40):
        is_inner_space = text[start - 1] == " " and (start == numbers or text[start - 2] in "都道府県郡市区町村")
        is_in_name = text[start - 1] not in "がのつ" or bool(re.match(rf"[{KANJI}]", text[max(0, start - 2)]))
        if not (is_inner_space or start - 1 in named or (is_in_name and _PLACE_LETTER.match(text, start - 1))):
            break
        start -= 1
    if prefecture := _PREFECTURE.search(text, start, numbers):
        return prefecture.start()
    lead = _LEAD.match(text, start, numbers)
    start = lead.end() if lead else start
    return start + (text[start] == " ")


def _is_address(numbers: re.Match[str], place: str, is_named: bool) -> bool:
    if numbers["worded"]:
        return bool(place) or bool(re.search("丁目.", numbers[0]))
    if len(place) < 2 or place.endswith(("第", "番号")) or numbers[0].startswith("0"):
        return False
    if numbers["dashed"]:
        return bool(_TOWN.search(place)) or is_named or bool(re.fullmatch(r"\d\d?-\d\d?-\d\d?(-\d+)?", numbers[0]))
    is_office = re.search("役所|役場|[区市町村]立|[課係所校院館会]$", place)
    return bool(re.search(r".[市区郡].*[町村字].|[県郡].+[市町村].|大字|.市.{2,}$", place)) and not is_office


def _is_next_field(words: str) -> bool:
    """Return whether text that looks like a building's name is really the next field of a form, or another address."""
    is_address = _TOWN.search(words[:8]) and not re.search(_HOUSES, words)
    return bool(is_address or re.search("氏 ?名|住 ?所|電 ?話|生年月日|連絡先|続柄", words))


def _with_postal_code(text: str, start: int) -> int:
    codes = POSTAL_CODE.finditer(text, max(0, start - 13), start)
    return next((code.start() for code in codes if not text[code.end() : start].strip()), start)


def towns(text: str, lexicon: Lexicon) -> Iterator[tuple[Span, bool]]:
    """Yield (span, is a home) for each place name without numbers: a town with its city, or where somebody lives."""
    named = {at for word in lexicon.words(text) if word.kind == PLACE for at in range(word.start, word.end)}
    marks = "".join("x" if at in named or text[at] in "市区町村郡" else " " for at in range(len(text)))
    for run in re.finditer("x{3,}", marks):
        place, is_compound = text[slice(*run.span())], re.match(rf"[{KANJI}{KATAKANA}\d]", text[run.end() :][:1])
        is_home = bool(_LIVES.match(text, run.end()) and _TOWN.search(place))
        if is_home or (re.search(".[市区郡].+[^市区]$", place) and not is_compound):
            yield run.span(), is_home or bool(re.search("(?:住所|本籍|自宅|実家|居所).?.?$", text[: run.start()][-4:]))
