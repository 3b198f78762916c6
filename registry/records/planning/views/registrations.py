"""Views that start an activity registration (業務登録) from a proposal and link the proposal's records to it."""

from typing import Any

from nerima_core.web.service_views import ActionView
from registry.activity_filing.question_views import CreateActivityView
from registry.records.planning.services import linking
from registry.records.planning.sheet_values import values_from_sheets
from registry.records.proposals.views.base import PROPOSALS


class StartRegistrationView(CreateActivityView):
    queryset = PROPOSALS
    service = linking.start_registration
    list_page = ("案件", "proposal_list")

    def get_initial(self) -> dict[str, Any]:
        proposed = values_from_sheets(self.object, self.request.GET.get("name", ""))
        return proposed | {"department": self.object.department_id} | super().get_initial()

    def page_context(self, form: Any) -> dict[str, Any]:
        return super().page_context(form) | {"proposal": self.object}


class LinkActivityView(ActionView):
    queryset = PROPOSALS
    service = linking.link_activity
    success_message = "記録票を業務登録に関連付けました。"

    def perform(self) -> Any:
        return self.call_service(**{name: self.request.POST.get(name, "") for name in ("sheet", "activity")})
