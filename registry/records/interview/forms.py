"""The form of a page of the interview: some questions over a part of the sheet's form."""

import re
from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import TypedDict, cast

from django import forms
from django.http import QueryDict

from nerima_core.common.municipality import localize
from nerima_core.web.interview import CHIPS, Block
from registry.activities.kind_proposals import proposal_note
from registry.activities.models import ActivityVersion
from registry.records.interview import script, stored
from registry.records.interview.causes import cause_of_question
from registry.records.interview.linked_contracts import linkages_beside
from registry.records.interview.script import Question
from registry.records.interview.shared_answers import received_items_note, shared_line, shared_sheets
from registry.records.interview.steps import followers
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.partners import questions as partner_questions
from registry.records.partners.names import partner_named
from registry.records.partners.periods import Sheet
from registry.records.review.checks.items import split_items
from registry.records.review.services.completeness import missing_fields
from registry.records.sheets import activity_values, data_categories
from registry.records.sheets.carrying import carried_values, earlier_of_another_kind
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.fields import SheetField
from registry.records.sheets.forms import activity_choice
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.forms.data_categories import show_suggestions
from registry.records.sheets.forms.parts import criterion_figures, with_criterion
from registry.records.sheets.kinds import is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import BETWEEN_ORGANS, open_families

_NOTHING_KEPT = "nothing_kept"
_NO_SYSTEM = "no_system"
_NUMBERED = re.compile(r"[(（]?(\d+)[)）.．]?\s*(.+)")


def _items_of(text: str) -> list[str]:
    """Without the register's numbering, which would have gaps in a selection. Only 1, 2, 3… throughout is one."""
    items = [one.text for one in split_items(text)]
    numbered = [found for at, one in enumerate(items, 1) if (found := _NUMBERED.fullmatch(one)) and int(found[1]) == at]
    return [found[2] for found in numbered] if len(numbered) == len(items) > 1 else items


def _shown_fields(question: Question, record: RecordVersion, cell: str, only: str) -> list[SheetField]:
    """A cell that prints only folded fields, such as 責任者, opens just those."""
    fields = question.sheet_fields(record)
    if only:
        return [replace(field, is_folded=False) for field in fields if field.name == only]
    printed = [field for field in fields if cell and field.cell == cell]
    stands_alone = question.separable or all(field.is_folded for field in printed)
    if printed and stands_alone and not question.choices:
        return [replace(field, is_folded=False) for field in printed]
    return fields


def _form_names(fields: Iterable[SheetField]) -> list[str]:
    """The 業務 is chosen, and its number follows."""
    return with_criterion("activity" if field.name == "activity_number" else field.name for field in fields)


def _kept_alone(data: QueryDict | None, questions: Sequence[Question]) -> list[Question]:
    ticked = data.getlist("alone") if data else []
    return [question for question in questions if question.key in ticked]


class PageArguments(TypedDict):
    questions: Sequence[Question]
    values: Mapping[str, object]
    answers: Mapping[Question, list[str]]
    lock: int
    alone: Sequence[Question]
    fills_earlier: bool
    partner_change: str


