"""Asks whether a record that has run out never stopped, before a change extends it without a gap."""

from collections.abc import Mapping
from datetime import date
from typing import cast

from django import forms
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from registry.records.models import RecordVersion
from registry.records.register.services.endings import answer_of

FIELD = "never_stopped"
_LAST_DAYS = frozenset({"period_to", "linked_until", "continuing_clause"})
_STATEMENT = "期間の満了（{day}）の後も、途切れずに続いている"
_REQUIRED = (
    "途切れずに続いている場合は、チェックしてください。"
    "いったん終わっていた場合は、再開する日を「変更する日」に入力します。"
)
_SAID_TO_END = (
    "この記録は、「終了する」と回答して満了しています。再び行う場合は、再開する日を「変更する日」に入力します。"
    "回答が誤りだった場合は、先に記録票の「変更する」から回答を取り消してください。"
)


class LapseQuestion:
    """Adds the checkbox to a form that edits the last day of a record that has run out. Otherwise it does nothing."""

    def __init__(self, form: forms.BaseForm, record: RecordVersion) -> None:
        self.form = form
        self.record = record
        has_run_out = (record.valid_to or date.max) <= timezone.localdate()
        if has_run_out and not _LAST_DAYS.isdisjoint(form.fields):
            label = _STATEMENT.format(day=format_date(cast(date, record.last_day)))
            form.fields[FIELD] = forms.BooleanField(label=label, required=False)

    def validate(self, changed: Mapping[str, object], starts_on: date) -> None:
        """Add an error if the `changed` values extend the record from `starts_on` without the clerk's statement."""
        if FIELD not in self.form.fields or starts_on > cast(date, self.record.valid_to):
            return
        if not any(self._goes_on(changed[name]) for name in _LAST_DAYS.intersection(changed)):
            return
        if answer_of(self.record):
            self.form.add_error(FIELD, _SAID_TO_END)
        elif not self.form.cleaned_data[FIELD]:
            self.form.add_error(FIELD, _REQUIRED)

    def _goes_on(self, value: object) -> bool:
        if isinstance(value, PartialDate):
            return (value.end or date.max) > cast(date, self.record.last_day)
        return bool(value)

    def added_to(self, reason: str) -> str:
        """Return the reason for the change with the clerk's statement, so that those who review it read both."""
        return f"{reason}（{self.form[FIELD].label}）" if self.form.cleaned_data.get(FIELD) else reason
