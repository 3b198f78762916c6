"""台帳の表: what every register has in common when its rows go out to a table and come in from one.

django-import-export declares the columns and exports them. Its import is not used: the rows of a register are versions
of something that lives on, so each register writes its drafts by a service of its own, in bulk and with their history.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import chain
from typing import Any

from import_export.resources import Resource
from tablib import Dataset

from nerima_core.common.tables.cp932 import GETA, cp932_form
from nerima_core.exchange import damaged_codes, plausibility_questions
from nerima_core.exchange.cells import Answer, Choice, Day
from nerima_core.exchange.columns import Column
from nerima_core.exchange.departments import DepartmentName
from nerima_core.exchange.drafts import Change, Draft, Fault, Outcome, Unknown
from nerima_core.exchange.options import Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.rows import Record, correct, fill_in, lines_of, match_values
from nerima_core.history.write_context import Actor

KEY = "id"  # 管理番号: says which entry a row means, and nothing about it
STEP_ROWS = 200  # how often a long check says how far it is
OVERWRITING = (
    f"置き換えられた文字{GETA}があります。登録の文字が、ファイルでは{GETA}になっています。"
    "元の文字に修正して、ExcelブックまたはUTF-8のCSVで取り込んでください。"
)
OWN_NUMBERS = "自庁で付けた番号のときは、「列の対応」でそのように指定してください。"
STRANGER = (
    f"この管理番号は「{{name}}」のもので、この行は別のもののようです。{OWN_NUMBERS}"
    "登録をこの行の内容に訂正するときも、同じ画面で指定します。"
)
Step = Callable[[int, int], None]


def no_step(done: int, total: int) -> None:
    """Nobody waits to be told."""


@dataclass
class Checked:
    """確認の結果: the drafts of all rows, and how the header fits the register."""

    drafts: list[Draft]
    matched: list[str]
    absent: list[str]

    def count(self, outcome: Outcome) -> int:
        """How many rows came out so."""
        return sum(draft.outcome == outcome for draft in self.drafts)

    @property
    def written(self) -> list[Draft]:
        """The drafts that would write something."""
        return [draft for draft in self.drafts if draft.outcome in (Outcome.NEW, Outcome.CHANGED)]


class RegisterResource(Resource):
    """台帳の表. A register's own class declares the columns and fills in the hooks at the end."""

    records: Sequence[Record] = ()
    options = Options()
    corrects = False  # as Options.corrects
    custom_kinds: Mapping[str, str] = {}  # the kinds of custom field that an unknown column can become, with labels

    @property
    def columns(self) -> list[Column]:
        """The columns in their order."""
        return list(self.fields.values())

    def missing(self, headers: Iterable[str]) -> list[str]:
        """The columns that a file must have and this one has not."""
        there = set(headers)
        return [column.label for column in self.columns if column.required and column.label not in there]

    def check_records(
        self, records: Sequence[Record], labels: Sequence[str], options: Options, *, today: date, **arguments: Any
    ) -> Checked:
        """`check` for what the reader has found under the headings `labels`. A cell that a sheet lacks is None."""
        self.today, self.options, self.corrects = today, options, options.corrects
        correct(records, options.corrections)
        labels = list(dict.fromkeys([*labels, *(label for record in records for label in record.corrected)]))
        fill_in(records, options.constants)
        self.records, labels = self.arrange(records, labels)
        match_values(self.records, options.values, {column.label: column.widget for column in self.columns})
        lacking = {column.label: "" for column in self.columns if column.required}
        dataset = Dataset(headers=list(labels))
        for record in self.records:
            dataset.append([record.cells.get(label, lacking.get(label)) for label in labels])
        return self.check(dataset, list(lines_of(self.records)), today=today, **arguments)

    def check(
        self,
        dataset: Dataset,
        lines: Sequence[int],
        *,
        today: date,
        encoding: str = "",
        locking: bool = False,
        step: Step = no_step,
    ) -> Checked:
        """確認: what each row of the table would do to the register as it stands; nothing is written.

        `lines` are the rows' numbers as a spreadsheet shows them, `encoding` says what the file can hold. A column is
        found by its heading, wherever it stands; a heading that the register does not know is left aside. With
        `locking` nobody else changes the entries that the rows name before the present transaction ends. The
        statements grow with batches, not with rows. `step` is told how many rows of how many are done.
        """
        self.drafts: list[Draft] = []
        self.lines, self.today, self.locking = lines, today, locking
        for column in self.columns:
            column.widget.encoding, column.widget.today = encoding, today
        self.open_book(dataset)
        headers = list(dataset.headers or [])
        read = [column for column in self.columns if column.label in headers]
        for at, line in enumerate(lines):
            record = self.records[at] if self.records else None
            self.drafts.append(Draft(line, record=record, remarks=list(record.remarks) if record else []))
            self._judge(self.drafts[-1], dict(zip(headers, dataset[at], strict=True)), read)
            self._ask(self.drafts[-1])
            if (at + 1) % STEP_ROWS == 0:
                step(at + 1, len(lines))
        step(len(lines), len(lines))
        self.check_together()
        self._doubt(read)
        return Checked(
            drafts=self.drafts,
            matched=[column.label for column in read],
            absent=[column.label for column in self.columns if column.exported and column.label not in headers],
        )

    def _judge(self, draft: Draft, row: dict[str, Any], columns: Sequence[Column]) -> None:
        """Find the row's entry, read its cells, compare, and then ask what is wrong with it as a whole."""
        errors = dict(self.find(draft, row))
        for column in columns:
            try:
                column.save(draft, row)
            except ValueError as error:
                errors[column.attribute] = [str(error)]
        draft.title = self.title_of(draft, row)
        if draft.record and draft.record.questions and self._waits(draft):
            return
        if not errors:
            self.settle(draft)
            if not draft.is_new:
                draft.changes = self.changes_of(draft)
                if not draft.changes:
                    return
            errors = self._stranger(draft) or self.faults_of(draft) or self._overwriting(draft)
        if not errors:
            draft.kind = self.kind_of(draft)
        for name, messages in errors.items():
            label = next((column.label for column in self.columns if column.attribute == name), "")
            draft.faults += [Fault(label, str(row.get(label) or ""), str(message)) for message in messages]

    def _waits(self, draft: Draft) -> bool:
        """Takes over the reader's questions. What else is wrong with the row may follow from the answer to one."""
        draft.questions += [one for one in draft.record.questions if not self.options.accepts(one)]
        return any(one.choices or (one.is_risky and not one.column) for one in draft.questions)

    def _ask(self, draft: Draft) -> None:
        """A guess, or a part of a cell that is dropped, is open too. A risky question makes its row wrong."""
        dropped = [
            Question(one.column, one.message, is_lasting=not one.is_guess)
            for one in draft.remarks
            if one.is_guess or "unused" in one.facts
        ]
        if dropped or draft.questions:
            asked = dict.fromkeys([*draft.questions, *dropped])
            draft.questions = [question for question in asked if not self.options.accepts(question)]
        for question in draft.questions:
            if question.is_risky:
                draft.refuse(question)
            if question.choices:
                draft.unknown = [*draft.unknown, Unknown(question.column, question.value, question.choices)]

    def _doubt(self, columns: Sequence[Column]) -> None:
        """What does not look like its kind holds its row, until the clerk corrects or accepts it."""
        asked = (
            plausibility_questions.implausible_value_questions(self.drafts, column)
            for column in columns
            if not column.readonly
        )
        codes = (damaged_codes.questions(self.drafts, column, self.stored_codes(column)) for column in columns)
        for draft, question in chain(*codes, *asked, self.twins_asked()):
            if not self.options.accepts(question):
                draft.questions.append(question)
                draft.refuse(question)

    def get_export_fields(self, selected_fields: Any = None) -> list[Column]:
        """Without the columns that are only read."""
        return [column for column in super().get_export_fields(selected_fields) if column.exported]

    def _stranger(self, draft: Draft) -> dict[str, list[str]]:
        """A row that shares only its 管理番号 with an entry. Empty cells and answers such as 含む say nothing."""
        if self.corrects or draft.is_new or not draft.values.get(KEY):
            return {}
        told = [
            column
            for column in self.columns
            if column.attribute != KEY
            and draft.values.get(column.attribute)
            and not isinstance(column.widget, Answer | Choice)
        ]
        changed = draft.changed_labels
        shared = [column for column in told if column.label not in changed]
        named = next((column for column in told if column.required), None)
        # A department or a day is shared by many entries: one of them alone does not make it the same one.
        is_by_chance = len(shared) == 1 < len(told) - 1 and isinstance(shared[0].widget, Day | DepartmentName)
        if named is None or (shared and not (is_by_chance and named.label in changed)):
            return {}
        return {KEY: [STRANGER.format(name=named.export(draft.state)[:60])]}

    def _overwriting(self, draft: Draft) -> dict[str, list[str]]:
        """〓 in a changed cell: it stands for a character of the register that would be lost.

        Whatever the file is in by now: an export in CP932 is often saved again by a spreadsheet.
        """
        attributes = {column.label: column for column in self.columns}
        return {
            attributes[change.column].attribute: [OVERWRITING]
            for change in draft.changes
            if change.after.count(GETA) > change.before.count(GETA)
            and cp932_form(change.before).count(GETA) > change.before.count(GETA)
        }

    def changes_of(self, draft: Draft) -> list[Change]:
        """What the file says otherwise than the register."""
        return [
            Change(column.label, column.widget.render(old), column.widget.render(new))
            for column in self.columns
            if column.attribute in draft.values
            and column.attribute != KEY
            and not column.widget.same(old := draft.state.get(column.attribute), new := draft.values[column.attribute])
        ]

    def export_resource(self, instance: Any, selected_fields: Any = None, **kwargs: Any) -> list[str]:
        """The cells of one row's state, in the order of the columns."""
        return [column.export(instance) for column in self.get_export_fields(selected_fields)]

    def values_of(self, draft: Draft) -> dict[str, str]:
        """heading → what the register would hold of a row, as an export would give it."""
        return {
            column.label: column.show(draft.target(column.attribute))
            for column in self.columns
            if column.exported and (column.attribute in draft.values or column.attribute in draft.state)
        }

    # What each register fills in.

    def arrange(self, records: Sequence[Record], labels: Sequence[str]) -> tuple[Sequence[Record], Sequence[str]]:
        """The records and headings as this register reads them, where a file may say things in another way."""
        return records, labels

    def add_custom_column(self, heading: str, kind: str, cells: Iterable[str], *, actor: Actor, reason: str) -> str:
        """Define a custom field for a file's column, and return its label. Raises ValidationError."""
        raise NotImplementedError

    def open_book(self, dataset: Dataset) -> None:
        """Read what the rows concern; a constant number of statements."""
        raise NotImplementedError

    def find(self, draft: Draft, row: Any) -> dict[str, list[str]]:
        """Set the draft's `standing` and `state` by the key of the row. Answers what is wrong with the key."""
        raise NotImplementedError

    def check_together(self) -> None:
        """Add to the drafts what is wrong with all rows together."""

    def stored_codes(self, column: Column) -> Iterable[str]:
        """Return the register's codes, if the column identifies its entries by them."""
        return ()

    def twins_asked(self) -> plausibility_questions.Asked:
        """The questions about rows that are nearly something that the register has."""
        return iter(())

    def settle(self, draft: Draft) -> None:
        """What an empty cell means where it does not mean nothing; `values` are read, `state` is known."""

    def title_of(self, draft: Draft, row: Any) -> str:
        """How a reader knows the row: its number and name."""
        raise NotImplementedError

    def faults_of(self, draft: Draft) -> dict[str, list[str]]:
        """attribute (empty for the row) → what is wrong with it."""
        raise NotImplementedError

    def kind_of(self, draft: Draft) -> str:
        """What writing the draft would be, in words."""
        raise NotImplementedError

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Write the drafts of a check that found nothing wrong, in the present transaction."""
        raise NotImplementedError
