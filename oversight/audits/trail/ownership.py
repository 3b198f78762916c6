"""Finds the activity (業務) or department that a changed row belongs to, by following foreign keys.

Names cannot tell this, because two departments may each have an activity of the same name.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import cache, reduce
from itertools import batched, compress
from operator import or_
from typing import Any, NamedTuple

from django.contrib.contenttypes.models import ContentType
from django.db.models import Exists, Model, Q

from disclosures.models import DisclosureRequest, Referral
from nerima_core.common import business_number
from nerima_core.history.chain import tables
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Department, User
from oversight.audits.models import IndexedChange
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.records.models import Proposal
from registry.records.sheets.kinds import KINDS

_SHEETS = [kind.model for kind in KINDS.values()]
# An entry has no owner of its own. Its versions, which point to it by these fields, have one.
_VERSIONS_OF: dict[type[Model], list[tuple[Any, str]]] = {
    Activity: [(ActivityVersion, "activity")],
    PersonalFile: [(PersonalFileVersion, "file")],
    **{kind.identity_model: [(kind.model, kind.identity)] for kind in KINDS.values()},
}
# An incident or an assessment may name an activity, but is not one of its records.
_REGISTER_APPS = ("registry", "records", "file_register")
_KEYS_AT_ONCE = 500
_FILTERS = ResultCache[Q](ignoring=[ContentType._meta.db_table], room=8)


class _Route(NamedTuple):
    """A way from a model to its owner: in the table `history`, `key` is the model's key and `lookup` the owner."""

    history: Any
    key: str
    lookup: str


def of_departments(departments: Collection[int]) -> Q:
    """Return a Q object for the indexed changes of the rows that belong, or once belonged, to these departments."""
    return _owned_by(Department, departments)


def of_activity_number(word: str) -> Q | None:
    """Return a Q object for the indexed changes of the activity with this number (業務登録番号) and of its records.

    Return None if no activity has the number, or had it.
    """
    try:
        number = business_number.parse(word).number
    except business_number.BusinessNumberError:
        return None
    holders = set(Activity.objects.filter(number=number).values_list("pk", flat=True))
    holders = holders or set(Activity.history.filter(number=number).values_list("id", flat=True))
    if not holders:
        return None
    found = _owned_by(Activity, holders)
    for model in _SHEETS:  # an imported sheet may print the number without being linked to the activity
        unlinked = model._base_manager.filter(activity=None, activity_number=number)
        found |= Q(register=model._meta.label_lower, record__in=unlinked.values("pk"))
    # As a subquery, these few changes are found by their records. SQLite would otherwise try all of an actor's.
    return Q(pk__in=IndexedChange.objects.filter(found).values("pk"))


def activity_numbers(rows: Sequence[IndexedChange]) -> dict[tuple[str, int], str]:
    """Return a dict from (register, record) to the numbers of the activities that the row belongs to."""
    keys: dict[str, set[int]] = defaultdict(set)
    for row in rows:
        keys[row.register].add(row.record)
    owners: dict[tuple[str, int], set[int]] = defaultdict(set)
    for register, records in keys.items():
        for route in _routes(Activity).get(register, ()):
            for batch in batched(records, _KEYS_AT_ONCE):
                written = route.history.objects.filter(**{f"{route.key}__in": batch}).order_by()
                for record, activity in written.values_list(route.key, route.lookup).distinct():
                    owners[register, record].add(activity)
    numbers = {pk: number for pk, number in Activity.objects.values_list("pk", "number") if number} if owners else {}
    return {key: "、".join(sorted(numbers[pk] for pk in found if pk in numbers)) for key, found in owners.items()}


def _owned_by(owner: type[Model], keys: Collection[int]) -> Q:
    return _FILTERS.get((owner, frozenset(keys)), lambda: _build_filter(owner, keys))


def _build_filter(owner: type[Model], keys: Collection[int]) -> Q:
    """Return a Q object for the indexed changes of the rows that belong, or once belonged, to these owners.

    Most of the routes lead to no row. They are left out, because each query of a page would compile them again and try
    them on every change.
    """
    routes = [
        (register, history.objects.filter(**{f"{lookup}__in": keys}).values(key))
        for register, own in _routes(owner).items()
        for history, key, lookup in own
    ]
    probes = [Exists(records) for _, records in routes]
    (answers,) = ContentType.objects.order_by().values_list(*probes)[:1]  # any table that has a row
    found = [Q(register=register, record__in=records) for register, records in compress(routes, answers)]
    return reduce(or_, found, Q(pk__in=[]))


@cache
def _routes(owner: type[Model]) -> dict[str, list[_Route]]:
    """Return a dict from each tracked model's label to its routes to `owner`.

    The routes begin in history tables, which also have the rows that were struck out, and former owners.
    """
    found = {}
    for history in tables().values():
        model = history.instance_type
        if owner is Activity and model._meta.app_label not in _REGISTER_APPS:
            continue
        if model is owner:
            routes = [_Route(history, "id", "id")]
        else:
            routes = [_Route(history, "id", lookup) for lookup in _lookups_upward(model, owner, ())]
            for child, name in _children(model, owner):
                routes += [_Route(child.history.model, name, path) for path in _lookups_upward(child, owner, (model,))]
        found[model._meta.label_lower] = routes
    return found


def _children(model: type[Model], owner: type[Model]) -> list[tuple[Any, str]]:
    """Return the models whose rows give a row of `model` its owner, each with its foreign key to `model`."""
    if model is Proposal and owner is Activity:
        return [(sheet, "proposal") for sheet in _SHEETS]
    if model is DisclosureRequest:
        return [(Referral, "case")]
    return _VERSIONS_OF.get(model, [])


def _lookups_upward(model: type[Model], owner: type[Model], visited: tuple[type[Model], ...]) -> Iterator[str]:
    """Yield the lookups from `model` to `owner` by its own foreign keys, and by the rows that it is part of."""
    links = [field for field in model._meta.concrete_fields if field.is_relation]
    direct = [field for field in links if field.related_model is owner and field.name != "organ"]
    yield from (field.name for field in direct)
    # Another key, such as a sheet's `transferred_to`, names an owner in addition to that of the parent row.
    is_decided = any(field.name == owner._meta.model_name and (owner is Activity or not field.null) for field in direct)
    if is_decided or model in _VERSIONS_OF:
        return
    parents = [field for field in links if _is_parent(field.related_model) and field.related_model is not model]
    # An optional key names a parent only where there is no required one, as in a comment on either of two sheets.
    for field in [field for field in parents if not field.null] or parents:
        parent: Any = field.related_model
        if parent in (owner, *visited) or (model, field.name) in _VERSIONS_OF.get(parent, ()):
            continue
        yield from (f"{field.name}__{path}" for path in _lookups_upward(parent, owner, (*visited, model)))
        for child, name in _children(parent, owner):
            back = f"{field.name}__{child._meta.get_field(name).related_query_name()}"
            yield from (f"{back}__{path}" for path in _lookups_upward(child, owner, (*visited, model, parent)))


def _is_parent(model: object) -> bool:
    return hasattr(model, "history") and model not in (User, Department)
