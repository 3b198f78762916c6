"""評価書のページ: a version is attached, or taken back."""

from typing import Any

from django.db import transaction

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.web.forms import ReasonForm
from oversight.assessments.forms.rounds import SheetForm
from oversight.assessments.models import LEVELS, AssessmentSheet
from oversight.assessments.procedure import missing_sheets, sheet_levels
from oversight.assessments.services import sheets as services
from oversight.assessments.views.base import AssessmentFormView, WorkFormView


class AttachAssessmentSheetView(AssessmentFormView):
    form_class = SheetForm
    service = services.attach_assessment_sheet
    explanation = "第三者点検を受ける評価書は、PDFで添付すると会議の資料になります。"
    submit_label = "添付"

    @property
    def title(self) -> str:
        """Two of these forms may follow each other, so the heading says which 評価書 is asked for."""
        names = {str(level.value): words for level, words in LEVELS.items()}
        return f"{names.get(self.request.GET.get('level', ''), '')}評価書の添付"

    def get_initial(self) -> dict[str, Any]:
        return {"level": self.request.GET.get("level", self.object.level), "dated_on": self.today}

    def form_options(self) -> dict[str, Any]:
        asks_for_basic = self.request.GET.get("level") == str(AssessmentLevel.BASIC.value)
        needs_basic = len(sheet_levels(self.object)) > 1 and not asks_for_basic
        return {"needs_basic": needs_basic, "has_basic": AssessmentLevel.BASIC not in missing_sheets(self.object)}

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        given = dict(form.cleaned_data)
        basic = given.pop("basic_file", None)
        sheet = self.call_service(**given)
        if basic:
            self.call_service(**given | {"level": AssessmentLevel.BASIC, "file": basic})
        return sheet


class RemoveAssessmentSheetView(WorkFormView):
    form_class = ReasonForm
    service = services.remove_assessment_sheet
    heading = "添付の取消し（{object}）"
    submit_label = "取消し"

    def get_object(self) -> Any:
        return self.part_of_work(AssessmentSheet.objects.filter(assessment__work=self.subject))