class PageForm:
    """The sheet's form with only the fields that `questions` ask, and their choices.

    `offered`: the items of the 業務. `cell`: the row of the sheet from which it was opened. `only`: its one field.
    `records`: the sheets of the proposal. Later ones share its answers, and earlier ones too if it `fills_earlier`.
    """

    def __init__(
        self,
        data: QueryDict | None,
        record: RecordVersion,
        questions: Sequence[Question],
        offered: str = "",
        *,
        cell: str = "",
        only: str = "",
        records: Sequence[RecordVersion] = (),
        fills_earlier: bool = False,
    ) -> None:
        self.record, self.questions = record, questions
        self.choices = [one for one in questions if one.choices]
        self._fields = {question: _shown_fields(question, record, cell, only) for question in questions}
        self.names = _form_names(field for fields in self._fields.values() for field in fields)
        written = dict.fromkeys(question.target(record) for question in self.choices)
        targets = [name for name in written if name and name not in self.names]
        self.form = form = FORMS[kind_of(record).code](data, instance=copy(record))
        if {*CATEGORIES} <= {*self.names}:
            for name in CATEGORIES:
                form.fields[name].widget = forms.RadioSelect(CHIPS, form.fields[name].widget.choices)
            show_suggestions(form, record)
        self._offer_activities()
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
        self._drop_contrary_choices(records)
        form.needed = form.needed - {*targets} | {"activity", "volume", *(one.key for one in self.choices)}
        self.fills_earlier = fills_earlier
        self.alone = _kept_alone(data, questions)
        following = followers(record, questions, records, fills_earlier=fills_earlier)
        self._ask_company(following)
        self.blocks = [
            replace(
                self._block(question),
                cause=cause_of_question(question, record) or received_items_note(record, question, records, following),
                shared=shared_line(record, question, records, following),
                is_alone=question in self.alone,
            )
            for question in questions
        ]
        self.shared_sheets = shared_sheets(record, questions, records, following)
        if data is None and form.fields.keys() & {"linked_on", "period_from", "volume", "persons"}:
            self._fill_from(activity_values.activity_of(record))
        self._fill_from_earlier_sheet(records)
        self._propose_responsible()
        self._mention_registered_items(offered)
        if "kinds" in self.names:
            form["kinds"].help_text += proposal_note(getattr(record, "items", ""), form.initial["kinds"])

    def _offer_activities(self) -> None:
        if "activity" in self.names:
            activity_choice.offer_activities(self.form)

    def _mention_registered_items(self, registered: str) -> None:
        """Only the clerk knows whether an item is new or is registered under another name."""
        if self.items and registered:
            field = self.form[self.items]
            field.help_text = f"{field.help_text}業務登録にない項目を扱うときは、業務登録の変更も必要です。"

    def _ask_company(self, following: Mapping[RecordVersion, Sequence[Question]]) -> None:
        """Ask where the answer decides something: in a change, or with values that belong to the company."""
        if "partner_name" not in self.names:
            return
        partner = script.questions()["partner"]
        sheets = [self.record]
        if partner not in self.alone:
            sheets += [other for other, shared in following.items() if partner in shared]
        for sheet in sheets:
            if partner_questions.ask_in_sheet(self.form, cast(Sheet, sheet)):
                return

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
            self._name_source(name, activity_values.SOURCE)

    def _fill_from_earlier_sheet(self, records: Sequence[RecordVersion]) -> None:
        """Offer a sheet that was added by hand what one of another kind says, on a page that is still open."""
        record = self.record
        if self.form.is_bound or record.is_change or set(self.names).isdisjoint(missing_fields(record)):
            return
        source = earlier_of_another_kind(record, records)
        if source is None:
            return
        for name, value in carried_values(record, source).items():
            if name in self.names:
                self.form.initial[name] = value
                self._name_source(name, kind_of(source).label)

    def _name_source(self, name: str, source: str) -> None:
        """A filled field needs no example, but a legal term still needs its explanation."""
        explanation = self.form.fields[name].help_text if name in data_categories.FIELDS else ""
        self.form[name].help_text = f"{explanation}{source}から引き継ぎました。異なる場合は、修正してください。"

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

    def _drop_contrary_choices(self, records: Sequence[RecordVersion]) -> None:
        """A linkage is a system, and a cloud cannot keep nothing."""
        if self.form.fields.keys().isdisjoint(["logs", "outage", "erasure"]):
            return
        linkages = linkages_beside(self.record, records)
        if linkages or isinstance(self.record, LinkageVersion):
            self._drop_choice("logs", _NO_SYSTEM)
            self._drop_choice("outage", _NO_SYSTEM)
        if any(script.questions()["cloud"].answer(linkage) == ["yes"] for linkage in linkages):
            self._drop_choice("erasure", _NOTHING_KEPT)

    def _drop_choice(self, key: str, dropped: str) -> None:
        if key in self.form.fields and self.form[key].initial != dropped:
            field = cast(forms.ChoiceField, self.form.fields[key])
            field.choices = [(code, label) for code, label in field.widget.choices if code != dropped]

    def _block(self, question: Question) -> Block:
        form = self.form
        shown = self._fields[question]
        names = _form_names(field for field in shown if not field.is_folded)
        fields = [form[name] for name in names or [question.key]]
        if shown != question.sheet_fields(self.record):  # the question's words are about the other fields
            heading = question.more_label if len(fields) > 1 else ""
            return Block(question, heading, fields, [])
        if "partner_name" in names and partner_questions.FIELD in form.fields:
            fields.insert(0, form[partner_questions.FIELD])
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
        if "activity" in self.values:
            self.values |= activity_choice.activity_values(self.record, given["activity"], given["activity_name"])
            # A refused save compares these with the stored row.
            given.update(activity=self.values["activity"], activity_name=self.values["activity_name"])
        if picked := given.get("registered_items"):
            self.values[self.items] = "、".join(filter(None, [*picked, given[self.items]]))
        if given.get("partner_address") == "" and (partner := partner_named(given["partner_name"])):
            self.values["partner_address"] = partner.address
        self.answers = {one: self._answer(one, is_strict) for one in self.choices}
        draft = copy(self.record)
        for name, value in self.values.items():
            setattr(draft, name, value)
        missing = [*missing_fields(draft), *(["volume"] if given.get("volume") == "" else [])]
        for name in [name for name in missing if is_strict and name in self.names]:
            form.add_error(name, form.fields[name].error_messages["required"])
        return not form.errors

    def arguments(self) -> PageArguments:
        """Return what `answer_questions` takes from a valid form."""
        return PageArguments(
            questions=self.questions,
            values=self.values,
            answers=self.answers,
            lock=self.form.cleaned_data["lock"],
            alone=self.alone,
            fills_earlier=self.fills_earlier,
            partner_change=partner_questions.partner_answer(self.form),
        )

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
    def shared_blocks(self) -> list[Block]:
        return [block for block in self.blocks if block.shared]

    @property
    def sentences(self) -> list[tuple[str, str, str, bool]]:
        """Of each choice that writes one: its question's key, its code, the sentence, and whether it is ticked."""
        writing = [(one, self.form[one.key].value() or []) for one in self.choices if one.target(self.record)]
        return [
            (one.key, code, localize(choice.sentence), code in (ticked if one.multiple else [ticked]))
            for one, ticked in writing
            for code, choice in one.choices.items()
        ]
