"""The data classes produced by parsing minutes, and the text helpers shared by the parser's modules."""

import re
import unicodedata
from dataclasses import dataclass, field
from datetime import date, time
from enum import IntEnum

from councils.minutes.importing.line_roles import LineRole, MinutesLine
from nerima_core.history.errors import DomainError

DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")
SENTENCE_ENDS = ("。", "＞", "―", "」", "）", ")", "？", "?", "！", "!", "．", "】")
# Bullets that come with a list copied from a web page or from Word, whose symbol fonts use the private use area.
PASTED_BULLETS = "•◦‣⁃∙·▪▫▶▸►➢➤✓･\uf06c\uf06e\uf075\uf0a7\uf0b7\uf0d8\uf0fc"
BULLET = rf"(?:[■□●○〇◯◎◆◇・*＊{PASTED_BULLETS}]|[-－–](?=\s))"
# The number or bullet before a heading or an item: １ / 1. / （１） / ① / Ⅰ / 第１ / ■.
NUMBERING = (
    rf"(?:第?\d{{1,2}}\s*[.．、)）]?|[（(]\s*\d{{1,2}}\s*[）)]|[⑴-⒇①-⑳]|[Ⅰ-Ⅻ][.．]?|[IVX]{{1,4}}[.．\s]|{BULLET})"
)
BULLETS = tuple(f"・○〇◯●{PASTED_BULLETS}")
Lines = list[tuple[int, str]]  # (line number, text) for each non-blank line
SUMMARY_LABEL = "要旨"  # "Summary": the speaker label for text without a speaker.

_KANJI = "〇一二三四五六七八九"
_SENTENCE = re.compile(r"[ぁ-ん].*[。？?！]|(?:ます|です|ません|ない|たい|[しれっ]た|[のるすい]か)[」）)]?$")
_SENTENCE_CUT = re.compile(r"[はがてで]、|ます|です|ので|まし")
_SHORT_PAPER = 34
# The narrowest column of a meeting paper fits about 21 characters; a heading is shorter.
_HEADING_OF_A_PAPER = 21
# Text that starts a new paragraph in a meeting paper: a number, letter, bullet, group label, time or date.
_PARAGRAPH_START = re.compile(
    r"[1-9１-９][ 　]|[（(][0-9０-９]+[）)]|[⑴-⒇]|[ア-ン] |[・＜【※]|午[前後]|(?:平成|令和).+日（.）"
)


class UnreadableFileError(DomainError):
    """Raised for a minutes file that is neither text nor a Word document, or is too long."""


class Severity(IntEnum):
    """How serious an import issue is. The review page requires an answer to every level except NOTE."""

    NOTE = 0
    OPEN = 1  # Nothing wrong would be stored; the command accepts it unless --strict is given.
    RISKY = 2  # The guess could store a wrong value.
    MISSING = 3  # There is no guess to accept.


@dataclass(frozen=True)
class ImportIssue:
    """A note or question for the user about a minutes import.

    `line` is the line number (0 for the whole file), `words` the text concerned, and `question` the message. `others`
    are alternative roles for the line. `column` is the label of the value or role concerned.
    """

    line: int
    words: str
    question: str
    weight: Severity = Severity.NOTE
    others: tuple[LineRole, ...] = ()
    column: str = ""

    @property
    def key(self) -> str:
        """The identifier by which an answer refers to this import issue, as "line:column"."""
        return f"{self.line}:{self.column}"


@dataclass(frozen=True)
class Name:
    """A council member's name as parsed from minutes, such as 中村（三）."""

    surname: str
    distinction: str = ""
    given_name: str = ""
    line: int = field(default=0, compare=False)  # 0 for a name that the user entered.

    def __str__(self) -> str:
        name = self.surname + self.given_name
        return f"{name}（{self.distinction}）" if self.distinction else name

    @property
    def listed(self) -> str:
        """The name as text that parses back to the same parts, with a space before the given name."""
        return f"{self.surname} {self.given_name}".strip() + (f"（{self.distinction}）" if self.distinction else "")


