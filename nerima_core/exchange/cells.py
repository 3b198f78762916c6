"""セルの読み書き: how the values of a register stand in the cells of a table, there and back.

A widget reads what a person may have typed and writes what it reads again as the same value. What it cannot read is a
ValueError (or ValidationError) whose text is Japanese and fit to stand beside the cell.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Mapping
from datetime import date
from functools import lru_cache
from typing import Any, Self

from django.core.exceptions import ValidationError
from import_export.widgets import Widget

from nerima_core.common.fields import MAX_TYPED, date_validation_error
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.cp932 import same_text
from nerima_core.common.text import name_key, search_key, strip_invisible, without_radicals
from nerima_core.common.values import Read, counts, dates, listed, without_note
from nerima_core.common.values.choices import listed_choices
from nerima_core.common.wareki import BLANK, DateTextError, PartialDate, Precision, readings_without_era
from nerima_core.exchange.drafts import Remark

SEPARATOR = "｜"  # between the parts of a line; 「\」 before one that belongs to the text
_SEPARATORS = re.compile(r"[、,，;；\n]")
_OF_AN_END = re.compile("廃止|終了|解嘱|末日")  # the label of a column that takes the end of a period


class UnknownValueError(ValueError):
    """A cell names what the register does not know; the user may match it with one of `choices` for all its rows.

    `value` is the unknown one, where the cell lists several.
    """

    def __init__(self, message: str, choices: Iterable[str] = (), value: str = "") -> None:
        super().__init__(message)
        self.choices, self.value = choices if isinstance(choices, list) else list(choices), value


def plain(value: Any) -> str:
    """The text of a cell: one kind of line break, no blanks around it."""
    text = "" if value is None else str(value)
    return (text.replace("\r\n", "\n").replace("\r", "\n") if "\r" in text else text).strip()


def used[T](read: Read[T], label: str, remarks: list[Remark]) -> T:
    """The value. A part of the cell that it does not hold is remarked, with that part as the fact `unused`."""
    if read.unused:
        words = f"「{read.unused[:60]}」の部分は取り込みません。"
        remarks.append(Remark(label, words, {"unused": read.unused}))
    return read.value


class Text(Widget):
    """文字列. `encoding` is that of the file that is read: what it cannot hold is no change (〓 for 𠮷)."""

    encoding = ""
    kind = ValueKind.TEXT  # of value, for the check of plausibility
    label = ""  # of its column
    today = date.max
    is_dated = False  # it reads 「…（令和5年4月1日現在）」, which a heading may say for all rows
    reads_merges = False  # although it `reads_blanks`, a merged cell reaches it with its text
    reads_ditto = False  # the register resolves 同上 itself
    reads_blanks = False  # it takes an empty cell for the one above, so merged cells and 同上 reach it empty
    pattern: re.Pattern[str] | None = None  # of values that tell their column without a heading
    is_said_once = False  # a table may give it for the first of several entries only

    def of(self, kind: ValueKind) -> Self:
        """For a column whose values are of another kind than the widget's usual one."""
        self.kind = kind
        return self

    def options(self) -> list[str]:
        """What a person can choose for the cell, once the rows are read; none for a free text."""
        return []

    def doubt(self, text: str) -> str:
        """Return why a person must confirm how the text was read; empty where that is sure."""
        return ""

    @property
    def takes_parts(self) -> bool:
        """Whether several columns of a file may make one cell, a line each."""
        return type(self) is Text

    def used[T](self, read: Read[T], draft: Any) -> T:
        """`used` for this column of a row."""
        return used(read, self.label, draft.remarks if draft else [])

    def date_in(self, text: str, draft: Any) -> PartialDate:
        """The one date that this column takes from a text. Raises ValidationError."""
        return self.used(_read_date(text, bool(_OF_AN_END.search(self.label))), draft)

    def known_word(self, text: str, is_known: Callable[[str], bool], draft: Any) -> str:
        """The text, or its first word where only a note behind it keeps it from being known: 含む（病歴）."""
        read = without_note(text)
        return self.used(read, draft) if read.unused and not is_known(text) and is_known(read.value) else text

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Any:
        """The text without blanks around it."""
        return plain(value)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The text as it stands."""
        return "" if value is None else str(value)

    def same(self, old: Any, new: Any) -> bool:
        """Whether the register already says what the cell says; line breaks and blanks around it make no change."""
        return same_text(plain(old), new, self.encoding)


class Name(Text):
    """名称: one line; another width, other spaces or line breaks make no other name."""

    kind = ValueKind.NAME

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """Without the line breaks that fit it into a narrow column."""
        return "".join(line.strip() for line in plain(value).split("\n"))

    def same(self, old: Any, new: Any) -> bool:
        """Whether it is the same name."""
        return spelling_key(old) == spelling_key(new) or any(
            Text.same(self, stored, new) for stored in (old, Name.clean(self, old))
        )


def spelling_key(name: Any) -> str:
    """A name without regard to width, spaces and line breaks; 髙 and 高 stay apart."""
    return "".join(unicodedata.normalize("NFKC", without_radicals(strip_invisible(plain(name)))).split())


class Value(Text):
    """A cell that is read as something other than a text."""

    def same(self, old: Any, new: Any) -> bool:
        return old == new


class Day(Value):
    """年月日: any spelling of a whole day, written as 2022-04-01."""

    kind = ValueKind.DATE

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> date | None:
        """A day, or None for an empty cell."""
        text = plain(value)
        return day_of(self.date_in(text, kwargs.get("draft")).text if text else "")

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The day as ISO text, which sorts in every spreadsheet."""
        return value.isoformat() if value else ""


