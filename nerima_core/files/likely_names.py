"""Finds likely names of persons and schools in a text that is to leave the office.

It uses the rules that suggest redactions, and drops what is probably an ordinary word, because each result becomes
a question to the writer. Callers only ask about the names, and never rewrite the text.
"""

import re
import unicodedata
from collections.abc import Iterator

from nerima_core.files.redaction_engine import name_shapes, names
from nerima_core.files.redaction_engine.characters import folded_character
from nerima_core.files.redaction_engine.lexicon import NAMES, PLACE, Lexicon
from nerima_core.files.redaction_engine.patterns import KANJI, Span
from nerima_core.files.redaction_engine.schools import schools
from nerima_core.files.redaction_engine.titled_names import has_title, titled_names
from nerima_core.organization.models import Department

# Some rules take quadratic time, so a very long sentence is cut at a comma or a blank.
_SENTENCE = re.compile(r"[^。\n\r]{1,200}[^。\n\r、， 　]{0,200}")
_UNSEEN = re.compile("[\u200b-\u200f\ufe00-\ufe0f\U000e0100-\U000e01ef]|(?<=[ 　\t])[ 　\t]+")
_WORDS = re.compile(rf"(?<![{KANJI}])(?=([{KANJI}]{{1,4}} [{KANJI}]{{1,3}}|[{KANJI}]{{3,8}})(?![{KANJI}]))")
_AFTER_ROLE = re.compile(rf"(?:担当者?|担任|[職委]員|[係課園校]長|主任|友人|同僚)の([{KANJI}]{{2,4}})(?=[がは]|から)")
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
    yield from ((name.start, name.title_end) for name in titled_names(text, lexicon))
    untitled = [word.span(1) for word in _WORDS.finditer(text) if name_shapes.is_full_name(word[1], has_title=False)]
    untitled += [word.span(1) for word in _AFTER_ROLE.finditer(text) if name_shapes.is_surname(word[1])]
    if _INTRODUCED.search(text) or lexicon.has_name(text) or re.search("[ァ-ヺa-z] [ァ-ヺA-Z]", text):
        untitled += [span for span in names.names(text, lexicon) if _is_untitled_name(text, *span, lexicon)]
    for start, end in _merged(untitled):
        if not (_HEAD_BEFORE.search(text, 0, start) or _HEAD_AFTER.match(text, end)):
            yield start, end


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
