"""Finds the names of schools and nurseries, which tell readers whose children a text is about."""

import re
from collections.abc import Iterator

from nerima_core.files.redaction_engine.name_shapes import is_surname
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA, Span

_SCHOOL = re.compile(
    "小学校|中学校|高等学校|高校(?!生)|小中一貫(?:教育)?校|義務教育学校|特別支援学校|幼稚園|保育園|保育所|こども園|学童クラブ"
    "|(?<![大小中高])学園(?![町駅通前都])"
)
_NAME = re.compile(rf"(?:[{KANJI}{KATAKANA}0-9]|[がの](?=[丘台森杜里])|(?<=[{KANJI}])の(?![小中])(?=[{KANJI}]$))+$")
# 小学校 or 中学校 cut to its first letter, where the word ends.
_ABBREVIATED = re.compile(
    rf"(?<![大中小縮最弱過極狭微矮])[小中](?![・、]?[中高])(?=副?校長|教[諭員頭]|児童|生徒|[1-6]年|[のはがをにともへやで]|から|より|"
    rf"[^{KANJI}{KATAKANA}{HIRAGANA}0-9]|$)"
)
# 中 also means "during" (調査中), so the word before it must be shaped like a school's name.
_BEFORE_CHU = re.compile(
    "[区市町村都県私]立.{2,}|.{2,}[東西南北一二三四五六七八九]|.+第[0-9十]+|.+丘|.{2,}台(?<![0-9]台)"
)
_KANA_NAME = re.compile(rf"(?:^|[^{HIRAGANA}])(?P<kana>[{HIRAGANA}]{{3,}})$")
_MIXED_NAME = re.compile(rf"[のはがをにと]?(?P<name>[{HIRAGANA}]{{2,5}}[山森丘台坂橋])$")  # どんぐり山
_PARTICLE = re.compile("から|より|では|には|[のはがをにともへやで]")
_CLAUSE_END = re.compile("(?:[のはがをにともへやでたるいなてず]|から|より|まで|など|および|ある|べき|らば|えば)$")
# Words that describe a kind or a number of schools without identifying one.
_NO_NAME = re.compile(
    ".*(?:[区市町村都道府県私公国][立内外営]|当該|認可外?|認証|認定|無認可|民間|民営|委託|直営|対象|該当|近隣|地域|地元|管内|関係|規模|"
    "事業所内|企業内|院内|主導型|連携型|出身|予定|指定|志望|制|在籍|在園|通学|先|[付信送遣動園校託頼供出籍]元|[各全同本某他両当]|[0-9]+[校園]?|学校|幼稚園|保育園|保育所|時|"
    "[0-9一二三四五六七八九十同当翌前先本昨今後毎平祝連近来去曜][年月日]|の[新旧現別]|"
    "一部|複数|現在|今回|場合|年度|以降|[夜昼]間|病児|休日)|[小中〇]+|[新旧現元前別隣貴御該諸一区市町村都県国私公校園幼保第約計等他数]"
)
_REACH = 16  # letters searched for a name before a word such as 小学校


def schools(text: str) -> Iterator[Span]:
    """Yield the span of each school named in a normalized text, with its suffix.

    石神井東中学校 and 石神井小 are names, but 区立中学校 is not.
    """
    yield from _abbreviated_schools(text)
    for school in _SCHOOL.finditer(text):
        end = school.start() - text.endswith(" ", 0, school.start())
        before = text[max(0, end - _REACH) : end]
        if mixed := _MIXED_NAME.search(before):
            yield end - len(mixed["name"]), school.end()
        elif name := _NAME.search(before):
            if _is_name(name[0]):
                yield end - len(name[0]), school.end()
        elif (found := _KANA_NAME.search(before)) and not _CLAUSE_END.search(found["kana"]):
            particle = _PARTICLE.search(found["kana"][:-2]) if found[0][0].isalnum() and found.start("kana") else None
            yield end - len(found["kana"]) + (particle.end() if particle else 0), school.end()


def _abbreviated_schools(text: str) -> Iterator[Span]:
    for school in _ABBREVIATED.finditer(text):
        found = _NAME.search(text[max(0, school.start() - _REACH) : school.start()])
        name = found[0] if found else ""
        if len(name) < 2 or not _is_name(name):
            continue
        if school[0] == "小" or is_surname(name) or (_BEFORE_CHU.fullmatch(name) and not name.endswith("統一")):
            yield school.start() - len(name), school.end()


def _is_name(word: str) -> bool:
    """Return whether the word before a suffix such as 小学校 identifies one school."""
    return not _NO_NAME.fullmatch(word) or bool(re.search("第[0-9]+$", word)) or (len(word) > 1 and is_surname(word))
