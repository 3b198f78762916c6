"""A record's history through all its versions: what brought each, and one entry for each step."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property
from itertools import count, groupby

from django.db.models import Model

from common.templatetags.ui import moment_text
from common.wareki import format_date
from history import call_offs, changes
from history.changes import Change, Entry
from history.versions import VersionModel

_DRAFT = "draft"
_CARRY = "carry_change"
_SUPERSEDED = "効力発生前に変更"
_VOID = "効力なし"
# Writes outside a request have no id to tie them together; a command's all have the same.
_ONE_STEP = timedelta(minutes=1)
# What the procedure writes on every version, and so says nothing of how two of them differ.
_PROCEDURAL = {
    "replaces", "valid_from", "valid_to", "status", "proposal", "position", "registered_on", "reported_on", "moved",
    "return_reason", "end_reason", "abolished_on", "abolition_reason", "is_migrated", "is_superseded", "answers",
    "filed_with", "ends_on", "starts_on", "supersedes", "last_inspected_on", "is_called_off", "source_note",
    "has_my_number",
}  # fmt: skip


@dataclass(frozen=True)
class Chapter:
    """One version: `procedure` is its first write and the steps since it was last handed on, oldest first."""

    name: str
    version: VersionModel
    reason: str
    procedure: list[Entry]
    changes: list[Change]  # against the version that it was filed upon; of a merged copy, the one before it

    @property
    def state(self) -> str:
        """A granted request for 廃止 and a superseded version are stored as withdrawn: they are never in force."""
        last = self.procedure[-1]
        if last.action in call_offs.ACTIONS and last.after.status == "withdrawn":
            return _VOID
        return "登録済" if last.action.startswith(("register_", _CARRY)) else str(last.after.get_status_display())

    @property
    def period(self) -> str:
        """In words; empty unless it is in force on some day."""
        first, last = self.version.valid_from, self.version.last_day
        if first is None or first == self.version.valid_to:
            return ""
        return f"{format_date(first)}から" + (f"{format_date(last)}まで" if last else "")


class Story:
    """Of the `versions` that the reader may see and of `parts`, the record's other rows; one query for each table."""

    def __init__(self, versions: Iterable[VersionModel], parts: Iterable[Model] = ()) -> None:
        self.versions = sorted(versions, key=lambda one: (one.valid_from or date.max, one.pk))
        self.rows = [*parts, *self.versions]
        self.writes = changes.entries(self.rows)

    @property
    def current(self) -> VersionModel:
        """The last version that took effect, else the newest."""
        return ([one for one in self.versions if one.valid_from] or self.versions)[-1]

    def writes_of(self, row: Model) -> list[Entry]:
        """Newest first."""
        return [write for write in self.writes if write.row == row]

    @cached_property
    def chapters(self) -> list[Chapter]:
        """Newest first. Only versions that are in force on some day are numbered, so all readers count alike."""
        numbers = count(1)
        superseded = {getattr(version, "supersedes_id", None) for version in self.versions}
        found = []
        for version in self.versions:
            if not (writes := self.writes_of(version)[::-1]):
                continue  # put in around the application, which the verification reports
            replaced = version.serializable_value("replaces")
            unnumbered = "終了・廃止" if getattr(version, "ends_on", None) else "変更案" if replaced else "新規"
            reason = getattr(version, "end_reason", "") or self._filing(writes[0]).typed_reason
            changed = self._filed_changes(version, writes)
            name = (
                f"第{next(numbers)}版" if version.valid_from and version.valid_from != version.valid_to else unnumbered
            )
            if getattr(version, "is_superseded", False) or (version.pk in superseded and not version.valid_from):
                name += f"（{_SUPERSEDED}）"
            if call_off := call_offs.call_off_in([write.after for write in writes]):
                name += "（重複のため取消し）" if call_off.is_duplicate else "（取りやめ）"
            found.append(Chapter(name, version, reason, _procedure(writes), changed))
        return found[::-1]

    def _filing(self, first: Entry) -> Entry:
        """Return the first write of the version that somebody filed: nobody files a merged copy."""
        if first.action != _CARRY:
            return first
        original = getattr(first.after, "supersedes_id", None) or first.after.replaces_id
        writes = [write for write in self.writes if write.row in self.versions and write.row.pk == original]
        return self._filing(writes[-1]) if writes else first

    def _in_force_before(self, version: VersionModel) -> int | None:
        """Return the key of the version that ends where this one begins."""
        for earlier in self.versions:
            if version.valid_from and earlier.valid_from != earlier.valid_to == version.valid_from:
                return int(earlier.pk)
        return None

    def _filed_changes(self, version: VersionModel, writes: Sequence[Entry]) -> list[Change]:
        """An earlier change may have been put before it since, whose differences are not this filing's."""
        state = writes[-1].after
        acceptances = [write.after for write in writes if _is_acceptance(write)]
        accepted = acceptances[-1] if acceptances and state.status != _DRAFT else state
        base = getattr(accepted, "supersedes_id", None) or accepted.replaces_id
        if writes[0].action == _CARRY:
            base = self._in_force_before(version) or base
            accepted = state
        base_states = [
            write.after for write in self.writes if type(write.row) is type(version) and write.row.pk == base
        ]
        if accepted.replaces_id != state.replaces_id and accepted.action != _CARRY:
            # Later writes have reached only one of the two, so both are read as they were at the acceptance.
            base_states = [earlier for earlier in base_states if earlier.history_id < accepted.history_id]
            state = accepted
        return changes.of_row(version, base_states[0], state, _PROCEDURAL) if base_states else []

    @cached_property
    def steps(self) -> list[Entry]:
        """Newest first; a person's run of edits of a draft is one."""
        return [self._step(writes) for writes in self._writes_by_step()]

    @cached_property
    def outcomes(self) -> list[Entry]:
        """The steps that concerned a version in force, or a withdrawn one."""
        return [self._step(writes) for writes in self._writes_by_step() if any(map(self._is_outcome, writes))]

    def _is_outcome(self, write: Entry) -> bool:
        sides = (write.before, write.after) if write.row in self.versions else ()
        return any(side and (side.valid_from or side.status == "withdrawn") for side in sides)

    def _writes_by_step(self) -> list[list[Entry]]:
        names: dict[Model, str] = {chapter.version: chapter.name for chapter in self.chapters}
        steps: list[list[Entry]] = []
        for write in reversed(self.writes):
            if not (steps and _is_same_step(steps[-1], write)):
                steps.append([])
            steps[-1].append(replace(write, subject=names.get(write.row, write.subject), changes=_changes(write)))
        # Each new object() differs from the one before, so only edits run together.
        runs = groupby(steps, key=lambda step: (_actor(step[0]), self._edited_drafts(step) or object()))
        return [[write for step in run for write in step] for _, run in runs][::-1]

    def _edited_drafts(self, writes: Sequence[Entry]) -> set[Model]:
        """Empty if the writes did anything else to a version."""
        own = [write for write in writes if write.row in self.versions]
        are_edits = all(one.before and one.before.status == one.after.status == _DRAFT for one in own)
        return {one.row for one in own} if are_edits and not any(one.typed_reason for one in writes) else set()

    def _step(self, writes: Sequence[Entry]) -> Entry:
        rows = list(dict.fromkeys(write.row for write in writes))
        step = changes.joined([_net([write for write in writes if write.row == row]) for row in rows])
        saves = [write for write in writes if write.row in self.versions]
        if len(saves) > 1 and self._edited_drafts(writes):
            note = f"{moment_text(saves[0].when)}から{len(saves)}回の保存"
            return replace(step, when=writes[-1].when, action_label="下書きの編集", reason="", note=note)
        touched = [chapter for chapter in self.chapters if chapter.version in rows]
        if len(touched) > 1 and touched[0].reason not in ("", step.reason):  # a version ends because of the next
            return replace(step, note=f"{touched[0].name}の理由：{touched[0].reason}")
        return step


