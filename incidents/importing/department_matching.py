"""Matches the names in an import file's department (所管) cells to the organization's departments."""

from collections.abc import Iterable, Sequence
from datetime import date
from difflib import get_close_matches

from incidents.cases.sharing import Shared, line_of
from incidents.cases.tying import tied
from incidents.models import IncidentDepartment
from incidents.publication.told import Told
from nerima_core.common.text import name_key
from nerima_core.common.wareki import PartialDate
from nerima_core.exchange.cells import UnknownValueError
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.organization.models import Department, DepartmentKind

# A suffix on a name, meaning that the department no longer exists and only its name is stored.
NAME_ONLY = "（名称のみ）"
_NEAREST = 3


def names_key(text: str) -> str:
    """Return a comparison key for department names that ignores spaces, "・" and the suffix （名称のみ）.

    That suffix marks a name that is kept as text, without being linked to a department.
    """
    return name_key(text.replace(NAME_ONLY, "")).replace("・", "")


class DepartmentDirectory:
    """A lookup of all past and current departments by name, for an import.

    If `asks` is set, a name that matches no department or several becomes a question to the user. Otherwise it is kept
    as text.
    """

    def __init__(self, today: date, *, asks: bool) -> None:
        self.book, self.today, self.asks = DepartmentBook(), today, asks
        self._nearest: dict[str, list[str]] = {}
        sections = (row for row in self.book.rows.values() if row.kind == DepartmentKind.SECTION)
        self.labels = {self.book.label(row): row.name for row in sections if row.exists_on(today)}

    def knows(self, name: str) -> bool:
        """Return whether any section (課), past or current, has had this name."""
        return any(row.kind == DepartmentKind.SECTION for row in self.book.by_key.get(name_key(name), []))

    def tied(self, shared: Iterable[Shared | IncidentDepartment], day: PartialDate) -> dict[str, Department]:
        """Return a dict from name in `shared` to the department that it refers to for an incident on `day`.

        A name that matches no department, or several, is left out.
        """
        return tied(self.book, [one.name for one in shared], day, self.today)

    def are_same(self, said: Sequence[Shared], stored: Sequence[Shared | IncidentDepartment], day: PartialDate) -> bool:
        """Return whether an imported cell names the same departments as the stored incident, in any
        order or spelling.
        """
        if names_key("".join(one.name for one in said)) == names_key("".join(one.name for one in stored)):
            return True
        known = self.tied([*said, *stored], day)
        ours, theirs = ({known.get(one.name) or names_key(one.name) for one in names} for names in (said, stored))
        return ours == theirs

    def with_stored_spelling(self, said: Sequence[Shared], stored: Sequence[Shared], told: Told | None) -> list[Shared]:
        """Return the imported departments with the names to store, keeping the incident's spelling for those it already
        has.

        If `told` is None, return them unchanged. Raises UnknownValueError if `asks` is set and a new name that is not
        marked （名称のみ） matches no single department.
        """
        if told is None:
            return list(said)
        known = self.tied([*said, *stored], told.occurred_on)
        before = {known.get(one.name) or names_key(one.name): one.name for one in stored}
        found: dict[Department | str, Shared] = {}
        for one in said:
            key = known.get(one.name) or names_key(one.name)
            if self.asks and key not in before and one.name not in known and not one.name.endswith(NAME_ONLY):
                raise self._question(one, told.occurred_on)
            name = before.get(key) or one.name.removesuffix(NAME_ONLY).strip()
            # Statistics group by name, so use the department's own spelling. A printed table's names stay as printed.
            if self.asks and isinstance(key, Department) and key not in before:
                name = key.name if self.tied([Shared(key.name)], told.occurred_on).get(key.name) == key else name
            found.setdefault(key, one._replace(name=name))
        return list(found.values())

    def _question(self, unknown: Shared, day: PartialDate) -> UnknownValueError:
        """Return the error that asks the user to choose a department for an unknown or ambiguous imported name.

        The closest names come first. Each choice keeps the department's stated role in the incident.
        """
        name = unknown.name
        bearers = self.book.bearers(name, day.end or self.today) or self.book.bearers(name, self.today)
        if bearers:
            first = [self.book.path(row) for row in bearers]
            message = f"「{name}」という組織は{len(bearers)}つあります。つぎの中から選択してください："
        else:
            if name not in self._nearest:
                close = get_close_matches(name, set(self.labels.values()), _NEAREST)
                self._nearest[name] = [label for one in close for label, own in self.labels.items() if own == one]
            first = self._nearest[name]
            message = f"「{name}」という組織はありません。組織を選択するか、名称だけを残してください："
        first = [*first, f"{name}{NAME_ONLY}"]
        choices = [line_of(unknown._replace(name=choice)) for choice in dict.fromkeys([*first, *self.labels])]
        return UnknownValueError(message + "、".join(f"「{choice}」" for choice in first), choices, line_of(unknown))
