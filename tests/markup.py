"""HTML as tests compare it."""

import re


def unindented(html: str) -> str:
    """Without the line breaks and the indentation of its templates."""
    return re.sub(r" *\n\s*", "", html)
