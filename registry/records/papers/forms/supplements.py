"""The form that requests a paper from a department."""

from typing import Any

from nerima_core.web.forms import StepForm, day_box, text_box
from registry.records.models import Proposal


class RequestPaperForm(StepForm):
    """資料の提出依頼."""

    due_on = day_box("提出期限")
    text = text_box("依頼の内容", rows=4, required=False)

    @staticmethod
    def of(proposal: Proposal) -> dict[str, Any]:
        """The open request, if there is one."""
        return {"due_on": proposal.paper_due_on, "text": proposal.paper_request}
