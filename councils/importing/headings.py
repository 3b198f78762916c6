"""The frame of minutes: the title, the lines under each heading, the date and the times."""

import re
import unicodedata
from dataclasses import dataclass, field
from datetime import date, time
from typing import NamedTuple

from common import wareki
from councils.importing.shapes import NUMBERING, Doubt, Lines, NotMinutes, fold, is_cut, left_out
from councils.importing.speakers import Speakers

_AND = "(?:および|及び|並びに|ならびに|と|・|、)"
_HANDOUTS = "(?:配[布付]|会議|当日|提出)?資料(?:一覧|の?名称)?"
# Longer words first. "attendee" are the labels within 出席者, which may stand as headings of their own.
_WORDS = {
    "name": "(?:会議|審議会等?|附属機関等?)の?名称?|名称",
    "when": "(?:会議の?)?(?:開催の?)?(?:日時|年月日|期日|時間|時刻)|開催日|とき",
    "place": "(?:会議の?)?(?:開催の?)?(?:場所|会場)|ところ",
    "present": "出席者(?:の?氏名|名簿|等)?|出席委員(?:の?氏名|等)?|出欠(?:状況)?|出席状況|参加者|出席",
    "attendee": (
        "欠席委員|欠席者|欠席|委員|事務局(?:職員|出席者)?|説明[員者]|(?:出席|関係)職員|[区市町村都道府県]側(?:出席者)?"
    ),
    "observers": "傍聴[人者]?(?:の?人?数)?",
    "openness": "(?:会議の)?公開(?:(?:・|又は|または|、|/)?非公開)?の?(?:別|区分|可否|有無)?|非公開の理由",
    "said": (
        "発言者(?:等|名)?(?:発言)?(?:内容|要旨)?|発言の?(?:内容|要旨|概要)|(?:議事|審議|会議)等?の?(?:内容|経過|概要|要旨|記録)"
        f"(?:{_AND}結果)?|議事録|会議録|質疑応答|質疑(?:の?内容|等)|内容"
        f"|(?:主な|委員からの)?(?:意見|発言|質疑)(?:{_AND}(?:意見|質疑(?:応答)?|質問|回答))+等?|主な(?:意見|発言|質疑)等?"
    ),
    "agenda": (
        f"(?:議事|議題|次第){_AND}{_HANDOUTS}|(?:会議|議事)?次第|議事(?:日程|項目)?|(?:会議の)?議題等?|(?:審議)?案件"
    ),
    "handouts": _HANDOUTS,
}
_HEADING = re.compile("|".join(f"(?P<{key}>{words})" for key, words in _WORDS.items()))
_PREFIX = re.compile(rf"\s*{NUMBERING}?\s*[【〔［\[＜<《（(]?")
_AFTER = re.compile(
    r"(?:\s*[（(](?:要旨|概要|要点|抄|敬称略)[）)])?(?:\s*[】〕］\]＞>》）)]\s*[：:]?|\s*[：:]|\s|$|(?=[（(]))\s*"
)
_VALUE = re.compile(r"令和|平成|昭和|\d")
_NUMBERED = re.compile(r"(?:\d{1,2}[.．\s]|[（(]\d{1,2}[）)]|[■□●○◆◇【])|[^\t]{1,15}\t")
_REQUIRED = {"when": "日時", "present": "出席者", "said": "発言内容"}
_ONE_VALUE = ("name", "when", "place", "observers", "openness")

_KANJI = "〇一二三四五六七八九"
_KIND = re.compile(
    r"の?\(?(?:(?:会議|議事)(?:要録|録|要旨|概要|記録|摘録)|要点[記筆][録記]|要録|記録|概要|要旨)\)?(?:\(?(?:案|要旨|概要|抄|要約)版?\)?)?$"
)
_YEAR = r"(?:(?:平成|令和|昭和)(?:\d+|元)|\d{4})年度?(?:\(\d{4}年度?\))?"
_DAY = re.compile(
    r"(?P<day>[^()]*?(?:\([^()]*\)[^()]*?)??\d日|\D*\d+[./-]\d+[./-]\d+)\s*(?:\(?(?P<weekday>[月火水木金土日])(?:曜日?)?\)?)?"
)
_CLOCK = re.compile(r"(午[前後]|[AP]M)?\s*(\d{1,2})\s*(?:時(?!間)\s*(?:(\d{1,2})\s*分?|(半))?|:(\d\d))|正午")
_WEEKDAYS = "月火水木金土日"
_NOON = 12


class Title(NamedTuple):
    """「第７期第７回…審議会会議要録」 in its parts."""

    text: str
    body: str
    term: int | None
    session: int


class Heading(NamedTuple):
    """A heading's key, and the rest of its line."""

    key: str
    rest: str


@dataclass
class Frame:
    """The title, and the lines of each part without the heading's words."""

    title: Title
    parts: dict[str, Lines] = field(default_factory=dict)
    other_meeting: Doubt | None = None

    def text(self, key: str) -> str:
        """A part that holds one value."""
        return "".join(line for _, line in self.parts.get(key, [])).replace("\t", " ")


