"""The forms of the interview: its first two pages, and a page's part of the editor's form."""

import re
from collections.abc import Sequence
from copy import copy, deepcopy
from dataclasses import replace
from datetime import date
from typing import cast

from django import forms
from django.http import QueryDict

from common.forms import WardForm
from common.municipality import localize
from organization.models import User
from records.interview import stored
from records.interview.script import Question, pages
from records.models import RecordVersion
from records.planning.forms import QuestionsForm, intentions
from records.planning.procedures import Plan
from records.review.checks.items import split_items
from records.review.services.completeness import missing_fields
from records.sheets import activity_values
from records.sheets.data_categories import FIELDS as CATEGORIES
from records.sheets.fields import SheetField
from records.sheets.forms.by_kind import FORMS
from records.sheets.forms.data_categories import show_suggestions
from records.sheets.forms.parts import criterion_figures, with_criterion
from records.sheets.kinds import KINDS, OUT_OF_PURPOSE, OUTSOURCING, RecordKind, is_judged_by_act, kind_of
from records.sheets.kinds.base import partner_named
from records.sheets.legal_grounds import BETWEEN_ORGANS, open_families
from registry.kind_proposals import with_kinds_for
from registry.models import ActivityVersion
from web.interview import CHIPS, Block

NEW_ACTIVITY = "activity"
_EXAMPLES = {
    "outsourcing": "通知書の印刷と封入、データ入力、窓口の受付、公の施設の指定管理",
    "linkage": "クラウドサービスの利用、金融機関へのオンライン照会",
    "out-of-purpose": "給付の対象者を決めるために、税の情報を参照する",
    "provision": "他の自治体や団体に名簿を送付する",
}
_NUMBERED = re.compile(r"[(（]?(\d+)[)）.．]?\s*(.+)")


def options() -> list[tuple[str, str, str, str]]:
    """Code, what one plans to do, an example, and the name of the procedure."""
    return [
        *((code, words, _EXAMPLES[code], KINDS[code].short) for code, words in intentions()),
        (NEW_ACTIVITY, "個人情報を扱う業務を新たに始める", "新しい助成金の申請を受け付ける", "業務登録"),
    ]


def _items_of(text: str) -> list[str]:
    """Without the register's numbering, which would have gaps in a selection. Only 1, 2, 3… throughout is one."""
    items = [one.text for one in split_items(text)]
    numbered = [found for at, one in enumerate(items, 1) if (found := _NUMBERED.fullmatch(one)) and int(found[1]) == at]
    return [found[2] for found in numbered] if len(numbered) == len(items) > 1 else items


class IntentionForm(WardForm):
    """何をしますか."""

    kind = forms.MultipleChoiceField(
        label="予定していること", choices=lambda: [one[:2] for one in options()], widget=forms.CheckboxSelectMultiple
    )


class BusinessForm(QuestionsForm):
    """業務と目的 of a draft that does not exist yet."""

    title = forms.CharField(
        label="件名", max_length=200, required=False, help_text="空欄の場合は、業務の名称から付けます。"
    )

    def __init__(self, data: QueryDict | None, *, kinds: Sequence[RecordKind], actor: User, day: date) -> None:
        super().__init__(data, actor=actor, day=day)
        further = [(code, words) for code, words in intentions() if KINDS[code] not in kinds]
        added = data.getlist("further_kinds") if data else []
        kinds = [KINDS[code] for code, _ in intentions() if KINDS[code] in kinds or code in added]
        self.kinds = list(kinds)
        kept = {"activity", "activity_name", "department", "makes_file", "title"}
        kept |= {"providing_activity"} if OUT_OF_PURPOSE in kinds else set()
        self.fields = {name: field for name, field in self.fields.items() if name in kept}
        self.fields["purpose"] = deepcopy(FORMS[kinds[0].code].base_fields["purpose"])
        self.fields["purpose"].required = True
        if OUTSOURCING in kinds:
            self.fields["title"].help_text = "空欄の場合は、後で入力する委託の件名になります。"
        if further:
            self.fields["further_kinds"] = forms.MultipleChoiceField(
                label="併せて行うこと",
                choices=further,
                required=False,
                widget=forms.CheckboxSelectMultiple({"class": "boxes-v"}),
            )
        self.fields["makes_file"].widget.attrs |= CHIPS
        for field in self.fields.values():
            field.label = str(field.label).split("\u3000")[-1]  # without its number in the questionnaire
        pages()[kinds[0].code][0].questions[-1].word(self["purpose"])

    def clean(self) -> dict[str, object]:
        self.cleaned_data["kind"] = [kind.code for kind in self.kinds]
        return super().clean()

    def plan(self) -> Plan:
        unasked = dict.fromkeys(["uses_cloud", "connects", "uses_numbers", "providing_activity", "persons", "start"])
        self.cleaned_data = unasked | {"partner_name": ""} | self.cleaned_data
        return super().plan()


