"""Converts a column of department paths (見本部/見本課) into an organization chart, with one column per level."""

import re
from collections.abc import Sequence
from itertools import pairwise

from nerima_core.common import municipality
from nerima_core.exchange.department_chart import BUREAU, DIVISION, KIND, LEVELS, NAME, ORGAN, PARENT, SECTION
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.rows import Record

_SEPARATOR = re.compile(r"[/／>＞\\＼¥￥→|｜]|(?<=\S[長会局部室課])[ 　]+(?=\S\S)")
_ORGAN_ENDINGS = ("長", "知事", "長部局", "委員会", "委員", "議会", "管理者")
_TEAM_ENDINGS = ("係", "担当", "班", "グループ", "チーム")
_NO_UNIT = "－"  # in a chart, an empty cell would repeat the unit of the row above
_UNCLEAR = (
    "「{}」は、各組織の段階を判断できません。実施機関、局、部、課の順に修正するか、段階ごとの列に分けてください。"
)


def path_column(labels: set[str]) -> str:
    """Return the heading of the one imported column that names departments, and so may have paths (見本部/見本課).

    Returns "" if there is none, or if other columns give a department's level or parent.
    """
    naming = labels & {KIND, PARENT, NAME, *LEVELS}
    if naming in ({NAME}, {SECTION}):
        return naming.pop()
    return ""


def spread_paths(records: Sequence[Record], labels: Sequence[str]) -> Sequence[str]:
    """Split each record's department path into one cell per level, in place, and return the new column labels.

    A table that contains no paths is left unchanged.
    """
    column = path_column(set(labels))
    if not column:
        return labels
    paths = [_names(record.cells.get(column, "")) for record in records]
    parents = {upper for path in paths for upper, lower in pairwise(path) if not lower.endswith(_TEAM_ENDINGS)}
    if all(len(path) <= 1 for path in paths):
        return labels
    for record, path in zip(records, paths, strict=True):
        _spread(record, column, path, parents)
    return [*LEVELS, *(label for label in labels if label != column)]


def _names(text: str) -> list[str]:
    names = [name.strip() for name in _SEPARATOR.split(text) if name.strip()]
    if len(names) > 1 and names[0] == municipality.last_read().name:
        return names[1:]
    return names


def _spread(record: Record, column: str, path: list[str], parents: set[str]) -> None:
    text = record.cells.pop(column, "")
    if len(path) > 1 and path[-1].endswith(_TEAM_ENDINGS):
        record.remarks.append(Remark(NAME, f"「{path[-1]}」は係に当たるため、取り込みません。"))
        path = path[:-1]
    levels = [_level(name, parents) for name in path]
    units = dict(zip(levels, path, strict=True))
    if levels != [level for level in LEVELS if level in units]:
        record.faults = {**record.faults, NAME: _UNCLEAR.format(text[:60])}
        units = {SECTION: text}
    elif path and not path[-1].endswith(levels[-1]):
        record.remarks.append(Remark(KIND, f"「{path[-1]}」は、{levels[-1]}として取り込みます。"))
    record.cells |= {level: units.get(level, "") for level in LEVELS}
    record.typed = {**record.typed, **{level: units.get(level, _NO_UNIT) for level in LEVELS}}
    record.stands_for = dict.fromkeys(LEVELS, column)


def _level(name: str, parents: set[str]) -> str:
    if name.endswith(_ORGAN_ENDINGS):
        return ORGAN
    if name.endswith("事務局") and name not in parents:
        return SECTION
    if name.endswith((BUREAU, DIVISION, SECTION)):
        return name[-1]
    if name in parents:
        return DIVISION
    return SECTION
