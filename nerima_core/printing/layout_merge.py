"""Merges a new default layout with the edits that the office made to the version that it replaces."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from nerima_core.printing.layout_parts import PRINTED, Path, children, keys_of


@dataclass(frozen=True)
class _State:
    start: date
    nodes: Mapping[Path, Any]
    edited: frozenset[Path]


def edited_paths(trail: Iterable[Any], system_action: str) -> dict[int, frozenset[Path]]:
    """Return, by version id, the paths in a print layout's data that users changed, added or removed.

    A new version inherits the edited paths that the version before it has at that time. `trail` is the history rows of
    one layout, oldest first.
    """
    states: dict[int, _State] = {}
    for entry in trail:
        start = entry.valid_from or date.min
        earlier = (state for state in states.values() if state.start <= start)
        before = states.get(entry.id) or max(earlier, key=lambda state: state.start, default=None)
        old, edited = (before.nodes, before.edited) if before else ({}, frozenset[Path]())
        new = dict(_nodes({name: getattr(entry, name) for name in PRINTED}, ()))
        if entry.action != system_action:
            edited |= {path for path in {*old, *new} if old.get(path, ...) != new.get(path, ...)}
        states[entry.id] = _State(start, new, edited)
    return {key: state.edited for key, state in states.items()}


def merged(stored: Any, default: Any, edited: Collection[Path], path: Path = ()) -> Any:
    """Return `default` with the values of `stored` kept at the `edited` paths."""
    if not _is_touched(path, edited):
        return default
    old = _named_children(stored)
    new = _named_children(default)
    if old is None or new is None or type(stored) is not type(default):
        return stored
    kept = {
        name: merged(old[name], new[name], edited, (*path, name)) if name in old else new[name]
        for name in new
        if name in old or (*path, name) not in edited
    }
    kept |= {name: old[name] for name in old if name not in new and _is_touched((*path, name), edited)}
    if isinstance(default, Mapping):
        return kept
    first, second = (old, new) if path in edited else (new, old)
    return [kept[name] for name in _interleaved(first, second) if name in kept]


def _named_children(node: Any) -> dict[str, Any] | None:
    """Return a node's children by name, or None for a scalar or a list whose items have no keys.

    Such a list is merged as one value, because its items cannot be matched to the default's by position.
    """
    return None if isinstance(node, list) and not keys_of(node) else children(node)


def _nodes(node: Any, path: Path) -> Iterator[tuple[Path, Any]]:
    """Yield (path, value) for `node` and all its descendants. The value of a keyed list is the order of its keys."""
    inner = _named_children(node)
    if inner is None:
        yield path, node
        return
    yield path, tuple(inner) if isinstance(node, list) else ()
    for name, child in inner.items():
        yield from _nodes(child, (*path, name))


def _is_touched(path: Path, edited: Collection[Path]) -> bool:
    return any(one[: len(path)] == path for one in edited)


def _interleaved(first: Iterable[str], second: Iterable[str]) -> list[str]:
    """Return the names in `first`, with each extra name from `second` inserted after its predecessor there."""
    names, place = list(first), 0
    for name in second:
        if name not in names:
            names.insert(place, name)
        place = names.index(name) + 1
    return names
