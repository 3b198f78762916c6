"""Addresses each text of a layout by a path, such as ("wording", "sections", "reason", "heading").

A list item is named by its `key` or `code`, so that its path stays the same when it is moved.
"""

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from functools import cache
from typing import Any

from nerima_core.printing.catalog import Layout
from nerima_core.printing.seeds import seeds_of

Path = tuple[str, ...]
PRINTED = ("form_label", "title", "draft_mark", "wording")
PLACE = re.compile(r"\{(\w+)\}")
_IDENTIFIER = re.compile(r"[a-z][a-z0-9_-]*")
# Keys whose values are settings and not display text, even if they are empty or in Japanese.
_SETTINGS = {"key", "code", "style", "arrangement", "numbering", "part", "fill", "place", "ward"}


def children(node: Any) -> dict[str, Any] | None:
    """Return the children of a mapping or list as a dict by key (or by index), or None for any other value."""
    if isinstance(node, Mapping):
        return dict(node)
    if not isinstance(node, list):
        return None
    return dict(zip(keys_of(node) or map(str, range(len(node))), node, strict=True))


def keys_of(items: list[Any]) -> list[str]:
    """Return the `key` or `code` of each list item, or [] unless every item has a distinct one."""
    keys = [str(item.get("key") or item.get("code") or "") if isinstance(item, Mapping) else "" for item in items]
    return keys if all(keys) and len(set(keys)) == len(keys) else []


def at(node: Any, path: Path) -> Any:
    """Return the value at `path` in a nested layout structure, or None if there is none."""
    for name in path:
        node = (children(node) or {}).get(name)
    return node


def texts_of(layout: Layout) -> dict[Path, str]:
    """Return the layout's display texts by path, in the default layout's order.

    PostgreSQL does not preserve the order of JSON keys.
    """
    defaults = default_leaves(layout["code"])
    found = {
        path: value
        for path, value in leaves(layout)
        if isinstance(value, str) and _is_text(path, defaults.get(path, [value])[0])
    }
    places = {path: place for place, path in enumerate(defaults)}
    return dict(sorted(found.items(), key=lambda item: places.get(item[0], len(places))))


def with_texts(layout: Layout, texts: Mapping[Path, Any]) -> dict[str, Any]:
    """Return a deep copy of `layout` with the values at the given paths replaced."""
    changed = deepcopy(dict(layout))
    for path, text in texts.items():
        parent = at(changed, path[:-1])
        parent[list(children(parent) or ()).index(path[-1]) if isinstance(parent, list) else path[-1]] = text
    return changed


def leaves(layout: Layout) -> Iterator[tuple[Path, Any]]:
    """Yield (path, value) for every scalar value in the printed fields of a layout."""
    return _leaves({name: layout[name] for name in PRINTED}, ())


@cache
def default_leaves(code: str) -> dict[Path, list[Any]]:
    """Return a dict from each path to the values that the layout's default versions have there, newest first."""
    found: dict[Path, list[Any]] = {}
    for seed in seeds_of(code):
        for path, value in leaves(seed):
            found.setdefault(path, []).append(value)
    return found


def _leaves(node: Any, path: Path) -> Iterator[tuple[Path, Any]]:
    inner = children(node)
    if inner is None:
        yield path, node
        return
    for name, child in inner.items():
        yield from _leaves(child, (*path, name))


def _is_text(path: Path, default: Any) -> bool:
    if len(path) > 3 and path[-1] in {"heading", "text"}:
        return True
    is_named_freely = len(path) == 3  # as in labels.place
    return not (_IDENTIFIER.fullmatch(str(default)) or (path[-1] in _SETTINGS and not is_named_freely))
