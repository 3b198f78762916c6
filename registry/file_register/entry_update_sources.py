"""The fields of a file that copy a fact: its section and organ names, and the three service counters (窓口).

See `registry.activities.entry_updates`.
"""

from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from datetime import date, datetime
from itertools import pairwise
from types import SimpleNamespace as Row

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet

from nerima_core.common import service_counter
from nerima_core.common.municipality import Municipality
from nerima_core.common.text import name_key
from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department, Succession, Ward
from registry.activities.entry_updates.departments import Units, cause_of, matches_current_name
from registry.activities.entry_updates.sources import Cause, CopiedFactSource, Outdated, ValueChange, register
from registry.activities.models import ActivityTransfer
from registry.activities.transfers.undo_log import UndoLog
from registry.file_register.defaults import COUNTERS, settings_office
from registry.file_register.models import FilePolicy, PersonalFileVersion, PublicEntry
from registry.file_register.services import publishing, transfers
from registry.file_register.services.corrections import FILES
from registry.filing.states import FilingStatus


class FileSource(CopiedFactSource):
    """Base class for finding and updating outdated text, such as a section's name, in personal information files.

    An update is not counted as a change (変更). It also amends (修正) the file's published entry, unless that entry was
    already outdated in other ways or the file may not be published.
    """

    register = FILES

    @staticmethod
    def update(pk: int, values: Mapping[str, object], log: UndoLog) -> None:
        transfers.change_from(PersonalFileVersion.objects.get(pk=pk), values, log)

    @staticmethod
    def publishing(identity: int, write: WriteContext) -> AbstractContextManager[None]:
        return publishing.entry_following(identity, write)


def _municipality_history() -> list[tuple[datetime, Municipality]]:
    """Return the time and the municipality's settings of each save of those settings, oldest first."""
    return [(row.history_date, row.instance.facts) for row in Ward.history.order_by("history_id")]


@register
class SectionNames(FileSource):
    """Finds the personal information files whose department, section name or organ name has become outdated.

    The cause is a reorganization or a renaming. After a department's split, or where a person wrote the name freely,
    the file is left to be renamed individually (名称の変更).
    """

    fields, reads, saved_in = ["section_name", "organ_name"], ["department_id"], [Department, Ward]

    def __init__(self) -> None:
        self.units, self.wards = Units(), [ward for _, ward in _municipality_history()] or [Municipality()]
        self.days = self.units.days
        self.has_changed = self.units.has_changed or len({(ward.name, ward.kind) for ward in self.wards}) > 1

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        unit, since = self.units.heir(held.department_id, day)
        if unit is None:
            return
        organ = self.wards[-1].qualified(unit.lineage[-1].name.removesuffix("部局"))
        is_right = not held.section_name or matches_current_name(
            held.section_name, unit, unit.name, self.wards[-1].name
        )
        renamed = None if is_right else self.units.cause(held.section_name, unit.pk, day, self._sections)
        if since and not (is_right or renamed):
            return
        moved = cause_of(since) if since else None
        if moved:
            line = ValueChange("所管課", self.units.present[held.department_id].full_name, unit.full_name)
            yield Outdated(moved, {"department_id": unit.pk}, line)
        if renamed:
            yield self.text(moved or renamed, held, "section_name", unit.full_name)
        is_other = name_key(held.organ_name) != name_key(organ)
        if is_other and (cause := self.units.cause(held.organ_name, unit.pk, day, self._organs)):
            yield self.text(moved or cause, held, "organ_name", organ)

    def _sections(self, pk: int) -> set[str]:
        return {first + name for name in self.units.names(pk) for first in ("", *(one.name for one in self.wards))}

    def _organs(self, pk: int) -> set[str]:
        return {ward.qualified(name.removesuffix("部局")) for name in self.units.organs(pk) for ward in self.wards}


