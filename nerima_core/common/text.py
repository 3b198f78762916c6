"""Normalizes text for searching and comparing, and handles invisible and control characters."""

import re
import unicodedata

import jaconv

# Every character that a clerk, an IME or an old system may use for a hyphen or a prolonged sound mark. NFKC leaves most
# of them alone. The kanji 一 (one) looks similar but is not included.
DASHES = "-‐‑‒–—―−⁃⁻₋─━﹘﹣－ーｰ"
TILDES = "~〜～∼∽˜〰"
_DASH_TABLE = str.maketrans(dict.fromkeys(DASHES, "-"))
_TILDE_TABLE = str.maketrans(dict.fromkeys(TILDES, "~"))

# In each set, the usual form comes first, followed by its variants in names and old print (domain: characters).
_VARIANT_SETS = """
崎﨑嵜碕 高髙 吉𠮷 斉齊齐斎齋 辺邊邉 浜濱濵 沢澤 広廣 桜櫻 国國 島嶋嶌 瀬瀨 徳德 恵惠 真眞 滝瀧 富冨 峰峯 柳栁桺 桑桒
館舘 橋槗𣘺 土圡𡈽 来來 竜龍 万萬 与與 誉譽 楽樂 豊豐 満滿 宝寶寳 弥彌 稲稻 伝傳 団團 当當 灯燈 独獨 学學斈 関關 亀龜
旧舊 峡峽 暁曉 芸藝 顕顯 県縣 恒恆 黒黑 児兒 実實 寿壽 収收 従從 渋澁 浄淨 慎愼 清淸 静靜 総總 蔵藏 増增 台臺 択擇 昼晝
鋳鑄 庁廳 党黨 拝拜 売賣 発發 緑綠 塁壘 礼禮 霊靈 錬鍊 炉爐 楼樓 禄祿 野埜 桧檜 鴎鷗 淵渕渊 渓溪 松柗枩 昇曻 涼凉 宜冝
京亰 亜亞 円圓 奥奧 応應 栄榮 岳嶽 塩鹽 浅淺 縄繩 条條 荘莊 装裝 将將 巌巖 穂穗 図圖 号號 区區 会會 鉄鐵 薮藪 曽曾 薗園
翠翆 梅楳 祢禰 蛍螢 覚覺 勲勳 薫薰 経經 継繼 戸戶 産產 証證 戦戰 壮壯 巣巢 帯帶 対對 沖冲 ケヶ カヵ
""".split()  # noqa: SIM905 (as a list it would be a page long)
_VARIANTS = str.maketrans({variant: group[0] for group in _VARIANT_SETS for variant in group[1:]})
# Text copied from a PDF may contain a radical (部首) in place of the kanji of the same shape. Unicode's own mapping
# gives the old forms 戶 and 黑, and omits most of the CJK Radicals Supplement block.
_RADICALS = {code: ord(unicodedata.normalize("NFKC", chr(code))) for code in range(0x2F00, 0x2FD6)}
_RADICALS |= str.maketrans(
    "⼾⿊⺎⺐⺒⺓⺛⺝⺞⺟⺠⺩⺽⻁⻄⻆⻑⻗⻘⻝⻡⻣⻤⻨⻩⻫⻭⻯⻲",
    "戸黒兀尢巳幺旡月歹母民王臼虎西角長雨青食首骨鬼麦黄斉歯竜亀",
)
_RADICAL = re.compile("[\u2e80-\u2fd5]")
# One table for all single-character replacements, because a pass over a long text costs more than normalizing it.
_FOLDED = str.maketrans(
    {
        character: jaconv.hira2kata(character).translate(_VARIANTS).translate(_DASH_TABLE).translate(_TILDE_TABLE)
        for character in {
            *map(chr, range(0x3041, 0x30A0)),  # hiragana
            *map(chr, _VARIANTS | _DASH_TABLE | _TILDE_TABLE),
        }
    }
)
# Runs that NFKC may change, each with the preceding character that it may combine with. Only these are normalized,
# because a single full-width bracket makes NFKC slow on a whole text.
_UNUSUAL = re.compile("(?s).?[^ -~、。ぁ-ゖァ-ー一-鿿]+")

