"""Adapts the wording of the default layouts, which are written for Nerima (練馬区), to another municipality."""

import json
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings

from nerima_core.common.municipality import MODEL_WARD, REVIEW_BOARD, Municipality

PLACEHOLDER = Municipality(name="○○区")  # used until the municipality's name is set
TEXTS = ("form_label", "title", "wording")


def localized_seeds(seeds: Sequence[Mapping[str, Any]], ours: Municipality) -> list[dict[str, Any]]:
    """Return the default print layouts with their texts adapted to the municipality `ours`.

    A layout that is marked as belonging to one municipality (`ward`) is left unchanged, except that Nerima's are
    adapted if `ours` has none of its own.
    """
    has_papers = any(seed["wording"].get("ward") == ours.name for seed in seeds)
    taken = {None} if has_papers else {None, MODEL_WARD}
    return [
        {**seed, **{name: _localized(seed[name], ours) for name in TEXTS if seed["wording"].get("ward") in taken}}
        for seed in seeds
    ]


def _localized(value: Any, ours: Municipality) -> Any:
    if isinstance(value, dict):
        return {key: _localized(item, ours) for key, item in value.items()}
    if isinstance(value, list):
        return [_localized(item, ours) for item in value]
    if not isinstance(value, str):
        return value
    if ours.name not in {"", MODEL_WARD}:
        for own, neutral in _neutral().items():
            value = value.replace(own, neutral)
        value = ours.localize(value)
    return value.replace(REVIEW_BOARD, ours.review_board.removeprefix(ours.name))


@cache
def _neutral() -> dict[str, str]:
    """Return a dict from phrases that apply only to Nerima, such as articles of its ordinance, to
    neutral replacements.
    """
    neutral: dict[str, str] = json.loads((Path(settings.BASE_DIR) / "fixtures" / "neutral-wording.json").read_text())
    return neutral


def replace_unedited_texts(stored: Any, earlier: Sequence[Any], now: Any) -> Any:
    """Return `stored` with each text that still matches one of the `earlier` defaults replaced by the text in `now`.

    Texts that the office has edited are kept.
    """
    if isinstance(stored, dict) and isinstance(now, dict):
        return {
            key: replace_unedited_texts(item, [one[key] for one in earlier], now[key]) if key in now else item
            for key, item in stored.items()
        }
    if isinstance(stored, list) and isinstance(now, list):
        return [_replace_in_list_item(item, place, earlier, now) for place, item in enumerate(stored)]
    return now if stored in earlier else stored


def _replace_in_list_item(item: Any, place: int, earlier: Sequence[Any], now: list[Any]) -> Any:
    """Return one item of a list in a print layout, with texts that still equal an `earlier` default set from `now`.

    The item is matched by its index `place`, or by its "key" if it has one, since it may have been moved.
    """
    if isinstance(item, dict) and "key" in item:
        place = next((at for at, one in enumerate(now) if one.get("key") == item["key"]), len(now))
    return replace_unedited_texts(item, [one[place] for one in earlier], now[place]) if place < len(now) else item
