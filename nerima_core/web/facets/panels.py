"""Builds a list page's sort links, condition chips and filter panel (条件を追加)."""

from collections import Counter
from collections.abc import Iterable
from typing import Any
from urllib.parse import quote_plus, urlencode

from nerima_core.web.columns import UNKNOWN_LABEL, ColumnKind
from nerima_core.web.facets.conditions import PREFIX, parameter_names_of
from nerima_core.web.facets.definitions import DAYS, EMPTY, FILLED, Facet
from nerima_core.web.facets.queries import PICK, SORT, TALLY, UNKNOWN, ListQuery

APPLY = "apply"
_ALL = "all"  # the value of `pick` that renders every column's fields, for a browser without JavaScript
_PASSING = ("page", "older", "newer", "export", "items", "allow_missing", PICK, APPLY)
_MOST_OPTIONS = 300
_RANGES = {ColumnKind.DATE: ("から", "まで"), ColumnKind.NUMBER: ("以上", "以下")}


def context_of(query: ListQuery) -> dict[str, Any]:
    """Return the context `list.facets` for ui/list.html.

    The filter panel costs queries, so it is built only when it is opened.
    """
    if not query.offered:
        return {}
    pick_url = _url_before(query, PICK)
    chips = [
        {
            "label": condition.describe(),
            "edit_url": pick_url + quote_plus(name),
            "url": url(query, parameter_names_of(name)),
        }
        for name, condition in query.conditions.items()
    ]
    if query.any_unknown:
        chips.append({"label": describe_any_unknown(query), "edit_url": f"{pick_url}1", "url": url(query, [UNKNOWN])})
    return {
        "chips": chips,
        "errors": [*query.errors.values(), *_describe_unapplied_sort(query)],
        "pick_url": f"{pick_url}1",
        "picker": _picker(query) if query.params.get(PICK) or query.errors else None,
        "sorts": _sorts(query),
        "order": sort_order_label(query),
    }


def _describe_unapplied_sort(query: ListQuery) -> list[str]:
    """Return the message on a sort by a missing column. It does not prevent a file, whose rows are the same."""
    if SORT not in query.unapplied:
        return []
    name = query.unapplied[SORT]
    return [
        f"この一覧では並べ替えられない項目「{name}」の並べ替えは、適用していません。列の見出しを押して指定し直してください。"
    ]


def describe_any_unknown(query: ListQuery) -> str:
    """Return the condition of `?unknown=` as Japanese text, such as 「要配慮個人情報」または「保存先」が未確認."""
    return f"{join_labels(query, query.any_unknown)}が{UNKNOWN_LABEL}"


def join_labels(query: ListQuery, names: Iterable[str]) -> str:
    """Return the labels of the named columns as Japanese alternatives: 「要配慮個人情報」または「保存先」."""
    return "または".join(f"「{query.offered[name].condition_label}」" for name in names)


def sort_order_label(query: ListQuery) -> str:
    """Return the chosen sort order as Japanese text, such as 「期限の昇順」, or "" for the list's default order."""
    if not query.sorted_by:
        return ""
    return f"{query.offered[query.sorted_by].label}の{'降順' if query.is_descending else '昇順'}"


def url(query: ListQuery, without: Iterable[str] = (), added: Iterable[tuple[str, str]] = ()) -> str:
    """Return the query string of the list's first page, with the parameters in `without` removed and `added` appended.

    Empty parameters are dropped, and so are one-off ones such as `export` and `pick`.
    """
    return f"?{urlencode([*kept_pairs(query, without), *added])}"


def kept_pairs(query: ListQuery, without: Iterable[str] = ()) -> list[tuple[str, str]]:
    """Return the parameters that a link or a form of the list passes on, except those named in `without`."""
    dropped = {*_PASSING, *without, *query.unapplied}
    pairs = [(key, text) for key, texts in query.params.lists() if key not in dropped for text in texts if text]
    return [(key, text) for key, text in pairs if key != UNKNOWN or text in query.any_unknown]


def _url_before(query: ListQuery, name: str) -> str:
    """Return the list's query string ending in "`name`=", so that dozens of links can cheaply append their value."""
    return url(query, [name], [(name, "")])


def _sorts(query: ListQuery) -> dict[str, tuple[str, str]]:
    """Return a dict from column name to its heading's sort link and aria-sort value."""
    start = _url_before(query, SORT)
    links = {name: (start + quote_plus(name), "") for name in query.offered}
    if name := query.sorted_by:
        links[name] = (
            (links[name][0], "descending") if query.is_descending else (f"{start}-{quote_plus(name)}", "ascending")
        )
    return links


