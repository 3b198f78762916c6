"""Helpers that lock, load, update and save a document's Dispatch, shared by the workflow's services."""

from typing import Any

from nerima_core.common.request_cache import remember, request_cached
from nerima_core.dispatches import kinds
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


def lock_dispatch(dispatch: Dispatch, actor: Actor, action: str) -> tuple[Dispatch, Any]:
    """Lock and reload the document and its Dispatch, check the permission, and return (dispatch, document).

    The document is locked first, as in its own services. Raises NotPermitted.
    """
    row = kinds.of(dispatch).lock(dispatch.row)
    dispatch = Dispatch.objects.select_for_update().get(pk=dispatch.pk)
    rules.require(actor, action, dispatch)
    return dispatch, row


def dispatch_for_draft(kind: PaperKind, row: Any) -> Dispatch:
    """Return the draft's Dispatch, or a new unsaved one if it has none."""
    return _of_draft(kind.code, kind.key_of(row))


def cache_draft_dispatch(draft: Dispatch) -> Dispatch:
    """Put an already loaded draft Dispatch into the request cache of `dispatch_for_draft`, and return it."""
    remember(_of_draft, draft, draft.kind, draft.row)
    return draft


@request_cached
def _of_draft(code: str, key: int) -> Dispatch:
    found: Dispatch | None = Dispatch.objects.of(code, key).filter(status=Status.DRAFT).select_related("key").first()
    return found or Dispatch(kind=code, row=key)


def copy_description(dispatch: Dispatch, row: Any, options: Options) -> None:
    """Copy the document's current title, organ, date, number, case and key to its Dispatch. Does not save."""
    about = kinds.of(dispatch).describe(row, options)
    dispatch.title = about.title[:300]
    dispatch.organ = about.organ
    dispatch.paper_day = about.day
    dispatch.case = about.case
    dispatch.key = about.key
    dispatch.number, dispatch.private_number = ("", about.number) if about.is_number_private else (about.number, "")


def hold_number(kind: PaperKind, row: Any, actor: Actor, action: str) -> None:
    """Store an edited draft's document number (文書番号) on its Dispatch, so that other drafts see it as used."""
    dispatch = dispatch_for_draft(kind, row)
    if dispatch.pk and dispatch.shown_number != row.number:
        copy_description(dispatch, row, dispatch.options)
        save(dispatch, actor, action)


def save(dispatch: Dispatch, actor: Actor, action: str, reason: str = "") -> Dispatch:
    """Validate the dispatch's fields and save it, with an audit trail entry. Raises ValidationError."""
    dispatch.clean_fields()
    return dispatch.save_as(actor, action=action, reason=reason)
