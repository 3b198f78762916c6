"""Extracts the values of minutes (会議要録) from their classified lines and the user's corrections.

Text that the parser leaves out, or stores on a doubtful guess, is reported in an `ImportIssue` with its line.
"""

import re
from collections import defaultdict
from dataclasses import replace

from councils.minutes.importing.agenda import read_agenda
from councils.minutes.importing.attendees import read_attendees
from councils.minutes.importing.datatypes import ImportIssue, MinutesText, Severity, fold
from councils.minutes.importing.headings import heading_of, title_of
from councils.minutes.importing.line_classifier import classify_lines
from councils.minutes.importing.line_roles import PEOPLE, Answers, LineRole, MinutesLine, Value
from councils.minutes.importing.papers import read_papers
from councils.minutes.importing.source import MinutesSource
from councils.minutes.importing.speakers import Speakers
from councils.minutes.importing.times import has_day, read_when
from councils.minutes.importing.utterances import read_utterances
from nerima_core.common.plausibility import kinds
from nerima_core.common.plausibility.kinds import ValueKind, normalised
from nerima_core.history.errors import DomainError

_PLACE_BEHIND = re.compile(r"\s+(?=[\d０-９]?\s*[【（(]?(?:(?:開催)?(?:場\s*所|会\s*場)|於))")
_NOT_CLOSED = re.compile(r"[□☐](?:一部|全部)?非公開|非公開\w*理由:(?:[-―ー]|なし|$)")


def read_minutes(source: MinutesSource, answers: Answers | None = None) -> MinutesText:
    """Parse the source lines into a MinutesText, applying the user's `answers`.

    Raises DomainError if nothing in the file looks like minutes and there are no `answers`. Otherwise, a missing title,
    date, attendee list or the like becomes a question.
    """
    answers = answers or Answers()
    doubts = list(source.doubts)
    corrected = [(number, answers.texts.get(number, text)) for number, text in source.lines]
    lines = classify_lines(source._replace(lines=corrected), answers.roles, doubts)
    parts: dict[LineRole, list[MinutesLine]] = defaultdict(list)
    for line in lines:
        parts[line.role].append(line)
        if line.role not in (LineRole.LEFT_OUT, LineRole.HEADING):
            _check(line, doubts, is_corrected=line.number in answers.texts)
    if answers == Answers() and not parts.keys() & {
        LineRole.TITLE,
        LineRole.DATE,
        LineRole.ATTENDEES,
        LineRole.ITEM,
        LineRole.SPEAKER,
    }:
        raise DomainError("会議要録として読めません。見つからないもの: 標題、日時、出席者、議題、発言者")
    values = _values(parts, doubts)
    typed = {name: text for name, text in answers.values.items() if text != values.get(name)}
    doubts = [one for one in doubts if one.column not in {Value(name).label for name in typed}]
    values |= typed
    title = title_of(values[Value.TITLE])
    first_date = next((line.number for line in parts[LineRole.DATE] or parts[LineRole.TITLE] if line.value), 0)
    held_on, starts_at, ends_at = read_when(values[Value.DATE], first_date if values[Value.DATE] else 0, doubts)
    people = read_attendees(lines, doubts, typed)
    blocks, titles = read_agenda(lines, doubts)
    items = [item for block in blocks for item in block.items]
    said = read_utterances(lines, titles, Speakers([*people.members, *people.absent], people.officials), doubts)
    text = MinutesText(
        title=values[Value.TITLE],
        body=typed.get(Value.BODY, title.body),
        term=_number(typed, Value.TERM, title.term),
        session=_number(typed, Value.SESSION, title.session),
        when=values[Value.DATE],
        held_on=held_on,
        starts_at=starts_at,
        ends_at=ends_at,
        place=values[Value.PLACE],
        members=people.members,
        ward_side=people.officials,
        observers=values[Value.OBSERVERS],
        blocks=blocks,
        said=said,
        papers=read_papers([(line.number, line.value) for line in parts[LineRole.PAPER]], items, doubts),
        doubts=doubts,
        absent=people.absent,
        attendees=people.printed,
        closed_ground=values[Value.CLOSED_GROUND],
        lines=lines,
        typed=set(typed),
    )
    text.doubts = with_columns([*doubts, *_missing_value_issues(text)], lines)
    return text


def _check(line: MinutesLine, doubts: list[ImportIssue], *, is_corrected: bool) -> None:
    """Add a question to `doubts` if a line to be imported looks implausible and the user has not corrected it.

    Also remove footnote marks from a title, date, place or attendee line. Other lines, such as speech, keep theirs.
    """
    kind = ValueKind.ITEMS if line.role in (*PEOPLE, LineRole.TITLE, LineRole.DATE, LineRole.PLACE) else ValueKind.TEXT
    if kind is ValueKind.ITEMS and (usual := normalised(line.value, kind)) != line.value:
        doubts.append(ImportIssue(line.number, line.text, "注の記号を除きました。"))
        line.value = usual
    if not is_corrected and (
        words := kinds.implausibility_warning(line.text, kind if line.role in PEOPLE else ValueKind.TEXT)
    ):
        doubts.append(ImportIssue(line.number, line.text, f"{words}行の文字を確認してください。", Severity.RISKY))


