"""Finds why a draft was edited. A save asks for no reason, so its history row stores only the action's name."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime
from itertools import batched
from typing import Any

from nerima_core.history import actions
from oversight.audits.models import IndexedChange
from oversight.audits.sheet_history.action_kinds import KIND_BY_ACTION, ActionKind
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.sheets.kinds import KINDS

_SHEETS = {kind.model._meta.label_lower: kind.model for kind in KINDS.values()}
_VERSIONS = _SHEETS | {model._meta.label_lower: model for model in (ActivityVersion, PersonalFileVersion)}
_COLUMNS = ("id", "history_date", "action", "action_label", "history_change_reason")
_KEYS_AT_ONCE = 500


def reasons_by_sequence(rows: Sequence[IndexedChange]) -> dict[int, str]:
    """Return a dict from sequence number to reason, for the rows that edit a draft without a reason of their own.

    It is the reason for the last return (差戻し) before the edit, or else the reason for the whole version. Each says
    which of the two it is.
    """
    edits: dict[str, list[IndexedChange]] = defaultdict(list)
    for row in rows:
        is_edit = row.register in _VERSIONS and KIND_BY_ACTION.get(row.action) is ActionKind.DRAFTING
        if is_edit and row.reason == row.action_label:
            edits[row.register].append(row)
    found: dict[int, str] = {}
    for register, its_rows in edits.items():
        for batch in batched(its_rows, _KEYS_AT_ONCE):
            reasons = _reasons(register, {row.record for row in batch})
            found |= {row.sequence: text for row in batch if (text := reasons.get((row.record, row.written_at)))}
    return found


def _reasons(register: str, keys: set[int]) -> dict[tuple[int, datetime], str]:
    """Return a dict from (version's key, time of a write) to the reason that explains a draft's edit at that time."""
    model: Any = _VERSIONS[register]
    of_version: dict[int, str] = {}
    if register in _SHEETS:
        of_version |= model._base_manager.filter(pk__in=keys).values_list("pk", "proposal__filing_reason")
    returned: dict[int, str] = {}
    returns_by_write = {}
    writes = model.history.filter(id__in=keys, valid_from=None).order_by("history_id").values_list(*_COLUMNS)
    for key, when, action, label, stored in writes:
        reason = actions.entered_reason(action, label, stored or "")
        kind = KIND_BY_ACTION.get(action)
        if kind is ActionKind.RETURN:
            returned[key] = f"差戻し後の修正（差戻しの理由：{reason}）" if reason else "差戻し後の修正"
        elif kind is ActionKind.DRAFTING and reason:
            of_version[key] = reason
        returns_by_write[key, when] = returned.get(key)
    whole = {key: f"版全体の理由：{reason}" for key, reason in of_version.items() if reason}
    return {(key, when): text or whole.get(key, "") for (key, when), text in returns_by_write.items()}
