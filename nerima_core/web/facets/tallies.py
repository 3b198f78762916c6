"""Counts a list's rows by one column, or by two as a cross table (集計), for the page and for its files."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from django.utils.functional import cached_property

from nerima_core.common.list_exports import UNKNOWN_COUNT_LABEL, ExportedTally
from nerima_core.common.tables.datatypes import Table
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.web.columns import ColumnKind
from nerima_core.web.facets import panels, unknowns
from nerima_core.web.facets.conditions import parameter_names_of
from nerima_core.web.facets.definitions import DAYS, EMPTY, Facet
from nerima_core.web.facets.queries import ACROSS, TALLY, ListQuery

# Further values are counted together.
_MOST_ROWS = 300
_MOST_COLUMNS = 20
_TOTAL_LABEL = "合計"
Selection = Mapping[str, Sequence[str]]  # the tokens that a figure counts, by column name


@dataclass(frozen=True)
class Figure:
    """A cell of a tally. `count` is None in the one cell that has no meaning, and `url` is "" if it is no link."""

    count: int | None
    url: str
    css: str


@dataclass(frozen=True)
class Heading:
    """A row or a column of a tally. `is_unknown` marks the one that counts the rows with an unknown answer."""

    label: str
    selection: Selection
    is_unknown: bool = False

    @property
    def css(self) -> str:
        if self.is_unknown:
            return "is-unknown"
        return "" if self.selection else "is-total"


class Tally:
    """The counts of the list's rows by the column `name` and, if `?across=` names another one, by that too.

    `unknown` is the query of the rows that might also meet the conditions. They are in no total.
    """

    def __init__(self, query: ListQuery, name: str, unknown: ListQuery | None) -> None:
        across = query.params.get(ACROSS, "")
        self._query = query
        self._name = name
        self._across = across if across in query.offered and across != name else ""
        self._names = [name, self._across] if self._across else [name]
        self._known = _Counts(query, self._names)
        self._unknown = _Counts(unknown, self._names) if unknown else None

    @property
    def title(self) -> str:
        return "・".join(f"{self._label(name)}別" for name in self._names) + "の件数"

    @property
    def corner(self) -> str:
        """The heading of the first column, which names the rows."""
        return self._label(self._name)

    @cached_property
    def total(self) -> int:
        return self._known.count({})

    @property
    def unknown_total(self) -> int | None:
        return self._unknown.count({}) if self._unknown else None

    @cached_property
    def columns(self) -> list[Heading]:
        groups = self._group(self._across, _MOST_COLUMNS) if self._across else []
        unknown = [Heading(UNKNOWN_COUNT_LABEL, {}, is_unknown=True)] if self._unknown else []
        return [*groups, Heading(_TOTAL_LABEL if self._across else "件数", {}), *unknown]

    @cached_property
    def rows(self) -> list[tuple[Heading, list[Figure]]]:
        unknown = [Heading(UNKNOWN_COUNT_LABEL, {}, is_unknown=True)] if self._unknown and self._across else []
        headings = [*self._group(self._name, _MOST_ROWS), Heading(_TOTAL_LABEL, {}), *unknown]
        return [(row, [self._figure(row, column) for column in self.columns]) for row in headings]

    @property
    def notes(self) -> list[str]:
        """The sentences that say why the figures do not simply add up."""
        notes = [
            f"「{self._label(name)}」が複数あるものは、それぞれに数えています。"
            for name in self._names
            if self._query.offered[name].is_multiple
        ]
        if self._unknown:
            labels = panels.join_labels(self._query, unknowns.find_open_conditions(self._query))
            notes.append(
                f"「{UNKNOWN_COUNT_LABEL}」は、{labels}が未確認のため条件に該当する可能性があるもので、合計には含みません。"
            )
        return notes

    @property
    def form(self) -> dict[str, object]:
        """The context of the form that chooses the two columns."""
        query = self._query
        # The rows' column is offered too, so that the two can be swapped in one step.
        few = {*find_columns_with_few_values(query), self._across}
        return {
            "hidden": panels.kept_pairs(query, [TALLY, ACROSS]),
            "rows": [(name, column.condition_label, name == self._name) for name, column in query.offered.items()],
            "columns": [
                (name, column.condition_label, name == self._across)
                for name, column in query.offered.items()
                if name in few
            ],
        }

    def for_export(self) -> ExportedTally:
        """Return the tally as an exported file states it."""
        rows = [
            [row.label, *(FigureText("" if figure.count is None else f"{figure.count:,}") for figure in figures)]
            for row, figures in self.rows
        ]
        table = Table(self.title, [self.corner, *(column.label for column in self.columns)], rows)
        return ExportedTally(table, self.total, self.notes, self._names)

    def _label(self, name: str) -> str:
        facet = self._query.facet(name)
        return f"{facet.column.condition_label}{'の年度' if facet.kind is ColumnKind.DATE else ''}"

    def _group(self, name: str, most: int) -> list[Heading]:
        facet = self._query.facet(name)
        condition = self._query.conditions.get(name)
        counts = self._known.by(name) + (self._unknown.by(name) if self._unknown else Counter())
        tokens = panels.rank_tokens(facet, counts)
        if facet.column.is_multiple:
            most = len(tokens)  # a row may be under several of the rest, so they have no sum
            if condition and condition.tokens:  # no URL selects the rows that have both a chosen and another value
                tokens = [token for token in tokens if token in (*condition.tokens, EMPTY, *facet.unknown_tokens)]
        headings = [Heading(facet.label(token), {name: [token]}) for token in _arrange(facet, tokens[:most])]
        rest = tokens[most:]
        return [*headings, Heading(f"ほか{len(rest):,}種類", {name: rest})] if rest else headings

    def _figure(self, row: Heading, column: Heading) -> Figure:
        if row.is_unknown and column.is_unknown:
            return Figure(None, "", row.css)
        counts = self._unknown if self._unknown and (row.is_unknown or column.is_unknown) else self._known
        selection = {**row.selection, **column.selection}
        count = counts.count(selection)
        css = row.css if row.is_unknown else column.css or row.css
        return Figure(count, counts.url(selection) if count else "", css)


class _Counts:
    """The counts of a query's rows by one or two columns, with their subtotals and the URLs of their rows."""

    def __init__(self, query: ListQuery, names: Sequence[str]) -> None:
        self._query = query
        self._names = tuple(names)
        self._groups = {self._names: query.groups(*names)}

    def by(self, name: str) -> Counter[str]:
        return Counter({token: count for (token,), count in self._grouped((name,)).items()})

    def count(self, selection: Selection) -> int:
        groups = self._grouped(tuple(selection))
        if all(len(tokens) == 1 for tokens in selection.values()):
            return groups[tuple(token for (token,) in selection.values())]
        wanted = [set(tokens) for tokens in selection.values()]
        return sum(count for key, count in groups.items() if all(map(set.__contains__, wanted, key, strict=True)))

    def url(self, selection: Selection) -> str:
        """Return the URL of the list of the selected rows, or "" for a group of many values."""
        if any(len(tokens) > 1 for tokens in selection.values()):
            return ""
        without = [TALLY, ACROSS]
        added = []
        for name, (token,) in selection.items():
            values, *_, empty = parameter_names_of(name)
            # A group keeps the search words and the range, since a fiscal year may lie only partly in the range. The
            # empty group drops them, because no empty cell matches them.
            without += [values, empty] if token else parameter_names_of(name)
            added += panels.narrow_to(self._query, self._query.facet(name), token)
        return panels.url(self._query, without, added)

    def _grouped(self, names: tuple[str, ...]) -> Counter[tuple[str, ...]]:
        if names in self._groups:
            return self._groups[names]
        found: Counter[tuple[str, ...]] = Counter()
        if any(self._query.offered[name].is_multiple for name in self._names if name not in names):
            found = self._query.groups(*names) if names else Counter({(): self._query.count()})
        else:
            for key, count in self._groups[self._names].items():
                found[tuple(key[self._names.index(name)] for name in names)] += count
        self._groups[names] = found
        return found


