"""Sanitizes the names of files that users download."""

import unicodedata

_INVISIBLE = {"Cc", "Cf", "Cs", "Zl", "Zp"}
_WIDE_SLASHES = str.maketrans("/\\", "／＼")


def safe_name(name: str) -> str:
    """Return the file name without invisible characters, and with full-width slashes so that it cannot be a path."""
    visible = "".join(char for char in name if unicodedata.category(char) not in _INVISIBLE)
    return visible.translate(_WIDE_SLASHES).strip()
