"""Tables: where the header of a sheet stands, and which rows under it are entries."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from common.tables.shapes import column_letter
from common.tables.sheets import SheetRow
from common.text import name_key
from exchange.drafts import Remark
from exchange.errors import Unreadable
from exchange.reading.headings import SERIAL, Headings
from exchange.reading.options import LeftOut, Options
from exchange.reading.shapes import Block, Omitted, Place, Record, Source

FIRST_ROWS = 30  # among which the header stands
DEEPEST = 3  # rows of a header
NO_HEADING = "（{letter}列）"
_TOTAL = re.compile(r"[【(]?(?:\S{0,10}[合小総]計|計|件数|total)[】)]?:?(?:[\d,]+\D{0,4})?|全[\d,]+\D{1,4}")
_FIGURE = re.compile(r"[\d,.]+\D{0,4}|=.*|[-ー―]")
_NUMBER = re.compile(r"(?:no\.?)?[\d-]+\.?")
_NOTE = re.compile(
    r"\s*(?:[※*＊【■●◆○〔<＜]|[（(]?(?:注|備考|出典|資料|作成)[\d０-９]*[)）:：\s]|以\s*上\s*$|以下余白)"
)
_HINT = re.compile(r"[（(][^（()）]*[)）]|※.*", re.DOTALL)
EXAMPLE = re.compile(r"\s*(?:[（(【<＜]?(?:記入|記載|入力)?例[\d０-９]?(?:[)）】>＞:：]|\s*$)|(?:記入|記載|入力)例\s)")


@dataclass(frozen=True)
class Header:
    """`rows[start:end]` of a sheet, and how many of the register's columns they name."""

    start: int
    end: int
    score: int


def find_header(rows: Sequence[SheetRow], headings: Headings, told: int | None = None) -> Header:
    """The rows that name most columns; where none names any, the first of the widest."""
    starts = [at for at, row in enumerate(rows) if row.number >= told][:1] if told else range(len(rows[:FIRST_ROWS]))
    if not starts:
        return Header(len(rows), len(rows), 0)
    spans = [(start, start + depth) for depth in range(1, DEEPEST + 1) for start in starts]
    found = [
        Header(start, end, headings.score(_parts(rows[start:end])))
        for start, end in spans
        if end <= len(rows) and all(_is_subheading(rows[at - 1], rows[at]) for at in range(start + 1, end))
    ]
    best = max(found, key=lambda header: (header.score, 0 if header.score else len(_filled(rows[header.start]))))
    start, end = best.start, best.end
    while not told and start and _is_joined(rows[start]) and end - start < DEEPEST:
        start -= 1
    while end < len(rows) and end - start < DEEPEST and _continues_header(rows[start:end], rows[end], headings):
        end += 1
    return Header(start, end, headings.score(_parts(rows[start:end])))


def _filled(row: SheetRow) -> list[int]:
    return [at for at, cell in enumerate(row.cells) if cell.strip()]


def _is_joined(row: SheetRow) -> bool:
    return any(row.continues(at) for at in row.covered)


def _is_subheading(upper: SheetRow, lower: SheetRow) -> bool:
    """Two rows of one header leave gaps in each other; an entry under a header does not fill the header's gaps."""
    above = _filled(upper)
    return len(above) > 1 and (_is_joined(lower) or bool(set(_filled(lower)) - set(above)))


def _continues_header(header: Sequence[SheetRow], row: SheetRow, headings: Headings) -> bool:
    """Whether `row` holds subheadings that name nothing of the register, as 氏名 and 住所 under 記録項目."""
    if _is_joined(row):
        return True
    named = [at for at, parts in enumerate(_parts(header)) if parts and header[-1].at(at)]
    gaps = [at for at in _filled(row) if named and at > named[0] and not header[-1].at(at)]
    required = [at for at in named if _is_required(headings, header[-1].at(at))]
    return bool(gaps and required) and not any(row.at(at) for at in required)


def _is_required(headings: Headings, text: str) -> bool:
    label = headings.label_of(text)
    return bool(label) and headings.columns[label].required


def _parts(header: Sequence[SheetRow]) -> list[tuple[str, ...]]:
    """The heading of each column, from above. A CSV has no merges: there an upper heading holds until the next."""
    columns: list[list[str]] = [[] for _ in range(max((row.width for row in header), default=0))]
    for depth, row in enumerate(header):
        carried = ""
        for at, parts in enumerate(columns):
            text = "".join(row.shown(at).splitlines()).strip()
            spans = not row.covered and any(lower.at(at) for lower in header[depth + 1 :])
            carried = (text or carried) if spans else ""
            if (text := text or carried) and text not in parts:
                parts.append(text)
    return [tuple(parts) for parts in columns]


