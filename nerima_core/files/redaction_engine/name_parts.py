"""The parts of a known name, and where one of them stands as a name. In doubt it does: a miss is a leak."""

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


def cuts(name: str, lexicon: Lexicon) -> tuple[list[tuple[str, ...]], list[tuple[str, ...]]]:
    """The likeliest ways to part a folded name, and the others that the dictionary cannot rule out."""
    if len(parts := tuple(filter(None, _BETWEEN_PARTS.split(name)))) > 1:
        return [parts], []
    pairs: list[tuple[str, ...]] = [(name[:at], name[at:]) for at in range(1, len(name))]
    pairs = [pair for pair in pairs if _SURNAME.fullmatch(pair[0]) and _GIVEN.fullmatch(pair[1])]
    if lexicon.kinds(name):  # the dictionary has 森恵 as one word, like 森田
        others = pairs if lexicon.kinds(name) == {PERSON} else []  # 王偉
        return [pair for pair in pairs if tuple(map(lexicon.sense_as_name, pair)) == (SURNAME, GIVEN)], others
    if known := [(a, b) for a, b in pairs if SURNAME in lexicon.kinds(a) and GIVEN in lexicon.kinds(b)]:
        return [*known], []
    rests = [rest for _, rest in pairs if len(rest) > 1]
    is_institution = any(names.is_institution(rest, 0) and lexicon.kinds(rest) for rest in rests)  # 山田病院
    if is_institution and not any(GIVEN in lexicon.kinds(rest) for rest in rests):
        return [], []
    return _likely(name, pairs, lexicon), pairs


def _likely(name: str, pairs: Sequence[tuple[str, ...]], lexicon: Lexicon) -> list[tuple[str, ...]]:
    """The dictionary knows one half at most: 烏帽子太郎, 佐藤蒼空. 原因不明 is not cut through 原因."""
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
    """Where it stands as a name, and whether as half of a full one. `breaks`: where the lines of `text` begin."""
    for match in re.finditer(" ?".join(map(re.escape, in_one_spelling(part))), in_one_spelling(text), re.IGNORECASE):
        start, end = match.span()
        is_addressed = names.is_addressed(text, end) or _has_post(text, end, lexicon)
        if (needs_title and not is_addressed) or (match[0].islower() and not part.islower()):
            continue
        if re.search(f"[{KANJI}]", part):
            is_name = _is_name(text, start, end, lexicon, breaks)
        else:
            is_free = not re.match(f"[{KATAKANA}A-Za-z0-9][^{HIRAGANA}]", text[start - 1 : start] + part[0])
            is_name = is_free and (_has_title(text, end) or names.is_own_word(text, start, end))
        if is_name:
            yield (start, end), _has_other_half(text, start, end, lexicon, breaks)


def _is_name(text: str, start: int, end: int, lexicon: Lexicon, breaks: Collection[int]) -> bool:
    """Where the dictionary has it as a word of its own, it is one unless the words around it show another sense."""
    part, before = text[start:end].replace(" ", ""), text[max(0, start - 8) : start]
    own = [word for word in lexicon.words(text) if word.start < end and word.end > start]
    first, last = (own[0], own[-1]) if own else (Word(start, end, ""),) * 2
    has_post = _has_post(text, end, lexicon)
    is_addressed = _is_addressed(text, end) or has_post
    is_introduced = names.is_introduced(before)
    if end in breaks and re.search(f"(?:[{KANJI}][、・]|[ :])$", before):
        return True  # the last of a list, which the next line would make 関係
    may_begin = is_introduced or (start in breaks and (is_addressed or first.kind in {*NAMES, PLACE}))  # 見本小, 林
    if (first.start < start and not may_begin) or _is_spaced_word(text, start, end, lexicon):
        return False  # 森林, 小林
    if last.end > end:  # 関する, 一方; but the dictionary also joins 関係長 and 林太郎 wrongly
        is_sure = last.kind in NAMES or len(part) > 1 or lexicon.sense_as_name(part) == SURNAME
        can_be_title = is_sure or text[end] not in "方家宅様君"
        return has_post or (can_be_title and _has_title(text, end)) or len(_given_name(text, end, lexicon)) > 1
    if part == "誠" and re.match("に(?:恐|申し訳|遺憾|勝手)", text[end:]):
        return False
    if is_addressed:
        return True
    if not lexicon and re.match(f"[{KANJI}]|す[るべ]|し[てた]", text[end:]):
        return False
    if end not in breaks and (names.is_institution(text, end) or names.is_in_title(text, start, end, lexicon)):
        return False
    return is_introduced or last.kind in NAMES or not _is_thing(part, before, text[end : end + 5], lexicon)


