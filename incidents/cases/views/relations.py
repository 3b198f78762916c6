"""The pages that link an incident with another case."""

from typing import Any

from django.contrib import messages
from django.db.models import Model

from incidents.cases.forms.relations import KnowingDayForm, LinkIncidentForm, RelatedIncidentForm
from incidents.cases.organs import organs_of, related_incidents
from incidents.cases.services import relations as services
from incidents.cases.source_cases import earlier_day
from incidents.cases.views.answering import INCIDENTS, LIST_PAGE, IncidentFormView
from incidents.models import Incident, IncidentStatus
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView


class LinkIncidentView(ServiceFormView):
    """Links a case to an incident that is reported already. `incident_field` is the case's foreign key."""

    form_class = LinkIncidentForm
    incident_field = "incident"
    heading = "報告済みの事故との関連付け"
    submit_label = "関連付けを保存"

    def get_explanation(self) -> str:
        linked = getattr(self.object, self.incident_field)
        if linked and rules.may_on(self.user, "view_incident", linked):
            return f"現在は、「{linked}」に関連付けています。"
        return "同じ事態が既に事故として報告されている場合に選択します。事故の件数は増えません。"

    def form_options(self) -> dict[str, Any]:
        incidents = services.linkable_incidents(self.user, self.today)
        if isinstance(self.object, Incident):
            incidents = incidents.exclude(pk=self.object.pk)
        return {"incidents": incidents, "is_linked": getattr(self.object, self.incident_field) is not None}

    def get_success_message(self, result: Model) -> str:
        return "事故に関連付けました。" if getattr(result, self.incident_field) else "関連付けを解除しました。"

    def get_next_url(self, result: Model) -> str:
        """Return the incident's URL if a linked case shows that the incident was known earlier than recorded.

        An earlier date shortens the reporting deadlines, so a warning may be added too. Otherwise, or if the user may
        not view such cases, return the back URL.
        """
        incident = getattr(result, self.incident_field)
        earlier = incident and earlier_day(incident)
        if not earlier or not rules.may(self.user, earlier.origin.view_action):
            return self.get_back_url()
        if incident.status == IncidentStatus.CLOSED:
            messages.warning(self.request, f"{earlier}起算日を改める場合は、事故の終了を取り消してください。")
        elif incident.status == IncidentStatus.REPORTED or not rules.may(self.user, "review_knowing_day"):
            messages.warning(self.request, f"{earlier}報告期限が早まることがあります。")
        return str(incident.get_absolute_url())


class LinkRelatedIncidentView(LinkIncidentView):
    queryset = INCIDENTS
    list_page = LIST_PAGE
    service = services.link_related_incident
    incident_field = "related_to"
    heading = "他の実施機関の事故との関連付け"


class ReportRelatedIncidentView(IncidentFormView):
    form_class = RelatedIncidentForm
    service = services.report_related_incident
    creates = True
    heading = "他の実施機関の事故の登録"
    submit_label = "別の事故として登録"
    template_name = "incidents/report_related_incident.html"
    explanation = (
        "報告と本人への通知は、実施機関ごとに行います。元の事故の内容を複写しています。"
        "件名、内容および個人情報の項目は、この実施機関のものに改めてください。"
    )

    def form_options(self) -> dict[str, Any]:
        return {"actor": self.user, "may_accept": True}

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"department": self.url_query.get("department")}

    def page_context(self, form: RelatedIncidentForm) -> dict[str, Any]:
        return {"incidents": related_incidents(self.object)}

    def get_success_message(self, result: Incident) -> str:
        message = f"{organs_of(result)[0]}の事故として登録しました。"
        if len(organs_of(self.object)) > 1:
            message += "元の事故の所管と件数・人数から、この実施機関の分を除いてください。"
        return message


class ReviewKnowingDayView(IncidentFormView):
    form_class = KnowingDayForm
    service = services.review_knowing_day
    heading = "起算日の確認"
    submit_label = "起算日を確定"

    def prepare(self) -> None:
        super().prepare()
        self.earlier = earlier_day(self.object)

    def get_explanation(self) -> str:
        return str(self.earlier or "関連する記録に、起算日より前の未確認の日付はありません。")

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"day": self.earlier.day.isoformat() if self.earlier else ""}
