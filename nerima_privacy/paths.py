"""Locates the program's own files and its data directory, in both a checkout and an installed package."""

import os
import tomllib
from pathlib import Path

NAME = "nerima-privacy"

_PACKAGE = Path(__file__).resolve().parent
# The wheel carries templates, static files, fixtures and the manual in this folder (pyproject.toml).
IS_INSTALLED = (_PACKAGE / "data").is_dir()
BASE_DIR = _PACKAGE / "data" if IS_INSTALLED else _PACKAGE.parent
# The prefix that messages put before `manage`, `serve` or `restore`.
COMMAND_PREFIX = f"{NAME} " if IS_INSTALLED else "bin/"


def version() -> str:
    """Return the release's version number, from the package metadata or pyproject.toml."""
    if IS_INSTALLED:
        from importlib import metadata

        return metadata.version(NAME)
    return tomllib.loads((BASE_DIR / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]


def default_var_dir() -> Path:
    """Return the default data directory: `var/` in a checkout, or one in the user's XDG data directory
    when installed.
    """
    if not IS_INSTALLED:
        return BASE_DIR / "var"
    data_home = Path(os.environ.get("XDG_DATA_HOME", ""))
    return (data_home if data_home.is_absolute() else Path.home() / ".local" / "share") / NAME


def var_dir() -> Path:
    """Return the directory for the database, the stored files and the generated keys: `$VAR_DIR`, or the default."""
    return Path(os.environ.get("VAR_DIR") or default_var_dir())
