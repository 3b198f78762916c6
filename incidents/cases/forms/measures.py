"""再発防止策の入力らん."""

from typing import Any

from django import forms
from django.db.models import Q
from django.utils import timezone

from incidents.cases.services.measures import MEASURE_FIELDS
from incidents.models import Incident, Measure
from incidents.public_explanation.rewording_field import add_rewording_checkbox
from incidents.public_explanation.text_suggestions import explained_facts
from nerima_core.organization.models import Department
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_NO_DAY = "再発防止策の期限を入力してください。実施済みの場合は、完了日を入力します。"
_BOTH_DAYS = (
    "期限と完了日は、どちらか一方を入力してください。"
    "一部だけが実施済みの場合は、事故のページの「再発防止策」で1件ずつ登録します。"
)
_IF_REPORTED = {"reason": "外部に報告した再発防止策の場合は必須"}


class MeasureForm(TwoColumnForm):
    """再発防止策の登録."""

    optional_notes = {"due_on": "完了していない場合は必須", "department": "", **_IF_REPORTED}

    text = textarea_field("措置")
    department = forms.ModelChoiceField(
        Department.objects.none(),
        label="担当課",
        required=False,
        help_text="完了の報告まで、この課の要対応に表示します。",
    )
    by_whom = forms.CharField(
        label="実施者",
        required=False,
        max_length=80,
        help_text="職名か「委託事業者」など。氏名は入力しないでください。委託先などで発生した事故では、書類にも記載します。",
    )
    due_on = date_field(
        "期限", required=False, help_text="委員会への報告に記載します。通知文とプレスリリースには記載しません。"
    )
    done_on = date_field("完了日", required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offered = Q(pk__in=Department.objects.sections().as_of(timezone.localdate()))
        offered |= Q(pk=getattr(self.initial.get("department"), "pk", None))
        self.fields["department"].queryset = Department.objects.filter(offered).select_related("parent")
        self.fields["department"].empty_label = "事故を報告した課"

    @classmethod
    def of(cls, row: Any) -> dict[str, Any]:
        """What the boxes show."""
        return {"department": row.department}

    def clean(self) -> None:
        """A day for what is not done."""
        days = [self.cleaned_data.get(name, True) for name in ("due_on", "done_on")]
        if not any(days):
            self.add_error("due_on", _NO_DAY)

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = dict(self.cleaned_data)
        values = {name: given.pop(name) for name in MEASURE_FIELDS}
        return given | {"values": values}


class EditMeasureForm(MeasureForm):
    """再発防止策の編集."""

    reason = textarea_field("変更の理由", 2, required=False)

    def __init__(self, *args: Any, measure: Measure, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        add_rewording_checkbox(self, measure.incident, "措置", after="text")

    @classmethod
    def of(cls, row: Measure) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(row, name) for name in MEASURE_FIELDS}


class RemoveMeasureForm(TwoColumnForm):
    """再発防止策の取消し."""

    optional_notes = _IF_REPORTED
    reason = textarea_field("取消しの理由", 2, required=False)


class ReportMeasureForm(TwoColumnForm):
    """再発防止策の完了の報告."""

    done_on = date_field("完了日")


class CloseIncidentForm(TwoColumnForm):
    """事故の終了: asks for measures where there are none, and for a 期限 or a 完了日 where one has neither."""

    optional_notes = {
        "measures": "定めない場合は、その理由が必須",
        "due_on": "未実施の場合は必須",
        "done_on": "実施済みの場合",
        "reason": "再発防止策がない場合は必須",
    }

    measures = textarea_field(
        "再発防止策", required=False, help_text="1行に1つ。事故を報告した課の要対応に表示します。"
    )
    due_on = date_field(
        "再発防止策の期限", required=False, help_text="期限のない再発防止策と代替措置の期限になります。"
    )
    done_on = date_field("再発防止策の完了日", required=False, help_text="すべて実施済みであれば、期限は不要です。")
    reason = textarea_field("再発防止策を定めない理由", 2, required=False)

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.occurred_on = incident.occurred_on.start
        rows = list(incident.measures.filter(is_removed=False))
        undated = [row for row in rows if not (row.due_on or row.done_on)]
        self.has_undated_measure = any(not row.is_substitute for row in undated)
        self.has_undated_substitute = any(row.is_substitute for row in undated)
        # What was typed is kept, also when somebody has entered a measure meanwhile.
        if not self.data.get("measures") and not all(row.is_substitute for row in rows):
            asked = {"due_on": bool(undated), "done_on": self.has_undated_measure}
            self.fields = {name: field for name, field in self.fields.items() if asked.get(name)}
        if "measures" in self.fields:
            self.initial["measures"] = explained_facts(incident).get("measures", "")
        if self.has_undated_substitute:
            self.fields["due_on"].required = True

    def clean(self) -> None:
        """Measures with their day, or the reason why there are none."""
        given = self.cleaned_data
        needs_day = given.get("measures") or self.has_undated_measure
        if needs_day and not any(given.get(name, True) for name in ("due_on", "done_on")):
            self.add_error("due_on", _NO_DAY)
        if given.get("due_on") and given.get("done_on") and not self.has_undated_substitute:
            self.add_error("done_on", _BOTH_DAYS)
        if given.get("due_on") and self.occurred_on and given["due_on"] < self.occurred_on:
            self.add_error("due_on", "再発防止策の期限は、事故の発生日以降の日にしてください。")
        if given.get("measures") == given.get("reason") == "":
            self.add_error("measures", "再発防止策か、再発防止策を定めない理由を入力してください。")