def heading_of(line: str) -> Heading | None:
    """The heading that a line begins with; its words may be spaced out (日　時)."""
    start = prefix.end() if (prefix := _PREFIX.match(line)) else 0
    if not _HEADING.match("".join(line[start : start + 30].split())):
        return None  # nearly every line; trying each of its lengths would be most of the time of a reading
    for end in range(min(len(line), start + 30), start, -1):
        words = "".join(line[start:end].split())
        key = found.lastgroup if (found := _HEADING.fullmatch(words)) else None
        if key is None or line[end - 1].isspace():
            continue
        after = _AFTER.match(line, end)
        if after or (key in ("when", "observers") and _VALUE.match(line, end)):
            rest = line[after.end() if after else end :]
            is_label = key == "attendee" or words.startswith("非公開")
            return Heading(key, f"{words}：{rest}" if is_label else rest)
    return None


def frame_of(lines: Lines, doubts: list[Doubt]) -> Frame:
    """The first meeting of the file. Raises NotMinutes."""
    lines, other = _first_meeting(lines)
    parts = _parts(lines, doubts)
    title, rest = _title(parts.pop("name", []), parts.pop("", []))
    missing = [] if title else ["標題（第○回…会議要録）"]
    missing += [f"「{name}」の見出し" for key, name in _REQUIRED.items() if key not in parts]
    if missing or title is None:
        raise NotMinutes(missing)
    doubts += [Doubt(number, line, "標題でも見出しでもありません。取り込みません。") for number, line in rest]
    repeated = [one for part in parts.values() for one in part if _is_page_mark(one[1], title)]
    doubts += left_out(repeated, "ページ番号またはページごとの標題として読みました。取り込みません。")
    marks = set(repeated)
    return Frame(title, {key: [one for one in part if one not in marks] for key, part in parts.items()}, other)


def _is_page_mark(line: str, title: Title) -> bool:
    return bool(re.fullmatch(r"[-－―‐ー]\s*\d{1,3}\s*[-－―‐ー]", line)) or fold(line) == fold(title.text)


def _first_meeting(lines: Lines) -> tuple[Lines, Doubt | None]:
    """A second 日時 opens another meeting if a title stands above it, or 出席者 and 発言内容 below."""
    keys = [found.key if (found := heading_of(line)) else "" for _, line in lines]
    begun = next((at for at, key in enumerate(keys) if key in ("said", "agenda")), len(keys))
    for at in range(begun, len(lines)):
        if keys[at] != "when" or "when" not in keys[:at]:
            continue
        above = [
            place
            for place in range(max(begun + 1, at - 4), at)
            if title_of(lines[place][1]) and (keys[place] == "name" or _KIND.search(fold(lines[place][1])))
        ]
        if above or ("present" in keys[at : at + 10] and {"said", "agenda"} & set(keys[at:])):
            first = above[-1] if above else at
            words = "\n".join(line for _, line in lines[first : at + 1])
            return lines[:first], Doubt(lines[first][0], words, "ここから別の会議です。以降は読み取っていません。")
    return lines, None


def _parts(lines: Lines, doubts: list[Doubt]) -> dict[str, Lines]:
    """By key; "" holds what stands above the first heading."""
    parts: dict[str, Lines] = {"": []}
    unknown: Lines = []
    key, current = "", parts[""]
    speakers = Speakers()
    open_ended = False  # a bare 議事, under which the utterances may follow
    headings = [heading_of(line) for _, line in lines]
    last_said = max((at for at, found in enumerate(headings) if found and found.key == "said"), default=-1)
    for at, ((number, line), found) in enumerate(zip(lines, headings, strict=True)):
        turn = speakers.turn_of(line) if open_ended and key == "agenda" and at > last_said else None
        if turn and turn.standing == "known" and (turn.text or turn.style != "plain"):
            key, current = "said", parts.setdefault("said", [])
        elif found and _opens(found, line, key, parts):
            key = "present" if found.key == "attendee" else found.key
            current = parts.setdefault(key, [])
            open_ended = "資料" not in line
            if found.rest:
                current.append((number, found.rest))
            continue
        elif (key in _ONE_VALUE and current and _NUMBERED.match(line) and not is_cut(current[-1][1])) or (
            key == "present" and re.match(r"\d{1,2}[.．\s]\s*\D{2,}[\s：:]|\d{1,2}[.．\s]\s*その他", line)
        ):
            key, current = "unknown", unknown
        current.append((number, line))
    doubts += left_out(unknown, "どの見出しの内容か分かりません。取り込みません。")
    return parts


def _opens(found: Heading, line: str, key: str, parts: dict[str, Lines]) -> bool:
    """Whether a heading's words are a heading at this place, and not a speaker, an item or part of a paper."""
    if key == "said" and not parts["said"] and found.key == "said":
        return True  # the header row of a table, under the heading
    if found.key == "said":
        return "said" not in parts and bool({"when", "present"} & set(parts))
    if "said" in parts:
        is_late = found.key in ("observers", "handouts", "openness") and found.key not in parts
        return is_late and bool(_NUMBERED.match(line)) and not _is_stamp(found)
    if found.key == "handouts":
        return not _is_stamp(found)
    if found.key == "attendee" and key == "agenda":
        return bool(_NUMBERED.match(line)) and not line.startswith(("（", "("))
    return found.key not in parts or found.key in ("when", "present", "openness")


