"""The pages that set up a body and the categories of its members."""

from councils.members.forms.bodies import BodyForm, CategoriesForm
from councils.members.services import bodies as services
from councils.members.views.members import RosterFormView
from councils.models import Body


class CreateBodyView(RosterFormView):
    form_class = BodyForm
    service = services.create_body
    heading = "審議体の登録"
    explanation = "審議会や審査会を登録します。登録後の名称や定めの変更は、管理者がマスタ管理で行います。"
    submit_label = "登録"
    success_message = "「{result}」を登録しました。続けて委員を登録してください。"
    template_name = "councils/roster_setup.html"

    def page_context(self, form: object) -> dict[str, object]:
        return {"registered": [(one, one.name) for one in Body.objects.all()], "strike_out": "strike_out_body"}


class EditMemberCategoriesView(RosterFormView):
    form_class = CategoriesForm
    service = services.edit_member_categories
    heading = "委員の区分"
    explanation = "名称を変更すると、登録済みの委員の区分も新しい名称で表示されます。"
