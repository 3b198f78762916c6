"""What the reading of minutes yields, and the measures of text that its parts share."""

import re
import unicodedata
from dataclasses import dataclass, field
from datetime import date, time

from history.errors import DomainError

DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")
ENDS = ("。", "＞", "―", "」", "）", ")", "？", "?", "！", "!", "．", "】")
# What numbers or marks a heading or an item: １ / 1. / （１） / ① / Ⅰ / 第１ / ■.
NUMBERING = (
    r"(?:第?\d{1,2}\s*[.．、)）]?|[（(]\s*\d{1,2}\s*[）)]|[⑴-⒇①-⑳]|[Ⅰ-Ⅻ][.．]?|[IVX]{1,4}[.．\s]|[■□●○〇◯◎◆◇・*＊])"
)
Lines = list[tuple[int, str]]  # the number of each line that is not blank, and its text

_SHORT_PAPER = 34
# The narrowest column of a paper holds some 21 characters; a heading is shorter.
_HEADING_OF_A_PAPER = 21
# What begins a line of its own in a paper: numbers, letters, bullets, groups, a time of the day.
_BEGINS = re.compile(r"[1-9１-９][ 　]|[（(][0-9０-９]+[）)]|[⑴-⒇]|[ア-ン] |[・＜【※]|午[前後]|(?:平成|令和).+日（.）")


class NotMinutes(DomainError):
    """会議要録でないファイル: it lacks what makes a 要録."""

    def __init__(self, missing: list[str]) -> None:
        super().__init__(f"会議要録として読めません。見つからないもの: {'、'.join(missing)}")


class UnreadableFileError(DomainError):
    """A file that is neither text nor a Word document, or is too long."""


@dataclass(frozen=True)
class Doubt:
    """読めない・確かめたい箇所: where (line of the file), the words there, and what is asked."""

    line: int
    words: str
    question: str


@dataclass(frozen=True)
class Name:
    """委員の名: 中村（三）."""

    surname: str
    distinction: str = ""
    given_name: str = ""

    def __str__(self) -> str:
        name = self.surname + self.given_name
        return f"{name}（{self.distinction}）" if self.distinction else name


@dataclass
class Item:
    """議題: its place among the 報告 or 諮問, the 諮問番号, and the papers (number, branch) laid before the meeting."""

    line: int
    place: int
    title: str = ""
    presenter: str = ""
    consultation: int | None = None
    papers: list[tuple[int, int]] = field(default_factory=list)

    @property
    def paper(self) -> int | None:
        """The number of its first paper."""
        return self.papers[0][0] if self.papers else None


@dataclass
class Block:
    """議事の区分: Ⅰ 報告."""

    kind: str
    heading: str
    items: list[Item] = field(default_factory=list)


@dataclass
class Said:
    """発言: the speaker's label without brackets, the paragraphs, and the item whose title stands above it."""

    line: int
    speaker: str
    paragraphs: list[str]
    under: Item | None = None
    last_line: int = 0

    @property
    def text(self) -> str:
        """The paragraphs, each on a line."""
        return "\n".join(self.paragraphs)


@dataclass
class PaperText:
    """資料の本文: what stands behind the utterances under the title of an item."""

    line: int
    item: Item
    dated: str
    senders: list[str]
    title: str
    lines: list[str]

    @property
    def text(self) -> str:
        """The body, its lines joined to paragraphs."""
        if not is_wrapped(self.lines):
            return "\n".join(self.lines)
        paragraphs: list[str] = []
        goes_on = False
        for line in self.lines:
            if goes_on and not _BEGINS.match(line):
                paragraphs[-1] += line
            else:
                paragraphs.append(line)
            goes_on = width(line) >= (_SHORT_PAPER if line.endswith(ENDS) else _HEADING_OF_A_PAPER)
        return "\n".join(paragraphs)


@dataclass
class MinutesText:
    """会議要録: everything that was read from one file.

    attendees      the members present and absent, as printed
    closed_ground  what the file says of a meeting that was not wholly public
    other_meeting  where a second meeting begins; nothing is read from there on
    """

    title: str
    body: str
    term: int | None
    session: int
    when: str
    held_on: date
    starts_at: time | None
    ends_at: time | None
    place: str
    members: list[Name]
    ward_side: list[str]
    observers: str
    blocks: list[Block]
    said: list[Said]
    papers: list[PaperText]
    doubts: list[Doubt]
    absent: list[Name]
    attendees: str
    closed_ground: str
    other_meeting: Doubt | None

    @property
    def items(self) -> list[Item]:
        """The agenda's items, in its order."""
        return [item for block in self.blocks for item in block.items]


def fold(text: str) -> str:
    """Without blanks and in one width: two spellings of one text are equal."""
    return "".join(unicodedata.normalize("NFKC", text).split())


def width(text: str) -> float:
    """In full-width characters."""
    return sum(1 if unicodedata.east_asian_width(character) in "FWA" else 0.5 for character in text)


def is_cut(line: str) -> bool:
    """Whether the line fills a column of a page and stops inside a sentence."""
    return not line.endswith(ENDS) and _HEADING_OF_A_PAPER <= width(line) <= 55


def is_wrapped(lines: list[str]) -> bool:
    """Whether these are the lines of a page (text copied from a PDF), and not whole paragraphs."""
    return sum(map(is_cut, lines[:-1])) * 8 >= len(lines)


def left_out(lines: Lines, question: str) -> list[Doubt]:
    """One doubt that quotes all of `lines`, which are not imported; none without any."""
    return [Doubt(lines[0][0], "\n".join(line for _, line in lines), question)] if lines else []
