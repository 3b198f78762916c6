"""The page with all open questions of one sheet."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import cast

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.db.models import TextField
from django.http import QueryDict

from nerima_core.organization import features
from nerima_core.web.interview import Block, Group, Section, columns
from registry.activities.custom_fields.values import fields_of
from registry.activities.models import ActivityVersion
from registry.records.interview import question_definitions, stored_answers
from registry.records.interview.answer_reuse import prefilled_from
from registry.records.interview.forms import NO_SYSTEM, NOTHING_KEPT, PROVIDER, PageForm
from registry.records.interview.question_definitions import CUSTOM, Question
from registry.records.interview.steps import applies, questions_left
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.review.checks.items import split_items
from registry.records.sheets import activity_values
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import (
    CURRENT_GROUNDS,
    GroundFamily,
    allowed_families,
    families_by_body,
    in_statute_order,
    number_family,
)

_NUMBERED = re.compile(r"[(（]?(\d+)[)）.．]?\s*(.+)")
# 末日 shares its row, and its note, with the first day.
_PERIOD_NOTES = {"period_from": "以降継続でなければ、末日とともに必須", "period_to": ""}


def _items_of(text: str) -> list[str]:
    """Split an activity's data items into a list, removing their numbers if these run 1, 2, 3… throughout.

    The numbers would have gaps once only some items are selected.
    """
    items = [one.text for one in split_items(text)]
    numbered = [found for at, one in enumerate(items, 1) if (found := _NUMBERED.fullmatch(one)) and int(found[1]) == at]
    return [found[2] for found in numbered] if len(numbered) == len(items) > 1 else items


class SheetPage(PageForm):
    """The form for the questionnaire page that asks all remaining questions about one record (記録票).

    `records` are the proposal's records. `source` is an earlier record from which the page is prefilled.
    """

    def __init__(
        self,
        data: QueryDict | None,
        record: RecordVersion,
        records: Sequence[RecordVersion],
        source: RecordVersion | None = None,
    ) -> None:
        self.records = records
        of_file = Group(
            "名簿やデータベースを、新たに作成しますか", [question_definitions.questions()["makes_file"]], column=2
        )
        custom = Group("独自項目", [question_definitions.questions()[CUSTOM]], column=2)
        self.groups = sorted(
            [*question_definitions.groups()[kind_of(record).code], of_file, custom], key=lambda group: group.is_folded
        )
        self.unread: dict[str, object] = {}  # invalid input kept by "save and pause" (保存して中断), by field
        self.origins: dict[str, str] = {}  # note on where each prefilled value came from, by field
        self.copy_note = f"「{source.shown_title}」から写しました。" if source else ""
        questions = [*self._questions(record), *(custom.questions if fields_of(record) else ())]
        if source and data is None:
            record, copied = prefilled_from(record, source, questions)
            if getattr(source, "providing_activity_id", None):
                copied.append(PROVIDER)
            self.origins = dict.fromkeys(copied, self.copy_note)
        super().__init__(data, record, questions, records=records)
        if "sensitive_data" in self.names:
            self.ask_categories()
            self.form.initial.update({name: getattr(record, name) or None for name in CATEGORIES})
        self.form.needed |= {*CATEGORIES, "measures"}
        self.form.optional_notes = self.form.optional_notes | _PERIOD_NOTES
        if "makes_file" in self.form.fields:
            field = cast(forms.ChoiceField, self.form.fields["makes_file"])
            field.choices = [
                (code, choice.label) for code, choice in question_definitions.questions()["makes_file"].choices.items()
            ]
        if "partner_address" in self.names:
            self.form["partner_address"].help_text = "台帳にある相手方は、空欄にすると台帳の住所を記載します。"
        self.blocks = [self._finished(block) for block in self.blocks]

    def _questions(self, record: RecordVersion) -> list[Question]:
        return questions_left(record, self.records)

    def _word(self, question: Question, fields: Sequence[forms.BoundField]) -> str:
        question.apply_labels(*fields)
        return ""

    def _fill_from(self, activity: ActivityVersion | None) -> None:
        if not self.copy_note:  # a copied page asks for the period and the count again
            super()._fill_from(activity)
        if "volume" in self.origins:  # a sheet seldom covers its whole activity, so that count is only suggested
            del self.origins["volume"], self.form.initial["volume"]

    def _note_value_source(self, name: str, source: str) -> None:
        self.origins[name] = f"{source}から引き継ぎました。異なる場合は、修正してください。"

    def _finished(self, block: Block) -> Block:
        question = cast(Question, block.question)
        names = [field.name for field in block.all_fields]
        self._announce_further_sheets(question, block.fields[0])
        # 以降継続 is the alternative to a period, so it must be in view before the period is typed.
        unfolded = [field for field in block.more if field.name == "continues_from"]
        return replace(
            block,
            fields=[*block.fields, *unfolded],
            more=[field for field in block.more if field not in unfolded],
            origins=self.origins,
            is_shut=not self._is_applicable(question, self.record),
            is_routine=bool({"business": self.record.responsible, "provider": self.provider}.get(question.key)),
            aid="records/_registered_values.html" if self.items in names else "",
        )

    def _announce_further_sheets(self, question: Question, field: forms.BoundField) -> None:
        """Say in the field's help text which of its choices adds another record to the proposal."""
        present = {kind_of(sheet).code for sheet in [self.record, *self.records]}
        for choice in question.choices.values():
            if choice.calls_for and choice.calls_for not in present and features.is_on(choice.calls_for):
                field.help_text += f"「{choice.label}」の場合は、{KINDS[choice.calls_for].label}も作成します。"

    def _narrow_grounds(self) -> None:
        """List every legal ground that could apply, because answers on this same page decide which are available."""
        ticked = self.form["grounds"].value() or []
        self._offer_grounds([*families_by_body(self.record), number_family(self.record)], ticked)

    def _offer_grounds(self, families: Sequence[GroundFamily], ticked: Sequence[str]) -> None:
        grounds = [ground for family in families for ground in family.grounds]
        grounds += [CURRENT_GROUNDS[code] for code in ticked if code in CURRENT_GROUNDS]
        field = cast(forms.ChoiceField, self.form.fields["grounds"])
        field.choices = [(ground.value, str(ground.label)) for ground in in_statute_order(grounds)]
        field.widget.attrs["class"] = "boxes-v"

    def _adds_linkage(self) -> bool:
        """Return whether saving this page will name the outside party of a computer linkage record (電算結合).

        The proposal either has such a record without a party, or will get one because of an answer on the page.
        """
        if linkages := [other for other in self.records if isinstance(other, LinkageVersion)]:
            return not all(linkage.partner_name for linkage in linkages)
        return "line" in (self.form["handover"].value() or []) and features.is_on(LINKAGE.code)

    def _is_applicable(self, question: Question, sheet: RecordVersion) -> bool:
        if question.when == "open_term" and not (getattr(sheet, "continues_from", "") or question.answer(sheet)):
            return False  # the period has not been entered yet
        if question.when == "fixed_term" and self.form[question.key].value():
            return bool(getattr(sheet, "period_to", ""))  # even a short period may have several provisions
        if question.when == "linked_contract" and "handover" in self.form.fields and self._adds_linkage():
            return kind_of(sheet).period(sheet)[1] is not None
        return applies(question, sheet, self.records)

    def is_valid(self, *, is_strict: bool) -> bool:
        if not self.form.is_bound:
            return False
        super().is_valid(is_strict=is_strict)
        self.blocks = [replace(block, is_shut=self._stays_hidden(block)) for block in self.blocks]
        self._refuse_contrary_choices()
        self._reject_backward_period()
        if is_strict:
            self._require_categories()
            self._require_provider()
            self._require_sentence()
            self._reject_unavailable_grounds()
        self._check_start(is_strict)
        if not is_strict:
            self._set_errors_aside()
        return not self.form.errors

    def _check_start(self, is_strict: bool) -> None:
        """Validate the extra fields of the first page, which creates the draft. A hook that does nothing by default."""

    def _set_errors_aside(self) -> None:
        """Clear the field errors so that a half-finished page can be saved, keeping the invalid input in `self.unread`.

        Does nothing if there is a non-field error, or one in a field that the resumed page could not show again.
        """
        form = self.form
        if not form.errors.keys().isdisjoint([NON_FIELD_ERRORS, "lock", "department", "title", "partner_change"]):
            return
        for name in list(form.errors):
            key = name.removesuffix("_other")
            self.unread |= {field: form[field].data for field in {name, key} if field in form.fields}
            self.values.pop(name, None)
            self.answers.pop(question_definitions.questions().get(key), None)  # type: ignore[arg-type]
            del form.errors[name]

    def _stays_hidden(self, block: Block) -> bool:
        return block.is_shut and not self.answers.get(cast(Question, block.question)) and not self._has_error(block)

    def _has_error(self, block: Block) -> bool:
        return bool(any(field.errors for field in block.fields) or (block.other is not None and block.other.errors))

    def _refuse_contrary_choices(self) -> None:
        given = self.form.cleaned_data
        if "handover" in given and self._adds_linkage():
            for key in [key for key in ("logs", "outage") if given.get(key) == NO_SYSTEM]:
                self.form.add_error(key, "電算結合を伴う場合は、「システムを使わない」を選択できません。")
        if given.get("cloud") == "yes" and given.get("erasure") == NOTHING_KEPT and features.is_on(OUTSOURCING.code):
            self.form.add_error("erasure", "クラウドに保存する場合は、「相手方には保存しない」を選択できません。")

    def _reject_backward_period(self) -> None:
        """Add an error to the end date if it precedes the start.

        It replaces the model's error, which names no field.
        """
        for first, last in [("period_from", "period_to"), ("linked_on", "linked_until")]:
            if last in self.values:
                start, end = getattr(self.typed, first).start, getattr(self.typed, last).end
                if start and end and end < start:
                    self.form.errors.pop(NON_FIELD_ERRORS, None)
                    self.form.add_error(last, "末日は、初日より前にはできません。")

    def _require_categories(self) -> None:
        for name in CATEGORIES:
            if name in self.names and not self.form[name].data:
                self.form.add_error(name, stored_answers.CHOOSE)

    def _require_provider(self) -> None:
        """Show one error, on the selector, if the activity that provides the data is neither selected nor typed in.

        It replaces the errors of the individual `providing_*` fields.
        """
        typed = [name for name in self.names if name.startswith("providing_")]
        if typed and not any(self.form[name].data for name in [PROVIDER, *typed]):
            for name in typed:
                self.form.errors.pop(name, None)
            self.form.add_error(PROVIDER, "業務を選択してください。一覧にない場合は、課と業務の名称を入力します。")

    def _require_sentence(self) -> None:
        """Add an error if a required text field of the record would stay empty.

        Such a field is filled by the sentences that the selected choices generate, or by the user's own lines.
        """
        for field in self.texts:
            writers = [question for question in self.choices if question.target(self.record) == field.name]
            sentences = [line for question in writers for line in question.sentences(self.answers.get(question, []))]
            is_refused = field.errors or any(question.key in self.form.errors for question in writers)
            if field.name in kind_of(self.record).required and not (sentences or self._own_lines(field) or is_refused):
                first = next((question for question in writers if not question.opens), writers[0])
                words = f"「{field.label}」の欄に記載する回答がありません。「未確認」以外を1つ以上選択してください。"
                self.form.add_error(first.key, words)

    def _reject_unavailable_grounds(self) -> None:
        ticked = self.form.cleaned_data.get("grounds")
        if not ticked or not is_judged_by_act(self.typed):
            return
        families = allowed_families(self.typed)
        if set(ticked) - {ground for family in families for ground in family.grounds}:
            self._offer_grounds(families, ticked)
            titles = "または".join(f"「{family.title}」" for family in families)
            self.form.add_error("grounds", f"回答した内容では使えない根拠があります。{titles}から選択してください。")

    def _own_lines(self, field: forms.BoundField) -> set[str]:
        written = {line for question in self.choices for line in question.written_on(self.record)}
        return {line for line in str(field.value() or "").splitlines() if line.strip()} - written

    def _editable_sentence_fields(self, names: Sequence[str]) -> list[str]:
        """Return which of `names` are multi-line text fields.

        A choice replaces a one-line field whole, so it needs no input.
        """
        return [name for name in names if isinstance(self.record._meta.get_field(name), TextField)]

    @property
    def columns(self) -> list[list[Section]]:
        return columns(self.groups, self.blocks)

    @cached_property
    def registered(self) -> list[tuple[str, object]]:
        """The data items and volume from the registration of the record's activity, as (field name,
        value) suggestions.
        """
        activity = activity_values.activity_of(self.record)
        if activity is None:
            return []
        known = activity_values.values_from(activity, self.record)
        count = [("volume", known["volume"])] if "volume" in known and "volume" in self.names else []
        return [*((self.items, item) for item in _items_of(activity.items)), *count]
