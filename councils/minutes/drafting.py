"""What the minutes print from the meeting's record: their head, and each item's heading, explainer and result."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import time

from councils.agenda.agenda import Line, fullwidth
from councils.members.naming import names_of
from councils.models import Extent, Meeting, Method, Outcome, Presence, Utterance, Vote
from councils.models.meetings import WRITTEN
from councils.models.minutes import LineKind
from councils.models.votes import APPROVALS
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.common.wareki.eras import WIDE_DIGITS

ABSENT = "欠席："
EXPLANATION_LINE = r"―.*説明\s*―"
_EXTENTS: dict[str, str] = {Extent.UNANIMOUS: "全員一致", Extent.MAJORITY: "賛成多数", Extent.MINORITY: "賛成少数"}


def headings_of(meeting: Meeting, *, in_detail: bool = False) -> dict[str, str]:
    """title, when, place, members, ward_side and observers as the 要録 prints them.

    `in_detail` adds who was absent, came late or left early, which minutes of earlier releases do not say.
    """
    taking_part = meeting.attendances.replied() if meeting.is_written else meeting.attendances.filter(came=True)
    attendances = list(taking_part.select_related("appointment__member"))
    present = [row.member for row in attendances]
    hours = _hours_of(meeting) if in_detail else {}
    seated = meeting.attendances.seated().select_related("appointment__member")
    roster = [row.member for row in seated]
    named = zip(attendances, names_of(present, among=roster), strict=True)
    members = "、".join(f"{name}委員{hours.get(row.pk, '')}" for row, name in named)
    if meeting.is_written:
        members += "（書面による回答）" if present else ""
    elif in_detail and (absent := [row.member for row in seated if row.came is False]):
        members += f"\n{ABSENT}" + "、".join(f"{name}委員" for name in names_of(absent, among=roster))
    return {
        "title": f"{meeting.numbering.translate(WIDE_DIGITS)}{meeting.body.name}会議要録",
        "when": _when(meeting) + ("（定足数に満たないため流会）" if meeting.lacked_quorum else ""),
        "place": meeting.place,
        "members": members.strip(),
        "ward_side": "、".join(ward_side_of(meeting)),
        "observers": "" if meeting.observers is None else f"{meeting.observers}名",
    }


def heading_of(line: Line) -> str:
    """Return the item's heading, such as 「諮問（１）【諮問第８号】…について（資料２）」."""
    papers = f"（{_papers(line)}）" if line.papers else ""
    return f"{_place(line)}{line.consultation_mark}{line.item.asked_title}{papers}"


def explanation_of(line: Line) -> str:
    """Return the line that is printed beside the item's explainer."""
    return f"――― {_papers(line)}に基づいて説明 ―――" if line.papers else "――― 説明 ―――"


def lines_before(line: Line, speech: Sequence[Utterance]) -> list[Utterance]:
    """Return the unsaved lines that open an item: its heading, and its explainer unless `speech` has that line."""
    item = line.item
    point = f"諮問事項（論点）：{item.point}".splitlines() if item.point else []
    found = [Utterance(kind=LineKind.HEADING, item=item, text="\n".join([heading_of(line), *point]))]
    is_said = any(row.speaker == item.explainer and re.search(EXPLANATION_LINE, row.text) for row in speech)
    if item.explainer and not is_said:
        text = explanation_of(line)
        found.append(Utterance(kind=LineKind.EXPLANATION, item=item, speaker=item.explainer, text=text))
    return found


def lines_after(line: Line, lines: Sequence[Line], approval_word: str) -> list[Utterance]:
    """Return the unsaved results that close an item. Those of one vote all follow the last of its items.

    An open item's result neither names a closed item nor stands behind it, which would tell the closed result.
    """
    if line.outcome is None:
        return []
    vote = line.outcome.vote_id
    voted = [other for other in lines if other.outcome and other.outcome.vote_id == vote] if vote else [line]
    together = [other for other in voted if other.item.is_public == line.item.is_public]
    if together[-1] is not line:
        return []
    named = together if line.item.is_public else voted
    return [
        Utterance(kind=LineKind.RESULT, item=other.item, text=_result(other, other.outcome, named, approval_word))
        for other in together
        if other.outcome
    ]


