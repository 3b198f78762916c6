"""Builds the utterances (発言) from classified lines, and assigns each to its agenda item."""

import re
from collections.abc import Mapping

from councils.minutes.importing.datatypes import (
    SENTENCE_ENDS,
    SUMMARY_LABEL,
    ImportIssue,
    ParsedAgendaItem,
    ParsedUtterance,
    Severity,
    is_wrapped,
    width,
)
from councils.minutes.importing.headings import match_procedural_line
from councils.minutes.importing.line_roles import SPEECH, LineRole, MinutesLine
from councils.minutes.importing.speakers import Speakers

# A full line of the right column has about 32 characters; a line shorter than this ends its paragraph.
_SHORT = 27
_INLINE = re.compile(r"(?<=[。？！])\s*(?=[（(【○◎●])")
_BULLETS = tuple("・○〇●→⇒")


def read_utterances(
    lines: list[MinutesLine],
    titles: Mapping[int, ParsedAgendaItem | None],
    speakers: Speakers,
    doubts: list[ImportIssue],
) -> list[ParsedUtterance]:
    """Combine the classified speech lines into utterances, each under its agenda item.

    `titles` maps a line number to the item that the line names, or to None if it only ends the previous item.
    """
    said: list[ParsedUtterance] = []
    under: ParsedAgendaItem | None = None
    listed = 0
    previous = LineRole.HEADING
    for line in (line for line in lines if line.role != LineRole.LEFT_OUT):
        if line.number in titles:
            under = titles[line.number]
            if under and under.line == line.number and not said:
                listed += 1
                # The last entry of an agenda list is not the title of the speech after it.
                under = under if listed == 1 else None
        elif line.role == LineRole.HEADING and under and under.line and _ends_item(line, said, titles):
            under = None
        elif line.role in SPEECH:
            _add(line, said, under, previous, speakers, doubts)
        previous = line.role
    return _finished(said, doubts)


def _ends_item(line: MinutesLine, said: list[ParsedUtterance], titles: Mapping[int, ParsedAgendaItem | None]) -> bool:
    """Return whether this heading line of imported minutes ends the current agenda item.

    After the first utterance, only the meeting's closing (閉会) does. Before it, any heading below the item's title
    does, if the agenda has only that item.
    """
    if said:
        return bool((found := match_procedural_line(line.text)) and found["end"])
    before = [item for number, item in titles.items() if item and number < line.number]
    return len(before) == 1 and all(item in (None, before[0]) for item in titles.values())


def _add(
    line: MinutesLine,
    said: list[ParsedUtterance],
    under: ParsedAgendaItem | None,
    previous: LineRole,
    speakers: Speakers,
    doubts: list[ImportIssue],
) -> None:
    first, *others = [line.value] if line.is_chosen else _split_inline_speakers(line, speakers, doubts)
    turns = [speakers.split(text) for text in others]
    if line.role == LineRole.SPEAKER:
        turns.insert(0, speakers.split(first))
    elif said and (
        line.role == LineRole.UTTERANCE or (previous == LineRole.SUMMARY and said[-1].speaker == SUMMARY_LABEL)
    ):
        if said[-1].under is not under:
            said.append(ParsedUtterance(line.number, said[-1].speaker, [], under))
        said[-1].paragraphs.append(first)
        said[-1].last_line = line.number
    else:
        turns.insert(0, (SUMMARY_LABEL, first))
    for label, text in turns:
        if not label:
            question = "発言者を読み取れません。行の先頭に「（会長）」のように入力してください。"
            doubts.append(
                ImportIssue(line.number, line.text, question, Severity.MISSING, (LineRole.UTTERANCE, LineRole.SUMMARY))
            )
        said.append(ParsedUtterance(line.number, label or SUMMARY_LABEL, [text] if text else [], under, line.number))
    line.stored = "".join(f"（{label}）" for label, _ in turns)


def _split_inline_speakers(line: MinutesLine, speakers: Speakers, doubts: list[ImportIssue]) -> list[str]:
    """Split a line wherever a new speaker starts mid-line after a lost line break: 「…です。（委員） 質問です。」."""
    parts, start = [], 0
    for gap in _INLINE.finditer(line.value):
        turn = speakers.turn_of(line.value[gap.end() : gap.end() + 80])
        if turn and turn.text and turn.standing != "other":
            question = "行の途中にあります。ここから別の発言として読みました。"
            doubts.append(ImportIssue(line.number, turn.label, question, Severity.OPEN, (line.role,)))
            parts.append(line.value[start : gap.start()])
            start = gap.end()
    return [*parts, line.value[start:]]


def _finished(said: list[ParsedUtterance], doubts: list[ImportIssue]) -> list[ParsedUtterance]:
    """Return the non-empty utterances, with hard-wrapped lines joined into paragraphs."""
    wrapped = is_wrapped([text for one in said for text in (*one.paragraphs[:-1], "")])
    for one in said:
        if not one.paragraphs:
            question = "発言のない発言者です。取り込みません。前の行の発言者でないか、確認してください。"
            doubts.append(
                ImportIssue(one.line, one.speaker, question, Severity.RISKY, (LineRole.UTTERANCE, LineRole.HEADING))
            )
        elif wrapped:
            # The speaker label takes up part of the first line.
            one.paragraphs = _joined(one.paragraphs, first_indent=width(one.speaker) + 2)
    return [one for one in said if one.paragraphs]


def _joined(lines: list[str], *, first_indent: float) -> list[str]:
    """Join hard-wrapped lines into paragraphs.

    A paragraph ends at a short line that ends a sentence, at ―――, or before a bullet point.
    """
    paragraphs: list[str] = []
    goes_on = False
    indent = first_indent
    for line in lines:
        if goes_on and not line.startswith(_BULLETS):
            paragraphs[-1] += line
        else:
            paragraphs.append(line)
        goes_on = not line.endswith("―――") and (width(line) + indent >= _SHORT or not line.endswith(SENTENCE_ENDS))
        indent = 0
    return paragraphs
