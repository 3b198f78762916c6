"""Resolves the shorthand of hand-kept tables before a register reads a cell.

That covers ditto marks (同上), dashes, checkboxes and Excel date serials.
"""

import re
from collections.abc import Iterable, Sequence
from datetime import date, timedelta

from nerima_core.common.plausibility.kinds import ValueKind, normalised
from nerima_core.common.text import name_key
from nerima_core.common.values import dates, ticks
from nerima_core.common.values.choices import listed_choices
from nerima_core.common.values.ticks import TICKED, UNTICKED
from nerima_core.common.wareki import format_date
from nerima_core.exchange.cells import Answer, Choice, Day, PartialDay, used
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.rows import DITTO, Record, SourceColumn

SAME_AS_LEFT = frozenset({"同左", "左に同じ", "左記に同じ"})
SEVERAL = "{headings}の{count}列に値があります。合計など、取り込む列を1つにして「列の対応」で指定してください。"
NOTHING_ABOVE = "上の行に値がないため、何を指すのか分かりません。値を入力してください。"
_DASH = re.compile(r"[-‐‑‒–—―−ーｰ－─━/／]{1,3}")
_NO_DAY = frozenset({"なし", "無し", "無", "該当なし"})
_BOX = re.compile(f"([{TICKED}{UNTICKED}])([^{TICKED}{UNTICKED}]*)")
_MARKS = frozenset([*f"○〇◯●◎レ{TICKED}", "有", "有り", "あり"])
_CROSSES = frozenset([*f"×✕{UNTICKED}", "無", "無し", "なし"])
# date serials of 1927 to 2091, also as either end of a period
_SERIAL = re.compile(r"(?<![^\n～〜~])([1-6]\d{4})(?:\.\d+)?(?![^\n～〜~])")
_AS_OF = re.compile(r"[（(][^（()）]+(?:現在|時点)[)）]$")
_DAY_PARTS = ["年", "月", "日"]
_SERIAL_ZERO = date(1899, 12, 30)


class CellCleaner:
    """Cleans up the cells of one imported table's rows, and rekeys them from the file's headings to the register's."""

    def __init__(self, sources: Sequence[SourceColumn], headings: Headings) -> None:
        self.sources: dict[str, list[SourceColumn]] = {}
        for source in sources:
            if source.target:
                self.sources.setdefault(source.target, []).append(source)
        self.headings, self.columns = headings, headings.columns
        self.order = [source.heading for source in sources]
        self.choices = [one for one in self.sources.items() if isinstance(self.columns[one[0]].widget, Choice)]
        self.above: dict[str, tuple[str, Record]] = {}
        self.dittos = 0

    def tidy(self, record: Record) -> None:
        """Rekey the record's cells to the register's headings and clean them up, in place.

        Call this for the records in file order, because a ditto mark refers to an earlier row.
        """
        cells, typed = {}, {}
        self._split_nested(record)
        for label, sources in self.sources.items():
            column = self.columns[label]
            if len(sources) > 1:
                texts = [self._resolved(record, source.heading, column).strip() for source in sources]
                cells[label] = self.cell(column, _combine_columns(column, sources, texts, record), record.remarks)
                continue
            heading = sources[0].heading
            cells[label] = self.cell(column, self._resolved(record, heading, column), record.remarks)
            before = record.cells.get(heading, "")
            if (
                column.widget.is_dated
                and cells[label]
                and not _AS_OF.search(before)
                and (day := _AS_OF.search(heading))
            ):
                cells[label] += day[0]
            if (cells[label] != before or label in record.faults) and before.strip() and heading not in record.merged:
                typed[label] = before
        record.cells, record.typed = cells, typed

    def _split_nested(self, record: Record) -> None:
        """Move a question that is printed inside another question's cell into a cell of its own.

        An example is 令第21条第7項 inside 個人情報ファイルの種別.
        """
        for label, sources in self.choices:
            text = record.cells.get(sources[0].heading, "")
            if "\n" not in text:
                continue
            lines = text.split("\n")
            for at, line in enumerate(lines[1:], start=1):
                heading = _BOX.sub("", line).strip()
                if (nested := self.headings.label_of(heading)) and nested != label:
                    self.order.append(heading)
                    self.sources.setdefault(nested, [SourceColumn((heading,), target=nested)])
                    rest = "\n".join(lines[at:]).replace(heading, "", 1)
                    record.cells |= {sources[0].heading: "\n".join(lines[:at]), self.sources[nested][0].heading: rest}
                    break

    def _resolved(self, record: Record, heading: str, column: Column) -> str:
        text = record.cells.get(heading, "")
        if text.strip() in SAME_AS_LEFT and (at := self.order.index(heading)):
            left = record.cells.get(self.order[at - 1], "")
            record.remarks.append(Remark(column.label, f"「{text.strip()}」は、左の列の「{left[:40]}」と読みました。"))
            text = left
        is_ditto = len(text) < 9 and "".join(text.split()) in DITTO
        if column.widget.reads_blanks and (is_ditto or (heading in record.merged and not column.widget.reads_merges)):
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
        """Return `text` cleaned up for the column's widget, and append notes on the changes to `remarks`.

        This normalizes characters, blanks a lone dash, and resolves date serials and checkboxes.
        """
        if (usual := normalised(text, column.kind)) != text:
            words = f"「{text[:60]}」は、注の記号を除き、文字を通常のものにして「{usual[:60]}」と読みました。"
            remarks.append(Remark(column.label, words))
            text = usual
        short = text.strip()
        if not short or (len(short) < 4 and _DASH.fullmatch(short)):
            return ""
        if isinstance(column.widget, Day | PartialDay):
            text = _day(column, short, remarks)
        elif ticks.normalize_checkboxes(short):
            text = _ticked(column, short, remarks)
        elif column.kind is ValueKind.CHOICE:  # 「有・」 remains if 無 was struck through or deleted
            text = short.strip("・･／/、 　") or text
        return text


