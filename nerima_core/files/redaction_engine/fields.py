"""Finds personal data in forms and tables by its label: the value beside a label, and the column under a heading."""

import re
from collections.abc import Iterator

from nerima_core.files.redaction_engine.layout import Cell, Layout, Passage
from nerima_core.files.redaction_engine.patterns import ID_LABEL

# Label patterns, keyed by the value of `suggestions.SuggestionKind`.
_LABELS = {
    "name": ".{0,8}(?:氏名|名前|[者人童徒主]名)(?:カナ|かな|フリガナ|ふりがな)?|[フふ][リり][ガがカ][ナな]|カナ|"
    "(?:よみ|読み|ヨミ)(?:がな|ガナ|方)?|旧姓|通称名?|.{0,4}名義人?|署名|世帯主|筆頭者|保護者|差出人|From",
    "address": ".{0,8}(?:住所地?|居所|本籍地?)|転[居出入]先|方書",
    "birth_date": ".{0,8}生年月日|誕生日",
    "phone": ".{0,8}(?:電話|携帯)(?:番号)?|TEL|FAX",
    "my_number": ".{0,8}(?:個人番号|マイナンバー)",
    "number": ID_LABEL,
}
_LABEL = re.compile("(?:" + "|".join(f"(?P<{kind}>{words})" for kind, words in _LABELS.items()) + r")(?:\(.*\))?:?")
_HEADING = re.compile(
    r".{0,8}(?:番号|続柄|関係|性別|年齢|備考|連絡先|職業|勤務先|学年|区分|種別|内容|状況|[年月]日|メール|所在|所属|役職|金額|欄)|No\.?|印"
)
_GAP = 6  # em between two rows of a table, at most


def values(layout: Layout) -> Iterator[tuple[str, Passage, int]]:
    """Yield (kind, passage, start offset) for each value on the page with a label such as 氏名 (name) or 住所
    (address).
    """
    wrapped = {one.cells[0]: one for one in layout.passages if len(one.cells) > 1 and layout.is_ruled(one.cells[0], 3)}
    for cell, passage in layout.alone.items():
        if label := _LABEL.fullmatch(_squeezed(layout, cell)):
            yield from (
                (str(label.lastgroup), wrapped.get(one, layout.alone[one]), 0) for one in _cells_of(layout, cell)
            )
            continue
        for words in re.finditer(r"[^ :]+(?= ?:| ): ?|[^ :]+ :? ?", passage.text):
            if label := _LABEL.fullmatch(words[0].rstrip(" :")):
                yield str(label.lastgroup), passage, words.end()


def is_label(text: str) -> bool:
    """Return whether the text is the label of a form field or a table column, whether or not of personal data."""
    return bool(_LABEL.fullmatch(text) or _HEADING.fullmatch(text))


def _squeezed(layout: Layout, cell: Cell) -> str:
    return layout.alone[cell].text.replace(" ", "")


def _cells_of(layout: Layout, label: Cell) -> Iterator[Cell]:
    at = label.row.index(label)
    beside = label.row[at + 1 : at + 2] or _beside(label)
    labels = [is_label(_squeezed(layout, one)) for one in label.row]
    is_heading = at > 0 and labels[at - 1] and sum(labels) > max(2, len(labels) / 2)
    if beside and not is_heading and not is_label(_squeezed(layout, beside[0])):
        yield beside[0]
    elif len(label.row) > 1 and all(len(_squeezed(layout, one)) < 12 for one in label.row):
        yield from (one for one in _column(layout, label) if not is_label(_squeezed(layout, one)))


def _beside(label: Cell) -> list[Cell]:
    """Return the first cell to the right of the label and slightly below its line, as a list of at most one.

    Handwriting often sits a little below its label.
    """
    lower = (
        one for one in label.below if one.box.left > label.box.right and one.box.top < label.box.bottom + label.em / 2
    )
    return list(lower)[:1]


def _column(layout: Layout, heading: Cell) -> Iterator[Cell]:
    def distance(one: Cell, other: Cell) -> float:
        return max(one.box.left, other.box.left) - min(one.box.right, other.box.right)

    bottom = heading.box.bottom
    for row in heading.rows_below():
        if row[0].box.top - bottom > _GAP * heading.em:
            return
        if len(row) > 1 and all(is_label(_squeezed(layout, one)) for one in row):
            return  # the next table
        own = [one for one in row if min(heading.row, key=lambda other: distance(one, other)) is heading]
        if own and (len(row) >= max(2, len(heading.row) / 2) or layout.is_ruled(own[0], -3)):
            bottom = row[0].box.bottom
            yield min(own, key=lambda one: distance(one, heading))
