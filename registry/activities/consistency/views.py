"""The list of inconsistencies, and the forms that dismiss one and undo a dismissal."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.http import Http404
from django.urls import path
from django.utils.functional import cached_property

from nerima_core.common import municipality
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules as permissions
from nerima_core.web.columns import DATE, Column
from nerima_core.web.filters import ChipFilter, ParameterFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.menu import in_menu
from nerima_core.web.service_views import ServiceFormView
from registry.activities.consistency import queries, services
from registry.activities.consistency.rules import Inconsistency, Rule, all_rules

_FOUND: ResultCache[list[Inconsistency]] = ResultCache()
_STATES: dict[str, Callable[[Inconsistency], bool]] = {
    "": lambda one: one.dismissal is None,
    "migrated": lambda one: one.dismissal is None and one.is_inherited,
    "dismissed": lambda one: one.dismissal is not None,
}


class CauseFilter(ParameterFilter):
    """The filter that limits the list of register inconsistencies to those with one common cause.

    A home page task that covers several inconsistencies links to it.
    """

    def describe(self, value: str) -> str:
        return "原因が同じもの"


class InconsistencyListView(ListView):
    template_name = "registry/misfit_list.html"
    title = "台帳の点検"
    caption = "現在の状況に合わなくなった記録の一覧。新しい発生日の順。"
    filters = [
        ChipFilter("state", choices=[("", "未対応"), ("migrated", "移行時からのもの"), ("dismissed", "対応不要")]),
        CauseFilter("cause", "原因", pattern="[a-z0-9_-]{1,60}"),
        ParameterFilter("task", "対応", [(queries.OWN, "自分の要対応"), (queries.WATCHED, "所管課の対応待ち")]),
    ]

    def get_columns(self) -> list[Column]:
        columns = [
            Column("対象", "title", link="url"),
            Column("区分", "rule.label", "nowrap"),
            Column("内容", "words"),
            Column("所管課", "department_names"),
            Column("発生日", "since", DATE),
        ]
        is_dismissed = self.values.get("state") == "dismissed"
        return [*columns, Column("対応不要とした理由", "dismissal.reason")] if is_dismissed else columns

    def get_rows(self) -> list[Inconsistency]:
        key = self.today, permissions.reach(self.user), municipality.last_read()
        found = _FOUND.get(key, lambda: queries.of_user(self.user, self.today))
        if cause := self.values.get("cause"):
            found = [one for one in found if one.cause and one.cause.key == cause]
        if side := self.values.get("task"):
            own = queries.own_departments(self.user)
            found = [misfit for misfit in found if queries.task_side(self.user, own, misfit) == side]
            if cause:  # the home page counts the migrated ones in a separate row
                found = [misfit for misfit in found if not misfit.is_inherited]
        self.counts = {("state", state): sum(map(holds, found)) for state, holds in _STATES.items()}
        return list(filter(_STATES[self.values.get("state", "")], found))

    def get_empty(self) -> dict[str, str]:
        return {"title": "該当する事項はありません"}


class DismissForm(ReasonForm):
    # Empty if the inconsistency was already resolved when the page opened; the service then reports that.
    fact = forms.CharField(label="点検した内容", widget=forms.HiddenInput, required=False)


class InconsistencyFormView(ServiceFormView):
    """The base view for a form about one inconsistency in a register row. The URL names the row and the check."""

    template_name = "registry/misfit.html"

    @cached_property
    def rule(self) -> Rule:
        if self.kwargs["rule"] not in all_rules():
            raise Http404
        return all_rules()[self.kwargs["rule"]]

    @cached_property
    def misfit(self) -> Inconsistency | None:
        return queries.of_row(self.rule, self.object, self.today, self.user)

    def get_object(self) -> Any:
        return self.find(self.rule.model.objects.all())

    def get_back_url(self) -> str:
        return self.rule.url_of(self.object)

    def get_breadcrumbs(self) -> list[str]:
        return [self.rule.title_of(self.object), self.get_back_url()]

    def call_service(self, **arguments: Any) -> Any:
        return super().call_service(rule=self.rule.code, **arguments)

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"words": self.misfit.words if self.misfit else services.NO_MISFIT}


class DismissInconsistencyView(InconsistencyFormView):
    form_class = DismissForm
    service = services.dismiss_misfit
    submit_label = "対応不要とする"
    explanation = "ホームの要対応に表示されなくなります。理由は、記録のページと監査の事前点検に表示されます。"
    success_message = "対応不要としました。元になった事実が変わると、再び表示されます。"

    def get_initial(self) -> dict[str, Any]:
        return {"fact": self.misfit.key[-1]} if self.misfit else {}


class UndoDismissalView(InconsistencyFormView):
    form_class = ReasonForm
    service = services.undo_dismissal
    submit_label = "対応不要の取消し"
    explanation = "ホームの要対応に、再び表示されます。"
    success_message = "対応不要を取り消しました。"


urlpatterns = in_menu(
    "misfit_list",
    path("", InconsistencyListView.as_view(), name="misfit_list"),
    path("<slug:rule>/<int:pk>/dismiss/", DismissInconsistencyView.as_view(), name="dismiss_misfit"),
    path("<slug:rule>/<int:pk>/undo-dismissal/", UndoDismissalView.as_view(), name="undo_dismissal"),
)
