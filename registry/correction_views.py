"""業務登録の訂正と取消し: the pages."""

from dataclasses import replace
from typing import Any

from registry import corrections
from registry.corrections import ACTIVITIES
from registry.forms import EditActivityForm, LockForm
from registry.misfits.leftovers import hung_on
from registry.paper_views import EditCollectingFormsView
from registry.procedure import views
from registry.procedure.forms import correction_reason
from registry.procedure.remainders import Scope
from registry.views import ActivityStepView, EditActivityView


class CorrectActivityForm(EditActivityForm):
    reason = correction_reason()

    field_order = ["reason"]


class CorrectCollectingFormsForm(LockForm):
    reason = correction_reason()


class CorrectActivityView(views.CorrectView, EditActivityView):
    form_class = CorrectActivityForm
    service: Any = corrections.correct_activity


class CorrectCollectingFormsView(views.CorrectView, EditCollectingFormsView):
    form_class = CorrectCollectingFormsForm
    service: Any = corrections.correct_collecting_forms


class CorrectActivityDayView(views.CorrectDayView, ActivityStepView):
    service = corrections.correct_activity_day


class UndoActivityRegistrationView(views.UndoRegistrationView, ActivityStepView):
    register = ACTIVITIES
    service = corrections.undo_activity_registration


class CorrectActivityAbolitionView(views.CorrectAbolitionView, ActivityStepView):
    register = ACTIVITIES
    service = corrections.correct_activity_abolition


class UndoActivityAbolitionView(views.UndoAbolitionView, ActivityStepView):
    register = ACTIVITIES
    service = corrections.undo_activity_abolition

    def get_scope(self) -> Scope:
        scope = super().get_scope()
        return replace(scope, near=[row for _, row in hung_on(self.object.activity_id, scope.ended_on or self.today)])


class UndoActivityWithdrawalView(views.UndoWithdrawalView, ActivityStepView):
    service = corrections.undo_activity_withdrawal
