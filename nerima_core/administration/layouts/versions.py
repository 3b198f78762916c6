"""Selects the version of a layout that applies on a day, and the layouts that are listed for the office."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import groupby
from operator import attrgetter

from django.db.models import QuerySet

from nerima_core.common import municipality
from nerima_core.organization import features
from nerima_core.printing.catalog import all_sheets
from nerima_core.printing.layout_validation import part_errors
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import OWN_LETTER, seeds_of


def in_use_or_next(versions: Sequence[SheetLayout], day: date) -> SheetLayout:
    """Return the layout version in force on `day`, else the next one to begin, else the last one.

    `versions` must belong to one layout and be in chronological order.
    """
    return next((one for one in versions if day < (one.valid_to or date.max)), versions[-1])


def listed(day: date, stored: QuerySet[SheetLayout] | None = None) -> list[SheetLayout]:
    """Return the layouts to list for the office, each in the version that represents it on `day`.

    Left out are the template for custom letters, other municipalities' layouts and those of disabled features.
    """
    if stored is None:
        stored = SheetLayout.objects.all()
    by_code = groupby(stored.exclude(code=OWN_LETTER), key=attrgetter("code"))
    ours = municipality.current().name
    layouts = [in_use_or_next(list(versions), day) for _, versions in by_code]
    return [one for one in layouts if (not ours or _ward_of(one) in {None, ours}) and is_on(one.code)]


def is_on(code: str) -> bool:
    """Return whether the feature that owns the layout with this code is switched on."""
    return features.is_on(code, *(one.code for one in all_sheets() if one.family and code.startswith(one.family)))


def own_letter_pattern(day: date) -> SheetLayout:
    """Return the layout that serves as the template for a new custom letter (独自の通知書).

    If none is stored yet, return an unsaved one built from the seed data.
    """
    versions = list(SheetLayout.objects.filter(code=OWN_LETTER))
    return in_use_or_next(versions, day) if versions else SheetLayout(**seeds_of(OWN_LETTER)[0])


def invalid_versions(versions: Iterable[SheetLayout]) -> list[SheetLayout]:
    """Return the layout versions that contain an invalid text, such as one with a placeholder that cannot be filled."""
    return [one for one in versions if part_errors(one.as_mapping())]


def _ward_of(layout: SheetLayout) -> str | None:
    return layout.wording.get("ward") if isinstance(layout.wording, dict) else None