def _is_acceptance(write: Entry) -> bool:
    """A superseded version that returns was stored as withdrawn, and is not accepted again."""
    was_undecided = write.before is None or not (write.before.valid_from or write.before.status == "withdrawn")
    return was_undecided and write.after.valid_from is not None


def _procedure(writes: Sequence[Entry]) -> list[Entry]:
    steps: list[Entry] = []
    for write in writes[1:]:
        if write.before.status == _DRAFT != write.after.status:
            steps = []  # a return has made the earlier approvals void
        if write.before.status != write.after.status or write.action.startswith("approve_"):
            steps.append(write)
    return [*writes[:1], *(next(same) for _, same in groupby(steps, key=lambda step: step.action))]


def _changes(write: Entry) -> list[Change]:
    """None where a request for 廃止 is granted, which only stores it as withdrawn. So is a superseded version."""
    was_registered = getattr(write.before, "status", "") == "registered"
    if was_registered and write.action.startswith(("register_", _CARRY)) and write.after.status == "withdrawn":
        return _with_status(write, _SUPERSEDED)
    if write.action in call_offs.ACTIONS and getattr(write.after, "status", "") == "withdrawn":
        return _with_status(write, _VOID)
    is_granted = write.action.startswith("register_") and getattr(write.after, "ends_on", None)
    return [] if is_granted and write.after.status == "withdrawn" else write.changes


def _with_status(write: Entry, words: str) -> list[Change]:
    label = str(write.row._meta.get_field("status").verbose_name)
    return [replace(change, after=words) if change.label == label else change for change in write.changes]


def _actor(write: Entry) -> tuple[int | None, str]:
    return write.after.history_user_id, write.actor_name


def _is_same_step(step: Sequence[Entry], write: Entry) -> bool:
    first = step[0]
    if (_actor(first), first.action, first.after.request_id) != (_actor(write), write.action, write.after.request_id):
        return False
    written = {change.label for one in step if one.row == write.row for change in one.changes}
    overwrites = any(change.label in written for change in write.changes)
    is_tied = write.after.request_id or (first.reason == write.reason and not overwrites)
    return bool(is_tied) and abs(write.when - first.when) < _ONE_STEP


def _net(writes: Sequence[Entry]) -> Entry:
    """Writes of one row as one, with each field's first and last value."""
    net: dict[str, Change] = {}
    for change in (change for write in writes for change in write.changes):
        net[change.label] = replace(net.get(change.label, change), after=change.after)
    told = next((write for write in writes if write.typed_reason), writes[0])
    return replace(
        told, changes=[change for change in net.values() if len(writes) == 1 or change.before != change.after]
    )
