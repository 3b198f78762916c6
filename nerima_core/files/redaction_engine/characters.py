"""What was read of a page, and the form in which texts are compared."""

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

MOST_RULES = 1500  # more are a drawing
How = Literal["text", "ocr", "unread"]
_SIGNS = str.maketrans("‐‑‒–—―−─○◯·‧", "--------〇〇・・")
_UNSEEN = re.compile("[\\s\u200b-\u200f\ufe00-\ufe0f\U000e0100-\U000e01ef]")


class Character(NamedTuple):
    """`line` numbers the runs of characters that stand together; one box can cover neighbours of the same run."""

    text: str
    box: Box
    line: int


@dataclass(frozen=True)
class PageText:
    """The characters in reading order, without spaces. An unread page has a `reason`, and may have some characters."""

    characters: Sequence[Character] = field(default_factory=list)
    how: How = "text"
    reason: str = ""
    rules: Sequence[Rule] = field(default_factory=list)  # they tell the cells of a narrow table apart
    unread: Sequence[Box] = field(default_factory=list)  # ink that was not read: a seal, a signature, a missed line

    def to_json(self) -> dict[str, Any]:
        """Plain values, for `json.dumps`."""
        characters = [[one.text, *one.box, one.line] for one in self.characters]
        shapes = {"rules": list(map(list, self.rules)), "unread": list(map(list, self.unread))}
        return {"characters": characters, "how": self.how, "reason": self.reason, **shapes}

    @classmethod
    def from_json(cls, data: dict[str, Any]) -> PageText:
        """The reverse of `to_json`."""
        characters = [Character(text, Box(*sides), line) for text, *sides, line in data["characters"]]
        rules = [Rule(*ends) for ends in data.get("rules", ())]
        return cls(characters, data["how"], data["reason"], rules, [Box(*sides) for sides in data.get("unread", ())])

    def lines(self) -> list[str]:
        """Folded; only those that run as the first does, so not the upright headings of a form."""
        runs = ["".join(one.text for one in run) for _, run in groupby(self.characters, lambda one: one.line)]
        upright = [box.height > 1.5 * box.width for box in self.boxes(range(len(self.characters)))]
        return [folded(run) for run, way in zip(runs, upright, strict=True) if way == upright[0] or len(run) == 1]

    def boxes(self, places: Iterable[int]) -> list[Box]:
        """One box for each line of the characters at these places."""
        lines = groupby((self.characters[at] for at in places), lambda one: one.line)
        return [bounding_box(one.box for one in line) for _, line in lines]


@cache
def folded_character(character: str) -> str:
    """Without its width and variant; nothing for a space."""
    plain = _UNSEEN.sub("", unicodedata.normalize("NFKC", without_radicals(character)))
    return plain.translate(variants()).translate(_SIGNS)


def folded(text: str) -> str:
    """Without widths, variants and spaces."""
    return unicodedata.normalize("NFC", "".join(map(folded_character, text)))


def in_one_spelling(text: str) -> str:
    """斎藤 as 斉藤, 竹ヶ原 as 竹ケ原. `folded` keeps them apart, since the dictionary needs 書斎 and 一ヶ月."""
    return text.replace("斎", "斉").replace("ヶ", "ケ")


def comparable(text: str) -> str:
    """A folded text in one case and one kind and size of kana (a bank writes キヨウコ), of the same length."""
    return "".join(letter.lower()[0] for letter in jaconv.enlarge_smallkana(jaconv.hira2kata(in_one_spelling(text))))
