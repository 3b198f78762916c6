"""The text that was read from a page, with its positions, and the normalization for comparing texts."""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import groupby
from typing import Any, Literal, NamedTuple

import jaconv

from nerima_core.common.text import without_radicals
from nerima_core.files.redaction_engine.geometry import Box, Rule, bounding_box
from nerima_core.files.redaction_engine.ocr_charset import variants

MOST_RULES = 1500  # more lines than this are a drawing
How = Literal["text", "ocr", "unread"]
_SIGNS = str.maketrans("‐‑‒–—―−─○◯·‧", "--------〇〇・・")
_UNSEEN = re.compile("[\\s\u200b-\u200f\ufe00-\ufe0f\U000e0100-\U000e01ef]")


class Character(NamedTuple):
    """One character read from a page, with its box.

    `line` numbers the runs of adjacent characters. One redaction box can cover neighbours in the same run.
    """

    text: str
    box: Box
    line: int


@dataclass(frozen=True)
class PageText:
    """The characters read from a page, in reading order and without spaces.

    A page that could not be read has a `reason`, and may still have some characters.
    """

    characters: Sequence[Character] = field(default_factory=list)
    how: How = "text"
    reason: str = ""
    rules: Sequence[Rule] = field(default_factory=list)  # ruled lines, which separate the cells of a narrow table
    unread: Sequence[Box] = field(default_factory=list)  # ink that was not read: a seal, a signature, a missed line

    def to_json(self) -> dict[str, Any]:
        """Return the page's text as a JSON-serializable dict."""
        characters = [[one.text, *one.box, one.line] for one in self.characters]
        shapes = {"rules": list(map(list, self.rules)), "unread": list(map(list, self.unread))}
        return {"characters": characters, "how": self.how, "reason": self.reason, **shapes}

    @classmethod
    def from_json(cls, data: dict[str, Any]) -> PageText:
        """Build a PageText from the dict that `to_json` returns."""
        characters = [Character(text, Box(*sides), line) for text, *sides, line in data["characters"]]
        rules = [Rule(*ends) for ends in data.get("rules", ())]
        return cls(characters, data["how"], data["reason"], rules, [Box(*sides) for sides in data.get("unread", ())])

    def lines(self) -> list[str]:
        """Return the normalized text of the lines that run in the same direction as the first.

        That leaves out the vertical headings of a form. Lines of one character are always included.
        """
        runs = ["".join(one.text for one in run) for _, run in groupby(self.characters, lambda one: one.line)]
        upright = [box.height > 1.5 * box.width for box in self.boxes(range(len(self.characters)))]
        return [folded(run) for run, way in zip(runs, upright, strict=True) if way == upright[0] or len(run) == 1]

    def boxes(self, places: Iterable[int]) -> list[Box]:
        """Return the bounding boxes of the characters at the indexes `places`, one box for each line."""
        lines = groupby((self.characters[at] for at in places), lambda one: one.line)
        return [bounding_box(one.box for one in line) for _, line in lines]


@cache
def folded_character(character: str) -> str:
    """Normalize a character's width and variant form. Return "" for a space or an invisible character."""
    plain = _UNSEEN.sub("", unicodedata.normalize("NFKC", without_radicals(character)))
    return plain.translate(variants()).translate(_SIGNS)


def folded(text: str) -> str:
    """Normalize a text for comparison: unify character widths and variant forms, and remove spaces."""
    return unicodedata.normalize("NFC", "".join(map(folded_character, text)))


def in_one_spelling(text: str) -> str:
    """Unify the spellings 斎 to 斉 and ヶ to ケ, so that names such as 斎藤 and 斉藤 match.

    `folded` keeps them apart, because the dictionary needs 書斎 and 一ヶ月.
    """
    return text.replace("斎", "斉").replace("ヶ", "ケ")


def comparable(text: str) -> str:
    """Convert a folded text to lower case and full-size katakana for comparison, keeping its length.

    Small kana are enlarged because banks write キョウコ as キヨウコ.
    """
    return "".join(letter.lower()[0] for letter in jaconv.enlarge_smallkana(jaconv.hira2kata(in_one_spelling(text))))
