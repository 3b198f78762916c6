"""Loads the related entries that a constraint compares a row with, as stored or as if pending filings were accepted."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from registry.activities.models import ActivityVersion, FiledVersion

type Version = Any  # a version of an activity, a file or a record
type Entries = list[list[Version]]  # each entry's versions, oldest first
NOTICE = timedelta(days=30)  # an accepted end counts this long in advance, since fixing what depends on it takes time


@dataclass(frozen=True)
class RelatedVersions:
    """Describes how a consistency check finds a row's related register entries, such as a record's activity.

    They are the versions of `model` whose lookup `there` equals the row's field `here`.

    identity   the versions' foreign key to their entry
    title      the columns that name an entry; the first that is filled in is shown
    condition  a further filter that the versions must satisfy
    ends       selects the versions that are accepted terminations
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
        """Return the versions, in any state, that are linked to the outer query's row, for use as a subquery."""
        link = Q((self.there, OuterRef(self.here)))
        versions: QuerySet = self.model.objects.filter(link, self.condition or Q(), *conditions)
        return versions.order_by()

    def exists(self, *conditions: Q | Exists) -> Q:
        """Return a Q for the rows that have a linked version that meets `conditions` and has been put into force."""
        return Q(Exists(self.linked(Q(valid_from__isnull=False), *conditions)))

    def key(self, version: Version) -> str:
        """Return a string that identifies the version's entry, and is the same for all its versions."""
        return f"{self.identity}-{version.serializable_value(self.identity)}"

    def named(self, version: Version) -> str:
        """Return the entry's kind and name for a message, such as 業務「…」."""
        return f"{self.noun}「{next(filter(None, (getattr(version, name) for name in self.title)), '')}」"


def activity_of(field: str = "activity", noun: str = "業務") -> RelatedVersions:
    """Return the link from a row to the versions of the activity that its foreign key `field` refers to."""
    return RelatedVersions(noun, ActivityVersion, "activity", here=field, there="activity")


@dataclass(frozen=True)
class RegisterSnapshot:
    """The registers as of `day`, with the undecided versions in `pending` treated as accepted."""

    day: date
    pending: Sequence[Version] = ()

    def entries(self, source: RelatedVersions, rows: Sequence[Version], columns: Sequence[str] | None) -> list[Entries]:
        """Return, for each row, its related entries, each as a list of versions from the oldest.

        Only names, periods and `columns` are loaded, or whole versions if `columns` is None.
        """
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
            # for an activity or a file `ends_on` is the first day out of force; for a record, the last day in force
            elif earlier:
                days = 0 if isinstance(version, FiledVersion) else 1
                earlier[-1].valid_to, earlier[-1].is_ending = version.ends_on + timedelta(days=days), True
        return [[versions for versions in found[key].values() if versions] for key in keys]

    def is_over(self, version: Version) -> bool:
        """Return whether a version that `entries` returned has ended, or is being terminated and so counts as ended.

        The termination may be pending or, if the source defines `ends`, accepted and due within `NOTICE` (30 days). A
        period that merely runs out may still be renewed, so it does not count in advance.
        """
        return version.valid_to is not None and (version.valid_to <= self.day or version.is_ending)

    def _ending(self, source: RelatedVersions, versions: Sequence[Version]) -> set[int]:
        """Return the pks of the versions with an accepted termination (`source.ends`) within `NOTICE` (30 days).

        The set is empty if the source has no `ends`. Usually no version ends that soon. The query is then skipped, so
        that proposal steps do not invalidate the cached result.
        """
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
