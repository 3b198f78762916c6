"""The view that strikes out (取消し) a row that was registered by mistake."""

from django.contrib import messages
from django.forms import BaseForm
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, resolve_url

from nerima_core.common.views import htmx_redirect
from nerima_core.organization import rules
from nerima_core.organization.strike_outs import StrikeOut, strike_out, strike_out_blocker
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView


class StrikeOutView(ServiceFormView):
    """A view that deletes a row registered by mistake, after prompting for a reason, and then opens the list.

    Configure it with `as_view(kind=…, list_page=…)`. `explanation` tells the user what else is deleted with the row.
    """

    kind: StrikeOut = None  # type: ignore[assignment]  # as_view sets only what the class has
    list_page: tuple[str, str] = ("ホーム", "home")
    template_name = "web/strike_out.html"
    form_class = ReasonForm
    submit_label = "取消し"
    is_destructive = True
    success_message = "「{view.name}」を取り消しました。"

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: int) -> HttpResponseBase:
        """Dispatch the request, but redirect with a message instead of a 404 if the row was already struck out."""
        try:
            return super().dispatch(request, *args, **kwargs)
        except Http404:
            history = self.kind.model.history  # type: ignore[attr-defined]
            if not history.filter(id=kwargs["pk"], history_type="-").exists():
                raise
        messages.info(request, "既に取り消されています。")
        return htmx_redirect(request, self.get_next_url(None))

    def get_object(self) -> object:
        """Return the row to strike out, and store its name now, since the rows that supply the name are deleted too."""
        rows = self.kind.model._default_manager.all()
        is_scoped = f"view_{self.kind.model._meta.model_name}" in rules.RULES
        row = self.find(rows) if is_scoped else get_object_or_404(rows, pk=self.kwargs["pk"])
        self.name, self.heading = str(row), rules.RULES[self.kind.action].label
        return row

    @property
    def subject(self) -> object:
        """The row being struck out if it has a page of its own, else None."""
        return self.object if hasattr(self.object, "get_absolute_url") else None

    def perform(self, form: BaseForm) -> None:
        """Delete the row that was registered by mistake, with the entered reason."""
        strike_out(self.object, kind=self.kind, reason=form.cleaned_data["reason"], actor=self.user)

    def get_next_url(self, result: None) -> str:
        """Return the list's URL, since the row's own page no longer exists."""
        return resolve_url(self.list_page[1])

    def page_context(self, form: BaseForm) -> dict[str, str]:
        """Return the reason, if any, why the row cannot be struck out, so that it is shown before the form is filled
        in.
        """
        return {"refusal": "" if form.is_bound else strike_out_blocker(self.object, self.kind, self.user)}
