"""The habits of hand-kept tables, resolved before a register reads a cell: 同上, dashes, tick boxes, date serials."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from common.text import without_marks
from common.wareki import format_date
from exchange.cells import Answer, Choice, Day, PartialDay
from exchange.columns import Column
from exchange.drafts import Remark
from exchange.reading.headings import Headings
from exchange.reading.shapes import Block, Record, Source

DITTO = frozenset(
    {"同上", "〃", "々", "仝", "″", "”", '"', "↑", "上に同じ", "上記に同じ", "同前", "（同上）", "(同上)"}
)
NOTHING_ABOVE = "上の行に値がないため、何を指すのか分かりません。値を書いてください。"
_DASH = re.compile(r"[-‐‑‒–—―−ーｰ－─━/／]{1,3}")
_NO_DAY = frozenset({"なし", "無し", "無", "該当なし"})
_TICKED, _UNTICKED = "■☑☒✓✔✅▣", "□☐"
_BOX = re.compile(f"([{_TICKED}{_UNTICKED}])([^{_TICKED}{_UNTICKED}]*)")
_MARKS = frozenset(f"○〇◯●◎レ1{_TICKED}")
_CROSSES = frozenset(f"×✕0{_UNTICKED}")
_TIME = re.compile(
    r"(?<=[\d日)）])(?:T|\s+)(?:午[前後]\s*)?\d{1,2}[:：時]\d{1,2}分?(?:[:：]\d\d(?:\.\d+)?)?(?:\s*[AP]M)?$"
)
_SERIAL = re.compile(r"([1-6]\d{4})(?:\.\d+)?")  # 1927 to 2091
_SERIAL_ZERO = date(1899, 12, 30)


class Tidier:
    """Turns the records of one block from the file's headings to the register's, and tidies their cells."""

    def __init__(self, block: Block, headings: Headings) -> None:
        self.sources: dict[str, list[Source]] = {}
        for source in block.sources:
            if source.target:
                self.sources.setdefault(source.target, []).append(source)
        self.headings, self.columns = headings, headings.columns
        self.choices = [one for one in self.sources.items() if isinstance(self.columns[one[0]].widget, Choice)]
        self.above: dict[str, tuple[str, Record]] = {}
        self.dittos = 0

    def tidy(self, record: Record) -> None:
        """In place; the records come in the file's order."""
        cells, typed = {}, {}
        self._split_nested(record)
        for label, sources in self.sources.items():
            column = self.columns[label]
            if len(sources) > 1:
                text = _joined(sources, [self._resolved(record, source.heading, column) for source in sources])
                cells[label] = self.cell(column, text, record.remarks)
                continue
            heading = sources[0].heading
            cells[label] = self.cell(column, self._resolved(record, heading, column), record.remarks)
            before = record.cells.get(heading, "")
            if (cells[label] != before or label in record.faults) and before.strip():
                typed[label] = before
        record.cells, record.typed = cells, typed

    def _split_nested(self, record: Record) -> None:
        """A question that a form prints within another's box, as 令第21条第7項 within 個人情報ファイルの種別."""
        for label, sources in self.choices:
            text = record.cells.get(sources[0].heading, "")
            if "\n" not in text:
                continue
            lines = text.split("\n")
            for at, line in enumerate(lines[1:], start=1):
                heading = _BOX.sub("", line).strip()
                if (nested := self.headings.label_of(heading)) and nested != label:
                    self.sources.setdefault(nested, [Source((heading,), target=nested)])
                    rest = "\n".join(lines[at:]).replace(heading, "", 1)
                    record.cells |= {sources[0].heading: "\n".join(lines[:at]), self.sources[nested][0].heading: rest}
                    break

    def _resolved(self, record: Record, heading: str, column: Column) -> str:
        text = without_marks(record.cells.get(heading, ""))
        is_ditto = len(text) < 9 and "".join(text.split()) in DITTO
        if column.widget.reads_blanks and (is_ditto or heading in record.merged):
            return ""
        if not is_ditto:
            self.above[heading] = (text, record)
            return text
        if column.widget.reads_ditto:
            return "同上"
        above, origin = self.above.get(heading, ("", record))
        if not above.strip():
            record.faults = {**record.faults, column.label: NOTHING_ABOVE}
            return text
        self.dittos += 1
        words = f"「{text.strip()}」は、{origin.place}行目の「{above[:40]}」と読みました。"
        record.remarks.append(Remark(column.label, words, {"from_row": origin.place.number}))
        return above

    def cell(self, column: Column, text: str, remarks: list[Remark]) -> str:
        """`text` as the column's widget reads it."""
        short = text.strip()
        if not short or (len(short) < 4 and _DASH.fullmatch(short)):
            return ""
        if isinstance(column.widget, Day | PartialDay):
            text = _day(column, short, remarks)
        elif short[0] in _TICKED + _UNTICKED:
            text = _ticked(column, short, remarks)
        return text


def _joined(sources: Sequence[Source], texts: Sequence[str]) -> str:
    """Several columns as one cell; a ○ stands for the heading above it."""
    said = [(source, text.strip()) for source, text in zip(sources, texts, strict=True) if text.strip()]
    said = [(source, text) for source, text in said if text not in _CROSSES and not _DASH.fullmatch(text)]
    joint = "、" if all(text in _MARKS for _, text in said) else "\n"
    return joint.join(source.parts[-1] if text in _MARKS else text for source, text in said)


def _day(column: Column, text: str, remarks: list[Remark]) -> str:
    if serial := _SERIAL.fullmatch(text):
        day = _SERIAL_ZERO + timedelta(days=int(serial[1]))
        remarks.append(Remark(column.label, f"「{text}」は、Excelの日付の値として{format_date(day)}と読みました。"))
        return day.isoformat()
    return "" if text in _NO_DAY else _TIME.sub("", text)


def _ticked(column: Column, text: str, remarks: list[Remark]) -> str:
    """The words behind the ticked boxes. In free text, boxes of one kind alone may be bullets, and stay."""
    boxes = [(box in _TICKED, words.strip().strip("、,・／/").strip()) for box, words in _BOX.findall(text)]
    chosen = [words or "○" for is_ticked, words in boxes if is_ticked]
    if isinstance(column.widget, Choice | Answer):
        return "\n".join(chosen)
    if not chosen or len(chosen) == len(boxes):
        return text
    remarks.append(Remark(column.label, f"印のある項目だけを読みました（{'、'.join(chosen)[:60]}）。"))
    return "、".join(chosen)
