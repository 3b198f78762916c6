"""The forms of an import's review page. Most supply additions to the import's options for `services.review`."""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import QueryDict

from nerima_core.common.forms import ProjectForm
from nerima_core.common.limits import MAX_TEXT
from nerima_core.exchange.columns import Column
from nerima_core.exchange.importing.operations import Operation, OperationKind, Range
from nerima_core.exchange.importing.unresolved_cells import ACCEPT
from nerima_core.exchange.rows import correction_label

UNDO, TARGET, CHOICE, ALL, EACH, COLUMNS = "undo", "target", "choice", "all", "each", "columns"
ANSWERED = "この確認事項は、既に回答済みか、内容が変わっています。現在の確認事項に回答してください。"


class OperationForm(ProjectForm):
    """The form that applies an operation (表の操作) to a cell range of an imported sheet, or undoes it there.

    The `kind` "undo" undoes all operations in the range.
    """

    range = forms.CharField(
        label="範囲",
        max_length=30,
        required=False,
        widget=forms.TextInput(attrs={"placeholder": "A6:G6", "aria-describedby": "range-help", "data-range": ""}),
    )
    kind = forms.ChoiceField(label="操作", choices=[*OperationKind.choices, (UNDO, "操作を解除")])
    all_sheets = forms.BooleanField(label="すべてのシート", required=False)
    undoes = forms.BooleanField(label="解除", required=False)

    def __init__(self, *args: Any, sheets: Sequence[str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["sheet"] = forms.ChoiceField(
            label="シート", required=False, choices=[(name, name) for name in sheets]
        )

    def clean_range(self) -> Range:
        """Parse the range of cells in the imported spreadsheet.

        The whole sheet is rejected as the range to treat as headings, to fill down, or to join to the previous row,
        unless that operation is being undone.
        """
        try:
            cells = Range.parse(self.cleaned_data["range"])
        except ValueError as error:
            raise ValidationError(str(error)) from error
        if (
            cells == Range()
            and self.data.get("kind") in (OperationKind.HEADING, OperationKind.CARRY, OperationKind.CONTINUE)
            and not self.data.get("undoes")
        ):
            raise ValidationError("表のセルを選択するか、範囲を入力してください（例：6、A6:G6、B）。")
        return cells

    def arguments(self) -> dict[str, Any]:
        """Return the operation on the imported spreadsheet and a note, as arguments for `services.review`.

        Transposing a range that lies within one row transposes the whole sheet.
        """
        data = self.cleaned_data
        cells = (
            Range()
            if data["kind"] == OperationKind.SWAP and data["range"].top == data["range"].bottom
            else data["range"]
        )
        kind, sheet = "" if data["kind"] == UNDO else data["kind"], "" if data["all_sheets"] else data["sheet"]
        operation = Operation(kind, cells, sheet, undoes=data["undoes"] or not kind)
        return {"operations": [operation.as_json()], "note": str(operation)}


class TargetsForm(ProjectForm):
    """The form that maps each file column on the review page to a register column (取込先).

    A column whose field is left empty stays undecided.
    """

    ASIDE = "-"

    def __init__(
        self, *args: Any, headings: Sequence[str], targets: dict[str, Any], labels: Sequence[str], **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.headings = {f"target_{at}": heading for at, heading in enumerate(headings) if heading in targets}
        for name, heading in self.headings.items():
            target, is_open = targets[heading]
            choices = [("", "未選択")] * is_open + [(self.ASIDE, "除外"), *((label, label) for label in labels)]
            css = "is-open" if is_open else "" if target in labels else "is-off"
            self.fields[name] = forms.ChoiceField(
                label=f"列「{heading}」の取込先",
                choices=choices,
                required=False,
                initial="" if is_open else target if target in labels else self.ASIDE,
                widget=forms.Select(attrs={"class": css, "aria-label": f"列「{heading}」の取込先"}),
            )

    def arguments(self) -> dict[str, Any]:
        """Return the column mappings that the user changed, and a note, as arguments for `services.review`."""
        chosen = {self.headings[name]: self.cleaned_data[name] for name in self.changed_data if self.cleaned_data[name]}
        columns = {heading: "" if target == self.ASIDE else target for heading, target in chosen.items()}
        return {"columns": columns, "note": "取込先の変更"}


class AnswerForm(ProjectForm):
    """The form that answers (回答) one import question, and with it all similar ones.

    `questions` come from exchange.importing.unresolved_cells.
    """

    question = forms.CharField(label="確認事項", max_length=64)
    answer = forms.CharField(label="回答", max_length=20)
    choice = forms.CharField(label="選択", max_length=2_000, required=False)

    def __init__(
        self, *args: Any, questions: Sequence[dict[str, Any]], columns: Mapping[str, Column], **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.questions, self.columns = {one["key"]: one for one in questions}, columns
        self.added: dict[str, Any] = {}

    def clean(self) -> None:
        """Check that the answer suits the question, and store the resulting option changes in `added`.

        The answer `COLUMNS` is always accepted. It excludes all the columns asked about, except the sensitive ones.
        """
        asked = self.questions.get(self.cleaned_data.get("question"), {})
        answer, choice = self.cleaned_data.get("answer"), self.cleaned_data.get("choice", "")
        if answer == ACCEPT and answer in asked.get("answers", ()):
            self.added = {"accepted": [asked["key"]], "lasting": asked.get("lasting", [])}
        elif answer in asked.get("answers", ()):
            self.added = {"operations": asked["answers"][answer][1]}
        elif answer == COLUMNS:
            harmless = [one for one in self.questions.values() if "heading" in one and not one.get("is_sensitive")]
            self.added = {"columns": {one["heading"]: "" for one in harmless}}
        elif asked.get("is_empty") and answer in (ALL, EACH):
            if answer == ALL and not choice:
                raise ValidationError(f"{asked['column']}に設定する値を入力してください。")
            text = choice if answer == ALL else ""
            self.columns[asked["column"]].check_constant(text)
            self.added = {"constants": {asked["column"]: text}}
        elif "heading" in asked and (answer == OperationKind.LEAVE or (answer == TARGET and choice in self.columns)):
            self.added = {"columns": {asked["heading"]: choice if answer == TARGET else ""}}
        elif answer == CHOICE and choice in asked.get("choices", ()):
            self.added = {"values": {asked["column"]: {asked["value"]: choice}}}
        else:
            raise ValidationError(
                "選択肢の中から選択してください。" if asked and answer in (TARGET, CHOICE) else ANSWERED
            )

    def arguments(self) -> dict[str, Any]:
        """Return the option changes that the answer implies, and a note, as arguments for `services.review`."""
        return self.added | {"note": "確認事項への回答"}


class KeepColumnForm(ProjectForm):
    """The form that answers a question about an unknown column by adding it as a custom field (独自項目)."""

    question = forms.ChoiceField(label="確認事項", error_messages={"invalid_choice": ANSWERED})

    def __init__(self, data: QueryDict, *, headings: Mapping[str, str], kinds: Mapping[str, str]) -> None:
        super().__init__(data)
        self.headings = headings
        self.fields["question"].choices = list(headings.items())  # type: ignore[attr-defined]
        heading = headings.get(data.get("question", ""), "")
        missing = f"列「{heading}」の入力方法を選択してから、「独自項目として追加」を押してください。"
        self.fields["custom_kind"] = forms.ChoiceField(
            label="入力方法", choices=list(kinds.items()), error_messages={"required": missing}
        )

    @property
    def heading(self) -> str:
        return self.headings[self.cleaned_data["question"]]


class SectionForm(ProjectForm):
    """The form that answers a question about an unknown section (課) by adding that section.

    `sections` maps a question's key to the arguments of the service.
    """

    question = forms.ChoiceField(label="確認事項", error_messages={"invalid_choice": ANSWERED})

    def __init__(self, data: QueryDict, *, sections: Mapping[str, dict[str, str]]) -> None:
        super().__init__(data)
        self.sections = sections
        self.fields["question"].choices = [(key, key) for key in sections]  # type: ignore[attr-defined]

    def arguments(self) -> dict[str, str]:
        return self.sections[self.cleaned_data["question"]]


class FillForm(ProjectForm):
    """The form for entering values into an import's empty cells, row by row.

    `cells` maps each field's name to its row's location and its `column`.
    """

    def __init__(self, *args: Any, cells: Mapping[str, dict[str, Any]], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.cells = cells
        for name, cell in cells.items():
            self.fields[name] = forms.CharField(label=correction_label(cell), max_length=MAX_TEXT, required=False)

    def arguments(self) -> dict[str, Any]:
        """Return a correction for each field that was filled in, and a note, as arguments for `services.review`."""
        corrections = [self.cells[name] | {"text": text} for name, text in self.cleaned_data.items() if text]
        return {"corrections": corrections, "note": f"空欄の{len(corrections)}か所に入力"}


class CorrectionForm(ProjectForm):
    """The form that corrects one cell (値の修正) of the imported row at `place`.

    The form does not check whether the register can read the new value; the next check of the import does.
    """

    text = forms.CharField(label="修正後の値", max_length=MAX_TEXT, required=False)
    alike = forms.BooleanField(label="同じ値のすべての行", required=False)

    def __init__(
        self, *args: Any, place: dict[str, Any], label: str, options: Sequence[str], is_long: bool, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.place, self.label = place, label
        choices = [("", "候補から選択"), *((one, one) for one in options)]
        widget = forms.Select(attrs={"aria-label": f"{label}の候補"})
        if options:
            self.fields["choice"] = forms.ChoiceField(label="候補", required=False, choices=choices, widget=widget)
        attrs = {"aria-label": f"{label}の修正後の値", "autofocus": True}
        self.fields["text"].widget = forms.Textarea(attrs | {"rows": 2}) if is_long else forms.TextInput(attrs)

    def arguments(self) -> dict[str, Any]:
        """Return the correction and a note, as arguments for `services.review`.

        The file's original value is left out, so that the audit trail does not store it.
        """
        data = self.cleaned_data
        text = data.get("choice") or data["text"]
        correction = self.place | {"column": self.label, "text": text, "alike": data["alike"]}
        return {"corrections": [correction], "note": f"{correction_label(correction)}を修正"}
