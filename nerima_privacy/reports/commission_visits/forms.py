"""Forms for a visit by the Commission and its findings."""

from typing import Any

from django import forms
from django.db.models import Q
from django.utils import timezone

from nerima_core.common.formfields import RowsChosenField
from nerima_core.common.validators import reason_text
from nerima_core.common.values.dates import DateDirection
from nerima_core.organization.models import Department
from nerima_core.web.forms import OptimisticLockForm, StepForm, date_field, textarea_widget
from nerima_privacy.reports.models import CommissionMatter


def _sections(condition: Q) -> Any:
    return Department.objects.filter(condition).select_related("parent").order_by("parent__name", "name", "pk")


class VisitForm(OptimisticLockForm):
    """The form for a Commission visit's date, legal grounds and departments (調査の内容)."""

    visited_on = date_field(
        "実施日",
        required=False,
        side=DateDirection.EITHER,
        help_text="数日にわたる場合は初日。未定の場合は空欄にします。",
    )
    is_survey = forms.BooleanField(label="実地調査（法第156条）", required=False)
    is_inspection = forms.BooleanField(
        label="立入検査（番号法第35条第1項）", required=False, help_text="根拠は、該当するものをすべて選択します。"
    )
    departments = RowsChosenField(label="対象の課", queryset=None, widget=forms.CheckboxSelectMultiple)

    def __init__(self, *args: Any, matter: CommissionMatter, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections()
        then_or_now = sections.as_of(matter.received_on) | sections.as_of(timezone.localdate())
        offered = Q(pk__in=then_or_now) | Q(pk__in=matter.visited.values("department"))
        self.fields["departments"].queryset = _sections(offered)  # type: ignore[attr-defined]

    @classmethod
    def of(cls, matter: Any) -> dict[str, Any]:
        return super().of(matter) | {"departments": matter.visited_departments}


class FindingForm(StepForm):
    """The form that adds a finding to a Commission visit (指摘事項の登録)."""

    department: forms.Field = forms.ModelChoiceField(
        label="改善する課",
        queryset=None,
        required=False,
        empty_label="全体",
        help_text="調査の対象の課から選択します。選択した課に通知されます。",
    )
    text = forms.CharField(label="指摘事項", widget=textarea_widget(4), validators=[reason_text])
    due_on = date_field("改善の期限", required=False)

    def __init__(self, *args: Any, matter: CommissionMatter, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        visited = matter.visited.filter(is_removed=False).values("department")
        self.fields["department"].queryset = _sections(Q(pk__in=visited))  # type: ignore[attr-defined]


class EditFindingForm(FindingForm, OptimisticLockForm):
    """The form that corrects, removes or restores a finding of a Commission visit (指摘事項の訂正)."""

    is_removed = forms.BooleanField(
        label="この指摘事項を取り消す", required=False, help_text="履歴には残り、選択を外すと元に戻ります。"
    )
    reason = forms.CharField(label="訂正の理由", widget=textarea_widget(2), validators=[reason_text])


class ImprovementForm(OptimisticLockForm):
    """The form that reports the improvement made for a Commission finding (改善状況の入力)."""

    improvement = forms.CharField(label="改善の内容", widget=textarea_widget(5), validators=[reason_text])
    improved_on = date_field("改善した日", required=False, help_text="対応中の場合は空欄にします。")
