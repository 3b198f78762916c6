"""The form for a cell or an interview page, built from a set of questions and part of the sheet's model form."""

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import TypedDict, cast

from django import forms
from django.http import QueryDict
from django.utils import timezone

from nerima_core.web.forms import textarea_widget
from nerima_core.web.interview import CHIPS, Block
from registry.activities.custom_fields import values as custom_values
from registry.activities.custom_fields.forms import add_custom_fields
from registry.activities.kind_suggestions import suggestion_note
from registry.activities.models import ActivityVersion
from registry.records.interview import question_definitions, stored_answers
from registry.records.interview.linked_contracts import linkages_beside
from registry.records.interview.question_definitions import CUSTOM, Question
from registry.records.interview.question_reasons import cause_of_question
from registry.records.interview.shared_answers import received_items_note, shared_line, shared_sheets
from registry.records.interview.steps import sheets_sharing_answers
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.models.grounds import NumberData, SensitiveData
from registry.records.partners import questions as partner_questions
from registry.records.partners.names import partner_named
from registry.records.partners.periods import Sheet
from registry.records.planning.forms import ActivityField
from registry.records.planning.services.planning import provider_values
from registry.records.review.services.completeness import missing_fields
from registry.records.sheets import activity_values, data_categories
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.fields import SheetField
from registry.records.sheets.forms import activity_choice
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.forms.data_categories import show_suggestions
from registry.records.sheets.forms.parts import criterion_figures, with_criterion
from registry.records.sheets.inherited_values import carried_values, earlier_of_another_kind
from registry.records.sheets.kinds import is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import BETWEEN_ORGANS, allowed_families, in_statute_order

NOTHING_KEPT = "nothing_kept"
NO_SYSTEM = "no_system"
PROVIDER = "providing_activity"
_CATEGORY_CHOICES = {"sensitive_data": SensitiveData.choices, "number_data": NumberData.choices}


def _shown_fields(question: Question, record: RecordVersion, cell: str, only: str) -> list[SheetField]:
    """Return the question's fields to show when the user edits one `cell` of a printed record, or the field `only`.

    A cell shows just the fields printed in it if the question is `separable` or those fields are all normally
    collapsed, such as 責任者. A question with choices, or the one on which activity provides the data, is never split
    by cell.
    """
    fields = question.sheet_fields(record)
    if only:
        return [replace(field, is_folded=False) for field in fields if field.name == only]
    printed = [field for field in fields if cell and field.cell == cell]
    stands_alone = question.separable or all(field.is_folded for field in printed)
    if printed and stands_alone and not question.choices and question.key != "provider":
        return [replace(field, is_folded=False) for field in printed]
    return fields


def _form_names(fields: Iterable[SheetField]) -> list[str]:
    """Return the form field names for the given fields of a record (記録票).

    `activity_number` becomes `activity`, from which it is derived.
    """
    return with_criterion("activity" if field.name == "activity_number" else field.name for field in fields)


