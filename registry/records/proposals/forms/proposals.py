"""案件の入力らん."""

from datetime import date
from typing import Any

from django import forms
from django.db.models import F
from django.utils import timezone

from nerima_core.common.formfields import RowsChosenField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import long_text
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import OptimisticLockForm, textarea_field
from registry.activities.models import ActivityVersion
from registry.records.models import Proposal, RetentionPeriod
from registry.records.sheets.kinds import KINDS, RecordKind


class CreateProposalForm(ProjectForm):
    """案件の起案."""

    title = forms.CharField(label="件名", max_length=200, help_text="例：財産調査システムに係る電子計算組織の結合")
    department = forms.ModelChoiceField(label="所管課", queryset=Department.objects.none(), empty_label=None)

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        self.fields["department"].queryset = rules.permitted(sections, actor, "create_proposal")


class EditProposalForm(OptimisticLockForm):
    """案件の件名と起案の理由の編集."""

    title = forms.CharField(label="件名", max_length=200)
    filing_reason = textarea_field(
        "起案の理由",
        rows=5,
        required=False,
        validators=[long_text],
        help_text="起案文の「理由」になります。空欄の場合は、新規の記録票の目的や、変更・終了の理由を記載します。",
    )
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)


class NumberForm(OptimisticLockForm):
    """文書番号・保存年限."""

    document_number = forms.CharField(label="文書番号", max_length=60, required=False, help_text="例：6総第123号")
    retention = forms.ModelChoiceField(
        label="保存年限", queryset=RetentionPeriod.objects.none(), required=False, empty_label="未定"
    )
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, proposal: Proposal, day: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The class that the file was given stays to be chosen, also when it is no longer in use.
        in_use = RetentionPeriod.objects.as_of(day) | RetentionPeriod.objects.filter(pk=proposal.retention_id)
        self.fields["retention"].queryset = in_use


class AddRecordsForm(ProjectForm):
    """記録票の追加: a kind, and the businesses that each get a sheet."""

    kind = forms.ChoiceField(
        label="記録票の種類",
        choices=lambda: [(kind.code, kind.label) for kind in KINDS.values() if features.is_on(kind.code)],
        widget=forms.RadioSelect,
    )
    activities = RowsChosenField(
        label="業務",
        queryset=ActivityVersion.objects.none(),
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v pick"}),
        required=False,
        help_text="選択した業務ごとに1枚作成します。選択しない場合は、業務が未入力の記録票を1枚作成します。",
    )

    def __init__(self, *args: Any, department: Department, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        nameable = ActivityVersion.objects.nameable(timezone.localdate()).filter(department=department)
        numbered_first = F("activity__number").asc(nulls_last=True)
        self.fields["activities"].queryset = nameable.select_related("activity").order_by(numbered_first, "pk")

    def clean_kind(self) -> RecordKind:
        """The kind itself."""
        return KINDS[self.cleaned_data["kind"]]
