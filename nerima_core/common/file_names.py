"""Names of files that users save."""

import unicodedata

_INVISIBLE = {"Cc", "Cf", "Cs", "Zl", "Zp"}
_WIDE_SLASHES = str.maketrans("/\\", "／＼")


def safe_name(name: str) -> str:
    """Return `name` with its slashes in full width, so that it is no path, and without invisible characters."""
    visible = "".join(char for char in name if unicodedata.category(char) not in _INVISIBLE)
    return visible.translate(_WIDE_SLASHES).strip()
