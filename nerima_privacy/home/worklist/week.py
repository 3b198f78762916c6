"""Groups this week's task rows under headings, and the other tasks into collapsible sections by category."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from nerima_core.web.tasks import Priority
from nerima_core.web.tasks.sources import Drafts
from nerima_privacy.home.worklist.grouping import RowGroup
from nerima_privacy.home.worklist.rows import WorklistRow, next_friday

_LATE = "期限超過"
_SOON = "期限が近いもの"
_RETURNED = "差戻し"
_PROMPT = "速やかに行うもの"
_HANDED_OVER = "届いた照会・回答"
_REVIEW = "審査・承認待ち"
_SATURDAY = 5
_FEW = 5

HOUSEKEEPING = "データの整備"
_OTHERS = "その他"
# App label of a task's source -> category, in the order in which the sections are shown.
_KINDS = {
    **dict.fromkeys(["disclosures", "incidents", "complaints"], "請求・事故・苦情"),
    **dict.fromkeys(["registry", "file_register", "records", "disposal"], "台帳・手続"),
    "councils": "審議会",
    **dict.fromkeys(["safeguards", "assessments", "audits", "reports", "public"], "点検・報告"),
}


def sections(rows: Sequence[WorklistRow], today: date) -> list[tuple[str, list[WorklistRow]]]:
    """Group this week's task rows into (heading, rows) pairs, omitting empty headings.

    Pass `rows` most urgent first.
    """
    headings = (_LATE, _SOON, _RETURNED, _PROMPT, _HANDED_OVER, _REVIEW)
    groups: dict[str, list[WorklistRow]] = {heading: [] for heading in headings}
    for row in rows:
        groups[_heading(row)].append(row)
    groups[_SOON].sort(key=lambda row: row.days)
    words = {_SOON: _week_heading(groups[_SOON], today)}
    return [(words.get(heading, heading), group) for heading, group in groups.items() if group]


def _heading(row: WorklistRow) -> str:
    if row.days < 0:
        return _LATE
    if row.is_due_soon:
        return _SOON
    if row.is_returned:
        return _RETURNED
    if row.is_prompt:
        return _PROMPT
    return _HANDED_OVER if row.task.is_handed_over else _REVIEW


def _week_heading(rows: Sequence[WorklistRow], today: date) -> str:
    """Return the heading for the tasks that are due soon, with the last day that it covers.

    It says "this week" (今週) only if the rows end by Friday. Late in the week, or with a legal deadline, they can
    reach into next week.
    """
    friday = next_friday(today)
    last = max([friday, *(row.day for row in rows if row.day)])
    words = "今週" if last == friday and today.weekday() != _SATURDAY else _SOON
    return f"{words}（{last.month}月{last.day}日まで）"


@dataclass(frozen=True)
class CollapsibleSection:
    """A collapsible section of the home page, with the later or housekeeping tasks of one category."""

    kind: str
    rows: list[WorklistRow]
    is_open: bool

    @property
    def total(self) -> int:
        return sum(row.size for row in self.rows)

    @property
    def nearest_day(self) -> date | None:
        return min((row.day for row in self.rows if row.day), default=None)

    @property
    def counts(self) -> list[tuple[str, int]]:
        """The (source title, number of tasks) pairs of this section, most urgent first."""
        counts: Counter[str] = Counter()
        for row in self.rows:
            counts[row.source.title] += row.size
        return list(counts.items())


def collapsible_sections(own: RowGroup) -> list[CollapsibleSection]:
    """Group the user's to-dos that are not for this week, including housekeeping, into collapsible home page sections.

    There is one section per category. A section with a saved draft starts open, and all do if there are few to-dos and
    none for this week, since collapsing would save no space. The housekeeping section always starts closed.
    """
    groups: dict[str, list[WorklistRow]] = defaultdict(list)
    for row in own.rows:
        if not row.is_current:
            groups[_kind(row)].append(row)
    later = sum(len(rows) for kind, rows in groups.items() if kind != HOUSEKEEPING)
    is_open = not own.current.rows and later <= _FEW
    kinds = dict.fromkeys([*_KINDS.values(), _OTHERS, HOUSEKEEPING])
    return [
        CollapsibleSection(kind, groups[kind], kind != HOUSEKEEPING and (is_open or _has_draft(groups[kind])))
        for kind in kinds
        if kind in groups
    ]


def _has_draft(rows: Sequence[WorklistRow]) -> bool:
    """Return whether any of the rows is a saved draft.

    The "save and pause" button (保存して中断) says that a draft is resumed from the home page, so it must be visible
    there.
    """
    return any(isinstance(row.source, Drafts) for row in rows)


def _kind(row: WorklistRow) -> str:
    if row.priority is Priority.HOUSEKEEPING:
        return HOUSEKEEPING
    return _KINDS.get(row.source.app_label, _OTHERS)
