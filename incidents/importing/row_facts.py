"""Parses an imported row's dates, responsible party and counts, from its description (内容) or from
separate columns.
"""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace

from incidents import occurrence
from incidents.cases import figures, responsible_parties
from incidents.cases.figure_type import Figure
from incidents.cases.totals import doubtful_addend, resolve_totals
from incidents.models import ActorKind
from incidents.models.quantities import PERSONS
from incidents.publication import told
from incidents.publication.told import Told
from nerima_core.common import fiscal_year
from nerima_core.common.values import Read, dates
from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.exchange.cells import UnknownValueError, used
from nerima_core.exchange.drafts import Remark

TOLD, OCCURRED, NOTICED, YEAR, ACTOR = "内容", "発生日", "発覚日", "年度", "発生元"
# Maps each count column's heading to the unit assumed for a bare number in it.
COUNTS = {"件数・人数": "", "件数": "件", "世帯数": "世帯", "人数": PERSONS}
ITEMS = "個人情報の項目"
HEADINGS = (TOLD, OCCURRED, NOTICED, YEAR, ACTOR, ITEMS, *COUNTS)
_NOUGHT = re.compile(r"[0０]\s*[^\W\d]{0,3}")
_POINT_NOUGHT = re.compile(r"(?<=\d)\.00?\Z")  # some programs export a whole number as 2.0
_SUBJECT = re.compile(r"(?P<actor>.{3,10}?)(?:の?(?:職員|従業員|社員|担当者))?(?:が|において)")
_NOTED = re.compile(r"(?P<actor>[^（(:：]+)(?:[（(:：](?P<note>[^（()）]*)[）)]?)?")


@dataclass
class RowFacts:
    """The dates, responsible party and counts parsed from one row of an imported list of incidents.

    `faults` maps a column heading to its error. `told` holds the parsed incident, and is None if there are any errors.
    """

    told: Told | None = None
    noticed_on: PartialDate = BLANK
    names_actor: bool = True  # false if the file does not state the responsible party
    faults: dict[str, ValueError] = field(default_factory=dict)
    remarks: list[Remark] = field(default_factory=list)


def has_date_columns(headings: Collection[str]) -> bool:
    """Return whether the file has separate date columns, unlike a printed table, whose dates are in the description
    (内容).
    """
    return OCCURRED in headings or NOTICED in headings


def read(cells: Mapping[str, str]) -> RowFacts:
    """Parse an imported row's dates, responsible party and counts. `cells` maps the file's `HEADINGS` to their text."""
    row = RowFacts()
    year = _year(row, cells.get(YEAR, ""))
    row.noticed_on = _noticed(row, _expand_relative_date(cells.get(NOTICED, ""), cells.get(OCCURRED, ""), year), year)
    counts = _counts(row, cells)
    if not counts and (beside_items := told.counted_apart(cells.get(ITEMS, ""))[1]):
        counts = {TOLD: used(Read(beside_items, told.unused_figures(cells[ITEMS])), ITEMS, row.remarks)}
    try:
        found = told.read(cells[TOLD], needs_date=not has_date_columns(cells), year=year, any_unit=not counts)
    except ValueError as refusal:
        row.faults[TOLD] = refusal
        return row
    if found.occurred_on:
        used(Read(None, told.beside_date(cells[TOLD])), TOLD, row.remarks)
    if found.figures:
        used(Read(None, told.unused_figures(cells[TOLD].strip())), TOLD, row.remarks)
    day = _occurred(row, found.occurred_on, cells.get(OCCURRED, ""), year)
    found = _with_actor(row, replace(found, occurred_on=day, figures=_merged(row, found.figures, counts, cells)), cells)
    row.told = None if row.faults else found
    return row


def _year(row: RowFacts, cell: str) -> int | None:
    if not cell:
        return None
    try:
        return occurrence.year_of(told.day_in(f"{cell.removesuffix('年度').removesuffix('年')}年度"))
    except ValueError:
        row.faults[YEAR] = ValueError(f"「{cell[:30]}」は年度として読めません。例：令和3年度")
        return None


