"""Groups an import's open questions for the review page, each group with the answers that the page lists."""

from collections.abc import Sequence
from typing import Any

from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.importing import report, sheet_type
from nerima_core.exchange.importing.cell_markings import Layout
from nerima_core.exchange.importing.cell_outcomes import CellAddress, CellOutcome, CellOutcomes
from nerima_core.exchange.importing.entries import OpenCells
from nerima_core.exchange.importing.operations import Operation, OperationKind, Range
from nerima_core.exchange.importing.workbook_reader import OUTSIDE, ParsedImport
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.questions import Question, message_pattern
from nerima_core.exchange.rows import RowLocation

LISTED = 30  # the most questions on the page; more appear as these are answered
PLACES = 5  # the most locations listed for one question
MOST_RANGES = 50  # the most ranges that one answer operates on
PROPOSALS = 30
ACCEPT = "accept"
MOST_CHOICES = 200  # listed beside a question; the value mapping page (値の対応) has them all
MISSING = "ファイルに列がありません。該当する列の取込先を選択するか、値を入力してください。"
_SHAPES = (
    ("list", "一覧（1行が1件）"),
    (OperationKind.FORM, "単票（1枚が1件）"),
    (OperationKind.SWAP, "横の一覧（1列が1件）"),
)
_DONE = {
    OperationKind.HEADING: "見出しとしました。",
    OperationKind.CARRY: "空欄に上の値を引き継ぎました。",
    OperationKind.CONTINUE: "前の行の続きとしました。",
    OperationKind.SWAP: "行と列を入れ替えました。",
}


def draft_questions(draft: Draft) -> list[Question]:
    """Return the open questions of an imported row, including one for each cell with an error."""
    asked = {(question.column, question.message) for question in draft.questions}
    faults = [fault for fault in draft.faults if fault.column and (fault.column, fault.message) not in asked]
    unknown = {one.column: one.value for one in draft.unknown}
    topics = (message_pattern(one.message) + unknown.get(one.column, "" if one.value else "\n") for one in faults)
    return [*draft.questions, *(Question(one.column, one.message, True, next(topics)) for one in faults)]


def as_json(
    found: ParsedImport, drafts: Sequence[Draft], fates: CellOutcomes, options: Options, missing: Sequence[str] = ()
) -> dict[str, Any]:
    """Return the review page's JSON: the grouped questions, each sheet's cell counts, and the automatic operations."""
    groups = _Groups(found, fates)
    if doubted := [one for one in found.loose if one.question.topic == sheet_type.TOPIC]:
        groups.add_shape(doubted)  # every other question depends on this answer
    else:
        for question in report.column_questions(found, options):
            groups.add_column(question)
        for label in missing:
            groups.add_missing(label)
        for draft in drafts:
            groups.add_draft(draft)
        for cells in found.loose:
            groups.add_cells(cells)
    sheets = [
        {
            "name": layout.name,
            "counts": [counts[fate] for fate in CellOutcome.values],
            "why": layout.why and layout.why.label,
        }
        for layout, counts in zip(found.layouts, fates.counts, strict=True)
    ]
    proposals = [one for layout in found.layouts for one in _proposals(layout)]
    return {
        "questions": list(groups.listed.values()),
        "question_count": len(groups.keys),
        "grid": sheets,
        "proposals": proposals[:PROPOSALS],
        "proposal_count": len(proposals),
        "targets": {heading: [source.target, source.is_undecided] for heading, source in found.sources.items()},
    }


