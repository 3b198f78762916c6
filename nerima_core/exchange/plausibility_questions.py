"""Raises import questions about implausible values that rows would store (see common.plausibility).

Values that the register already contains raise no question.
"""

import math
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import date

from nerima_core.common.plausibility.kinds import ValueKind, implausibility_warning
from nerima_core.common.plausibility.near_duplicates import NearDuplicateIndex
from nerima_core.common.plausibility.outliers import outliers, stray_figures
from nerima_core.common.text import name_key
from nerima_core.common.values import counts, dates
from nerima_core.common.values.names import without_contact
from nerima_core.common.wareki import DateTextError
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Unknown
from nerima_core.exchange.questions import Question

Asked = Iterator[tuple[Draft, Question]]
ADVICE = "正しい値に修正するか、このままでよいか確認してください。"
FAR = "「{text}」：この列のほかの値から大きく離れています。"
EARLY = "「{text}」：古すぎる日付です。元号や年の誤りと思われます。"
STRAY = "「{text}」：この列のほかの値と種類が違います。列のずれと思われます。"
ERA_DAY = "「{text}」：Excelの日付の値として読みましたが、元号を省いた年月日とも読めます。"
HEADING = "「{text}」：見出しと同じ文字です。"
TWIN = "「{name}」は「{twin}」とよく似ています。同じものであれば値を修正し、別のものであればこのままにしてください。"
_GAPS = {ValueKind.COUNT: 2, ValueKind.DATE: 25}  # outlier gaps: powers of ten for counts, years for dates
_EARLIEST = 1946  # earlier years come from S entered for R or H, or from small numbers formatted as dates
_ERA_DAY = re.compile(r"\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])")  # 30401 for R3.4.1
_NUMBER = re.compile(counts.NUMBER)


def implausible_value_questions(drafts: Sequence[Draft], column: Column) -> Asked:
    """Yield (draft, question) for the values in `column` that are implausible, alone or compared with the others.

    Values that would not be stored, or that the user has corrected or supplied, are skipped.
    """
    label, kind = column.label, column.kind
    cells = [(draft, text) for draft in drafts if draft.record and (text := draft.record.cells.get(label))]
    sizes = [_magnitude(draft, column, text) for draft, text in cells] if kind in _GAPS else [None] * len(cells)
    far = outliers([size for size in sizes if size is not None], _GAPS.get(kind, 0))
    is_prose = kind in (ValueKind.NAME, ValueKind.TEXT) and label != "備考"  # the remarks column may contain anything
    strays = stray_figures([text for _, text in cells]) if is_prose else set()
    era_days = _era_days(draft.record.typed.get(label, "") for draft, _ in cells) if kind is ValueKind.DATE else set()
    is_party = kind in (ValueKind.PERSON, ValueKind.ORGANISATION)
    # a synonym such as 利用事務 may be a real name
    headings = {label, *(word for word in column.also if is_party or "名" in word)}
    for (draft, text), size in zip(cells, sizes, strict=True):
        if not will_be_stored(draft, label) or label in draft.record.corrected or label in draft.record.given:
            continue
        value = draft.values.get(column.attribute)
        read = without_contact(text).value if kind is ValueKind.ORGANISATION else text
        words = implausibility_warning(value if is_party and isinstance(value, str) else read.strip(), kind)
        words = words or column.widget.doubt(text)
        if not words and column.required and text in headings:
            words = HEADING.format(text=text)
        if not words and text in strays:
            words = STRAY.format(text=text[:40])
        if not words and draft.record.typed.get(label) in era_days:
            words = ERA_DAY.format(text=draft.record.typed[label])
        # a count below 1,000 is never reported
        if not words and size in far and (kind is ValueKind.DATE or (size or 0) >= 3):
            words = FAR.format(text=text[:40])
        if not words and kind is ValueKind.DATE and size and size < _EARLIEST:
            words = EARLY.format(text=text[:40])
        if words:
            yield draft, Question(label, words + ADVICE, is_risky=True, topic=words.rpartition("」：")[2])


def _era_days(typed: Iterable[str]) -> set[str]:
    """Return a column's five-digit date serials if all of them could also be era dates (30401 for R3.4.1).

    Otherwise return an empty set, because one real serial in 27 looks like an era date by chance.
    """
    serials = {text for text in typed if len(text) == 5 and text.isdecimal()}
    return serials if all(map(_ERA_DAY.fullmatch, serials)) else set()


def will_be_stored(draft: Draft, label: str) -> bool:
    if draft.faults and any(fault.column == label for fault in draft.faults):
        return False
    return draft.is_new or label in draft.changed_labels


def _magnitude(draft: Draft, column: Column, text: str) -> float | None:
    """Return a cell's magnitude for outlier detection: a date's year, or a count's base-10 logarithm; else None."""
    if column.kind is ValueKind.COUNT:
        found = _NUMBER.search(counts.folded(text.split("｜")[:2][-1][:100]))
        return math.log10(number) if found and (number := counts.number_of(found[0])) else None
    value = draft.values.get(column.attribute)
    if isinstance(value, str):
        with suppress(DateTextError):
            value = dates.read_date(value).value
    day = getattr(value, "start", value)
    return day.year if isinstance(day, date) else None


def near_duplicate_questions(
    drafts: Sequence[Draft],
    column: Column,
    known: Iterable[str],
    *,
    key: Callable[[str], str] = name_key,
    bare: Callable[[str], str] = name_key,
    is_list: bool = True,
) -> Asked:
    """Yield (draft, question) for each new name that is nearly the same as a `known` name or one in an earlier row.

    Names with the same `key` count as identical. `is_list` means that each row is a different entity, so two names that
    are both in the file may differ by one character without raising a question.
    """
    stored = {key(name): name for name in known}
    names = [(draft, name, key(name)) for draft in drafts if (name := draft.target(column.attribute))]
    new = [
        (draft, name, own) for draft, name, own in names if will_be_stored(draft, column.label) and own not in stored
    ]
    listed = {own for _, _, own in names} if is_list and new else set()
    twins = NearDuplicateIndex(bare, of_persons=column.kind is ValueKind.PERSON)
    found = dict[str, str]()
    for own, name in stored.items() if new else ():
        twins.add(name, with_slips=own not in listed)
    for draft, name, own in new:
        if own not in found:
            found[own] = twins.near(name)
            twins.add(name, with_slips=not is_list)
        # ignore a match with the row's own stored name
        if (twin := found[own]) and twin != draft.state.get(column.attribute):
            draft.unknown = [*draft.unknown, Unknown(column.label, name, [twin])]
            yield draft, Question(column.label, TWIN.format(name=name[:60], twin=twin[:60]), is_risky=True)


def near_duplicate_questions_by_owner(
    owner: str, drafts: Sequence[Draft], column: Column, known: Iterable[tuple[int, str]], key: Callable[[str], str]
) -> Asked:
    """Yield questions about near-duplicate names like `near_duplicate_questions`, but compare only names with the same
    owner.

    `owner` is the attribute that holds a department or a council body. `known` has (owner's pk, name) pairs.
    """
    rows, names = defaultdict[int, list[Draft]](list), defaultdict[int, list[str]](list)
    for draft in drafts:
        rows[getattr(draft.target(owner), "pk", 0)].append(draft)
    for pk, name in known:
        names[pk].append(name)
    for pk, own in rows.items():
        yield from near_duplicate_questions(own, column, names[pk], key=key)
