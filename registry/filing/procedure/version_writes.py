"""The low-level writes of the filing procedure. A register's service calls them after locking and authorizing."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.dispatch import Signal
from django.utils import timezone

from nerima_core.history.models import TrackedModel
from nerima_core.history.versions import early_end_error
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import PaperApproval, require_approval, works_alone
from registry.filing.states import UNNAMED, FilingStatus

# Both registers store the same states.
Status = FilingStatus
ASKS_FOR_END = "廃止の申請は編集できません。内容を変える場合は、取り下げてから改めて申請してください。"

row_rewriting = Signal()  # sent with `row` and `write` before a correction or a transfer overwrites a row's text


def validate_and_save[Row: TrackedModel](row: Row, write: WriteContext, **values: Any) -> Row:
    """Set `values` on the row, validate it, and save it with the actor, action and reason of `write`."""
    return row.store_as(write.actor, action=write.action, reason=write.reason, **values)


def rewrite[Row: TrackedModel](row: Row, write: WriteContext) -> Row:
    """Validate and save a row whose text was changed in place, though others may have read or published the old text.

    Sends `row_rewriting` before saving.
    """
    row.full_clean()
    row_rewriting.send(type(row), row=row, write=write)
    return row.save_as(write.actor, action=write.action, reason=write.reason)


def empty_fields(version: Any, names: Iterable[str]) -> list[str]:
    """Return the `names` of the version's fields that are None, blank or the placeholder for a missing name."""
    values = {name: getattr(version, name) for name in names}
    return [name for name, value in values.items() if value is None or str(value).strip() in ("", UNNAMED)]


def end_columns(version: Any) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return two dicts of the fields that say when the version ends: their current values, and blank values.

    A file's abolition (廃止) is stored on the file, so its versions have only `valid_to`.
    """
    blank = {"valid_to": None} | (
        {"abolished_on": None, "abolition_reason": ""} if hasattr(version, "activity") else {}
    )
    return {name: getattr(version, name) for name in blank}, blank


def replace_version(version: Any, heir: Any, write: WriteContext, status: Status = Status.WITHDRAWN) -> None:
    """Take an activity's or file's `version` out of force as if it had never applied, and give it `status`.

    The version `heir` covers its period. If that is the previous version, it is extended. Any other `heir` takes over
    the dates and the predecessor.
    """
    place, blank = end_columns(version)
    if heir != version.replaces:
        place |= {"status": Status.REGISTERED, "valid_from": version.valid_from, "replaces": version.replaces}
    followers = list(version.replaced_by.exclude(status=Status.WITHDRAWN).exclude(pk=heir.pk))
    validate_and_save(version, write, status=status, valid_from=None, **blank)
    validate_and_save(heir, write, **place)
    for follower in followers:
        validate_and_save(follower, write, replaces=heir)


def mark_as_abolition_request(draft: Any, on: date | None, write: WriteContext, *, since: date | None) -> None:
    """Make the unsaved `draft` a request for abolition (廃止) on `on`. Does nothing if `on` is None.

    `since` is the start of the version to be ended. Raises ValidationError if `on` is too early.
    """
    if on is None:
        return
    if fault := early_end_error(on, since, today=timezone.localdate()):
        raise ValidationError({"on": f"「{draft.replaces.name}」：{fault}"})
    draft.ends_on, draft.end_reason = on, write.reason.strip()


def close_request[Row: TrackedModel](request: Row, write: WriteContext, on_paper: PaperApproval | None) -> Row:
    """Store a granted request to abolish (廃止) an activity or file as withdrawn, so the abolition can be written.

    Raises PaperApprovalMissing.
    """
    return validate_and_save(request, with_paper_approval(request, write, on_paper), status=Status.WITHDRAWN)


def with_paper_approval(version: TrackedModel, write: WriteContext, on_paper: PaperApproval | None) -> WriteContext:
    """Return `write`, citing the approval on paper (決裁) in its reason if nobody else has checked `version`.

    That is so if the actor is the privacy office's only officer and submitted it too. Raises PaperApprovalMissing if
    the approval is needed and not given.
    """
    if isinstance(actor := write.actor, User) and works_alone(actor):
        submitters = version.history.filter(action__startswith="submit_").values_list("history_user_id", flat=True)
        if submitters.first() == actor.pk:
            approval = require_approval(on_paper, write.action, version)
            return replace(write, reason=f"{write.reason} {approval}".strip())
    return write


def is_second_click(draft: Any, version: Any, *, actor: Actor, action: str, reason: str) -> bool:
    """Return whether the same user already began `draft` from `version` for the same reason, as in a double click."""
    started = draft.history.filter(action=action, history_user_id=actor.pk, history_change_reason=reason.strip())
    return bool(draft.status == Status.DRAFT and draft.replaces_id == version.pk and started.exists())
