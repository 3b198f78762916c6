"""Splits a known name into surname and given name, and finds where a text uses one of them as a name.

A doubtful match counts as a name, because a miss would leak it.
"""

import re
from collections.abc import Collection, Iterator, Sequence

from nerima_core.files.redaction_engine import names
from nerima_core.files.redaction_engine.characters import in_one_spelling
from nerima_core.files.redaction_engine.lexicon import (
    ACTION,
    GIVEN,
    NAMES,
    PERSON,
    PLACE,
    SURNAME,
    UNKNOWN,
    Lexicon,
    Word,
)
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA, NUMERAL, Span

_BETWEEN_PARTS = re.compile(r"[・=,]|(?<=[a-z])(?=[A-Z])")
_SURNAME = re.compile(f"[{KANJI}ツノケ]{{1,5}}|[{KATAKANA}]{{2,}}|[{HIRAGANA}]{{2,5}}|[A-Z]{{3,}}")
_GIVEN = re.compile(f"[{KANJI}]{{1,4}}|[{HIRAGANA}]{{2,4}}[{KANJI}]?|[{KATAKANA}]{{2,}}[{KANJI}]?|[A-Z]{{3,}}")
_AFTER_THING = re.compile("の(?:中(?!では)|奥|そば|近く)|に(?:い[たるま](?!っ)|[あ入](?:[るり]|った))|[がの]丘")
_AFTER_PERSON = re.compile(
    "[区市町村議]長|[区市町村都県]議|地区担当|主[査幹]|本人|夫人|先輩|一家|世帯|被告|容疑者|あて|宛|"
    f"ら(?=[はがをにとのもへ]|(?![{HIRAGANA}]))"
)
_LONE_BEFORE = re.compile(rf"(?<![^ ])([{KANJI}]) $")
_LONE_AFTER = re.compile(rf" ([{KANJI}{HIRAGANA}])(?![^ ])")


def name_splits(name: str, lexicon: Lexicon) -> tuple[list[tuple[str, ...]], list[tuple[str, ...]]]:
    """Return two lists of ways to split a normalized full name: the likeliest, and the merely possible."""
    if len(parts := tuple(filter(None, _BETWEEN_PARTS.split(name)))) > 1:
        return [parts], []
    pairs: list[tuple[str, ...]] = [(name[:at], name[at:]) for at in range(1, len(name))]
    pairs = [pair for pair in pairs if _SURNAME.fullmatch(pair[0]) and _GIVEN.fullmatch(pair[1])]
    if lexicon.kinds(name):  # the dictionary has 森恵 as one word, like 森田
        # a full name that the dictionary lists as a person, such as 王偉
        others = pairs if lexicon.kinds(name) == {PERSON} else []
        return [pair for pair in pairs if tuple(map(lexicon.sense_as_name, pair)) == (SURNAME, GIVEN)], others
    if known := [(a, b) for a, b in pairs if SURNAME in lexicon.kinds(a) and GIVEN in lexicon.kinds(b)]:
        return [*known], []
    rests = [rest for _, rest in pairs if len(rest) > 1]
    is_institution = any(names.is_institution(rest, 0) and lexicon.kinds(rest) for rest in rests)  # such as 山田病院
    if is_institution and not any(GIVEN in lexicon.kinds(rest) for rest in rests):
        return [], []
    return _likeliest_split(name, pairs, lexicon), pairs


def _likeliest_split(name: str, pairs: Sequence[tuple[str, ...]], lexicon: Lexicon) -> list[tuple[str, ...]]:
    """Choose the likeliest split of a name of which the dictionary knows at most one half: 烏帽子太郎, 佐藤蒼空.

    Return a list of that one split, or [] if none is likely. If a known surname is followed by a dictionary word, the
    split has only the surname. Ordinary words are kept whole where possible: 原因不明 is not split inside 原因.
    """
    ordinary = [word for word in lexicon.words(name) if word.kind not in {*NAMES, UNKNOWN}]
    clean = [pair for pair in pairs if not any(word.start < len(pair[0]) < word.end for word in ordinary)]
    for surname, given in reversed(clean):
        if lexicon.sense_as_name(surname) == SURNAME:
            return [(surname,) if lexicon.kinds(given) else (surname, given)]
    for surname, given in [*clean, *(pair for pair in pairs if len(pair[1]) > 1)]:
        if GIVEN in lexicon.kinds(given) and ACTION not in lexicon.kinds(surname):
            return [(surname, given)]
    return []


