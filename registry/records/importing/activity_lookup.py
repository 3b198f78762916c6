"""Looks up registered activities (業務登録) by the names and numbers used in an imported file."""

import difflib
from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date

from nerima_core.common.text import name_key
from registry.activities.models import ActivityVersion
from registry.records.register.hits import read_number

# Ranking takes some milliseconds a name; a file with more unknown names than this is the wrong file.
_MOST_RANKED = 200


@dataclass(frozen=True)
class ActivityReference:
    """An activity as a record names it. `activity_id` is None if an older record names an unregistered activity."""

    activity_id: int | None
    name: str
    number: str = ""
    department_id: int | None = None
    abolished_on: date | None = None

    def __str__(self) -> str:
        return self.name

    @property
    def key(self) -> int | str:
        """A key that identifies the activity across renamings: its pk, or its normalized name if it is
        not registered.
        """
        return self.activity_id or name_key(self.name)


class ActivityLookup:
    """An index of all registered activities by number and by current and former names, loaded in one query."""

    def __init__(self) -> None:
        versions = ActivityVersion.objects.filter(valid_from__isnull=False).order_by("valid_from", "pk")
        rows = list(
            versions.values_list(
                "activity", "name", "activity__number", "department", "abolished_on", "department__name"
            )
        )
        self.by_id = {row[0]: ActivityReference(row[0], row[1], row[2] or "", row[3], row[4]) for row in rows}
        self._by_number = {one.number: one for one in self.by_id.values() if one.number}
        self._by_name: dict[str, dict[int, ActivityReference]] = defaultdict(dict)
        self._departments: dict[int | None, set[int]] = defaultdict(set)
        for pk, name, _, department, _, _ in rows:
            now = self.by_id[pk]
            self._by_name[name_key(name)][pk] = ActivityReference(
                pk, name, now.number, now.department_id, now.abolished_on
            )
            self._departments[pk].add(department)
        self.labels = self._labels({row[0]: row[5] for row in rows})
        self._by_label = {name_key(label): self.by_id[pk] for pk, label in self.labels.items()}
        self._ranked: dict[str, list[str]] = {}

    def _labels(self, departments: dict[int, str]) -> dict[int, str]:
        """Return a dict from activity pk to a unique label: its name, with its number or department
        added where needed.
        """
        labels = {
            pk: one.name
            if len(self._by_name[name_key(one.name)]) == 1
            else f"{one.name}（{one.number or departments[pk]}）"
            for pk, one in self.by_id.items()
        }
        bearers = Counter(map(name_key, labels.values()))
        return {
            pk: label if bearers[name_key(label)] == 1 else f"{label}（管理番号{pk}）" for pk, label in labels.items()
        }

    def label(self, business: ActivityReference) -> str:
        """Return the activity's unique label, which `named` also accepts."""
        return self.labels.get(business.activity_id or 0, business.name)

    def numbered(self, text: str) -> ActivityReference | None:
        """Return the activity with this activity number (業務登録番号) in any spelling, or None."""
        return self._by_number.get(read_number(text))

    def named(self, text: str) -> list[ActivityReference]:
        """Return the activities whose current or former name is `text`, or else the one whose `label()` is `text`.

        A result that matched by name has that name, even if it is a former one.
        """
        key = name_key(text)
        if key in self._by_name:
            return list(self._by_name[key].values())
        return [self._by_label[key]] if key in self._by_label else []

    def has_run(self, department_id: int, business: ActivityReference) -> bool:
        """Return whether the activity belongs, or ever belonged, to the department."""
        return department_id in self._departments[business.activity_id]

    def nearest(self, text: str) -> list[str]:
        """Return the labels of up to three activities whose names resemble `text`, the most similar first.

        Once `_MOST_RANKED` different texts have been looked up, a new one gives `[]`.
        """
        if text not in self._ranked and len(self._ranked) < _MOST_RANKED:
            keys = difflib.get_close_matches(name_key(text), self._by_label, n=3, cutoff=0.5)
            self._ranked[text] = [self.label(self._by_label[key]) for key in keys]
        return self._ranked.get(text, [])
