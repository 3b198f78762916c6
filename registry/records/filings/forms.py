"""Forms for editing one cell of a sheet, and for starting a change (変更) with its date and reason."""

from collections.abc import Sequence
from datetime import date
from typing import cast

from django import forms
from django.http import QueryDict
from django.utils import timezone
from django.utils.html import format_html

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.conflicts import Difference, conflicts
from nerima_core.web.forms import date_field, textarea_field
from nerima_core.web.sheet_cells import read_sheet
from registry.filing.item_lists import adds_items
from registry.filing.plan_changes.change_menu import plan_url
from registry.filing.timeline import Plan
from registry.records.filings.lapse_question import LapseQuestion
from registry.records.filings.question_groups import ITEM_FIELDS, Topic, day_field
from registry.records.interview.cells import question_of
from registry.records.interview.forms import PROVIDER, PageArguments, PageForm
from registry.records.interview.question_definitions import Question
from registry.records.linked_contracts.forms import PairQuestion
from registry.records.models import LinkageVersion, RecordVersion
from registry.records.models.parts import WithPeriod
from registry.records.proposals.late_filings import start_of
from registry.records.register.services.revisions import UNTOUCHED
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.data_categories import UNCONFIRMED
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.stale import in_words_of
from registry.records.sheets.values import written

_FIRST_DAYS = ("period_from", "continues_from")
_STARTS = {*_FIRST_DAYS, "linked_on"}
_OTHER_PERIOD = {"period_from": "変更する日（末日を定める場合）", "continues_from": "変更する日（以降継続にする場合）"}
_MOVE_LINK = '開始の日が変わる場合は、<a href="{}">日付の変更</a>から申請します。'
_FROM_THIS_DAY = "この日から、変更後の内容になります。"


def _is_coming_start(record: RecordVersion) -> bool:
    """Return whether a record's version comes into force in the future, on the start date written on its form.

    Filing a change with a later date would not postpone that start: the record would still be in force from this date.
    """
    if record.valid_from is None or record.valid_from <= timezone.localdate():
        return False
    first = record.linked_on if isinstance(record, LinkageVersion) else cast(WithPeriod, record).first_day
    return not record.is_change or first.start == record.valid_from


class CellForm:
    """The form that edits one cell of a record's (記録票) official form; `topic` lists the questions to ask.

    If the cell lists the personal data items, it also asks again about sensitive information (要配慮個人情報) and My
    Number data (特定個人情報).
    """

    def __init__(
        self, data: QueryDict | None, record: RecordVersion, topic: Topic, records: Sequence[RecordVersion] = ()
    ) -> None:
        self.record = record
        self.topic = topic
        questions = list(topic.questions)
        self.has_items = not ITEM_FIELDS.isdisjoint(topic.names(record))
        if self.has_items and (categories := question_of(record, "sensitive_data")):
            questions.append(categories)
        self.page = PageForm(
            data, record, questions, cell=topic.cell, only=topic.only, records=records, fills_earlier=True
        )
        self.form = self.page.form
        self.form.needed -= {question.key for question in self.page.choices}
        if self.has_items:
            self._ask_categories()
        if record.is_change and record.valid_from is None and day_field(record) in self.form.fields:
            day = self.form[day_field(record)]
            day.label = "変更する日"
            day.help_text = _FROM_THIS_DAY
        if topic.only:
            self.form.fields[topic.only].required = True
        unshared = () if self.page.shared_blocks else self.page.names
        self.pair = PairQuestion(self.form, record, unshared, records)

    def _ask_categories(self) -> None:
        self.page.ask_categories()
        for name in CATEGORIES:
            stored = getattr(self.record, name) and getattr(self.record, f"get_{name}_display")()
            edit = "変更" if self._includes(name) else "追加"
            note = f"現在は「{stored or UNCONFIRMED}」。項目を{edit}した場合は必須"
            self.form.optional_notes = self.form.optional_notes | {name: note}

    def _includes(self, category: str) -> bool:
        """Return whether the record says that it has such data. Only then can removing an item change the answer."""
        return self.record.has_number_data if category == "number_data" else self.record.sensitive_data == "yes"

    @property
    def entry_kind(self) -> str:
        return kind_of(self.record).label

    @property
    def entry_name(self) -> str:
        return self.record.shown_title

    @property
    def label(self) -> str:
        if self.topic.label:
            return self.topic.label
        labels = {cell.key: cell.label for cell in read_sheet(kind_of(self.record).sheet_code, self.record).cells}
        return labels.get(self.topic.cell, self.entry_kind)

    @property
    def values(self) -> dict[str, object]:
        return self.page.values

    def differences_from(self, version: RecordVersion) -> list[Difference]:
        return conflicts(self.form, version, self.page.values, in_words_of(version))

    @property
    def single_field(self) -> forms.BoundField | None:
        """The form's only field, if it is a text input that can be edited inside the cell; otherwise None."""
        if len(self.page.names) != 1 or self.page.choices or self.pair.field:
            return None
        field = self.form[self.page.names[0]]
        return field if isinstance(field.field.widget, forms.TextInput | forms.Textarea) else None

    @property
    def changed_values(self) -> dict[str, object]:
        return {name: value for name, value in self.page.values.items() if value != getattr(self.record, name)}

    @property
    def changed_answers(self) -> dict[Question, list[str]]:
        answers = self.page.answers.items()
        return {question: answer for question, answer in answers if answer != question.answer(self.record)}

    def is_valid(self) -> bool:
        # A migrated sheet has no answers to the choices, and correcting one of its fields must not require them.
        if not self.page.is_valid(is_strict=not self.page.choices):
            return False
        if self.has_items:
            self._require_categories()
        if PROVIDER in self.page.values:  # after an edit conflict, these are compared with the stored row
            self.form.cleaned_data.update(self.page.values)
        self.pair.read(self.changed_values)
        return not self.form.errors

    def _require_categories(self) -> None:
        changed = {name: value for name, value in self.changed_values.items() if name in ITEM_FIELDS}
        has_added = any(adds_items(getattr(self.record, name), value) for name, value in changed.items())
        for name in CATEGORIES:
            if self.form[name].data:
                continue
            del self.page.values[name]
            if has_added or (changed and self._includes(name)):
                self.form.add_error(name, f"変更後の項目が{self.form[name].label}を含むかどうかを選択してください。")


