"""Prepares a minutes import for its review page: a page of lines, grouped questions, and the values."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from councils.minutes.importing.datatypes import ImportIssue, Severity
from councils.minutes.importing.line_roles import LineRole, MinutesLine, Value
from councils.minutes.importing.preview import Plan

PER_PAGE = 100
# The display style and label for each import status of a line.
LINE_STATUSES = {"in": "取込み", "head": "見出し", "out": "除外", "open": "未処理"}


@dataclass
class ReviewLine:
    """One line of an imported minutes file, as the review page shows it, with its import status (`fate`).

    `in_file` is its text before the user's correction, or "" if it was not corrected. `role` is the `LineRole` value
    selected for it.
    """

    line: MinutesLine
    fate: str
    in_file: str
    role: str

    @property
    def options(self) -> list[tuple[str, str, bool]]:
        """The `LineRole` choices for this line of the minutes, as (value, label, selected) for the `options` tag."""
        return [(role.value, role.label, role == self.role) for role in LineRole]

    @property
    def stored(self) -> str:
        """A note on how the line is imported: its speakers, its agenda item, or its text after clean-up.

        It is "" if there is nothing to add to the line as shown.
        """
        line = self.line
        return line.stored or (line.value if line.value != line.text and self.fate != "out" else "")


@dataclass
class IssueGroup:
    """A group of import issues with the same question, which are answered together."""

    doubts: list[ImportIssue]

    @property
    def first(self) -> ImportIssue:
        """The first issue, which represents the group."""
        return self.doubts[0]

    @property
    def may_accept(self) -> bool:
        """Whether the minutes import has made a guess for this question, which the user can accept as the answer."""
        return self.first.weight != Severity.MISSING

    @property
    def value(self) -> str:
        """The name of the form field that answers the question, or "" if there is none."""
        return next((value.value for value in Value if value.label == self.first.column), "")


def group_by_question(doubts: list[ImportIssue]) -> list[IssueGroup]:
    """Group the import issues by question, in order of first occurrence."""
    groups: dict[str, IssueGroup] = {}
    for doubt in doubts:
        groups.setdefault(doubt.question, IssueGroup([])).doubts.append(doubt)
    return list(groups.values())


def values_of(plan: Plan) -> dict[str, str]:
    """Return a dict from each `Value` to the text that the import would store."""
    text = plan.text
    return {
        Value.TITLE: text.title,
        Value.BODY: plan.body.name if plan.body else "",
        Value.TERM: str(plan.term.number if plan.term else text.term or ""),
        Value.SESSION: str(text.session or ""),
        Value.DATE: text.when,
        Value.PLACE: text.place,
        Value.ATTENDEES: "、".join(name.listed for name in text.members),
        Value.ABSENT: "、".join(name.listed for name in plan.findings.absent),
        Value.OFFICIALS: "、".join(text.ward_side),
        Value.OBSERVERS: text.observers,
        Value.CLOSED_GROUND: text.closed_ground,
    }


class ReviewPage:
    """One page of lines on the import review screen: the page with line `number`, or with the next existing line.

    `sent` is the data of a rejected form submission.
    """

    def __init__(self, plan: Plan, number: int, sent: Mapping[str, Any]) -> None:
        lines, asked = plan.text.lines, {doubt.line for doubt in plan.questions()}
        looks = {LineRole.HEADING: "head", LineRole.LEFT_OUT: "out"}
        fates = ["open" if line.number in asked else looks.get(line.role, "in") for line in lines]
        at = next((at for at, line in enumerate(lines) if line.number >= number), len(lines) - 1)
        start, counts = at - at % PER_PAGE, Counter(fates)
        corrected = {one: plan.in_file.get(one, "") for one in plan.answers.texts}
        self.rows = [
            ReviewLine(line, fate, corrected.get(line.number, ""), sent.get(f"role-{line.number}", line.role))
            for line, fate in zip(lines[start : start + PER_PAGE], fates[start:], strict=False)
        ]
        self.legend = [(fate, name, counts[fate]) for fate, name in LINE_STATUSES.items()]
        self.previous = lines[start - PER_PAGE].number if start else 0
        self.next = lines[start + PER_PAGE].number if start + PER_PAGE < len(lines) else 0
        self.words = f"{self.rows[0].line.number}〜{self.rows[-1].line.number}行目（全{lines[-1].number}行）"
