"""記録別の変更履歴: one record of any register with all its versions, as in force on a day and as entered by a day."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.db.models import Model, Q
from django.http import Http404
from django.utils import timezone
from django.utils.safestring import SafeString

from incidents.cases import count_history
from incidents.models import Quantity
from nerima_core.common.wareki import format_date
from nerima_core.history import deleted_rows
from nerima_core.history.chain import tables
from nerima_core.history.changes import Change, HistoryEntry, entries, trails_of
from nerima_core.history.links import Link
from nerima_core.history.record_history import RecordHistory
from nerima_core.history.verification import INSERTED, Fault, check
from nerima_core.organization.models import User
from nerima_core.printing import sheets
from nerima_core.printing.errors import NoLayout
from oversight.audits.sheet_history.links import history_url
from oversight.audits.trail import display, registers
from oversight.audits.trail.internal_fields import is_internal
from registry.activities import presenting as activities
from registry.activities.models import Activity, ActivityVersion, CollectingForm
from registry.file_register import presenting as files
from registry.file_register.models import CellComment, FileActivity, PersonalFile, PersonalFileVersion
from registry.filing.sheets.comment_base import CommentState
from registry.records.contracts.services.supervision import entries_of
from registry.records.models import RecordVersion, ReviewComment
from registry.records.register import record_history
from registry.records.sheets.kinds import KINDS

# The official sheets that print nothing but the columns of their own row, so that an old row prints as it was.
_SHEETS = {kind.model: kind.sheet_code for kind in KINDS.values()}
_RECORDS = tuple(kind.model._meta.get_field(kind.identity).related_model for kind in KINDS.values())


@dataclass(frozen=True)
class State:
    """The history row that answers a question, and the question in words; without an answer `row` is None."""

    day: date
    row: Any
    words: str


def _whole(user: User, row: Any) -> tuple[RecordHistory, list[Any]]:
    """The story that `row` belongs to, and the rows that its evidence holds besides."""
    told = CellComment.objects.exclude(state=CommentState.UNDER_REVIEW)
    if isinstance(row, CollectingForm | FileActivity) and not getattr(row.version, "is_published_copy", False):
        row = row.version
    if isinstance(row, Activity | ActivityVersion):
        story = activities.story(user, getattr(row, "activity", row))
        forms = [form for version in story.versions for form in version.collecting_forms.all()]
        of_filings = Q(activity_version__in=story.versions) | Q(file_version__filed_with__in=story.versions)
        return story, [*forms, *told.filter(of_filings)]
    if isinstance(row, PersonalFile | PersonalFileVersion) and not getattr(row, "is_published_copy", False):
        story = files.story(user, getattr(row, "file", row))
        of_filings = Q(file_version__in=story.versions) | Q(activity_version__companions__in=story.versions)
        return story, list(told.filter(of_filings).distinct())
    if isinstance(record := row.versions.first() if isinstance(row, _RECORDS) else row, RecordVersion):
        story = record_history.history_of_record(user, record)
        proposals = dict.fromkeys(one.proposal for one in story.versions)
        supervision = [row for one in entries_of(record).prefetch_related("files") for row in (one, *one.files.all())]
        comments = ReviewComment.objects.told().filter(proposal__in=list(proposals))
        return story, [getattr(record, record.IDENTITY), *proposals, *comments, *supervision]
    return RecordHistory([], [row, *_parts(row)]), []


def _parts(row: Model) -> Iterator[Model]:
    """With the rows that they refer to, whose names the history shows."""
    for name in getattr(row, "TRAIL_PARTS", ()):
        parts = getattr(row, name)
        relations = [field.name for field in parts.model._meta.concrete_fields if field.is_relation]
        yield from parts.prefetch_related(*relations)


class Recorded:
    """The whole record that a row belongs to, with the history rows of all its parts."""

    def __init__(self, register: str, pk: int, user: User) -> None:
        """Raises Http404 for a register or a row that never was."""
        models = {history.instance_type._meta.label_lower: history for history in tables().values()}
        if register not in models:
            raise Http404
        self.register, self.record = register, deleted_rows.in_bulk(models[register].instance_type, [pk]).get(pk)
        last = models[register].objects.filter(id=pk).order_by("history_id").last()
        if self.record is None or last is None:
            raise Http404
        self.is_struck_out = last.history_type == "-"
        self.story, besides = (
            (RecordHistory([], [self.record]), []) if self.is_struck_out else _whole(user, self.record)
        )
        self.trails = trails_of([*self.story.rows, *besides])
        # What the page shows where no 基準日 is given.
        self.main = (
            self.story.current if self.story.versions and self.record not in self.story.versions else self.record
        )
        self.title = display.subject(register, str(self.main))
        own_trails = [self.trails[type(row), row.pk] for row in self.story.rows]
        self.days = {timezone.localdate(row.history_date) for trail in own_trails for row in trail}

    def writes(self) -> list[HistoryEntry]:
        """Return its history as a plain list, newest first."""
        return [
            replace(write, subject=count_history.subject_of(write.row)) if isinstance(write.row, Quantity) else write
            for write in display.with_readable_changes(entries(self.story.rows))
        ]

    def sheet_history_url(self, change: Link | None = None) -> str:
        """Return the page that shows its history on its sheet; empty for a row that has none."""
        return history_url(self.main, change) if self.story.versions else ""

    def on(self, in_force_on: date | None, entered_by: date) -> State:
        """The version in force on a day, by what had been entered at the end of another."""
        words = f"入力時点 {format_date(entered_by)}"
        known = {row: last for row in self.story.versions or [self.main] if (last := self._last(row, entered_by))}
        if in_force_on:
            words = f"基準日 {format_date(in_force_on)}、{words}"
        if not known:
            return State(entered_by, None, f"{words}：この記録は、まだシステムに入力されていません。")
        if in_force_on:
            row = next((last for last in known.values() if last.instance.in_force(in_force_on)), None)
        else:
            row = known.get(self.main) or [*known.values()][-1]
        if row is None:
            return State(entered_by, None, f"{words}：基準日に効力のある版はありません。")
        names = [chapter.name for chapter in self.story.chapters if chapter.version.pk == row.id]
        if self.story.versions and row.valid_from is None:
            names.append("この時点では効力なし")
        return State(in_force_on or entered_by, row, "".join([words, *(f"（{name}）" for name in names)]))

    def _last(self, row: Any, day: date) -> Any:
        rows = [one for one in self.trails[type(row), row.pk] if timezone.localdate(one.history_date) <= day]
        return rows[-1] if rows else None

    def identity(self) -> list[tuple[str, str]]:
        """What tells it from every other record of the same title."""
        current = self.story.current if self.story.versions else None
        found = record_history.identifying_values(current) if isinstance(current, RecordVersion) else {}
        if activity := getattr(current, "activity", None):
            found["業務登録番号"] = found.get("業務登録番号") or activity.number
        return [(label, words) for label, words in found.items() if words]

    def cover(self) -> list[tuple[str, str]]:
        """Of its evidence: what it is, and its versions."""
        lines = [("台帳", registers.label_of(self.register)), *self.identity()]
        for chapter in reversed(self.story.chapters):
            version = chapter.version
            proposal = f"　案件「{version.proposal}」" if isinstance(version, RecordVersion) else ""
            lines.append((chapter.name, f"{chapter.state}　{chapter.period}{proposal}"))
        return lines

    def changed_before(self, day: date) -> date | None:
        """前の変更: the last day before `day` on which it was changed."""
        return max((one for one in self.days if one < day), default=None)

    def changed_after(self, day: date) -> date | None:
        """次の変更."""
        return min((one for one in self.days if one > day), default=None)

    def sheet(self, state: State, than: State | None = None) -> SafeString | None:
        """The official sheet of that day, what differs from `than` marked; None where there is none."""
        if type(self.main) not in _SHEETS:
            return None
        sheet, row = sheets.get(_SHEETS[type(self.main)]), state.row.instance
        try:
            layout = sheets.layout_for(sheet, row, today=state.day)
        except NoLayout:
            return None  # what stood in the boxes is shown all the same
        baseline = sheet.values(than.row.instance) if than else None
        return sheets.render_fragment(sheet, sheet.values(row), layout, baseline)

    def boxes(self, state: State, than: State | None = None) -> list[Change]:
        """Every box that was filled in on that day; with `than`, those that differ."""
        register = type(state.row.instance)._meta.label_lower
        boxes = display.between([(than.row if than else None, state.row)])[0]
        return [box for box in boxes if not is_internal(register, box.label, box.before, box.after)]

    def links(self) -> list[Link]:
        """Its part of the chain."""
        keys = defaultdict(list)
        for row in self._rows():
            keys[row._meta.db_table].append(row.pk)
        found = [link for table, rows in keys.items() for link in Link.objects.filter(table=table, row__in=rows)]
        return sorted(found, key=lambda link: link.sequence)

    def faults(self, links: Sequence[Link]) -> list[Fault]:
        """What is wrong with its history rows or with their links."""
        unlinked = {(row._meta.db_table, row.pk) for row in self._rows()} - {(link.table, link.row) for link in links}
        return [*check(list(links)), *(Fault(table, row, INSERTED) for table, row in sorted(unlinked))]

    def _rows(self) -> list[Any]:
        return [row for trail in self.trails.values() for row in trail]
