"""The form that fills in or corrects the answers of an accepted record that its sheet does not print."""

from typing import cast

from django import forms
from django.http import QueryDict

from nerima_core.common import explicit_answers
from nerima_core.common.forms import ProjectModelForm
from nerima_core.common.municipality import localize
from nerima_core.web.forms import TwoColumnLockForm
from registry.activities.custom_fields.forms import add_custom_fields
from registry.records.interview import answer_columns, late_answers, stored_answers
from registry.records.interview.question_definitions import Question, questions
from registry.records.interview.steps import applies
from registry.records.models import RecordVersion
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.forms.data_categories import set_up_category_fields, show_suggestions
from registry.records.sheets.forms.system_names import SystemNameInput
from registry.records.sheets.kinds import kind_of


class LateAnswersForm(TwoColumnLockForm):
    """Asks for the data categories, the system, the custom fields and every choice that the sheet does not print."""

    sensitive_data = forms.ChoiceField(label="要配慮個人情報", required=False)
    number_data = forms.ChoiceField(label="特定個人情報", required=False)
    system_name = forms.CharField(label="システムの名称", required=False, max_length=100, widget=SystemNameInput)
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, data: QueryDict | None = None, *, record: RecordVersion, **kwargs: object) -> None:
        super().__init__(data, **kwargs)
        self.instance = record
        set_up_category_fields(self)
        show_suggestions(self, record)
        if self._is_posted("system_name") and "system_name" in kind_of(record).editable:
            self.fields["system_name"].help_text = questions()["system"].example
        else:
            del self.fields["system_name"]
        asked = [question for question in answer_columns.lasting_questions(kind_of(record)) if self._is_open(question)]
        for question in asked:
            self._add_question(question)
        add_custom_fields(cast(ProjectModelForm, self))  # it reads only `instance` of a model form
        handling = (
            question for question in asked if not question.optional and (question.into or not question.required)
        )
        self.SECTIONS = (("受渡し・消去などの取扱い", tuple(map(late_answers.name_of, handling))),)

    def _is_posted(self, name: str) -> bool:
        """Return False for a field that the submitted page did not have, so that its answer is kept."""
        return not self.is_bound or name in self.data or explicit_answers.was_asked(self, name)

    def _is_open(self, question: Question) -> bool:
        record = self.instance
        arises = question.optional or applies(question, record, [record])
        return (
            arises and not late_answers.is_printed(question, record) and self._is_posted(late_answers.name_of(question))
        )

    def _add_question(self, question: Question) -> None:
        name = late_answers.name_of(question)
        answer = late_answers.known_answer(question, self.instance)
        choices = [
            (code, stored_answers.words(question.key, [code])) for code in dict.fromkeys([*question.choices, *answer])
        ]
        field: forms.Field
        if question.multiple:
            field = explicit_answers.ask(
                forms.MultipleChoiceField(choices=choices, widget=forms.CheckboxSelectMultiple)
            )
        else:
            field = forms.ChoiceField(choices=[("", UNCONFIRMED), *choices])
        field.label = question.heading
        field.help_text = localize(f"{question.ask}。")
        field.required = False
        self.fields[name] = field
        self.initial[name] = answer if question.multiple else next(iter(answer), "")

    def arguments(self) -> dict[str, object]:
        given = super().arguments()
        for name, value in given.items():
            if late_answers.question_named(name) and isinstance(value, str):
                given[name] = [value] if value else []
        return given
