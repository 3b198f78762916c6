"""Cleans an imported value according to its kind, and warns about one that looks wrong."""

import re
import unicodedata
from enum import Flag, auto
from functools import cache, lru_cache

from nerima_core.common.plausibility.outliers import PAGE_NUMBER, TOTAL
from nerima_core.common.text import strip_invisible, without_radicals
from nerima_core.common.values.counts import QUALIFIER


class ValueKind(Flag):
    """The kind of an imported value, which selects its plausibility checks. NAME is any other single-line text."""

    PERSON = auto()
    ORGANISATION = auto()
    NAME = auto()
    COUNT = auto()
    DATE = auto()
    CHOICE = auto()
    ITEMS = auto()
    TEXT = auto()


_PARTIES = ValueKind.PERSON | ValueKind.ORGANISATION
_NAMES = _PARTIES | ValueKind.NAME
_FIGURES = ValueKind.COUNT | ValueKind.DATE
_ANY = _NAMES | _FIGURES | ValueKind.CHOICE | ValueKind.ITEMS | ValueKind.TEXT
_UNUSUAL = re.compile("[※*＊†注\\[¹²³⁴-⁹₀-₉①-⑳⓫-⓾❶-➓\u00ad\u200b-\u200d\u2060\ufeff\u2e80-\u2fd5\u3099\u309a]")
_VOICED = re.compile(".[\u3099\u309a]")
_RAISED = r"(?<![mｍ⁰¹²³⁴-⁹])(?<!×10)[※*＊注]?⁽?[⁰¹²³⁴-⁹]+⁾?"  # excludes m² and powers of ten
_RAISED_MARK = re.compile(rf"(?<=\S){_RAISED}")
_MARK = re.compile(
    rf"(?<=[^\s*＊])[ 　]?(?:{_RAISED}|[（(\[［](?:[※*＊†]|注)\s?\d{{0,2}}[)）\]］]|\[\d\]"
    r"|(?:※+|†|(?<![*＊])[*＊]|(?<![受発外])注(?=\d))\d{0,2}(?=[^\S\n]*(?:[、,，\n※（(]|\Z)))"
)
_SMALL = "[₀-₉①-⑳⓫-⓾❶-➓]"  # a number parser would merge these into the adjacent digits
_MARK_OF_FIGURE = re.compile(rf"(?<=\d){_SMALL}+(?=[人名件]?\s*\Z)")
# Matches the UTF-8 bytes of Japanese. UTF-8 text that was misread as CP932 yields them when encoded as CP932 again.
_MISREAD = re.compile(rb"[\xe3-\xe9][\x80-\xbf]{2}[\xe3-\xe9][\x80-\xbf]{2}(?:(?<=\A.{6})\Z|[\xe3-\xe9][\x80-\xbf]{2})")
_HALF_KANA = re.compile("[｡-ﾟ]")
_COMMON, _RARE = 0x829F, 0x989F  # where kana and the kanji of JIS level 2 begin in CP932
_KANJI = "一-鿿々"
_SIGN = f"(?:{_SMALL}|[⑴-⒇★☆◆◇●▲△▼▽])"
_GARBLED = "文字化けと思われる文字があります。"
_NOTE = "注記やページ番号と思われる部分があります。"
_CUT_OFF = "名称が途中で切れているようです。"
_BEFORE_COUNT = "数の前に語句があります。概数は「約100」、下限は「100人以上」のように入力します。"
_OTHER_KIND = "この項目の値ではないようです。"
_EXAMPLE = "記入例または伏せ字と思われます。"
_POSTS = "[会課部局室所校園社座学院係]長|委員|教授|講師|[護計理労書]士|医師|代[表理]|理事|議員|欠員|大学|協会|会社|法人"
_FORM = "(?:株式|有限|合同)会社|(?:社団|財団|福祉|活動)法人|[（(][株有福][)）]|[㈱㈲]"
_UNIT = "[社件名人者課部円]|団体|法人"
_STAND_IN = "(?:該当)?なし|不明|同[上左右]記?|.*(?:の(?:とおり|通り)|参照)|別紙|(?i:null|nan|none|n/a|true|false)"
# EUC-JP misread as CP932 yields unpronounceable sequences of half-width kana.
_NO_SYLLABLE = (
    "[｡-ﾟ](?:(?<![ｳｶ-ﾄﾊ-ﾎ])ﾞ|(?<![ﾊ-ﾎ])ﾟ|(?<![ｷｼﾁﾆﾋﾐﾘﾃﾌﾞﾟ])[ｬｭｮ]|(?<![ｲｳｸｼﾁﾂﾃﾄﾌﾞ])[ｧ-ｫ]|(?<=[､･]).[､･].[､･]|[\uf8f0-\uf8f3])"
)
# Patterns for long texts match a character first and look behind afterwards, which is several times faster.
_WARNING_PATTERNS = (
    (_ANY, _NO_SYLLABLE, _GARBLED),
    (_NAMES, r"\A(?:[｣ｰ-ﾏ][｡-ﾟ・] ?){3,}\Z|､.､|ｦ(?<!ｶｦ)", _GARBLED),  # misread EUC-JP bytes of common kanji and kana
    (_PARTIES, r"\A(?:[ｰ-ﾏ][｡-ﾟ・] ?)+[ｰ-ﾚ･・]?\Z", _GARBLED),  # even a few such pairs; the last may be cut
    (_PARTIES, "[ァ-ヶ][一力口夕卜][ァ-ヶ]|[力口夕卜工]ー|会杜", "形の似た別の文字と思われる部分があります。"),
    (_ANY, r"[\ufffd\ufffc]|[縺繧繝][^ぁ-ん縺繧繝]|[Â-ï][¡-¿]|\?\?|&#x?[0-9A-Fa-f]+;|\(cid:\d+\)", _GARBLED),
    (_ANY, r"[Œƒ‚ˆ‰‹][¡-ÿ]|_x[0-9A-F]{4}_", _GARBLED),
    (_ANY, rf"\?(?:(?<=[{_KANJI}ァ-ー].)(?=[{_KANJI}ァ-ー])|(?<![^\s、].)(?=[{_KANJI}]))", _GARBLED),
    (_NAMES | ValueKind.COUNT | ValueKind.ITEMS, r"[?？](?:(?<![ぁ-んA-Za-z/].)|(?<=\?)(?=[ぁ-鿿]))", _GARBLED),
    (_NAMES, r"[〓\u2e80-\u2fd5]|&(?:amp|nbsp|quot);", _GARBLED),
    (_PARTIES, r"[?？□■]", _GARBLED),
    (_ANY, r"^(?:#(?:REF!|N/A|VALUE!|DIV/0!|NAME\?|NUM!|##+)|\d\.\d+E\+\d+)$", "表計算ソフトのエラー表示などです。"),
    (ValueKind.ITEMS | ValueKind.TEXT, rf"(?<=\n)(?!\d+/\d+$)(?:{PAGE_NUMBER})$", _NOTE),
    (_NAMES, r"※", _NOTE),
    (_FIGURES, rf"\d\s*{_SMALL}|{_SMALL}\s*\d", _NOTE),
    (_PARTIES, rf"\A{_SIGN}|(?:{_SIGN}|[（(](?:\d\d?|再掲)[)）])\Z", _NOTE),
    (_PARTIES, r"\A(?!未定).*[（(](?:旧|[^)）]*(?:\d年|変更|廃止|予定|続き))", _NOTE),
    (ValueKind.ITEMS, r"(?<=\n)\d+$", _NOTE),
    (_PARTIES, r"\A(?!.[)）])[^（(]*[)）]|(?:[（(][^)）]*|[…・]|\.{3}|式会|\A(?:株式|有限|合同)会社)\Z", _CUT_OFF),
    (_PARTIES, rf"\A(?:{TOTAL}|{PAGE_NUMBER}|{_STAND_IN}|[（(][^（()）]*[)）])\Z", _OTHER_KIND),
    (_PARTIES, rf"(?:\A|[\s全計他]|ほか)(?:[\d,]+|(?<=[全計])[一二三四五六七八九十]+)\s*(?:{_UNIT})\Z", _OTHER_KIND),
    (_PARTIES, r"(?:[:：]|No\.|\d[-－])\s*\d+\Z|[\s合小]計(?:\Z|[（(])|@\w+\.|://", _OTHER_KIND),
    (_PARTIES, r"(?:。|現在|一覧|名簿|名称|[者社先体]名|御中|\s[様殿])\Z", _OTHER_KIND),
    (_NAMES, r"\A[（(【]?(?:記[入載])?例[)）】：:]", _EXAMPLE),
    (_PARTIES, r"(?<![一二三四五六七八九〇])([○◯〇●△×])\1", _EXAMPLE),
    (_PARTIES | ValueKind.ITEMS, r"\A(?:[RHS]|令和|平成)?\d[-\d\s,./年月日]*\Z", _OTHER_KIND),
    (ValueKind.COUNT, r"\A(?:[RHS]?\d+([-./])\d+\1\d+|[-▲]\d+|\d+\.0*[1-9]\d*|\d+\s\d+)[人名件]?\Z", _OTHER_KIND),
    (ValueKind.COUNT, rf"(?:{QUALIFIER}|[a-zａ-ｚ]{{2}}\.?)[\s:：]*\d", _BEFORE_COUNT),
    (
        ValueKind.COUNT,
        r"^(?!(?:合?計|延べ?|約|およそ|\s)+\d)[^\W\d]\D*[\d,，]+$",
        _BEFORE_COUNT,
    ),  # words before a number that has no unit
    (
        ValueKind.ORGANISATION,
        r"\A(?!未定|.*(?:[課部局室所校園館係]|センター|委員会))[^（(]*、",
        "複数の相手方と思われます。",
    ),
    (ValueKind.ORGANISATION, rf"\A(?!未定|.*(?:企業体|JV|ＪＶ))(?>.*?(?:{_FORM})){{2}}", "複数の相手方と思われます。"),
    (
        ValueKind.PERSON,
        rf"{_POSTS}|..者\Z|[\d、,，/／（(]|(?:[{_KANJI}]+\s+){{2}}\S",
        "氏名のほかの内容があるようです。",
    ),
)


