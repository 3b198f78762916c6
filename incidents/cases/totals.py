"""Finds the total among the figures of an incident, so that it is never added to its own parts."""

import re
from collections.abc import Sequence

from incidents.cases.figure_type import Figure
from incidents.models import Certainty, Quantity
from incidents.models.quantities import PERSONS, in_words, split_breakdown
from nerima_core.common.values import Read, join_unused

# The lookbehind spares ordinary words that end in 計, such as 会計 and 時計.
TOTAL_WORD = r"(?:総?合計|[総累]計|(?<![会設時家統推生集主温小])計|総人?数|全体|全部|(?:合|併|あ)わ?せて)"
_TOTAL = re.compile(rf"[の=→【〔<\[]?(?:{TOTAL_WORD}|全)(?:人数|件数)?[では:=(】〕>\]]*")
_NAMED_TOTAL = re.compile(rf".*(?:{TOTAL_WORD}|小計)[では:=(]*")
_PART_OF_PREVIOUS = "うち"
OVERLAP = "うち重複"
_HINT_OF_TOTAL = re.compile("[総全計合]|対象|該当|被害|以上|トータル")
_OVERLAPPING = re.compile("実人?[数員]|(?:その)?(?:うち.*|内)")


def is_total(figure: Figure) -> bool:
    """Return whether the figure is labelled only as a total, as in 「計55名」."""
    return figure.value is not None and bool(_TOTAL.fullmatch(figure.of_what))


def is_named_total(figure: Figure) -> bool:
    """Return whether the figure's label ends in a word for a total, as in 「児童計30名」 or 「小計30名」."""
    return figure.value is not None and bool(_NAMED_TOTAL.fullmatch(figure.of_what))


def is_sum(whole: Figure, parts: Sequence[Figure]) -> bool:
    """Return whether two or more `parts` add up to exactly `whole`."""
    return len(parts) > 1 and whole.value == sum(part.value or 0 for part in parts)


def is_subgroup(figure: Figure) -> bool:
    """Return whether the figure is labelled "of which" (うち), and so must not be added to the other parts."""
    return figure.of_what.startswith(_PART_OF_PREVIOUS)


def excessive_sum(whole: Figure, parts: Sequence[Figure]) -> int | None:
    """Return the least sum of `parts` if it exceeds `whole` by more than a stated overlap explains, else None.

    A part labelled `OVERLAP` counts the persons in several groups; each of them may be in all the groups.
    """
    if whole.certainty not in (Certainty.EXACT, Certainty.AT_MOST):
        return None
    groups = [part for part in parts if not is_subgroup(part)]
    least = sum(part.value or 0 for part in groups if part.certainty in (Certainty.EXACT, Certainty.AT_LEAST))
    overlap = sum(part.value or least for part in parts if part.of_what.startswith(OVERLAP))  # may be unknown
    return least if least - overlap * max(len(groups) - 1, 0) > (whole.value or 0) else None


def resolve_totals(figures: Sequence[Figure]) -> Read[list[Figure]]:
    """Return the figures with each unit's total first, and the parts of a total of persons marked as its breakdown.

    Only persons have a breakdown, so the parts of any other total are returned as unused.
    Raises ValueError where a total contradicts its parts.
    """
    found = list(figures)
    for unit in dict.fromkeys(figure.unit for figure in figures):
        _mark_subtotal_parts(found, unit)
        _mark_total_parts(found, unit)
    unused = [figure for figure in found if figure.is_breakdown and figure.unit != PERSONS]
    kept = [_without_label(figure) for figure in found if figure not in unused]
    return Read(kept, join_unused(*map(in_words, unused)))


