"""事故の表のセル: 番号, 種別, 内容, 原因 and 所管, each read with the rows around it (incidents.table_book)."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from incidents.cases import figures
from incidents.cases.figure_type import Figure
from incidents.cases.sharing import Shared, line_of
from incidents.ditto import is_ditto
from incidents.importing.department_matching import DepartmentDirectory, names_key
from incidents.importing.row_facts import NOTICED, TOLD
from incidents.importing.table_book import DEPARTMENTS, LONGEST_NUMBER, TableRow, label_of
from incidents.occurrence import contains_date
from incidents.publication.headings import UNKNOWN
from incidents.publication.told import Told, written
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.cp932 import same_text
from nerima_core.common.text import name_key
from nerima_core.common.wareki import PartialDate
from nerima_core.exchange.cells import PartialDay, Text, UnknownValueError, plain, spelling_key
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.questions import Question

_COUNT_IN_TEXT = re.compile(r"\d[\d,，]*(?:名分?|人分?|件|世帯|通)")
COUNT_WITH_UNIT = rf"(?:約|最大|延べ)?(?:{_COUNT_IN_TEXT.pattern}[\s・（()）]*)+(?:以上|程度)?|不明|調査中"


class TableCell(Text):
    """表のセル; `rows` (line → row) are set before the cells are asked one by one."""

    rows: dict[int, TableRow]

    def row_of(self, draft: Any, heading: str) -> TableRow:
        """The row as read. Raises what was wrong with its cell under `heading`."""
        found = self.rows[draft.line]
        if heading in found.facts.faults:
            raise found.facts.faults[heading]
        return found


class NumberCell(Text):
    """番号: says which row of the printed table it is; nothing about the case."""

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """The text. ValueError for what is no number."""
        text = plain(value)
        if text and not label_of(text):
            raise ValueError(f"番号は数字で入力してください（{LONGEST_NUMBER}文字以内。例：14、R3-14）。")
        return text

    def same(self, old: Any, new: Any) -> bool:
        """Never a change."""
        return True


class PartCell(TableCell):
    """A column that has a part of 内容 (incidents.row_facts); its value and its changes are those of 内容."""

    def __init__(self, heading: str) -> None:
        super().__init__()
        self.heading = heading

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        """The text. ValueError where it cannot be read, or contradicts 内容."""
        self.row_of(draft, self.heading)
        return plain(value)

    def same(self, old: Any, new: Any) -> bool:
        """Never a change of its own."""
        return True


class OccurredCell(PartCell, PartialDay):
    """発生日; as a PartialDay it gets date serials and times resolved by the table reader."""

    kind = ValueKind.DATE


class NoticedCell(TableCell, PartialDay):
    """発覚日."""

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> PartialDate:
        """The date; the register's own stays where it is the same or more exact."""
        day, known = self.row_of(draft, NOTICED).facts.noticed_on, draft.state.get("noticed_on")
        return known if known and contains_date(day, known) else day

    def same(self, old: Any, new: Any) -> bool:
        """Whether they are the same days."""
        return (old.start, old.end) == (new.start, new.end)


class KindCell(TableCell):
    """種別: the row's own, or the heading above it; `names` (name_key → name) are set with the rows."""

    names: dict[str, str]
    reads_blanks, kind = True, ValueKind.CHOICE

    def options(self) -> list[str]:
        """The registered kinds."""
        return list(self.names.values())

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        """The name. ValueError for a heading that is missing, unknown, or does not fit its rows."""
        kind = self.rows[draft.line].kind
        if kind.fault:
            raise ValueError(kind.fault)
        if name := self.names.get(name_key(kind.name)):
            return name
        if not kind.name:
            raise ValueError(UNKNOWN)
        if not plain(value):
            raise ValueError(f"上の行の「{kind.name[:40]}」という種別はありません。")
        raise unknown_value("種別", kind.name, list(self.names.values()))


class CauseCodeCell(Text):
    """原因の分類; `names` (name_key → name) are set before the rows are read."""

    names: dict[str, str]

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> str:
        """The name, or none. UnknownValueError."""
        text = plain(value)
        if text and name_key(text) not in self.names:
            raise unknown_value("原因の分類", text, list(self.names.values()))
        return self.names.get(name_key(text), "")