class TableReader:
    """Reads the tables of one sheet into `blocks`, and lists in `omitted` what is no entry."""

    def __init__(self, sheet: str, headings: Headings, options: Options, *, is_text: bool) -> None:
        self.sheet, self.headings, self.options, self.is_text = sheet, headings, options, is_text
        self.blocks: list[Block] = []
        self.omitted: list[Omitted] = []

    def read(self, rows: Sequence[SheetRow], header: Header) -> None:
        """Raises Unreadable for a row of a CSV that does not fit the header."""
        for row in rows[: header.start]:
            self._omit(row, LeftOut.TITLE)
        self._begin(rows[header.start : header.end])
        foot, at = self._foot(rows), header.end
        while at < len(rows):
            row = rows[at]
            if again := self._header_at(rows, at):
                self._begin(rows[at : at + again])
                at += again
                continue
            why = LeftOut.TITLE if at >= foot else self._why_not(row)
            if why and why not in self.options.taken:
                self._omit(row, why)
            else:
                self._take(row)
            at += 1

    def _begin(self, header: Sequence[SheetRow]) -> None:
        self.sources: dict[int, Source] = {}
        previous: tuple[str, ...] = ()
        for at, parts in enumerate(_parts(header)):
            if parts and parts == previous and at in header[-1].covered:
                self.sources[at] = self.sources[at - 1]  # one heading over several narrow columns
            elif parts:
                self.sources[at] = Source(parts, column_letter(at))
            previous = parts
        distinct = list({id(source): source for source in self.sources.values()}.values())
        self.headings.match(distinct)
        _tell_apart(distinct)
        first, last = header[0].number, header[-1].number
        self.blocks.append(Block(distinct, f"{first}行目" if first == last else f"{first}〜{last}行目"))
        self.words = {cell for row in header for cell in row.cells if cell.strip()}
        self.width = max(self.sources, default=0) + 1
        targets = {at: self.headings.columns[source.target] for at, source in self.sources.items() if source.target}
        self.required = [at for at, column in targets.items() if column.required]
        self.names = {at: source.heading for at, source in self.sources.items()}
        self.last_taken = 0

    def _header_at(self, rows: Sequence[SheetRow], at: int) -> int:
        """How many rows a header has that stands here again, as on each printed page."""
        known = sum(cell in self.words for cell in rows[at].cells)
        if known < 2 or known * 4 < len(_filled(rows[at])) * 3:
            return 0
        again = find_header(rows[at : at + DEEPEST], self.headings, rows[at].number)
        return again.end if again.score >= max(2, len(self.required)) else 0

    def _foot(self, rows: Sequence[SheetRow]) -> int:
        """Where lone lines begin that an empty row parts from the table's end."""
        foot = at = len(rows)
        while len(self.required) > 1 and at > 1 and len(_filled(rows[at - 1])) == 1 and not _is_joined(rows[at - 1]):
            at -= 1
            if rows[at].number > rows[at - 1].number + 1:
                foot = at
        return foot

    def _why_not(self, row: SheetRow) -> LeftOut | None:
        filled = [at for at in _filled(row) if not _is_unticked(row.cells[at])]
        if not filled:
            return LeftOut.BLANK
        if row.is_hidden and LeftOut.HIDDEN not in self.options.taken:
            return LeftOut.HIDDEN
        if self._is_struck(row, filled) and LeftOut.STRUCK not in self.options.taken:
            return LeftOut.STRUCK
        if any(EXAMPLE.match(row.cells[at]) for at in self._leading(filled)):
            return LeftOut.EXAMPLE
        if len(filled) > 1 and not self.last_taken and all(_HINT.fullmatch(row.cells[at].strip()) for at in filled):
            return LeftOut.EXAMPLE
        if _is_total([row.cells[at] for at in filled]):
            return LeftOut.TOTAL
        return self._why_not_alone(row, filled[0]) if len(filled) == 1 else None

    def _leading(self, filled: Sequence[int]) -> list[int]:
        """The first cell, and the first that an entry must have: 「例：」 further on may begin a description."""
        return [filled[0], *(at for at in self.required[:1] if at in filled)]

    def _is_struck(self, row: SheetRow, filled: Sequence[int]) -> bool:
        gone = {at for at, left in row.unstruck.items() if not left.strip()}
        return len(gone) * 2 > len(filled) or not gone.isdisjoint(self.required[:1])

    def _why_not_alone(self, row: SheetRow, at: int) -> LeftOut | None:
        source, text = self.sources.get(at), row.cells[at]
        if (at not in self.required or (source and source.verdict == SERIAL)) and _NUMBER.fullmatch(name_key(text)):
            return LeftOut.BLANK
        if _is_joined(row) or not any(one.target for one in self.sources.values()):
            return None
        spans = {self.names.get(one) for one, cell in row.covered.items() if cell.merge.left == at} - {
            self.names.get(at)
        }
        is_note = bool(spans) or _NOTE.match(text) or source is None or source.verdict == SERIAL
        return LeftOut.TITLE if is_note else None

    def _omit(self, row: SheetRow, why: LeftOut) -> None:
        self.omitted.append(Omitted(Place(self.sheet, row.number), why, summary(row)))

    def _take(self, row: SheetRow) -> None:
        place = Place(self.sheet, row.number)
        if self.is_text:
            self._require_fit(row, place)
        record = Record(place, dict.fromkeys(self.names.values(), ""))
        for at in (*_filled(row), *(at for at in row.covered if row.continues(at))):
            heading = self.names.get(at) or self._name_unheaded(at)
            text = row.shown(at) if row.continues(at) else self._text(row, at, record)
            if at in row.covered and row.covered[at].merge.left != at:
                continue
            record.cells[heading] = "\n".join(filter(None, (record.cells.get(heading), text)))
        if row.covered:
            record.merged = frozenset(self.names[at] for at in row.covered if row.continues(at) and at in self.names)
        if self._is_same_entry(row):
            _join(self.blocks[-1].records[-1], record)
        else:
            self.blocks[-1].records.append(record)
        self.last_taken = row.number

    def _text(self, row: SheetRow, at: int, record: Record) -> str:
        if at not in row.unstruck or LeftOut.STRUCK in self.options.taken:
            return row.cells[at]
        source = self.sources.get(at)
        words = f"取消線の部分を除いて読みました（元は「{row.cells[at][:60]}」）。"
        record.remarks.append(Remark(source.target or source.heading if source else "", words))
        return row.unstruck[at]

    def _is_same_entry(self, row: SheetRow) -> bool:
        """An entry over several rows: all that it must have is merged with the row above."""
        if not (row.covered and self.required and all(row.continues(at) for at in self.required)):
            return False
        return all(row.covered[at].merge.top <= self.last_taken for at in self.required)

    def _name_unheaded(self, at: int) -> str:
        source = Source((NO_HEADING.format(letter=column_letter(at)),), column_letter(at))
        source.target, source.verdict = self.headings.find(source.parts)
        self.blocks[-1].sources.append(source)
        self.names[at] = source.heading
        return source.heading

    def _require_fit(self, row: SheetRow, place: Place) -> None:
        """A stray comma or line break shifts every cell behind it."""
        for at in range(self.width, len(row.cells)):
            if row.cells[at].strip():
                where = f"{place}行目の{column_letter(at)}列"
                raise Unreadable(
                    f"{where}に見出しのない値「{row.cells[at][:20]}」があります。見出しは{self.width}列です。"
                )
        if len(row.cells) < self.width:
            raise Unreadable(
                f"{place}行目のセルは{len(row.cells)}個で、見出しの{self.width}列より少なくなっています。"
                "行の途中の改行や区切りを確認してください。Excelの表は「Excelブック（.xlsx）」のままでも取り込めます。"
            )


