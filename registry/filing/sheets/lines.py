"""The classes for one line of an on-screen sheet, and for the comments and findings that are shown at it."""

from dataclasses import dataclass, field
from enum import StrEnum

from django.forms import BoundField

from nerima_core.web.sheet_cells import Cell
from registry.filing.sheets.comment_base import Comment, CommentState

_SHORT = 30  # the longest answer, in characters, that fits beside the sheet


@dataclass(frozen=True)
class PlacedComment:
    """A reviewer's comment with its position on the filing's page, and the URLs to fix the cell or to reply.

    `tab` is empty for a comment on the filing itself. `field` is the `key` or one of the `names` of its line.
    """

    comment: Comment
    tab: str
    field: str
    where: str
    edit_url: str
    reply_url: str
    is_mended: bool  # the cell's text has changed since the comment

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
        """Return whether the department has answered the comment without changing the cell, which the reviewer has to
        weigh.
        """
        return self.is_answered and not self.is_mended

    @property
    def url(self) -> str:
        """Return the comment's URL, relative to the filing's page."""
        tab = f"?sheet={self.tab}" if self.tab else ""
        return f"{tab}#comment-{self.comment.pk}"


class Level(StrEnum):
    STOP = "要修正"
    WARNING = "注意"
    UNCONFIRMED = "未確認"
    ANSWERED = "該当なし"
    HINT = "参考"


@dataclass(frozen=True)
class FindingSpot:
    """An automatic check's message at one field of a form under review, with the URL where it can be fixed."""

    tab: str
    field: str
    words: str
    url: str


@dataclass(frozen=True)
class Finding:
    """A problem that a check has found in a filing, with its severity and the fields (`spots`) at which it is shown.

    For a finding without spots, `url` leads the department to where it can be fixed.
    """

    name: str
    words: str
    level: Level = Level.WARNING
    spots: tuple[FindingSpot, ...] = ()
    url: str = ""


@dataclass(frozen=True)
class Sentence:
    """One line of the text in a cell of an official form shown on screen.

    If it was generated from a multiple-choice answer, `url` leads to that question; otherwise it is empty.
    """

    html: str
    label: str = ""
    url: str = ""


@dataclass(frozen=True)
class InlineField:
    """A text field for fixing, in place, a cell of an on-screen form that a reviewer has commented on.

    `template` is rendered with `asked` to list the other forms that the edit also updates.
    """

    field: BoundField
    template: str
    asked: object


@dataclass(eq=False)
class SheetLine:
    """One cell of an official form shown on screen, or an answer that it does not print, with its review remarks.

    The remarks are reviewers' comments and the findings of automatic checks. An answer that is not printed has no
    `cell`, and a cell that is filled in automatically has no `url`.

    key      identifies the line on the page, and in a new comment
    names    the other names by which a comment or a finding can refer to it
    earlier  (label, text) for each earlier state in which its text differed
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
    is_minor: bool = False  # collapsed like a blank line, unless changed, incomplete or remarked on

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