def places(
    text: str, part: str, lexicon: Lexicon, *, needs_title: bool = False, breaks: Collection[int] = ()
) -> Iterator[tuple[Span, bool]]:
    """Yield each span where the text uses `part` as a name, and whether it is half of a full name there.

    `breaks` are the offsets at which the lines of `text` begin. With `needs_title`, a title or honorific must follow.
    """
    for match in re.finditer(" ?".join(map(re.escape, in_one_spelling(part))), in_one_spelling(text), re.IGNORECASE):
        start, end = match.span()
        is_addressed = names.is_addressed(text, end) or _has_post(text, end, lexicon)
        if (needs_title and not is_addressed) or (match[0].islower() and not part.islower()):
            continue
        if re.search(f"[{KANJI}]", part):
            is_name = _is_name(text, start, end, lexicon, breaks)
        else:
            is_free = not re.match(f"[{KATAKANA}A-Za-z0-9][^{HIRAGANA}]", text[start - 1 : start] + part[0])
            is_name = is_free and (_has_title(text, end) or names.is_separate_word(text, start, end))
        if is_name:
            yield (start, end), _has_other_half(text, start, end, lexicon, breaks)


def _is_name(text: str, start: int, end: int, lexicon: Lexicon, breaks: Collection[int]) -> bool:
    """Return whether the kanji name part at `text[start:end]` is used as a name there.

    If the tokenizer reads it as a whole word, it is a name unless the words around it show another sense.
    """
    part, before = text[start:end].replace(" ", ""), text[max(0, start - 8) : start]
    own = [word for word in lexicon.words(text) if word.start < end and word.end > start]
    first, last = (own[0], own[-1]) if own else (Word(start, end, ""),) * 2
    has_post = _has_post(text, end, lexicon)
    is_addressed = _is_addressed(text, end) or has_post
    is_introduced = names.is_introduced(before)
    if end in breaks and re.search(f"(?:[{KANJI}][、・]|[ :])$", before):
        return True  # the last name of a list; with the next line, 関 would read as 関係
    # a line that begins with 林 after one that ends with 見本小
    may_begin = is_introduced or (start in breaks and (is_addressed or first.kind in {*NAMES, PLACE}))
    if (first.start < start and not may_begin) or _is_spaced_word(text, start, end, lexicon):
        return False  # part of a longer word, such as 森林 or 小林
    if last.end > end:  # A longer word such as 関する or 一方, but the dictionary also joins 関係長 and 林太郎 wrongly.
        is_sure = last.kind in NAMES or len(part) > 1 or lexicon.sense_as_name(part) == SURNAME
        can_be_title = is_sure or text[end] not in "方家宅様君"
        return has_post or (can_be_title and _has_title(text, end)) or len(_given_name(text, end, lexicon)) > 1
    if part == "誠" and re.match("に(?:恐|申し訳|遺憾|勝手)", text[end:]):
        return False
    if is_addressed:
        return True
    if not lexicon and re.match(f"[{KANJI}]|す[るべ]|し[てた]", text[end:]):
        return False
    if end not in breaks and (
        names.is_institution(text, end) or names.is_in_organization_or_law_name(text, start, end, lexicon)
    ):
        return False
    return is_introduced or last.kind in NAMES or not _is_used_as_noun(part, before, text[end : end + 5], lexicon)


def _has_title(text: str, end: int) -> bool:
    return names.has_title(text, end) or bool(_AFTER_PERSON.match(text, end))


