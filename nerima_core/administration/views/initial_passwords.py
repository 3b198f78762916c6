"""The page that issues initial passwords in bulk (初期パスワードの一括発行) and lets the issuer download them."""

from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse

from nerima_core.administration import initial_passwords
from nerima_core.common.views import download
from nerima_core.files.private import LIFETIME_WORDS, Expired
from nerima_core.organization.initial_passwords import needs_approval, users_needing_password
from nerima_core.web.forms import StepForm, textarea_field
from nerima_core.web.service_views import ServiceFormView

_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_EXPIRED = (
    f"この一覧は、保存期間（{LIFETIME_WORDS}）が経過したため削除しました。"
    "「初期パスワードの発行」で、発行済みの利用者を含めて再発行してください。"
)
_NAMED = 30


class FirstPasswordsForm(StepForm):
    """Asks for the reason for issuing initial passwords, and whether to reissue those that were never used."""

    reason = textarea_field("理由", 2, help_text="変更履歴に記録され、監査にも通知されます。")
    again = forms.BooleanField(
        label="発行済みの利用者にも再発行する",
        required=False,
        help_text="一覧を紛失した場合に選択します。ログインしたことがある利用者のパスワードは変わりません。",
    )


class IssueFirstPasswordsView(ServiceFormView):
    """Starts the job that issues initial passwords. With `?list=`, downloads the resulting list instead."""

    template_name = "organization/first_passwords.html"
    form_class = FirstPasswordsForm
    service = initial_passwords.start
    heading = initial_passwords.TITLE
    submit_label = "発行"
    success_message = ""
    list_page = ("担当と異動", "people_list")

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Show the form, or with `?list=` download the issued passwords (410 if the list has expired)."""
        if "list" not in request.GET:
            return super().get(request, *args, **kwargs)
        try:
            return download(initial_passwords.issued_list(self.user, request.GET["list"]), "初期パスワード.xlsx", _XLSX)
        except Expired:
            return render(request, "409.html", {"message": _EXPIRED}, status=410)

    def get_next_url(self, result: Any) -> str:
        """Return the URL of the started job's page."""
        return reverse("view_job", args=[result.pk])

    def page_context(self, form: Any) -> dict[str, Any]:
        """Add the number and first few names of the users who would get a password, and notes for the issuer."""
        names = list(users_needing_password().exclude(pk=self.user.pk).values_list("name", flat=True))
        return {
            "count": len(names),
            "names": names[:_NAMED],
            "needs_approval": needs_approval(self.user),
            "has_directory": bool(settings.OIDC_SERVER or settings.LDAP_SERVER),
            "lifetime": LIFETIME_WORDS,
        }