class ChangeForm(CellForm):
    """The form that starts a change to an accepted record (記録票): one cell's inputs, the effective date, the reason.

    If that cell is the record's period, the first day entered there serves as the effective date.
    """

    def __init__(self, data: QueryDict | None, record: RecordVersion, topic: Topic, day: date | None) -> None:
        super().__init__(data, record, topic)
        is_continuing = day != record.valid_from
        fields = self.form.fields
        self.has_period = "period_from" in fields
        self.coming_start = start_of(record) if _is_coming_start(record) and not is_continuing else None
        if self.has_period:
            self._ask_day_in_period(day)
        else:
            fields["starts_on"] = date_field("変更する日", initial=day, help_text=_FROM_THIS_DAY)
        if self.coming_start:
            link = format_html(_MOVE_LINK, plan_url(Plan(record, cast(date, record.valid_from))))
            for name in fields.keys() & _STARTS:
                self.form[name].help_text = link
        fields["reason"] = textarea_field("変更の理由", rows=2)
        self.lapse = LapseQuestion(self.form, record)

    def _ask_day_in_period(self, day: date | None) -> None:
        """Relabel the start fields of a record's period so that they ask when the change takes effect, by default
        `day`.

        Does nothing if the record's start is still in the future and `day` is that start, so that it stays in its
        field.
        """
        record = self.record
        if self.coming_start:
            return
        present = (
            f"現在の期間（{written(cast(WithPeriod, record).first_day)}から）の途中の日なら、期間の初日は変わりません。"
        )
        for name in _FIRST_DAYS:
            self.form.initial[name] = format_date(day) if day and getattr(record, name) else ""
            self.form[name].label = "変更する日" if getattr(record, name) else _OTHER_PERIOD[name]
            self.form[name].help_text = _FROM_THIS_DAY + present

    def _reject_moved_start(self, start: PartialDate) -> None:
        given = self.form.cleaned_data
        for name in given.keys() & _STARTS:
            if given[name] and given[name].start not in (start.start, getattr(self.record, name).start):
                self.form.add_error(name, "開始の日は、この欄では変更できません。「日付の変更」から申請してください。")

    @property
    def day_field(self) -> str:
        if not self.has_period:
            return "starts_on"
        return "period_from" if self.form.cleaned_data["period_from"] else "continues_from"

    @property
    def starts_on(self) -> date | None:
        day: PartialDate | date = self.form.cleaned_data[self.day_field]
        return day.start if isinstance(day, PartialDate) else day

    @property
    def values(self) -> dict[str, object]:
        """The record's field values that the clerk changed, plus some that count even if unchanged.

        Those are the period and the answers on sensitive and My Number data, if the form asks for them. All other
        values of the changed record come from the version in force on the effective date.
        """
        said = [*CATEGORIES, *_FIRST_DAYS, "period_to"]
        return self.changed_values | {name: value for name, value in self.page.values.items() if name in said}

    def arguments(self) -> PageArguments:
        arguments = self.page.arguments()
        arguments["values"] = self.values
        arguments["answers"] = self.changed_answers
        return arguments

    def is_valid(self) -> bool:
        is_valid = super().is_valid()
        if is_valid and self.coming_start:
            self._reject_moved_start(self.coming_start)
        if is_valid and not (self.changed_values or self.changed_answers):
            self.form.add_error(None, UNTOUCHED)
        elif self.form.is_valid() and self.starts_on is None:
            self.form.add_error("period_from", "変更後の内容になる日を入力してください。")
        elif self.form.is_valid():
            self.lapse.validate(self.changed_values, cast(date, self.starts_on))
        return self.form.is_bound and not self.form.errors
