"""The form for members' replies to a meeting held in writing (書面開催)."""

from typing import Any

from django import forms

from councils.models import Attendance, Meeting
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import StepForm, textarea_field


class RepliesForm(StepForm):
    """A form with a reply date and reply text for each member of a meeting held in writing (書面開催)."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.attendances = list(meeting.attendances.seated().select_related("appointment__member"))
        self.fields["lock"].initial = meeting.lock
        for row in self.attendances:
            self.fields[f"day-{row.pk}"] = WholeDateField(
                label=f"回答日：{row}",
                required=False,
                initial=format_date(row.replied_on, "short") if row.replied_on else "",
                widget=forms.TextInput(attrs={"class": "in-d w-date"}),
            )
            self.fields[f"reply-{row.pk}"] = textarea_field(
                f"回答の内容：{row}", rows=1, required=False, initial=row.reply
            )

    def rows(self) -> list[tuple[Attendance, list[forms.BoundField]]]:
        """Return each member's attendance row with its bound date and reply fields."""
        return [(row, [self[f"day-{row.pk}"], self[f"reply-{row.pk}"]]) for row in self.attendances]

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        replies = {row.pk: (given[f"day-{row.pk}"], given[f"reply-{row.pk}"]) for row in self.attendances}
        return {"replies": replies, "lock": given["lock"]}