def _with_codes(data: QueryDict, choices: Sequence[Question]) -> QueryDict:
    """Release 0.4.0's forms sent a choice's label."""
    data = data.copy()
    for key in data.keys() & {one.key for one in choices}:
        data.setlist(key, [stored.released_codes(key).get(value, value) for value in data.getlist(key)])
    return data


def _shown_fields(question: Question, record: RecordVersion, cell: str) -> list[SheetField]:
    """A cell that prints only folded fields, such as 責任者, opens just those."""
    fields = question.sheet_fields(record)
    printed = [field for field in fields if cell and field.cell == cell]
    if printed and not question.choices and all(field.is_folded for field in printed):
        return [replace(field, is_folded=False) for field in printed]
    return fields


class PageForm:
    """The editor's form with only the fields that `questions` ask, and their choices.

    `offered`: the items of the 業務. `cell`: the row of the sheet from which it was opened.
    """

    def __init__(
        self,
        data: QueryDict | None,
        record: RecordVersion,
        questions: Sequence[Question],
        offered: str = "",
        *,
        cell: str = "",
    ) -> None:
        self.record, self.questions = record, questions
        self.choices = [one for one in questions if one.choices]
        self._fields = {question: _shown_fields(question, record, cell) for question in questions}
        self.names = with_criterion(field.name for fields in self._fields.values() for field in fields)
        written = dict.fromkeys(question.target(record) for question in self.choices)
        targets = [name for name in written if name and name not in self.names]
        self.form = form = FORMS[kind_of(record).code](data and _with_codes(data, self.choices), instance=copy(record))
        if {*CATEGORIES} <= {*self.names}:
            for name in CATEGORIES:
                form.fields[name].widget = forms.RadioSelect(CHIPS, form.fields[name].widget.choices)
            show_suggestions(form, record)
        form.fields = {name: form.fields[name] for name in ("lock", *self.names, *targets)}
        self.texts = [form[name] for name in targets]
        for name in {"kinds", "use_forms"} & {*self.names}:
            form.fields[name].widget.attrs |= CHIPS
        if "grounds" in self.names and is_judged_by_act(record):
            self._narrow_grounds()
        if "partner_name" in self.names:
            form.fields["partner_name"].widget.attrs["list"] = "partners"
        self.items = next((name for name in ("items", "provided_items") if name in self.names), "")
        if self.items and not getattr(record, self.items) and (items := _items_of(offered)):
            form.fields["registered_items"] = forms.MultipleChoiceField(
                label="業務登録の項目",
                choices=dict.fromkeys((one, one) for one in items).keys(),
                required=False,
                widget=forms.CheckboxSelectMultiple(CHIPS),
            )
        for question in self.choices:
            self._offer(question)
        form.needed = form.needed - {*targets} | {"volume", *(one.key for one in self.choices)}
        if self.items:
            form.needed -= {"kinds"}  # they are proposed from the items
            form.optional_notes = form.optional_notes | {"kinds": ""}
        self.blocks = [self._block(one) for one in questions]
        if data is None and form.fields.keys() & {"linked_on", "period_from", "volume", "persons"}:
            self._fill_from(activity_values.activity_of(record))
        self._propose_responsible()

    def _propose_responsible(self) -> None:
        """A 課 may have been registered without its head's title, which the sheet requires."""
        form = self.form
        if not form.is_bound and "responsible" in self.names and not self.record.responsible:
            department = self.record.proposal.department
            form.initial["responsible"] = department.head_title or f"{department.name}長"
            form["responsible"].help_text = "責任者が未入力のため、候補を表示しています。職名を確認してください。"

    def _fill_from(self, activity: ActivityVersion | None) -> None:
        known = activity_values.values_from(activity, self.record)
        if activity and activity.persons_lowest is not None and "persons" not in stored.read(self.record.answers):
            known |= {"persons": stored.OTHER, "persons_other": activity.persons}
        for name in known.keys() & self.form.fields.keys():
            self.form.initial[name] = known[name]
            self.form[name].help_text = f"{activity_values.SOURCE}から引き継ぎました。異なる場合は、修正してください。"

    def _narrow_grounds(self) -> None:
        """To those that the law opens for this record; what is ticked stays, so that it can be taken back."""
        families = open_families(self.record)
        kept = {ground for family in families for ground in family.grounds}
        kept |= {*getattr(self.record, "grounds", ())}
        field = cast(forms.ChoiceField, self.form.fields["grounds"])
        groups = cast(list[tuple[str, list[tuple[str, str]]]], field.choices)
        field.choices = [one for _, group in groups for one in group if one[0] in kept]
        if BETWEEN_ORGANS in families and is_judged_by_act(self.record):
            field.help_text = BETWEEN_ORGANS.rule
        field.widget.attrs["class"] = "boxes-v"

    def _offer(self, question: Question) -> None:
        answer = question.answer(self.record)
        labels = {code: one.label for code, one in question.choices.items()} | stored.ADDED
        own, ticked = question.own_words(answer), [one if one in labels else stored.OTHER for one in answer]
        self.form.fields[question.key] = (forms.MultipleChoiceField if question.multiple else forms.ChoiceField)(
            label=question.label,
            choices=list(labels.items()),
            required=False,
            initial=ticked if question.multiple else next(iter(ticked), ""),
            widget=(forms.CheckboxSelectMultiple if question.multiple else forms.RadioSelect)(CHIPS),
        )
        self.form.fields[f"{question.key}_other"] = forms.CharField(
            label=f"{question.label}（その他の内容）", required=False, max_length=100, initial=own
        )
        self.form.optional_notes = self.form.optional_notes | {f"{question.key}_other": "「その他」の場合"}

    def _block(self, question: Question) -> Block:
        form = self.form
        shown = self._fields[question]
        names = with_criterion(field.name for field in shown if not field.is_folded)
        fields = [form[name] for name in names or [question.key]]
        if shown != question.sheet_fields(self.record):  # the question's words are about the other fields
            heading = question.more_label if len(fields) > 1 else ""
            return Block(question, heading, fields, [])
        if self.items in names and "registered_items" in form.fields:
            fields.insert(0, form["registered_items"])
            fields[1].label, fields[1].help_text = "ほかの項目", ""
            form.needed = form.needed - {self.items}
            form.optional_notes = form.optional_notes | {"registered_items": "必要なものだけを選択", self.items: ""}
        more = [form[field.name] for field in shown if field.is_folded]
        other = form[f"{question.key}_other"] if question.choices else None
        return Block(question, question.word(*fields), fields, more, other)

    def is_valid(self, *, is_strict: bool) -> bool:
        """Sets `values` and `answers`. `is_strict`: what the sheet requires may not be left for later."""
        form = self.form
        if not form.is_valid():
            return False
        given = form.cleaned_data
        self.values = {name: given[name] for name in [*self.names, *(one.name for one in self.texts)]}
        if "criterion" in self.values:
            self.values.update(criterion_figures(self.values.pop("criterion")))
        if picked := given.get("registered_items"):
            self.values[self.items] = "、".join(filter(None, [*picked, given[self.items]]))
        if given.get("partner_address") == "" and (partner := partner_named(given["partner_name"])):
            self.values["partner_address"] = partner.address
        self.answers = {one: self._answer(one, is_strict) for one in self.choices}
        draft = copy(self.record)
        for name, value in with_kinds_for(self.record, self.values, "kinds").items():
            setattr(draft, name, value)
        missing = [*missing_fields(draft), *(["volume"] if given.get("volume") == "" else [])]
        for name in [name for name in missing if is_strict and name in self.names]:
            form.add_error(name, form.fields[name].error_messages["required"])
        return not form.errors

    def _answer(self, question: Question, is_strict: bool) -> list[str]:
        given, other = self.form.cleaned_data, f"{question.key}_other"
        ticked = given[question.key] if question.multiple else list(filter(None, [given[question.key]]))
        own = " ".join(given[other].splitlines())
        # A choice without a sentence says that none of the others holds.
        silent = {code for code, one in question.choices.items() if not one.sentence} | {stored.UNCONFIRMED}
        silent.update(question.alone)
        alone = stored.words(question.key, [one for one in ticked if one in silent][:1])
        if stored.OTHER in ticked and not own:
            self.form.add_error(other, "「その他」の内容を入力してください。")
        elif alone and len(ticked) > 1:
            self.form.add_error(question.key, f"「{alone}」は、他の選択肢と同時には選択できません。")
        elif is_strict and not ticked and question.optional:
            return question.answer(self.record) or [stored.UNCONFIRMED]
        elif is_strict and not ticked:
            self.form.add_error(question.key, "選択してください。分からない場合は「未確認」を選択します。")
        return [stored.OWN + own if one == stored.OTHER else one for one in ticked]

    @property
    def sentences(self) -> list[tuple[str, str, str, bool]]:
        """Of each choice that writes one: its question's key, its code, the sentence, and whether it is ticked."""
        writing = [(one, self.form[one.key].value() or []) for one in self.choices if one.target(self.record)]
        return [
            (one.key, code, localize(choice.sentence), code in (ticked if one.multiple else [ticked]))
            for one, ticked in writing
            for code, choice in one.choices.items()
        ]
