"""Parses a pasted transcript (反訳) into utterances. Uncertain text gets a remark on its utterance, or is rejected."""

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import takewhile

from councils.agenda.agenda import Line
from councils.minutes.absentees import is_absent_member, speakers_of
from councils.minutes.importing.agenda import item_named
from councils.minutes.importing.datatypes import ImportIssue, ParsedAgendaItem, ParsedUtterance
from councils.minutes.importing.line_roles import LineRole
from councils.minutes.importing.line_roles import MinutesLine as TextLine
from councils.minutes.importing.source import source_of, split_lines
from councils.minutes.importing.speakers import MEMBER_ROLES
from councils.minutes.importing.speech import MEMBER_NAMED, UNLISTED, UNLISTED_TITLE, SpeechReader
from councils.minutes.importing.utterances import read_utterances
from councils.minutes.ordering import in_order_heard
from councils.models import AgendaItem, Meeting
from nerima_core.history.errors import DomainError

MAX_TRANSCRIPT = 200_000  # characters
_MAX_REMARK = 300
_NAMED_LINES = 5
_OTHER_ORDER = "反訳の議題の順序が、当日の記録と異なります。発言内容は、審議開始の時刻の順に並べました。"


@dataclass
class Speech:
    """An unsaved utterance parsed from a transcript.

    `remark` says what is uncertain about it. An utterance without an item goes at the end of the minutes, unless
    `opens` puts it at the start.
    """

    speaker: str
    text: str
    item: AgendaItem | None
    remark: str
    opens: bool = False


@dataclass
class Transcript:
    """The result of parsing a transcript.

    `notes` has a sentence for each thing changed or omitted. `missing` lists the expected headings that the text lacks.
    `warnings` has a sentence for each absent member who is named as a speaker, and one if the start times contradict
    `heard`, the item ids in the order of their title lines.
    """

    speeches: list[Speech] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    missing: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    heard: list[int] = field(default_factory=list)


def read_transcript(text: str, meeting: Meeting, lines: Sequence[Line]) -> Transcript:
    """Parse a pasted transcript into utterances, and assign them to agenda items.

    `lines` is the agenda; only its titles divide the text. Raises DomainError, UnreadableFileError.
    """
    source = source_of(split_lines(text), [])
    doubts = source.doubts
    speakers = speakers_of(meeting)
    items = [_as_read(place, line) for place, line in enumerate(lines)]
    read = [TextLine(number, words, words) for number, words in source.lines]
    reader = SpeechReader(read, 0, items, speakers, doubts, is_transcript=True)
    for at in range(len(read)):
        reader.read(at)
    headings = {line.number: line.text for line in read if line.role in (LineRole.ITEM, LineRole.HEADING)}
    titles = {line.number: item_named(line.text, items, exactly=True) for line in read if line.role == LineRole.ITEM}
    said = read_utterances([line for line in read if line.role != LineRole.SUMMARY], titles, speakers, doubts)
    doubts = [doubt for doubt in doubts if doubt.line not in headings]
    placed = {number for one in said for number in range(one.line, one.last_line + 1)} | headings.keys()
    if lost := [line for line in source.lines if line[0] not in placed]:
        named = "、".join(f"{number}行目「{text[:20]}」" for number, text in lost[:_NAMED_LINES])
        more = f"ほか{len(lost) - _NAMED_LINES}行" if len(lost) > _NAMED_LINES else ""
        raise DomainError(
            f"{named}{more}は、発言として読み取れません。"
            "「（会長）開会します。」のように発言者と発言を続けて入力するか、その行を削除してください。"
        )
    found, renamed = Transcript(), {}
    closing_line = _closing_line(read)
    found.missing = [item.title for item in items if item not in titles.values()]
    if closing_line == math.inf:
        found.missing.append("閉会")
    labels = dict.fromkeys(turn.speaker for turn in said if speakers.names_a_member(turn.speaker))
    absent = {
        label: f"「{label}」は、出席者にありません。発言者か出欠を確認してください。"
        for label in labels
        if is_absent_member(label, meeting)
    }
    found.warnings = list(absent.values())
    found.heard = list(dict.fromkeys(lines[item.place].item.pk for item in titles.values() if item))
    found.warnings += _order_warnings(lines, found.heard)
    for one in said:
        speaker = one.speaker
        if speakers.names_a_member(speaker):
            speaker = renamed[one.speaker] = role[0] if (role := re.search(MEMBER_ROLES, speaker)) else "委員"
        item = lines[one.under.place].item if one.under and one.line < closing_line else None
        remark = absent.get(one.speaker, "") + _remark(one, doubts)
        found.speeches.append(Speech(speaker, one.text, item, remark[:_MAX_REMARK]))
    if any(speech.item for speech in found.speeches):
        for speech in takewhile(lambda speech: speech.item is None, found.speeches):
            speech.opens = True
    if renamed:
        found.notes.append(f"発言者の欄の氏名を置き換えました（{'、'.join(f'{a}→{b}' for a, b in renamed.items())}）。")
    if headings:
        found.notes.append(f"見出しの行は、発言に含めていません（{'、'.join(headings.values())}）。")
    return found


def _order_warnings(lines: Sequence[Line], heard: list[int]) -> list[str]:
    printed = [line.item.pk for line in in_order_heard(lines, heard) if line.item.pk in heard]
    return [] if printed == heard else [_OTHER_ORDER]


def _closing_line(lines: Sequence[TextLine]) -> float:
    """Return the line number of the last heading if it is the closing (閉会), or else infinity."""
    headings = [line for line in lines if line.role in (LineRole.ITEM, LineRole.HEADING)]
    if headings and headings[-1].role == LineRole.HEADING and "閉会" in headings[-1].text:
        return headings[-1].number
    return math.inf


def _as_read(place: int, line: Line) -> ParsedAgendaItem:
    consultation = line.item.consultation
    papers = [(paper.number, paper.branch) for paper in line.papers]
    return ParsedAgendaItem(
        0, place, line.item.title, line.item.presenter, consultation.number if consultation else None, papers
    )


def _remark(said: ParsedUtterance, doubts: Sequence[ImportIssue]) -> str:
    """Return a remark that lists the parser's questions about the utterance.

    Questions about members' names and unlisted speakers are dropped: names are replaced on reading, and absentees are
    determined from the current attendance.
    """
    questions = [
        (doubt.words, doubt.question.removesuffix(MEMBER_NAMED).removeprefix(UNLISTED).removeprefix(UNLISTED_TITLE))
        for doubt in doubts
        if said.line <= doubt.line <= said.last_line
    ]
    return "".join(f"「{words[:30]}」{question}" for words, question in questions if question)
