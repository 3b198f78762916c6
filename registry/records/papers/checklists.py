"""Finds checklist items that a stored checklist has answered but that only an older default layout contains."""

from collections.abc import Collection, Mapping
from typing import Any

from nerima_core.common.municipality import localize
from nerima_core.printing.seeds import seeds_of

Item = Mapping[str, str]


def former_items(layout: Mapping[str, Any], answered: Collection[str]) -> list[Item]:
    """Return the `answered` checklist items that the current layout lacks but an older default layout has.

    Each has its older text, prefixed with the layout's `former_mark`, such as （旧項目）. Returns `[]` if the layout
    has no such mark.
    """
    wording = layout["wording"]
    if "former_mark" not in wording:
        return []
    lost = set(answered) - {item["key"] for item in wording["items"]}
    earlier = (seed["wording"] for seed in seeds_of(layout["code"]) if "former_mark" not in seed["wording"])
    texts = {item["key"]: item["text"] for one in earlier for item in one["items"] if item["key"] in lost}
    return [{"key": key, "text": wording["former_mark"] + localize(text)} for key, text in texts.items()]
