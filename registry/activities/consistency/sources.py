"""The other entries of a relation, as they stand and as they would once a filing is accepted."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from registry.activities.models import ActivityVersion, FiledVersion

type Version = Any  # of an activity, a file or a record
type Entries = list[list[Version]]  # each entry's versions, oldest first
NOTICE = timedelta(days=30)  # so long before an accepted end it counts, since mending what depends on it takes time


@dataclass(frozen=True)
class RelatedVersions:
    """The versions of `model` whose lookup `there` gives what a row has in `here`.

    identity   their foreign key to the entry
    title      the columns of an entry's name; the first that is filled is shown
    condition  of the link itself
    ends       which versions are ends that have been accepted
    """

    noun: str
    model: type[Version]
    identity: str
    here: str
    there: str
    title: Sequence[str] = ("name",)
    condition: Q | None = None
    ends: Q | None = None

    def linked(self, *conditions: Q | Exists) -> QuerySet:
        """For a subquery: the versions that are linked to a row, in any state."""
        link = Q((self.there, OuterRef(self.here)))
        versions: QuerySet = self.model.objects.filter(link, self.condition or Q(), *conditions)
        return versions.order_by()

    def exists(self, *conditions: Q | Exists) -> Q:
        """Whether a row has such a version that was put into force."""
        return Q(Exists(self.linked(Q(valid_from__isnull=False), *conditions)))

    def key(self, version: Version) -> str:
        """The same for all versions of an entry."""
        return f"{self.identity}-{version.serializable_value(self.identity)}"

    def named(self, version: Version) -> str:
        """Its kind and name."""
        return f"{self.noun}「{next(filter(None, (getattr(version, name) for name in self.title)), '')}」"


def activity_of(field: str = "activity", noun: str = "業務") -> RelatedVersions:
    """The activity that a row names in `field`."""
    return RelatedVersions(noun, ActivityVersion, "activity", here=field, there="activity")


@dataclass(frozen=True)
class RegisterSnapshot:
    """The registers on `day`, with the undecided versions in `pending` taken as accepted."""

    day: date
    pending: Sequence[Version] = ()

    def entries(self, source: RelatedVersions, rows: Sequence[Version], columns: Sequence[str] | None) -> list[Entries]:
        """For each row. It reads `columns` beside names and periods, or with None whole versions."""
        keys = [row.serializable_value(source.here) for row in rows]
        found: dict[int, dict[str, list[Version]]] = defaultdict(lambda: defaultdict(list))
        stored = list(self._versions(source, {*keys} - {None}, columns))
        ending = self._ending(source, stored)
        for version in stored:
            version.is_ending = version.pk in ending
            earlier = found[version.linked_to][source.key(version)]
            if version.ends_on is None:
                version.valid_from = version.valid_from or self.day
                earlier.append(version)
            elif earlier:  # an activity or a file names its first day without force, a record its last day
                days = 0 if isinstance(version, FiledVersion) else 1
                earlier[-1].valid_to, earlier[-1].is_ending = version.ends_on + timedelta(days=days), True
        return [[versions for versions in found[key].values() if versions] for key in keys]

    def is_over(self, version: Version) -> bool:
        """Of one that `entries` gave. A period that merely runs out may yet be renewed, so it gets no notice."""
        return version.valid_to is not None and (version.valid_to <= self.day or version.is_ending)

    def _ending(self, source: RelatedVersions, versions: Sequence[Version]) -> set[int]:
        """Those whose accepted end is near. Mostly none can be, and then no step of a proposal renews the result."""
        near = [one.pk for one in versions if one.valid_to and self.day < one.valid_to <= self.day + NOTICE]
        if not (source.ends and near):
            return set()
        ends = source.model.objects.filter(source.ends, replaces__in=near, ends_on__lt=self.day + NOTICE)
        return set(ends.values_list("replaces", flat=True))

    def _versions(self, source: RelatedVersions, keys: set[int], columns: Sequence[str] | None) -> QuerySet:
        stored = source.model.objects
        pending = [one.pk for one in self.pending if isinstance(one, source.model)]
        counts = Q(valid_from__isnull=False) | Q(pk__in=pending)
        versions: QuerySet = stored.filter(Q((f"{source.there}__in", keys)), source.condition or Q(), counts)
        versions = versions.annotate(linked_to=F(source.there))
        if columns is not None:
            versions = versions.only(source.identity, "valid_from", "valid_to", "ends_on", *source.title, *columns)
        return versions.exclude(valid_to=F("valid_from")).order_by(F("valid_from").asc(nulls_last=True), "pk")
