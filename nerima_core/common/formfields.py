"""Form fields that several apps share."""

import re
import unicodedata
from datetime import date, time
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import Precision, format_date


class RowsChosenField(forms.ModelMultipleChoiceField):
    """A ModelMultipleChoiceField that rejects a malformed or out-of-range primary key instead of failing
    in the query.
    """

    def clean(self, value: Any) -> Any:
        """Return the chosen rows.

        Raises ValidationError (`invalid_pk_value`) for a value that cannot be a primary key.
        """
        for one in value if isinstance(value, list | tuple) else ():
            if isinstance(one, str) and parse_pk(one) is None:
                raise ValidationError(self.error_messages["invalid_pk_value"], "invalid_pk_value", {"pk": one[:20]})
        return super().clean(value)


class WholeDateField(PartialDateFormField):
    """A date input that accepts the spellings of a partial date but requires a specific day.

    Cleans to a date or None.
    """

    default_error_messages = {"not_whole": "年月日まで入力してください（例：令和4年1月24日）。"}

    def clean(self, value: Any) -> Any:
        """Return the entered date, or None if an optional field is empty."""
        partial = super().clean(value)
        if partial.is_blank:
            return None
        if partial.precision != Precision.DAY:
            raise ValidationError(self.error_messages["not_whole"], code="not_whole")
        return partial.start

    def prepare_value(self, value: Any) -> Any:
        """Format a date in the Japanese era calendar (和暦) for display in the input."""
        return format_date(value, "long") if isinstance(value, date) else super().prepare_value(value)


_CLOCK = re.compile(
    r"(?P<half>午前|午後)?\s*(?P<hour>[0-9]{1,2})\s*(?::|時)\s*(?:(?P<minute>[0-9]{1,2})\s*分?|(?P<half_past>半))?"
)


# No office holds meetings before this hour, so a user who enters 「2時半」 means the afternoon.
_FIRST_HOUR = 7


def ambiguous_time_message(half: str | None, at: time) -> str:
    """Return an error message for a time before 7:00 that was entered without a.m. or p.m. (`half`); otherwise ""."""
    if half or at.hour >= _FIRST_HOUR:
        return ""
    later = f"午後{at.hour}時{f'{at.minute}分' if at.minute else ''}"
    return f"{later}は、「{at.hour + 12}:{at.minute:02}」または「{later}」と入力してください。"


def am_prefix(at: time) -> str:
    """Return the prefix 午前 (a.m.) for a time before 7:00, which would be ambiguous without it; otherwise ""."""
    return "午前" if at.hour < _FIRST_HOUR else ""


class ClockField(forms.CharField):
    """A time input that accepts 「10:15」, 「１０時１５分」, 「午後3時」 and 「午後3時半」.

    Cleans to a time or None.
    """

    default_error_messages = {"invalid": "時刻として読めません。「10:15」「午後3時」のように入力してください。"}

    def clean(self, value: Any) -> Any:
        """Return the entered time, or None if an optional field is empty."""
        text = super().clean(value)
        if not text:
            return None
        found = _CLOCK.fullmatch(unicodedata.normalize("NFKC", text).strip())
        if found is None:
            raise ValidationError(self.error_messages["invalid"], code="invalid")
        hour = int(found["hour"]) + (12 if found["half"] == "午後" and int(found["hour"]) < 12 else 0)
        minute = 30 if found["half_past"] else int(found["minute"] or 0)
        if hour > 23 or minute > 59:
            raise ValidationError(self.error_messages["invalid"], code="invalid")
        at = time(hour, minute)
        if question := ambiguous_time_message(found["half"], at):
            raise ValidationError(question, code="which_half")
        return at

    def prepare_value(self, value: Any) -> Any:
        """Format a time for the input as 10:15, prefixed with 午前 (a.m.) if it is before 7:00."""
        return (
            f"{am_prefix(value)}{value.hour}:{value.minute:02}"
            if isinstance(value, time)
            else super().prepare_value(value)
        )
