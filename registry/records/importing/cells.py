"""Import and export widgets that convert between a record's values and spreadsheet cells."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

from django.db.models import TextChoices

from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.row_fields import Column, clean_rows
from nerima_core.common.tables.cp932 import same_text
from nerima_core.common.text import name_key
from nerima_core.common.values import Read, dates, names
from nerima_core.common.wareki import BLANK, DateTextError, PartialDate
from nerima_core.exchange.cells import (
    SEPARATOR,
    Choices,
    Lines,
    Name,
    PartialDay,
    Text,
    UnknownValueError,
    Value,
    plain,
    spelling_key,
)
from nerima_core.exchange.departments import DepartmentName
from nerima_core.exchange.drafts import Remark
from registry.records.importing.activity_lookup import ActivityLookup, ActivityReference
from registry.records.importing.services.legacy_import import bare_consultation_number
from registry.records.models import Ground
from registry.records.partners.names import partner_key
from registry.records.register.hits import read_number

_WITHOUT_YEAR = re.compile(r"(?:[同翌]年)?\d+月.*|\d\d?[/／]\d+|\d+(?:年|.月)間|年度末")
_NONE = {"なし", "無", "無し"}
_SHOWN = 60  # most characters of a cell quoted in a message


def _same_normalized_text(old: str | None, new: str, encoding: str) -> bool:
    return same_text(plain(old), new, encoding) or spelling_key(old) == spelling_key(new)


class NormalizedText(Text):
    """A text widget that ignores differences in character width, spaces and line breaks when comparing."""

    takes_parts = True

    def same(self, old: Any, new: Any) -> bool:
        return _same_normalized_text(old, new, self.encoding)


class PartnerName(Name):
    """A widget for a partner's name that treats spellings such as ㈱ and 株式会社 as equal.

    An address in the same cell is moved to the `address` attribute.
    """

    kind = ValueKind.ORGANISATION

    def __init__(self, name: str = "partner_name", address: str = "partner_address") -> None:
        super().__init__()
        self.name, self.address = name, address

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        """Return the partner's name, moving any address in the cell into the draft's values.

        If the stored name equals the whole text, the text is not split.
        """
        whole = super().clean(value)
        read = names.read_party(plain(value))
        if draft is None or read.value.name == whole or self.same(draft.state.get(self.name), whole):
            return whole
        name, address = self.used(read, draft)
        if address:
            draft.values[self.address] = address
            draft.remarks.append(Remark(self.label, f"「{address[:_SHOWN]}」は、住所として読みました。"))
        return name

    def doubt(self, text: str) -> str:
        return names.party_name_warning(plain(text))

    def same(self, old: Any, new: Any) -> bool:
        """Return whether `old` and `new` are spellings of the same partner name."""
        return super().same(old, new) or partner_key(old or "") == partner_key(new)


class PartnerAddress(Name):
    """A widget for a partner's address, which falls back on an address found in the name cell.

    Its column must come after the name column.
    """

    def __init__(self, attribute: str = "partner_address") -> None:
        super().__init__()
        self.attribute = attribute

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        own, beside = super().clean(value), draft.values.get(self.attribute, "") if draft else ""
        return self.used(Read(own or beside, beside if own and not self.same(own, beside) else ""), draft)


class ConsultationNumber(Name):
    """A widget for the council's consultation number (諮問番号)."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """Return the consultation number without the surrounding 諮問第 and 号."""
        return bare_consultation_number(super().clean(value))

    def same(self, old: Any, new: Any) -> bool:
        return super().same(bare_consultation_number(old or ""), new)


class SmallNumber(Value):
    """A widget for a pre-approval criterion's number of up to four digits, written as 「1」 or 「類型1」."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> int | None:
        """Return the cell's number, or None for an empty cell."""
        text = unicodedata.normalize("NFKC", plain(value)).removeprefix("類型").strip()
        if text and not re.fullmatch(r"[0-9]{1,4}", text):
            raise ValueError("4桁までの数字で記入してください。")
        return int(text) if text else None


class Date(PartialDay):
    """A widget for a partial date. Other spellings count as equal, because spreadsheets reformat dates on saving."""

    def same(self, old: Any, new: Any) -> bool:
        """Return whether both partial dates cover the same days. If `new` is a string, compare the texts."""
        old = old or BLANK
        if isinstance(new, str):
            return plain(old) == new
        return bool((old.start, old.end) == (new.start, new.end))