def _has_post(text: str, end: int, lexicon: Lexicon) -> bool:
    """Return whether a job title that begins with an ordinary word follows at `end`.

    林 + 地区民生委員 counts, but not 関 + 係課長, nor 佐藤 + 花子民生委員, which begins with a given name.
    """
    start = end + text.startswith(" ", end)
    start += text.startswith("副", start)
    heads = (text[start : start + length] for length in (2, 3, 4))
    return names.has_post(text, end) and any(_is_ordinary(head, lexicon) for head in heads)


def _is_ordinary(word: str, lexicon: Lexicon) -> bool:
    return not lexicon or (bool(lexicon.kinds(word) - NAMES) and lexicon.sense_as_name(word) != GIVEN)


def _is_addressed(text: str, end: int) -> bool:
    return names.is_addressed(text, end) or _has_title(text, end)


def _is_used_as_noun(part: str, before: str, after: str, lexicon: Lexicon) -> bool:
    """Return whether the surrounding words show that `part` is an ordinary noun here, not a name.

    Examples are 林の中 and, for a rare name, 記録（見本） and 見本広場.
    """
    if (senses := lexicon.kinds(part)) <= NAMES:
        return False
    if not senses & NAMES and before.endswith("(") and after.startswith(")"):
        return not names.is_introduced(before[:-1])
    if not senses & NAMES and re.match(f"(?![他等及来])[{KANJI}]", after):
        return ACTION not in lexicon.kinds(after[:2])  # in 烏帽子作成, an action noun follows, so it is a name
    # a numeral, as in 第一 or 週一回
    is_count = re.fullmatch(f"[{NUMERAL}]+", part) and re.search(f"(?:[{KANJI}]|[こそあ]の)$", before)
    return bool(is_count or _AFTER_THING.match(after))


def _is_spaced_word(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """Return whether `text[start:end]` is part of a longer letter-spaced word, such as 小　林 or 関　係　者.

    森　林 and 大　林 do not count, since each may be two people.
    """
    part = text[start:end].replace(" ", "")
    left, right = _LONE_BEFORE.search(text[max(0, start - 3) : start]), _LONE_AFTER.match(text, end)
    joined = [(left[1], left[1] + part)] if left else []
    joined += [(right[1], part + right[1])] if right else []
    return any(
        lexicon.kinds(word) and lexicon.sense_as_name(letter) not in NAMES
        for letter, word in joined
        if letter not in "男女子氏様殿宅方有無出欠済可正良" and not names.is_private_person(letter)
    )


def _has_other_half(text: str, start: int, end: int, lexicon: Lexicon, breaks: Collection[int]) -> bool:
    """Return whether a given name follows `text[start:end]` or a surname precedes it.

    Adjacent entries in a list of surnames do not count.
    """
    if end not in breaks and _given_name(text, end, lexicon) and not _has_post(text, end, lexicon):
        return True
    is_close = not text[:start].endswith(" ")
    part = lexicon.kinds(text[start:end].replace(" ", ""))
    if start in breaks or GIVEN not in part or (SURNAME in part and not is_close):
        return False
    return any(word.kind == SURNAME and word.end == start - (not is_close) for word in lexicon.words(text))


def _given_name(text: str, at: int, lexicon: Lexicon) -> str:
    """Return the given name that follows a surname ending at `at`, or "".

    One that begins with hiragana is not found.
    """
    start = at + text.startswith(" ", at)
    for end in () if _is_addressed(text, at) else range(min(len(text), start + 4), start, -1):
        given, senses = text[start:end], lexicon.kinds(text[start:end])
        # The dictionary also lists 有, 済 and 健康 as given names, but after a space they are likely the next column.
        is_word = start > at and (len(given) == 1 or lexicon.is_ordinary(given, 0, len(given)))
        is_likely = lexicon.sense_as_name(given) == GIVEN and not is_word
        is_whole = names.is_addressed(text, end) or (is_likely and not re.match(f"[{KANJI}{KATAKANA}]", text[end:]))
        is_next_entry = names.is_role_or_label(given) or (start > at and lexicon.sense_as_name(given) == SURNAME)
        if GIVEN in senses and is_whole and not is_next_entry and not re.match(f"[{HIRAGANA}]", given):
            return given
    return ""
