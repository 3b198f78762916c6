"""CP932にない文字: what the words of a case lose in a file for older systems; here nothing of them is lost."""

from typing import Any

from django.http import HttpRequest

from nerima_core.common.tables.characters import lost_in_cp932

_TEXTS = ("title", "summary", "cause", "actor_note", "data_items", "secondary_damage_note")


def characters_panel(request: HttpRequest, incident: Any) -> dict[str, Any]:
    """`lost_characters`: those of the case that a CP932 file shows as 〓."""
    rows = [*incident.shares, *incident.quantities.filter(is_removed=False)]
    return {"lost_characters": lost_in_cp932([*(getattr(incident, name) for name in _TEXTS), *map(str, rows)])}