@dataclass
class ParsedAgendaItem:
    """An agenda item (議題) parsed from imported minutes.

    `place` is its number among the reports (報告) or consultations (諮問), `consultation` its consultation number
    (諮問番号), and `papers` its meeting papers as (number, branch).
    """

    line: int
    place: int
    title: str = ""
    presenter: str = ""
    consultation: int | None = None
    papers: list[tuple[int, int]] = field(default_factory=list)

    @property
    def paper(self) -> int | None:
        """The number of the agenda item's first meeting paper, or None."""
        return self.papers[0][0] if self.papers else None


@dataclass
class Block:
    """A section of the agenda (議事の区分) parsed from imported minutes, such as 「Ⅰ 報告」.

    `is_implied` means that it was inferred from an item's text, so it contains only items of that kind.
    """

    kind: str
    heading: str
    items: list[ParsedAgendaItem] = field(default_factory=list)
    is_implied: bool = False


@dataclass
class ParsedUtterance:
    """An utterance (発言) parsed from minutes.

    `speaker` is the label without brackets, and `under` is the agenda item whose title precedes the utterance.
    """

    line: int
    speaker: str
    paragraphs: list[str]
    under: ParsedAgendaItem | None = None
    last_line: int = 0

    @property
    def text(self) -> str:
        """The utterance's paragraphs, joined by newlines."""
        return "\n".join(self.paragraphs)


@dataclass
class PaperText:
    """The text of a meeting paper (資料の本文), found after the utterances under an agenda item's title."""

    line: int
    item: ParsedAgendaItem
    dated: str
    senders: list[str]
    title: str
    lines: list[str]

    @property
    def text(self) -> str:
        """The meeting paper's body, with wrapped lines joined into paragraphs."""
        if not is_wrapped(self.lines):
            return "\n".join(self.lines)
        paragraphs: list[str] = []
        goes_on = False
        for line in self.lines:
            if goes_on and not _PARAGRAPH_START.match(line):
                paragraphs[-1] += line
            else:
                paragraphs.append(line)
            goes_on = width(line) >= (_SHORT_PAPER if line.endswith(SENTENCE_ENDS) else _HEADING_OF_A_PAPER)
        return "\n".join(paragraphs)


@dataclass
class MinutesText:
    """Everything parsed from one file of minutes (会議要録).

    attendees      the members present and absent, as printed
    closed_ground  the file's text about a meeting that was not fully public
    typed          the names of the values that the user corrected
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
        """All parsed agenda items, in agenda order."""
        return [item for block in self.blocks for item in block.items]


def fold(text: str) -> str:
    """Return the text NFKC-normalized and without whitespace, for comparison."""
    return "".join(unicodedata.normalize("NFKC", text).split())


def width(text: str) -> float:
    """Return the text's display width in full-width characters."""
    return sum(1 if unicodedata.east_asian_width(character) in "FWA" else 0.5 for character in text)


def is_cut(line: str) -> bool:
    """Return whether the line looks hard-wrapped: it fills a page column and ends mid-sentence."""
    return not line.endswith(SENTENCE_ENDS) and _HEADING_OF_A_PAPER <= width(line) <= 55


def is_wrapped(lines: list[str]) -> bool:
    """Return whether the lines are hard-wrapped, as in text copied from a PDF, rather than whole paragraphs."""
    return bool(lines) and sum(map(is_cut, lines[:-1])) * 8 >= len(lines)


def is_prose(text: str) -> bool:
    """Return whether the text is a sentence or the start of one, rather than a title, name or value."""
    if text.count("。") <= 1 and text.endswith(("について", "について。", "こと。")):
        return False
    return bool(_SENTENCE.search(text[-200:]) or (is_cut(text) and _SENTENCE_CUT.search(text)))


def kanji_numerals_to_digits(text: str) -> str:
    """Convert kanji numerals in ordinals, dates and times to digits: 第十二回 → 第12回, 令和五年 → 令和5年."""

    def figures(found: re.Match[str]) -> str:
        tens, ten, ones = found[0].translate(str.maketrans(_KANJI, "0123456789")).rpartition("十")
        return f"{tens or 1}{ones or 0}" if ten else ones

    return re.sub(f"[{_KANJI}十]+(?=[期回年月日時分])", figures, text)