class Days(Day):
    """年月日の並び: several days in one cell, in their order."""

    takes_parts = True

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> tuple[date, ...]:  # type: ignore[override]
        """The days in their order, each once."""
        found = {day for text in _SEPARATORS.split(plain(value)) if (day := day_of(text.strip()))}
        return tuple(sorted(found))

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """「2020-04-01、2022-10-01」."""
        return "、".join(day.isoformat() for day in value or ())


class PartialDay(Text):
    """部分日付: kept as typed; the cell holds the text. `attribute` is the one of its column."""

    attribute, kind = "", ValueKind.DATE

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> PartialDate:
        """What the text means. ValidationError as `common.fields.parse_date_input`, and for a year without its era.

        What the register says already may stand without one: somebody typed it and was shown what was understood.
        """
        text = plain(value)
        if len(text) > MAX_TYPED:
            raise ValueError(f"日付は{MAX_TYPED}文字までで入力してください。")
        draft = kwargs.get("draft")
        if text in counts.UNKNOWN and not _OF_AN_END.search(self.label):
            return self.used(Read(BLANK, text), draft)
        day = self.date_in(text, draft)
        if draft is None or not self.same(draft.state.get(self.attribute, ""), text):
            refuse_without_era(day.text)
        return day

    def same(self, old: Any, new: Any) -> bool:
        """A date respelt is a change, for the spelling is kept."""
        return same_text(plain(old), str(new), self.encoding)


class Answer(Value):
    """二つの答え: true, false or (where it may be) nothing, in the register's own words."""

    kind = ValueKind.CHOICE
    YES = (
        "あり",
        "有",
        "はい",
        "含む",
        "ふくむ",  # released
        "該当",
        "○",
        "〇",
        "1",
        "true",
        "有り",
        "含まれる",
        "該当する",
        "該当あり",
        "◯",
        "●",
        "レ",
        "yes",
    )
    NO = (
        "なし",
        "無",
        "いいえ",
        "含まない",
        "ふくまない",  # released
        "非該当",
        "×",
        "0",
        "false",
        "無し",
        "含まれない",
        "該当しない",
        "該当なし",
        "該当無し",
        "✕",
        "no",
    )

    def __init__(self, yes: str, no: str, *, empty: bool | None = None) -> None:
        super().__init__()
        self.words = {True: yes, False: no, None: ""}
        self.empty = empty
        self.known = {search_key(word): True for word in (*self.YES, yes)}
        self.known |= {search_key(word): False for word in (*self.NO, no) if word}

    def options(self) -> list[str]:
        """The register's words."""
        return [word for word in self.words.values() if word]

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> bool | None:
        """The answer; an empty cell is what the register calls nothing said."""
        text = plain(value)
        if not text:
            return self.empty
        word = self.known_word(text, lambda one: search_key(one) in self.known, kwargs.get("draft"))
        found = self.known.get(search_key(word))
        if found is None:
            words = "、".join(f"「{word}」" for word in self.options())
            raise UnknownValueError(f"{words}または空欄にしてください。", self.options())
        return found

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The register's word."""
        return self.words[value]


class Choice(Text):
    """選択肢: one of the register's words; `also` are other spellings of a code."""

    kind = ValueKind.CHOICE

    def __init__(self, labels: Mapping[Any, str], also: Mapping[str, Any] | None = None) -> None:
        super().__init__()
        self.labels = {code: str(label) for code, label in labels.items()}
        self.codes = {name_key(label): code for code, label in self.labels.items()}
        self.codes |= {name_key(word): code for word, code in (also or {}).items()}

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> Any:
        """The code; empty for an empty cell."""
        text = plain(value)
        return self.code_of(self.known_word(text, self.knows, kwargs.get("draft"))) if text else ""

    def knows(self, text: str) -> bool:
        """Whether it is one of the words."""
        return name_key(text) in self.codes

    def options(self) -> list[str]:
        """The register's words, where the cell takes one."""
        return [] if self.takes_parts else list(self.labels.values())

    def code_of(self, text: str) -> Any:
        """The code of a word. ValueError names the words that there are."""
        try:
            return self.codes[name_key(text)]
        except KeyError:
            words = "、".join(f"「{label}」" for label in self.labels.values())
            message = f"「{text[:40]}」はありません。つぎから選択してください：{words}"
            raise UnknownValueError(message, self.labels.values(), text) from None

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The word of a code; a code that no list knows any more stands as it is."""
        return self.labels.get(value, value or "")


class Choices(Choice):
    """選択肢の並び: several words, in the order of the form; 「、」 between them, or a line each."""

    takes_parts = True

    def __init__(self, labels: Mapping[Any, str], also: Mapping[str, Any] | None = None) -> None:
        super().__init__(labels, also)
        self.joint = "\n" if any(_SEPARATORS.search(label) for label in self.labels.values()) else "、"

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> list[Any]:
        """The codes in the order of the form, each once."""
        parts = self.split(plain(value))
        words = (self.known_word(part.strip(), self.knows, kwargs.get("draft")) for part in parts if part.strip())
        return self._in_order(dict.fromkeys(map(self.code_of, words)))

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The words of the codes."""
        return self.joint.join(self.labels.get(code, code) for code in self._in_order(value or ()))

    def same(self, old: Any, new: Any) -> bool:
        """Whether the same boxes are ticked."""
        return self._in_order(old or ()) == new

    def split(self, text: str) -> list[str]:
        return text.split("\n") if self.joint == "\n" else listed(text)

    def _in_order(self, codes: Iterable[Any]) -> list[Any]:
        known = list(self.labels)
        return sorted(codes, key=lambda code: known.index(code) if code in known else len(known))


