"""What a list's page shows of its ListQuery: sortable headings, chips, 条件を追加 and 集計."""

from collections import Counter
from collections.abc import Iterable
from typing import Any
from urllib.parse import quote_plus, urlencode

from nerima_core.web.columns import ColumnKind
from nerima_core.web.facets.conditions import PREFIX, names_of
from nerima_core.web.facets.definitions import DAYS, EMPTY, FILLED, Facet
from nerima_core.web.facets.queries import PICK, SORT, TALLY, ListQuery

APPLY = "apply"
_PASSING = ("page", "older", "newer", "export", "items", PICK, APPLY)
_MOST_GROUPS, _MOST_OPTIONS = 50, 300
_RANGES = {ColumnKind.DATE: ("から", "まで"), ColumnKind.NUMBER: ("以上", "以下")}


def context_of(query: ListQuery) -> dict[str, Any]:
    """`list.facets` of ui/list.html. The two panels cost queries, so they are made only when asked for."""
    if not query.offered:
        return {}
    tally_url, tallied = _url_before(query, TALLY), query.params.get(TALLY, "")
    pick_url = _url_before(query, PICK)
    return {
        "chips": [
            {"label": one.describe(), "edit_url": pick_url + quote_plus(name), "url": url(query, names_of(name))}
            for name, one in query.conditions.items()
        ],
        "errors": list(query.errors.values()),
        "pick_url": f"{pick_url}1",
        "picker": _picker(query) if query.params.get(PICK) or query.errors else None,
        "tallies": [(column.condition_label, tally_url + quote_plus(name)) for name, column in query.offered.items()],
        "tally": _tally(query, tallied) if tallied in query.offered else None,
        "sorts": _sorts(query),
        "order": order_words(query),
    }


def order_words(query: ListQuery) -> str:
    """「期限の昇順」; empty for the list's own order."""
    if not query.sorted_by:
        return ""
    return f"{query.offered[query.sorted_by].label}の{'降順' if query.is_descending else '昇順'}"


def url(query: ListQuery, without: Iterable[str] = (), added: Iterable[tuple[str, str]] = ()) -> str:
    """The list's first page with other parameters, and without the fields that a form left empty."""
    return f"?{urlencode([*_pairs(query, without), *added])}"


def _pairs(query: ListQuery, without: Iterable[str] = ()) -> list[tuple[str, str]]:
    dropped = {*_PASSING, *without}
    return [(key, text) for key, texts in query.params.lists() if key not in dropped for text in texts if text]


def _url_before(query: ListQuery, name: str) -> str:
    """Up to the value of `name`: a page has dozens of these links."""
    return url(query, [name], [(name, "")])


def _sorts(query: ListQuery) -> dict[str, tuple[str, str]]:
    """By column, where its heading leads, and its aria-sort."""
    start = _url_before(query, SORT)
    links = {name: (start + quote_plus(name), "") for name in query.offered}
    if name := query.sorted_by:
        links[name] = (
            (links[name][0], "descending") if query.is_descending else (f"{start}-{quote_plus(name)}", "ascending")
        )
    return links


def _parameter(facet: Facet, token: str) -> tuple[str, str]:
    values, *_, empty = names_of(facet.column.name)
    return (empty, "0" if token else "1") if token in (EMPTY, FILLED) else (values, token)


def _in_order(facet: Facet, counts: Counter[str]) -> list[str]:
    """Years and numbers from the highest, anything else the most frequent first; the empty group last."""
    is_numeric = facet.kind in (*DAYS, ColumnKind.NUMBER)
    filled = sorted(set(counts) - {EMPTY}, key=lambda token: (-(int(token) if is_numeric else counts[token]), token))
    return filled + [EMPTY] * (EMPTY in counts)


