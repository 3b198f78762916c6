"""Defines the interface through which the change history reads a register entry."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import QuerySet

from nerima_core.history.versions import VersionModel
from nerima_core.web.sheet_cells import SheetCells
from oversight.audits.sheet_history.approvals import PLAN_ACCEPTANCES, ApprovedRequest, plan_requests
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
    """A reviewer's comment that was sent to the department when a filing was returned."""

    version: int | None  # None if the comment is on another sheet of the same filing
    place: str  # a field's name or a cell's key
    text: str
    written: Write
    answers: list[Write] = field(default_factory=list)  # replies, and the writes that marked the comment as corrected
    fields: frozenset[str] = frozenset()  # the fields that are filled by the question in `place`


class RegisterEntry[Version: VersionModel](ABC):
    """The base class that gives the change history access to one register entry's rows, fields and sheet.

    `versions` contains only the versions that the reader may see.
    """

    register_name: str
    list_page: str

    def __init__(self, versions: Sequence[Version]) -> None:
        self.versions = sorted(versions, key=lambda version: (version.valid_from or date.max, version.pk))

    @abstractmethod
    def histories(self) -> list[QuerySet]:
        """Return the history querysets of all the entry's rows, with that of its versions first."""

    @abstractmethod
    def fields(self, shown: Version) -> list[TracedField]:
        """Return the fields that the entry's change history follows, each with its cell on the printed
        form of `shown`.
        """

    @abstractmethod
    def content_url(self, version: Version) -> str:
        """Return the URL of the page that shows the version's content (記録の内容)."""

    @abstractmethod
    def sheet(self, version: Version, today: date) -> SheetCells | None:
        """Return the cells of the version's printed sheet, or None if the version predates the form.

        Raises NoLayout.
        """

    @abstractmethod
    def comments(self) -> list[Comment]:
        """Return the review comments on the entry that the reader may see."""

    def title(self, version: Version) -> str:
        return str(version)

    def requests(self, actions: set[str]) -> list[ApprovedRequest]:
        """Return the entry's approved requests, such as to move a planned date.

        `actions` are the actions in the entry's history. A kind of request is read only if one of them carries it out.
        """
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
