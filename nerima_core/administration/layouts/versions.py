"""Which version stands for a layout on a day, and which layouts the office is shown."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import groupby
from operator import attrgetter

from django.db.models import QuerySet

from nerima_core.common import municipality
from nerima_core.organization import features
from nerima_core.printing.catalog import all_sheets
from nerima_core.printing.layout_validation import faults_of_parts
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import OWN_LETTER, seeds_of


def in_use_or_next(versions: Sequence[SheetLayout], day: date) -> SheetLayout:
    """Of one layout's versions in their order: that of `day`, else the next, else the last."""
    return next((one for one in versions if day < (one.valid_to or date.max)), versions[-1])


def listed(day: date, stored: QuerySet[SheetLayout] | None = None) -> list[SheetLayout]:
    """One version of each layout, without the pattern of the own letters and other municipalities' papers."""
    if stored is None:
        stored = SheetLayout.objects.all()
    by_code = groupby(stored.exclude(code=OWN_LETTER), key=attrgetter("code"))
    ours = municipality.current().name
    layouts = [in_use_or_next(list(versions), day) for _, versions in by_code]
    return [one for one in layouts if (not ours or _ward_of(one) in {None, ours}) and is_on(one.code)]


def is_on(code: str) -> bool:
    """Whether the module of this layout's sheet is."""
    return features.is_on(code, *(one.code for one in all_sheets() if one.family and code.startswith(one.family)))


def own_letter_pattern(day: date) -> SheetLayout:
    """What a new letter of the office begins as; the seed, where the layouts are not stored yet."""
    versions = list(SheetLayout.objects.filter(code=OWN_LETTER))
    return in_use_or_next(versions, day) if versions else SheetLayout(**seeds_of(OWN_LETTER)[0])


def wrong_versions(versions: Iterable[SheetLayout]) -> list[SheetLayout]:
    """Those with a part that cannot be filled."""
    return [one for one in versions if faults_of_parts(one.as_mapping())]


def _ward_of(layout: SheetLayout) -> str | None:
    return layout.wording.get("ward") if isinstance(layout.wording, dict) else None
