"""The Japanese labels of layout parts and placeholders in the layout editor (fixtures/layout-parts.json)."""

import json
import pathlib
from functools import cache
from typing import Any

from django.conf import settings

from nerima_core.common.municipality import localize
from nerima_core.printing.catalog import Layout, Sheet
from nerima_core.printing.layout_parts import PLACE, Path, at, children

_QUOTED = 16  # the most characters of a text that are quoted as its label


def name_of(code: str, title: str) -> str:
    """Return a layout's display name: its title with generic words for the placeholders.

    A qualifier is added where layouts share a title.
    """
    case = _names()["layouts"].get(code)
    return PLACE.sub(lambda place: _names()["in_titles"].get(place[1], "○○"), title) + (f"（{case}）" if case else "")


def group_of(path: Path) -> str:
    """Return the heading under which the layout editor shows the part at `path`."""
    groups = _names()["groups"]
    return str(groups.get(path[1], groups["phrases"]) if len(path) > 2 else groups[""])


def label_of(sheet: Sheet, layout: Layout, path: Path) -> str:
    """Return the editor's label for a layout part, such as 「本文」.

    A part without a name is labelled by quoting its text.
    """
    group, key = path[1] if len(path) > 2 else "", path[-1]
    if group == "blanks":
        return f"「{_box(sheet, layout, key)}」が空欄のとき"
    if group == "options" and len(path) > 3:
        return f"「{_box(sheet, layout, path[2])}」の選択肢{_position(layout, path[:4])}"
    if group == "by_kind" and len(path) > 3:
        return f"{_names()['kinds'].get(path[2], '請求')}のときの{meaning_of(sheet, layout, key)}"
    if group in {"sections", "items"} and len(path) > 3:
        return _of_item(sheet, layout, path)
    if len(path) > 3 and key == "text":
        return f"{group_of(path)}{_position(layout, path[:-1])}"
    if group in {"labels", "columns", "headings", "tables", "answers"} or key.isdecimal():
        return f"{_names()['members'].get(group, '見出し')}「{_quoted(at(layout, path))}」"
    return _name(sheet, key) or f"文「{_quoted(at(layout, path))}」"


def meaning_of(sheet: Sheet, layout: Layout, place: str) -> str:
    """Return the Japanese description of the placeholder `place`, which says what is printed there."""
    declared = sheet.placeholders(layout) if sheet.placeholders else {}
    meaning = declared.get(place) or _names()["places"].get(place) or sheet.part_labels.get(place)
    return localize(str(meaning or _label(layout, place) or place))


def _of_item(sheet: Sheet, layout: Layout, path: Path) -> str:
    heading = at(layout, (*path[:3], "heading"))
    name = f"「{_quoted(heading)}」" if heading else f"項目{_position(layout, path[:3])}"
    part = _names()["of_items"].get(path[3]) or _name(sheet, path[3]) or "文"
    return f"{name}の{part}{_position(layout, path) if len(path) > 4 else ''}"


def _name(sheet: Sheet, key: str) -> str:
    names = _names()["parts"]
    return localize(str(sheet.part_labels.get(key) or names.get(f"{sheet.code}.{key}") or names.get(key, "")))


def _box(sheet: Sheet, layout: Layout, key: str) -> str:
    return _label(layout, key) or _names()["places"].get(key) or _name(sheet, key) or "その他の欄"


def _label(layout: Layout, key: str) -> str:
    label = at(layout, ("wording", "labels", key))
    return _quoted(label) if label else ""


def _position(layout: Layout, path: Path) -> int:
    return list(children(at(layout, path[:-1])) or ()).index(path[-1]) + 1


def _quoted(text: Any) -> str:
    words = "".join(PLACE.sub("○○", str(text)).split()) or "空欄"
    return words if len(words) <= _QUOTED else f"{words[:_QUOTED]}…"


@cache
def _names() -> dict[str, dict[str, str]]:
    names: dict[str, dict[str, str]] = json.loads(
        (pathlib.Path(settings.BASE_DIR) / "fixtures" / "layout-parts.json").read_text()
    )
    return names
