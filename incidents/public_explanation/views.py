"""The pages that confirm public explanations: one incident's, or all those of a batch or a yearly table together."""

from functools import cached_property
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.decorators import method_decorator
from django.views.decorators.http import require_http_methods

from incidents.cases.views.answering import IncidentFormView
from incidents.duties.standing import duties_of
from incidents.external_documents import drafts
from incidents.models import Incident, StatementKind
from incidents.public_explanation import services
from incidents.public_explanation.audience_texts import PUBLIC, texts_for_audience
from incidents.public_explanation.forms import COPY, ExplanationForm, ExplanationFormBase
from incidents.public_explanation.status import explanation_status, with_unready_explanation
from incidents.public_explanation.steps import outward_documents_due
from incidents.public_explanation.versions import OUTWARD_KINDS, PublicExplanation, public_actor
from incidents.publication import publishing, yearly
from incidents.statements.joint_releases import statements_about
from nerima_core.common import fiscal_year
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.history import conflicts
from nerima_core.history.errors import StalePage
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest

_PREVIEW = "preview"  # name of the buttons that act as tabs
_TABS = {
    StatementKind.NOTICE.value: "本人への通知",
    StatementKind.PRESS_RELEASE.value: "プレスリリース",
    PUBLIC: "公表のページ",
}
_PAGE_LABELS = {"発生日": "発生月", "件数・人数": "影響範囲"}
_MOST_AT_ONCE = 30  # keeps the forms below Django's limit on fields in a request


class ExplanationFormView(IncidentFormView):
    """A base view for an incident's page whose form edits the public explanation."""

    def renewed_form(self) -> ExplanationFormBase:
        """Return the submitted form, ready to resubmit after a conflict, with the texts that another user saved
        meanwhile.
        """
        form: ExplanationFormBase = self.get_form()
        form.renew()
        form.is_valid()
        return form


@method_decorator(with_request_cache, name="get")
class ConfirmExplanationView(ExplanationFormView):
    """The view that edits, previews and confirms an incident's public explanation.

    `?for=` names a kind of document whose parts are required. So are the parts for documents that are due, and for
    those already made if the current explanation has all their parts.
    """

    form_class = ExplanationForm
    form_takes = {"incident": "object", "day": "today", "purposes": "purposes"}
    service = services.confirm_account
    template_name = "incidents/confirm_account.html"
    heading = "対外説明"
    submit_label = "この内容で確定"
    success_message = "対外説明を確定しました（第{result.number}版）。"
    opens_result = False

    @cached_property
    def purposes(self) -> list[str]:
        asked = [kind for kind in OUTWARD_KINDS if kind == self.request.GET.get("for")]
        account = explanation_status(self.object).account
        made = statements_about(self.object).standing().filter(kind__in=OUTWARD_KINDS).values_list("kind", flat=True)
        kept = [kind for kind in made if not account.lacking(kind)] if account else []
        return [*asked, *outward_documents_due(self.object, duties_of(self.object, self.today)), *kept]

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if request.POST.keys() & {_PREVIEW, COPY}:
            return render(request, self.template_name, self.get_context_data(form=self.get_form().unchecked()))
        return super().post(request, *args, **kwargs)

    def page_context(self, form: ExplanationForm) -> dict[str, Any]:
        chosen = [self.request.POST.get(_PREVIEW), self.request.POST.get("tab"), *self.purposes, PUBLIC]
        tab = next(name for name in chosen if name in _TABS)
        context: dict[str, Any] = {"tab": tab, "tabs": _TABS}
        if tab == PUBLIC:
            return context | {"page": page_items(form.account)}
        return context | {"fragment": drafts.preview(self.object, form.account, tab, self.today)}


def page_items(account: PublicExplanation) -> list[tuple[str, str]]:
    """Return the explanation's (label, text) pairs as the public page shows them."""
    items = texts_for_audience(account, PUBLIC) | {"発生元": public_actor(account.actor)}
    return [(_PAGE_LABELS.get(label, label), words) for label, words in items.items()]


@require_http_methods(["GET", "HEAD", "POST"])
@with_request_cache
def confirm_accounts(request: SignedInRequest) -> HttpResponse:
    """Show and confirm the incidents' public explanations that must be ready before they are published together.

    `?period=` selects a periodic publication of incidents, and `?year=` a fiscal year's table of incidents.
    """
    today = timezone.localdate()
    label, back, incidents = _chosen(request)
    incidents = incidents.select_related("kind", "department__parent__parent")
    waiting = with_unready_explanation(list(rules.permitted(incidents, request.user, "confirm_account")))
    sent = request.POST if request.method == "POST" else None
    shown = [row for row in waiting if sent is None or f"{row.pk}-seen" in sent][:_MOST_AT_ONCE]
    forms = {row: ExplanationForm(sent, prefix=str(row.pk), incident=row, day=today) for row in shown}
    is_copy = sent is not None and COPY in sent
    if is_copy:
        forms = {row: form.unchecked() for row, form in forms.items()}
    elif sent is not None and _confirm(request, forms):
        messages.success(request, f"対外説明を{len(forms)}件確定しました。")
        return htmx_redirect(request, request.get_full_path() if len(waiting) > len(forms) else back)
    context = {"label": label, "back": back, "forms": forms, "left": len(waiting) - len(forms)}
    return render_form(request, "incidents/confirm_accounts.html", context, invalid=sent is not None and not is_copy)


def _chosen(request: HttpRequest) -> tuple[str, str, Any]:
    """Return the heading, the back URL and the incidents of the publication that the query string selects.

    `?period=` selects a periodic publication of incidents, and `?year=` a fiscal year's table of incidents.
    """
    today = timezone.localdate()
    if "period" in request.GET:
        period = publishing.period_named(request.GET["period"], today)
        if period is None:
            raise Http404
        back = reverse("publish_batch", query={"period": period.key})
        return f"{period.label}までの一括公表", back, publishing.waiting(Incident.objects.all(), period)
    year = parse_pk(request.GET.get("year", ""))
    year = year if year and fiscal_year.of(today) - 100 < year <= fiscal_year.of(today) else fiscal_year.of(today) - 1
    return f"{fiscal_year.label(year)}の年度別一覧", reverse("incident_year", query={"year": year}), yearly.worded(year)


def _confirm(request: SignedInRequest, forms: dict[Incident, ExplanationForm]) -> bool:
    """Confirm all the forms' explanations and return True, or confirm none, add errors to the forms and
    return False.
    """
    if any(form.errors for form in forms.values()):
        return False
    wordings = {row: form.arguments()["wording"] for row, form in forms.items()}
    try:
        refusals = services.confirm_accounts(wordings, on=timezone.localdate(), actor=request.user)
    except StalePage:
        for form in forms.values():
            if form.cleaned_data["seen"] != form.initial["seen"]:
                form.add_error(None, "画面を開いた後に、事故の内容が変わりました。確認して、再度確定してください。")
                form.renew()
        return False
    for row, refusal in refusals.items():
        conflicts.add_service_error(forms[row], refusal)
    return not refusals