@register
class Counters(FileSource):
    """Finds the personal information files whose register entry still names a former service counter (窓口).

    The current counters come from the `FilePolicy` setting. If it names none for disclosure requests, the counter and
    address in the municipality's settings are used.
    """

    fields, saved_in = COUNTERS, [FilePolicy, Ward]

    def __init__(self) -> None:
        self.trail = list(FilePolicy.history.order_by("history_id"))
        self.policies = {row.id: row for row in self.trail}
        self.days = [day for row in self.policies.values() for day in (row.valid_from, row.valid_to) if day]
        self.common = {name: self._common_before_policy(name) for name in COUNTERS}
        self.of_settings, self.former_settings = self._settings()
        self.has_changed = bool(self.trail) or len(self.former_settings) > 1

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        begun = {pk: row for pk, row in self.policies.items() if (row.valid_from or day) <= day}
        policy = next((row for row in begun.values() if day < (row.valid_to or date.max)), None)
        for name in COUNTERS:
            new, since = getattr(policy, name, ""), getattr(policy, "valid_from", None)
            earlier = {name_key(getattr(row, name)) for row in self.trail if row.id in begun} | self.common[name]
            if name == "request_office":
                earlier = self.former_settings | (earlier if new else set())
                new, since = (new, since) if new else (self.of_settings, None)
            if new and name_key(getattr(held, name)) in earlier - {"", name_key(new)}:
                yield self.text(Cause("counter", since, "窓口の変更"), held, name, new)

    def _common_before_policy(self, name: str) -> set[str]:
        """Return the service counter texts that most files had in the field `name` before `FilePolicy` supplied one.

        The majority is taken twice: before the policy's first text, and before its latest. The second matters because
        files imported in between have their own text.
        """
        first_saves: dict[str, datetime] = {}
        for row in (one for one in self.trail if getattr(one, name)):
            first_saves.setdefault(getattr(row, name), row.history_date)
        moments = list(first_saves.values())
        found = _majority_texts(name, moments[0]) if moments else set()
        return found | (_majority_texts(name, moments[-1], least=2) if len(moments) > 1 else set())

    @staticmethod
    def _settings() -> tuple[str, set[str]]:
        """Return the service counter for disclosure requests that the municipality's settings give a new file.

        The second value is the set of the normalized texts that this counter has had.
        """
        saves = [(moment, ward) for moment, ward in _municipality_history() if ward.address]
        if not saves:
            return "", set()
        places = service_counter.places()
        present = saves[-1][1]
        given = {name_key(settings_office(ward, place)) for _, ward in saves for place in {"", *places}}
        for (_, old), (moment, new) in pairwise(saves):
            if old.address != new.address:
                typed = {text for text in _majority_texts("request_office", moment) if name_key(old.address) in text}
                given |= {text for text in typed if name_key(present.address) not in text}
        return settings_office(present, ["", *places][-1]), given


def _majority_texts(name: str, moment: datetime, least: int = 1) -> set[str]:
    """Return the normalized text that most personal information files had in the field `name` before `moment`.

    The result is a set, which is empty unless a majority, and at least `least` files, share a text. Until a setting is
    saved, that text stands in for the setting, as it does for a new file.
    """
    said = PersonalFileVersion.history.filter(history_date__lt=moment, status=FilingStatus.REGISTERED)
    said = said.exclude(**{name: ""}).order_by()
    files, counts = Count("file_id", distinct=True), dict[str, int]()
    for text, count in said.values_list(name).annotate(count=files):
        counts[name_key(text)] = counts.get(name_key(text), 0) + count
    total = said.aggregate(total=files)["total"] if len(counts) > 1 else 0
    return {text for text, count in counts.items() if count >= least and 2 * count > total}


@register
class TransferredNames(FileSource):
    """Finds the personal information files that moved to another section but are published with the old one's name."""

    fields, reads = [], ["section_name", "replaces__section_name", "valid_from"]

    def __init__(self) -> None:
        self.transfers = list(ActivityTransfer.objects.standing().values_list("on", "reason"))
        self.has_changed = bool(self.transfers) or Succession.objects.exists()  # a split moves files too

    def rows(self, today: date) -> QuerySet:
        says_former = Exists(PublicEntry.objects.as_of(today).filter(version=OuterRef("replaces")))
        moved = PersonalFileVersion.objects.as_of(today).filter(says_former, moved=True)
        exists = Q(department__valid_to=None) | Q(department__valid_to__gt=today)
        return moved.filter(exists).exclude(section_name=F("replaces__section_name"))

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        line = ValueChange("公表している組織の名称", held.replaces__section_name, held.section_name)
        reasons = dict.fromkeys(reason for on, reason in self.transfers if on == held.valid_from)
        yield Outdated(Cause("transfer", held.valid_from, "所管課の変更", reason="、".join(reasons)), {}, line)