def _is_stamp(found: Heading) -> bool:
    return found.key == "handouts" and found.rest[:1].isdigit()


def _title(named: Lines, above: Lines) -> tuple[Title | None, Lines]:
    """From 会議名, else from up to four lines above the headings; also the lines that are no part of it."""
    if named and (title := title_of("".join(line for _, line in named))):
        kind = [one for one in above if _KIND.fullmatch(fold(one[1]))][:1]
        text = title.text + "".join(fold(line) for _, line in kind if not _KIND.search(fold(title.text)))
        return title._replace(text=text), [one for one in above if one not in kind]
    lines = above[:20] + named
    for length in (1, 2, 3, 4):
        for first in range(len(lines) - length + 1):
            last = first + length
            if title_of(" ".join(line for _, line in lines[first:last])):
                first -= first > 0 and bool(re.fullmatch(rf"{_YEAR}|第\d+期", fold(lines[first - 1][1])))
                last += last < len(lines) and bool(_KIND.fullmatch(fold(lines[last][1])))
                title = title_of(" ".join(line for _, line in lines[first:last]))
                return title, lines[:first] + lines[last:] + above[20:]
    return None, above + named


def title_of(text: str) -> Title | None:
    """A title has the number of the meeting and the name of a body."""
    key = _in_figures(fold(text))
    session, term = re.search(r"第(\d{1,4})回", key), re.search(r"第(\d{1,4})期", key)
    if session is None or "。" in key:
        return None
    name = re.sub(r"\(・?\)|[「」【】]", "", re.sub(rf"第\d+[期回]|{_YEAR}", "", key))
    body = _KIND.sub("", name)
    if not body.endswith(("会", "会議")) and not (body and name.endswith(("会議録", "会議要録"))):
        return None
    return Title(text.replace("\t", " "), body, int(term[1]) if term else None, int(session[1]))


def _in_figures(text: str) -> str:
    """第十二回 → 第12回, 令和五年 → 令和5年."""

    def figures(found: re.Match[str]) -> str:
        tens, ten, ones = found[0].translate(str.maketrans(_KANJI, "0123456789")).rpartition("十")
        return f"{tens or 1}{ones or 0}" if ten else ones

    return re.sub(f"[{_KANJI}十]+(?=[期回年月日時分])", figures, text)


def read_when(frame: Frame, doubts: list[Doubt]) -> tuple[date, time | None, time | None]:
    """平成25年1月17日（木）午前10時から12時05分まで. Raises NotMinutes, ValueError (a day that is none)."""
    lines = frame.parts["when"]
    words = " ".join(line for _, line in lines)
    text = _in_figures(unicodedata.normalize("NFKC", words[:300]))
    found = _DAY.match(re.sub(r"(?<=\d)\s+(?=[年月日])", "", text))
    day = wareki.parse(found["day"]) if found else None
    if found is None or day is None or day.start is None or day.start != day.end:
        raise NotMinutes([f"開催日（記載内容: {words[:100]}）"])
    line, weekday = lines[0][0], _WEEKDAYS[day.start.weekday()]
    if len(wareki.readings_without_era(found["day"])) > 1:
        raise NotMinutes([f"開催日の元号（記載内容: {words[:100]}）"])
    if found["weekday"] and found["weekday"] != weekday:
        doubts.append(Doubt(line, words, f"曜日が合いません（{weekday}曜日です）。"))
    clocks = list(_CLOCK.finditer(found.string, found.end()))
    times = [_clock(clock) for clock in clocks[:2]]
    starts_at, ends_at = [*times, None, None][:2]
    # 「午後1時30分から3時05分まで」: the end is said without its half of the day.
    if starts_at and ends_at and ends_at < starts_at and ends_at.hour < _NOON and not clocks[1][1]:
        later = ends_at.replace(hour=ends_at.hour + _NOON)
        ends_at = later if later.hour - starts_at.hour < 9 else ends_at
    if None in times or (starts_at and ends_at and ends_at <= starts_at):
        raise NotMinutes([f"開会と閉会の時刻（記載内容: {words[:100]}）"])
    if len(clocks) != 2 or (starts_at and starts_at.hour < 7):
        read = ["不明" if at is None else f"{at:%H:%M}" for at in (starts_at, ends_at)]
        doubts.append(Doubt(line, words, f"開会を{read[0]}、閉会を{read[1]}として読みました。"))
    return day.start, starts_at, ends_at


def _clock(found: re.Match[str]) -> time | None:
    half, hours, minutes, is_half, after_colon = found.groups()
    hour = _NOON if hours is None else int(hours)
    hour += _NOON if half in ("午後", "PM") and hour < _NOON else 0
    minute = 30 if is_half else int(minutes or after_colon or 0)
    return time(hour, minute) if hour < 24 and minute < 60 else None
