"""Reads minutes (会議要録): title, headings, agenda, utterances and the papers behind them (domain §6.8).

Lines of a page are joined to paragraphs again; nothing is corrected. Text is never dropped: what is not stored, or is
stored on an uncertain reading, is quoted in a `Doubt` with its line.
"""

import re

from councils.importing.agenda import read_agenda
from councils.importing.attendees import read_attendees
from councils.importing.headings import Frame, frame_of, read_when
from councils.importing.papers import read_papers
from councils.importing.shapes import (
    DIGITS,
    Block,
    Doubt,
    Item,
    MinutesText,
    Name,
    NotMinutes,
    PaperText,
    Said,
    fold,
    left_out,
    width,
)
from councils.importing.source import Source, source_of, split_lines
from councils.importing.speakers import Speakers
from councils.importing.utterances import read_utterances

__all__ = [
    "DIGITS", "Block", "Doubt", "Item", "MinutesText", "Name", "NotMinutes", "PaperText", "Said", "fold", "parse",
    "read_minutes", "width",
]  # fmt: skip


def parse(text: str) -> MinutesText:
    """Read minutes from plain text. Raises as `read_minutes`."""
    return read_minutes(source_of(split_lines(text), []))


def read_minutes(source: Source) -> MinutesText:
    """Read a whole 要録. Raises NotMinutes, ValueError (a day that is none, with its Japanese message)."""
    doubts = list(source.doubts)
    frame = frame_of(source.lines, doubts)
    parts = frame.parts
    held_on, starts_at, ends_at = read_when(frame, doubts)
    attendees = read_attendees(parts["present"], doubts)
    blocks = read_agenda(parts.get("agenda", []), parts.get("handouts", []), doubts)
    items = [item for block in blocks for item in block.items]
    speakers = Speakers([*attendees.members, *attendees.absent], attendees.officials)
    said, rest = read_utterances(parts["said"], items, speakers, doubts)
    papers = read_papers(rest, items, doubts)
    closed_ground = _closed_ground(frame, doubts)
    for name, found in (
        ("場所", frame.text("place")),
        ("出席した委員", attendees.members),
        ("議題", items),
        ("発言", said),
    ):
        if not found:
            doubts.append(Doubt(source.lines[0][0], name, "読み取れませんでした。"))
    if frame.other_meeting:
        doubts.append(frame.other_meeting)
    return MinutesText(
        title=frame.title.text,
        body=frame.title.body,
        term=frame.title.term,
        session=frame.title.session,
        when=frame.text("when"),
        held_on=held_on,
        starts_at=starts_at,
        ends_at=ends_at,
        place=frame.text("place"),
        members=attendees.members,
        ward_side=attendees.officials,
        observers=frame.text("observers"),
        blocks=blocks,
        said=said,
        papers=papers,
        doubts=sorted(doubts, key=lambda doubt: doubt.line),
        absent=attendees.absent,
        attendees=attendees.printed,
        closed_ground=closed_ground,
        other_meeting=frame.other_meeting,
    )


def _closed_ground(frame: Frame, doubts: list[Doubt]) -> str:
    """A meeting that was closed, even in part, comes in as closed: its minutes must not be published by accident."""
    lines = frame.parts.get("openness", [])
    words = " ".join(line for _, line in lines).replace("\t", " ")
    chosen = re.sub(r"[□☐](?:一部)?非公開|非公開の理由:(?:[-―ー]|なし|$)", "", fold(words))
    if "非公開" in chosen or re.fullmatch("不可|否", chosen):
        doubts.append(Doubt(lines[0][0], words, "非公開の会議として取り込みます。会議要録は公開できません。"))
        return words
    if "非公開" in frame.text("observers"):
        doubts.append(
            Doubt(frame.parts["observers"][0][0], frame.text("observers"), "非公開の会議として取り込みます。")
        )
        return frame.text("observers")
    if chosen != "公開":
        doubts += left_out(lines, "公開の会議として取り込みます。この文は取り込みません。")
    return ""