def _date(row: RowFacts, heading: str, cell: str, year: int | None) -> PartialDate:
    try:
        day = told.day_in(cell, year)
    except ValueError as refusal:
        row.faults[heading] = refusal
        return BLANK
    if day.is_open:
        row.faults[heading] = ValueError(f"「{cell}」には終わりがありません。例：令和3年5月～7月")
    elif told.lacks_era(cell):
        words = f"元号のない「{cell}」を、{occurrence.display(day)}と読みました。"
        row.remarks.append(Remark(heading, words, is_guess=not year))
    return day


def _expand_relative_date(cell: str, earlier: str, year: int | None) -> str:
    """Expand "same year", "same month" or "same day" (同年, 同月, 同日) at the start of `cell`, using the date in
    `earlier`.
    """
    with suppress(ValueError):
        if cell.startswith("同") and (day := told.day_in(earlier, year)).start:
            start = day.start
            known = {"同年": f"{start.year}年", "同月": f"{start.year}年{start.month}月", "同日": earlier}
            return known[cell[:2]] + cell[2:] * (cell[:2] != "同日") if cell[:2] in known else cell
    return cell


def _noticed(row: RowFacts, cell: str, year: int | None) -> PartialDate:
    """Parse the discovery date (発覚日) cell, using the first day if it is a period, and blank if it is unknown."""
    if (ends := dates.split_period(cell)) and ends[0] and dates.open_end_note(ends[1]) == "":
        cell = ends[0].strip()
    day = _date(row, NOTICED, cell, year)
    if period := occurrence.ends_of(day):
        day = used(Read(period[0], f"～{period[1]}"), NOTICED, row.remarks)
    return BLANK if occurrence.is_unknown(day) else day


def _occurred(row: RowFacts, in_text: PartialDate, cell: str, year: int | None) -> PartialDate:
    own = _date(row, OCCURRED, cell, year)
    if own and in_text and not occurrence.overlap(own, in_text):
        one, other = occurrence.display(own), occurrence.display(in_text)
        row.faults[OCCURRED] = ValueError(f"発生日は「{one}」、内容では「{other}」です。どちらかにそろえてください。")
    day = own if own and not occurrence.contains_date(own, in_text) else in_text
    if day:
        return day
    if not occurrence.is_unknown(own) and not occurrence.is_unknown(in_text) and OCCURRED not in row.faults:
        row.remarks.append(Remark(OCCURRED, "発生日がないため、「不明」とします。"))
    day = occurrence.counted_from(replace(BLANK, text=occurrence.UNKNOWN), row.noticed_on)
    if found_in := occurrence.year_of(day):
        row.remarks.append(Remark(OCCURRED, f"発覚した{fiscal_year.label(found_in)}の事故として数えます。"))
    return occurrence.unknown_in(year) if year and not day else day


def _counts(row: RowFacts, cells: Mapping[str, str]) -> dict[str, list[Figure]]:
    """Return a dict from each count column's heading to its parsed figures, adding any errors to `row`.

    A zero is ignored if another column has a figure, because it only means that its unit was not counted.
    """
    filled = {heading: _POINT_NOUGHT.sub("", cells[heading]) for heading in COUNTS if cells.get(heading)}
    counted = {heading: cell for heading, cell in filled.items() if not _NOUGHT.fullmatch(cell)} or filled
    found = {}
    for heading, cell in counted.items():
        try:
            found[heading] = used(figures.read(cell, COUNTS[heading]), heading, row.remarks)
        except ValueError as refusal:
            choices = [f"{cell}{PERSONS}", f"{cell}件"] if cell.replace(",", "").isdecimal() else []
            is_bare = choices and not COUNTS[heading]
            row.faults[heading] = UnknownValueError(str(refusal), choices) if is_bare else refusal
    return found