class ToldCell(TableCell):
    """内容."""

    takes_parts = True

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> Told | None:
        """The facts; None where another of their columns is wrong. ValueError as incidents.told.

        The register's own day stays where the row says its month, and its own spelling of the same words.
        """
        facts, known = self.row_of(draft, TOLD).facts, draft.state.get("told")
        found = facts.told
        if found is not None and known is not None:
            found = _with_known_figures(found, known, plain(value))
        if found is not None and not found.figures:
            found = replace(
                found, figures=known.figures if known else _uncounted([found.summary, *row.values()], draft)
            )
        if found is None or known is None:
            return found
        if not facts.names_actor:
            found = replace(found, actor=known.actor, actor_note=known.actor_note)
        return replace(
            found,
            occurred_on=known.occurred_on if contains_date(found.occurred_on, known.occurred_on) else found.occurred_on,
            summary=_as_known(found.summary, known.summary),
            actor_note=_as_known(found.actor_note, known.actor_note),
        )

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """As the table prints it."""
        return written(value) if value else ""

    def same(self, old: Any, new: Any) -> bool:
        """Whether the register already says so, as far as the file can say it."""
        return old is not None and same_text(written(old), written(new), self.encoding)


class CauseCell(TableCell):
    """原因, 「同上」 expanded."""

    reads_ditto = takes_parts = True

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> str:
        """The words that are meant; from where they come is remarked. ValueError for 「同上」 under nothing."""
        found = self.rows[draft.line]
        if found.cause.text is None:
            raise ValueError("「同上」の上に、原因の書かれた行がありません。原因を入力してください。")
        if found.above is not None:
            draft.remarks.append(_expansion(found, found.above))
        return _as_known(found.cause.text, draft.state.get("cause", ""))


class DepartmentsCell(TableCell):
    """所管: one name or several, as printed; `directory` is set with the rows."""

    takes_parts = is_said_once = True
    kind = ValueKind.ORGANISATION

    directory: DepartmentDirectory

    def clean(self, value: Any, row: Any = None, *, draft: Any = None, **kwargs: Any) -> list[Shared]:
        """The names in their order. ValueError for a name too long, and for 「同上」."""
        found, known = self.row_of(draft, DEPARTMENTS).shared, draft.state.get("departments", [])
        if known and names_key(self.render(known)) == names_key(self.render(found)):
            return known
        if any(is_ditto(one.name) for one in found):
            raise ValueError("「同上」は、他の名称と並べて書けません。所管の名称を入力してください。")
        spelt = self.directory.with_stored_spelling(found, known, self.rows[draft.line].told)
        if names_key(self.render(spelt)) != names_key(self.render(found)):
            words = f"「{plain(value)[:60]}」は「{'、'.join(one.name for one in spelt)}」と読みました。"
            draft.remarks.append(Remark(DEPARTMENTS, words))
        return spelt

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """A name a line, with its part where that is not 発生."""
        return "\n".join(map(line_of, value or ()))

    def same(self, old: Any, new: Any) -> bool:
        """Whether they are the same names in the same order."""
        return same_text(self.render(old), self.render(new), self.encoding)


def unknown_value(what: str, name: str, choices: Sequence[str]) -> UnknownValueError:
    """The question for a name that the register does not know."""
    words = "、".join(f"「{one}」" for one in choices)
    advice = f"つぎから選択してください：{words}" if choices else f"先に{what}を登録してください。"
    return UnknownValueError(f"「{name[:40]}」という{what}はありません。{advice}", choices)


def _uncounted(cells: Sequence[Any], draft: Any) -> list[Figure]:
    """A number in a sentence may count something else, so it is asked about and not taken."""
    words = "件数・人数がないため、「件数不明」とします。"
    if found := _COUNT_IN_TEXT.search("\n".join(map(plain, cells))):
        advice = f"文中の「{found[0]}」を対象の数とするときは、内容の最後に（{found[0]}）と入力してください。"
        draft.questions.append(Question(TOLD, words + advice, topic=words))
    draft.remarks.append(Remark(TOLD, words))
    return [figures.unknown()]


def _with_known_figures(found: Told, known: Told, cell: str) -> Told:
    """A cell that ends as it was exported keeps the stored rows, whose typed words the reader may not understand."""
    exported = f"（{figures.listed(known.figures)}）"
    if not known.figures or not cell.endswith(exported):
        return found
    return replace(found, summary=found.summary.removesuffix(exported), figures=known.figures)


def _as_known(text: str, known: str) -> str:
    return known if spelling_key(text) == spelling_key(known) else text


def _expansion(row: TableRow, above: TableRow) -> Remark:
    crosses = row.kind.name != above.kind.name
    over = f"（種別をまたぎます：「{above.kind.name}」の行から）" if crosses else ""
    facts = {"from_row": above.line, "crosses_kinds": crosses, "kind": row.kind.name, "from_kind": above.kind.name}
    return Remark("原因", f"「同上」を、{above.line}行目の「{row.cause.text}」と読みました{over}。", facts, crosses)
