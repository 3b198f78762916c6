"""One line of a sheet, and what stands at it."""

from dataclasses import dataclass, field
from enum import StrEnum

from django.forms import BoundField

from nerima_core.web.sheet_cells import Cell
from registry.filing.sheets.comment_base import Comment, CommentState

_SHORT = 30  # characters of an answer that fits beside the sheet


@dataclass(frozen=True)
class PlacedComment:
    """`tab` is empty for a comment on the filing itself. `field` is among the `names` of its line."""

    comment: Comment
    tab: str
    field: str
    where: str
    edit_url: str
    reply_url: str
    is_mended: bool  # its cell reads otherwise now

    @property
    def is_fresh(self) -> bool:
        return self.comment.state == CommentState.UNDER_REVIEW

    @property
    def is_open(self) -> bool:
        return self.comment.state == CommentState.OPEN and not (self.is_mended or self.comment.reply)

    @property
    def is_answered(self) -> bool:
        return self.comment.state in (CommentState.OPEN, CommentState.DONE) and not self.is_open

    @property
    def is_declined(self) -> bool:
        """Return whether the department has replied in place of a mend, which the reviewer has to weigh."""
        return self.is_answered and not self.is_mended

    @property
    def url(self) -> str:
        """Return its place on the filing's page, relative to that page."""
        tab = f"?sheet={self.tab}" if self.tab else ""
        return f"{tab}#comment-{self.comment.pk}"


class Level(StrEnum):
    STOP = "要修正"
    WARNING = "注意"
    UNCONFIRMED = "未確認"
    ANSWERED = "該当なし"


@dataclass(frozen=True)
class FindingSpot:
    """What a finding says at one field, and where the department mends it."""

    tab: str
    field: str
    words: str
    url: str


@dataclass(frozen=True)
class Finding:
    """`url` leads the department to the mend of one that stands at no cell."""

    name: str
    words: str
    level: Level = Level.WARNING
    spots: tuple[FindingSpot, ...] = ()
    url: str = ""


@dataclass(frozen=True)
class Sentence:
    """A line of a cell. `url` is empty unless a choice wrote it."""

    html: str
    label: str = ""
    url: str = ""


@dataclass(frozen=True)
class InlineField:
    """A text that is mended inside its cell. `template` draws from `asked` the other sheets that it fills."""

    field: BoundField
    template: str
    asked: object


@dataclass(eq=False)
class SheetLine:
    """An answer that is not printed has no `cell`, and a cell that the procedure fills has no `url`.

    key      names it on the page, and in a new comment
    names    the other names under which a comment or a finding can mean it
    earlier  the former states in which it read otherwise, each with its label
    """

    key: str
    label: str
    text: str
    cell: Cell | None = None
    url: str = ""
    names: frozenset[str] = frozenset()
    note: str = ""
    missing: list[str] = field(default_factory=list)
    earlier: list[tuple[str, str]] = field(default_factory=list)
    sentences: list[Sentence] = field(default_factory=list)
    comments: list[PlacedComment] = field(default_factory=list)
    findings: list[tuple[Finding, FindingSpot]] = field(default_factory=list)
    inline: InlineField | None = None
    is_minor: bool = False  # folded away like a blank, as long as nothing is said of it

    def is_named(self, name: str) -> bool:
        return name == self.key or name in self.names

    @property
    def first_open(self) -> PlacedComment | None:
        return next((placed for placed in self.comments if placed.is_open), None)

    @property
    def is_folded(self) -> bool:
        is_noted = self.earlier or self.comments or self.findings or self.missing
        return (self.is_minor or not self.text) and not is_noted

    @property
    def is_long(self) -> bool:
        return len(self.text) > _SHORT or "\n" in self.text or bool(self.comments or self.findings)
