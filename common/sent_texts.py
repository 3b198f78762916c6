"""What was typed into a form that cannot be saved, to be shown so that it can be copied."""

import re
from collections import deque
from collections.abc import Iterable
from urllib.parse import parse_qsl

from django.http import HttpRequest

_UNSEEN = ("token", "lock", "version", "then", "buffered_as", "labels", "seen")  # how the names of hidden fields end
_PIECE, _PIECES = 64 * 1024, 16  # a megabyte at each end of a body
_PART = re.compile(r'^Content-Disposition: form-data; name="([^"]*)"\r\n\r\n(.*)', re.DOTALL | re.MULTILINE)


def is_secret(name: str) -> bool:
    """Whether a form with a field of this name is never shown again."""
    return "password" in name or name.startswith("secret_")


def typed_texts(fields: Iterable[tuple[str, str]]) -> list[str]:
    """The values of those fields that are neither hidden nor empty."""
    return [text for name, text in fields if text.strip() and not name.endswith(_UNSEEN)]


class BodyEnds:
    """Keeps the start and the end of a request's body while Django reads it.

    Django keeps no field of a form that is too large. Those before and behind the large one are in these ends.
    """

    def __init__(self, request: HttpRequest) -> None:
        self.request, self._read = request, request.read
        self._head: list[bytes] = []
        self._tail: deque[bytes] = deque(maxlen=_PIECES)
        self._count = 0
        request.read = self.read  # type: ignore[method-assign]

    def read(self, size: int | None = -1) -> bytes:
        """As `HttpRequest.read`."""
        content: bytes = self._read(size)
        for start in range(0, len(content), _PIECE):
            self._count += 1
            (self._head if self._count <= _PIECES else self._tail).append(content[start : start + _PIECE])
        return content

    def fields(self, most: int) -> list[tuple[str, str]]:
        """Name and value, after reading at most `most` further bytes. A value across the middle is cut."""
        while most > 0 and (content := self.read(min(_PIECE, most))):
            most -= len(content)
        head, tail = b"".join(self._head), b"".join(self._tail)
        boundary = (self.request.content_params or {}).get("boundary")
        separator = f"\r\n--{boundary}".encode() if boundary else b"&"
        if self._count > 2 * _PIECES:
            tail = separator + tail.partition(separator)[2]
        body = (head + tail).decode(errors="replace")
        if boundary:
            return [(part[1], part[2]) for part in map(_PART.search, body.split(separator.decode())) if part]
        return parse_qsl(body)