def normalised(text: str, kind: ValueKind) -> str:
    """Return the value without footnote marks and common invisible characters, and with CJK radicals as kanji.

    Free text (TEXT) loses only superscript marks. A value keeps its marks if a later line of it explains them, except
    for circled or subscript digits that end a count or date.
    """
    if not _UNUSUAL.search(text):
        return text
    text = _VOICED.sub(lambda pair: unicodedata.normalize("NFC", pair[0]), strip_invisible(without_radicals(text)))
    text = _MARK_OF_FIGURE.sub("", text) if kind in _FIGURES else text
    is_explained = re.search(r"\n\s*[（(]?[※*＊†注⁽¹²³]", text)
    return text if is_explained else (_RAISED_MARK if kind is ValueKind.TEXT else _MARK).sub("", text)


def _is_mojibake(text: str) -> bool:
    """Return whether the text looks like another encoding misread as CP932.

    The signs are half-width kana together with more rare kanji than common characters.
    """
    if not _HALF_KANA.search(text):
        return False
    codes = [int.from_bytes(one.encode("cp932", "ignore")) for one in text]
    return sum(code >= _RARE for code in codes) > sum(_COMMON <= code < _RARE for code in codes)


@cache
def _warning_patterns_for(kind: ValueKind) -> list[tuple[re.Pattern[str], str]]:
    return [(re.compile(pattern, re.MULTILINE), words) for kinds, pattern, words in _WARNING_PATTERNS if kind in kinds]


@lru_cache(maxsize=4096)  # a column repeats its values
def implausibility_warning(text: str, kind: ValueKind) -> str:
    """Return a Japanese warning that quotes the suspicious part of the value, or "" if it is plausible for its kind."""
    if _MISREAD.search(text.encode("cp932", "ignore")) or _is_mojibake(text):
        return f"「{' '.join(text[:30].split())}」：{_GARBLED}"
    for pattern, words in _warning_patterns_for(kind):
        if found := pattern.search(text):
            around = text[max(found.start() - 20, 0) : found.start() + 30]
            return f"「{' '.join(around.split())}」：{words}"
    return ""
