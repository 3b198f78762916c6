"""Forms for a year's safeguards plan, its reminders and log reviews."""

from collections.abc import Sequence
from typing import Any

from django import forms

from nerima_core.common.explicit_answers import yes_or_no
from nerima_core.organization import features
from nerima_core.web.forms import StepForm, TwoColumnLockForm, textarea_field
from oversight.safeguards.board.rows import BoardRow
from oversight.safeguards.forms.base import RowForm
from oversight.safeguards.models import LogReview, SafeguardPlan
from oversight.safeguards.services import logs, plans


class PlanForm(RowForm, TwoColumnLockForm):
    """The form for choosing a fiscal year's safeguards duties and their deadlines (計画と期限)."""

    model, VALUES = SafeguardPlan, plans.FIELDS
    optional_notes = dict.fromkeys(("handlers_due_on", "self_check_due_on", "logs_from"), "開始する場合は必須")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in filter(lambda name: not features.is_on(name), plans.FIELDS):
            self.fields[name].disabled = True  # the field keeps its value and is not shown

    def lines(self) -> list[list[forms.BoundField]]:
        """Return the bound fields grouped into display rows, so that a security duty is beside its dates.

        Fields of features that are switched off are omitted.
        """
        return [[self[name] for name in line if features.is_on(name)] for line in plans.FIELD_GROUPS]


class RemindForm(StepForm):
    """The form for sending reminders (督促) to sections. The overdue sections are preselected."""

    departments = forms.TypedMultipleChoiceField(
        label="督促する課と内容", coerce=int, widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"})
    )
    note = textarea_field("添える文", 2, required=False)

    def __init__(self, *args: Any, rows: Sequence[BoardRow], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        field: Any = self.fields["departments"]
        field.choices = [(row.department.pk, f"{row.department.full_name}　{row.outstanding_text}") for row in rows]
        field.initial = [row.department.pk for row in rows if row.is_behind]


class ReviewForm(RowForm):
    """The base form for a log review (ログの点検の記録)."""

    model, VALUES = LogReview, logs.FIELDS
    optional_notes = {"anomalies": "異常があった場合", "action_taken": "異常があった場合は必須"}


class RecordReviewForm(ReviewForm):
    """The form for recording a new log review, which asks explicitly whether there was an anomaly."""

    has_anomalies = yes_or_no("点検の結果", yes="異常あり", no="異常なし")
    optional_notes = ReviewForm.optional_notes | {"anomalies": "異常があった場合は必須"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        names = [name for name in self.fields if name != "has_anomalies"]
        names.insert(names.index("anomalies"), "has_anomalies")
        self.order_fields(names)

    def clean(self) -> None:
        """Check that the anomaly description agrees with the yes/no answer, because an empty one is stored as "no
        anomaly".
        """
        super().clean()
        has_anomalies = self.cleaned_data.pop("has_anomalies", None)
        anomalies = self.cleaned_data.get("anomalies")
        if has_anomalies is None or anomalies is None:
            return
        if has_anomalies and not anomalies:
            self.add_error("anomalies", "異常の内容を入力してください。")
        elif anomalies and not has_anomalies:
            self.add_error(
                "anomalies", "点検の結果が「異常なし」です。「異常あり」を選択するか、この欄を空にしてください。"
            )


class EditReviewForm(ReviewForm, TwoColumnLockForm):
    """The form for editing an existing log review, with optimistic locking."""