def _tally(query: ListQuery, name: str) -> dict[str, Any]:
    facet, counts = query.facet(name), query.counts(name)
    tokens, largest = _in_order(facet, counts), max(counts.values(), default=1)
    values, *_, empty = names_of(name)
    # Words and a range stay, since a fiscal year may lie in it only partly; no empty cell meets them.
    groups = [
        {
            "label": facet.label(token),
            "count": counts[token],
            "percent": 100 * counts[token] // largest,
            "url": url(query, [values, empty] if token else names_of(name), _narrowed(query, facet, token)),
        }
        for token in tokens[:_MOST_GROUPS]
    ]
    rest = tokens[_MOST_GROUPS:]
    return {
        "label": f"{facet.column.condition_label}{'の年度' if facet.kind is ColumnKind.DATE else ''}別",
        "groups": groups,
        "rest": rest and {"kinds": len(rest), "count": sum(counts[token] for token in rest)},
        "total": query.result().count() if facet.column.is_multiple else counts.total(),
        "close_url": url(query, [TALLY]),
    }


def _narrowed(query: ListQuery, facet: Facet, token: str) -> list[tuple[str, str]]:
    """The parameter that leaves one group. "Or not empty" would undo the words of a condition."""
    condition = query.conditions.get(facet.column.name)
    is_needless = token == FILLED and condition and condition.words and FILLED not in condition.blanks
    return [] if is_needless else [_parameter(facet, token)]


def _picker(query: ListQuery) -> dict[str, Any]:
    """One form for all columns, so that several conditions take one request."""
    asked = [*query.errors, query.params.get(PICK, ""), *query.offered]
    opened = next(name for name in asked if name in query.offered)
    groups: dict[str, list[dict[str, Any]]] = {}
    for name, column in query.offered.items():
        groups.setdefault(column.group, []).append(_fields(query, name) | {"is_open": name == opened})
    own = [key for key in query.params if key.startswith(PREFIX)]
    return {
        "groups": groups.items(),
        "hidden": _pairs(query, [*own, TALLY]),
        "tallies": [
            (name, column.condition_label, name == query.params.get(TALLY)) for name, column in query.offered.items()
        ],
        "close_url": url(query, own, [pair for pair in query.kept if pair[0] in own]),
    }


def _fields(query: ListQuery, name: str) -> dict[str, Any]:
    facet, params = query.facet(name), query.params
    _, has, start, end, _ = names_of(name)
    is_listed = facet.kind in (ColumnKind.CHOICE, ColumnKind.YES_NO, *DAYS)
    counts = query.counts(name, without_own=True) if is_listed else None
    chosen = query.conditions[name].tokens if name in query.conditions else ()
    tokens = [*facet.labels, *_in_order(facet, counts or Counter())[:_MOST_OPTIONS], *chosen]
    if facet.kind is ColumnKind.CHOICE and not facet.labels:
        tokens.sort(key=lambda token: (token == EMPTY, token))
    tokens += [
        one for one in (FILLED, EMPTY) if not is_listed or facet.kind is ColumnKind.DATE or _is_set(query, facet, one)
    ]
    inputs = list(zip((start, end), _RANGES.get(facet.kind, ()), strict=False))
    if facet.kind in (ColumnKind.TEXT, ColumnKind.LONG_TEXT) or params.get(has):
        inputs.append((has, "を含む"))
    return {
        "label": facet.column.condition_label,
        "is_set": name in query.conditions,
        "error": query.errors.get(name, ""),
        "is_date": facet.kind is ColumnKind.DATE,
        "inputs": [(key, params.get(key, ""), words) for key, words in inputs],
        "options": [
            (*_parameter(facet, token), facet.label(token), _is_set(query, facet, token), _count(counts, token))
            for token in dict.fromkeys(tokens)
        ],
    }


def _is_set(query: ListQuery, facet: Facet, token: str) -> bool:
    key, text = _parameter(facet, token)
    return text in query.params.getlist(key)


def _count(counts: Counter[str] | None, token: str) -> int | None:
    if counts is None:
        return None
    return counts.total() - counts[EMPTY] if token == FILLED else counts[token]
