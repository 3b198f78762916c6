"""Extracts the lines of a Word document in reading order.

A label cell and the cell beside it become one tab-separated line, as when a table is copied as text.
"""

from collections.abc import Iterable

from councils.minutes.importing.attendees import is_row
from councils.minutes.importing.datatypes import ImportIssue, Severity, UnreadableFileError
from councils.minutes.importing.headings import heading_of
from councils.minutes.importing.speakers import is_role
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.sheets import NonCellContent, NonCellKind
from nerima_core.common.tables.word_text import BROKEN, Block, Paragraph, read_blocks

MOST_XML = 30 * 1024 * 1024  # The maximum unpacked size, in bytes, of the parts that are read.
MOST_NODES, MOST_ELEMENTS, MOST_CHARACTERS = 1_000_000, 300_000, 2_000_000
_LINE_BREAK = 5  # A line break counts as this many elements, like a paragraph with its runs.
_LONGEST_LABEL = 30
_BROKEN = "Word文書（.docx）として開けません。Wordで開いて、Word文書（.docx）として保存し直してください。"
_TOO_LARGE = (
    f"Word文書の中身が大きすぎます（{MOST_CHARACTERS:,}文字、段落や書式は{MOST_ELEMENTS:,}個、"
    f"展開後{MOST_XML // 2**20}MBまで）。1回の会議の本文だけを新しい文書に貼り付けて、保存し直してください。"
)


def read_word(content: bytes) -> tuple[list[str], list[ImportIssue]]:
    """Return a Word document's lines, and an issue for each text or image left out. Raises UnreadableFileError."""
    reader = _Reader(Budget(unpacked=MOST_XML, nodes=MOST_NODES, elements=MOST_ELEMENTS, characters=MOST_CHARACTERS))
    lines: list[str] = []
    doubts: list[ImportIssue] = []
    try:
        for block in read_blocks(content, reader.budget):
            number = 0 if isinstance(block, NonCellContent) else len(lines) + 1
            lines += reader.lines_of([block])
            doubts += [ImportIssue(number, *note, column="Word") for note in reader.notes]
            reader.notes.clear()
    except TableError as error:
        raise UnreadableFileError(_BROKEN if str(error) == BROKEN else _TOO_LARGE) from error
    return lines, doubts


class _Reader:
    def __init__(self, budget: Budget) -> None:
        self.budget = budget
        self.notes: list[tuple[str, str, Severity]] = []  # (text, question, severity) for the current block

    def lines_of(self, blocks: Iterable[Block]) -> list[str]:
        lines: list[str] = []
        for block in blocks:
            if isinstance(block, NonCellContent):
                self._put_aside(block)
            elif isinstance(block, Paragraph):
                lines += self._paragraph(block)
            elif block.is_hidden:
                words = "　".join(line for cell in block.cells for line in self.lines_of(cell.blocks))
                self._put_aside(NonCellContent(NonCellKind.HIDDEN, words))
            else:
                lines += self._row([self.lines_of(cell.blocks) for cell in block.cells])
        return lines

    def _put_aside(self, aside: NonCellContent) -> None:
        self.budget.spend("characters", len(aside.text))
        fate = "〓に置き換えました。" if aside.kind == NonCellKind.SYMBOL else "取り込みません。"
        weight = Severity.OPEN if aside.kind.is_shown else Severity.NOTE
        if aside.kind.is_unread:
            fate = "表示どおりに読み取れません。行の文字を確認してください。"
            weight = Severity.RISKY
        self.notes.append((aside.text, f"{aside.kind}は、{fate}", weight))

    def _paragraph(self, paragraph: Paragraph) -> list[str]:
        """Return the paragraph's lines without struck-through text, which must not reappear in published minutes."""
        number, text = paragraph.number, paragraph.unstruck
        self.budget.spend("characters", len(number) + len(paragraph.text))
        self.budget.spend("elements", _LINE_BREAK * (number + text).count("\n"))
        if paragraph.struck:
            self.notes.append((paragraph.struck, "取り消し線の文字です。取り込みません。", Severity.NOTE))
        for aside in paragraph.asides:
            self._put_aside(aside)
        lines = (f"{number} {text}" if number and text.strip() else text or number).split("\n")
        return lines + [line for box in paragraph.boxes for line in self.lines_of(box)]

    def _row(self, cells: list[list[str]]) -> list[str]:
        filled = [lines for cell in cells if (lines := [line.strip() for line in cell if line.strip()])]
        if len(filled) < 2:
            return filled[0] if filled else []
        if len(filled) > 2 and is_row(texts := [" ".join(lines) for lines in filled]) and "。" not in "".join(texts):
            return ["\t".join(texts)]
        *before, labels, texts = filled
        lines = [line for cell in before for line in cell]
        if len(labels) > 1 and all(map(is_role, labels)):
            return lines + self._several_speakers(labels, texts)
        label = "".join(labels)
        if len(label) > _LONGEST_LABEL:
            return lines + labels + texts
        if "\t" in texts[0] and heading_of(label):  # A nested table has its own labels.
            return [*lines, label, *texts]
        if lines and lines[-1].rstrip(".．").isdecimal() and not is_role(label):  # The previous cell is a row number.
            label = f"{lines.pop()} {label}"
        return [*lines, f"{label}\t{texts[0]}", *texts[1:]]

    def _several_speakers(self, labels: list[str], texts: list[str]) -> list[str]:
        """Return the lines for a table row with several speakers in one cell, and add a warning.

        Only vertical alignment shows who said what, and the file does not record it. Speakers are paired with
        paragraphs if their counts match, and merged otherwise.
        """
        words, several = "、".join(labels), "一つの欄に複数の発言者があります。"
        if len(labels) == len(texts):
            self.notes.append((words, f"{several}段落の順に対応させました。", Severity.RISKY))
            return [f"{label}\t{text}" for label, text in zip(labels, texts, strict=True)]
        self.notes.append((words, f"{several}誰の発言か分からないため、一つの発言としました。", Severity.RISKY))
        return [f"{'・'.join(dict.fromkeys(labels))}\t{texts[0]}", *texts[1:]]
