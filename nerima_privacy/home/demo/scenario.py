"""Shared context for loading the sample data: the day of loading, the fixture, and the rows that it names."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import date, datetime, time, timedelta
from functools import cached_property
from typing import Any
from unittest.mock import patch
from uuid import UUID, uuid4, uuid5

from django.db import connection
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.working_days import is_closed, working_day_on_or_after
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.demo import read_samples, read_ward
from nerima_core.organization.models import Department, Role
from registry.activities.demo import samples
from registry.activities.models import ActivityVersion

ACTION = "load_demo"
_TOKENS = UUID("8a1f5c52-6b0e-4d0b-9c57-2e4f7d3a9b61")


def stable_token(*parts: object) -> UUID:
    """Return a UUID derived from `parts`, so that a sample row gets the same token in every load."""
    return uuid5(_TOKENS, "/".join(map(str, parts)))


def placeholder_letter(place: int) -> str:
    """Return the full-width letter (Ａ, Ｂ, …) for index `place`, used as a placeholder name."""
    return chr(ord("Ａ") + place % 26)


class Scenario:
    """A demo ward's fixture of samples (`data`), with helpers for dates relative to `today` and for row lookups."""

    def __init__(self, ward: str, data: Mapping[str, Any], today: date) -> None:
        self.ward, self.data, self.today = ward, data, today
        self.year = fiscal_year.of(today)
        self.last_year, self._begun = self.year - 1, timezone.now()

    @contextmanager
    def acting(self, role: Role, day: date, department: Department | None = None, hour: int = 10) -> Iterator[Any]:
        """Set the clock back to `day` and `hour`, and yield the demo user with `role`, or SYSTEM if there is none.

        The clock is patched for the whole process, which does nothing but load the demo. The audit trail cannot be
        given a date in any other way.
        """
        now, start = timezone.now, timezone.make_aware(datetime.combine(day, time(hour)))
        with patch.object(timezone, "now", lambda: min(start + (now() - self._begun), now())), request_id(uuid4().hex):
            yield next(iter(holders([role], self.today, department)), SYSTEM)
        connection.finish()  # type: ignore[attr-defined]  # or the chain would hold the steps by table, not by time

    def before(self, days: int) -> date:
        """Return the last working day that is at least `days` days before today."""
        day = self.today - timedelta(days=days)
        while is_closed(day):
            day -= timedelta(days=1)
        return day

    def ago(self, days: int) -> date:
        """Return the last working day at least `days` days ago, or the first day of this fiscal year if that is later.

        The limit keeps open cases out of last year's report.
        """
        return max(self.before(days), fiscal_year.first_day(self.year))

    def ahead(self, days: int) -> date:
        """Return the first working day that is at least `days` days after today."""
        return working_day_on_or_after(self.today + timedelta(days=days))

    def into(self, year: int, days: int) -> date:
        """Return the first working day at least `days` days into fiscal `year`, or today if that day is still ahead."""
        return min(working_day_on_or_after(fiscal_year.first_day(year) + timedelta(days=days)), self.today)

    @cached_property
    def departments(self) -> dict[str, Department]:
        """A dict from each department's key in the ward's fixture to its Department."""
        by_name = {row.name: row for row in Department.objects.select_related("parent__parent")}
        return {item["key"]: by_name[item["name"]] for item in read_ward(self.ward)["departments"]}

    @cached_property
    def activities(self) -> dict[tuple[str, str], ActivityVersion]:
        """The demo's generated activities, keyed by the (theme, kind of work) that each was generated from.

        Only those in force since before April 2022 are included.
        """
        rows = ActivityVersion.objects.as_of(self.today).filter(valid_from__lt=fiscal_year.first_day(2022))
        by_name = {row.name: row for row in rows.select_related("activity", "department__parent__parent")}
        made = samples(read_samples(self.ward))
        return {(one.theme, one.work["word"]): by_name[one.name] for one in made if one.name in by_name}

    def activity(self, key: list[str]) -> ActivityVersion:
        """Return the sample activity that the fixture names as [theme, kind of work]."""
        theme, work = key
        return self.activities[theme, work]
