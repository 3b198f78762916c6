"""The pages that undo a step of a meeting."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponse

from councils.meetings.forms.meetings import UndoCancellationForm
from councils.meetings.services import meeting_undos
from councils.meetings.views.steps import MeetingFormView
from nerima_core.web.forms import ReasonForm


class MeetingUndoView(MeetingFormView):
    form_class: Any = ReasonForm
    submit_label = "取消し"
    is_destructive = True
    success_message = "{view.title}を行いました。"


class UndoOpeningView(MeetingUndoView):
    service = meeting_undos.undo_opening
    heading = "開会の取消し"
    explanation = "開会前の状態に戻します。記録した出欠は残り、会議を延期または中止すると未入力に戻ります。"


class ReopenMeetingView(MeetingUndoView):
    service = meeting_undos.reopen_meeting
    heading = "閉会・流会の取消し"
    explanation = "終了前の状態に戻します。閉会または流会の際に持ち越した議題は未審議に戻り、所管課に通知します。"


class UndoCancellationView(MeetingUndoView):
    form_class = UndoCancellationForm
    service = meeting_undos.undo_cancellation
    heading = "中止の取消し"
    explanation = "議題と資料を中止前の状態に戻し、所管課に通知します。委員には、事務局から連絡してください。"

    def succeed(self, result: Any) -> HttpResponse:
        if titles := "".join(f"「{item}」" for item in result):
            messages.warning(self.request, f"{titles}は、中止後に取扱いが変わったため、次第に戻していません。")
        return super().succeed(result)
