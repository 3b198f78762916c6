"""The view for entering the reason for a late filing (事後届出)."""

from registry.records.proposals.forms.steps import LateReasonForm
from registry.records.proposals.services import late_reasons
from registry.records.proposals.views.base import ProposalFormView


class ExplainLateFilingView(ProposalFormView):
    template_name = "web/step.html"
    context_object_name = "object"
    form_class = LateReasonForm
    service = late_reasons.explain_late_filing
    heading = "事後届出の理由"
    explanation = "提出より前に開始した理由を入力します。案件のページと、「通常と異なる操作」の一覧に表示されます。"
    success_message = "事後届出の理由を保存しました。"