class _Groups:
    """Collects an import's questions for the review page, grouping alike ones.

    `listed` maps a question's key to the dict that the page shows. Its `answers` map a name to [label, operations].
    """

    def __init__(self, found: ParsedImport, fates: CellOutcomes) -> None:
        self.found, self.fates = found, fates
        self.sheets = {layout.name: index for index, layout in enumerate(found.layouts)}
        self.open = {(one.place, one.question.key): one for one in found.open}
        self.keys: set[str] = set()
        self.listed: dict[str, dict[str, Any]] = {}

    def _group(
        self, question: Question, place: RowLocation, spot: CellAddress | None, row: int = 0, **more: Any
    ) -> dict[str, Any] | None:
        key = question.key
        self.keys.add("columns" if "heading" in more else key)
        if key not in self.listed and len(self.listed) >= LISTED:
            return None
        fresh = {"key": key, "column": question.column, "message": question.message, "count": 0, "places": []}
        group = self.listed.setdefault(key, fresh | {"answers": {}, "others": [], "lasting": []} | more)
        group["count"] += 1
        if len(group["others"]) < MOST_RANGES and question.message not in (group["message"], *group["others"]):
            group["others"].append(question.message)
        if len(group["lasting"]) < MOST_RANGES and question.lasting_key not in ("", *group["lasting"]):
            group["lasting"].append(question.lasting_key)
        if len(group["places"]) < PLACES and (spot or place.number or place.sheet):
            first = spot or next(iter(self.fates.spots.get(place, {}).values()), None)
            sheet = first.sheet if first else self.sheets.get(place.sheet, 0)
            row = row or (first.row if first else place.number)
            name = self.found.layouts[sheet].name
            label = f"{name} {spot or (f'{row}行目' if row else '')}".strip()
            where = {"label": label, "sheet": sheet, "row": row, "range": str(spot or row or "")}
            group["places"].append(where | {"page": self.fates.pages.get(place)})
        return group

    def add_draft(self, draft: Draft) -> None:
        record, asked = draft.record, {question.message for question in draft.questions}
        of_the_row = [
            Question("", one.message, True) for one in draft.faults if not one.column and one.message not in asked
        ]
        for question in (*draft_questions(draft), *of_the_row):
            spot = self.fates.spots.get(record.place, {}).get(question.column)
            cells = self.open.get((record.place, question.key))
            row = cells.range.top if cells and cells.range and cells.range.has_whole_rows else 0
            group = self._group(question, record.place, spot, row, line=int(draft.line))
            if group is None:
                continue
            whole = OpenCells(question, record.place, Range(*record.extent), (OperationKind.LEAVE,))
            if question.choices:
                group |= {"value": question.value, "choices": list(question.choices)}
            elif cells or question.may_leave or (not question.column and any(record.extent) and question in of_the_row):
                _add_answers(group, cells or whole)
            elif question not in draft.questions or (question.is_risky and draft.unknown):
                self._offer_value(group, draft, question.column)
                if "choices" in group and any(record.extent):  # none of the choices may fit the row
                    _add_answers(group, whole)
            if question in draft.questions and not question.choices:
                group["answers"][ACCEPT] = ["1件として扱う" if cells and question.is_risky else "このままにする", []]

    def _offer_value(self, group: dict[str, Any], draft: Draft, label: str) -> None:
        """Add the ways to fix an invalid cell to the question `group`.

        An unknown value gets choices to map it to. An empty cell can be entered, or filled from the row above.
        """
        unknown = next((one for one in draft.unknown if one.column == label), None)
        if unknown and group["count"] == 1:
            near = report.closest_choices(unknown.value, unknown.choices)
            group |= {"value": unknown.value, "choices": [*dict.fromkeys([*near, *unknown.choices])][:MOST_CHOICES]}
        elif label and not unknown and not draft.record.cells.get(label):
            group["is_empty"] = True
            letters = [one.letter for one in self.found.sources.values() if one.target == label and one.letter]
            if letters and draft.record is not self.found.records[0]:
                carry = Operation(OperationKind.CARRY, Range.parse(letters[-1]), draft.record.place.sheet)
                group["answers"][OperationKind.CARRY] = [OperationKind.CARRY.label, [carry.as_json()]]

    def add_shape(self, doubted: Sequence[OpenCells]) -> None:
        """Add the question whether the `doubted` sheets are lists, single-record forms (単票) or transposed lists.

        If it concerns every sheet, the answers name no sheet, so that they also apply to later files.
        """
        is_all = len(doubted) == sum(not layout.why for layout in self.found.layouts)
        sheets = [""] if is_all else [one.place.sheet for one in doubted]
        group = self._group(doubted[-1].question, RowLocation("", 0), None, is_shape=True) or {}
        for name, label in _SHAPES:
            said = (
                Operation(name.replace("list", OperationKind.FORM), sheet=one, undoes=name == "list") for one in sheets
            )
            group["answers"][name] = [label, [one.as_json() for one in said]]

    def add_missing(self, label: str) -> None:
        if label not in {source.suggestion for source in self.found.sources.values()}:
            self._group(Question(label, MISSING), RowLocation("", 0), None, is_empty=True, is_missing=True)

    def add_column(self, question: Question) -> None:
        spot, count = self.fates.unplaced.get(question.column, (None, 1))
        source = self.found.sources[question.column]
        what = question.column if question.column == OUTSIDE else f"列「{question.column}」"
        words = f"{what}（{self.found.examples[question.column][0]}）"
        words += question.message.partition("取り込みません。")[2] * (not source.suggestion)
        if group := self._group(
            question, RowLocation("", 0), spot, heading=question.column, suggestion=source.suggestion
        ):
            group |= {"count": count, "column": "", "message": words, "is_sensitive": report.SENSITIVE in words}

    def add_cells(self, cells: OpenCells) -> None:
        spot = cells.range and CellAddress(self.sheets[cells.place.sheet], cells.range.top, cells.range.left)
        if group := self._group(cells.question, cells.place, spot):
            _add_answers(group, cells)
            if not group["answers"]:
                group["answers"][ACCEPT] = [OperationKind.LEAVE.label, []]


def _add_answers(group: dict[str, Any], cells: OpenCells) -> None:
    """Add the operations that would resolve the unclear imported `cells` to the answers of the question `group`.

    If the question repeats and `cells.like` has a hash of the row's pattern, one operation covers all such rows.
    Otherwise each range gets its own, up to MOST_RANGES.
    """
    for kind in cells.kinds:
        operations = group["answers"].setdefault(kind, [kind.label, []])[1]
        if cells.like and group["count"] > 1:
            operations[:] = [Operation(kind, sheet=cells.place.sheet, like=(cells.like,)).as_json()]
        elif len(operations) < MOST_RANGES:
            operations.append(Operation(kind, cells.range or Range(), cells.place.sheet).as_json())


def _proposals(layout: Layout) -> list[dict[str, str]]:
    """Describe what the importer did to a spreadsheet by itself, such as excluding rows, unless the clerk undid it.

    Operations on a single cell, other than filling down, and on serial numbers are not listed.
    """
    if layout.why:
        words = f"「{layout.name}」を除外しました（{layout.why.label}）。"
        return [{"words": words, "kind": OperationKind.LEAVE, "range": "", "sheet": layout.name}]
    found = []
    for step, why, is_proposed in layout.steps:
        rows, cells = layout.within(step.range), step.range
        is_item = why == LeftOut.SERIAL or (cells[:2] == cells[2:] and step.kind != OperationKind.CARRY)
        holds = step.kind == OperationKind.SWAP or (rows and layout.mask(step.kind, rows[0].number) & cells.mask)
        if is_proposed and holds and not is_item:
            done = _DONE.get(OperationKind(step.kind), f"除外しました（{why.label}）。")
            words = f"{layout.name} {cells.words}：{done}".strip()
            found.append({"words": words, "kind": step.kind, "range": str(cells), "sheet": layout.name})
    return found
