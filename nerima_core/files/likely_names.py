"""Finds likely names of persons and schools in a text that is to leave the office.

It uses the rules that suggest redactions, and drops what is probably an ordinary word, because each result becomes
a question to the writer. Callers only ask about the names, and never rewrite the text.
"""

import re
import unicodedata
from collections.abc import Iterator

from nerima_core.files.redaction_engine import name_shapes, names
from nerima_core.files.redaction_engine.characters import folded_character
from nerima_core.files.redaction_engine.lexicon import NAMES, PLACE, SURNAME, Lexicon
from nerima_core.files.redaction_engine.patterns import KANJI, KATAKANA, Span
from nerima_core.files.redaction_engine.schools import schools
from nerima_core.files.redaction_engine.titled_names import has_title, titled_names
from nerima_core.organization.models import Department

# Some rules take quadratic time, so a very long sentence is cut at a comma or a blank.
_SENTENCE = re.compile(r"[^。\n\r]{1,200}[^。\n\r、， 　]{0,200}")
_UNSEEN = re.compile("[\u200b-\u200f\ufe00-\ufe0f\U000e0100-\U000e01ef]|(?<=[ 　\t])[ 　\t]+")
_WORDS = re.compile(rf"(?<![{KANJI}])(?=([{KANJI}]{{1,4}} [{KANJI}]{{1,3}}|[{KANJI}]{{3,8}})(?![{KANJI}]))")
_AFTER_ROLE = re.compile(
    r"(?:(?:担当者?|担任|[職委]員|[係課園校]長|主任|友人|同僚)の|[者員長主人当任]である)"
    rf"([{KANJI}]{{2,4}})(?=[がはに]|から)"
)
# A job title that is too long for `titled_names` to tell where the surname ends.
_LONG_TITLE = re.compile(
    rf"(?:会計年度任用|再任用|非常勤|臨時|派遣|嘱託|事務)職員|[{KANJI}]{{2,4}}[士師]|[{KANJI}]{{2,4}}(?:専門|支援|相談|指導)員"
    rf"|(?:代表)?取締役|[{KATAKANA}]{{0,6}}(?:カウンセラー|マネー?ジャー|コーディネーター)"
)
_PERSONAL_TITLE = re.compile(
    " ?(?:さん|さま|くん|様(?![式子々態相])|氏(?!名)|殿|先生|教諭|主[事任査]|[係課部]長|(?=ほか[0-9]))"
)
# Surnames that are ordinary words too, or end like one (教室, 内科, 氏名). The dictionary knows more of them.
_WORDLIKE_SURNAME = re.compile(
    "根本|宮内|水田|植木|井戸|[小大氷]室|[仁保山]科|[川浜]名|海老名|[高今古]市|[大反]町|[古大]館|[宗棟生行四]方|[財神]前|"
    "宇都|家長|前園|伊集院|安心院|安室|新町|[一二三八]戸|海保|納富|別所|海部"
)
# Names that are ordinary words before any other title: 元課長, 大家さん.
_NAME_BY_TITLE = re.compile(f"(?<![{KANJI}])(?:[元全一]さん|(?:大家|奥)(?:[係課部]長|主[事任査]|教諭))")
_AREA = re.compile("地区|区民")  # 大泉地区民生委員
_INTRODUCED = re.compile(r"と名乗|という(?:人|男|女|方|者|名)|\([0-9]+[歳才]")
# The head of a municipality signs its documents and is quoted in them by name, so that name is not reported.
_HEAD = "(?:[区市町村]長|知事|教育長)"
_HEAD_BEFORE = re.compile(f"{_HEAD} ?$")
_HEAD_AFTER = re.compile(f" ?{_HEAD}")


def find_names(text: str) -> list[str]:
    """Return the likely names of persons and schools in `text`, as they are written and with their titles.

    It works without the optional extra `suggest`, whose dictionary adds rare names and surnames that appear alone.
    """
    lexicon = Lexicon()
    found = []
    for sentence in dict.fromkeys(_SENTENCE.findall(unicodedata.normalize("NFC", _UNSEEN.sub("", text)))):
        plain = "".join(map(_folded_letter, sentence))
        found += [sentence[start:end] for start, end in _merged([*schools(plain), *_persons(plain, lexicon)])]
    return _without_department_heads(list(dict.fromkeys(found)))


