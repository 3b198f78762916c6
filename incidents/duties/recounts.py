"""Works out how many persons joined an incident's count, which is more than its growth if others were removed."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import accumulate

from incidents.models import Counted, Quantity
from incidents.models.quantities import person_rows, split_breakdown, total_persons


def parts_of(affected: Sequence[Quantity]) -> list[list[str | int]]:
    """Return the name and size of each group that the affected persons consist of.

    A breakdown is used only if it adds up to the total. The result is a list, because PostgreSQL reorders JSON keys.
    """
    wholes = person_rows(affected)
    breakdown = [row for row in split_breakdown(affected)[1] if row.counts_persons]
    is_complete = sum(row.value or 0 for row in breakdown) == sum(row.value or 0 for row in wholes)
    rows = breakdown if is_complete else wholes
    sizes: dict[str, int] = {}
    for row in rows:
        sizes[row.of_what] = sizes.get(row.of_what, 0) + (row.value or 0)
    return [[name, size] for name, size in sizes.items() if size]


def totals_over_time(quantities: Iterable[Quantity]) -> list[int]:
    """Return each exact or approximate number of persons that the incident has had, from its rows and removed rows."""
    edits: list[list[Quantity]] = []
    for row in sorted((row for row in quantities if row.counted == Counted.AFFECTED), key=lambda row: row.pk):
        if not edits or row.position == 0:  # an edit replaces all rows, and numbers them from zero
            edits.append([])
        names = ("value", "unit", "of_what", "is_gross", "is_breakdown", "certainty")
        edits[-1].append(Quantity(**{name: getattr(row, name) for name in names}))
    totals = map(total_persons, edits)
    return [total.value for total in totals if total and total.value and not total.is_upper_bound]


def lowest_between(totals: Sequence[int], before: int, after: int) -> int:
    """Return the lowest of `totals` on the latest way from the count `before` to the count `after`."""
    backwards = list(reversed(totals))
    if after in backwards and before in (earlier := backwards[backwards.index(after) :]):
        return min(earlier[: earlier.index(before) + 1])
    return min(before, after)


def newcomers(before: Mapping[str, int], after: Mapping[str, int]) -> int | None:
    """Return how many persons are in the groups `after` but were not in the groups `before`, or None if unknown.

    Both map a group's name to its size. A group that changed only its name is recognized by its size.
    """
    growth = sum(after.values()) - sum(before.values())
    if len(before) == len(after) == 1:
        return max(growth, 0)
    gone = [size for name, size in before.items() if name not in after]
    new = [size for name, size in after.items() if name not in before]
    for size in list(gone):
        if size in new:
            gone.remove(size)
            new.remove(size)
    if gone and new and sum(gone) not in {*accumulate(new), *accumulate(reversed(new))}:
        return None  # a group was either replaced, or renamed and recounted
    joined = sum(max(after[name] - before[name], 0) for name in after.keys() & before.keys())
    joined += sum(new) - sum(gone) if new else 0
    # With the same total, the same persons may just have been divided differently.
    return None if joined and not growth else joined
