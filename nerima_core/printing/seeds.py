"""様式の初期値: the default layouts, as data under fixtures/layouts/."""

import json
from datetime import date
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from django.conf import settings

OWN_LETTER = "letter-own"  # the pattern; the office's own letters are letter-own-1, letter-own-2, …


def read_seeds() -> list[dict[str, Any]]:
    """Every seed layout, dates as date or None; keys are the fields of SheetLayout."""
    files = sorted((Path(settings.BASE_DIR) / "fixtures" / "layouts").glob("*.json"))
    seeds = [seed for file in files for seed in json.loads(file.read_text())]
    for seed in seeds:
        seed["seed_digest"] = sha256(json.dumps(seed, sort_keys=True).encode()).hexdigest()
        for name in ("valid_from", "valid_to"):
            seed[name] = date.fromisoformat(seed[name]) if seed[name] else None
    return seeds


def is_own_letter(code: str) -> bool:
    """Whether the office has added this layout."""
    return code.startswith(f"{OWN_LETTER}-")


def seeds_of(code: str) -> list[dict[str, Any]]:
    """The seeds of one layout, the latest first. They are shared: read only."""
    return _by_code().get(OWN_LETTER if is_own_letter(code) else code, [])


@cache
def _by_code() -> dict[str, list[dict[str, Any]]]:
    found: dict[str, list[dict[str, Any]]] = {}
    for seed in sorted(read_seeds(), key=lambda seed: seed["valid_from"] or date.min, reverse=True):
        found.setdefault(seed["code"], []).append(seed)
    return found
