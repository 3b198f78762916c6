"""Reads from the audit trail why a row under review was filed, who submitted it, and who approved it."""

from collections.abc import Collection, Sequence

from nerima_core.common.templatetags.ui import moment_text
from nerima_core.history import actions
from nerima_core.history.deputies import with_deputy_note
from nerima_core.history.models import TrackedModel

Line = tuple[str, str]
SIGNATURES = ("提出者", "課長の承認")
LAST_RETURN = "前回の差戻し"
_ENTRY_FIELDS = ("action", "actor_name", "actor_role", "history_date", "history_change_reason")


def _entered_reason(action: str, reason: str) -> str:
    return actions.entered_reason(action, actions.label(action), reason)


def change_reasons(versions: Sequence[TrackedModel]) -> list[Line]:
    """Return a (label, reason) line for each distinct reason that was entered when these change (変更) drafts were
    begun.

    Takes one query per table.
    """
    reasons: list[str] = []
    for model in dict.fromkeys(type(one) for one in versions):
        begun = model.history.filter(id__in=[one.pk for one in versions if type(one) is model], history_type="+")
        changes = begun.filter(replaces__isnull=False, ends_on=None).order_by("history_id")
        reasons += (_entered_reason(*one) for one in changes.values_list("action", "history_change_reason"))
    return [("変更の理由", one) for one in dict.fromkeys(reasons) if one]


def states_at_last_return[Row: TrackedModel](rows: Sequence[Row], returns: Collection[str]) -> dict[Row, Row]:
    """Return a dict from each row to its state when it was last sent back (差戻し) by one of the actions `returns`.

    Rows that were never sent back are omitted. Takes one query per table.
    """
    found: dict[Row, Row] = {}
    for model in dict.fromkeys(type(row) for row in rows):
        by_key = {row.pk: row for row in rows if type(row) is model}
        trail = model.history.filter(id__in=by_key, action__in=returns).order_by("history_id")
        last = {write.id: write for write in trail}
        found |= {by_key[pk]: write.instance for pk, write in last.items()}
    return found


def approval_lines(
    row: TrackedModel, *, hands_on: Collection[str], approves: str, returns: Collection[str] = ()
) -> list[Line]:
    """Return (label, text) lines that say who last submitted the row and who approved it; `[]` for a draft.

    `hands_on`, `approves` and `returns` are the action codes for submitting, approving and sending back. A return voids
    earlier submissions and approvals, and without a submission both lines are left out. The last return is appended
    with its reason, so that the reviewer can check the changes against it. Takes one query.
    """
    if (status := row.serializable_value("status")) == "draft":
        return []
    writes = row.history.filter(action__in=[*hands_on, approves, *returns]).order_by("-history_id")
    lines: list[Line] = []
    approval = "承認待ち" if status == "awaiting_head" else "なし（このシステムでは承認を経ていません）"
    for action, name, role, when, reason in writes.values_list(*_ENTRY_FIELDS):
        # the reason records any approval (決裁) on paper
        text = f"{with_deputy_note(name, role)}（{moment_text(when)}）\n{_entered_reason(action, reason)}".strip()
        if action in returns:
            return [*lines, (LAST_RETURN, text)]
        if action == approves:
            approval = text
        elif not lines:
            lines = list(zip(SIGNATURES, (text, approval), strict=True))
    return lines
