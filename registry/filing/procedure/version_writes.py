"""The steps of a registration. Each register's service locks the version, asks the permission table, and calls one."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.dispatch import Signal
from django.utils import timezone

from nerima_core.history.models import TrackedModel
from nerima_core.history.versions import too_early
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import PaperApproval, require_approval, works_alone
from registry.filing.states import UNNAMED, ActivityStatus

# Both registers store the same states.
Status = ActivityStatus
ASKS_FOR_END = "廃止の申請は編集できません。内容を変える場合は、取り下げてから改めて申請してください。"

row_rewriting = Signal()  # row, write; sent before a correction or a transfer saves other words onto a row


def validate_and_save[Row: TrackedModel](row: Row, write: WriteContext, **values: Any) -> Row:
    """Set `values`, validate and save."""
    return row.store_as(write.actor, action=write.action, reason=write.reason, **values)


def rewrite[Row: TrackedModel](row: Row, write: WriteContext) -> Row:
    """Save a row whose words were changed in memory, though others may have read or published the stored ones."""
    row.full_clean()
    row_rewriting.send(type(row), row=row, write=write)
    return row.save_as(write.actor, action=write.action, reason=write.reason)


def empty_fields(version: Any, names: Iterable[str]) -> list[str]:
    """Those of `names` that hold nothing, blanks alone, or the stand-in for a name."""
    values = {name: getattr(version, name) for name in names}
    return [name for name, value in values.items() if value is None or str(value).strip() in ("", UNNAMED)]


def ending_of(version: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """The columns that say how it ends, and the same of a version without an end. A file has its own 廃止."""
    blank = {"valid_to": None} | (
        {"abolished_on": None, "abolition_reason": ""} if hasattr(version, "activity") else {}
    )
    return {name: getattr(version, name) for name in blank}, blank


def give_way(version: Any, heir: Any, write: WriteContext, status: Status = Status.WITHDRAWN) -> None:
    """`version` never was in force. The version before it lasts as long; any other `heir` takes its whole place."""
    place, blank = ending_of(version)
    if heir != version.replaces:
        place |= {"status": Status.REGISTERED, "valid_from": version.valid_from, "replaces": version.replaces}
    followers = list(version.replaced_by.exclude(status=Status.WITHDRAWN).exclude(pk=heir.pk))
    validate_and_save(version, write, status=status, valid_from=None, **blank)
    validate_and_save(heir, write, **place)
    for follower in followers:
        validate_and_save(follower, write, replaces=heir)


def ask_for_end(draft: Any, on: date | None, write: WriteContext, *, since: date | None) -> None:
    """With a day, the unsaved `draft` asks for the 廃止 of what holds `since`. Raises ValidationError."""
    if on is None:
        return
    if fault := too_early(on, since, today=timezone.localdate()):
        raise ValidationError({"on": f"「{draft.replaces.name}」：{fault}"})
    draft.ends_on, draft.end_reason = on, write.reason.strip()


def close_request[Row: TrackedModel](request: Row, write: WriteContext, on_paper: PaperApproval | None) -> Row:
    """A request for 廃止 is granted: it makes way for the abolition. Raises PaperApprovalMissing."""
    return validate_and_save(request, with_paper_approval(request, write, on_paper), status=Status.WITHDRAWN)


def with_paper_approval(version: TrackedModel, write: WriteContext, on_paper: PaperApproval | None) -> WriteContext:
    """Nobody checks what the only officer has submitted, so they name its 決裁 on paper."""
    if isinstance(actor := write.actor, User) and works_alone(actor):
        submitters = version.history.filter(action__startswith="submit_").values_list("history_user_id", flat=True)
        if submitters.first() == actor.pk:
            approval = require_approval(on_paper, write.action, version)
            return replace(write, reason=f"{write.reason} {approval}".strip())
    return write


def is_second_click(draft: Any, version: Any, *, actor: Actor, action: str, reason: str) -> bool:
    """Whether `draft` is the change of `version` that the same user began for the same reason."""
    started = draft.history.filter(action=action, history_user_id=actor.pk, history_change_reason=reason.strip())
    return bool(draft.status == Status.DRAFT and draft.replaces_id == version.pk and started.exists())
