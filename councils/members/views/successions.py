"""The page that replaces a member with a successor (交代)."""

from django.urls import reverse

from councils.members.forms.successions import SuccessionForm
from councils.members.services.members import CameOutside, SameSurname
from councils.members.services.successions import replace_member
from councils.members.views.members import SeatFormView
from councils.models import Appointment


class ReplaceMemberView(SeatFormView):
    form_class = SuccessionForm
    service = replace_member
    heading = "{object}の交代"
    explanation = "後任は、前任の残りの期間と名簿の順を引き継ぎ、交代の日以後の終了していない会議の出欠に加わります。"
    submit_label = "交代を登録"
    success_message = "{object}の後任に、{result}を登録しました。発出済みの開催通知は、再発出して送付してください。"
    error_fields = {CameOutside: "starts_on", SameSurname: "distinction"}

    def get_next_url(self, result: Appointment) -> str:
        return reverse("view_member", args=[result.member_id])