def summary(row: SheetRow) -> str:
    """Enough of a row to know it by."""
    return "　".join(" ".join(cell.split()) for cell in row.cells if cell.strip())[:80]


def _is_unticked(text: str) -> bool:
    return text.startswith("□") and not re.search("[■☑☒✓✔]", text)


def _is_total(texts: Sequence[str]) -> bool:
    if not any(word in text.lower() for text in texts[:3] for word in ("計", "件", "total")):
        return False
    keys = (key for key in map(name_key, texts) if _TOTAL.fullmatch(key) or not _FIGURE.fullmatch(key))
    words = list(islice(keys, 2))
    return len(words) == 1 and bool(_TOTAL.fullmatch(words[0]))


def _tell_apart(sources: Sequence[Source]) -> None:
    """Columns that are left aside may share a heading, as two 備考 do."""
    for source in _repeated(sources):
        source.parts = (*source.parts[:-1], source.parts[-1] + NO_HEADING.format(letter=source.letter))


def _repeated(sources: Sequence[Source]) -> Iterator[Source]:
    seen = set()
    for source in sources:
        if source.parts in seen:
            yield source
        seen.add(source.parts)


def _join(first: Record, more: Record) -> None:
    for heading, text in more.cells.items():
        if text and heading not in more.merged:
            first.cells[heading] = "\n".join(filter(None, (first.cells.get(heading), text)))
    first.remarks += [
        *more.remarks,
        Remark("", f"{more.place}行目は、セルの結合により、この行の続きとして読みました。"),
    ]
