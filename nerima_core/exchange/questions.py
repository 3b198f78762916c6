"""What an import cannot know and asks: the same for the registers and for minutes."""

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

_PARTICULARS = re.compile(r"「[^」]*」|\d+")


@dataclass(frozen=True, slots=True)
class Question:
    """An open cell, or an open part of one. A page waits for every answer; in a command nobody answers.

    column     the register's heading, else the file's; empty for a whole row
    is_risky   whether the guess could store a wrong value: then its row is wrong. The others pass a command with
               their note, unless it is `--strict`
    topic      what alike questions share, so that they are answered together; unless given, the message, and of a
               harmless one only its `wording`
    value      the text that is asked about, and `choices` what it may mean: the answer is a matching of values
    is_lasting whether the answer holds for all its like in the next file of the same shape
    may_leave  whether its row may be no entry at all, and can be left out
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
        """Names it and its like in a form and in the stored answers, without quoting the file."""
        return digest(self.column, self.topic or (self.message if self.is_risky else wording(self.message)))

    @property
    def lasting_key(self) -> str:
        """Under which its answer is remembered. Another file is asked again, unless its text is the same."""
        if self.is_lasting:
            return self.key
        is_quoting = "「" in self.message.replace(f"「{self.column}」", "")
        return digest(self.column, self.message) if self.column and is_quoting else ""

    def as_json(self, row: int) -> dict[str, Any]:
        """An item of a command's `questions`, which `notes` repeats; row 0 is the whole file."""
        return {"row": row, "column": self.column, "message": self.message}


def wording(message: str) -> str:
    """Without its quotations and figures."""
    return _PARTICULARS.sub("", message)


def digest(*texts: str) -> str:
    """A short name for texts."""
    return hashlib.sha256("\n".join(texts).encode()).hexdigest()[:16]