def doubtful_addend(figures: Sequence[Figure]) -> tuple[Figure, bool] | None:
    """Return a count of persons that is added to the others though it may be their total or a part, or None.

    The flag is true if its label suggests so too (総勢, 内), and false if it only equals the sum of the others.
    """
    rows = [Quantity(**figure._asdict()) for figure in figures]
    wholes, _ = split_breakdown(rows)
    added = [figure for figure, row in zip(figures, rows, strict=True) if row in wholes and row.counts_persons]
    for place, figure in enumerate(added):
        others = added[:place] + added[place + 1 :]
        if others and _OVERLAPPING.fullmatch(figure.of_what):
            return figure, True
        if figure.value and is_sum(figure, others):
            return figure, bool(_HINT_OF_TOTAL.search(figure.of_what))
    return None


def _without_label(figure: Figure) -> Figure:
    return figure._replace(of_what="") if is_total(figure) else figure


def _added_places(figures: list[Figure], unit: str) -> list[int]:
    """Return the indexes of an incident's counts in `unit` that may be added together.

    Counts that include repeats (延べ), and those that are part of another count, are left out.
    """
    return [
        place
        for place, figure in enumerate(figures)
        if figure.unit == unit and not figure.is_gross and not figure.is_breakdown
    ]


def _mark(figures: list[Figure], places: Sequence[int]) -> None:
    for place in places:
        figures[place] = figures[place]._replace(is_breakdown=True)


def _mark_subtotal_parts(figures: list[Figure], unit: str) -> None:
    """Flag in place as `is_breakdown` the incident counts that add up to a subtotal directly before or after them.

    A subtotal is recognized by its label, as in 「児童計30名」.
    """
    for whole in _added_places(figures, unit):
        if is_total(figures[whole]) or not is_named_total(figures[whole]) or figures[whole].is_breakdown:
            continue
        places = _added_places(figures, unit)
        at = places.index(whole)
        runs = [places[start:at] for start in range(at)]
        runs += [places[at + 1 : end + 1] for end in range(at + 1, len(places))]
        _mark(figures, next((run for run in runs if is_sum(figures[whole], [figures[place] for place in run])), []))
        if figures[whole].of_what.startswith("小計") and any(is_total(figures[place]) for place in places):
            _mark(figures, [place for place in places if place < whole and not is_total(figures[place])])


def _mark_total_parts(figures: list[Figure], unit: str) -> None:
    places = _added_places(figures, unit)
    whole = _find_total(figures, places)
    if whole is None:
        return
    parts = [figures[place] for place in places if place != whole]
    _require_within(figures[whole], [part for part in parts if not is_total(part)])
    _mark(figures, [place for place in places if place != whole])
    first = next(place for place, figure in enumerate(figures) if figure.unit == unit)
    figures.insert(first, figures.pop(whole))


def _find_total(figures: list[Figure], places: list[int]) -> int | None:
    """Return the index of the figure labelled as the total, or of the only unlabelled one if it is the sum of the
    others.

    Return None if no total needs marking. Raise ValueError if several totals contradict each other.
    """
    labelled = [place for place in places if is_total(figures[place])]
    if len(labelled) == 1:
        return labelled[0]
    if labelled:
        largest = max(labelled, key=lambda place: figures[place].value or 0)
        if is_sum(figures[largest], [figures[place] for place in labelled if place != largest]):
            return largest
        if labelled == places:
            return None  # Each is the total of a group of its own.
        raise _contradiction([figures[place] for place in places])
    unnamed = [place for place in places if not figures[place].of_what]
    named = [figures[place] for place in places if place not in unnamed]
    # A leading total of persons needs no mark: `split_breakdown` recognizes it, also in rows that are stored.
    if len(unnamed) != 1 or (unnamed[0] == places[0] and figures[places[0]].unit == PERSONS):
        return None
    return unnamed[0] if is_sum(figures[unnamed[0]], named) else None


def _require_within(whole: Figure, parts: list[Figure]) -> None:
    """Raise ValueError if the parts add up to more than an exact total."""
    if whole.certainty == Certainty.EXACT and excessive_sum(whole, parts):
        raise _contradiction([whole, *parts])


def _contradiction(figures: list[Figure]) -> ValueError:
    words = "、".join(map(in_words, figures))[:60]
    return ValueError(f"合計と内訳が合いません（{words}）。数を修正するか、合計だけを入力してください。")
