"""Finds the rows that a list's conditions leave out only because an answer is unknown (ほかに未確認)."""

from django.http import QueryDict

from nerima_core.web.facets import panels
from nerima_core.web.facets.conditions import Condition, parameter_names_of
from nerima_core.web.facets.definitions import EMPTY, FILLED
from nerima_core.web.facets.queries import UNKNOWN, ListQuery


def find_open_conditions(query: ListQuery) -> dict[str, Condition]:
    """Return the conditions that a row with an unknown answer fails today, but might meet once it is answered."""
    return {name: condition for name, condition in query.conditions.items() if _excludes_unknown(condition)}


def query_unknown_rows(query: ListQuery) -> ListQuery | None:
    """Return the query of the rows that the list leaves out, although no known answer contradicts its conditions.

    Its parameters are an ordinary URL of the list, so a count and the list behind its link cannot differ. Return None
    if no condition rests on an answer that can be unknown.
    """
    conditions = find_open_conditions(query)
    # A URL has room for only one group of columns of which any is unknown.
    if not conditions or (len(conditions) > 1 and query.any_unknown):
        return None
    added = [
        panels.parameter_for(condition.facet, token)
        for condition in conditions.values()
        for token in condition.facet.unknown_tokens
    ]
    if len(conditions) == 1:
        url = panels.url(query, parameter_names_of(*conditions), added)
    else:
        url = panels.url(query, [UNKNOWN], [*added, *((UNKNOWN, name) for name in conditions)])
    return query.with_params(QueryDict(url.removeprefix("?")))


def _excludes_unknown(condition: Condition) -> bool:
    tokens = condition.facet.unknown_tokens
    accepted = {*condition.tokens, *condition.blanks}
    return bool(tokens) and not any(token in accepted or (token != EMPTY and FILLED in accepted) for token in tokens)
