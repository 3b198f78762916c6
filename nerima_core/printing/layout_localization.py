"""様式の文言を自治体に合わせる: the seeds are 練馬区's; another municipality gets them in its own words."""

import json
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings

from nerima_core.common.municipality import MODEL_WARD, REVIEW_BOARD, Municipality

PLACEHOLDER = Municipality(name="○○区")  # until the municipality has its name
TEXTS = ("form_label", "title", "wording")


def worded(seeds: Sequence[Mapping[str, Any]], ours: Municipality) -> list[dict[str, Any]]:
    """`seeds` for `ours`. Papers that name their `ward` stay that ward's, but for who has none and takes 練馬区's."""
    has_papers = any(seed["wording"].get("ward") == ours.name for seed in seeds)
    taken = {None} if has_papers else {None, MODEL_WARD}
    return [
        {**seed, **{name: _worded(seed[name], ours) for name in TEXTS if seed["wording"].get("ward") in taken}}
        for seed in seeds
    ]


def _worded(value: Any, ours: Municipality) -> Any:
    if isinstance(value, dict):
        return {key: _worded(item, ours) for key, item in value.items()}
    if isinstance(value, list):
        return [_worded(item, ours) for item in value]
    if not isinstance(value, str):
        return value
    if ours.name not in {"", MODEL_WARD}:
        for own, neutral in _neutral().items():
            value = value.replace(own, neutral)
        value = ours.localize(value)
    return value.replace(REVIEW_BOARD, ours.review_board.removeprefix(ours.name))


@cache
def _neutral() -> dict[str, str]:
    """What holds for 練馬区 alone, such as the articles of its ordinance, and what stands in its place."""
    neutral: dict[str, str] = json.loads((Path(settings.BASE_DIR) / "fixtures" / "neutral-wording.json").read_text())
    return neutral


def reworded(stored: Any, earlier: Sequence[Any], now: Any) -> Any:
    """`stored` with each text that is still as one of the `earlier` seeds had it replaced by that of `now`.

    What the office has edited stays.
    """
    if isinstance(stored, dict) and isinstance(now, dict):
        return {
            key: reworded(item, [one[key] for one in earlier], now[key]) if key in now else item
            for key, item in stored.items()
        }
    if isinstance(stored, list) and isinstance(now, list):
        return [_in_list(item, place, earlier, now) for place, item in enumerate(stored)]
    return now if stored in earlier else stored


def _in_list(item: Any, place: int, earlier: Sequence[Any], now: list[Any]) -> Any:
    """A section is found by its key, wherever the office has moved it."""
    if isinstance(item, dict) and "key" in item:
        place = next((at for at, one in enumerate(now) if one.get("key") == item["key"]), len(now))
    return reworded(item, [one[place] for one in earlier], now[place]) if place < len(now) else item
