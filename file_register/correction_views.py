"""個人情報ファイルの訂正と取消し: the pages."""

from typing import Any

from file_register import services
from file_register.forms import EditPersonalFileForm
from file_register.services.corrections import FILES
from file_register.step_views import VersionStepView
from file_register.views import EditPersonalFileView
from registry.procedure import views
from registry.procedure.forms import correction_reason


class CorrectPersonalFileForm(EditPersonalFileForm):
    reason = correction_reason()

    field_order = ["reason", "name", "activities"]


class CorrectPersonalFileView(views.CorrectView, EditPersonalFileView):
    form_class = CorrectPersonalFileForm
    service: Any = services.correct_personal_file
    success_message = "誤記を訂正しました。公表している記載が変わる場合は、続けて修正を記録してください。"


class CorrectFileDayView(views.CorrectDayView, VersionStepView):
    service = services.correct_file_day


class UndoFileRegistrationView(views.UndoRegistrationView, VersionStepView):
    register = FILES
    service = services.undo_file_registration


class CorrectFileAbolitionView(views.CorrectAbolitionView, VersionStepView):
    register = FILES
    service = services.correct_file_abolition


class UndoFileAbolitionView(views.UndoAbolitionView, VersionStepView):
    register = FILES
    service = services.undo_file_abolition


class UndoFileWithdrawalView(views.UndoWithdrawalView, VersionStepView):
    service = services.undo_file_withdrawal