@request_cached
def ward_side_of(meeting: Meeting) -> list[str]:
    """Return the titles that were entered."""
    return list(meeting.ward_attendees.filter(is_removed=False).values_list("title", flat=True))


def _hours_of(meeting: Meeting) -> dict[int, str]:
    """Return 「（午後2時20分から）」 by the attendance of each member who came late or left early."""
    stretches: dict[int, list[str]] = defaultdict(list)
    for row in Presence.objects.filter(attendance__meeting=meeting, is_removed=False):
        words = ""
        if row.arrived_at and (meeting.starts_at is None or row.arrived_at > meeting.starts_at):
            words += f"{_full_clock(row.arrived_at)}から"
        if row.left_at and (meeting.ends_at is None or row.left_at < meeting.ends_at):
            words += f"{_full_clock(row.left_at)}まで"
        if words:
            stretches[row.attendance_id].append(words)
    return {key: f"（{'・'.join(parts)}）" for key, parts in stretches.items()}


def _when(meeting: Meeting) -> str:
    """「平成25年1月17日（木）午前10時から12時05分まで」."""
    day = format_date(meeting.held_on, "weekday")
    if meeting.is_written:
        return f"{day}　{WRITTEN}（回答期限　{format_date(meeting.replies_due_on)}）"
    if meeting.starts_at is None:
        return day
    starts = _full_clock(meeting.starts_at)
    if meeting.ends_at is None:
        return f"{day}{starts}から"
    half = "午後" if meeting.ends_at.hour > 12 and meeting.starts_at.hour < 12 else ""
    return f"{day}{starts}から{_clock(meeting.ends_at, half)}まで"


def _full_clock(at: time) -> str:
    return _clock(at, "午後" if at.hour >= 12 else "午前")


def _clock(at: time, half: str) -> str:
    hour = at.hour - 12 if at.hour > 12 else at.hour
    return f"{half}{hour}時{f'{at.minute:02}分' if at.minute else ''}"


def _papers(line: Line) -> str:
    return "、".join(
        f"資料{fullwidth(paper.number)}" + (f"－{fullwidth(paper.branch)}" if paper.branch else "")
        for paper in line.papers
    )


def _place(line: Line) -> str:
    return f"{line.item.block.heading}{line.number}"


def _name(line: Line) -> str:
    return line.consultation_mark.strip("【】") or _place(line)


def _result(line: Line, outcome: Outcome, together: Sequence[Line], approval_word: str) -> str:
    phrase = outcome.phrase
    if line.item.point:
        phrase = f"論点について、{phrase}"
    elif outcome.result in APPROVALS and approval_word not in phrase:
        phrase += f"（{approval_word}）"
    others = [_name(other) for other in together if other is not line]
    parts = {
        "採決": _vote(outcome.vote, others) if outcome.vote else "",
        "条件": outcome.conditions,
        "付帯意見": outcome.opinion,
        "反対の意見": outcome.dissent,
    }
    # The results of one vote stand together, so each names its item.
    first = f"{_name(line)}：{phrase}" if others else phrase
    text = "\n".join([first, *(f"{label}：{words}" for label, words in parts.items() if words)])
    if line.item.point and outcome.moved_file:
        text += "\n案件については、報告を受けた。"
    return "\n".join(text.splitlines())


def _vote(vote: Vote, others: Sequence[str]) -> str:
    """Return 「挙手（諮問第９号と一括）、賛成多数、反対１名」, as far as somebody counted."""
    if vote.method == Method.NONE:
        return ""
    parts = [vote.get_method_display() + (f"（{'、'.join(others)}と一括）" if others else "")]
    if vote.extent:
        parts.append(_EXTENTS[vote.extent])
    for side, count in (("賛成", vote.in_favour), ("反対", vote.against)):
        if count is not None:
            parts.append(f"{side}{fullwidth(count)}名")
    return "、".join(parts)
