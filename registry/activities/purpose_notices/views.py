"""The list of collecting forms (帳票) in use, and the page that edits a form's purpose notice."""

from typing import Any

from django.db.models import BooleanField, Case, Q, When
from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.filters import OWN, ChipFilter, SearchFilter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView
from registry.activities.models import ActivityVersion, CollectingForm
from registry.activities.purpose_notices import services
from registry.activities.purpose_notices.forms import NoticeForm

_FORMS = CollectingForm.objects.select_related("version__department__parent")
_MISSING = Q(purpose_notice="", notice_exception="")
_ENTERED = {False: "未登録", True: "登録済"}


class CollectingFormListView(ListView):
    """Lists the collecting forms of the activities in force, those without a purpose notice first."""

    template_name = "registry/collecting_form_list.html"
    title = "帳票"
    caption = "登録済みの業務が収集に用いる帳票。利用目的の明示が未登録のもの、業務の順。"
    queryset = _FORMS.in_use().annotate(
        is_entered=Case(When(_MISSING, then=False), default=True, output_field=BooleanField())
    )
    ordering = ["is_entered", "version__name", "position", "pk"]
    columns = [
        Column("帳票の名称", "name"),
        Column("版", "edition"),
        Column("業務の名称", "version.name", link=link_to("view_activity", "version.activity_id")),
        Column("所管課", "version.department.full_name"),
        Column(
            "利用目的の明示",
            lambda form: _ENTERED[form.is_entered],
            "nowrap",
            expression="is_entered",
            kind=ColumnKind.YES_NO,
            choices=_ENTERED,
        ),
        Column("文言", "purpose_notice"),
        Column("明示しない理由", "get_notice_exception_display"),
    ]
    filters = [
        SearchFilter(label="帳票、業務の名称で検索", fields=("name", "version__name")),
        OWN,
        ChipFilter("notice", choices=[("missing", "明示が未登録")]),
    ]

    def get_queryset(self) -> Any:
        return super().get_queryset().filter(version__in=ActivityVersion.objects.as_of(self.today))

    def filter_notice(self, rows: Any, value: str) -> Any:
        return rows.filter(_MISSING)

    def page_context(self, page: Any) -> dict[str, Any]:
        shown = CollectingForm.objects.filter(pk__in=[form.pk for form in page.rows])
        return {"editable": set(rules.permitted(shown, self.user, services.ACTION).values_list("pk", flat=True))}


class EditPurposeNoticeView(ServiceFormView):
    queryset = _FORMS
    form_class = NoticeForm
    service = services.edit_purpose_notice
    heading = "利用目的の明示"
    explanation = "「{object.version.name}」の帳票「{object}」について、文言または明示しない理由を入力します。"
    list_page = ("帳票", "collecting_form_list")

    @property
    def subject(self) -> None:
        """Always None, because a collecting form (帳票) has no page of its own to link to."""

    def get_next_url(self, result: Any) -> str:
        own = "" if rules.may_in_state(self.user, services.ACTION, "registered") else "?own=1"
        return reverse("collecting_form_list") + own
