"""Django system checks for the libraries and fonts that printing needs."""

import ctypes
from typing import Any

from django.core.checks import CheckMessage, register

from nerima_core.common.system_packages import MissingPackage
from nerima_core.printing import glyphs

TAG = "printing"
SUBSETTING_LIBRARY = "libharfbuzz-subset.so.0"
LAYOUT_LIBRARIES = {"libpango-1.0.so.0": "libpango-1.0-0", "libpangoft2-1.0.so.0": "libpangoft2-1.0-0"}
FONT_PACKAGES = (
    "fontconfig",
    "fonts-morisawa-bizud-mincho",
    "fonts-morisawa-bizud-gothic",
    "fonts-noto-cjk",
    "fonts-dejavu-core",
    glyphs.NAME_PACKAGE,
)


@register(TAG)
def layout_libraries_are_there(app_configs: Any, **kwargs: Any) -> list[CheckMessage]:
    """Report missing Pango libraries, without which importing WeasyPrint fails."""
    return [
        MissingPackage(f"様式の印刷に必要な {package} が入っていません。", [package], id="printing.E010")
        for library, package in LAYOUT_LIBRARIES.items()
        if not _can_load(library)
    ]


@register(TAG)
def subsetting_library_is_there(app_configs: Any, **kwargs: Any) -> list[CheckMessage]:
    """Report a missing libharfbuzz-subset.

    Without it a form takes up to 57 times as long, with only a log line as a hint.
    """
    if _can_load(SUBSETTING_LIBRARY):
        return []
    message = "様式の印刷に必要な libharfbuzz-subset0 が入っていません。"
    return [MissingPackage(message, ["libharfbuzz-subset0"], id="printing.E001")]


@register(TAG)
def fonts_are_there(app_configs: Any, **kwargs: Any) -> list[CheckMessage]:
    """Report missing fonts, which would otherwise be replaced silently when printing."""
    problems: list[CheckMessage] = []
    for number, family in enumerate((*glyphs.FAMILIES, *glyphs.OTHER_FAMILIES), start=2):
        try:
            glyphs.find_font(family)
        except glyphs.FontNotInstalled, OSError:
            message = f"様式の印刷に必要な字体「{family}」が入っていません。"
            problems.append(MissingPackage(message, FONT_PACKAGES, id=f"printing.E{number:03}"))
    return problems


def _can_load(library: str) -> bool:
    """Return whether the dynamic linker can load `library`.

    Importing WeasyPrint to find out takes a quarter of a second.
    """
    try:
        ctypes.CDLL(library)
    except OSError:
        return False
    return True
