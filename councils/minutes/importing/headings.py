"""Recognizes the section headings, the title and procedural lines such as the opening (開会) in imported minutes."""

import re
from typing import NamedTuple

from councils.minutes.importing.datatypes import NUMBERING, fold, kanji_numerals_to_digits
from councils.minutes.importing.line_roles import LineRole
from nerima_core.common.values.dates import TIME

_AND = "(?:および|及び|並びに|ならびに|と|・|、)"
_HANDOUTS = "(?:配[布付]|会議|当日|提出|事前)*資料(?:一覧|の?名称?|等)?"
_RECORD = "(?:内容|経過|概要|要旨|要点|記録|結果)"
_WORDS = {
    LineRole.TITLE: "(?:会議|審議会等?|附属機関等?)の?名称?|名称|開催回数?|回次",
    LineRole.DATE: "(?:会議の?)?(?:開催の?)?(?:日時|年月日|期日|時間|時刻|日程)(?:・(?:場所|会場))?|開催日|とき",
    LineRole.PLACE: "(?:会議の?)?(?:開催の?)?(?:場所|会場)|ところ",
    LineRole.ATTENDEES: (
        f"(?:会議の?)?出席者(?:の?氏名|名簿|等|一覧|{_AND}欠席者の?(?:氏名)?)?|(?:会議に)?出席(?:した)?委員(?:の?氏名|名|等)?"
        f"|出席(?:者|委員)?{_AND}欠席(?:者|委員)(?:の?氏名)?"
        "|(?:委員の?)?(?:出欠席?(?:状況|者)?|出席状況)|参加者|出席|委員名簿"
    ),
    LineRole.ABSENT: "欠席(?:した)?委員(?:の?氏名|名)?|欠席者(?:の?氏名)?|欠席",
    LineRole.OFFICIALS: (
        "(?:事務局(?:職員|出席者|等)?|説明[員者]|(?:出席(?:した)?|関係)(?:事務局)?職員"
        "|(?:説明|職務)の(?:ため|為)に?(?:会議に)?出席(?:した|を求めた)(?:者|(?:事務局)?職員))(?:の?職?・?氏名)?"
        "|[区市町村都道府県]側?出席者|[区市町村都道府県]側"
    ),
    LineRole.OBSERVERS: "傍聴[人者]?(?:等)?(?:の?(?:人?数|有無))?",
    LineRole.OPENNESS: (
        "(?:会議の)?公開(?:(?:・|又は|または|、|/|／)?非公開)?の?(?:別|区分|可否|有無|状況)?|非公開(?:の場合|とした)?は?そ?の?理由"
        "|傍聴の可否"
    ),
    LineRole.UTTERANCE: (
        f"発言者(?:等|名)?(?:発言)?(?:内容|要旨)?|(?:発言|議事|審議|協議|会議)等?(?:[（(]\\w+[）)])?の?{_RECORD}(?:{_AND}{_RECORD})?等?"
        f"|{_RECORD}|議事録|会議録|決定事項|結論|説明(?:内容|要旨|概要)?|委員からの意見|質疑応答|質疑(?:の?内容|等)"
        f"|(?:主な|委員からの)?(?:意見|発言|質疑)(?:{_AND}(?:意見|質疑(?:応答)?|質問|回答))+等?|主な(?:意見|発言|質疑)等?"
    ),
    LineRole.ITEM: (
        f"(?:議事|議題|次第){_AND}{_HANDOUTS}|(?:会議|議事)?の?次第|議事(?:日程|項目)?|(?:会議の)?議題等?|(?:審議)?案件名?"
        "|会議事項|会議に付した(?:事件|案件|議題|事項)"
    ),
    LineRole.HANDOUT: _HANDOUTS,
    LineRole.LEFT_OUT: (
        "(?:会議の?)?(?:主管|所管|担当|庶務担当)(?:課|部署|部課|部局)名?等?|事務局[（(]担当課[）)]|お?問い?合わ?せ先?|連絡先"
        "|電話(?:番号)?|(?:会議録|議事録)?の?(?:作成者|作成日|作成方法|記録者|署名(?:委員|人|者)?)|傍聴定員"
    ),
}
_HEADING = re.compile("|".join(f"(?P<{role.value}>{words})" for role, words in _WORDS.items()))
_PREFIX = re.compile(rf"\s*{NUMBERING}?\s*[【〔［\[＜<《（(]?")
_AFTER = re.compile(
    r"(?:\s*[（(【](?:要旨|概要|要点|抄|[^（()）【】]*(?:敬称略|順|会長等)[^（()）【】]*)[）)】])?"
    r"(?:\s*[】〕］\]＞>》）)]\s*[：:]?|\s*[：:]|\s|$|(?=[（(]))\s*"
)
_VALUE = re.compile(r"令和|平成|昭和|\d")
_CEREMONY = re.compile(
    rf"(?:{TIME.pattern})?(?:(?P<end>閉会|散会)|開会|開議|休憩|再開)(?:宣言|の辞|:?{TIME.pattern})?|.{{0,6}}(?:あいさつ|挨拶)"
)