def _merged(
    row: RowFacts, in_text: list[Figure], counts: Mapping[str, list[Figure]], cells: Mapping[str, str]
) -> list[Figure]:
    """Merge the figures from the description (内容) and the count columns, without duplicates.

    "Unknown" (不明) in a column does not override a figure in the description. Conflicts are added to `row` as errors,
    and a count that may be a total or a part of another as a remark.
    """
    found = list(in_text)
    for heading, own in counts.items():
        before = {(one.unit, one.of_what, one.is_gross): one for one in found}
        earlier = len(found)
        for one in own:
            other = before.get((one.unit, one.of_what, one.is_gross))
            if other is None and not (one.value is None and in_text):
                found.append(one)
            elif other is not None and one.value is not None and figures.words(other) != figures.words(one):
                words = f"「{figures.words(one)}」と「{figures.words(other)}」"
                row.faults[heading] = ValueError(f"同じ行に{words}があります。どちらかにそろえてください。")
        try:
            found = used(_with_shared_total(found[:earlier], found[earlier:]), heading, row.remarks)
        except ValueError as refusal:
            row.faults[heading] = refusal
    row.remarks += [
        Remark(TOLD, f"「{figures.words(one)}」を件数・人数と読みました。")
        for one in in_text
        if one.unit not in figures.UNITS
    ]
    heading = next((heading for heading in COUNTS if heading in cells), "")
    if doubtful := doubtful_addend(found):
        figure, is_likely = doubtful
        advice = "合計であれば「計」、内数であれば「うち」と記載してください。"
        words = f"「{figures.words(figure)}」は、ほかの人数に加えます。{advice}"
        row.remarks.append(Remark([TOLD, *counts][-1], words, is_guess=is_likely))
    if not found and heading and not row.faults:
        found = [figures.unknown(COUNTS[heading] or "件")]
        row.remarks.append(Remark(heading, f"数がないため、「{figures.words(found[0])}」とします。"))
    return found


def _with_shared_total(earlier: list[Figure], later: list[Figure]) -> Read[list[Figure]]:
    """Combine two cells' incident counts, taking an unlabelled number of persons in one as the other's total.

    Raises ValueError if that total is less than its parts.
    """

    def persons(cell: list[Figure]) -> list[Figure]:
        return [figure for figure in cell if figure.unit == PERSONS and not figure.is_gross and not figure.is_breakdown]

    found = earlier + later
    unnamed = [figure for figure in persons(found) if figure.value and not figure.of_what]
    if len(unnamed) == 1 and persons(earlier) and persons(later):
        found = [figure._replace(of_what="計") if figure is unnamed[0] else figure for figure in found]
    return resolve_totals(found)


def _with_actor(row: RowFacts, found: Told, cells: Mapping[str, str]) -> Told:
    if cell := cells.get(ACTOR):
        match = _NOTED.fullmatch(cell)
        actor = responsible_parties.actor_kind_named(match["actor"]) if match else None
        if match is None or actor is None:
            labels = [str(label) for label in ActorKind.labels]
            words = "、".join(f"「{label}」" for label in labels)
            message = f"「{cell[:40]}」という発生元はありません。つぎの中から選択してください：{words}"
            row.faults[ACTOR] = UnknownValueError(message, labels)
            return found
        if found.actor not in (ActorKind.WARD, actor):
            words = f"発生元は「{actor.label}」、内容では「{ActorKind(found.actor).label}」です。"
            row.faults[ACTOR] = ValueError(f"{words}どちらかにそろえてください。")
        return replace(found, actor=actor, actor_note=(match["note"] or "").strip() or found.actor_note)
    if found.actor != ActorKind.WARD or found.actor_note or not has_date_columns(cells):
        return found
    subject = _SUBJECT.match(found.summary)
    actor = responsible_parties.actor_kind_named(subject["actor"]) if subject else None
    if subject is None or actor in (None, ActorKind.WARD):
        row.names_actor = ACTOR in cells
        return found
    words = f"「{subject[0]}」とあるため、発生元を「{ActorKind(actor).label}」と読みました。"
    row.remarks.append(Remark(TOLD, words, is_guess=True))
    return replace(found, actor=ActorKind(actor))
