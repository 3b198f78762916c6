"""The page of the first sheet, which creates the draft."""

from collections.abc import Sequence
from copy import deepcopy
from dataclasses import replace
from typing import cast

from django import forms
from django.http import QueryDict
from django.utils import timezone

from nerima_core.organization.models import Department, User
from nerima_core.web.interview import Block
from registry.activities.models import ActivityVersion
from registry.records.interview import question_definitions, stored_answers
from registry.records.interview.forms import PROVIDER, PageArguments
from registry.records.interview.pages import SheetPage
from registry.records.interview.question_definitions import Question
from registry.records.models import Proposal, RecordVersion
from registry.records.planning.forms import SAME_ACTIVITY, OwnActivityField, QuestionsForm, intention_choices
from registry.records.planning.procedures import Plan
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, LINKAGE, RecordKind
from registry.records.sheets.kinds.base import is_empty

_BUSINESS = Question(
    "start",
    "どの業務で行いますか",
    example="業務登録番号、所管課名、責任者は、選択した業務から記載します。",
    more_label="責任者、併せて行う手続など",
    labels={"activity": "業務"},
)


class StartPage(SheetPage):
    """The first page of a new proposal's questionnaire, which fills in a record of `kinds[0]` before a draft exists.

    `preset` is the pk of the activity version to preselect, if the URL names one.
    """

    def __init__(
        self,
        data: QueryDict | None,
        kinds: Sequence[RecordKind],
        actor: User,
        *,
        preset: str = "",
        source: RecordVersion | None = None,
    ) -> None:
        self.kinds = kinds
        self.is_with_linkage = data is not None and LINKAGE.code in data.getlist("further_kinds")
        planned = QuestionsForm(actor=actor, day=timezone.localdate())
        self.departments = planned.departments
        offered: list[ActivityVersion] = list(planned.fields["activity"].queryset)  # type: ignore[attr-defined]
        chosen = data.get("activity", "") if data else preset
        activity = next((version for version in offered if str(version.pk) == chosen), None)
        if source and not data:
            activity = next((version for version in offered if version.activity_id == source.activity_id), None)
        department = activity.department if activity else next(iter(self.departments), Department())
        record = kinds[0].model(proposal=Proposal(department=department))
        if activity:
            record.activity = activity.activity
            record.activity_name = activity.name
        super().__init__(data, record, (), source)
        self.form.fields["lock"].required = False
        self._ask_business(planned)
        self.form.initial["activity"] = activity.pk if activity else chosen
        if source and not data:
            if activity is None:
                self.form.initial.update(activity=OwnActivityField.NEW, activity_name=source.activity_name)
            copied = "activity" if activity else "activity_name"
            self.blocks[0] = replace(self.blocks[0], origins={copied: self.copy_note})

    def _questions(self, record: RecordVersion) -> list[Question]:
        return [question for question in super()._questions(record) if question.key != "business"]

    def _ask_business(self, planned: QuestionsForm) -> None:
        form = self.form
        names = [name for name in ("activity", "activity_name", "department") if name in planned.fields]
        form.fields |= {name: planned.fields[name] for name in names}
        form.fields["responsible"] = deepcopy(FORMS[self.kinds[0].code].base_fields["responsible"])
        form.fields["title"] = forms.CharField(
            label="案件の件名", max_length=200, required=False, help_text="空欄の場合は、回答から付けます。"
        )
        form.fields["further_kinds"] = forms.MultipleChoiceField(
            label="併せて行うこと",
            choices=[(code, words) for code, words in intention_choices() if KINDS[code] is not self.kinds[0]],
            initial=[kind.code for kind in self.kinds[1:]],
            required=False,
            widget=forms.CheckboxSelectMultiple({"class": "boxes-v"}),
        )
        form.needed = form.needed - {"responsible"} | {"department"}
        form.section_fields = ["department", "providing_department"]  # type: ignore[attr-defined]
        form["responsible"].help_text = "職名のみ入力します。空欄の場合は、所管課の課長です。"
        lacks_head = len(self.departments) == 1 and not self.departments[0].head_title
        if lacks_head:
            form.initial["responsible"] = f"{self.departments[0].name}長"
            form["responsible"].help_text = "責任者が未入力のため、候補を表示しています。職名を確認してください。"
        _BUSINESS.apply_labels(*(form[name] for name in names))
        more = [form[name] for name in ("title", "responsible", "further_kinds")]
        self.blocks = [Block(_BUSINESS, "", [form[name] for name in names], more), *self.blocks]
        self.groups[0] = replace(self.groups[0], questions=[_BUSINESS, *self.groups[0].questions])

    def _adds_linkage(self) -> bool:
        return self.is_with_linkage or super()._adds_linkage()

    def _check_start(self, is_strict: bool) -> None:
        given = self.form.cleaned_data
        if "activity" in given and given["activity"] is None:
            for name in ("activity_name", "department"):
                if name in given and not given[name]:
                    self.form.add_error(name, self.form.fields[name].error_messages["required"])
        if given.get("activity") and given["activity"] == given.get(PROVIDER):
            self.form.add_error(PROVIDER, SAME_ACTIVITY)
        if is_strict and given.get("responsible") == "" and not self._department().head_title:
            self.form.add_error("responsible", self.form.fields["responsible"].error_messages["required"])

    def _department(self) -> Department:
        given = self.form.cleaned_data
        if activity := given.get("activity"):
            return cast(Department, activity.department)
        return cast(Department, given.get("department") or self.record.proposal.department)

    def _entered_values(self) -> dict[str, object]:
        self.record.proposal.department = self._department()
        return super()._entered_values() | {"responsible": self.form.cleaned_data.get("responsible", "")}

    def plan(self) -> Plan:
        given = self.form.cleaned_data
        further = [KINDS[code] for code, _ in intention_choices() if code in given.get("further_kinds", [])]
        activity = given.get("activity")
        name = activity.name if activity else given.get("activity_name", "")
        return Plan(self._department(), [self.kinds[0], *further], activity, name)

    def arguments(self) -> PageArguments:
        """Return the arguments for saving the first sheet.

        Blank values are omitted, so that the new sheet keeps the defaults from its activity and department.
        """
        arguments = super().arguments()
        arguments["values"] = {name: value for name, value in self.values.items() if not is_empty(value)}
        if "subject" in self.names and not self.plan().activity_name:  # otherwise it would get the proposal's title
            arguments["values"] = {"subject": ""} | dict(arguments["values"])
        makes_file = question_definitions.questions()["makes_file"]
        arguments["answers"] = {**self.answers, makes_file: self.answers.get(makes_file) or [stored_answers.LEFT_OPEN]}
        arguments["questions"] = [question_definitions.questions()["business"], *arguments["questions"]]
        return arguments
