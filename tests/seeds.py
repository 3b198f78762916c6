"""様式の版 for tests: as `printing.layouts.seed_layouts` writes them, which looks at each of them first."""

from functools import cache
from pickle import dumps, loads

from nerima_core.history import bulk
from nerima_core.history.write_context import Actor
from nerima_core.printing.layouts import SEED, read_seeds
from nerima_core.printing.models import SheetLayout


def seed_layouts(actor: Actor) -> None:
    """Every layout of the ward, at one go; nothing where there are some."""
    if not SheetLayout.objects.exists():
        bulk.create_all_as([SheetLayout(**seed) for seed in loads(_seeds())], actor, action=SEED)


@cache
def _seeds() -> bytes:
    return dumps(read_seeds())
