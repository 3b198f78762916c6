"""Template tags that highlight the words that differ between two texts. Load with `{% load marks %}`."""

from itertools import groupby

from django import template
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from nerima_core.printing.text_diff import Run, runs

register = template.Library()

_SHORT = 2  # lines
_SAME = SafeString('<span class="muted">（同じ行は省略）</span>')
_GONE = "<del>{}</del>"


@register.simple_tag
def marked_cells(before: str, after: str) -> SafeString:
    """Render two table cells: the old text with removed words struck out, and the new with added words underlined.

    Usage: `{% marked_cells one.before one.after %}`.
    """
    new = _marked(str(after), str(before), '<b class="chg">{}</b>')
    return format_html("<td>{}</td><td>{}</td>", former_text(before, after), new)


@register.simple_tag
def former_text(before: str, after: str) -> SafeString:
    """Render `before` as HTML, with the words that are missing from `after` struck out."""
    return _marked(str(before), str(after), _GONE)


def _marked(text: str, other: str, mark: str) -> SafeString:
    """Render `text` as HTML, wrapping the words that `other` lacks in the format string `mark`.

    A long run of unchanged lines is left out. If a change follows, the run's last line stays, as it is often a heading.
    """
    if not text:
        return SafeString('<span class="muted">空欄</span>')
    other_lines = set(other.splitlines())

    def has_changed(line: list[Run]) -> bool:
        # A line that only gained words in `other` has nothing to mark, but it is the line that changed.
        return any(piece.changed for piece in line) or "".join(piece.text for piece in line) not in other_lines

    groups = [(is_changed, list(run)) for is_changed, run in groupby(_lines(runs(text, other)), key=has_changed)]
    shown = []
    for number, (is_changed, run) in enumerate(groups, start=1):
        lines = [_html(line, mark) for line in run]
        if is_changed or len(lines) <= _SHORT or len(groups) == 1:
            shown += lines
        else:
            shown += [_SAME] if number == len(groups) else [_SAME, lines[-1]]
    return format_html_join(SafeString("<br>"), "{}", zip(shown))


def _lines(pieces: list[Run]) -> list[list[Run]]:
    lines: list[list[Run]] = [[]]
    for piece in pieces:
        first, *others = piece.text.replace("\r", "").split("\n")
        lines[-1].append(Run(first, piece.changed and bool(first)))
        lines += [[Run(text, piece.changed)] for text in others]
    return lines


def _html(line: list[Run], mark: str) -> SafeString:
    return format_html_join("", "{}", ((format_html(mark if run.changed else "{}", run.text),) for run in line))
