"""様式の版の初期値: the layouts that the ward's sources show, as data under fixtures/layouts/."""

import json
from collections.abc import Iterable
from datetime import date
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import transaction

from common import municipality
from common.municipality import Municipality
from history.writing import Actor
from printing.models import SheetLayout
from printing.rewording import PLACEHOLDER, TEXTS, reworded, worded

SEED = "seed_sheet_layout"
ACTIONS = {SEED: "様式の版の初期登録"}
_REWORDED = "自治体の名称などに合わせた文言の変更"


def read_seeds() -> list[dict[str, Any]]:
    """Every seed layout, dates as date or None; keys are the fields of SheetLayout."""
    files = sorted((Path(settings.BASE_DIR) / "fixtures" / "layouts").glob("*.json"))
    seeds = [seed for file in files for seed in json.loads(file.read_text())]
    for seed in seeds:
        for name in ("valid_from", "valid_to"):
            seed[name] = date.fromisoformat(seed[name]) if seed[name] else None
    return seeds


def seed_layouts(actor: Actor, ours: Municipality | None = None) -> list[SheetLayout]:
    """様式の版の初期登録: write the seeds that are not there yet, one history row each; answers those written.

    In the words of `ours`, else of the municipality of this database.
    """
    there = set(SheetLayout.objects.values_list("code", "valid_from"))
    written = []
    for seed in worded(read_seeds(), ours or municipality.current()):
        if (seed["code"], seed["valid_from"]) in there:
            continue
        layout = SheetLayout(**seed)
        layout.full_clean()
        written.append(layout.save_as(actor, action=SEED))
    return written


@transaction.atomic
def reword_layouts(
    actor: Actor, ours: Municipality, earlier: Iterable[Municipality] = (), *, since: date | None = None
) -> list[SheetLayout]:
    """Put what is still as it was seeded, for 練馬区 or one of `earlier`, into the words of `ours`.

    With `since`, the days before it keep their wording. Answers the layouts that say something new.
    """
    stored = list(SheetLayout.objects.exclude(valid_to__lte=since) if since else SheetLayout.objects.all())
    if not stored:
        return []
    seeds = read_seeds()
    now, before = worded(seeds, ours), [seeds, *(worded(seeds, one) for one in (PLACEHOLDER, *earlier))]
    written = []
    for layout in stored:
        if (at := _seed_of(layout, seeds)) is None:
            continue
        old = {name: getattr(layout, name) for name in TEXTS}
        new = reworded(old, [one[at] for one in before], now[at])
        if new != old:
            written.append(_rewrite(layout, new, since, actor))
    return written


def _seed_of(layout: SheetLayout, seeds: list[dict[str, Any]]) -> int | None:
    """The place of the seed that was in use when `layout` began."""
    begun = [
        (seed["valid_from"] or date.min, at)
        for at, seed in enumerate(seeds)
        if seed["code"] == layout.code and (seed["valid_from"] or date.min) <= (layout.valid_from or date.min)
    ]
    return max(begun)[1] if begun else None


def _rewrite(layout: SheetLayout, texts: dict[str, Any], since: date | None, actor: Actor) -> SheetLayout:
    if since and (layout.valid_from or date.min) < since:
        successor = SheetLayout(
            code=layout.code, draft_mark=layout.draft_mark, valid_from=since, valid_to=layout.valid_to
        )
        layout.valid_to = since
        layout.save_as(actor, action=SEED, reason=_REWORDED)
        layout = successor
    for name, value in texts.items():
        setattr(layout, name, value)
    layout.full_clean()
    return layout.save_as(actor, action=SEED, reason=_REWORDED)
