"""A request's number as a column of a list."""

from typing import Any

from django.db.models import F

from nerima_core.web.columns import ColumnKind

_SERIALS = 100_000


def number_options(path: str = "") -> dict[str, Any]:
    """For `Column`: found by its text, and sorted by year and serial. `path` leads from the row to its request."""
    prefix = f"{path}__" if path else ""
    order = F(f"{prefix}fiscal_year") * float(_SERIALS) + F(f"{prefix}serial")  # a float: a smallint would overflow
    return {"plain": f"{path}.number".lstrip("."), "kind": ColumnKind.TEXT, "order": order}
