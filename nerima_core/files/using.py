"""使われているファイル: which rows, of whatever table, name a stored file or once did."""

from collections.abc import Collection, Mapping

from django.db.models import Model, QuerySet

from nerima_core.files.models import StoredFile
from nerima_core.history.models import Trail


def in_use(files: Collection[int], given_up: Mapping[tuple[type[Model], str], QuerySet]) -> set[int]:
    """Those of `files` (keys) that the trail names beside `given_up`: {(trail, column): rows that do not count}.

    The trail has what stands in a row now, and what stood there before and is still to be read. One statement for each
    column that can name a file, and for each way through another row that `given_up` knows.
    """
    relations = [one for one in StoredFile._meta.get_fields(include_hidden=True) if not one.concrete]
    columns = {(one.related_model, one.field.name) for one in relations if issubclass(one.related_model, Trail)}
    found: set[int] = set()
    for model, column in columns | given_up.keys():
        rows = model._default_manager.filter(**{f"{column}__in": files}).order_by()
        if (model, column) in given_up:
            rows = rows.exclude(pk__in=given_up[model, column].order_by().values("pk"))
        found |= set(rows.values_list(column, flat=True))
    return found
