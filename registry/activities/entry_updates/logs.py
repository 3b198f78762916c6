"""Helpers for an entry update's undo log: digests that detect later changes to an entry, and the row locks."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from typing import Any

from registry.activities.entry_updates.sources import SOURCES, CopiedFactSource, copied_fields
from registry.filing.states import FilingStatus

Logged = Mapping[str, Any]  # one entry's record in `EntryUpdate.undo_log`


def source_of(entry: Logged) -> type[CopiedFactSource]:
    """Return a class that can write to the register of `entry`, an item in a bulk update's log.

    Any will do, because all such classes of one register write and publish in the same way.
    """
    return next(source for source in SOURCES if source.register.identity == entry["register"])


def state_digests(logged: Sequence[Logged]) -> list[str]:
    """Return a digest of each logged register entry's versions, except withdrawn ones, as they are stored now.

    It covers their status, period, owner and copied fields. An undo of a bulk update uses it to tell whether the entry
    has changed since. Takes one query for each register.
    """
    versions: dict[tuple[str, int], list[object]] = defaultdict(list)
    for source in {source_of(entry) for entry in logged}:
        register = source.register
        keys = [entry["identity"] for entry in logged if entry["register"] == register.identity]
        rows = register.model.objects.filter(**{f"{register.identity}__in": keys}).order_by("pk")
        columns = ["pk", "status", "valid_from", "valid_to", source.owner_column, "replaces"]
        columns += copied_fields(register.model)
        for identity, *values in rows.exclude(status=FilingStatus.WITHDRAWN).values_list(register.identity, *columns):
            versions[register.identity, identity].append(list(map(str, values)))
    return [sha256(repr(versions[entry["register"], entry["identity"]]).encode()).hexdigest() for entry in logged]


def lock(entries: Iterable[tuple[type[CopiedFactSource], int]]) -> None:
    """Lock the rows and the versions of the given entries, each a (source class, primary key) pair.

    The order is that of `Register.locked`: the entry's row before its versions, and activities before files.
    """
    keys = defaultdict(list)
    for source, identity in entries:
        keys[source.register].append(identity)
    for register in sorted(keys, key=lambda register: register.identity):
        identities = register.model._meta.get_field(register.identity).related_model.objects
        versions = register.model.objects.filter(**{f"{register.identity}__in": keys[register]})
        for rows in (identities.filter(pk__in=keys[register]), versions):
            list(rows.select_for_update().order_by("pk").values_list("pk"))