class Start(Date):
    """A widget for a start date, or for a whole period in one cell (「R3.4.1～R4.3.31」).

    The period's end is used if the `End` cell is empty.
    """

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> PartialDate:
        """Return the start date. If the cell contains a whole period, store its end in the draft's values."""
        period = None if self.same(draft.state.get("start"), plain(value)) else dates.read_period(plain(value))
        if period is None:
            return super().clean(value, row, draft=draft)
        start, draft.values["end"] = self.used(period, draft)
        if period.value.end and not re.search(r"[～〜~至]|から", plain(value)):
            draft.remarks.append(Remark(self.label, f"「{start}」から「{period.value.end}」までの期間と読みました。"))
        return super().clean(start.text, row, draft=draft)


class End(Date):
    """A widget for a record's last day, which also accepts words that mean "no end"."""

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> PartialDate:
        """Return the end date in the cell, or else that of a period in the start cell, or else a blank date.

        Raises ValueError if the two differ.
        """
        text = plain(value)
        if (rest := dates.open_end_note(text)) is not None:
            end = self.used(Read(BLANK, rest), draft)
        else:
            end = super().clean(_expand_relative_end(text, draft), row, draft=draft)
        of_the_period: PartialDate = draft.values.get("end", BLANK) if draft else BLANK
        if end and of_the_period and not self.same(of_the_period, end):
            raise ValueError(f"期間の欄にある末日（{of_the_period}）と異なります。どちらかに合わせてください。")
        return end or of_the_period


def _expand_relative_end(text: str, draft: Any) -> str:
    """Expand an end that is relative to the row's start (「9月30日」, 「1年間」) to a full date; return other text
    unchanged.
    """
    words = (dates.split_period(text) or ("", text))[1].removesuffix("まで")
    if draft and draft.values.get("start") and _WITHOUT_YEAR.fullmatch(words.strip()):
        return dates.parse_period_end(draft.values["start"], words).text
    return text


def parse_date_or_blank(text: Any) -> PartialDate:
    """Return the date in a start cell, or a blank date if it cannot be read. The cell's widget reports that error."""
    with suppress(DateTextError):
        return dates.read_date(plain(text)).value
    return BLANK


class RecordDepartment(DepartmentName):
    """A widget for a record's department.

    It accepts a current department, or a former one that existed at the record's start and has a successor.
    """

    start_label = ""  # the heading of the start; set before the rows are read

    def __init__(self, attribute: str) -> None:
        super().__init__()
        self.attribute = attribute

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> Any:
        """Return the department that the cell names, or None for an empty cell."""
        text, standing = plain(value), draft.state.get(self.attribute)
        if standing is not None and self.is_named(standing, text):
            return standing
        try:
            return super().clean(value, row, draft=draft)
        except ValueError:
            began = parse_date_or_blank(row.get(self.start_label)).start
            then = self.book.bearers(text, began) if began and not self.book.bearers(text, self.today) else []
            if len(then) == 1 and self.book.successors.get(then[0].pk):
                return then[0]
            raise


class _ActivityCell(Text):
    """Base widget for a cell that identifies the activity in `attribute`. `book` is set before the rows are read."""

    book: ActivityLookup
    is_said_once = True
    kind = ValueKind.NAME

    def __init__(self, attribute: str) -> None:
        super().__init__()
        self.attribute = attribute


class ActivityNumberCell(_ActivityCell):
    """A widget for the activity number (業務登録番号).

    It selects the activity, and the name cell is then checked against it.
    """

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        """Store the activity with this number in the draft's values, and return the number as entered.

        Raises UnknownValueError if no activity has the number.
        """
        text, standing = plain(value), draft.state.get(self.attribute)
        if not text:
            return ""
        found = standing if standing and self.same(standing.number, text) else self.book.numbered(text)
        if found is None:
            raise UnknownValueError(
                f"業務登録番号「{text[:_SHOWN]}」の業務は登録されていません。先に業務登録を取り込むか、番号を空欄にしてください。",
                sorted(one.number for one in self.book.by_id.values() if one.number),
            )
        draft.values[self.attribute] = found
        return text

    def same(self, old: Any, new: Any) -> bool:
        """Return whether `old` and `new` are spellings of the same activity number."""
        return (read_number(old or "") or plain(old)) == (read_number(new) or new)