# Bidirectional control characters. They come along invisibly from other programs, and right-to-left letters do not need
# them.
_BIDI_CONTROLS = "\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069"
_MARKS = re.compile(f"[{_BIDI_CONTROLS}]")
# Characters that no stored text may contain: bidirectional controls, and control codes other than tabs and line breaks.
_CONTROL = re.compile(f"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f{_BIDI_CONTROLS}]")
# Characters with no shape or meaning: Unicode's default ignorables, except the joiners, tags and selectors below.
_ZERO_WIDTH = (
    f"{_BIDI_CONTROLS}\u00ad\u115f\u1160\u180e\u200b\u2060-\u2064\u206a-\u206f\u3164\ufeff\uffa0\ufff9-\ufffb"
    "\U0001d173-\U0001d17a\U000e0001"
)
_JOINERS, _TAGS = "\u034f\u200c\u200d", "\U000e0020-\U000e007f"
_SELECTOR = "\ufe00-\ufe0f\U000e0100-\U000e01ef"  # chooses a glyph (辻󠄀), never another character
_JOINING_SCRIPTS = "\u0590-\u109f\u1780-\u18af"  # Hebrew, Arabic, those of India and South-East Asia, Mongolian
_EMOJI = "\u2190-\u2bff\ufe0f\U0001f000-\U0001faff"
UNSEEN_RANGES = f"{_ZERO_WIDTH}{_JOINERS}{_TAGS}{_SELECTOR}"  # for a character class
_ANY_UNSEEN = re.compile(f"[{UNSEEN_RANGES}]")
_UNSEEN = re.compile(
    f"(?P<needed>[{_JOINING_SCRIPTS}][{_JOINERS}]|[{_EMOJI}]\u200d(?=[\u2600-\u2bff\U0001f000-\U0001faff])"
    f"|\U0001f3f4[{_TAGS}]+)|[{_ZERO_WIDTH}{_JOINERS}{_TAGS}]"  # tags spell a region's flag
)
_STRAY_SELECTORS = re.compile(rf"(?<![^\s{_SELECTOR}])[{_SELECTOR}]+")  # selectors that follow no character
SOFT_BREAK = re.compile("[\v\f\u2028\u2029]")  # Word's line and page breaks, Unicode's separators
_AROUND = 10  # characters of context shown on each side of a control character

_LARGEST_KEY = 2**63 - 1  # the largest value of a bigint column


def strip_invisible(text: str) -> str:
    """Remove invisible characters and convert all line breaks to LF.

    A variation selector after a character is kept, and so is a joiner that a script or an emoji needs.
    """
    if _ANY_UNSEEN.search(text):
        text = _STRAY_SELECTORS.sub("", _UNSEEN.sub(r"\g<needed>", text))
    return SOFT_BREAK.sub("\n", text.replace("\r\n", "\n").replace("\r", "\n"))


def looks_same(one: object, other: object) -> bool:
    """Return whether two values are equal, or are texts that differ only in invisible characters and
    line break style.
    """
    return one == other or (
        isinstance(one, str) and isinstance(other, str) and strip_invisible(one) == strip_invisible(other)
    )


def without_bidi_controls(text: str) -> str:
    """Remove Unicode bidirectional control characters, which get into input unintentionally and cannot be seen."""
    return _MARKS.sub("", text)


def without_radicals(text: str) -> str:
    """Replace CJK radical characters with the kanji that they look like: 区⺠部 becomes 区民部."""
    return text.translate(_RADICALS) if _RADICAL.search(text) else text


def control_character_error(text: str) -> str:
    """Return a Japanese error message that locates the control characters in `text`, or "" if it has none.

    Forms, table rows and imports share this rule. Such characters are invisible, break XML and are always accidental.
    """
    first = _CONTROL.search(text)
    if first is None:
        return ""
    codes = "、".join(f"U+{ord(one):04X}" for one in sorted(set(_CONTROL.findall(text)))[:3])
    around = text[max(first.start() - _AROUND, 0) : first.end() + _AROUND]
    return f"使えない文字（制御文字 {codes}）が含まれています（「{_CONTROL.sub('■', around)}」の■のところ）。"


def parse_pk(text: str) -> int | None:
    """Parse a primary key from a URL or a form. Return None unless it is ASCII digits that fit a 64-bit column."""
    is_number = text.isascii() and text.isdecimal() and len(text) <= len(str(_LARGEST_KEY))
    return int(text) if is_number and int(text) <= _LARGEST_KEY else None


def fold_dashes(text: str) -> str:
    """Replace every kind of dash, minus sign and prolonged sound mark with an ASCII hyphen."""
    return text.translate(_DASH_TABLE)


def fold_tildes(text: str) -> str:
    """Replace every kind of tilde and wave dash with an ASCII tilde."""
    return text.translate(_TILDE_TABLE)


def search_key(text: str) -> str:
    """Return a normalized key under which texts that a person would consider the same are equal. It is idempotent.

    It applies NFKC and casefold (０１０２ = 0102, ㈱ = (株), half-width kana), converts hiragana to katakana and kanji
    variants to their usual form (柴﨑 = 柴崎, 髙 = 高, 𠮷 = 吉), drops invisible characters, and unifies dashes, tildes
    and whitespace. Small kana other than ヶ and ヵ stay distinct from large ones. Use the key only for comparing, never
    for display.
    """
    key = _UNUSUAL.sub(lambda run: unicodedata.normalize("NFKC", run[0]), _ANY_UNSEEN.sub("", without_radicals(text)))
    key = unicodedata.normalize("NFKC", key.casefold())
    return " ".join(unicodedata.normalize("NFKC", key.translate(_FOLDED)).split())


def name_key(text: str) -> str:
    """Return the search key of a name with all spaces removed, so that 区民部 収納課 equals 区民部収納課."""
    return search_key(text).replace(" ", "")


def foldings() -> dict[str, str]:
    """Return the single-character replacements of `search_key` as a dict, for the search that runs in the browser."""
    return {chr(code): folded for code, folded in sorted(_FOLDED.items()) if chr(code) != folded}