def _has_title(text: str, end: int) -> bool:
    return names.has_title(text, end) or bool(_AFTER_PERSON.match(text, end))


def _has_post(text: str, end: int, lexicon: Lexicon) -> bool:
    """One that begins with a word: 林 has 地区民生委員, but 関 no 係課長. A given name is none: 佐藤花子民生委員."""
    start = end + text.startswith(" ", end)
    start += text.startswith("副", start)
    heads = (text[start : start + length] for length in (2, 3, 4))
    return names.has_post(text, end) and any(_is_ordinary(head, lexicon) for head in heads)


def _is_ordinary(word: str, lexicon: Lexicon) -> bool:
    return not lexicon or (bool(lexicon.kinds(word) - NAMES) and lexicon.sense_as_name(word) != GIVEN)


def _is_addressed(text: str, end: int) -> bool:
    return names.is_addressed(text, end) or _has_title(text, end)


def _is_thing(part: str, before: str, after: str, lexicon: Lexicon) -> bool:
    """Whether the words around it show its ordinary sense: 林の中; of a rare name, 記録（見本） and 見本広場."""
    if (senses := lexicon.kinds(part)) <= NAMES:
        return False
    if not senses & NAMES and before.endswith("(") and after.startswith(")"):
        return not names.is_introduced(before[:-1])
    if not senses & NAMES and re.match(f"(?![他等及来])[{KANJI}]", after):
        return ACTION not in lexicon.kinds(after[:2])  # 烏帽子作成
    is_count = re.fullmatch(f"[{NUMERAL}]+", part) and re.search(f"(?:[{KANJI}]|[こそあ]の)$", before)  # 第一, 週一回
    return bool(is_count or _AFTER_THING.match(after))


def _is_spaced_word(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """小　林 and 関　係　者; 森　林 and 大　林 may be two people."""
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
    """Neighbours in a list of surnames are no halves."""
    if end not in breaks and _given_name(text, end, lexicon) and not _has_post(text, end, lexicon):
        return True
    is_close = not text[:start].endswith(" ")
    part = lexicon.kinds(text[start:end].replace(" ", ""))
    if start in breaks or GIVEN not in part or (SURNAME in part and not is_close):
        return False
    return any(word.kind == SURNAME and word.end == start - (not is_close) for word in lexicon.words(text))


def _given_name(text: str, at: int, lexicon: Lexicon) -> str:
    """The one that follows a surname there."""
    start = at + text.startswith(" ", at)
    for end in () if _is_addressed(text, at) else range(min(len(text), start + 4), start, -1):
        given, senses = text[start:end], lexicon.kinds(text[start:end])
        # 有, 済 and 健康 in the next column can be given names too.
        is_word = start > at and (len(given) == 1 or lexicon.is_ordinary(given, 0, len(given)))
        is_likely = lexicon.sense_as_name(given) == GIVEN and not is_word
        is_whole = names.is_addressed(text, end) or (is_likely and not re.match(f"[{KANJI}{KATAKANA}]", text[end:]))
        is_next_entry = names.is_no_name(given) or (start > at and lexicon.sense_as_name(given) == SURNAME)
        if GIVEN in senses and is_whole and not is_next_entry and not re.match(f"[{HIRAGANA}]", given):
            return given
    return ""
