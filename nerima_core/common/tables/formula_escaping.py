"""Escapes exported text so that a spreadsheet does not run it as a formula.

A text that begins like a formula is prefixed with an apostrophe, which marks it as text, and reading removes the
prefix. If such a text already has leading apostrophes it gets one more, so a round trip loses nothing. The trigger
characters, including the full-width ones of Japanese Excel, come from OWASP's "CSV Injection".
"""

import re

_BEGINS_A_FORMULA = "=+\\-@\t\r\n＝＋－＠"
_TO_GUARD = re.compile(f"'*[{_BEGINS_A_FORMULA}]")
_GUARDED = re.compile(f"'+[{_BEGINS_A_FORMULA}]")


def escape_formula(text: str) -> str:
    """Prefix an apostrophe to a text that a spreadsheet would run as a formula: `=1+1` → `'=1+1`,
    `'=1+1` → `''=1+1`.
    """
    return f"'{text}" if _TO_GUARD.match(text) else text


def escape_string_cell(text: str) -> str:
    """Escape a text for a cell whose type is already "string": add an apostrophe only if
    `unescape_formula` would remove one.
    """
    return f"'{text}" if _GUARDED.match(text) else text


def unescape_formula(text: str) -> str:
    """Remove the apostrophe that escapes a formula-like text: `'=1+1` → `=1+1`. Any other text is unchanged."""
    return text[1:] if _GUARDED.match(text) else text