def _unshared_questions(data: QueryDict | None, questions: Sequence[Question]) -> list[Question]:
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
    """The form for one questionnaire page about a record (記録票): its model form, cut down to `questions`.

    It adds the questions' answer choices. `cell` is the cell of the printed record from which the form was opened, and
    `only` limits the form to one field. `records` are all the records in the proposal. Later ones share the answers,
    and earlier ones too if `fills_earlier` is set.
    """

    def __init__(
        self,
        data: QueryDict | None,
        record: RecordVersion,
        questions: Sequence[Question],
        *,
        cell: str = "",
        only: str = "",
        records: Sequence[RecordVersion] = (),
        fills_earlier: bool = False,
    ) -> None:
        self.record, self.questions = record, questions
        self._sheets = [record, *records]
        self.choices = [one for one in questions if one.choices]
        self._fields = {question: _shown_fields(question, record, cell, only) for question in questions}
        self.names = _form_names(field for fields in self._fields.values() for field in fields)
        written = dict.fromkeys(question.target(record) for question in self.choices)
        targets = self._editable_sentence_fields([name for name in written if name and name not in self.names])
        self.form = form = FORMS[kind_of(record).code](data, instance=copy(record))
        if {*CATEGORIES} <= {*self.names}:
            for name in CATEGORIES:
                form.fields[name].widget = forms.RadioSelect(CHIPS, form.fields[name].widget.choices)
            show_suggestions(form, record)
        self._offer_activities()
        form.fields = {name: form.fields[name] for name in ("lock", *self.names, *targets)}
        if any(question.key == CUSTOM for question in questions):
            add_custom_fields(form)
        self.texts = [form[name] for name in targets]
        for name in {"kinds", "use_forms"} & {*self.names}:
            form.fields[name].widget.attrs |= CHIPS
        if "grounds" in self.names and is_judged_by_act(record):
            self._narrow_grounds()
        if "partner_name" in self.names:
            form.fields["partner_name"].widget.attrs["list"] = "partners"
        self.items = next((name for name in ("items", "provided_items") if name in self.names), "")
        for question in self.choices:
            self._offer(question)
        self._drop_contrary_choices(records)
        required = [question.key for question in self.choices if self._is_required(question)]
        form.needed = form.needed - {*targets} | {"activity", "volume", *required}
        self.fills_earlier = fills_earlier
        self.alone = _unshared_questions(data, questions)
        following = sheets_sharing_answers(record, questions, records, fills_earlier=fills_earlier)
        self._ask_company(following)
        self.provider: ActivityVersion | None = None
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
        if "kinds" in self.names:
            form["kinds"].help_text += suggestion_note(getattr(record, "items", ""), form.initial["kinds"])

    def _is_required(self, question: Question) -> bool:
        return question.required and not question.may_stay_blank(self._sheets)

    def _offer_activities(self) -> None:
        if "activity" in self.names:
            activity_choice.add_activity_select(self.form)

    def _editable_sentence_fields(self, names: Sequence[str]) -> list[str]:
        """Return which of the text fields `names`, whose sentences are generated from answers, the user may edit.

        By default, all.
        """
        return list(names)

    def ask_categories(self) -> None:
        """Show the sensitive information and My Number questions as radio buttons with nothing selected.

        Unconfirmed (未確認) is stored as "", which a radio button would otherwise show as selected.
        """
        for name, choices in _CATEGORY_CHOICES.items():
            field = forms.TypedChoiceField(
                label=self.form[name].label,
                help_text=self.form[name].help_text,
                choices=[*choices, (stored_answers.UNCONFIRMED, data_categories.UNCONFIRMED)],
                coerce=lambda code: "" if code == stored_answers.UNCONFIRMED else code,
                required=False,
                widget=forms.RadioSelect(CHIPS),
            )
            self.form.fields[name] = field
            self.form[name].field = field
            self.form.initial[name] = None

    def _ask_company(self, following: Mapping[RecordVersion, Sequence[Question]]) -> None:
        """Add a question asking whether an edited partner name (a contractor, say) means a different company.

        It is asked only when changing an accepted record, or if the record has values specific to that company.
        """
        if "partner_name" not in self.names:
            return
        partner = question_definitions.questions()["partner"]
        sheets = [self.record]
        if partner not in self.alone:
            sheets += [other for other, shared in following.items() if partner in shared]
        for sheet in sheets:
            if partner_questions.add_partner_question(self.form, cast(Sheet, sheet)):
                return

    def _propose_responsible(self) -> None:
        """Prefill an empty `responsible` field with the department head's title, or a title guessed from the
        department's name.

        The sheet requires the title, but a department may have been registered without one.
        """
        form = self.form
        if not form.is_bound and "responsible" in self.names and not self.record.responsible:
            department = self.record.proposal.department
            form.initial["responsible"] = department.head_title or f"{department.name}長"
            form["responsible"].help_text = "責任者が未入力のため、候補を表示しています。職名を確認してください。"

    def _fill_from(self, activity: ActivityVersion | None) -> None:
        known = activity_values.values_from(activity, self.record)
        if (
            activity
            and activity.persons_lowest is not None
            and "persons" not in stored_answers.read(self.record.answers)
        ):
            known |= {"persons": stored_answers.OTHER, "persons_other": activity.persons}
        for name in known.keys() & self.form.fields.keys():
            self.form.initial[name] = known[name]
            self._note_value_source(name, activity_values.SOURCE)

    def _fill_from_earlier_sheet(self, records: Sequence[RecordVersion]) -> None:
        """Prefill the form from an earlier record of another kind in the proposal, if required fields are empty.

        This helps with a record that the user added to the proposal manually.
        """
        record = self.record
        if self.form.is_bound or record.is_change or set(self.names).isdisjoint(missing_fields(record)):
            return
        source = earlier_of_another_kind(record, records)
        if source is None:
            return
        for name, value in carried_values(record, source).items():
            if name in self.names:
                self.form.initial[name] = value
                self._note_value_source(name, kind_of(source).label)

    def _note_value_source(self, name: str, source: str) -> None:
        """Replace a prefilled field's help text with a note that its value came from `source`.

        A filled field needs no example, but the explanation of a legal term is kept.
        """
        explanation = self.form.fields[name].help_text if name in data_categories.FIELDS else ""
        self.form[name].help_text = f"{explanation}{source}から引き継ぎました。異なる場合は、修正してください。"

    def _narrow_grounds(self) -> None:
        """Limit the legal grounds to those available for this record.

        Checked grounds stay, so that they can be unchecked.
        """
        families = allowed_families(self.record)
        kept = {ground for family in families for ground in family.grounds}
        kept |= {*getattr(self.record, "grounds", ())}
        field = cast(forms.ChoiceField, self.form.fields["grounds"])
        groups = cast(list[tuple[str, list[tuple[str, str]]]], field.choices)
        labels = {code: label for _, group in groups for code, label in group if code in kept}
        field.choices = [(code, labels[code]) for code in in_statute_order(labels)]
        if BETWEEN_ORGANS in families and is_judged_by_act(self.record):
            field.help_text = BETWEEN_ORGANS.rule
        field.widget.attrs["class"] = "boxes-v"

    def _offer(self, question: Question) -> None:
        answer = [code for code in question.answer(self.record) if code != stored_answers.LEFT_OPEN]
        answer = [stored_answers.UNCONFIRMED] if answer == [stored_answers.UNPRINTED] else answer
        labels = question.choice_labels
        own = question.own_words(answer)
        ticked = [one if one in labels else stored_answers.OTHER for one in answer]
        self.form.fields[question.key] = (forms.MultipleChoiceField if question.multiple else forms.ChoiceField)(
            label=question.label,
            choices=list(labels.items()),
            required=False,
            initial=ticked if question.multiple else next(iter(ticked), ""),
            widget=(forms.CheckboxSelectMultiple if question.multiple else forms.RadioSelect)(CHIPS),
        )
        self.form.fields[f"{question.key}_other"] = forms.CharField(
            label=f"{question.label}（その他の内容）",
            required=False,
            max_length=question.longest_other,
            initial=own,
            widget=textarea_widget(3) if question.takes_sentences else None,
        )
        self.form.optional_notes = self.form.optional_notes | {f"{question.key}_other": "「その他」の場合"}

    def _drop_contrary_choices(self, records: Sequence[RecordVersion]) -> None:
        """Remove the answer choices that a system linkage (電算結合) on or beside this record rules out.

        These are "no system is used" and, if the linkage is to a cloud service, "nothing is stored". A choice that is
        the stored answer stays.
        """
        if self.form.fields.keys().isdisjoint(["logs", "outage", "erasure"]):
            return
        linkages = linkages_beside(self.record, records)
        if linkages or isinstance(self.record, LinkageVersion):
            self._drop_choice("logs", NO_SYSTEM)
            self._drop_choice("outage", NO_SYSTEM)
        if any(question_definitions.questions()["cloud"].answer(linkage) == ["yes"] for linkage in linkages):
            self._drop_choice("erasure", NOTHING_KEPT)

    def _drop_choice(self, key: str, dropped: str) -> None:
        if key in self.form.fields and self.form[key].initial != dropped:
            field = cast(forms.ChoiceField, self.form.fields[key])
            field.choices = [(code, label) for code, label in field.widget.choices if code != dropped]

    def _block(self, question: Question) -> Block:
        form = self.form
        if question.key == CUSTOM:
            return Block(question, question.ask, [row for row in form if custom_values.is_custom(row.name)], [])
        shown = self._fields[question]
        names = _form_names(field for field in shown if not field.is_folded)
        fields = [form[name] for name in names or [question.key]]
        if shown != question.sheet_fields(self.record):  # the question's text is about fields that are not shown
            heading = question.more_label if len(fields) > 1 else ""
            return Block(question, heading, fields, [])
        if "partner_name" in names and partner_questions.FIELD in form.fields:
            fields.insert(0, form[partner_questions.FIELD])
        more = [form[field.name] for field in shown if field.is_folded]
        other = form[f"{question.key}_other"] if question.choices and question.has_other else None
        block = Block(question, self._word(question, fields), fields, more, other)
        return self._with_provider(block) if question.key == "provider" else block

    def _with_provider(self, block: Block) -> Block:
        """Return the group of fields `block` with a drop-down for the registered activity that provides the data.

        The block's own fields move to its collapsed part, for typing in an activity that is not registered.
        """
        versions = ActivityVersion.objects.as_of(timezone.localdate()).select_related("activity", "department")
        linked = getattr(self.record, "providing_activity_id", None)
        self.provider = versions.filter(activity=linked).first() if linked else None
        self.form.fields[PROVIDER] = ActivityField(
            versions.order_by("activity__number", "pk"),
            label="情報を保有している業務",
            required=False,
            initial=self.provider,
            empty_label="選択してください",
            help_text="どの課の、どの業務の情報ですか。他の課の業務であれば、提出後にその課に確認を求めます。"
            "他の実施機関（教育委員会など）の情報は、保有する課が外部提供として届け出ます。",
        )
        self.form.needed = self.form.needed - {field.name for field in block.fields} | {PROVIDER}
        return replace(block, fields=[self.form[PROVIDER]], more=block.all_fields)

    def _word(self, question: Question, fields: Sequence[forms.BoundField]) -> str:
        return question.word(*fields)

    def _is_applicable(self, question: Question, sheet: RecordVersion) -> bool:
        """Return whether the question applies, given the values in `sheet`.

        The base implementation always returns True.
        """
        return True

    def is_valid(self, *, is_strict: bool) -> bool:
        """Validate the form, and set `values`, `answers` and `typed` (a copy of the sheet with the entered values).

        If `is_strict` is set, a blank required field is an error.
        """
        form = self.form
        if not form.is_bound:
            return False
        form.is_valid()  # invalid fields are skipped below, so that all errors show at once
        self.values = self._entered_values()
        self.typed = copy(self.record)
        for name, value in self.values.items():
            setattr(self.typed, name, value)
        if cloud := form.cleaned_data.get("cloud"):  # it decides whether 保存先 is asked
            self.typed.answers = stored_answers.read(self.record.answers) | {"cloud": [cloud]}
        self.answers = {
            question: self._answer(question, is_strict)
            for question in question_definitions.in_written_order(self.record, self.choices)
            if self._is_applicable(question, self.typed) and question.key in form.cleaned_data
            if f"{question.key}_other" in form.cleaned_data
        }
        missing = [*missing_fields(self.typed), *(["volume"] if self.values.get("volume") == "" else [])]
        if "custom_values" in self.values:
            missing += {field.name for field in custom_values.required_fields(self.typed)} - {*self.typed.custom_values}
        for name in missing:
            is_asked = name in self.names or (custom_values.is_custom(name) and name in form.fields)
            if is_strict and is_asked and name not in form.errors:
                form.add_error(name, form.fields[name].error_messages["required"])
        return not form.errors

    def _entered_values(self) -> dict[str, object]:
        given = self.form.cleaned_data
        values = {name: given[name] for name in [*self.names, *(one.name for one in self.texts)] if name in given}
        if custom := [custom_values.field_named(name) for name in given if custom_values.is_custom(name)]:
            values["custom_values"] = custom_values.merged(self.record.custom_values, custom, given)
        if "criterion" in values:
            values.update(criterion_figures(values.pop("criterion")))
        if "activity" in values:
            values |= activity_choice.activity_values(self.record, given["activity"], given.get("activity_name", ""))
            # After an edit conflict, these are compared with the stored row.
            given.update(activity=values["activity"], activity_name=values["activity_name"])
        if (provider := given.get(PROVIDER)) and provider != self.provider:
            values |= provider_values(provider)
        if given.get("partner_address") == "" and (partner := partner_named(given.get("partner_name", ""))):
            values["partner_address"] = partner.address
        return values

    def arguments(self) -> PageArguments:
        """Return the keyword arguments for `answer_questions`. The form must be valid."""
        return PageArguments(
            questions=[question for question in self.questions if question in self.answers or not question.choices],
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
        if stored_answers.OTHER in ticked and not own:
            self.form.add_error(other, "「その他」の内容を入力してください。")
        elif error := question.combination_error(ticked):
            self.form.add_error(question.key, error)
        elif is_strict and not ticked and self._is_required(question):
            self.form.add_error(
                question.key, "選択してください。" if question.key == "makes_file" else stored_answers.CHOOSE
            )
        elif not ticked and question.may_stay_blank(self._sheets):
            return []
        elif not ticked and (is_strict or question.answer(self.record) == [stored_answers.LEFT_OPEN]):
            return [stored_answers.LEFT_OPEN]
        elif ticked == [stored_answers.UNCONFIRMED] and question.cell:
            is_accepted_so = self.record.valid_from and question.answer(self.record) == ticked
            return ticked if is_accepted_so else [stored_answers.UNPRINTED]
        return [stored_answers.OTHER_TEXT_PREFIX + own if one == stored_answers.OTHER else one for one in ticked]

    @property
    def shared_blocks(self) -> list[Block]:
        return [block for block in self.blocks if block.shared]
