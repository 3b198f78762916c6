"""The page that finds requests by a person's name. The name is sent by POST and never stored."""

from typing import Any

from django import forms
from django.http import HttpResponse

from disclosures.requesters.services import name_searches
from disclosures.requesters.views.guarding import ConfidentialMixin
from nerima_core.common.views import render_form
from nerima_core.web.forms import StepForm
from nerima_core.web.service_views import ServiceFormView


class NameSearchForm(StepForm):
    """Form for searching requests by name.

    The field's `secret_` prefix prevents its value from being saved when the session expires (signin.keeping).
    """

    secret_name = forms.CharField(
        label="氏名またはフリガナ",
        max_length=200,
        help_text="姓と名の両方を入力します。空白、異体字、かなとカナは区別しません。代理人の請求は、本人の氏名でも検索できます。",
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )

    def arguments(self) -> dict[str, Any]:
        return {"name": self.cleaned_data["secret_name"]}


class FindRequestsView(ConfidentialMixin, ServiceFormView):
    """Page that searches requests by the name of the requester or data subject (氏名で検索)."""

    template_name = "disclosures/find_requests.html"
    form_class = NameSearchForm
    service = name_searches.find_requests
    heading = "請求者の氏名による検索"
    explanation = "検索したことは変更履歴に、該当した請求は閲覧履歴に記録されます。入力した氏名は、保存されません。"
    list_page = ("開示等請求", "request_list")

    def succeed(self, result: Any) -> HttpResponse:
        """Render the search results directly instead of redirecting, so that no URL can show them again."""
        context = self.get_context_data(found=result, has_searched=True)
        return render_form(self.request, self.template_name, context, invalid=False)

    def get_back_url(self) -> str:
        """Return the URL of the request list."""
        return self.get_breadcrumbs()[1]
