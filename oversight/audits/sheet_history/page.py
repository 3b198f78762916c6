"""Builds an entry's change history for one reader: the notes beside the cells, the detail panel and the
list of steps.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property

from nerima_core.history.changes import Change
from nerima_core.history.record_history import RecordHistory, VersionSummary
from nerima_core.history.versions import VersionModel
from nerima_core.printing.errors import NoLayout
from nerima_core.web.sheet_cells import Cell
from oversight.audits.sheet_history.approvals import request_behind
from oversight.audits.sheet_history.details import LINKING_COLUMNS, details_of
from oversight.audits.sheet_history.display import (
    ChangeLine,
    Credit,
    FieldChange,
    LaterVersion,
    MarginLine,
    Panel,
    ReplyLine,
    StepGroup,
    StepLine,
)
from oversight.audits.sheet_history.fields import TracedField
from oversight.audits.sheet_history.reasons import Reasons
from oversight.audits.sheet_history.registers.base import PageLink, RegisterEntry
from oversight.audits.sheet_history.replay import Replay, version_key
from oversight.audits.sheet_history.restricted_filings import without_restricted_filings
from oversight.audits.sheet_history.scheduled_changes import read_scheduling_writes
from oversight.audits.sheet_history.steps import Edit, HistoryStep, short_label
from oversight.audits.sheet_history.writes import Write, read_names, read_writes
from registry.filing.timeline import timeline_of

_DERIVED = "関連する記録から自動表示"
# every filing sets these dates, so they do not count as content changes
_STAMPED_CELLS = ("registered_on", "changed_on", "starts_on")
_BLANK = "記入なし"
_HIDDEN = "閲覧できない版での記入"


class SheetHistory[Version: VersionModel]:
    """The change history of a register entry, arranged by the cells of the printed form of the version `shown`.

    The history of all versions is read, because a version that the reader may see can be a copy of one that they may
    not. Nothing of such a hidden version is shown.
    """

    def __init__(self, entry: RegisterEntry[Version], shown: Version, today: date) -> None:
        self.entry = entry
        self.shown = shown
        self.writes = read_writes(*entry.histories())
        chapters = RecordHistory(entry.versions).summaries_from(
            [write.version_row for write in self.writes if write.version_row]
        )
        self.chapters = {chapter.version.pk: chapter for chapter in chapters}
        try:
            self.sheet = entry.sheet(shown, today)
        except NoLayout:
            self.sheet = None
        self._cells = {cell.key: cell for cell in self.sheet.cells} if self.sheet else {}
        self._fields = entry.fields(shown)
        self._names = read_names(self.writes, without={*LINKING_COLUMNS, timeline_of(shown).identity})
        self._requests = entry.requests({write.action for write in self.writes})
        readable = {version.pk for version in entry.versions if entry.may_read_filing(version)}
        writes = without_restricted_filings(self.writes, readable)
        self._orders = read_scheduling_writes(writes, shown)
        replay = Replay(writes, self._fields, self._names, self._requests)
        self._state = replay.versions.get(shown.pk)  # None if the row was inserted without the application
        self._versions = replay.versions
        self.later_versions = [
            LaterVersion(chapter, first_day, is_planned=first_day > today)
            for chapter in reversed(chapters)
            if chapter.period and (first_day := chapter.version.valid_from or date.min) > (shown.valid_from or date.max)
        ]
        self._steps = [step for step in replay.steps if self._visible_writes(step)]
        self._origin = next((edit for step in replay.steps for edit in step.edits), None)
        self._merged_into = replay.merged_into
        self._reasons = Reasons(entry, replay, self._fields)

    @cached_property
    def margin(self) -> list[MarginLine]:
        return [self._margin_line(cell.key, cell.label, cell.text, cell) for cell in self._cells.values()]

    @cached_property
    def unprinted(self) -> list[MarginLine]:
        """The history notes for the fields that the sheet does not print, if they were ever filled in or
        have a reply.
        """
        texts = self._state.texts if self._state else {}
        return [
            self._margin_line(self._key(field), field.label, texts.get(field.name, ""), None)
            for field in self._fields
            if field.cell not in self._cells and self._has_history(field.name)
        ]

    @property
    def changed_unprinted(self) -> int:
        return sum(bool(self.cell_panel(line).lines) for line in self.unprinted)

    def line_of(self, key: str) -> MarginLine | None:
        return next((line for line in [*self.margin, *self.unprinted] if line.key == key), None)

    def latest_line(self) -> MarginLine | None:
        """Return the history note of the most recently changed cell, or None if there are no notes.

        Content is preferred to the dates that filings set, printed cells to unprinted fields, and a person's change to
        the system's. If one operation changed several cells, or no cell was ever changed, the first on the sheet is
        returned.
        """
        return max([*self.margin, *self.unprinted], key=self._recency, default=None)

    def cell_panel(self, line: MarginLine) -> Panel:
        edits = self._visible(self._edits_in(line.key))
        with_labels = len(self._fields_in(line.key)) > 1
        lines = self._change_lines(edits, with_labels=with_labels)
        for later, its_edits in self._later_edits(line.key).items():
            lines += [replace(change, later=later) for change in self._change_lines(its_edits, with_labels=with_labels)]
            edits += its_edits
        changes = [change for change in reversed(lines) if not change.credit.is_original]
        original = [change for change in reversed(lines) if change.credit.is_original]
        has_only_days = changes and all(edit.is_first_day or edit.is_original for edit in edits)
        title = f"版の初日（「{line.label}」欄）" if has_only_days else f"「{line.label}」の変更"
        remark = "" if changes and line.remark == _BLANK else line.remark
        return Panel(title, changes, original, remark, self._replies_in(line.key))

    def changed_panels(self) -> list[Panel]:
        """Return the history details of the form's cells, then its unprinted fields, that have a change or a reply."""
        panels = [self.cell_panel(line) for line in [*self.margin, *self.unprinted]]
        return [panel for panel in panels if panel.lines or panel.replies]

    def step_of(self, key: str) -> HistoryStep | None:
        """Return the visible step that wrote the history row with this key, or None if there is none."""
        return next((step for step in self._steps if any(write.key == key for write in step.writes)), None)

    def keys_of(self, step: HistoryStep) -> set[str]:
        return {self._key(edit.field) for edit in self._visible(step.edits)}

    def step_panel(self, step: HistoryStep) -> Panel:
        lines = self._change_lines(self._edits_of(step), with_labels=True)
        details = [FieldChange(change.label, change.before, change.after) for change in self._details(step)]
        if lines:
            lines[-1].changes.extend(details)
        else:
            request = request_behind(step.first, self._requests)
            approval = request.approval if request else None
            author = self._author(step)
            lines = [ChangeLine(self._credit(step), step.reason, approval, author, details, is_of_fields=False)]
        return Panel(f"「{self._credit(step).step}」の内容", lines, [], self._state_of(step))

    @cached_property
    def steps(self) -> list[StepLine]:
        """The lines of the register entry's change history that the reader may see, newest first."""
        return [
            StepLine(step.first.key, self._credit(step), self._labels(step), step.reason, self._state_of(step))
            for step in reversed(self._steps)
        ]

    @property
    def step_groups(self) -> list[StepGroup]:
        groups: list[StepGroup] = []
        for line in self.steps:
            if groups and groups[-1].is_folded and not line.fields:
                groups[-1].lines.append(line)
            else:
                groups.append(StepGroup([line]))
        return groups

    def _key(self, field: TracedField) -> str:
        return field.cell if field.cell in self._cells else field.name

    def _fields_in(self, key: str) -> list[TracedField]:
        return [field for field in self._fields if self._key(field) == key]

    def _edits_in(self, key: str, later: LaterVersion | None = None) -> list[Edit]:
        state = self._versions[later.chapter.version.pk] if later else self._state
        by_field = state.edits if state else {}
        edits = [edit for field in self._fields_in(key) for edit in by_field.get(field.name, [])]
        return sorted(edits, key=lambda edit: (not edit.is_original, edit.position))

    def _later_edits(self, key: str) -> dict[LaterVersion, list[Edit]]:
        """Return a dict from each later version to the edits that it adds to the cell `key`.

        A correction that was applied to several versions is listed once.
        """
        known = {(edit.step, edit.field, edit.after) for edit in self._edits_in(key)}
        found = {}
        for later in self.later_versions:
            edits = self._visible(self._edits_in(key, later))
            found[later] = [edit for edit in edits if (edit.step, edit.field, edit.after) not in known]
            known.update((edit.step, edit.field, edit.after) for edit in edits)
        return found

    def _replies_in(self, key: str) -> list[ReplyLine]:
        lines = []
        for comment, answer in self._reasons.replies_on(key, self._fields_in(key)):
            if comment.version is not None and comment.version in self.chapters:
                name = self._chapter(comment.version).name
                reply = answer.row.serializable_value("reply")
                lines.append(ReplyLine(name, comment.text, comment.written, reply, answer))
        return lines[::-1]

    def _has_history(self, key: str) -> bool:
        return bool(self._edits_in(key) or any(self._later_edits(key).values()) or self._replies_in(key))

    def _recency(self, line: MarginLine) -> tuple[int, ...]:
        edits = self._visible(self._edits_in(line.key))
        for later, its_edits in self._later_edits(line.key).items():
            if later.is_planned:
                edits += its_edits
        return max((self._rank(line, edit) for edit in edits if not edit.is_original), default=())

    def _rank(self, line: MarginLine, edit: Edit) -> tuple[int, ...]:
        is_content = line.key not in _STAMPED_CELLS and not edit.is_first_day
        is_by_person = self._credit(edit.step).person.pk is not None
        return is_content, line.cell is not None, is_by_person, edit.position

    def _edits_of(self, step: HistoryStep) -> list[Edit]:
        return sorted(self._visible(step.edits), key=lambda edit: self._fields.index(edit.field))

    def _visible(self, edits: Sequence[Edit]) -> list[Edit]:
        return [edit for edit in edits if self._is_visible(edit)]

    def _is_visible(self, edit: Edit) -> bool:
        return edit.version in self.chapters and (edit.step.phase is None or edit.step.version in self.chapters)

    def _visible_writes(self, step: HistoryStep) -> list[Write]:
        if step.phase and step.version not in self.chapters:
            return []
        return [write for write in step.writes if version_key(write) in (None, *self.chapters)]

    def _margin_line(self, key: str, label: str, text: str, cell: Cell | None) -> MarginLine:
        line = MarginLine(key, label, text, cell, None, has_reply=bool(self._replies_in(key)))
        if not self._fields_in(key):
            return replace(line, remark=_DERIVED)
        edits = self._edits_in(key)
        if not edits:
            return replace(line, remark=_BLANK if self._state else "記録なし")
        if not self._is_visible(edits[-1]):
            return replace(line, remark=_HIDDEN)
        return replace(line, credit=self._credit_of(edits[-1]))

    def _chapter(self, pk: int) -> VersionSummary:
        """Return the summary of the register entry's version `pk`, which gives its number and status.

        A submitted version that never took effect, because a merged copy replaced it, gets that copy's summary.
        """
        own = self.chapters[pk]
        return own if own.period else self.chapters.get(self._merged_into(pk), own)

    def _credit(self, step: HistoryStep) -> Credit:
        name = self._chapter(step.version).short_name if step.phase and step.version else ""
        if order := self._orders.get(step.first):
            return Credit(f"{step.label(name)}（予約）", order.when, order.person)
        hides_filing = any(write.hides_filing for write in step.writes)
        return Credit(step.label(name), step.writes[-1].when, step.first.person, hides_filing=hides_filing)

    def _credit_of(self, edit: Edit) -> Credit:
        credit = replace(self._credit(edit.step), is_original=edit.is_original)
        return credit if edit.step.first in self._orders else replace(credit, when=edit.when)

    def _change_lines(self, edits: Sequence[Edit], *, with_labels: bool) -> list[ChangeLine]:
        lines: dict[object, ChangeLine] = {}
        for edit in edits:
            reason = self._reasons.of(edit)
            new = ChangeLine(self._credit_of(edit), reason, edit.approval, self._author(edit.step))
            new = replace(new, reason_label=self._reasons.label_of(edit), proposal=self._other_proposal(edit))
            if (accepted := edit.acceptance) and not edit.approval:
                new = replace(new, acceptance=Credit(short_label(accepted), accepted.when, accepted.person))
            elif edit.step.first in self._orders:
                new = replace(new, acceptance=Credit("実施", edit.when, edit.step.first.person))
            line = lines.setdefault((edit.step, edit.is_original, reason, edit.approval, new.acceptance), new)
            label = self._label(edit) if with_labels or edit.is_first_day else ""
            change = FieldChange(label, "" if edit.follows_base else edit.before, edit.after)
            if change not in line.changes:  # a correction writes the same change to several versions
                line.changes.append(change)
        return list(lines.values())

    def _label(self, edit: Edit) -> str:
        if not edit.is_first_day:
            return edit.field.label
        first_day = f"{self._chapter(edit.version).short_name}の初日"
        return f"変更する日（{first_day}）" if edit.step.phase else first_day

    def _other_proposal(self, edit: Edit) -> PageLink | None:
        if edit.step.phase is None or edit.is_original or edit.version == self.shown.pk:
            return None
        return next(self.entry.proposal(version) for version in self.entry.versions if version.pk == edit.version)

    def _author(self, step: HistoryStep) -> Write | None:
        request = request_behind(step.first, self._requests)
        versions = [version for version in self.entry.versions if step.version in (None, version.pk)]
        return request.author if request and any(map(self.entry.may_read_filing, versions)) else None

    def _details(self, step: HistoryStep) -> list[Change]:
        if step.phase:
            return []
        traced = {field.name.removeprefix("internal_") for field in self._fields}
        names = {pk: chapter.short_name for pk, chapter in self.chapters.items()}
        return details_of(self._visible_writes(step), self._names, traced, names)

    def _labels(self, step: HistoryStep) -> list[str]:
        edits = self._edits_of(step)
        if self._origin in edits and not self._is_continued(step):
            return ["すべての欄"]
        if edits:
            return list(dict.fromkeys(self._label(edit) for edit in edits))
        if any(write.status != write.former_status for write in step.writes):
            return []
        return list(dict.fromkeys(change.label for change in self._details(step)))

    def _is_continued(self, first: HistoryStep) -> bool:
        """Return whether some of the register entry's initial text was entered in a history step other than `first`."""
        return any(edit.is_original for step in self._steps if step is not first for edit in step.edits)

    def _state_of(self, step: HistoryStep) -> str:
        chapters = [self._chapter(edit.version) for edit in self._visible(step.edits)]
        if not chapters:
            return ""
        if not any(chapter.period for chapter in chapters):
            return chapters[0].fate or chapters[0].state
        if self._happened_after_shown(step) and all(self._precedes_shown(chapter) for chapter in chapters):
            return "対象：" + "、".join(dict.fromkeys(chapter.short_name for chapter in chapters))
        return ""

    def _happened_after_shown(self, step: HistoryStep) -> bool:
        """Return whether a history step happened after the displayed version was created, and is not a draft edit.

        In the history list, such a step would appear to concern the displayed version.
        """
        return self._state is not None and step.phase is None and step.first.when > self._state.created.when

    def _precedes_shown(self, chapter: VersionSummary) -> bool:
        return (chapter.version.valid_from or date.max) < (self.shown.valid_from or date.min)
