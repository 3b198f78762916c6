"""A filing's page: a tab for each sheet, and the chosen sheet with its comments and findings at their lines."""

from collections import Counter
from collections.abc import Sequence

from nerima_core.history.approvals import SIGNATURES, Line
from registry.filing.sheets.lines import Finding, Level, PlacedComment, SheetLine
from registry.filing.sheets.tabs import FilingSheet

_MOST_TABS = 4  # with more sheets, they are chosen from a collapsed list


class Filing:
    """The content of a filing's page: its sheets as tabs, with the comments and findings placed at their lines.

    It serves the pages of the clerk, the head and the office alike.

    tab         the requested tab, if any; otherwise `default`, unless another tab needs more attention
    own_lines   lines about the filing as a whole, which are shown with every sheet
    submission  the filing's reasons, and who submitted and approved it
    """

    def __init__(
        self,
        sheets: Sequence[FilingSheet],
        *,
        comments: Sequence[PlacedComment],
        findings: Sequence[Finding],
        submission: Sequence[Line],
        tab: str,
        default: str = "",
        own_lines: Sequence[SheetLine] = (),
    ) -> None:
        self.sheets = sheets
        self.findings = findings
        self.signatures = [line for line in submission if line[0] in SIGNATURES]
        self.reasons = [line for line in submission if line[0] not in SIGNATURES]
        for sheet in sheets:
            sheet.comments = [placed for placed in comments if placed.tab == sheet.tab]
            sheet.findings = [found for found in findings if any(spot.tab == sheet.tab for spot in found.spots)]
        chosen = [sheet for sheet in sheets if sheet.tab == tab]
        self.shown = chosen[0] if chosen else self._first_to_read(default)
        self.comments = sorted(comments, key=self._reading_order)
        self.fresh = [placed for placed in self.comments if placed.is_fresh]
        self.told = [placed for placed in self.comments if not placed.is_fresh]
        self.declined = [placed for placed in self.told if placed.is_declined]
        editable = {"", *(sheet.tab for sheet in sheets if sheet.may_edit)}
        self.open = [placed for placed in self.comments if placed.is_open and placed.tab in editable]
        self.focused = self.open[0] if self.open and not chosen else None
        if self.shown:
            self.shown.all_lines.extend(own_lines)
            self._place_comments(self.shown)
            self._place_findings(self.shown)

    @property
    def has_many(self) -> bool:
        return len(self.sheets) > _MOST_TABS

    @property
    def shown_tabs(self) -> Sequence[FilingSheet]:
        """The tabs to display: all of them, or if there are many, only the open one and the next."""
        if not (self.has_many and self.shown):
            return self.sheets
        position = self.sheets.index(self.shown)
        return self.sheets[position : position + 2]

    @property
    def fresh_places(self) -> list[str]:
        return [placed.comment.place for placed in self.fresh]

    @property
    def tally(self) -> str:
        """The number of findings at each level. Hints are left out, since they ask nobody to act."""
        counts = Counter(finding.level for finding in self.findings)
        return "、".join(f"{level} {counts[level]}件" for level in Level if level != Level.HINT and counts[level])

    @property
    def has_hidden_stop(self) -> bool:
        return any(finding.level == Level.STOP and not finding.spots for finding in self.findings)

    def _first_to_read(self, default: str) -> FilingSheet | None:
        def urgency(sheet: FilingSheet) -> tuple[bool, ...]:
            return bool(sheet.open_comments), sheet.is_incomplete, sheet.is_mended, sheet.tab == default

        return max(self.sheets, key=urgency, default=None)

    def _reading_order(self, placed: PlacedComment) -> tuple[bool, bool, int, int]:
        """Return a comment's sort key: those that need an answer or a decision first, then by tab and line.

        Lines are known only for the sheet that is shown.
        """
        tabs = [*(sheet.tab for sheet in self.sheets), ""]
        lines = self.shown.all_lines if self.shown and self.shown.tab == placed.tab else []
        position = next((number for number, line in enumerate(lines) if line.is_named(placed.field)), len(lines))
        return not placed.is_open, not placed.is_declined, tabs.index(placed.tab), position

    def _place_comments(self, sheet: FilingSheet) -> None:
        for placed in [*sheet.comments, *(own for own in self.comments if not own.tab)]:
            line = sheet.line_named(placed.field)
            if line is None:  # the commented question no longer applies
                line = SheetLine(placed.field, placed.comment.place, "")
                sheet.all_lines.append(line)
            line.comments.append(placed)
            if sheet.may_edit and placed == line.first_open and placed.tab and not line.sentences:
                self._offer_field(sheet, line, placed)

    def _offer_field(self, sheet: FilingSheet, line: SheetLine, placed: PlacedComment) -> None:
        line.inline = sheet.inline_field(line, placed)
        if line.inline:
            box = line.inline.field
            box.form.auto_id = f"fix-{placed.comment.pk}-%s"
            box.field.widget.attrs |= {
                "aria-label": line.label,
                "aria-describedby": f"said-{placed.comment.pk}",
                "autofocus": placed == self.focused,
            }

    def _place_findings(self, sheet: FilingSheet) -> None:
        for finding in sheet.findings:
            for spot in finding.spots:
                line = sheet.line_named(spot.field) if spot.tab == sheet.tab else None
                if line and not any(spot.words == other.words for _, other in line.findings):
                    line.findings.append((finding, spot))
