"""Defines the columns of the audit trail's exports and of an evidence file's CSV. New columns go last."""

from collections.abc import Sequence

from nerima_core.common.list_exports import Column
from nerima_core.common.templatetags.ui import moment_text
from oversight.audits.models import IndexedChange
from oversight.audits.trail import draft_reasons, ownership, registers
from oversight.audits.trail.readable_column import readable_column
from oversight.audits.trail.searching import change_lines


def list_columns(rows: Sequence[IndexedChange]) -> list[Column]:
    """Return the columns for an export of these search results."""
    return [*_first_columns(rows), readable_column(rows), *_last_columns(rows)]


def evidence_columns(rows: Sequence[IndexedChange]) -> list[Column]:
    """Return the columns for an evidence file with these changes."""
    return [*_first_columns(rows), *_last_columns(rows)]


def _first_columns(rows: Sequence[IndexedChange]) -> list[Column]:
    reasons = draft_reasons.reasons_by_sequence(rows)
    return [
        Column("番号", lambda row: str(row.sequence)),
        Column("日時", lambda row: moment_text(row.written_at)),
        Column("操作者", lambda row: row.actor_name),
        Column("所属", lambda row: row.actor_department),
        Column("操作", lambda row: row.action_label),
        Column("台帳", lambda row: registers.released_names().get(row.register) or row.register_name),
        Column("対象", lambda row: row.subject),
        Column("変更の内容", change_lines),
        Column("理由・取込みのファイル", lambda row: reasons.get(row.sequence, row.reason)),
    ]


def _last_columns(rows: Sequence[IndexedChange]) -> list[Column]:
    numbers = ownership.activity_numbers(rows)
    return [
        Column("業務登録番号", lambda row: numbers.get((row.register, row.record), "")),
        Column("代理", lambda row: row.deputy_note or ""),
    ]
