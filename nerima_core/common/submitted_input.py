"""Recovers the input of a form that cannot be saved, so that it can be shown for the user to copy.

A step's form may no longer exist by then, so it posts the labels of its text fields: `{% label_field form %}`.
"""

import json
import re
from collections import deque
from collections.abc import Iterator
from itertools import zip_longest
from typing import Any
from urllib.parse import parse_qsl

from django import forms
from django.http import HttpRequest
from django.utils.datastructures import MultiValueDict

from nerima_core.common.field_values import row_text
from nerima_core.common.row_fields import RowsFormField

type Sent = "MultiValueDict[str, Any]"
FIELD = "field_labels"
# The suffixes of hidden fields' names.
_UNSEEN = ("token", "lock", "version", "then", "buffered_as", "labels", "seen", "-asked", "-group")
_PIECE, _PIECES = 64 * 1024, 16  # one megabyte at each end of a request body
_PART = re.compile(r'^Content-Disposition: form-data; name="([^"]*)"\r\n\r\n(.*)', re.DOTALL | re.MULTILINE)


def is_secret(name: str) -> bool:
    """Return whether a field name indicates a password or secret. `typed_in` returns nothing for such a form."""
    return "password" in name or name.startswith("secret_")


def labels_of(form: forms.BaseForm) -> str:
    """Return JSON that lists each text field of the form as `[label, {input name: column label}]`.

    The column label is "" for a field that is not a table.
    """
    found = []
    for one in form.visible_fields():
        if isinstance(one.field, RowsFormField):
            typed = {f"{one.html_name}.{it.name}": it.label for it in one.field.columns if not it.choices}
            found.append([str(one.label), typed])
        elif isinstance(one.field.widget, forms.TextInput | forms.Textarea | forms.NumberInput):
            found.append([str(one.label), {one.html_name: ""}])
    return json.dumps(found, ensure_ascii=False)


def typed_in(sent: Sent) -> list[tuple[str, str, str]]:
    """Return `(name, label, text)` for the non-blank texts in the submitted data, to show them to the user again.

    If the form posted its labels, only the labelled fields are included, with one line per row for a table. Otherwise
    the labels are "", and fields whose names mark them as hidden are skipped. The list is empty if the data contains a
    secret field.
    """
    if any(map(is_secret, sent)):
        return []
    if FIELD not in sent:
        shown = (name for name in sent if not name.endswith(_UNSEEN))
        return [(name, "", text) for name in shown for text in sent.getlist(name) if text.strip()]
    found = {}  # two forms of a page may share a field
    for label, columns in _labels(sent):
        rows = zip_longest(*map(sent.getlist, columns), fillvalue="")
        is_table = any(columns.values())
        lines = [row_text(zip(columns.values(), row, strict=True)) if is_table else row[0] for row in rows]
        if text := "\n".join(lines).strip():
            name = next(iter(columns))
            found[name] = (name, label, text)
    return list(found.values())


def _labels(sent: Sent) -> Iterator[tuple[str, dict[str, str]]]:
    for text in sent.getlist(FIELD):
        try:
            yield from [(str(label), {**columns}) for label, columns in json.loads(text) if columns]
        except ValueError, TypeError:  # not sent by one of our pages
            continue


class BodyEnds:
    """Records the start and end of a request's body while Django reads it.

    Django discards every field of a form that is too large. The fields before and after the large one can be recovered
    from these two ends.
    """

    def __init__(self, request: HttpRequest) -> None:
        self.request, self._read = request, request.read
        self._head: list[bytes] = []
        self._tail: deque[bytes] = deque(maxlen=_PIECES)
        self._count = 0
        request.read = self.read  # type: ignore[method-assign]

    def read(self, size: int | None = -1) -> bytes:
        """Read from the request like `HttpRequest.read`, recording the start and end of the body."""
        content: bytes = self._read(size)
        for start in range(0, len(content), _PIECE):
            self._count += 1
            (self._head if self._count <= _PIECES else self._tail).append(content[start : start + _PIECE])
        return content

    def fields(self, most: int) -> Sent:
        """Read at most `most` more bytes, and return the form fields found in the start and end of the body.

        A value that reaches into the discarded middle is truncated.
        """
        while most > 0 and (content := self.read(min(_PIECE, most))):
            most -= len(content)
        head, tail = b"".join(self._head), b"".join(self._tail)
        boundary = (self.request.content_params or {}).get("boundary")
        separator = f"\r\n--{boundary}".encode() if boundary else b"&"
        if self._count > 2 * _PIECES:
            tail = separator + tail.partition(separator)[2]
        body = (head + tail).decode(errors="replace")
        parts = (part.groups() for part in map(_PART.search, body.split(separator.decode())) if part)
        sent: Sent = MultiValueDict()
        for name, text in parts if boundary else parse_qsl(body):
            sent.appendlist(name, text)
        return sent
