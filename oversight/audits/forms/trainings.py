"""研修の入力らん."""

from typing import Any

from django import forms
from django.db.models import Q, QuerySet
from django.utils import timezone

from incidents.models import Incident, Measure
from nerima_core.common.municipality import localize
from nerima_core.files.forms import CheckedFileField
from nerima_core.organization import rules
from nerima_core.organization.models import Department, Role, User
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field
from oversight.audits.forms.boxes import sections_today
from oversight.audits.keeping import MATERIAL
from oversight.audits.models import Training, TrainingKind
from oversight.audits.services.trainings import FIELDS
from registry.records.models import Partner

_MOST = 999_999


def _count_box(label: str) -> forms.IntegerField:
    return forms.IntegerField(label=label, min_value=0, max_value=_MOST, required=False)


class TrainingForm(TwoColumnForm):
    """研修: what a record of one says."""

    VALUES = FIELDS

    title = forms.CharField(label="件名", max_length=200, help_text="例：異動者向け個人情報保護研修")
    kind = forms.ModelChoiceField(label="種別", queryset=TrainingKind.objects.none(), empty_label="選択してください")
    held_on = date_field("実施日")
    department = forms.ModelChoiceField(
        label="課", queryset=Department.objects.none(), required=False, empty_label="（課の研修以外）"
    )
    partner = forms.ModelChoiceField(
        label="相手方",
        queryset=Partner.objects.order_by("name", "pk"),
        required=False,
        help_text="受託者の従事者などを対象とした場合に選択します。",
    )
    attended = _count_box("参加した人数")
    invited = _count_box("対象の人数")
    content = textarea_field("内容", required=False)
    measure = forms.ModelChoiceField(
        label="事故の再発防止策",
        queryset=Measure.objects.none(),
        required=False,
        empty_label="（該当なし）",
    )

    optional_notes = dict.fromkeys(["department", "partner"], "どちらか一方は必須")

    def __init__(self, *args: Any, actor: User, training: Training | None = None, **kwargs: Any) -> None:
        """`training`: what it says stays a choice, also when it is none any more."""
        super().__init__(*args, **kwargs)
        today, kept = timezone.localdate(), training or Training()
        mine = rules.permitted(sections_today(), actor, "record_training")
        cases = rules.permitted(Incident.objects.standing(), actor, "view_incident")
        self.fields["kind"].queryset = _or(TrainingKind.objects.as_of(today), kept.kind_id)
        self.fields["department"].queryset = _or(mine, kept.department_id).select_related("parent")
        self.fields["partner"].empty_label = localize("（区の職員）")
        measures = _or(Measure.objects.in_use().filter(incident__in=cases), kept.measure_id)
        self.fields["measure"].queryset = measures.select_related("incident").order_by("-incident", "position", "pk")
        self.fields["measure"].label_from_instance = lambda row: f"{row.incident}：{row}"[:100]
        self.fields["material"] = CheckedFileField(label="資料", purpose=MATERIAL, required=False)
        if Role.OFFICE not in actor.roles_today:  # a department records what it held itself
            self.fields["department"].required, self.fields["department"].empty_label = True, "選択してください"
        if kept.material:
            self.fields["material"].help_text += f"選択しない場合は「{kept.material.name}」のままです。"
        elif mine.count() == 1:
            self.fields["department"].initial = mine.first()

    def clean(self) -> dict[str, Any]:
        """Somebody was taught, and no more came than were asked."""
        given = super().clean() or {}
        if not (given.get("department") or given.get("partner") or {"department", "partner"} & self.errors.keys()):
            self.add_error("department", "課または相手方を選択してください。")
        attended, invited = given.get("attended"), given.get("invited")
        if attended is not None and invited is not None and attended > invited:
            self.add_error("attended", f"対象の人数（{invited:,}人）より多くなっています。")
        return given


class EditTrainingForm(TrainingForm, TwoColumnLockForm):
    """研修の記録の編集."""


def _or(rows: QuerySet, kept: int | None) -> QuerySet:
    """The choices `rows` of today, and the one that stands."""
    return rows.model.objects.filter(Q(pk__in=rows.order_by().values("pk")) | Q(pk=kept))
