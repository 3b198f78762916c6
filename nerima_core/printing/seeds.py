"""Reads the default layouts (様式の初期値), called seeds, from fixtures/layouts/."""

import json
from datetime import date
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from django.conf import settings

OWN_LETTER = "letter-own"  # the template for the office's custom letters: letter-own-1, letter-own-2, …


def read_seeds() -> list[dict[str, Any]]:
    """Return all default layouts as dicts of SheetLayout fields. `valid_from` and `valid_to` are dates or None."""
    files = sorted((Path(settings.BASE_DIR) / "fixtures" / "layouts").glob("*.json"))
    seeds = [seed for file in files for seed in json.loads(file.read_text())]
    for seed in seeds:
        seed["seed_digest"] = sha256(json.dumps(seed, sort_keys=True).encode()).hexdigest()
        for name in ("valid_from", "valid_to"):
            seed[name] = date.fromisoformat(seed[name]) if seed[name] else None
    return seeds


def is_own_letter(code: str) -> bool:
    """Return whether `code` identifies a custom letter layout that the office added."""
    return code.startswith(f"{OWN_LETTER}-")


def seeds_of(code: str) -> list[dict[str, Any]]:
    """Return the default versions of one layout, newest first. They are cached and must not be modified."""
    return _by_code().get(OWN_LETTER if is_own_letter(code) else code, [])


@cache
def _by_code() -> dict[str, list[dict[str, Any]]]:
    found: dict[str, list[dict[str, Any]]] = {}
    for seed in sorted(read_seeds(), key=lambda seed: seed["valid_from"] or date.min, reverse=True):
        found.setdefault(seed["code"], []).append(seed)
    return found