def with_columns(doubts: list[ImportIssue], lines: list[MinutesLine]) -> list[ImportIssue]:
    """Return the import issues sorted by line, with each empty `column` set to the label of its line's role."""
    labels = {line.number: line.role.label for line in lines}
    named = (doubt if doubt.column else replace(doubt, column=labels.get(doubt.line, "")) for doubt in doubts)
    return sorted(named, key=lambda doubt: doubt.line)


def _values(parts: dict[LineRole, list[MinutesLine]], doubts: list[ImportIssue]) -> dict[str, str]:
    """Return the minutes' single-text values: title, date, place, observers and reason for a closed session."""

    def joined(role: LineRole, joint: str = " ") -> str:
        return joint.join(line.value for line in parts[role]).replace("\t", " ").strip()

    # The word "minutes" (会議録) may be on a line above the meeting's name.
    parts[LineRole.TITLE].sort(key=lambda line: title_of(line.value).parts == {"kind"})
    title = joined(LineRole.TITLE)
    place = joined(LineRole.PLACE)
    observers = joined(LineRole.OBSERVERS)
    when, *behind = _PLACE_BEHIND.split(joined(LineRole.DATE), maxsplit=1)
    if behind:
        heading = heading_of(behind[0])
        place = f"{heading.rest if heading else behind[0].lstrip('於：: ')} {place}".strip()
    if not when and has_day(title) and (dated := re.search(r"(?:令和|平成|昭和|\d{4}年)[^度]*?月.*?日", title)):
        when = dated[0]
    return {
        Value.TITLE: title.removesuffix("（案）"),  # Minutes carry this "draft" mark until they are finalized.
        Value.DATE: when,
        Value.PLACE: place,
        Value.OBSERVERS: observers,
        Value.CLOSED_GROUND: _closed_ground(parts[LineRole.OPENNESS], parts[LineRole.OBSERVERS], doubts),
    }


def _number(typed: dict[str, str], name: Value, read: int | None) -> int | None:
    if name not in typed:
        return read
    found = re.fullmatch(r"第?(\d{1,4})[期回]?", fold(typed[name]))
    return int(found[1]) if found else None


def _closed_ground(openness: list[MinutesLine], observers: list[MinutesLine], doubts: list[ImportIssue]) -> str:
    """Return the file's text saying that the meeting was closed to the public, or "" if it was public.

    A partly closed meeting is imported as closed, so that its minutes are not published by accident.
    """
    column = Value.CLOSED_GROUND.label
    for lines in (openness, observers):
        words = " ".join(line.value for line in lines).replace("\t", " ")
        chosen = _NOT_CLOSED.sub("", fold(words))
        if "非公開" in chosen or (lines is openness and re.fullmatch("(?:.*:)?(?:不可|否)", chosen)):
            # 「公開・非公開」 with one option circled, which the extracted text does not show.
            weight = Severity.RISKY if re.search("(?<![非部])公開[・/](?:一部)?非公開", chosen) else Severity.NOTE
            question = "非公開の会議として取り込みます。会議要録は公開できません。"
            doubts.append(ImportIssue(lines[0].number, words, question, weight, column=column))
            return words
    if (words := " ".join(line.value for line in openness)) and fold(words) != "公開":
        question = "公開の会議として取り込みます。この文は取り込みません。"
        doubts.append(ImportIssue(openness[0].number, words, question, column=column))
    return ""


def _missing_value_issues(text: MinutesText) -> list[ImportIssue]:
    nobody = "出席した委員を読み取れません。行を指定するか、入力してください。このままでは、出欠と結果を記録しません。"
    asked = [
        (Value.TITLE.label, text.title, "標題がありません。行を指定するか、入力してください。", Severity.MISSING),
        (
            Value.SESSION.label,
            text.session,
            "第何回の会議か分かりません。回を数字で入力してください。",
            Severity.MISSING,
        ),
        (Value.ATTENDEES.label, text.members, nobody, Severity.RISKY),
        (Value.PLACE.label, text.place, "読み取れませんでした。", Severity.NOTE),
        (LineRole.ITEM.label, text.blocks, "議題を読み取れません。議題のない会議として取り込みます。", Severity.OPEN),
        ("発言", text.said, "発言も要旨も読み取れません。本文のない会議要録として取り込みます。", Severity.OPEN),
    ]
    return [ImportIssue(0, name, question, weight, column=name) for name, found, question, weight in asked if not found]
