"""The form and page for correcting (訂正) a mistake in a registered personal file."""

from copy import copy
from typing import Any, cast

from django.forms import BaseForm

from nerima_core.history import conflicts
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from registry.file_register import reading
from registry.file_register.forms import EditPersonalFileForm
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.step_views import VersionStepView
from registry.filing.procedure import views
from registry.filing.procedure.forms import correction_reason


class CorrectPersonalFileForm(EditPersonalFileForm):
    reason = correction_reason()

    field_order = ["reason", "name", "activities"]


class CorrectPersonalFileView(views.CorrectView, VersionStepView):
    template_name = "registry/correct_entry.html"
    form_class = CorrectPersonalFileForm
    service = correct_personal_file
    success_message = "誤記を訂正しました。公表している記載が変わる場合は、続けて修正を記録してください。"

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object)}

    def perform(self, form: CorrectPersonalFileForm) -> object:
        given = form.cleaned_data
        return self.call_service(
            values=given, activities=given["activities"], lock=given["lock"], reason=given["reason"]
        )

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[Difference]:
        conflicts.add_stale_edit_error(form, conflict)
        return reading.conflicts(form, cast(PersonalFileVersion, conflict.current))
