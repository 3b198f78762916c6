"""The form that requests a paper from a department."""

from typing import Any

from django import forms

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.validators import reason_text
from nerima_core.web.forms import ECHO, StepForm, area
from registry.records.models import Proposal


class RequestPaperForm(StepForm):
    """資料の提出依頼."""

    due_on = WholeDateField(label="提出期限", widget=forms.TextInput(attrs=ECHO))
    text = forms.CharField(label="依頼の内容", required=False, widget=area(4), validators=[reason_text])

    @staticmethod
    def of(proposal: Proposal) -> dict[str, Any]:
        """The open request, if there is one."""
        return {"due_on": proposal.paper_due_on, "text": proposal.paper_request}
