"""年度別一覧の「種別」: 「誤送付 (6)」 stands in the first row of a kind, with how many rows it has (domain §5.1)."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

_COUNTED = re.compile(r"[（(](?P<count>[0-9０-９]{1,4})件?[）)]\Z")
UNKNOWN = "上の行とともに、種別が分かりません。"


@dataclass(frozen=True)
class Headed:
    """行の種別: its name, empty where it is not known, and what is wrong with the heading at this row."""

    name: str
    fault: str = ""
    is_counted: bool = False  # under a heading that says how many rows it has


def read(cells: Sequence[str]) -> list[Headed]:
    """The kind of each row: its own word, or the one above in an empty cell; counts are held against the rows."""
    found: list[Headed] = []
    for first, end in _groups(cells):
        name, count = _heading(cells[first])
        rows = [Headed(name, is_counted=count is not None) for _ in range(first, end)]
        if not name:
            rows[0] = Headed("", "種別がありません。最初の行に入力してください。例：誤送付 (6)")
        elif count is not None and count > len(rows):
            rows[0] = Headed(name, f"「{name} ({count})」は{count}件ですが、行は{len(rows)}件です。")
        elif count is not None and count < len(rows):
            lost = len(rows) - count
            rows[count:] = [Headed("", _lost(name, count, lost)), *[Headed("", UNKNOWN)] * (lost - 1)]
        found += rows
    return found


def _groups(cells: Sequence[str]) -> list[tuple[int, int]]:
    """First row and the row after the last of each heading.

    Its name repeated without a count goes on with it, and so does the whole heading as a merged cell repeats it.
    """
    starts: list[int] = []
    name = ""
    for place, cell in enumerate(cells):
        own, count = _heading(cell)
        if starts and count and cell == cells[starts[-1]] and place - starts[-1] < count:
            continue
        if place == 0 or (own and (count is not None or own != name)):
            starts.append(place)
            name = own
    return list(zip(starts, [*starts[1:], len(cells)], strict=False))


def _heading(cell: str) -> tuple[str, int | None]:
    cell = cell.strip()
    if match := _COUNTED.search(cell):
        return cell[: match.start()].strip(), int(match["count"])
    return cell, None


def _lost(name: str, count: int, more: int) -> str:
    return (
        f"「{name} ({count})」は{count}件ですが、この行から{more}件、種別のない行が続きます。"
        f"種別の見出しが失われていませんか。この行の種別に「種別の名称 ({more})」と入力してください。"
    )