_RECORDED = r"(?:会議|議事)(?:要録|録|要旨|概要|記録|摘録)|要点[記筆][録記]|要録|記録|概要|要旨|(?:開催|会議|審議)?結果"
_KIND = re.compile(rf"の?\(?(?:{_RECORDED})\)?(?:\(?(?:案|要旨|概要|抄|要約|報告|要点筆記)版?\)?)?(?:について)?$")
_YEAR = r"(?:(?:平成|令和|昭和)(?:\d+|元)|\d{4})年度?(?:\(\d{4}年度?\))?"
_DATED = re.compile(rf"{_YEAR}\d+月\d+日(?:\(.\))?(?:開催)?")


class Heading(NamedTuple):
    """A section heading in imported minutes: the role of the content under it, its text, and the rest of its line."""

    role: LineRole
    words: str
    rest: str


class Title(NamedTuple):
    """The parts of a minutes title such as 「第７期第７回…審議会会議要録」.

    `kind` is the document type, here 会議要録.
    """

    body: str = ""
    term: int | None = None
    session: int | None = None
    year: str = ""
    kind: str = ""

    @property
    def parts(self) -> set[str]:
        """The names of the title's non-empty fields."""
        return {name for name, value in self._asdict().items() if value}


def heading_of(line: str) -> Heading | None:
    """Return the section heading that the line starts with, or None. Its characters may be spaced out (日　時)."""
    start = prefix.end() if (prefix := _PREFIX.match(line)) else 0
    if not _HEADING.match("".join(line[start : start + 30].split())):
        return None  # Fast path for most lines: trying every prefix length would dominate the parsing time.
    for end in range(min(len(line), start + 30), start, -1):
        found = _HEADING.fullmatch("".join(line[start:end].split()))
        if found is None or line[end - 1].isspace():
            continue
        role = LineRole(str(found.lastgroup))
        after = _AFTER.match(line, end)
        if after or (role in (LineRole.DATE, LineRole.OBSERVERS, *_COUNTED) and _VALUE.match(line, end)):
            return Heading(role, found[0], line[after.end() if after else end :])
    return None


_COUNTED = (LineRole.ATTENDEES, LineRole.ABSENT)


def match_procedural_line(line: str) -> re.Match[str] | None:
    """Match a procedural line such as an opening, closing or greeting: 「1 開会」, 「（午後3時 閉会）」,
    「会長あいさつ」.

    The match's group `end` is set for a closing.
    """
    if len(line) > 40:
        return None
    words = re.sub(rf"^{NUMBERING}(?![\d:：時])", "", line)
    return _CEREMONY.fullmatch(re.sub(r"[()【】<>\[\]〔〕《》―─-]", "", fold(words)))


def title_of(text: str) -> Title:
    """Parse whichever parts of a minutes title the text contains.

    `body` is whatever text is left over, so any input gives a result; use `is_title` to check it.
    """
    key = _DATED.sub("", kanji_numerals_to_digits(fold(text)))
    session, term, year = (re.search(words, key) for words in (r"第(\d{1,4})回", r"第(\d{1,4})期", _YEAR))
    name = re.sub(r"\(・?\)|[「」【】<>]", "", re.sub(rf"第\d+[期回]|{_YEAR}", "", key))
    body = _KIND.sub("", name)
    numbers = (int(found[1]) if found else None for found in (term, session))
    return Title(body, next(numbers), next(numbers), year[0] if year else "", name[len(body) :])


def is_title(text: str) -> bool:
    """Return whether the text consists only of a minutes title, or of part of one."""
    if len(text) > 200 or "。" in text or match_procedural_line(text):
        return False
    title = title_of(text)
    names_a_body = title.body.endswith(("会", "会議")) or title.kind in ("会議録", "会議要録")
    return names_a_body and not match_procedural_line(title.body) if title.body else bool(title.parts)
