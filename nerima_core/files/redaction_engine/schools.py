"""Finds the names of schools and nurseries, which tell readers whose children a text is about."""

import re
from collections.abc import Iterator

from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA, Span

_SCHOOL = re.compile(
    "小学校|中学校|高等学校|高校(?!生)|小中一貫(?:教育)?校|義務教育学校|特別支援学校|幼稚園|保育園|保育所|こども園|学童クラブ"
    "|(?<![大小中高])学園(?![町駅通前都])"
)
_NAME = re.compile(rf"(?:[{KANJI}{KATAKANA}0-9]|[がの](?=[丘台森杜里]))+$")
_KANA_NAME = re.compile(rf"(?:^|[^{HIRAGANA}])(?P<kana>[{HIRAGANA}]{{3,}})$")
_MIXED_NAME = re.compile(rf"[のはがをにと]?(?P<name>[{HIRAGANA}]{{2,5}}[山森丘台坂橋])$")  # どんぐり山
_PARTICLE = re.compile("から|より|では|には|[のはがをにともへやで]")
_CLAUSE_END = re.compile("(?:[のはがをにともへやでたるいなてず]|から|より|まで|など|および|ある|べき|らば|えば)$")
# Words that describe a kind or a number of schools without identifying one.
_NO_NAME = re.compile(
    ".*(?:[区市町村都道府県私公国][立内外営]|当該|認可外?|認証|認定|無認可|民間|民営|委託|直営|対象|該当|近隣|地域|地元|管内|関係|規模|"
    "事業所内|企業内|院内|主導型|連携型|出身|予定|指定|志望|制|在籍|在園|通学|先|元|[各全同本某他両当]|[0-9]+[校園]?|学校|幼稚園|保育園|保育所|[年月日時]|"
    "一部|複数|現在|今回|場合|年度|以降|[夜昼]間|病児|休日)|[小中〇]+|[一-鿿]"
)
_REACH = 16  # letters searched for a name before a word such as 小学校


def schools(text: str) -> Iterator[Span]:
    """Yield the span of each school named in a normalized text, with its suffix: 石神井東中学校, but not 区立中学校."""
    for school in _SCHOOL.finditer(text):
        end = school.start() - text.endswith(" ", 0, school.start())
        before = text[max(0, end - _REACH) : end]
        if mixed := _MIXED_NAME.search(before):
            yield end - len(mixed["name"]), school.end()
        elif name := _NAME.search(before):
            if not _NO_NAME.fullmatch(name[0]) or re.search("第[0-9]+$|^[東西南北桜旭泉緑]$", name[0]):
                yield end - len(name[0]), school.end()
        elif (found := _KANA_NAME.search(before)) and not _CLAUSE_END.search(found["kana"]):
            particle = _PARTICLE.search(found["kana"][:-2]) if found[0][0].isalnum() and found.start("kana") else None
            yield end - len(found["kana"]) + (particle.end() if particle else 0), school.end()
