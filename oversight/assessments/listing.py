"""評価の一覧のしぼりこみ: by words of a name, by department, by what the law asks for, and by what is due.

What is due follows from the whole of a 事務 and is no column: the list reads all of them, some dozens in a ward.
"""

from collections.abc import Mapping, Sequence
from datetime import date

from nerima_core.common.protection import Level
from nerima_core.common.text import search_key
from oversight.assessments.models import LEVELS
from oversight.assessments.standing import Standing

STATES = {
    "late": "期限超過",
    "pressing": "要対応",
    "running": "評価を実施中",
    "unjudged": "人数が未入力",
}
LEVEL_CHOICES = [(str(level.value), f"{words}評価") for level, words in LEVELS.items()] + [("0", "義務なし")]


def narrowed(rows: Sequence[Standing], wanted: Mapping[str, str], day: date) -> list[Standing]:
    """Those of `rows` that all parts of an address want; what is not understood wants nothing."""
    words = search_key(wanted.get("q", "")).split()
    level, department = wanted.get("level", ""), wanted.get("department", "")
    found = [
        row
        for row in rows
        if all(word in search_key(row.work.name) for word in words)
        and (level not in dict(LEVEL_CHOICES) or row.threshold.level == Level(int(level)))
        and (not department or department in {share.name for share in row.work.shares})
    ]
    return [row for row in found if _is_in_state(row, wanted.get("state", ""), day)]


def by_urgency(rows: Sequence[Standing], day: date) -> list[Standing]:
    """By their first point, as the points themselves; then those of which nothing is asked."""
    nothing = (3, date.max)
    return sorted(rows, key=lambda row: (row.points[0].urgency(day) if row.points else nothing, row.work.pk))


def _is_in_state(row: Standing, state: str, day: date) -> bool:
    if state == "late":
        return any(point.last is not None and point.last < day for point in row.points)
    if state == "pressing":
        return any(point.is_pressing(day) for point in row.points)
    if state == "running":
        return row.running is not None
    if state == "unjudged":
        return row.threshold.level is None
    return True
