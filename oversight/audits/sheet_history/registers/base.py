"""What the history needs to know of an entry."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import QuerySet

from nerima_core.history.versions import VersionModel
from nerima_core.web.sheet_cells import SheetCells
from oversight.audits.sheet_history.approvals import PLAN_ACCEPTANCES, Request, plan_requests
from oversight.audits.sheet_history.fields import TracedField
from oversight.audits.sheet_history.writes import Write, read_writes
from registry.activities.models import PlanChange
from registry.filing.timeline import timeline_of


@dataclass(frozen=True)
class PageLink:
    words: str
    url: str


@dataclass(frozen=True)
class Comment:
    """A reviewer's comment that went back with a return."""

    version: int | None  # None on another sheet of the same filing
    place: str  # a field's name or a cell's key
    text: str
    written: Write
    answers: list[Write] = field(default_factory=list)  # a reply, or the mark that a correction left
    fields: frozenset[str] = frozenset()  # those that the question of its place fills


class RegisterEntry[Version: VersionModel](ABC):
    """`versions` are those that the reader may see."""

    register_name: str
    list_page: str

    def __init__(self, versions: Sequence[Version]) -> None:
        self.versions = sorted(versions, key=lambda version: (version.valid_from or date.max, version.pk))

    @abstractmethod
    def histories(self) -> list[QuerySet]:
        """Return the history of all its rows, that of the versions first."""

    @abstractmethod
    def fields(self, shown: Version) -> list[TracedField]:
        """Return its fields, with the cells that they have on the sheet of `shown`."""

    @abstractmethod
    def content_url(self, version: Version) -> str:
        """Return the URL of 記録の内容."""

    @abstractmethod
    def sheet(self, version: Version, today: date) -> SheetCells | None:
        """Return None for a version that is older than the form. Raises NoLayout."""

    @abstractmethod
    def comments(self) -> list[Comment]:
        """Return those that the reader may see."""

    def title(self, version: Version) -> str:
        return str(version)

    def requests(self, actions: set[str]) -> list[Request]:
        """Return the requests behind those `actions` that its history has."""
        if actions.isdisjoint(PLAN_ACCEPTANCES):
            return []
        key = timeline_of(self.versions[0]).key(self.versions[0])
        return list(plan_requests(read_writes(PlanChange.history.filter(members__icontains=f'"{key}'))))

    def proposal(self, version: Version) -> PageLink | None:
        return None

    def filing_reason(self, version: Version) -> str:
        return ""

    @abstractmethod
    def may_read_filing(self, version: Version) -> bool:
        """Return whether the reader may see how a version was drafted, returned and approved."""
