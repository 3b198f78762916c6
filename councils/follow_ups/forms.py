"""要対応事項の入力欄."""

from typing import Any

from django import forms

from councils.models import FollowUp, FollowUpKind, Meeting
from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import reason_text
from nerima_core.organization.models import Department
from nerima_core.web.forms import OptimisticLockForm, date_field, textarea_field, textarea_widget


class EditFollowUpForm(OptimisticLockForm):
    """要対応事項の編集."""

    kind = forms.ChoiceField(label="種類", choices=FollowUpKind)
    passage = textarea_field("発言の箇所", required=False, help_text="発言のとおりに入力します。")
    task = textarea_field("内容", help_text="回答が必要な事項を入力します。")
    department = forms.ModelChoiceField(
        label="所管課", queryset=Department.objects.none(), required=False, empty_label="（未定）"
    )
    due_on = date_field("期限", required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["department"].queryset = Department.objects.select_related("parent__parent").order_by("pk")
        self.fields["department"].label_from_instance = lambda department: department.full_name

    def ask_item(self, meeting: Meeting, chosen: int | None = None) -> None:
        """Its item decides who may read it, so that is asked wherever one was closed."""
        items = {str(item.pk): item for item in meeting.items.filter(is_removed=False)}
        if all(item.is_public for item in items.values()):
            return
        self.fields["item"] = forms.TypedChoiceField(
            label="議題",
            choices=[("", "選択してください"), *((key, item.title) for key, item in items.items()), ("0", "議題以外")],
            coerce=items.get,
            initial=chosen,
            help_text="非公開の議題で出た事項は、その議題を閲覧できる職員と所管課にのみ表示します。",
        )
        self.order_fields(["item"])


class CreateFollowUpForm(EditFollowUpForm):
    """要対応事項の登録."""

    lock = None  # type: ignore[assignment]


class AnswerForm(OptimisticLockForm):
    """回答."""

    answer = forms.CharField(label="回答", widget=textarea_widget(6), validators=[reason_text])


class ReportForm(ProjectForm):
    """審議会への報告."""

    meeting = forms.ModelChoiceField(
        label="報告した会議", queryset=Meeting.objects.none(), empty_label="選択してください"
    )

    def __init__(self, *args: Any, row: FollowUp, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        later = Meeting.objects.standing().filter(body=row.meeting.body_id, held_on__gt=row.meeting.held_on)
        self.fields["meeting"].queryset = later.select_related("body", "term")


class DropForm(ProjectForm):
    """対応しない."""

    reason = forms.CharField(label="対応不要の理由", widget=textarea_widget(3), validators=[reason_text])
