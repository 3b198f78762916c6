"""様式の版の初期値: the layouts that the ward's sources show, as data under fixtures/layouts/."""

import json
from datetime import date
from pathlib import Path
from typing import Any

from django.conf import settings

from history.writing import Actor
from printing.models import SheetLayout

SEED = "seed_sheet_layout"
ACTIONS = {SEED: "様式の版の初期登録"}


def read_seeds() -> list[dict[str, Any]]:
    """Every seed layout, dates as date or None; keys are the fields of SheetLayout."""
    files = sorted((Path(settings.BASE_DIR) / "fixtures" / "layouts").glob("*.json"))
    seeds = [seed for file in files for seed in json.loads(file.read_text())]
    for seed in seeds:
        for name in ("valid_from", "valid_to"):
            seed[name] = date.fromisoformat(seed[name]) if seed[name] else None
    return seeds


def seed_layouts(actor: Actor) -> list[SheetLayout]:
    """様式の版の初期登録: write the seeds that are not there yet, one history row each; answers those written."""
    there = set(SheetLayout.objects.values_list("code", "valid_from"))
    written = []
    for seed in read_seeds():
        if (seed["code"], seed["valid_from"]) in there:
            continue
        layout = SheetLayout(**seed)
        layout.full_clean()
        written.append(layout.save_as(actor, action=SEED))
    return written
