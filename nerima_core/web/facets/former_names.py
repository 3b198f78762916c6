"""Keeps saved lists and links working after a column was renamed."""

from collections.abc import Sequence

from django.http import QueryDict

from nerima_core.common import column_selection
from nerima_core.web.columns import Column
from nerima_core.web.facets.conditions import PREFIX, column_in, parameter_names_of
from nerima_core.web.facets.queries import ACROSS, SORT, TALLY, UNKNOWN

_NAMING = (SORT, TALLY, ACROSS, UNKNOWN, column_selection.NAME)  # the parameters whose values are column names


def with_current_column_names(params: QueryDict, columns: Sequence[Column]) -> QueryDict:
    """Return the query parameters with the old names of renamed columns replaced by their current names.

    Old names are looked up only if `params` contains a name that no column has.
    """
    named = {column_in(key) for key in params if key.startswith(PREFIX)}
    named |= {value.removeprefix("-") for key in _NAMING for value in params.getlist(key) if value}
    unknown = named - {column.name for column in columns}
    if not unknown:
        return params
    renamed = params.copy()
    for column in columns:
        for former in unknown.intersection(column.former_names()):
            _rename(renamed, former, column.name)
    return renamed


def _rename(params: QueryDict, former: str, present: str) -> None:
    for old_key, new_key in zip(parameter_names_of(former), parameter_names_of(present), strict=True):
        if old_key in params:
            params.setlist(new_key, params.getlist(new_key) + params.getlist(old_key))
            del params[old_key]
    values = {former: present, f"-{former}": f"-{present}"}
    for key in _NAMING:
        if key in params:
            params.setlist(key, [values.get(value, value) for value in params.getlist(key)])