def _folded_letter(letter: str) -> str:
    """Normalize a character to exactly one character, so that offsets in the normalized text match the original."""
    if letter in "ﾞﾟ":
        return "ー"
    if letter.isspace():
        return " "
    plain = folded_character(letter)
    return plain if len(plain) == 1 else letter


def _persons(text: str, lexicon: Lexicon) -> Iterator[Span]:
    titled = titled_names(text, lexicon)
    yield from ((name.start, name.title_end) for name in titled if not _AREA.search(text, name.start, name.end))
    yield from _other_titled_surnames(text, lexicon)
    untitled = [word.span(1) for word in _WORDS.finditer(text) if name_shapes.is_full_name(word[1], has_title=False)]
    untitled += [word.span(1) for word in _AFTER_ROLE.finditer(text) if name_shapes.is_surname(word[1])]
    if _INTRODUCED.search(text) or lexicon.has_name(text) or re.search("[ァ-ヺa-z] [ァ-ヺA-Z]", text):
        untitled += [span for span in names.names(text, lexicon) if _is_untitled_name(text, *span, lexicon)]
    for start, end in _merged(untitled):
        if not (_HEAD_BEFORE.search(text, 0, start) or _HEAD_AFTER.match(text, end)):
            yield start, end


def _other_titled_surnames(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the span of each surname before a long job title (太田社会福祉士), or like a word (根本さん), with its
    title.
    """
    yield from (name.span() for name in _NAME_BY_TITLE.finditer(text))
    for run in re.finditer(f"[{KANJI}]{{2,}}", text):
        for end in range(run.start() + 2, min(run.start() + 3, run.end()) + 1):
            word = text[run.start() : end]
            if (title := _LONG_TITLE.match(text, end)) and name_shapes.is_surname(word):
                if not _AREA.search(text, run.start(), title.end()):
                    yield run.start(), title.end()
            elif (title := _PERSONAL_TITLE.match(text, end)) and _is_wordlike_surname(word, lexicon):
                yield run.start(), title.end()


def _is_wordlike_surname(word: str, lexicon: Lexicon) -> bool:
    kinds = lexicon.kinds(word)
    return bool(_WORDLIKE_SURNAME.fullmatch(word)) or (SURNAME in kinds and kinds <= {*NAMES, PLACE})


def _is_untitled_name(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """Return whether `text[start:end]`, a possible name with no title after it, is likely enough to ask the writer
    about.
    """
    word = text[start:end]
    if re.search("(?<![A-Za-z])[a-z]|(?:さん|様|氏)$", word):
        return False
    if (
        has_title(text, end)
        or names.is_in_organization_or_law_name(text, start, end, lexicon)
        or names.is_institution(text, end)
    ):
        return False
    if re.search(rf"[{KANJI}]$", text[:start]) and not names.is_introduced(text[:start]):
        return False
    if name_shapes.is_surname(word) or name_shapes.is_full_name(word):
        is_place = PLACE in lexicon.kinds(word) and not re.match("[はが]|から|より", text[end:])
        return bool(_INTRODUCED.match(text, end)) or names.is_introduced(text[:start]) or not (is_place or not word[1:])
    if name_shapes.is_common_noun(word):
        return False
    if _INTRODUCED.match(text, end) and not text.startswith("という", end):
        return True
    if names.is_private_person(text[:start]):
        return True
    parts = re.split("[ ・]", word)
    if not lexicon:
        return len(parts) == 2 and name_shapes.is_kana_surname(parts[0])
    halves = parts if len(parts) > 1 else lexicon.split(word)
    return bool(halves) and all(lexicon.kinds(half) & NAMES for half in halves) and len(word) > 3


def _merged(spans: list[Span]) -> list[Span]:
    """Return the spans in reading order, with those that overlap joined."""
    merged: list[Span] = []
    for start, end in sorted(spans):
        if merged and start < merged[-1][1]:
            merged[-1] = merged[-1][0], max(end, merged[-1][1])
        else:
            merged.append((start, end))
    return merged


def _without_department_heads(words: list[str]) -> list[str]:
    """Remove the words that are a department head's job title, such as 石神井支援課長, which only begins like a
    surname.
    """
    if not any(word.endswith("長") for word in words):
        return words
    heads = [f"{name}長" for name in Department.objects.values_list("name", flat=True)]
    return [word for word in words if not any(head.endswith(word) for head in heads)]
