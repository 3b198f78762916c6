"""The words that differ between two texts. Load with `{% load marks %}`."""

from itertools import groupby

from django import template
from django.template.defaultfilters import linebreaksbr
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from printing.marks import Run, runs

register = template.Library()

_SHORT = 2  # lines
_SAME = "（同じ行は省略）"


@register.simple_tag
def marked_cells(before: str, after: str) -> SafeString:
    """`{% marked_cells one.before one.after %}`: two cells, with the words that went struck out, the new underlined."""
    old, new = runs(before, after), runs(after, before)
    if not any(one.changed for one in [*old, *new]):  # only their order differs
        new = [Run(one.text, True) for one in new]
    return format_html("<td>{}</td><td>{}</td>", _cell(old, "<del>{}</del>"), _cell(new, '<b class="chg">{}</b>'))


@register.simple_tag
def former_text(before: str, after: str) -> SafeString:
    """Return `before` with the words that went struck out. A long run of unchanged lines is cut to its last."""
    kept = set(after.splitlines())
    pieces = []
    for is_kept, run in groupby(before.splitlines(), key=kept.__contains__):
        lines = list(run)
        if not is_kept:
            pieces.append(_cell(runs("\n".join(lines), after), "<del>{}</del>"))
        else:
            pieces.append(linebreaksbr("\n".join(lines if len(lines) <= _SHORT else [_SAME, lines[-1]])))
    return format_html_join(SafeString("<br>"), "{}", zip(pieces)) or _cell([], "")


def _cell(pieces: list[Run], mark: str) -> SafeString:
    parts = (format_html(mark if one.changed else "{}", linebreaksbr(one.text)) for one in pieces)
    return format_html_join("", "{}", zip(parts)) or SafeString('<span class="muted">空欄</span>')
