"""An entry's history as one reader may see it: the margin, the panel and the list of all changes."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import Generic

from audits.sheet_history.approvals import request_behind
from audits.sheet_history.details import LINKS, details_of
from audits.sheet_history.fields import TracedField
from audits.sheet_history.lines import ChangeLine, Credit, FieldChange, MarginLine, Panel, StepGroup, StepLine
from audits.sheet_history.orders import read_orders
from audits.sheet_history.reasons import Reasons
from audits.sheet_history.registers.base import Entry, Version
from audits.sheet_history.replay import Replay, version_key
from audits.sheet_history.steps import Edit, Step
from audits.sheet_history.writes import Write, read_names, read_writes
from history.changes import Change
from history.stories import Chapter, Story
from printing.errors import NoLayout
from registry.coming import timeline_of
from web.sheet_margins import Cell

_DERIVED = "関連する記録から自動表示"
_HIDDEN = "閲覧できない版での記入"


class SheetHistory(Generic[Version]):
    """The whole entry is replayed, since a visible version may copy a hidden one. Nothing of that one is shown."""

    def __init__(self, entry: Entry[Version], shown: Version, today: date) -> None:
        self.entry = entry
        self.shown = shown
        self.writes = read_writes(*entry.histories())
        chapters = Story(entry.versions).chapters_in([write.version_row for write in self.writes if write.version_row])
        self.chapters = {chapter.version.pk: chapter for chapter in chapters}
        try:
            self.sheet = entry.sheet(shown, today)
        except NoLayout:
            self.sheet = None
        self._cells = {cell.key: cell for cell in self.sheet.cells} if self.sheet else {}
        self._fields = entry.fields(shown)
        self._names = read_names(self.writes, without={*LINKS, timeline_of(shown).identity})
        self._requests = entry.requests({write.action for write in self.writes})
        self._orders = read_orders(self.writes, shown)
        replay = Replay(self.writes, self._fields, self._names, self._requests)
        self._state = replay.versions.get(shown.pk)  # None for a row that was put in around the application
        self._steps = [step for step in replay.steps if self._visible_writes(step)]
        self._origin = next((edit for step in replay.steps for edit in step.edits), None)
        self._merged_into = replay.merged_into
        self._reasons = Reasons(entry, replay, self._fields)

    @cached_property
    def margin(self) -> list[MarginLine]:
        return [self._margin_line(cell.key, cell.label, cell.text, cell) for cell in self._cells.values()]

    @cached_property
    def unprinted(self) -> list[MarginLine]:
        """Return the fields without a cell that anybody has ever filled in."""
        texts = self._state.texts if self._state else {}
        return [
            self._margin_line(self._key(field), field.label, texts[field.name], None)
            for field in self._fields
            if field.cell not in self._cells and self._edits_in(self._key(field))
        ]

    @property
    def changed_unprinted(self) -> int:
        return sum(line.is_changed for line in self.unprinted)

    def line_of(self, key: str) -> MarginLine | None:
        return next((line for line in [*self.margin, *self.unprinted] if line.key == key), None)

    def latest_line(self) -> MarginLine | None:
        """Return the cell that was changed last; of one step's, the first on the sheet."""
        lines = self.margin or self.unprinted
        changed = [line for line in lines if line.is_changed]
        if not changed:
            return next(iter(lines), None)
        return max(changed, key=lambda line: self._edits_in(line.key)[-1].position)

    def cell_panel(self, line: MarginLine) -> Panel:
        edits = self._visible(self._edits_in(line.key))
        lines = self._change_lines(edits, with_labels=len(self._fields_in(line.key)) > 1)[::-1]
        changes = [change for change in lines if not change.credit.is_original]
        original = [change for change in lines if change.credit.is_original]
        return Panel(f"「{line.label}」の変更", changes, original, line.remark)

    def step_of(self, key: str) -> Step | None:
        """Return the step that wrote the history row with this key."""
        return next((step for step in self._steps if any(write.key == key for write in step.writes)), None)

    def keys_of(self, step: Step) -> set[str]:
        return {self._key(edit.field) for edit in self._visible(step.edits)}

    def step_panel(self, step: Step) -> Panel:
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
        """Return all steps, newest first."""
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

    def _edits_in(self, key: str) -> list[Edit]:
        by_field = self._state.edits if self._state else {}
        edits = [edit for field in self._fields_in(key) for edit in by_field.get(field.name, [])]
        return sorted(edits, key=lambda edit: (not edit.is_original, edit.position))

    def _edits_of(self, step: Step) -> list[Edit]:
        return sorted(self._visible(step.edits), key=lambda edit: self._fields.index(edit.field))

    def _visible(self, edits: Sequence[Edit]) -> list[Edit]:
        return [edit for edit in edits if self._is_visible(edit)]

    def _is_visible(self, edit: Edit) -> bool:
        return edit.version in self.chapters and (edit.step.phase is None or edit.step.version in self.chapters)

    def _visible_writes(self, step: Step) -> list[Write]:
        if step.phase and step.version not in self.chapters:
            return []
        return [write for write in step.writes if version_key(write) in (None, *self.chapters)]

    def _margin_line(self, key: str, label: str, text: str, cell: Cell | None) -> MarginLine:
        line = MarginLine(key, label, text, cell, None)
        if not self._fields_in(key):
            return replace(line, remark=_DERIVED)
        edits = self._edits_in(key)
        if not edits:
            return replace(line, remark="記入なし" if self._state else "記録なし")
        if not self._is_visible(edits[-1]):
            return replace(line, remark=_HIDDEN)
        return replace(line, credit=self._credit_of(edits[-1]))

    def _chapter(self, pk: int) -> Chapter:
        """A filing lives on in its merged copy, and goes by that one's number."""
        own = self.chapters[pk]
        return own if own.period else self.chapters.get(self._merged_into(pk), own)

    def _credit(self, step: Step) -> Credit:
        name = self._chapter(step.version).short_name if step.phase and step.version else ""
        if order := self._orders.get(step.first):
            return Credit(f"{step.label(name)}（予約）", step.writes[-1].when, order.person)
        return Credit(step.label(name), step.writes[-1].when, step.first.person)

    def _credit_of(self, edit: Edit) -> Credit:
        return replace(self._credit(edit.step), when=edit.when, is_original=edit.is_original)

    def _change_lines(self, edits: Sequence[Edit], *, with_labels: bool) -> list[ChangeLine]:
        lines: dict[object, ChangeLine] = {}
        for edit in edits:
            reason = self._reasons.of(edit)
            new = ChangeLine(self._credit_of(edit), reason, edit.approval, self._author(edit.step))
            line = lines.setdefault((edit.step, edit.is_original, reason, edit.approval), new)
            change = FieldChange(edit.field.label if with_labels else "", edit.before, edit.after)
            if change not in line.changes:  # a correction writes the same into several versions
                line.changes.append(change)
        return list(lines.values())

    def _author(self, step: Step) -> Write | None:
        if step.first in self._orders:
            return self._orders[step.first]
        request = request_behind(step.first, self._requests)
        versions = [version for version in self.entry.versions if step.version in (None, version.pk)]
        return request.author if request and any(map(self.entry.may_read_filing, versions)) else None

    def _details(self, step: Step) -> list[Change]:
        if step.phase:
            return []
        traced = {field.name.removeprefix("internal_") for field in self._fields}
        names = {pk: chapter.short_name for pk, chapter in self.chapters.items()}
        return details_of(self._visible_writes(step), self._names, traced, names)

    def _labels(self, step: Step) -> list[str]:
        edits = self._edits_of(step)
        if self._origin in edits and not self._is_continued(step):
            return ["すべての欄"]
        if edits:
            return list(dict.fromkeys(edit.field.label for edit in edits))
        if any(write.status != write.former_status for write in step.writes):
            return []
        return list(dict.fromkeys(change.label for change in self._details(step)))

    def _is_continued(self, first: Step) -> bool:
        """Return whether the first draft was finished in a later step."""
        return any(edit.is_original for step in self._steps if step is not first for edit in step.edits)

    def _state_of(self, step: Step) -> str:
        chapters = [self._chapter(edit.version) for edit in self._visible(step.edits)]
        if not chapters or any(chapter.period for chapter in chapters):
            return ""
        return chapters[0].fate or chapters[0].state
