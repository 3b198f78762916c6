"""Defines `Question`: something that an import must ask the user. Register imports and minutes imports share it."""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

_PARTICULARS = re.compile(r"「[^」]*」|\d+")


@dataclass(frozen=True, slots=True)
class Question:
    """A question for the user about a cell, or part of a cell, that an import cannot read with certainty.

    The import page waits for every answer; in a management command, nobody answers.

    column     the register's heading, or else the file's; empty for a whole row
    is_risky   whether the guess could store a wrong value, which makes the row an error; other questions are only
               noted by a command, unless it runs with `--strict`
    topic      groups similar questions, to be answered together; defaults to the message, or for a question that
               is not risky to its `message_pattern`
    value      the text in question; `choices` are its possible meanings, and the answer maps it to one of them
    is_lasting whether the answer also applies to all similar questions in the next file of the same shape
    may_leave  whether the row may not be an entry at all, and can be excluded
    """

    column: str
    message: str
    is_risky: bool = False
    topic: str = ""
    value: str = ""
    choices: Sequence[str] = ()
    is_lasting: bool = False
    may_leave: bool = False

    @property
    def key(self) -> str:
        """A hash shared by this import question and similar ones, which identifies them in forms and stored answers.

        Being a hash, it reveals no text from the imported file.
        """
        return digest(self.column, self.topic or (self.message if self.is_risky else message_pattern(self.message)))

    @property
    def lasting_key(self) -> str:
        """The key under which the user's answer is reused when later files are imported, or "" if it is not reused.

        With `is_lasting`, the answer covers all similar questions. Otherwise it covers only a question that quotes the
        same text from the file.
        """
        if self.is_lasting:
            return self.key
        is_quoting = "「" in self.message.replace(f"「{self.column}」", "")
        return digest(self.column, self.message) if self.column and is_quoting else ""

    def as_json(self, row: int) -> dict[str, Any]:
        """Return the question as an item for the `questions` and `notes` lists in an import command's JSON output.

        `row` is 0 for a question about the whole file.
        """
        return {"row": row, "column": self.column, "message": self.message}


def message_pattern(message: str) -> str:
    """Return the message without its 「quoted」 parts and numbers, so that similar messages compare equal."""
    return _PARTICULARS.sub("", message)


def digest(*texts: str) -> str:
    """Return a short hash of the texts: the first 16 hex digits of their SHA-256."""
    return hashlib.sha256("\n".join(texts).encode()).hexdigest()[:16]
