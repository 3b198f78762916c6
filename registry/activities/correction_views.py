"""The pages that correct (訂正) an activity registration (業務登録) and its collecting forms."""

from copy import copy
from typing import Any, cast

from django.forms import BaseForm

from nerima_core.history import conflicts
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from nerima_core.web.forms import OptimisticLockForm
from registry.activities import corrections, field_display
from registry.activities.custom_fields.forms import custom_conflicts
from registry.activities.forms import EditActivityForm
from registry.activities.models import ActivityVersion
from registry.activities.paper_views import EditCollectingFormsView
from registry.activities.services import EDITABLE
from registry.activities.views import VersionFormView
from registry.filing.procedure import views
from registry.filing.procedure.forms import correction_reason


class CorrectActivityForm(EditActivityForm):
    reason = correction_reason()

    field_order = ["reason"]


class CorrectCollectingFormsForm(OptimisticLockForm):
    reason = correction_reason()


class CorrectActivityView(views.CorrectView, VersionFormView):
    template_name = "registry/correct_entry.html"
    form_class = CorrectActivityForm
    service = corrections.correct_activity

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object)}

    def perform(self, form: CorrectActivityForm) -> object:
        given = form.cleaned_data
        return self.call_service(values=given, lock=given["lock"], reason=given["reason"])

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[Difference]:
        conflicts.add_stale_edit_error(form, conflict)
        current = cast(ActivityVersion, conflict.current)
        return conflicts.conflicts(form, current, EDITABLE, field_display.shown) + custom_conflicts(form, current)


class CorrectCollectingFormsView(views.CorrectView, EditCollectingFormsView):
    form_class = CorrectCollectingFormsForm
    service: Any = corrections.correct_collecting_forms
