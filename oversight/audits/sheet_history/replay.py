"""Replays an entry's history rows to find, for each field of each version, the edits that produced its text.

A version inherits the edits of the version that it copies. So a copied cell does not count as a change, and nothing
written on a withdrawn draft reaches another version.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Model
from django.utils import timezone

from nerima_core.history.changes import ValueFormatter
from oversight.audits.sheet_history.action_kinds import ActionKind
from oversight.audits.sheet_history.approvals import (
    Approval,
    ApprovedRequest,
    approval_in,
    grants_abolition,
    request_behind,
)
from oversight.audits.sheet_history.fields import Snapshot, TracedField
from oversight.audits.sheet_history.steps import Edit, HistoryStep, Phase
from oversight.audits.sheet_history.writes import Write, operations
from registry.file_register.models import PublicEntry

_DRAFT = "draft"


@dataclass
class VersionState:
    """One version of a register entry, as reconstructed so far while its history rows are read in order."""

    created: Write
    last: Write
    base: VersionState | None = None  # the version that this one was drafted from
    texts: dict[str, str] = field(default_factory=dict)
    edits: dict[str, list[Edit]] = field(default_factory=dict)  # by field, oldest first
    reason: str = ""  # the reason for filing the version
    returned: Write | None = None
    was_handed_on: bool = False
    approval: Approval | None = None  # of the filing as it was last submitted

    @property
    def pk(self) -> int:
        return int(self.last.row.pk)

    @property
    def is_draft(self) -> bool:
        return self.last.status == _DRAFT

    def note_first_day(self, edit: Edit) -> None:
        """Set `edit.is_first_day` if the edited field holds the date on which this version replaces the previous one.

        Such a version stores that date in the field where the previous version has the start of the period.
        """
        holds_first_day = edit.field.holds_first_day
        if self.base and holds_first_day and holds_first_day(self.last.row):
            edit.is_first_day = True
            is_unfiled = self.is_draft or self.created in edit.step.writes
            edit.follows_base = is_unfiled and edit.before == self.base.texts.get(edit.field.name)

    def note_decision(self, write: Write) -> None:
        """Attach the approval or acceptance in the history row `write` to the last edit of each field in this version.

        Earlier edits do not get it, because the approver saw only the latest text.
        """
        self.approval = None if self.is_draft else approval_in(write) or self.approval
        standing = [edits[-1] for edits in self.edits.values() if edits and edits[-1].version == self.pk]
        for edit in standing:
            edit.approval = approval_in(write) or edit.approval
            if write.kind is ActionKind.ACCEPTANCE:
                edit.acceptance = write


class Replay:
    """Reads a register entry's history rows in order, to find which user operation wrote each field's text.

    `steps` has those operations, oldest first, and `versions` is keyed by primary key. Runs no queries.
    """

    def __init__(
        self,
        writes: Sequence[Write],
        fields: Sequence[TracedField],
        names: ValueFormatter,
        requests: Sequence[ApprovedRequest],
    ) -> None:
        self.steps: list[HistoryStep] = []
        self.versions: dict[int, VersionState] = {}
        self._fields = fields
        self._names = names
        self._requests = requests
        self._rows: dict[Model, Model] = {}
        self._position = 0
        for operation in operations(writes):
            self._position += 1
            self._take(operation)

    def merged_into(self, pk: int) -> int:
        """Return the id of the copy that replaced version `pk` when another change was merged into it, or else `pk`."""
        for version in reversed(self.versions.values()):
            if version.created.action == "carry_change" and _base_key(version.created) == pk:
                return self.merged_into(version.pk)
        return pk

    def _take(self, operation: list[Write]) -> None:
        for write in operation:
            self._rows[write.row] = write.row
            if write.is_of_version:
                self._track_status(write)
        written = self._versions_in(operation)
        rebased = [version.pk for version in written if self._rebase(version)]
        step = self._step_for(operation, written)
        # An activity's number and the day of its first registration show on every version.
        reaches_all = any(version_key(write) is None or "registered_on" in write.changed_columns for write in operation)
        for version in sorted(self.versions.values() if reaches_all else written, key=_first_day):
            self._compare(version, step, is_rebased=version.pk in rebased)
        if request := request_behind(step.first, self._requests):
            for edit in step.edits:
                edit.approval = request.approval
        for version in self.versions.values():
            if grants_abolition(version.last, step.first):
                for edit in step.edits:
                    edit.approval = version.approval

    def _track_status(self, write: Write) -> None:
        version = self.versions.setdefault(write.row.pk, VersionState(write, write, reason=write.reason))
        version.last = write
        if version.is_draft and write.kind is ActionKind.DRAFTING and write.reason:
            version.reason = write.reason
        if write.status == write.former_status:
            return
        if write.kind is ActionKind.RETURN:
            version.returned = write
        elif write.status not in (_DRAFT, "withdrawn"):
            version.was_handed_on = True
            version.returned = None
        if write.former_status in (_DRAFT, "awaiting_head", "submitted"):
            version.note_decision(write)

    def _versions_in(self, operation: Sequence[Write]) -> list[VersionState]:
        keys = {version_key(write) for write in operation}
        return [version for pk, version in self.versions.items() if pk in keys]

    def _rebase(self, version: VersionState) -> bool:
        """Update `version.base` to the version that it supersedes or replaces, and return whether the base changed."""
        key = _base_key(version.last)
        base = self.versions.get(key) if key else None
        if base is None or base is version.base:
            return False
        version.base = base
        return True

    def _step_for(self, operation: list[Write], written: Sequence[VersionState]) -> HistoryStep:
        reason = next((write.reason for write in operation if write.reason), "")
        step = HistoryStep(operation, None, None, reason)
        if written:
            version = next((state for state in written if _changes_status(state, operation)), written[-1])
            step.version = version.pk
            step.phase = self._phase(version, operation[0])
            step.returned = version.returned
        if self.steps and _is_further_save(self.steps[-1], step):
            self.steps[-1].writes += operation
        else:
            self.steps.append(step)
        return self.steps[-1]

    def _phase(self, version: VersionState, write: Write) -> Phase | None:
        if not (version.is_draft and write.kind is ActionKind.DRAFTING) or version.last.is_of_end:
            return None
        if version.returned:
            return Phase.RETURNED
        if version.base:
            return Phase.CHANGE
        if version.was_handed_on or write.person.pk != version.created.person.pk:
            return Phase.DRAFT
        texts = self._texts(version)
        overwritten = [edits[-1] for name, edits in version.edits.items() if edits and edits[-1].after != texts[name]]
        return Phase.CREATION if all(edit.is_original for edit in overwritten) else Phase.DRAFT

    def _texts(self, version: VersionState) -> dict[str, str]:
        snapshot = Snapshot(version.last.row, list(self._rows.values()), self._names)
        return {traced.name: traced.read(snapshot) for traced in self._fields}

    def _compare(self, version: VersionState, step: HistoryStep, *, is_rebased: bool) -> None:
        texts = self._texts(version)
        is_new = not version.texts
        if is_new and version.base:
            self._copy(version.base, version, texts)
        for traced in self._fields:
            text = texts[traced.name]
            if text == version.texts.get(traced.name, ""):
                continue
            taken = self._inherited_edits(version, traced.name, text, step.first.kind, is_rebased=is_rebased)
            if not (is_rebased and not is_new and taken is not None):
                is_original = step.phase is Phase.CREATION or (is_new and version.base is None)
                self._note(version, traced, text, step, is_original=is_original)
            if taken is not None:
                version.edits[traced.name] = taken
        version.texts = texts

    def _copy(self, base: VersionState, version: VersionState, texts: dict[str, str]) -> None:
        for traced in self._fields:
            if texts[traced.name] or not (traced.starts_blank or version.last.is_of_end):
                version.texts[traced.name] = base.texts.get(traced.name, "")
                version.edits[traced.name] = base.edits.get(traced.name, [])

    def _inherited_edits(
        self, version: VersionState, name: str, text: str, kind: ActionKind, *, is_rebased: bool
    ) -> list[Edit] | None:
        """Return the earlier edits that produced a field's `text`, if the current operation only restores or copies it.

        Returns None if the operation itself writes the text.
        """
        own = version.edits.get(name, [])
        if kind is ActionKind.UNDO:
            for position in reversed(range(len(own))):
                if own[position].before == text:
                    return own[:position]
        base = version.base
        follows_base = is_rebased or version.is_draft or kind is ActionKind.CARRY
        if base and follows_base and base.texts.get(name) == text:
            return base.edits.get(name, [])
        if kind is ActionKind.CARRY:
            for other in sorted(self.versions.values(), key=_first_day, reverse=True):
                if _first_day(other) < _first_day(version) and other.texts.get(name) == text:
                    return other.edits.get(name, [])
        return None

    def _note(
        self, version: VersionState, traced: TracedField, text: str, step: HistoryStep, *, is_original: bool
    ) -> None:
        """Record that the step changed the version's field to `text`.

        Several saves of a field in one step become one edit, or none if the original text is restored.
        """
        before = version.texts.get(traced.name, "")
        edits = [edit for edit in version.edits.get(traced.name, []) if (edit.step, edit.version) != (step, version.pk)]
        earlier = next((edit for edit in step.edits if edit.field is traced and edit.version == version.pk), None)
        if earlier:
            step.edits.remove(earlier)
            before = earlier.before
        if before != text:
            edit = Edit(step, version.pk, traced, before, text, step.writes[-1].when, self._position, is_original)
            edit.saves = [*earlier.saves, step.writes[-1]] if earlier else [step.writes[-1]]
            version.note_first_day(edit)
            step.edits.append(edit)
            edits.append(edit)
        version.edits[traced.name] = edits


def version_key(write: Write) -> int | None:
    """Return the id of the version that the written row is or belongs to, or None if it belongs to the whole entry."""
    if write.is_of_version:
        return int(write.row.pk)
    if isinstance(write.row, PublicEntry):  # its foreign key may point to a published copy
        return None
    return getattr(write.row, "version_id", None)


def _base_key(write: Write) -> int | None:
    return getattr(write.row, "supersedes_id", None) or getattr(write.row, "replaces_id", None)


def _changes_status(version: VersionState, operation: Sequence[Write]) -> bool:
    own = [write for write in operation if write.row == version.last.row]
    return any(write.status != write.former_status and write.status != "withdrawn" for write in own)


def _first_day(version: VersionState) -> date:
    return version.last.row.serializable_value("valid_from") or date.max


def _is_further_save(last: HistoryStep, step: HistoryStep) -> bool:
    if last.phase is None or last.first.person != step.first.person:
        return False
    if step.version is None:
        return bool(step.first.request_id) and step.first.is_in_same_request(last.writes[-1])
    is_same_day = timezone.localdate(last.first.when) == timezone.localdate(step.first.when)
    return is_same_day and step.phase is last.phase and step.version == last.version
