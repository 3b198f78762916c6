"""What the reading of minutes yields, and the measures of text that its parts share."""

import re
import unicodedata
from dataclasses import dataclass, field
from datetime import date, time
from enum import IntEnum

from councils.minutes.importing.line_roles import LineRole, MinutesLine
from nerima_core.history.errors import DomainError

DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")
ENDS = ("。", "＞", "―", "」", "）", ")", "？", "?", "！", "!", "．", "】")
# Bullets that come with a list copied from a web page or from Word, whose symbol fonts use the private use area.
PASTED_BULLETS = "•◦‣⁃∙·▪▫▶▸►➢➤✓･\uf06c\uf06e\uf075\uf0a7\uf0b7\uf0d8\uf0fc"
BULLET = rf"(?:[■□●○〇◯◎◆◇・*＊{PASTED_BULLETS}]|[-－–](?=\s))"
# What numbers or marks a heading or an item: １ / 1. / （１） / ① / Ⅰ / 第１ / ■.
NUMBERING = (
    rf"(?:第?\d{{1,2}}\s*[.．、)）]?|[（(]\s*\d{{1,2}}\s*[）)]|[⑴-⒇①-⑳]|[Ⅰ-Ⅻ][.．]?|[IVX]{{1,4}}[.．\s]|{BULLET})"
)
BULLETS = tuple(f"・○〇◯●{PASTED_BULLETS}")
Lines = list[tuple[int, str]]  # the number of each line that is not blank, and its text
NOBODY = "要旨"  # the label of a text without a speaker

_KANJI = "〇一二三四五六七八九"
_SENTENCE = re.compile(r"[ぁ-ん].*[。？?！]|(?:ます|です|ません|ない|たい|[しれっ]た|[のるすい]か)[」）)]?$")
_SENTENCE_CUT = re.compile(r"[はがてで]、|ます|です|ので|まし")
_SHORT_PAPER = 34
# The narrowest column of a paper holds some 21 characters; a heading is shorter.
_HEADING_OF_A_PAPER = 21
# What begins a line of its own in a paper: numbers, letters, bullets, groups, a time of the day.
_BEGINS = re.compile(r"[1-9１-９][ 　]|[（(][0-9０-９]+[）)]|[⑴-⒇]|[ア-ン] |[・＜【※]|午[前後]|(?:平成|令和).+日（.）")


class UnreadableFileError(DomainError):
    """A file that is neither text nor a Word document, or is too long."""


class Severity(IntEnum):
    """What a doubt asks of the clerk. The page waits for an answer to all but a note."""

    NOTE = 0
    OPEN = 1  # nothing wrong is stored: it passes a command, unless that is strict
    RISKY = 2  # the guess could store a wrong value
    MISSING = 3  # there is no guess that could be accepted


@dataclass(frozen=True)
class ImportIssue:
    """A note or a question: its line (0 for the whole file), the words there, and what is said or asked.

    `others`: the roles that the line may have instead. `column`: the value or the role that it is about.
    """

    line: int
    words: str
    question: str
    weight: Severity = Severity.NOTE
    others: tuple[LineRole, ...] = ()
    column: str = ""

    @property
    def key(self) -> str:
        """Names it in an answer."""
        return f"{self.line}:{self.column}"


@dataclass(frozen=True)
class Name:
    """委員の名: 中村（三）."""

    surname: str
    distinction: str = ""
    given_name: str = ""
    line: int = field(default=0, compare=False)  # It is 0 for a name that the clerk typed.

    def __str__(self) -> str:
        name = self.surname + self.given_name
        return f"{name}（{self.distinction}）" if self.distinction else name

    @property
    def listed(self) -> str:
        """With a blank before the given name, so that it is read again as the same."""
        return f"{self.surname} {self.given_name}".strip() + (f"（{self.distinction}）" if self.distinction else "")


@dataclass
class ParsedAgendaItem:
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
    """議事の区分: Ⅰ 報告. `is_implied`: by an item's own words, so it holds no other kind of item."""

    kind: str
    heading: str
    items: list[ParsedAgendaItem] = field(default_factory=list)
    is_implied: bool = False


@dataclass
class ParsedUtterance:
    """発言: the speaker's label without brackets, the paragraphs, and the item whose title stands above it."""

    line: int
    speaker: str
    paragraphs: list[str]
    under: ParsedAgendaItem | None = None
    last_line: int = 0

    @property
    def text(self) -> str:
        """The paragraphs, each on a line."""
        return "\n".join(self.paragraphs)


@dataclass
class PaperText:
    """資料の本文: what stands behind the utterances under the title of an item."""

    line: int
    item: ParsedAgendaItem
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
    typed          the values that the clerk corrected
    """

    title: str
    body: str
    term: int | None
    session: int | None
    when: str
    held_on: date | None
    starts_at: time | None
    ends_at: time | None
    place: str
    members: list[Name]
    ward_side: list[str]
    observers: str
    blocks: list[Block]
    said: list[ParsedUtterance]
    papers: list[PaperText]
    doubts: list[ImportIssue]
    absent: list[Name]
    attendees: str
    closed_ground: str
    lines: list[MinutesLine]
    typed: set[str]

    @property
    def items(self) -> list[ParsedAgendaItem]:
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
    return bool(lines) and sum(map(is_cut, lines[:-1])) * 8 >= len(lines)


def is_prose(text: str) -> bool:
    """Whether it is a sentence or the beginning of one, and not a title, a name or a value."""
    if text.count("。") <= 1 and text.endswith(("について", "について。", "こと。")):
        return False
    return bool(_SENTENCE.search(text[-200:]) or (is_cut(text) and _SENTENCE_CUT.search(text)))


def in_figures(text: str) -> str:
    """第十二回 → 第12回, 令和五年 → 令和5年."""

    def figures(found: re.Match[str]) -> str:
        tens, ten, ones = found[0].translate(str.maketrans(_KANJI, "0123456789")).rpartition("十")
        return f"{tens or 1}{ones or 0}" if ten else ones

    return re.sub(f"[{_KANJI}十]+(?=[期回年月日時分])", figures, text)
