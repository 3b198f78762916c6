"""所管の照合: the names in a file's 所管 cells against the organization."""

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

# Behind a name: the department no longer exists, and only its name is to be kept.
NAME_ONLY = "（名称のみ）"
_NEAREST = 3


def names_key(text: str) -> str:
    """Names as they are compared, however they are parted."""
    return name_key(text.replace(NAME_ONLY, "")).replace("・", "")


class Directory:
    """The departments of all times. With `asks`, a name that means none or several is a question, else it is kept."""

    def __init__(self, today: date, *, asks: bool) -> None:
        self.book, self.today, self.asks = DepartmentBook(), today, asks
        self._nearest: dict[str, list[str]] = {}
        sections = (row for row in self.book.rows.values() if row.kind == DepartmentKind.SECTION)
        self.labels = {self.book.label(row): row.name for row in sections if row.exists_on(today)}

    def knows(self, name: str) -> bool:
        """Whether a department ever bore the name."""
        return any(row.kind == DepartmentKind.SECTION for row in self.book.by_key.get(name_key(name), []))

    def tied(self, shared: Iterable[Shared | IncidentDepartment], day: PartialDate) -> dict[str, Department]:
        """name → the department that it means for an incident of that date."""
        return tied(self.book, [one.name for one in shared], day, self.today)

    def are_same(self, said: Sequence[Shared], stored: Sequence[Shared | IncidentDepartment], day: PartialDate) -> bool:
        """Whether a cell names the departments of an incident, in whatever order or spelling."""
        if names_key("".join(one.name for one in said)) == names_key("".join(one.name for one in stored)):
            return True
        known = self.tied([*said, *stored], day)
        ours, theirs = ({known.get(one.name) or names_key(one.name) for one in names} for names in (said, stored))
        return ours == theirs

    def spelt(self, said: Sequence[Shared], stored: Sequence[Shared], told: Told | None) -> list[Shared]:
        """The names to store: of a department that the incident has already, its spelling. UnknownValueError."""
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
            # Counts go by name, so one department has one spelling; a printed table's stays as printed.
            if self.asks and isinstance(key, Department) and key not in before:
                name = key.name if self.tied([Shared(key.name)], told.occurred_on).get(key.name) == key else name
            found.setdefault(key, one._replace(name=name))
        return list(found.values())

    def _question(self, unknown: Shared, day: PartialDate) -> UnknownValueError:
        """The nearest names come first; a choice keeps the role that stands behind the name."""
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