def distinct_choices(cells: Iterable[str], *, is_multiple: bool) -> list[str]:
    """Return the distinct choice labels that occur in a column's cells, ignoring ditto marks and dashes."""
    found: dict[str, str] = {}
    for cell in cells:
        if boxes := _BOX.findall(cell):
            words = [label.strip("、,・ 　\n") for _, label in boxes]
        elif is_multiple:
            words = listed_choices(cell)
        else:
            words = [" ".join(cell.split())]
        for word in words:
            if word and word not in DITTO | SAME_AS_LEFT and not _DASH.fullmatch(word):
                found.setdefault(name_key(word), word)
    return list(found.values())


def _combine_columns(column: Column, sources: Sequence[SourceColumn], texts: Sequence[str], record: Record) -> str:
    """Combine the texts of several file columns into one cell. A mark such as ○ is replaced by its column's heading.

    Separate year, month and day columns form one date. Otherwise, several values for a single-value column are recorded
    as an error on `record`.
    """
    if column.widget.takes_parts:
        texts = [{"1": "○", "0": "×"}.get(text, text) for text in texts]
    said = [
        (source.parts[-1], text)
        for source, text in zip(sources, texts, strict=True)
        if text and text not in _CROSSES and not _DASH.fullmatch(text)
    ]
    if isinstance(column.widget, Day | PartialDay) and [name for name, _ in said][-3:] == _DAY_PARTS:
        return "".join(text.removesuffix(name) + name if name in _DAY_PARTS else text for name, text in said)
    if len(said) > 1 and not column.widget.takes_parts:
        headings = "、".join(f"「{name}」" for name, _ in said)
        record.faults = {**record.faults, column.label: SEVERAL.format(headings=headings, count=len(said))}
    if column.widget.takes_parts and any(len(text) == 1 or text in _MARKS for _, text in said):
        return "、".join(name if text in _MARKS else f"{name}（{text}）" for name, text in said)
    return "\n".join(name if text in _MARKS else text for name, text in said)


def _day(column: Column, text: str, remarks: list[Remark]) -> str:
    def as_day(serial: re.Match[str]) -> str:
        day = _SERIAL_ZERO + timedelta(days=int(serial[1]))
        remarks.append(
            Remark(column.label, f"「{serial[0]}」は、Excelの日付の値として{format_date(day)}と読みました。")
        )
        return day.isoformat()

    text = _SERIAL.sub(as_day, text)
    return "" if text in _NO_DAY else used(dates.strip_time_and_remarks(text), column.label, remarks)


def _ticked(column: Column, text: str, remarks: list[Remark]) -> str:
    if isinstance(column.widget, Choice | Answer) and (chosen := ticks.read_ticks(text)):
        labels = used(chosen, column.label, remarks)
        return "\n".join(labels)
    left = ticks.without_unticked(text)
    if left != text:
        remarks.append(Remark(column.label, f"印のある項目だけを読みました（{left[:60] or 'なし'}）。"))
    return left
