"""Finds the departments named in a presenter (説明担当課) stored only as text: in imported minutes, and up to 1.1.0."""

from collections import defaultdict
from datetime import date

from django.utils import timezone

from councils.agenda.presenters import SEPARATOR
from councils.models import Presenter
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import each_with_predecessors


class PresenterMatcher:
    """Matches the text of an agenda item's presenter to departments.

    Only exact names match, as in release 1.1.0, so that a link gives nobody access who did not have it.
    """

    def __init__(self) -> None:
        self._by_name: dict[str, list[Department]] = defaultdict(list)
        self._departments = Department.objects.order_by("pk").in_bulk()
        for department in self._departments.values():
            self._by_name[department.name].append(department)

    def match(self, text: str, day: date, *, is_closed: bool) -> list[Presenter]:
        """Return an agenda item's unsaved Presenters for the names in `text`, in order, linked to any matching
        department.

        Spaces around a name are ignored only for a public item. This keeps the behaviour of release 1.1.0, in which
        such a department was notified of a public item but could not open a closed-session one.
        """
        parts = text.replace("、", SEPARATOR).split(SEPARATOR)
        if not is_closed:
            parts = [part.strip() for part in parts]
        found = []
        matched_until = 0
        for start, part in enumerate(parts):
            # A name may itself contain the separator, as 「人権・男女共同参画課」 does.
            for end in range(start + 1, len(parts) + 1):
                name = SEPARATOR.join(parts[start:end])
                for department in self.departments_named(name, day):
                    found.append(Presenter(department=department, name=name))
                    matched_until = max(matched_until, end)
            if start >= matched_until and part.strip():
                found.append(Presenter(name=part.strip()))
        return found

    def departments_named(self, name: str, day: date) -> list[Department]:
        """Return the department that had `name` on `day`, or all that ever had it if none did.

        If several had the name on that day, return only a department that has since taken over all of them.
        """
        named = self._by_name.get(name, [])
        on_the_day = [department for department in named if department.exists_on(day)]
        if len(on_the_day) <= 1:
            return on_the_day or named
        keys = {department.pk for department in on_the_day}
        lines = each_with_predecessors(self._departments, day=timezone.localdate())
        return [self._departments[key] for key, line in lines.items() if keys <= line]
