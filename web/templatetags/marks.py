"""The words that differ between two texts. Load with `{% load marks %}`."""

from itertools import groupby

from django import template
from django.template.defaultfilters import linebreaksbr
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from printing.marks import Run, runs

register = template.Library()

_SHORT = 3  # lines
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
    """`before`, with the words that went struck out. Of a long text, only the lines that have changed."""
    lines = before.splitlines()
    kept = set(after.splitlines())
    if len(lines) > _SHORT:
        runs_of_lines = groupby(lines, key=kept.__contains__)
        before = "\n".join(_SAME if is_kept else "\n".join(run) for is_kept, run in runs_of_lines)
    return _cell(runs(before, f"{after}\n{_SAME}"), "<del>{}</del>")


def _cell(pieces: list[Run], mark: str) -> SafeString:
    parts = (format_html(mark if one.changed else "{}", linebreaksbr(one.text)) for one in pieces)
    return format_html_join("", "{}", zip(parts)) or SafeString('<span class="muted">空欄</span>')
