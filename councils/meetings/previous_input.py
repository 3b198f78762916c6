"""Retrieves the input of an undone step, so that its form can be prefilled."""

from typing import Any

from django.db.models import Subquery

from nerima_core.history.models import TrackedModel


def values_before_undo(row: TrackedModel, undo: str, *names: str) -> dict[str, Any]:
    """Return the fields `names` as they were before the action `undo` last wrote the row; `{}` if it never did."""
    history = row.history.order_by("-history_id")  # type: ignore[attr-defined]
    undone = history.filter(action=undo).values("history_id")[:1]
    return history.filter(history_id__lt=Subquery(undone)).values(*names).first() or {}
