"""Finds personal names (氏名) in running text: by dictionary, by honorific, after a role or relation, and by shape."""

import re
from collections.abc import Collection, Iterable, Iterator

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
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA, Span
from nerima_core.files.redaction_engine.titled_names import titled_names

_K, _A, _H = f"[{KANJI}]", f"[{KATAKANA}]", f"[{HIRAGANA}]"
_SURNAME = rf"{_K}(?:{_K}|[ツノケ之](?={_K})){{0,4}}"
_KIN = (
    "[長次二三四][男女]|[義実養継祖叔伯亡][父母兄姉弟妹子女夫]|従[兄姉弟妹]{1,2}|いとこ|息子|配偶者|[父母]親|主人|"
    "[夫妻父母兄姉弟妹娘孫甥姪嫁婿]"
)
_PRIVATE = f"{_KIN}|友人|知人|同僚|隣人|大家|家主|同級生|同居人|交際相手|管理人"
_ROLES = (
    f"{_PRIVATE}|上司|部下|後見人|保佐人|代理人|保証人|相続人|世帯主|"
    "担任|担当者?|主治医|医師|弁護士|看護師|保健師|教諭|ケアマネ(?:ジャー|ージャー)?|ヘルパー|"
    f"{_K}{{1,2}}(?:委員|者|員)|(?:会|社|店|園|校|所|課|係|部|院|設)長"
)
_ROLE = re.compile(_ROLES)
_HONORIFIC = "さん|さま|ちゃん|くん|様(?![式子々態相])|氏(?!名)|君|殿"
_TITLE = (
    "先生|医師|弁護士|教諭|看護師|保健師|委員(?!会)|ケアマネ|相談員|主任|主事|[会社店園校所課係部院]長|町内?会長|巡査|"
    "夫妻|夫婦|宅|方(?![法面針向式])|家(?![族庭賃])"
)
_ADDRESSED = re.compile(rf" ?(?:(?P<honorific>{_HONORIFIC})|{_TITLE})")
_POST_END = (
    "(?:(?:[会社店園校所課係部院局館室班組]|理事|委員|施設|センター)長|[委議職]員|[理監幹]事|代表|教[頭授諭])(?!会)"
)
_POST = re.compile(rf" ?(?:副|{_K}{{2,4}}?)?{_POST_END}| ?{_K}{{2,5}}?[士師司官](?!{_K})")  # 自治会長, 民生委員
_LONG_POST = re.compile(  # 地区民生児童委員, 子ども家庭支援センター所長
    rf" ?(?:[{KANJI}{KATAKANA}A-Z\d・]|ども|こども|まち|づくり|くらし|すこやか|ふれあい|(?<=障)がい|が丘)*?"
    rf"(?:{_POST_END}|担当|主[任事査幹]|参事|秘書|顧問|補佐|教員|保健師|ケアマネ|ワーカー|マネー?ジャー|ネーター|カウンセラー|"
    rf"リーダー|(?<=[{KANJI}{KATAKANA}])[長員士師司官医](?!{_K}))"
)
_SUFFIX = re.compile(f"(?:{_HONORIFIC}|{_TITLE}|本人|あて|宛)$")
_BEFORE_HONORIFIC = re.compile(
    rf"(?:{_A}{{2,}}(?:[・ =]{_A}+)*|(?:{_SURNAME} ?)?{_A}{{2,}}{_K}?"
    rf"|(?:{_SURNAME} )?{_K}(?:{_K}|[ツノケ](?={_K})){{0,9}}"
    rf"|[A-Z][A-Za-z]+(?: [A-Z][A-Za-z]+)*)$"
)
_KANA_BEFORE_HONORIFIC = re.compile(
    rf"(?:(?P<surname>{_SURNAME}) ?|[のはがとをにや、。(「 ]|^)(?P<given>{_H}{{2,4}}{_K}?)$"
)
_AFTER_ROLE = re.compile(rf"(?:{_ROLES})(?:である|の|[は・ :(、「])? ?(?=[{KANJI}{KATAKANA}{HIRAGANA}])")
_INTRODUCED = re.compile(
    r"と(?:名乗|いう(?:人|男|女|方(?![法針向式])|者|名))|\((?:\d+[歳才]|当時|[昭平令SHR]和?成?\d|(?:19|20)\d\d)"
)
_OF_PEOPLE = re.compile(
    rf"(?:から|より)の?(?:電話|入電|連絡|相談|聞)|[にへ](?:電話|架電|連絡|伝え|依頼)|"
    rf"[がも](?:来[所庁訪]|訪問|同[席行]|[出欠]席)|\((?:{_PRIVATE})\)"
)
_LIST_LABEL = "(?:(?:[出欠同]席|参加|対応|記録|面接|訪問|立会)[者人]?|担当者?)"
_LIST = re.compile(rf"{_LIST_LABEL}[ :]+(?P<items>{_K}{{1,5}}(?:[、・, ]+{_K}{{1,5}})*)(?!{_K})")
_OCCUPATION = re.compile(f"{_K}*[手婦士師者員長屋生徒工人]")
_SPACED = re.compile(rf"(?<!{_K})(?=({_K}(?:{_K}|[ツノケ]){{0,7}}) ({_K}{{1,4}}|{_A}{{2,5}}{_K}?|{_H}{{2,4}}{_K}?))")
_IN_KANA = re.compile(
    rf"(?<!{_A}){_A}{{2,}}(?:[・ =]{_A}{{2,}}){{1,3}}|(?:^|(?<=[( :])){_H}{{2,6}} {_H}{{2,5}}(?=$|[) ])"
)
_IN_LATIN = re.compile(r"(?<![\w@.])[A-Z][A-Za-z]+(?:,? [A-Z][A-Za-z]+){1,3}(?![\w@.])", re.ASCII)
_INSTITUTION = re.compile(
    "[都道府県市区町村郡駅線川橋荘寺]|丁目|公園|病院|医院|歯科|内科|外科|眼科|診療|クリニック|薬局|[小中高]?学[校園]|[小中]学|高校|大学|保育|"
    "幼稚|保健|福祉|地域|地区|支[店所]|銀行|信用|商[店事会]|工[業務]|建設|不動産|運[輸送]|法律|警察|消防|団地|図書|出張|センター|ビル|ハイツ"
)
_FORMS = "(?:株式|有限|合同)会社|法人|\\([株有]\\)"
_TITLE_END = re.compile(
    "(?![来入退出帰通登面][庁院社園校会館署局])"  # a verb such as 来庁 in the log entry 高橋来庁 is no organization
    rf"[{KANJI}{KATAKANA}A-Za-z・]{{0,12}}?(?:{_FORMS}|[法令省庁局署院校園館社会団党]|条[例約]|規則|協定|計画|"
    rf"宣言|機構|組合|連[盟合]|大学|[究務判作]所|[工産興]業|電[機力]|銀行|新聞|センター|グループ)(?:等|第|(?!{_K}))"
    r"|(?: [A-Z][a-z]+)*,? ?(?<![A-Za-z])"
    r"(?:Act|Law|Inc|Ltd|Co|Corporation|University|Agency|Commission|Assembly|Forum)(?![a-z])"
)
_NO_NAME = re.compile(
    rf"お?(?:{_ROLES})|お?(?:皆|客|奥|子|嬢|坊|宅|隣|疲れ|互い|同|両|彼|各位?|仕|模|多|異|貴|諸|赤|利用|ご?家族|ご?本人|ご?両親|旦那|近所|先方|相手)|"
    "みな|たく|お[かとばじねに][あういえ]?|[ばじ][あい]|あか|[そこあど]の|氏名|名前|住所|電話|番号|続柄|関係|生年月日|性別|年齢|備考|[男女]性?|"
    "[市区町村]|民生|児童|教育|一人|不明|なし|同[上左居]|別居|記載|記入|省略|[昭平令][和成]|職員|自署|署名|印|フリガナ|ふりがな|"
    f".*(?:[区市町村]長|[課係局]|会社|[事務相談]所|センター|{_K}屋|ワーカー|カウンセラー|コーディネーター|スタッフ)|"
    "ボランティア|パート|アルバイト|氏名(?:カナ|かな|フリガナ|ふりがな)"
)
# Words after 「母の」 that the dictionary also knows as somebody's name.
_THINGS = re.compile(
    "[家話声顔車元方名件分死命心体手足目頭金職歳年間前後上下中他次今朝昼夜]|希望|実家|自宅|[都意]向|了[解承]|同意|[現近]状|安[全心否定]|健康|将来|"
    "[通入退来]院|来[所庁]|生活|仕事|[収年預貯]金|世話|[自一]身|一[人方時部]|[進成]学|成長|"
    "[本昨先今来当同翌前毎][日年月]|午[前後]|ため|こと|もの|ほう|とき|もと"
)
_STOP = rf"(?![{KANJI}{KATAKANA}])|(?={_HONORIFIC}|{_TITLE})"
_KANA_STOP = rf"(?!{_H})|(?=[はがをにとものへや]|から|より|です|{_HONORIFIC})"


