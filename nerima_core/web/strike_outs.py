"""The page that strikes a row out."""

from django.contrib import messages
from django.forms import BaseForm
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, resolve_url

from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.organization.strike_outs import StrikeOut, refusal_of, strike_out
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView


class StrikeOutView(ServiceFormView):
    """`as_view(kind=…, list_page=…)`; `explanation` says what goes with the row. Afterwards the list opens."""

    kind: StrikeOut = None  # type: ignore[assignment]  # as_view sets only what the class has
    list_page: tuple[str, str] = ("ホーム", "home")
    template_name = "web/strike_out.html"
    form_class = ReasonForm
    submit_label = "取消し"
    is_destructive = True
    success_message = "「{view.name}」を取り消しました。"

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: int) -> HttpResponseBase:
        """A second click finds the row gone, and is told so."""
        try:
            return super().dispatch(request, *args, **kwargs)
        except Http404:
            history = self.kind.model.history  # type: ignore[attr-defined]
            if not history.filter(id=kwargs["pk"], history_type="-").exists():
                raise
        messages.info(request, "既に取り消されています。")
        return htmx_redirect(request, self.get_next_url(None))

    def get_object(self) -> object:
        """It is named now: afterwards the rows of its name are gone."""
        rows = self.kind.model._default_manager.all()
        is_scoped = f"view_{self.kind.model._meta.model_name}" in rules.RULES
        row = self.find(rows) if is_scoped else get_object_or_404(rows, pk=self.kwargs["pk"])
        self.name, self.heading = str(row), rules.RULES[self.kind.action].label
        return row

    @property
    def subject(self) -> object:
        """The row, if it has a page."""
        return self.object if hasattr(self.object, "get_absolute_url") else None

    def perform(self, form: BaseForm) -> None:
        """Strike it out."""
        strike_out(self.object, kind=self.kind, reason=form.cleaned_data["reason"], actor=self.user)

    def get_next_url(self, result: None) -> str:
        """The row's own page is gone."""
        return resolve_url(self.list_page[1])

    def page_context(self, form: BaseForm) -> dict[str, str]:
        """A refusal is shown before a reason is typed."""
        return {"refusal": "" if form.is_bound else refusal_of(self.object, self.kind, self.user)}
