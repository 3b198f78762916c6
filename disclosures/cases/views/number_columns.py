"""A request's number as a column of a list."""

from typing import Any

from django.db.models import F

from nerima_core.web.columns import ColumnKind

_SERIALS = 100_000


def number_options(path: str = "") -> dict[str, Any]:
    """Return `Column` options for a request's number, which is searched as text and sorted by fiscal year and serial.

    `path` is the lookup from the list's row to its request.
    """
    prefix = f"{path}__" if path else ""
    order = F(f"{prefix}fiscal_year") * float(_SERIALS) + F(f"{prefix}serial")  # a float: a smallint would overflow
    return {"plain": f"{path}.number".lstrip("."), "kind": ColumnKind.TEXT, "order": order}
