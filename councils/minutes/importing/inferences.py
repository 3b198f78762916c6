"""Infers from imported minutes who was absent, who presided, how each item was decided, and what needs checking.

Absences and votes need an explicit statement, but who presided is guessed from who spoke, and every report counts as
heard. A failed inference usually becomes an `ImportIssue`.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from councils.minutes.importing.datatypes import (
    DIGITS,
    ImportIssue,
    MinutesText,
    Name,
    ParsedAgendaItem,
    ParsedUtterance,
    Severity,
    fold,
)
from councils.minutes.importing.line_roles import Value
from councils.minutes.marks import unresolved
from councils.models import BlockKind, Extent, Method, Office, Result
from nerima_core.common import wareki
from nerima_core.common.wareki import format_date

_ABSENT = re.compile(r"((?:[^、。]{1,20}委員、){0,50}[^、。]{1,20}委員)からお休みの連絡")
_SUM = re.compile(r"(\d+)人中(\d+)名が欠席")
_MEMBER = re.compile(r"([^（）]+?)(?:（([^（）]+)）)?委員")
_LATE = re.compile(r"(会長|副会長)は[^。]*遅れ")
_EXPLAINED = re.compile(r"―{2,}(.*?)―{2,}")
_PAPER = re.compile(r"資料\s*([0-9]+)")
_CONSULTATION = re.compile(r"第([0-9]+)号")
_MARK = re.compile(r"([^＜＞]*)＜([^＜＞]+)＞")
_PHRASE = re.compile(r"(原案(?:通り|どおり)(?:承認|可決|了承))")
_DATE = re.compile(r"(?:平成|令和)\s*(?:\d+|元)\s*年\s*\d+\s*月\s*\d+\s*日")
_CHAIR = re.compile(r"(?:(?<!部)会長|委員長)$")
_MARKED = {"不承認": Result.REJECTED, "継続審議": Result.CONTINUED}
_AGREED = ("承認", "了承", "可決", "異議なし")
_EXTENTS = {"全員": Extent.UNANIMOUS, "全員一致": Extent.UNANIMOUS, "多数": Extent.MAJORITY, "少数": Extent.MINORITY}


@dataclass
class ParsedDecision:
    """A decision (採決) inferred from imported minutes: its result and vote, and the agenda items that it covers."""

    items: list[ParsedAgendaItem]
    result: str
    phrase: str
    method: str = Method.NONE
    extent: str = ""
    against: int | None = None
    in_favour: int | None = None


@dataclass
class Findings:
    """The facts inferred from one set of imported minutes: absences, who presided, decisions and topics."""

    absent: list[Name] = field(default_factory=list)
    total: int | None = None  # The total number of members, as stated.
    late: list[str] = field(default_factory=list)  # The offices whose holders arrived late.
    chairs: list[tuple[str, ParsedAgendaItem | None]] = field(
        default_factory=list
    )  # Each entry is (office, the item from which it presided); None means from the opening.
    settled: list[ParsedDecision] = field(default_factory=list)
    subjects: dict[int, ParsedAgendaItem] = field(
        default_factory=dict
    )  # Maps an utterance's line number to the item that it is about.
    doubts: list[ImportIssue] = field(default_factory=list)


def findings_of(minutes: MinutesText) -> Findings:
    """Infer absences, who presided, decisions and import issues from the utterances of parsed minutes.

    No decisions are inferred if the minutes list no member as present.
    """
    found = Findings()
    _infer_attendance(minutes, found)
    _infer_topics_and_chairs(minutes, found)
    if minutes.members:  # Every result needs a quorum, which cannot be shown without members.
        _infer_decisions(minutes, found)
    _flag_marks_and_dates(minutes, found)
    found.doubts.sort(key=lambda doubt: doubt.line)
    return found


def explained_items(text: str, items: Sequence[ParsedAgendaItem]) -> list[ParsedAgendaItem]:
    """Return the agenda items whose papers `text` cites in explanation lines like 「――― 資料１に基づいて説明 ―――」."""
    numbers = [int(one) for words in _EXPLAINED.findall(text) for one in _PAPER.findall(words.translate(DIGITS))]
    by_paper = {number: item for item in items for number, _ in item.papers} if numbers else {}
    return [by_paper[number] for number in numbers if number in by_paper]


def _infer_attendance(minutes: MinutesText, found: Findings) -> None:
    found.absent = list(minutes.absent)
    for said in minutes.said:
        if (
            not (minutes.absent or Value.ABSENT in minutes.typed)
            and "からお休みの連絡" in said.text
            and (names := _ABSENT.search(said.text))
        ):
            told = [Name(name[1], name[2] or "") for name in map(_MEMBER.fullmatch, names[1].split("、")) if name]
            found.absent = [name for name in dict.fromkeys(told) if name not in minutes.members]
        if counts := _SUM.search(said.text.translate(DIGITS)):
            found.total, absent = int(counts[1]), int(counts[2])
            if absent != len(found.absent):
                found.doubts.append(
                    ImportIssue(said.line, counts[0], f"欠席と読み取れた委員は{len(found.absent)}名です。")
                )
            if found.total != absent + len(minutes.members):
                words = f"出席者{len(minutes.members)}名と合いません。"
                found.doubts.append(ImportIssue(said.line, counts[0], words, Severity.OPEN))
        found.late += [office for office in _LATE.findall(said.text) if office not in found.late]


def _infer_topics_and_chairs(minutes: MinutesText, found: Findings) -> None:
    """Record in `found` which agenda item each utterance is about, and who presided.

    An explanation line cites a paper, so what follows is about that paper's item. The chair or vice-chair who last
    spoke before it is taken to be presiding.
    """
    items = minutes.items
    item: ParsedAgendaItem | None = None
    heading: ParsedAgendaItem | None = None
    leader = next(filter(None, map(_office_of, minutes.said)), "")
    if leader:
        found.chairs.append((leader, None))
    last = leader
    for said in minutes.said:
        if said.under is not heading:
            item = heading = said.under
        explained = explained_items(said.text, items)
        if "―――" in said.text and not explained:
            found.doubts.append(ImportIssue(said.line, said.text, "どの資料の説明か分かりません。"))
        if explained:
            item = explained[0]
            if last and last != leader:
                leader = last
                found.chairs.append((leader, item))
        if item is not None:
            found.subjects[said.line] = item
        last = _office_of(said) or last


def _office_of(said: ParsedUtterance) -> str:
    """Return the speaker's office, chair (会長) or vice-chair (副会長), or "". The office may follow a name."""
    found = _CHAIR.search(said.speaker)
    if found is None:
        return ""
    return Office.VICE_CHAIR if said.speaker[: found.start()].endswith("副") else Office.CHAIR


