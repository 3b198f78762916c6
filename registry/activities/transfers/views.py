"""The pages for recording, completing and undoing an activity's transfer (移管)."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db.models import F
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.validators import reason_text
from nerima_core.common.wareki import format_date
from nerima_core.organization import features
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.web.forms import StepForm, textarea_widget
from nerima_core.web.service_views import ActionView, ServiceView
from registry.activities import field_display, presenting
from registry.activities.departments import current_and_future_versions
from registry.activities.models import Activity, ActivityTransfer
from registry.activities.transfers import services
from registry.activities.views import ActivityStepView
from registry.filing.procedure.forms import UndoForm, day_field
from registry.filing.procedure.later_writes import Scope
from registry.filing.procedure.undo_effects import Effect, named
from registry.filing.procedure.views import RemaindersMixin

SHOWN = 10  # how many titles of each kind the preview lists


class SectionField(forms.ModelChoiceField):
    """A choice of sections (課) from all organs (実施機関).

    Each label names the organ, and gives the start or end date of a section that does not exist today.
    """

    def label_from_instance(self, obj: Any) -> str:
        label, today = f"{obj.lineage[-1].name}　{obj.full_name}", timezone.localdate()
        if obj.exists_on(today):
            return label
        if obj.valid_to is not None and obj.valid_to <= today:
            return f"{label}（{format_date(obj.valid_to)}廃止）"
        return f"{label}（{format_date(obj.valid_from)}設置）"


class TransferForm(StepForm):
    """The form for transferring an activity to another section (業務の移管)."""

    department = SectionField(label="移管先の課", queryset=Department.objects.none(), empty_label="選択してください")
    on = day_field("移管日", "例：R9.4.1。この日から移管先の所管になります。過去の日も、将来の日も入力できます。")
    reason = forms.CharField(label="理由", widget=textarea_widget(3), validators=[reason_text])

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.filter(kind=DepartmentKind.SECTION).select_related("parent__parent__parent")
        field: Any = self.fields["department"]
        field.queryset = sections.order_by(F("valid_to").desc(nulls_first=True), "parent", "name", "pk")


@dataclass(frozen=True)
class Group:
    """A line in the preview of an activity's transfer: one kind of related rows, with those that move and those that
    stay.
    """

    label: str
    going: str
    staying: str


class TransferActivityView(ActivityStepView):
    form_class = TransferForm
    service = services.transfer_activity
    template_name = "registry/transfer_activity.html"
    submit_label = "移管"
    explanation = "この業務を、業務登録番号を変えずに他の課へ移します。両方の課に通知します。移管は取り消せます。"
    success_message = "移管を登録しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        version = current_and_future_versions(self.object.activity_id, self.today).first() or self.object
        groups = [
            Group(
                f"{kind.share.label}（{len(kind.going):,}件）" if kind.going else kind.share.label,
                *(named(map(kind.share.text, rows), SHOWN) for rows in (kind.going, kind.staying)),
            )
            for kind in services.dependents(version.activity_id, version.department, self.today)
        ]
        return super().page_context(form) | {"groups": groups, "has_files": features.is_on("files")}


class TransferView(ServiceView):
    """Base view for an action on one transfer of the activity that the URL names."""

    def get_object(self) -> Any:
        activity = self.find(Activity.objects.all())
        return get_object_or_404(ActivityTransfer, pk=self.kwargs["transfer"], activity=activity)

    def get_back_url(self) -> str:
        return reverse("view_activity", args=[self.object.activity_id])


class CompleteTransferView(TransferView, ActionView):
    service = services.complete_activity_transfer
    success_message = "関連する記録を、移管先へ移しました。"


class UndoTransferView(TransferView, RemaindersMixin, ActivityStepView):
    form_class = UndoForm
    service = services.undo_activity_transfer
    context_object_name = "transfer"
    submit_label = "移管を取消し"
    success_message = "移管を取り消しました。"
    is_destructive = True

    def get_explanation(self) -> str:
        return f"{self.object}を取り消します。業務と、併せて移管したものが元の課に戻ります。両方の課に通知します。"

    def page_context(self, form: Any) -> dict[str, Any]:
        versions = presenting.visible_versions(self.user, self.object.activity)
        version = versions.exclude(valid_from=None).first() or versions[0]
        obstacle = services.undo_obstacle(self.object)
        return {"version": version, "lines": field_display.lines(version), "effects": obstacle and [Effect(obstacle)]}

    def get_scope(self) -> Scope:
        return Scope([self.object], near=list(self.object.activity.versions.exclude(valid_from=None)))
