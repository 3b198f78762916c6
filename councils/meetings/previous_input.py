"""What was typed for a step that has been undone. Its form offers that again."""

from typing import Any

from django.db.models import Subquery

from nerima_core.history.models import TrackedModel


def typed_before(row: TrackedModel, undo: str, *names: str) -> dict[str, Any]:
    """Return the values that the row had before the action `undo` last wrote it; none if that never happened."""
    history = row.history.order_by("-history_id")  # type: ignore[attr-defined]
    undone = history.filter(action=undo).values("history_id")[:1]
    return history.filter(history_id__lt=Subquery(undone)).values(*names).first() or {}
