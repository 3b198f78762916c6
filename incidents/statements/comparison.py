"""書類の比較: two statements of one case side by side, section by section, what differs marked on both sides."""

import re
import unicodedata
from dataclasses import dataclass

from django.utils.safestring import SafeString

from incidents.models import Statement, StatementSection
from nerima_core.printing import marks

_NUMBER = re.compile(r"[0-9][0-9,]*")


@dataclass(frozen=True)
class Side:
    """One statement's section: its heading and its text with what the other has not, as markup; empty for none."""

    heading: str
    text: SafeString


@dataclass(frozen=True)
class Compared:
    """節の比較: both sides of a section, and whether they differ."""

    key: str
    one: Side
    other: Side
    differs: bool


def compare(one: Statement, other: Statement) -> list[Compared]:
    """The sections of both, in the order of the first; what only the second has stands at the end."""
    left, right = _sections(one), _sections(other)
    return [_compared(key, left.get(key), right.get(key)) for key in dict.fromkeys([*left, *right])]


def _sections(statement: Statement) -> dict[str, StatementSection]:
    return {row.key: row for row in statement.sections.all() if not row.is_removed and row.text.strip()}


def numbers_in(text: str) -> set[int]:
    """In whatever width and with or without the commas of thousands."""
    return {int(found.replace(",", "")) for found in _NUMBER.findall(unicodedata.normalize("NFKC", text))}


def _compared(key: str, one: StatementSection | None, other: StatementSection | None) -> Compared:
    texts = [section.text if section else "" for section in (one, other)]
    headings = [section.heading if section else "" for section in (one, other)]
    left = Side(headings[0], marks.html(marks.runs(texts[0], texts[1])))
    right = Side(headings[1], marks.html(marks.runs(texts[1], texts[0])))
    return Compared(key, left, right, texts[0] != texts[1])
