"""Finds names before an honorific or a job title (高橋花子様, 山田係長, 佐藤宅), with or without the dictionary."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from nerima_core.files.redaction_engine.lexicon import SURNAME, Lexicon
from nerima_core.files.redaction_engine.name_shapes import (
    is_common_noun,
    is_full_name,
    is_given_name,
    is_kana_surname,
    is_office_term,
    is_surname,
)
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA

_K = f"[{KANJI}]"
_A = f"[{KATAKANA}]"
_H = f"[{HIRAGANA}]"
# Whatever precedes one of these is a name, unless it is a common noun.
_HONORIFICS = (
    "さん(?!ざん|かく|せい)|さま(?!ざま|ざ|よ)|ちゃん(?!と[しやで])|くん(?!だ[りん])|氏(?![名族])|"
    "(?<![宮神御沈])殿(?!堂)|(?<![諸主暴])君(?![主臨]|が代)|"
    "(?<![同仕態模多異皆客各両])様(?![式子々態相])"
)
_PERSONAL_POSTS = "主事|主任|主査|教諭|保育士|保健師|先生"
# The name of a section or a field of work may come between a surname and one of these: 山田収納課長.
_RANKS = "副?[係課部]長|次長|室長|局長"
# These follow ordinary words so often that the word must look like a name.
_OTHER_TITLES = (
    "副?[会社店園校所院館班]長|(?:町内?|自治)会長|理事長?|施設長|センター長|教頭|教授|教員|講師|職員|主幹|参事|補佐|巡査|医師|弁護士|"
    "看護師|栄養士|係員|担当(?![者課係部])|[司技]師|司書|(?:相談|指導|支援|調理|用務|調査|配達)員|運転手|"
    "ケアマネ(?:ー?ジャー)?|ヘルパー|(?:ケース)?ワーカー|"
    "ご?夫[妻婦]|ご?一家|委員(?!会)長?|議員|あて|宛|ら(?=[はがのにをと、0-9])"
)
_HOMES = (
    "(?<![自住帰在社邸別転])宅(?![地配建])|(?<![住])(?:の?ご?自宅|のお宅)|"
    f"(?<![地双両一他先当貴遠前後夕])方(?!{_K}|がい)|(?<![国実農作画])家(?!{_K})"
)
_TITLE = re.compile(
    rf"(?P<honorific>{_HONORIFICS})|(?P<post>{_PERSONAL_POSTS})|(?P<rank>{_RANKS})|(?P<other>{_OTHER_TITLES})"
    rf"|(?P<home>{_HOMES})|(?P<others>(?=(?:ほか|他|外)(?:延べ)?約?[0-9][0-9,]*[名人]))"
)
_IN_KANJI = rf"{_K}(?:{_K}|[ツノケ](?={_K}))*"
_WRITTEN = re.compile(rf"(?:(?<!{_K})(?P<first>{_IN_KANJI}) )?(?P<last>{_IN_KANJI})$")
_FOREIGN = re.compile(rf"(?:(?P<surname>{_IN_KANJI}) ?)?(?P<name>{_A}{{2,}}(?:[・ =]{_A}+)*{_K}?)$")
_LATIN = re.compile(r"[A-Z][A-Za-z]*[a-z](?: [A-Z][A-Za-z]+)*$|[A-Z]{4,}(?: [A-Z][A-Za-z]+)*$")
_KANA = re.compile(rf"(?:(?P<surname>{_IN_KANJI}) ?)?(?P<name>(?:{_H}{{2,5}} )?{_H}{{2,}}[子美江代恵]?)$")
_EARLIER_NAME = re.compile(".*(?:さん|ちゃん|くん)[とやのがはにを]")
_PARTICLE = re.compile("^っ?て|から|より|では|には|とは|[のはがをにともへやで]")
_FACILITY = re.compile("[都道府県市区町村]|学校|[小中]学|保育|幼稚|図書|児童|事務所|出張|相談所|地[区域]|病院")
# given names that look like the end of a clause
_LIKE_CLAUSES = re.compile("[はかひまりれ]な|[ゆまあめれ]い|(?:は|かお|みの)る|しの|[あさ]や")
_POLITE_WORD = re.compile(
    "(?:たく|みな|[おご](?:かあ|とう|ば|じ|ばあ|じい|にい|ねえ|こ|く|つかれ|かげ|たがい|きゃく|まわり))$"
)
_LONGEST_NAME = 8
_REACH = 24  # letters searched for a name before a title


class TitledName(NamedTuple):
    """The offsets of a name and its title in a text: the name is `text[start:end]`, and the title ends
    at `title_end`.
    """

    start: int
    end: int
    title_end: int


def titled_names(text: str, lexicon: Lexicon) -> Iterator[TitledName]:
    """Yield each name that precedes an honorific or a title in a normalized text.

    The dictionary, if it is installed, adds rare names.
    """
    for title in _TITLE.finditer(text):
        end = title.start() - text.endswith(" ", 0, title.start())
        before = text[max(0, end - _REACH) : end]
        kind = str(title.lastgroup)
        if name := _in_kanji(before, kind, lexicon) or _in_other_letters(before, kind, lexicon):
            yield TitledName(end - len(name), end, title.end())


def has_title(text: str, end: int) -> bool:
    """Return whether an honorific or a title follows at `end`."""
    return bool(_TITLE.match(text, end + text.startswith(" ", end)))


def _in_kanji(before: str, kind: str, lexicon: Lexicon) -> str:
    """Return the kanji name at the end of `before`, or "". `kind` is the kind of title that follows."""
    written = _WRITTEN.search(before)
    if not written:
        return ""
    first = written["first"] or ""
    last = written["last"]
    if len(last) == 1 and before[:-1].endswith(("お", "ご")):  # a polite noun such as お孫さん
        return ""
    for surname in _endings(first):
        if _is_surname(surname, lexicon) and len(last) < 4 and (is_given_name(last) or not is_common_noun(last)):
            return f"{surname} {last}"
    for word in _endings(last):
        is_whole = word == last or is_common_noun(last.removesuffix(word))
        if _is_full_name(word, lexicon) or (_is_surname(word, lexicon) and (is_whole or len(word) > 1)):
            is_cut = len(last) - len(word) == 1 and not is_whole  # a surname of three letters
            if len(word) == 1 and kind == "home" and word in "東西南北金神":
                return ""
            return last if is_cut else word
    begins_with_surname = any(is_surname(last[:cut]) for cut in (2, 3) if len(last) > cut + 1)
    if kind in ("rank", "post") and begins_with_surname and not _FACILITY.search(last):
        return last
    return _rare_name(last, kind)


def _rare_name(word: str, kind: str) -> str:
    """Return `word` as an unusual personal name if the title after it, such as 様, implies that it is one; else "".

    `kind` is that title's kind. Before an honorific, a long word is cut to its last characters.
    """
    if is_common_noun(word):
        return ""
    if kind == "honorific":
        return word[-_LONGEST_NAME:]
    if kind == "other" or not 1 < len(word) < 7:
        return ""
    if kind == "home":
        return word if len(word) > 2 and is_given_name(word[-2:]) and not is_office_term(word[:-2]) else ""
    return "" if is_office_term(word[:2] if is_given_name(word[2:]) else word) else word


def _in_other_letters(before: str, kind: str, lexicon: Lexicon) -> str:
    """Return the personal name in kana or Latin letters at the end of `before`, or "".

    `before` is the text that precedes an honorific or a title, and `kind` is that title's kind.
    """
    is_sure = kind in ("honorific", "post")
    if latin := _LATIN.search(before):
        return latin[0] if is_sure else ""
    before = _EARLIER_NAME.sub("、", before)
    found = _FOREIGN.search(before) or _KANA.search(before)
    if not found:
        return ""
    name = found["name"]
    surname = next((word for word in _endings(found["surname"] or "") if _is_surname(word, lexicon)), "")
    is_given = is_given_name(name) and (_LIKE_CLAUSES.fullmatch(name) or _is_kana_name(name, kind))
    if surname and is_given and (is_sure or kind == "home"):
        return before[found.end("surname") - len(surname) :]
    if found.re is _KANA:
        name = _without_particle(name, follows_word=bool(re.search(r"[\w)」]$", before[: found.start("name")])))
        if kind in ("post", "rank") and is_kana_surname(name):
            return name
        is_sure = kind == "honorific" or (kind == "post" and not _PARTICLE.search(name[-1:]))
        return name if is_sure and len(name) > 1 and not is_common_noun(name) and _is_kana_name(name, kind) else ""
    is_whole_name = kind == "home" and bool(re.search("[・ ]", name))
    is_name = is_sure or is_whole_name or is_kana_surname(name) or SURNAME in lexicon.kinds(name)
    return name if is_name and not is_common_noun(name) else ""


def _is_kana_name(name: str, kind: str) -> bool:
    """Return whether the kana before a title of this `kind` can be a name.

    Kana that end in a polite word (おかあ of おかあさん) cannot. Nor can the end of a clause (訪ねた先生), unless the
    title is an honorific.
    """
    if _POLITE_WORD.search(name):
        return False
    return kind == "honorific" or not re.search("[のたるいなてでにはがをともや]$", name)


def _without_particle(kana: str, *, follows_word: bool) -> str:
    """Return the part of the kana before a title that can be a name (ひなた in 長女のひなた), or "".

    With `follows_word`, everything up to and including the first particle is stripped, unless that particle is in the
    last two kana. Without a space, at most the last seven kana are kept.
    """
    if follows_word and (particle := _PARTICLE.search(kana[:-2])):
        kana = kana[particle.end() :]
    elif follows_word and _PARTICLE.match(kana):
        return ""
    return kana if " " in kana else kana[-7:]


def _endings(word: str) -> list[str]:
    """Return the word's endings that are short enough for a name, longest first."""
    return [word[start:] for start in range(max(0, len(word) - _LONGEST_NAME), len(word))]


def _is_surname(word: str, lexicon: Lexicon) -> bool:
    kinds = lexicon.kinds(word)
    is_known = SURNAME in kinds and not kinds & {"名詞", "サ変可能"} and len(word) > 1 and not is_common_noun(word)
    return is_surname(word) or is_known


def _is_full_name(word: str, lexicon: Lexicon) -> bool:
    if is_full_name(word):
        return True
    halves = lexicon.split(word) if len(word) > 2 and not lexicon.kinds(word) else ()
    return bool(halves) and _is_surname(halves[0], lexicon) and not is_common_noun(halves[1])
