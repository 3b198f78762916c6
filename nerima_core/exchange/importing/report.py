"""Reports how an import's files were read, as messages and as JSON, for both the review page and the command."""

import difflib
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from nerima_core.exchange.drafts import Draft, Remark
from nerima_core.exchange.importing.column_mapping import ALIKE, SERIAL, SYNONYM, is_scaled, looks_sensitive
from nerima_core.exchange.importing.workbook_reader import OUTSIDE, ParsedImport, is_open
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.rows import Omitted, SourceColumn

LISTED = 300  # the most omitted rows that a page lists
ASKED = 100  # the most unknown values that a page asks about at once
REMEMBERED = "同じ見出しのファイルで保存した、列と値の対応、表の操作および回答を使いました。"
SENSITIVE = "要配慮個人情報に関する列のようです。取り込まないと、その内容は台帳に残りません。"


def notes(found: ParsedImport, options: Options) -> list[Remark]:
    """Return the remarks on how the files were read, such as warnings and ignored columns.

    Omitted rows are only counted, not listed.
    """
    told = [Remark("", words) for words in (*found.warnings, *_swaps(found), *[REMEMBERED] * options.is_remembered)]
    told += [
        Remark(source.target, f"列「{heading}」は「{source.target}」として読みました。")
        for heading, source in found.sources.items()
        if source.verdict in (SYNONYM, ALIKE)
    ]
    told += [Remark(heading, _ignored_column_note(found.sources[heading])) for heading in found.left_aside]
    told += [
        Remark(label, f"「{label}」が空欄の行は「{text}」としました。登録済みの値は変えません。")
        for label, text in options.constants.items()
        if text
    ]
    if counts := omitted_counts(found.omitted):
        told.append(Remark("", f"取り込まない行またはシートがあります（{omitted_words(counts)}）。"))
    return told


def _swaps(found: ParsedImport) -> Iterator[str]:
    for layout in found.layouts:
        if not layout.why and any(area.is_turned and not area.is_form for area in layout.areas):
            yield f"{layout.name or layout.book.name}は、1列を1件として読みました。行番号は、左からの列の番号です。"


def column_questions(found: ParsedImport, options: Options) -> list[Question]:
    """Return an unanswered question for each file column that has content but is not yet mapped to the register."""
    asked = [
        Question(heading, _ignored_column_note(source))
        for heading, source in found.sources.items()
        if is_open(source) and found.examples[heading] and heading != OUTSIDE
    ]
    if OUTSIDE in found.sources and is_open(found.sources[OUTSIDE]):
        quoted = "".join(f"「{text}」" for text in list(dict.fromkeys(found.paragraphs))[:10])
        asked.append(Question(OUTSIDE, f"{OUTSIDE}{quoted}は取り込みません。"))
    return [question for question in asked if not options.accepts(question)]


def _ignored_column_note(source: SourceColumn) -> str:
    words = f"列「{source.heading}」は{'連番のため、' if source.verdict == SERIAL else ''}取り込みません。"
    if source.suggestion:
        words += f"「{source.suggestion}」のことであれば、列の対応を指定してください。"
    if is_scaled(source.heading):
        words += "千人などの単位で書かれているためです。実数に直すと取り込めます。"
    return words + (SENSITIVE if looks_sensitive(source.heading) else "")


def omitted_counts(omitted: Sequence[Omitted]) -> dict[str, int]:
    """Count the omitted rows and sheets by the reason for omitting them."""
    return dict(Counter(str(one.why.value) for one in omitted))


def omitted_words(counts: dict[str, int]) -> str:
    """Format the counts of omitted rows by reason, as in 「表題・注記2件、取消線5件」."""
    return "、".join(f"{LeftOut(why).label}{count:,}件" for why, count in counts.items())


def omitted_place(one: Omitted) -> str:
    """Return the location of an omitted row or sheet as text, such as 「健康部」の3行目."""
    return f"{one.place}行目" if one.place.number else f"シート「{one.place.sheet}」"


def as_json(found: ParsedImport) -> dict[str, Any]:
    """Return the file's columns, sheets and omitted rows for the column and value mapping pages
    (列の対応, 値の対応).
    """
    return {
        "columns": [
            {"heading": heading, "examples": found.examples[heading], "is_open": is_open(source)} | _column(source)
            for heading, source in found.sources.items()
        ],
        "sheets": [name for name in found.sheets if name],
        "headers": found.headers,
        "omitted": [[omitted_place(one), one.why.label, one.text] for one in found.omitted[:LISTED]],
        "omitted_counts": omitted_counts(found.omitted),
        "dittos": found.dittos,
    }


def _column(source: SourceColumn) -> dict[str, str]:
    return {name: getattr(source, name) for name in ("letter", "target", "verdict", "suggestion")}


def unknown_values(drafts: Sequence[Draft]) -> Iterator[dict[str, Any]]:
    """Yield the distinct imported values that the register does not know, the most frequent first, up to `ASKED`."""
    choices = {(one.column, one.value): one.choices for draft in drafts for one in draft.unknown}
    rows = Counter((one.column, one.value) for draft in drafts for one in draft.unknown)
    for (column, value), count in rows.most_common(ASKED):
        yield {"column": column, "value": value, "rows": count, "near": closest_choices(value, choices[column, value])}


def closest_choices(value: str, choices: Sequence[str]) -> list[str]:
    """Return up to three of `choices` that most resemble `value`."""
    return difflib.get_close_matches(value[:100], choices, n=3, cutoff=0.4)


def choices_of(drafts: Sequence[Draft]) -> dict[str, list[str]]:
    """Return, for each column with imported values that the register does not know, the choices to map them to."""
    found: dict[str, dict[str, None]] = {}
    for one in {(one.column, one.value): one for draft in drafts for one in draft.unknown}.values():
        found.setdefault(one.column, {}).update(dict.fromkeys(one.choices))
    return {column: list(choices) for column, choices in found.items()}
