"""Loads the default layouts (様式の版の初期登録) into a new database and keeps them up to date in an existing one."""

from collections.abc import Collection, Iterable
from datetime import date
from typing import Any

from django.db import transaction
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.common.municipality import Municipality
from nerima_core.history.write_context import Actor
from nerima_core.printing.layout_localization import PLACEHOLDER, TEXTS, localized_seeds, replace_unedited_texts
from nerima_core.printing.layout_merge import edited_paths, merged
from nerima_core.printing.layout_parts import PRINTED, Path
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import read_seeds

__all__ = ["ACTIONS", "SEED", "read_seeds", "reword_layouts", "seed_layouts"]

SEED = "seed_sheet_layout"
ACTIONS = {SEED: "様式の版の初期登録"}
_REWORDED = "自治体の名称などに合わせた文言の変更"
_UPDATED = "初期値の更新"
Seed = dict[str, Any]


@transaction.atomic
def seed_layouts(actor: Actor, ours: Municipality | None = None) -> list[SheetLayout]:
    """Create or update the stored layouts from the defaults, keeping the parts that the office has edited.

    The wording is adapted to `ours`, by default this database's municipality. Return the versions that were created
    from a default or whose wording changed. Issued documents keep their wording (`printing.issued_layouts`).
    """
    stored: dict[str, list[SheetLayout]] = {}
    for layout in SheetLayout.objects.select_for_update():
        stored.setdefault(layout.code, []).append(layout)
    written = []
    for seed in localized_seeds(read_seeds(), ours or municipality.current()):
        versions = stored.setdefault(seed["code"], [])
        overlapping = [one for one in versions if _start(one) < _end(seed) and _start(seed) < _end(one)]
        if behind := [one for one in overlapping if one.seed_digest != seed["seed_digest"]]:
            edited = edited_paths(SheetLayout.history.filter(code=seed["code"]).order_by("history_id"), SEED)
            for layout in behind:
                paths = edited.get(layout.pk, frozenset())
                written += _update_from_seed(_split_to_seed_period(layout, seed, versions, actor), seed, paths, actor)
        if not overlapping:
            written.append(SheetLayout(**seed).save_as(actor, action=SEED))
        elif behind and _start(seed) < (first := min(map(_start, versions))):
            written.append(SheetLayout(**seed | {"valid_to": first}).save_as(actor, action=SEED))
    return written


def _start(one: SheetLayout | Seed) -> date:
    return (one["valid_from"] if isinstance(one, dict) else one.valid_from) or date.min


def _end(one: SheetLayout | Seed) -> date:
    return (one["valid_to"] if isinstance(one, dict) else one.valid_to) or date.max


def _split_to_seed_period(layout: SheetLayout, seed: Seed, versions: list[SheetLayout], actor: Actor) -> SheetLayout:
    """Split a print layout's validity period at the start and end of the default `seed`; return the version inside.

    The split versions are saved, and the new ones are appended to `versions`.
    """
    for day in (_start(seed), _end(seed)):
        if _start(layout) < day < _end(layout):
            rest = layout.continued(day)
            layout.save_as(actor, action=SEED, reason=_UPDATED)
            versions.append(rest.save_as(actor, action=SEED, reason=_UPDATED))
            layout = rest if day == _start(seed) else layout
    return layout


def _update_from_seed(layout: SheetLayout, seed: Seed, edited: Collection[Path], actor: Actor) -> list[SheetLayout]:
    """Update a stored print layout from its shipped default `seed`, keeping the `edited` parts, and save it.

    Return [layout] if it changed, else []. The result is not validated, so that an error in the office's edits cannot
    stop an upgrade. The layout's page reports it.
    """
    old = {name: getattr(layout, name) for name in PRINTED}
    new = merged(old, {name: seed[name] for name in PRINTED}, edited)
    for name, value in new.items():
        setattr(layout, name, value)
    layout.seed_digest = seed["seed_digest"]
    if new != old:
        layout.revised_at = timezone.now()
    layout.save_as(actor, action=SEED, reason=_UPDATED)
    return [layout] if new != old else []


@transaction.atomic
def reword_layouts(
    actor: Actor, ours: Municipality, earlier: Iterable[Municipality] = (), *, since: date | None = None
) -> list[SheetLayout]:
    """Reword the print layouts for the municipality `ours`, wherever a text is still an unedited default.

    The defaults are those for Nerima and for the municipalities in `earlier`. If `since` is given, earlier dates keep
    their wording. Return the layouts that changed.
    """
    stored = list(SheetLayout.objects.exclude(valid_to__lte=since) if since else SheetLayout.objects.all())
    if not stored:
        return []
    seeds = read_seeds()
    now = localized_seeds(seeds, ours)
    before = [seeds, *(localized_seeds(seeds, one) for one in (PLACEHOLDER, *earlier))]
    written = []
    for layout in stored:
        if (at := _seed_index(layout, seeds)) is None:
            continue
        old = {name: getattr(layout, name) for name in TEXTS}
        new = replace_unedited_texts(old, [one[at] for one in before], now[at])
        if new != old:
            written.append(_rewrite(layout, new, since, actor))
    return written


def _seed_index(layout: SheetLayout, seeds: list[dict[str, Any]]) -> int | None:
    """Return the index in `seeds` of the latest default for `layout` that starts by its first day, or None."""
    begun = [
        (seed["valid_from"] or date.min, at)
        for at, seed in enumerate(seeds)
        if seed["code"] == layout.code and (seed["valid_from"] or date.min) <= (layout.valid_from or date.min)
    ]
    return max(begun)[1] if begun else None


def _rewrite(layout: SheetLayout, texts: dict[str, Any], since: date | None, actor: Actor) -> SheetLayout:
    if since and _start(layout) < since:
        successor = layout.continued(since)
        layout.save_as(actor, action=SEED, reason=_REWORDED)
        layout = successor
    for name, value in texts.items():
        setattr(layout, name, value)
    if since:
        layout.revised_at = timezone.now()
    layout.clean_fields()
    return layout.save_as(actor, action=SEED, reason=_REWORDED)
