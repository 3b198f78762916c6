"""項目の追加と削除: the lists that the office may make longer or shorter, a letter's 記 and a checklist's questions."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import count
from typing import Any

from nerima_core.printing import layout_parts
from nerima_core.printing.catalog import Layout, for_layout
from nerima_core.printing.seeds import OWN_LETTER

_ADDED = "added"


@dataclass(frozen=True)
class Items:
    """The list under the key `name` of a wording; a new item has `fields`, by their labels."""

    name: str
    fields: Mapping[str, str]

    def of(self, layout: Layout) -> list[dict[str, Any]]:
        """As the layout has them."""
        return list(layout["wording"][self.name])

    def removable(self, layout: Layout) -> list[str]:
        """The keys of those that may go: what the law or the program needs in a letter stays."""
        if self.name == "items":
            return layout_parts.keys_of(self.of(layout))
        is_own = layout["code"].startswith(OWN_LETTER)
        return [
            item["key"]
            for item in self.of(layout)
            if item["key"].startswith(_ADDED) or (is_own and item["key"] != "contact")
        ]

    def changed(self, layout: Layout, removed: Collection[str], added: Sequence[Mapping[str, str]]) -> Layout:
        """`layout` without the `removed`; the `added` stand before what closes a letter (教示, 問合せ)."""
        kept = [item for item in self.of(layout) if item["key"] not in removed]
        place = len(kept)
        while place and not kept[place - 1].get("number", True):
            place -= 1
        # Answers are stored by key, so a question that was removed must not hand its key on.
        keys = (f"{_ADDED}{layout['lock']}_{number}" for number in count(1))
        kept[place:place] = [{"key": next(keys), **item} for item in added]
        return layout_parts.with_texts(layout, {("wording", self.name): kept})


_BY_SHEET = {
    "letter": Items("sections", {"heading": "見出し", "text": "文"}),
    "checklist": Items("items", {"text": "文"}),
}


def items_of(layout: Layout) -> Items | None:
    """None for a layout whose items are fixed."""
    items = _BY_SHEET.get(for_layout(layout["code"]).code)
    listed = items and layout_parts.at(layout, ("wording", items.name))
    if (
        not isinstance(listed, list)
        or (listed and not layout_parts.keys_of(listed))
        or layout["code"] == "letter-texts"
    ):
        return None
    return items
