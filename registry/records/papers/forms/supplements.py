"""The form that requests a paper from a department."""

from typing import Any

from nerima_core.web.forms import StepForm, date_field, textarea_field
from registry.records.models import Proposal


class RequestPaperForm(StepForm):
    """The form for asking a department to submit a paper by a due date (資料の提出依頼)."""

    due_on = date_field("提出期限")
    text = textarea_field("依頼の内容", rows=4, required=False)

    @staticmethod
    def of(proposal: Proposal) -> dict[str, Any]:
        """Return the form's initial values from the proposal's open request for a paper, if it has one."""
        return {"due_on": proposal.paper_due_on, "text": proposal.paper_request}
