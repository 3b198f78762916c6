"""The page that closes an incident (事故の終了) and lists the commitments that remain open."""

from typing import Any

from django.urls import reverse

from incidents.cases.contractors import owes_consent_check
from incidents.cases.forms.measures import CloseIncidentForm
from incidents.cases.open_commitments import Commitment, open_commitments_of
from incidents.cases.services import reporting
from incidents.cases.views.answering import IncidentFormView
from incidents.duties.standing import duties_of
from incidents.models import StatementSection
from incidents.public_explanation.open_investigations import describe_parts, undecided_parts
from incidents.public_explanation.status import explanation_status, explanation_url
from incidents.statements.joint_releases import readable_statements
from incidents.statements.missing_facts import unlisted_measures
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY


class CloseIncidentView(IncidentFormView):
    form_class = CloseIncidentForm
    form_takes = {"incident": "object"}
    service = reporting.close_incident
    heading, submit_label, success_message = "事故の終了", "対応を終了", "対応を終了しました。"
    template_name = "incidents/close_incident.html"

    def page_context(self, form: CloseIncidentForm) -> dict[str, Any]:
        promises = list(open_commitments_of(self.object, self.user))
        if self.object.held_until:
            promises.append(Commitment("保留した公表の見直し", "", self.object.held_until, "", ""))
        if parts := undecided_parts(self.object, explanation_status(self.object), self.today):
            promises.append(
                Commitment(f"{describe_parts(parts)}の見直し", "", None, "見直し", explanation_url(self.object))
            )
        if owes_consent_check(self.object):
            url = reverse("check_subcontract", args=[self.object.pk])
            promises.append(Commitment(f"再委託の承諾の確認（{self.object.actor_words}）", "", None, "確認", url))
        papers = readable_statements(self.object, self.user)
        for row in papers.with_dispatch().filter(dispatch_stage__in=UNDER_WAY):
            step = "送付" if row.issued_on else "発出（終了後に発出するには、対応中に戻す必要があります）"
            promises.append(Commitment(f"{row.kind_name}の{step}", "", None, "確認", row.get_absolute_url()))
        standing = papers.filter(status__in=(PaperStatus.DRAFT, PaperStatus.ISSUED), is_destroyed=False)
        sections = StatementSection.objects.filter(statement__in=standing, key="measures")
        return {
            "promises": promises,
            "unlisted": unlisted_measures(sections),
            "incident": self.object,
            "notice": duties_of(self.object, self.today).notice,
        }
