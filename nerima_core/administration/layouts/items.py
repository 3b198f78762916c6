"""Adding and removing a layout's items: the sections (記) of a letter and the questions of a checklist."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import count
from typing import Any

from nerima_core.printing import layout_parts
from nerima_core.printing.catalog import Layout, for_layout
from nerima_core.printing.seeds import OWN_LETTER

_ADDED = "added"


@dataclass(frozen=True)
class EditableItems:
    """An editable list of items in a layout's wording.

    `name` is the list's key in the wording. `fields` maps each key of a new item to its label.
    """

    name: str
    fields: Mapping[str, str]

    def of(self, layout: Layout) -> list[dict[str, Any]]:
        """Return the items that `layout` has in this list."""
        return list(layout["wording"][self.name])

    def removable(self, layout: Layout) -> list[str]:
        """Return the keys of the layout's items that the office may remove.

        Any question of a checklist may be removed. In a built-in letter only the sections that the office added may,
        and in a custom letter all but the contact details.
        """
        if self.name == "items":
            return layout_parts.keys_of(self.of(layout))
        is_own = layout["code"].startswith(OWN_LETTER)
        return [
            item["key"]
            for item in self.of(layout)
            if item["key"].startswith(_ADDED) or (is_own and item["key"] != "contact")
        ]

    def changed(self, layout: Layout, removed: Collection[str], added: Sequence[Mapping[str, str]]) -> Layout:
        """Return `layout` without the items whose keys are in `removed`, and with the `added` items.

        New items go before the unnumbered sections that end a letter, such as the appeal instructions (教示) and the
        contact details (問合せ).
        """
        kept = [item for item in self.of(layout) if item["key"] not in removed]
        place = len(kept)
        while place and not kept[place - 1].get("number", True):
            place -= 1
        # Answers are stored by key, so a new question must never reuse the key of a removed one.
        keys = (f"{_ADDED}{layout['lock']}_{number}" for number in count(1))
        kept[place:place] = [{"key": next(keys), **item} for item in added]
        return layout_parts.with_texts(layout, {("wording", self.name): kept})


_BY_SHEET = {
    "letter": EditableItems("sections", {"heading": "見出し", "text": "文"}),
    "checklist": EditableItems("items", {"text": "文"}),
}


def items_of(layout: Layout) -> EditableItems | None:
    """Return the definition of the layout's editable item list, or None if its items are fixed."""
    items = _BY_SHEET.get(for_layout(layout["code"]).code)
    listed = items and layout_parts.at(layout, ("wording", items.name))
    if (
        not isinstance(listed, list)
        or (listed and not layout_parts.keys_of(listed))
        or layout["code"] == "letter-texts"
    ):
        return None
    return items