def _infer_decisions(minutes: MinutesText, found: Findings) -> None:
    by_number = {item.consultation: item for item in minutes.items if item.consultation}
    for said in minutes.said:
        for paragraph in said.paragraphs:
            marks = _MARK.findall(paragraph) if "＞" in paragraph else []
            if not marks:
                continue
            numbers = [int(number) for number in _CONSULTATION.findall(paragraph.translate(DIGITS))]
            items = [by_number[number] for number in dict.fromkeys(numbers) if number in by_number]
            settled = _parse_decision(said, items, paragraph, marks, found)
            if settled is not None:
                found.settled.append(settled)
    done = [id(item) for settled in found.settled for item in settled.items]
    for item in minutes.items:
        if item.consultation and id(item) not in done:
            found.doubts.append(ImportIssue(item.line, item.title, "採決の結果を読み取れません。"))
    reports = [item for block in minutes.blocks if block.kind == BlockKind.REPORT for item in block.items]
    found.settled += [ParsedDecision([item], Result.REPORTED, "報告") for item in reports]


def _parse_decision(
    said: ParsedUtterance, items: list[ParsedAgendaItem], paragraph: str, marks: list[tuple[str, str]], found: Findings
) -> ParsedDecision | None:
    if not items or any(item in earlier.items for earlier in found.settled for item in items):
        question = "採決が二度あります。最初の結果を取り込みます。" if items else "どの諮問の採決か分かりません。"
        found.doubts.append(ImportIssue(said.line, paragraph, question))
        return None
    phrase = _PHRASE.search(paragraph)
    settled = ParsedDecision(items, Result.APPROVED, phrase[1] if phrase else "承認")
    for before, mark in marks:
        count = re.fullmatch(r"(\d+)名", mark.translate(DIGITS))
        if mark in _EXTENTS:
            settled.method, settled.extent = Method.HANDS, _EXTENTS[mark]
        elif count and "反対" in before:
            settled.method, settled.against = Method.HANDS, int(count[1])
        elif count:
            settled.method, settled.in_favour = Method.HANDS, int(count[1])
        elif mark in _MARKED:
            return ParsedDecision(items, _MARKED[mark], mark)
        elif mark not in _AGREED:
            found.doubts.append(ImportIssue(said.line, f"＜{mark}＞", "結果の印として読めません。"))
            return None
    if settled.extent == Extent.MINORITY:
        return None  # Not approved, but the mark does not say whether it was rejected or deferred.
    if settled.extent == Extent.MAJORITY or settled.against:
        settled.result = Result.BY_MAJORITY
    return settled


def _flag_marks_and_dates(minutes: MinutesText, found: Findings) -> None:
    """Flag placeholders such as ●● or （？） in imported minutes' speech, and dates that are invalid or after the
    meeting.

    A misspoken date is kept; the note quotes the meeting paper's date if that is one year earlier.
    """
    papers = [(paper, fold("".join(paper.lines))) for paper in minutes.papers]
    for said in minutes.said:
        for mark in unresolved(said.text):
            found.doubts.append(ImportIssue(said.line, mark, "未確認の箇所を示す印です。"))
        for words in _DATE.findall(said.text.translate(DIGITS)):
            try:
                day = wareki.parse(words).start
            except ValueError as refusal:
                found.doubts.append(ImportIssue(said.line, words, str(refusal)))
                continue
            if day is None or minutes.held_on is None or day <= minutes.held_on:
                continue
            question = "会議の日より後の日付です。文はそのまま取り込みます。"
            year_before = format_date(day.replace(year=day.year - 1, day=min(day.day, 28))).rsplit("月", 1)[0] + "月"
            said_before = f"{year_before}{day.day}日"
            for paper, text in papers:
                if fold(said_before) in text:
                    question += f"資料{paper.item.paper}では{said_before}です。"
            found.doubts.append(ImportIssue(said.line, words, question))
