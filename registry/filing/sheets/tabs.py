"""The base class for one tab of a filing's page: an official sheet or a meeting paper, line by line."""

from collections.abc import Sequence
from functools import cached_property

from nerima_core.web.sheet_cells import SheetCells
from registry.filing.sheets.lines import Finding, InlineField, Level, PlacedComment, SheetLine


class FilingSheet:
    """Base class for one tab of the page on which a department's submission is reviewed.

    The tab shows an official form or a meeting paper line by line, and loads its lines only when it is shown. Each
    register's subclass supplies `read` and the attributes.

    sheet    the form's cells; None for a meeting paper, and if no layout is in force (`refusal` has the error)
    heading  the heading above the answers that the form does not print
    """

    tab = ""
    label = ""
    pdf_url = ""
    heading = "様式に記載されない回答"
    refusal = ""
    may_edit = False
    may_comment = False
    comments: Sequence[PlacedComment] = ()
    findings: Sequence[Finding] = ()

    @cached_property
    def sheet(self) -> SheetCells | None:
        return None

    @cached_property
    def is_incomplete(self) -> bool:
        return False

    @cached_property
    def is_mended(self) -> bool:
        """Return whether to show the sheet as changed since its reviewer returned it."""
        return False

    def read(self) -> list[SheetLine]:
        """Return the sheet's lines: the printed cells in their order, then the unprinted answers."""
        raise NotImplementedError

    def inline_field(self, line: SheetLine, placed: PlacedComment) -> InlineField | None:
        """Return a field for fixing the commented line in place, or None unless a single text field is enough."""
        return None

    @cached_property
    def all_lines(self) -> list[SheetLine]:
        return self.read()

    @property
    def lines(self) -> list[SheetLine]:
        return [line for line in self.all_lines if line.cell]

    @property
    def unprinted(self) -> list[SheetLine]:
        return [line for line in self.all_lines if not line.cell]

    @property
    def given(self) -> list[SheetLine]:
        return [line for line in self.unprinted if not line.is_folded]

    @property
    def beside(self) -> list[SheetLine]:
        return [line for line in self.given if self.sheet and not line.is_long]

    @property
    def below(self) -> list[SheetLine]:
        return [line for line in self.given if line.is_long or not self.sheet]

    @property
    def folded(self) -> list[SheetLine]:
        return [line for line in self.unprinted if line.is_folded and line.url]

    @property
    def warnings(self) -> list[Finding]:
        return [finding for finding in self.findings if finding.level != Level.HINT]

    @property
    def open_comments(self) -> list[PlacedComment]:
        return [placed for placed in self.comments if placed.is_open]

    @property
    def fresh_comments(self) -> list[PlacedComment]:
        return [placed for placed in self.comments if placed.is_fresh]

    def line_named(self, name: str) -> SheetLine | None:
        return next((line for line in self.all_lines if line.is_named(name)), None)
