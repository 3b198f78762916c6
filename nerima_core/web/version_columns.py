"""Cells that the lists of the registers with versions share."""

from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.common.templatetags.ui import chip, migrated_chip, state_chip

_CHANGING = "変更の手続中"


def state_text(version: Any, state: tuple[str, str]) -> str:
    """状態 in a file; `state` is its code and its label."""
    marks = [_CHANGING] * _is_changing(version, state) + ["移行"] * version.is_migrated
    return " ".join([state[1].replace("効力発生前", "効力の始まる前"), *marks])  # released


def state_chips(version: Any, state: tuple[str, str]) -> SafeString:
    """The same on the page."""
    marks = [chip(_CHANGING, "wait", "pen")] * _is_changing(version, state) + [migrated_chip()] * version.is_migrated
    return SafeString(" ".join([state_chip(*state), *marks]))


def found_by_old(passage: Any) -> str:
    """Under a row's name: the earlier text by which the search found it, if it did."""
    return render_to_string("ui/_found_by_old.html", {"passage": passage}) if passage else ""


def _is_changing(version: Any, state: tuple[str, str]) -> bool:
    return bool(state[0] == "in_force" and version.is_changing)