def find_columns_with_few_values(query: ListQuery) -> list[str]:
    """Return the names of the columns whose values fit side by side on a page. Dates count by fiscal year.

    The values of the columns that only the rows can tell about are counted together, in one query.
    """
    verdicts = {name: _has_few_values(query, name) for name in query.offered}
    uncounted = [name for name, verdict in verdicts.items() if verdict is None]
    groups = query.groups(*uncounted) if uncounted else Counter()
    for at, name in enumerate(uncounted):
        verdicts[name] = len({key[at] for key in groups}) <= _MOST_COLUMNS
    return [name for name, verdict in verdicts.items() if verdict]


def _has_few_values(query: ListQuery, name: str) -> bool | None:
    """Return whether the column has few values, or None if they must be counted.

    A column that is costly to evaluate is judged by its declaration alone.
    """
    column = query.offered[name]
    facet = query.facet(name) if query.is_cheap(name) else None
    kind = facet.kind if facet else column.kind
    choices = set(facet.labels if facet else column.choices) - {EMPTY, None}
    if column.has_few_values or kind in (ColumnKind.YES_NO, *DAYS):
        return True
    if choices:
        return len(choices) <= _MOST_COLUMNS
    return None if facet and kind is ColumnKind.CHOICE else False


def choose_first_column(query: ListQuery) -> str:
    """Return the name of the column by which 集計 counts until the user chooses one. It needs no query."""
    listed = [name for name, column in query.offered.items() if column.kind is ColumnKind.CHOICE or column.choices]
    return "部" if "部" in query.offered else next(iter(listed or query.offered))


def _arrange(facet: Facet, ranked: Sequence[str]) -> list[str]:
    """Return the tokens in reading order: years and numbers ascending, choices as declared, others as ranked."""
    places = {token: place for place, token in enumerate(facet.labels)}
    is_numeric = facet.kind in (*DAYS, ColumnKind.NUMBER)
    filled = [token for token in ranked if token != EMPTY]
    filled.sort(key=lambda token: int(token) if is_numeric else places.get(token, len(places)))
    return [*filled, EMPTY] if EMPTY in ranked else filled
