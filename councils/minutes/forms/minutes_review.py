"""The form for reviewing minutes before import: line roles, corrected values and answers to questions."""

import re
from copy import deepcopy
from typing import Any

from django import forms

from councils.minutes.importing.datatypes import Severity
from councils.minutes.importing.line_roles import Answers, LineRole, Value
from councils.minutes.importing.preview import Plan
from councils.minutes.importing.review import group_by_question, values_of
from councils.models import Body
from nerima_core.common.forms import ProjectForm
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import textarea_widget

_OF_A_LINE = re.compile(r"(role|text)-([0-9]{1,6})")
_AREAS = {Value.TITLE: 2, Value.DATE: 2, Value.ATTENDEES: 4, Value.ABSENT: 2, Value.OFFICIALS: 2}
_NUMBERS = (Value.TERM, Value.SESSION)


def _line_number(label: str) -> forms.IntegerField:
    return forms.IntegerField(label=label, required=False, widget=forms.TextInput(attrs={"inputmode": "numeric"}))


class ReviewForm(ProjectForm):
    """A form that collects the user's corrections to a file of meeting minutes before it is imported.

    `plan` is the preview of the import, and `original` is that preview without manually entered values. A submitted
    value that differs from `plan` counts as a correction; an omitted field changes nothing. A line's role (`LineRole`)
    says how the import treats it.

    `then` identifies the button: "accept:KEY" or "ROLE:KEY" answers one of the import's questions and identical ones,
    "line:N" and "edit:N" go to a line, "undo" and "reset" take answers back, and an empty value runs the import if the
    form changes nothing.
    """

    add_members = forms.BooleanField(label="名簿にない委員を名簿に追加する", required=False)
    then = forms.CharField(required=False, max_length=60)
    first = _line_number("範囲の最初の行")
    last = _line_number("範囲の最後の行")
    role = forms.ChoiceField(label="範囲の扱い", required=False, choices=[("", "扱いを選択"), *LineRole.choices])

    optional_notes = dict.fromkeys(["first", "role"], "扱いを変更するときは必須")

    def __init__(self, *args: Any, plan: Plan, original: Plan, edited: int = 0, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.plan, self.in_file = plan, values_of(original)
        self.lines = {line.number: line for line in plan.text.lines}
        self.initial.update(values_of(plan))
        for value in Value:
            self.fields[value] = self._value_field(value)
        sent = [(found[1], int(found[2])) for name in self.data if (found := _OF_A_LINE.fullmatch(name))]
        self.edited = next((number for kind, number in sent if kind == "text"), edited)
        if self.edited in self.lines:
            self.fields[f"text-{self.edited}"] = forms.CharField(
                label=f"{self.edited}行目の内容",
                required=False,
                widget=textarea_widget(3),
                initial=self.lines[self.edited].text,
            )
        self.sent = [number for kind, number in sent if kind == "role" and number in self.lines]
        for number in self.sent:
            self.fields[f"role-{number}"] = forms.ChoiceField(label=f"{number}行目の扱い", choices=LineRole)

    def _value_field(self, value: Value) -> forms.Field:
        field: forms.Field
        if value == Value.BODY:
            names = Body.objects.values_list("name", flat=True)
            field = forms.ChoiceField(choices=[("", "選択してください"), *((name, name) for name in names)])
        elif value in _NUMBERS:
            field = forms.IntegerField(min_value=1, max_value=9999, widget=forms.TextInput({"inputmode": "numeric"}))
        else:
            field = forms.CharField(widget=textarea_widget(_AREAS[value]) if value in _AREAS else None)
        field.label, field.required = value.label, False
        return field

    @property
    def values(self) -> list[tuple[forms.BoundField, str, str | None]]:
        """For each header value of imported minutes, such as the date: (bound field, interpretation, value in the
        file).

        The last is None unless the user corrected the value.
        """
        text, absent = self.plan.text, self.plan.findings.absent
        times = "〜".join(f"{at:%H:%M}" for at in (text.starts_at, text.ends_at) if at)
        echoes = {
            Value.DATE: f"{format_date(text.held_on, 'weekday')} {times}" if text.held_on else "",
            Value.ATTENDEES: f"{len(text.members)}名" if text.members else "",
            Value.ABSENT: f"{len(absent)}名" if absent else "",
            Value.CLOSED_GROUND: "非公開の会議" if text.closed_ground else "公開の会議",
        }
        typed = self.plan.answers.values
        return [(self[one], echoes.get(one, ""), self.in_file[one] if one in typed else None) for one in Value]

    @property
    def edited_field(self) -> forms.BoundField | None:
        """The bound text field of the line being corrected, or None."""
        return self[f"text-{self.edited}"] if self.edited in self.lines else None

    def clean(self) -> dict[str, Any]:
        """Validate the inputs that change how a range of lines in an imported minutes file is treated (`role`).

        A chosen role needs a range with a non-blank line, and a range with a last line needs a role.
        """
        given = self.cleaned_data
        if given.get("role") and "first" not in self.errors and not self._range():
            self.add_error("first", "扱いを変更する行の番号を入力してください。範囲には、内容のある行が必要です。")
        elif given.get("last") and not given.get("role"):
            self.add_error("role", "範囲の扱いを選択してください。")
        return given

    def _range(self) -> list[int]:
        first = self.cleaned_data.get("first") or 0
        return [number for number in self.lines if 0 < first <= number <= (self.cleaned_data.get("last") or first)]

    def answers(self) -> Answers:
        """Return the user's corrections to a minutes file being imported: the earlier ones, merged with this form's."""
        answers, given = deepcopy(self.plan.answers), self.cleaned_data
        roles = {number: LineRole(given[f"role-{number}"]) for number in self.sent}
        answers.roles |= {number: role for number, role in roles.items() if role != self.lines[number].role}
        if given["role"]:
            answers.roles |= dict.fromkeys(self._range(), LineRole(given["role"]))
        for value in (value for value in Value if value in self.data):
            typed = str(given[value] or "").replace(
                "\n", "、" if value in (Value.ATTENDEES, Value.ABSENT, Value.OFFICIALS) else " "
            )
            if typed.split() != self.initial[value].split():
                _correct(answers.values, value.value, typed, self.in_file[value])
        if (name := f"text-{self.edited}") in given:
            in_file = self.plan.in_file[self.edited]
            _correct(answers.texts, self.edited, " ".join(given[name].splitlines()) or in_file, in_file)
        self._answer(answers, *given["then"].partition(":")[::2])
        return answers

    def _answer(self, answers: Answers, how: str, key: str) -> None:
        """Record in `answers` the user's answer to the minutes import's question `key` and to identical questions.

        `how` is "accept" to take the import's guess, or the `LineRole` to give to the lines in question. A question
        about a missing value cannot be accepted.
        """
        for group in group_by_question(self.plan.questions()):
            if group.first.key == key and how == "accept":
                answers.accepted |= {doubt.key for doubt in group.doubts if doubt.weight != Severity.MISSING}
            elif group.first.key == key and how in group.first.others:
                answers.roles |= {doubt.line: LineRole(how) for doubt in group.doubts}


def _correct(corrections: dict[Any, str], key: Any, typed: str, in_file: str) -> None:
    """Store `typed` in `corrections` under `key`, or remove the entry if it matches the file's text."""
    if typed.split() == in_file.split():
        corrections.pop(key, None)
    else:
        corrections[key] = typed