def names(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the (start, end) span of each likely personal name in the text. Spans may overlap."""
    for finder in (_by_dictionary, _by_honorific, _by_title, _after_role, _by_shape, _by_context, _in_lists):
        for start, end in finder(text, lexicon):
            senses = lexicon.kinds(text[start:end].replace(" ", "")) if " " in text[start:end] else NAMES
            # a letter-spaced heading such as 年　間 or 来　庁
            is_heading = senses and not senses & NAMES and finder is not _by_honorific
            if start < end and not _NO_NAME.fullmatch(text[start:end]) and not is_heading:
                yield _surname_start(text, start, end, lexicon), end


def _surname_start(text: str, start: int, end: int, lexicon: Lexicon) -> int:
    """Return the name's start, moved back if the dictionary matched only the end of a rare surname (沢 of 見本沢).

    A role or a word for a day before the name is not included.
    """
    head = re.search(rf"(?<![{KANJI}\d]){_K}{{1,2}}$", text[max(0, start - 3) : start])
    if not head or _NO_NAME.fullmatch(head[0]) or _THINGS.fullmatch(head[0]) or ACTION in lexicon.kinds(head[0]):
        return start
    halves = lexicon.split(text[start:end].replace(" ", ""))
    return start - len(head[0]) if halves and len(head[0] + halves[0]) < 4 else start


def is_name_shaped(text: str) -> bool:
    """Return whether a form field's value has the letters and length of a name, and is not a role or a label."""
    shape = rf"[{KANJI}{KATAKANA}{HIRAGANA}A-Za-z・=]{{1,14}}"
    return bool(re.fullmatch(rf"{shape}(?: {shape}){{0,3}}", text)) and not _NO_NAME.fullmatch(text.replace(" ", ""))


def is_phrase(text: str, lexicon: Lexicon) -> bool:
    """Return whether a form field's value is an ordinary phrase, such as 来庁不要, with no word that can be a name."""
    words = lexicon.words(text)
    has_name = any(lexicon.kinds(text[word.start : word.end]) & NAMES for word in words)
    is_compound = len(text) > 3 or ACTION in lexicon.kinds(text)
    return is_compound and not has_name and " " not in text and lexicon.is_ordinary(text, 0, len(text))


def may_refer_to_another_person(words: str) -> bool:
    """Return whether these words, which follow a name, suggest that the text moves on to another person."""
    return bool(re.search(f"{_PRIVATE}|子|代理人|保護者|氏名|[。のと]", words))


def is_role_or_label(text: str) -> bool:
    """Return whether the text is a role, a relation or a label: a word that appears where names do but is not one."""
    return bool(_NO_NAME.fullmatch(text))


def full_name_score(text: str, known: Collection[str], lexicon: Lexicon) -> int:
    """Score how much the text looks like a full name, from 0 to 2. One or two letters always score 0.

    2 is a known name or a surname with a given name. 1 is any other word that ends in a given name of two letters or
    more, since the dictionary lacks many surnames.
    """
    halves = [(text[:at], text[at:]) for at in range(1, len(text))] if len(text) > 2 else []
    if halves and (text in known or lexicon.split(text) or any(a in known and b in known for a, b in halves)):
        return 2
    return int(any(len(given) > 1 and GIVEN in lexicon.kinds(given) for _, given in halves))


def is_in_organization_or_law_name(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """Return whether `text[start:end]` seems to be part of the name of an organization or a law.

    It is False for a full name that the dictionary knows, for a name with an honorific, and after a word for a
    relative, a friend or a neighbour.
    """
    name, before = text[start:end], text[max(0, start - 8) : start]
    if _ADDRESSED.match(text, end) or is_private_person(before) or lexicon.split(name.replace(" ", "")):
        return False
    last_word = start + name.rfind(" ") if name.isascii() and " " in name else end - name.endswith("法")
    return bool(re.search(f"(?:{_FORMS})$", before) or _TITLE_END.match(text, last_word))


def has_title(text: str, end: int) -> bool:
    """Return whether an honorific or a title (さん, 先生) follows at offset `end`."""
    return bool(_ADDRESSED.match(text, end))


def is_addressed(text: str, end: int) -> bool:
    """Return whether an honorific, a title or a post in an organization (自治会長) follows at offset `end`."""
    return has_title(text, end) or bool(_POST.match(text, end))


def has_post(text: str, end: int) -> bool:
    """Return whether a job title of any length follows at `end`, even one that begins like a place or an
    institution.
    """
    return bool(_LONG_POST.match(text, end))


def is_introduced(before: str) -> bool:
    """Return whether the text before a name ends with a role, the label 氏名, a date or a time.

    A name can follow those directly.
    """
    return bool(re.search(rf"(?:{_ROLES}|氏名|[本昨先今当同翌前後\d][日年月週]|午[前後]|\d[時分])の?$", before))


def is_institution(text: str, end: int) -> bool:
    """Return whether the text at `end` is a suffix, such as 病院, that makes a name that of a place or institution."""
    return bool(_INSTITUTION.match(text, end))


def is_private_person(before: str) -> bool:
    """Return whether the text before a name describes a private person, such as a relative, friend or neighbour."""
    return bool(re.search(f"(?:{_PRIVATE}|隣[室家]?|近所|向かい|階[上下])(?:の|である|[・、(])?$", before))


def parts_of(name: str, lexicon: Lexicon) -> tuple[str, ...]:
    """Split a name into its parts, usually surname and given name.

    A name that cannot be split is returned as the only part.
    """
    parts = tuple(filter(None, re.split("[ ・=,]", name)))
    is_whole = len(parts) == 1 and len(name) > 2 and not lexicon.kinds(name) & NAMES
    given = (lexicon.split(name) or lexicon.split(name[1:]) or lexicon.split(name[2:]))[1:] if is_whole else ()
    surname = name.removesuffix("".join(given))
    return (surname, *given) if given and (lexicon.is_name(surname) or not lexicon.kinds(surname)) else parts


def repeats(text: str, words: Iterable[str], lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans where one of the known names in `words` occurs in the text as a separate word."""
    squeezed = text.replace(" ", "")
    for word in words:
        if word in squeezed:
            for match in re.finditer(" ?".join(map(re.escape, word)), text):
                if _stands_alone(text, *match.span(), lexicon):
                    yield match.span()


def is_separate_word(text: str, start: int, end: int) -> bool:
    """Return whether the kana or Latin letters at `text[start:end]` are a separate word of two letters or more."""
    word, before = text[start:end], text[max(0, start - 6) : start]
    if re.fullmatch(f"{_H}+", word):
        is_free = not re.search(f"(?![のはがとをにやも]){_H}$", before)
        return len(word) > 1 and is_free and bool(re.compile(_KANA_STOP).match(text, end))
    return len(word) > 1 and not re.search(f"{_A}|[A-Za-z]", before[-1:] + text[end : end + 1])


def _stands_alone(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    word, before = text[start:end], text[max(0, start - 6) : start]
    if _INSTITUTION.match(text, end) and not _ADDRESSED.match(text, end):
        return False
    if re.fullmatch(f"{_H}+|{_A}+|[A-Za-z]+", word):
        return is_separate_word(text, start, end)
    if len(word) == 1:
        is_free = not re.search(rf"[{KANJI}\d]$", before) or bool(re.search(f"(?:{_ROLES})$", before))
        follows = re.compile(rf"[はがをにとものへ、。() ]|から|より|$|{_HONORIFIC}").match(text, end)
        return bool(is_free and follows) and not text.startswith(("が丘", "の丘"), end)
    return not any(
        one.start <= start and end <= one.end and one.end - one.start > len(word) for one in lexicon.words(text)
    )


def _by_dictionary(text: str, lexicon: Lexicon) -> Iterator[Span]:
    words = [word for word in lexicon.words(text) if text[word.start : word.end].strip()]
    at = 0
    while at < len(words):
        first = last = words[at]
        at += 1
        if first.kind not in NAMES:
            continue
        while at < len(words) and words[at].kind in NAMES and last.kind != GIVEN:
            last, at = words[at], at + 1
        start, end = _extended_name_span(text, first, last, lexicon)
        is_addressed = _ADDRESSED.match(text, end)
        is_subject = _stands_alone(text, start, end, lexicon) and re.match("[はがと]|から|より", text[end:])
        is_plain_word = (end - start == 1 and not is_subject) or _THINGS.fullmatch(text, start, end)
        if is_addressed or not (is_plain_word or _INSTITUTION.match(text, end)):
            yield start, end


def _extended_name_span(text: str, first: Word, last: Word, lexicon: Lexicon) -> Span:
    """Return the span of the name from `first` to `last`, plus a surname or given name that the dictionary missed."""
    start, end = first.start, last.end
    if last.kind != GIVEN and not _ADDRESSED.match(text, end):
        end = _given_name_end(text, end, lexicon)
    elif (rest := re.compile(rf"{_K}(?:{_STOP})").match(text, end)) and not _ADDRESSED.match(text, end):
        end += rest[0] not in "等宛他及又様"
    if first.kind != SURNAME and (before := re.search(rf"({_SURNAME}) ?$", text[max(0, start - 6) : start])):
        surname = "" if len(before[1]) == 2 and _THINGS.fullmatch(before[1]) else _without_role(before[1])
        if surname and not _NO_NAME.fullmatch(surname) and (len(surname) < 3 or _is_one_noun(surname, lexicon)):
            start -= len(before[0]) - len(before[1]) + len(surname)
    return start, end


def _given_name_end(text: str, at: int, lexicon: Lexicon) -> int:
    """Return the end offset of the given name that follows a surname at `at`, or `at` if there is none."""
    start = at + text.startswith(" ", at)
    for end in range(min(len(text), start + 5), start, -1):
        given = text[start:end]
        stop = _KANA_STOP if re.search(f"{_H}$", given) else _STOP
        if not re.compile(stop).match(text, end) or _NO_NAME.fullmatch(given) or _SUFFIX.search(given):
            continue
        kinds = lexicon.kinds(given)
        is_set_off = (
            start > at and ACTION not in kinds and not re.match(r"[\d:]", text[end:]) and not _THINGS.match(given)
        )
        is_unknown = re.fullmatch(rf"{_K}{{1,3}}|{_A}{{2,5}}", given) and (not kinds or len(given) == 1 or is_set_off)
        is_particle = re.match(_KANA_STOP, given) and re.match(_H, given) and start == at and len(given) < 3
        if (GIVEN in kinds and not is_particle and not re.fullmatch(_H, given)) or (
            is_unknown and not _INSTITUTION.match(given)
        ):
            return end
    return at


def _is_one_noun(text: str, lexicon: Lexicon) -> bool:
    return _can_be_surname(text, lexicon) or (len(text) == 3 and lexicon.kinds(text) == {"名詞"})


def _can_be_surname(text: str, lexicon: Lexicon) -> bool:
    return bool(lexicon.kinds(text) & {SURNAME, PERSON, PLACE})


def _without_role(text: str) -> str:
    """Strip everything up to and including a role from the text: 民生委員山田 becomes 山田."""
    roles = [role for role in _ROLE.finditer(text) if len(role[0]) > 1 or role.start() == 0]
    return text[roles[-1].end() :].lstrip(" ・") if roles else text


def _by_honorific(text: str, lexicon: Lexicon) -> Iterator[Span]:
    for after in [*_ADDRESSED.finditer(text), *_INTRODUCED.finditer(text)]:
        end, is_sure = after.start(), bool(after.groupdict().get("honorific") or after[0].startswith("と"))
        before = text[max(0, end - 30) : end]
        if found := _BEFORE_HONORIFIC.search(before):
            name = _trimmed(_without_role(found[0]), lexicon)
            is_known = all(map(lexicon.is_name, name.split())) and not _THINGS.fullmatch(name)
            if _is_no_person(text, end - len(name), end, lexicon):
                continue
            if is_sure or (is_known and (len(name) > 1 or not after[0].endswith(("方", "家", "宅")))):
                yield end - len(name), end
        if is_sure and (found := _KANA_BEFORE_HONORIFIC.search(before)):
            yield from _kana_name(found, end, lexicon)


def _by_title(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans of names before a job title, judged by their letters. Yield nothing if there is a dictionary."""
    if not lexicon:
        yield from ((name.start, name.end) for name in titled_names(text, lexicon) if _is_post(text, name.end))


def _is_post(text: str, end: int) -> bool:
    """Return whether the title at `end` is not an honorific. Names before those are left to `_by_honorific`."""
    return not re.compile(f" ?(?:{_HONORIFIC})").match(text, end)


def _is_no_person(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """Return whether the word before an honorific is not a name.

    It may be an occupation (運転手さん), or form one word with the honorific (同様, 神様).
    """
    name = text[start:end]
    if _OCCUPATION.fullmatch(name) and lexicon.kinds(name) and not lexicon.kinds(name) & {SURNAME, GIVEN}:
        return True
    is_cut = any(one.start < end < one.end and one.kind not in NAMES for one in lexicon.words(text))
    return is_cut and text[end] in "様殿君" and lexicon.is_ordinary(text, start, end)


def _trimmed(name: str, lexicon: Lexicon) -> str:
    """Strip leading words that are not part of the name: 先日山田 and 受付 山田 both become 山田."""
    head, _, tail = name.rpartition(" ")
    if (
        head
        and re.match(_K, head)
        and (_NO_NAME.fullmatch(head) or (lexicon and {"名詞", ACTION} >= lexicon.kinds(head) > set()))
    ):
        name = tail
    if re.fullmatch(f"{_K}{{4,}}", name) and not lexicon.is_name(name):
        cuts = range(2 if _THINGS.fullmatch(name[:2]) else 1, len(name) - 1)
        return next((name[at:] for at in cuts if lexicon.is_name(name[at:])), name[-6:])
    return name


def _kana_name(found: re.Match[str], end: int, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the span of a hiragana given name before an honorific (ひなた in 長女のひなたさん), with any surname."""
    given, surname = found["given"], found["surname"] or ""
    if given[0] in "のはがとをにや" and GIVEN not in lexicon.kinds(given) and " " not in found[0]:
        given, surname = given[1:], ""
    is_plain = re.fullmatch(f"{_H}{{2,3}}", given) and not given.startswith(("お", "ご"))
    if GIVEN in lexicon.kinds(given) or is_plain:
        has_surname = (
            surname and _without_role(surname) == surname and (not lexicon or _can_be_surname(surname, lexicon))
        )
        yield end - len(found[0] if has_surname else given), end


def _after_role(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans of names that follow a role or a relation, such as 誠 in 弟の誠が."""
    for role in _AFTER_ROLE.finditer(text):
        start = role.end()
        for end in range(min(len(text), start + 7), start, -1):
            name = text[start:end]
            is_kana = re.search(f"{_H}$", name)
            if not re.compile(_KANA_STOP if is_kana else _STOP).match(text, end) or _THINGS.fullmatch(name):
                continue
            if _is_name_after(role[0], name, text, end, lexicon):
                yield start, _given_name_end(text, end, lexicon) if SURNAME in lexicon.kinds(name) else end
                break


def _is_name_after(role: str, name: str, text: str, end: int, lexicon: Lexicon) -> bool:
    kinds, is_joined = lexicon.kinds(name), not _ROLE.fullmatch(role) and not role.endswith(("は", "、"))
    if re.search(_H, name):
        is_word = any(one.start < end < one.end for one in lexicon.words(text))
        return is_joined and len(name) > 1 and GIVEN in kinds and not is_word
    if not is_joined:
        return (len(name) > 1 and bool(kinds) and kinds <= NAMES) or (
            len(name) > 2 and not kinds and bool(lexicon.split(name))
        )
    if _INSTITUTION.search(name[1:]) and not kinds:
        return False
    # the start of an inflected word, as in 父の勤め先
    is_inflected = any(one.start < end < one.end for one in lexicon.words(text))
    is_unknown = any(one == Word(end - len(name), end, UNKNOWN) for one in lexicon.words(text))
    return not is_inflected and (
        bool(kinds & NAMES) or is_unknown or (not kinds and len(name) > 2 and lexicon.is_name(name))
    )


def _by_shape(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans of names recognised by shape: a surname with a given name, or a name in kana or Latin letters."""
    for match in _SPACED.finditer(text):
        surname = _without_role(match[1])
        end = _given_name_end(text, match.end(1), lexicon)
        given = text[match.start(2) : end]
        senses = lexicon.kinds(surname)
        is_known = (SURNAME in senses and (senses <= {*NAMES, PLACE} or GIVEN in lexicon.kinds(given))) or (
            not senses and GIVEN in lexicon.kinds(given) and given != "等"
        )
        if given and is_known and 0 < len(surname) < 5 and not _NO_NAME.fullmatch(surname):
            yield match.end(1) - len(surname), end
    for match in _IN_KANA.finditer(text):
        if not _is_ordinary_words(text, *match.span(), lexicon) and (lexicon or " " in match[0]):
            yield match.span()
    if len(re.findall(r"\b[a-z]+ [a-z]+\b", text)) < 2:  # skip English prose
        yield from (
            one.span() for one in _IN_LATIN.finditer(text) if not _is_ordinary_words(text, *one.span(), lexicon)
        )
    if 2 < len(text) < 15 and not lexicon.kinds(text) and lexicon.split(text):
        yield 0, len(text)


def _is_ordinary_words(text: str, start: int, end: int, lexicon: Lexicon) -> bool:
    """Return whether `text[start:end]` is ordinary words, such as バス・タクシー, rather than a foreign name.

    The dictionary lists nearly every such word as a person too.
    """
    senses = [lexicon.kinds(part) for part in re.split("[・ =,]+", text[start:end])]
    has_name = any(word.kind in NAMES for word in lexicon.words(text) if start <= word.start < end)
    is_plain = any(one and not one & NAMES for one in senses) or all(
        one and not one & {SURNAME, GIVEN} for one in senses
    )
    return is_plain and not has_name


def _by_context(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans of possible surnames that the context shows to be people: speakers, callers, holders of a post.

    This finds surnames that are also ordinary words or places, such as 森.
    """
    for word in lexicon.words(text):
        before = text[max(0, word.start - 8) : word.start]
        is_speaker = before in ("(", "【", "○") and text.startswith((")", "】"), word.end)
        has_post = _POST.match(text, word.end) and not _INSTITUTION.match(text, word.end)
        if is_speaker or has_post or _OF_PEOPLE.match(text, word.end):
            name, is_free = text[word.start : word.end], not re.search(rf"[{KANJI}\d]$", before)
            if (is_free or is_introduced(before)) and SURNAME in lexicon.kinds(name) and not _THINGS.fullmatch(name):
                yield word.start, word.end


def _in_lists(text: str, lexicon: Lexicon) -> Iterator[Span]:
    """Yield the spans of the surnames listed after a label such as 出席者, and of other words between two of them."""
    for found in _LIST.finditer(text):
        items = list(re.compile(f"{_K}+").finditer(text, *found.span("items")))
        known = [SURNAME in lexicon.kinds(item[0]) for item in items]
        for at, item in enumerate(items):
            is_other = _SUFFIX.search(item[0]) or re.search(f"{_LIST_LABEL}$", item[0])  # the next line's label
            if known[at] or (any(known[:at]) and any(known[at:]) and not is_other):
                yield item.span()
