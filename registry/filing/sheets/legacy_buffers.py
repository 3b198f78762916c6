"""Reads the input that was left unsaved in the all-fields editors of releases up to 1.0.0.

An editor is named by its path below the site's root, such as "activities/versions/7/edit/".
"""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.forms import BaseForm
from django.urls import get_script_prefix
from django.utils import timezone

from nerima_core.organization.models import User
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer


@dataclass(frozen=True)
class UnsavedText:
    """Input left unsaved in an earlier release's editor, as the context of registry/cells/_unsaved_text.html."""

    typed: list[tuple[str, str]]  # label and text
    saved_at: datetime
    discard_url: str


def buffers_of(user: User, editors: Iterable[str]) -> list[tuple[str, FormBuffer]]:
    """Return (editor, buffer) for the input that `user` left unsaved in any of `editors`, newest first.

    The caller checks that `user` may still edit the row.
    """
    by_address = {f"{get_script_prefix()}{editor}#0": editor for editor in editors}
    found = buffering.left_at(user, by_address, now=timezone.now())
    return [(by_address[address], buffer) for address, buffer in found]


def unsaved_fields(buffer: FormBuffer, stored: BaseForm) -> list[tuple[str, str]]:
    """Return (label, text) for each non-blank text in the buffer that differs from the unbound form `stored`."""
    lines = []
    for box in json.loads(buffer.typed).get("fields", []):  # as static/js/buffer.js sends them
        name = box["key"].partition("=")[0]
        text = box["value"]
        is_text = isinstance(text, str) and text.strip()
        if is_text and not (name in stored.fields and text.split() == str(stored[name].value()).split()):
            lines.append((box["label"], text))
    return lines


def discard(user: User, editors: Iterable[str]) -> None:
    for _, buffer in buffers_of(user, editors):
        buffering.forget(user, buffer.opening)