class CustomChoices(Choices):
    """The choices of a custom field may also be separated by 「・」 or 「／」."""

    def split(self, text: str) -> list[str]:
        return listed_choices(text, self.knows)

    def matched(self, text: str, meant: Mapping[str, str]) -> str:
        """Replace the parts whose `name_key` the user has matched, and keep the others."""
        parts = listed_choices(text, lambda words: self.knows(words) or name_key(words) in meant)
        replaced = [meant.get(name_key(part), part) for part in parts]
        return text if replaced == parts else self.joint.join(replaced)


class Lines(Text):
    """行の並び: a table in one cell, a line for each entry, its parts parted by 「｜」."""

    def __init__(self, parts: int, example: str) -> None:
        super().__init__()
        self.parts, self.example = parts, example

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> tuple[tuple[str, ...], ...]:
        """The entries, each with all its parts; those left out are empty."""
        lines = [split_line(line) for line in plain(value).split("\n") if line.strip()]
        if any(len(line) > self.parts for line in lines):
            raise ValueError(f"「{SEPARATOR}」で区切る項目は{self.parts}つまでです（例：{self.example}）。")
        return tuple(tuple(line) + ("",) * (self.parts - len(line)) for line in lines)

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """The entries; empty parts at the end of a line are left out."""
        return "\n".join(join_line(line) for line in value or ())

    def same(self, old: Any, new: Any) -> bool:
        """Whether the entries are the same, whatever blanks stand around their parts."""
        pairs = list(zip(old or (), new, strict=False))
        return len(old or ()) == len(new) and all(self.same_line(*pair) for pair in pairs)

    def same_line(self, old: Any, new: Any) -> bool:
        """Whether two entries are the same."""
        return all(same_text(plain(before), after, self.encoding) for before, after in zip(old, new, strict=True))


def join_line(parts: Iterable[str]) -> str:
    """The parts as one line, from which `split_line` makes them again."""
    escaped = [
        plain(part).replace("\\", "\\\\").replace("\n", "\\n").replace(SEPARATOR, f"\\{SEPARATOR}") for part in parts
    ]
    while escaped and not escaped[-1]:
        escaped.pop()
    return SEPARATOR.join(escaped)


def split_line(line: str) -> list[str]:
    """The parts of a line."""
    parts, current, characters = [], "", iter(line)
    for character in characters:
        if character == "\\":
            following = next(characters, "\\")
            current += "\n" if following == "n" else following
        elif character == SEPARATOR:
            parts.append(current)
            current = ""
        else:
            current += character
    return [part.strip() for part in (*parts, current)]


def refuse_without_era(text: str) -> None:
    """ValidationError for a year that may be of one era or another: papers of three eras come in by files."""
    try:
        readings = readings_without_era(text)
    except DateTextError:
        return  # what is wrong with it is told by whoever reads it
    if len(readings) > 1:
        words = "、".join(reading.display() for reading in readings)
        raise ValidationError(f"「{text}」には元号がありません。いずれかを入力してください：{words}")


@lru_cache(maxsize=4096)  # a file says the same few days again and again
def _read_date(text: str, is_end: bool) -> Read[PartialDate]:
    try:
        return dates.read_date(text, is_end=is_end)
    except DateTextError as error:
        raise date_validation_error(error) from error


@lru_cache(maxsize=4096)
def day_of(text: str) -> date | None:
    """The day that a text means, down to the day; None for an empty one. ValidationError says what is wrong."""
    if not text:
        return None
    try:
        partial = dates.date_of(text)
    except DateTextError as error:
        raise date_validation_error(error) from error
    refuse_without_era(text)
    if partial.precision != Precision.DAY:
        raise ValidationError("年月日まで入力してください（例：令和4年1月24日）。")
    return partial.start
