"""Looks up the texts that a new version was copied from.

A new version begins as a copy of the one that it replaces, so its first history row has every value, changed or not.
"""

from collections.abc import Collection

from django.apps import apps
from django.db.models import CharField, OuterRef, Subquery, TextField

from oversight.audits.trail.internal_fields import indexed_fields


def former_texts(register: str, keys: Collection[int]) -> dict[int, dict[str, str]]:
    """Return {version id: {field label: text}} with the free texts that the versions in `keys` were copied from.

    These are the texts of the replaced version, as they were when the new version was created. A version that replaces
    none is omitted.
    """
    history = apps.get_model(register).history
    replaced = history.filter(id=OuterRef("replaces_id"), history_date__lte=OuterRef("history_date"))
    copies = history.filter(id__in=keys, history_type="+", replaces__isnull=False).order_by()
    sources = dict(copies.values_list("id", Subquery(replaced.order_by("-history_id").values("history_id")[:1])))
    tracked = {field.name for field in history.model.tracked_fields}
    names = {
        label: field.name
        for label, field in indexed_fields(register).items()
        if type(field) in (CharField, TextField) and field.editable and not field.choices and field.name in tracked
    }
    rows = history.filter(pk__in=sources.values()).order_by().values_list("pk", *names.values())
    texts = {pk: dict(zip(names, values, strict=True)) for pk, *values in rows}
    return {key: texts[source] for key, source in sources.items() if source in texts}
