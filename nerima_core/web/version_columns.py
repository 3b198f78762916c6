"""List cells shared by the registers whose entries have versions."""

from typing import Any

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.common.templatetags.ui import chip, migrated_chip, state_chip

_CHANGING = "変更の手続中"


def state_text(version: Any, state: tuple[str, str]) -> str:
    """Return a version's state as text for an export, with marks for a pending change and for migrated data.

    `state` is the state's code and its label.
    """
    marks = [_CHANGING] * _is_changing(version, state) + ["移行"] * version.is_migrated
    return " ".join([state[1].replace("効力発生前", "効力の始まる前"), *marks])  # released


def state_chips(version: Any, state: tuple[str, str]) -> SafeString:
    """Render a version's state as a chip, followed by chips for a pending change and for migrated data.

    `state` is the state's code and its label.
    """
    marks = [chip(_CHANGING, "wait", "pen")] * _is_changing(version, state) + [migrated_chip()] * version.is_migrated
    return SafeString(" ".join([state_chip(*state), *marks]))


def old_text_match_html(passage: Any) -> str:
    """Render the passage of earlier text that matched the search, to show under a row's name; "" if there is none."""
    return render_to_string("ui/_found_by_old.html", {"passage": passage}) if passage else ""


def _is_changing(version: Any, state: tuple[str, str]) -> bool:
    return bool(state[0] == "in_force" and version.is_changing)