class ActivityNameCell(_ActivityCell):
    """A widget that finds a registered activity by its current or a former name (業務の名称).

    The row's activity number and department distinguish activities with the same name.
    """

    def __init__(self, attribute: str, department: str) -> None:
        super().__init__(attribute)
        self.department = department

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> ActivityReference | None:
        """Return the activity that the cell names. For an empty cell, return the one found by number, or None.

        The name already stored on the record is accepted even if it is not registered. Otherwise raises
        UnknownValueError if no activity has the name, or if several do and neither the row's number nor its department
        decides. It is also raised if the number is another activity's.
        """
        text, standing = plain(value), draft.state.get(self.attribute)
        numbered: ActivityReference | None = draft.values.get(self.attribute)
        if not text:
            return numbered
        if standing and _same_normalized_text(standing.name, text, self.encoding) and numbered in (None, standing):
            return standing  # type: ignore[no-any-return]
        named = self.book.named(text)
        if numbered is not None:
            return self._with_number(text, named, numbered)
        if not named:
            raise self._unknown(text)
        return self._one_of(text, named, draft.values.get(self.department))

    def options(self) -> list[str]:
        """Return the unique labels of all activities, sorted."""
        return sorted(self.book.labels.values())

    def _with_number(self, text: str, named: list[ActivityReference], numbered: ActivityReference) -> ActivityReference:
        for one in named:
            if one.key == numbered.key:
                return one
        label = self.book.label(numbered)
        raise UnknownValueError(
            f"業務登録番号 {numbered.number} は「{label}」の番号で、「{text[:_SHOWN]}」と一致しません。"
            "どちらの業務か確認してください。",
            [label],
        )

    def _one_of(self, text: str, named: list[ActivityReference], department: Any) -> ActivityReference:
        own = [one for one in named if department and self.book.has_run(department.pk, one)]
        if len(own or named) == 1:
            return (own or named)[0]
        labels = [self.book.label(one) for one in own or named]
        raise UnknownValueError(
            f"「{text[:_SHOWN]}」という業務は{len(labels)}件あります。業務登録番号を記入するか、つぎから選択してください："
            f"{_quoted(labels[:10])}",
            labels,
        )

    def _unknown(self, text: str) -> UnknownValueError:
        near = self.book.nearest(text)
        advice = f"名称の近い業務：{_quoted(near)}" if near else "先に業務登録を取り込んでください。"
        choices = dict.fromkeys([*near, *self.book.labels.values()])
        return UnknownValueError(f"「{text[:_SHOWN]}」という業務は登録されていません。{advice}", choices)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        return value.name if value else ""

    def same(self, old: Any, new: Any) -> bool:
        """Return whether `old` and `new` refer to the same activity."""
        return bool((old and old.key) == (new and new.key))


def _quoted(labels: list[str]) -> str:
    return "、".join(f"「{label}」" for label in labels)


class Grounds(Choices):
    """A widget for the legal grounds (根拠), written as the labels of the sheet's checkboxes.

    A ground under the Act may also be written as its article alone (法第69条第2項第2号).
    """

    def __init__(self, of_the_act: Sequence[TextChoices]) -> None:
        labels = {ground.value: str(ground.label) for ground in (*Ground, *of_the_act)}
        also = {words: ground.value for ground in of_the_act for words in _citations(str(ground.label))}
        also |= {"本人同意": Ground.CONSENT.value, "法令等": Ground.LAW.value, "審議会": Ground.COUNCIL.value}
        super().__init__(labels, also)

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> list[Any]:
        """Return the codes of the grounds in the cell.

        Some labels contain 「、」, so a line is split there only if it is not itself a label.
        """
        lines = plain(value).split("\n")
        parts = (part for line in lines for part in ([line] if name_key(line) in self.codes else line.split("、")))
        return super().clean("\n".join(parts), row, **kwargs)


def _citations(label: str) -> Iterator[str]:
    if cited := re.search(r"（(法|番号法)(第[^（]+)）$", label):
        laws = ("法", "個人情報保護法", "個人情報の保護に関する法律", "") if cited[1] == "法" else ("番号法",)
        for law in laws:
            yield from (f"{law}{cited[2]}", f"{law}{cited[2].replace('第', '')}")


class Rows(Lines):
    """A widget for the numbered rows of a `RowsField`, one row per line of the cell."""

    def __init__(self, columns: Sequence[Column]) -> None:
        super().__init__(len(columns), SEPARATOR.join(column.label for column in columns))
        self.columns, self.note = columns, f"1行に1件、{self.example}"

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Any:
        """Parse the cell into the rows that a `RowsField` stores. Raises ValidationError for invalid rows."""
        lines = () if plain(value) in _NONE else super().clean(value)
        return clean_rows([self._row(line) for line in lines], self.columns)

    def _row(self, line: tuple[str, ...]) -> dict[str, str]:
        return {
            column.name: next((code for code, words in column.choices.items() if words == text), text)
            for column, text in zip(self.columns, line, strict=True)
        }

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Return the rows as text, one line per row."""
        return super().render(self._lines(value))

    def same(self, old: Any, new: Any) -> bool:
        return super().same(self._lines(old), self._lines(new))

    def _lines(self, rows: Any) -> list[list[str]]:
        return [[column.shown(row) for column in self.columns] for row in rows or ()]
