"""Limits the work spent on an uploaded file by its content, since a few compressed bytes can mean millions of cells."""

from collections.abc import Callable
from typing import Any, Literal

from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError

Kind = Literal["unpacked", "nodes", "elements", "rows", "repeated", "cells", "characters", "ranges", "merged"]
TOO_LARGE = "ファイルの中身が大きすぎます。不要なシート、書式および画像を除いて保存し直してください。"


def too_large(limit: str) -> str:
    """Return the Japanese "file too large" message, including the description of the exceeded `limit`."""
    return TOO_LARGE.replace("。", f"（{limit}まで）。", 1)


_MERGED = "結合されたセルが多すぎます（{most:,}個まで）。結合を解除するか、ファイルを分けてください。"
_MESSAGES: dict[Kind, str] = {
    "unpacked": too_large("展開後{megabytes:,}MB"),
    "nodes": too_large("内部の要素は{most:,}個"),
    "elements": too_large("行、段落、書式などは{most:,}個"),
    "rows": limits.TOO_MANY_ROWS,
    "repeated": "同じ内容の行の繰り返しが多すぎます（{most:,}行まで）。表の下に複写された行を削除してください。",
    "cells": "セルが多すぎます（{most:,}個まで）。不要な列を削除するか、ファイルを分けてください。",
    "characters": "文字が多すぎます（{most:,}文字まで）。ファイルを分けてください。",
    "ranges": _MERGED,
    "merged": _MERGED,
}


class OverBudget(TableError):
    """A file exceeds its reading budget.

    `is_final` means that it also exceeds the largest budget, so a retry is futile.
    """

    def __init__(self, message: str, *, is_final: bool = True) -> None:
        super().__init__(message)
        self.is_final = is_final


class Budget:
    """The remaining resource limits for reading the files of one upload.

    A reader calls `spend` as it works. Keyword arguments lower individual limits.
    """

    def __init__(self, **most: int) -> None:
        self._most = {
            "unpacked": limits.MAX_UNPACKED,
            "nodes": limits.MAX_NODES,
            "elements": limits.MAX_ELEMENTS,
            "rows": limits.MAX_ROWS + limits.OTHER_ROWS,
            "repeated": limits.MAX_REPEATED,
            "cells": limits.MAX_CELLS,
            "characters": limits.MAX_CHARACTERS,
            "ranges": limits.MAX_RANGES,
            "merged": limits.MAX_MERGED,
        }
        self._left = self._most | most
        self._allowed = dict(self._left)

    def spend(self, kind: Kind, amount: int = 1) -> None:
        """Deduct `amount` from the budget for `kind`. Raises OverBudget if that exceeds the limit."""
        self._left[kind] -= amount
        if self._left[kind] < 0:
            allowed = self._allowed[kind]
            words = _MESSAGES[kind].format(most=allowed, megabytes=allowed // limits.MEGABYTE)
            raise OverBudget(words, is_final=allowed - self._left[kind] > self._most[kind])


def metered(content: bytes, spend: Callable[[int], None]) -> bytes:
    """Wrap `content` so that `spend` is called with the length of each slice taken from it.

    This limits the work of a library that has no limits of its own.
    """

    class Metered(bytes):
        def __getitem__(self, key: Any) -> Any:
            piece = content[key]
            spend(1 if isinstance(piece, int) else len(piece))
            return piece

    return Metered(content)