def parameter_for(facet: Facet, token: str) -> tuple[str, str]:
    """Return the query parameter, as a name and a value, that selects the rows with this token."""
    values, *_, empty = parameter_names_of(facet.column.name)
    return (empty, "0" if token else "1") if token in (EMPTY, FILLED) else (values, token)


def rank_tokens(facet: Facet, counts: Counter[str]) -> list[str]:
    """Return the counted tokens by importance: years and numbers descending, others by frequency, empty last."""
    is_numeric = facet.kind in (*DAYS, ColumnKind.NUMBER)
    filled = sorted(set(counts) - {EMPTY}, key=lambda token: (-(int(token) if is_numeric else counts[token]), token))
    return filled + [EMPTY] * (EMPTY in counts)


def narrow_to(query: ListQuery, facet: Facet, token: str) -> list[tuple[str, str]]:
    """Return the query parameter that filters the list to the column value `token`, for a link beside its count.

    Return `[]` for "not empty" while the column is filtered by search words, since "or not empty" would cancel those
    words.
    """
    condition = query.conditions.get(facet.column.name)
    is_needless = token == FILLED and condition and condition.words and FILLED not in condition.blanks
    return [] if is_needless else [parameter_for(facet, token)]


def _picker(query: ListQuery) -> dict[str, Any]:
    """Return the context of the filter panel. One form covers all columns, so several conditions take one request.

    Each column's counts cost a query, so a folded column's fields are loaded when it is opened. Until then, hidden
    fields keep its condition.
    """
    picked = query.params.getlist(PICK)
    pick_url = _url_before(query, PICK)
    opened = next(name for name in (*picked, *query.errors, *query.offered) if name in query.offered)
    groups: dict[str, list[dict[str, Any]]] = {}
    for at, (name, column) in enumerate(query.offered.items()):
        fold: dict[str, Any] = {
            "id": f"facet-{at}",
            "label": column.condition_label,
            "is_open": name == opened,
            "is_set": name in query.conditions,
        }
        if name == opened or name in query.errors or _ALL in picked:
            fold |= _fields(query, name, is_open=name == opened)
        else:
            keys = parameter_names_of(name)
            fold |= {"url": pick_url + quote_plus(name), "hidden": [pair for pair in query.kept if pair[0] in keys]}
        groups.setdefault(column.group, []).append(fold)
    own = [key for key in query.params if key.startswith(PREFIX)]
    return {
        "groups": groups.items(),
        "hidden": kept_pairs(query, [*own, TALLY]),
        "tallies": [
            (name, column.condition_label, name == query.params.get(TALLY)) for name, column in query.offered.items()
        ],
        "close_url": url(query, own, [pair for pair in query.kept if pair[0] in own]),
    }


def _fields(query: ListQuery, name: str, *, is_open: bool) -> dict[str, Any]:
    """Return a column's inputs and checkboxes. A folded column is counted only if its values are not all declared."""
    facet, params = query.facet(name), query.params
    _, has, start, end, _ = parameter_names_of(name)
    is_listed = facet.kind in (ColumnKind.CHOICE, ColumnKind.YES_NO, *DAYS)
    is_declared = facet.kind is ColumnKind.YES_NO or facet.column.has_only_choices
    counts = query.counts(name, without_own=True) if is_listed and (is_open or not is_declared) else None
    chosen = query.conditions[name].tokens if name in query.conditions else ()
    tokens = [*facet.labels, *rank_tokens(facet, counts or Counter())[:_MOST_OPTIONS], *chosen]
    if facet.kind is ColumnKind.CHOICE and not facet.labels:
        tokens.sort(key=lambda token: (token == EMPTY, token))
    tokens += [
        one for one in (FILLED, EMPTY) if counts is None or facet.kind is ColumnKind.DATE or _is_set(query, facet, one)
    ]
    inputs = list(zip((start, end), _RANGES.get(facet.kind, ()), strict=False))
    if facet.kind in (ColumnKind.TEXT, ColumnKind.LONG_TEXT) or params.get(has):
        inputs.append((has, "を含む"))
    return {
        "error": query.errors.get(name, ""),
        "is_date": facet.kind is ColumnKind.DATE,
        "inputs": [(key, params.get(key, ""), words) for key, words in inputs],
        "options": [
            (*parameter_for(facet, token), facet.label(token), _is_set(query, facet, token), _count(counts, token))
            for token in dict.fromkeys(tokens)
        ],
    }


def _is_set(query: ListQuery, facet: Facet, token: str) -> bool:
    key, text = parameter_for(facet, token)
    return text in query.params.getlist(key)


def _count(counts: Counter[str] | None, token: str) -> int | None:
    if counts is None:
        return None
    return counts.total() - counts[EMPTY] if token == FILLED else counts[token]
