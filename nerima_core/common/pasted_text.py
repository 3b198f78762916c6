"""Repairs the bullets and indents of text that is entered or pasted into a form."""

import re

# Word copies a bullet as a character of its Symbol or Wingdings font, which lies in Unicode's private use area.
_BULLET = re.compile(r"^([ \t　]*)(?:[\uf020-\uf0ff][ \t　]+|•\t)", re.MULTILINE)
_BLANK_LINES = re.compile(r"\A\s*\n")


def replace_word_bullets(text: str) -> str:
    """Replace each bullet that Word puts at the start of a line with 「・」, which the sheets' fonts can print."""
    return _BULLET.sub(r"\1・", text)


def strip_except_indent(text: str) -> str:
    """Strip the text, but keep the full-width indent of its first line if it has several lines.

    Without that indent, the first paragraph would begin further left than the others.
    """
    kept = _BLANK_LINES.sub("", text).rstrip()
    return kept if kept.startswith("　") and "\n" in kept else kept.strip()
