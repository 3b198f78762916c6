"""Views for migrating to this application: carried-over figures (移行値), and declaring registers complete."""

from typing import Any

from django.db.models import F
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.chart_tables import exported_label
from nerima_core.common.paging import ListPage
from nerima_core.common.year_input import requested_year
from nerima_core.exchange import registers
from nerima_core.exchange.services import may_import
from nerima_core.organization import features, rules
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from nerima_privacy.reports.carry_over_forms import DeclareRegistersForm, EditCarriedOverForm, RecordCarriedOverForm
from nerima_privacy.reports.models import CARRIED_FIGURES, CarriedOverYear
from nerima_privacy.reports.provenance import section_of
from nerima_privacy.reports.resources import CODE
from nerima_privacy.reports.services import carry_over as services

_FIGURES_HELP = (
    "移行前に集計した年度の数を入力します。入力した数は、台帳の件数に代えて、運用状況に記載します。"
    "空欄の数は、台帳から集計します。"
)


class CarriedOverListView(ListView):
    template_name = "reports/carried_over_list.html"
    title = "移行値"
    caption = "移行前の年度の数。新しい年度の順。"
    queryset = CarriedOverYear.objects.all()

    def get_columns(self) -> list[Column]:
        route = "edit_carried_over" if rules.may(self.user, "edit_carried_over") else ""

        def link(row: CarriedOverYear) -> str:
            return reverse(route, args=[row.pk]) if route else row.get_absolute_url()

        return [
            Column("年度", lambda row: fiscal_year.label(row.fiscal_year), "nowrap", link=link, order=F("fiscal_year")),
            *(
                Column(label, code, NUMBER, export_label=exported_label(label))
                for code, label in CARRIED_FIGURES.items()
                if features.is_on(section_of(code))
            ),
            Column("出典", "source"),
        ]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"may_import": may_import(self.user, registers.get(CODE))}

    def get_empty(self) -> dict[str, str]:
        return {"why": "移行前の年度の数を登録するか取り込むと、運用状況と年度の推移に表示されます。"}


class CarriedOverFormView(ServiceFormView):
    explanation = _FIGURES_HELP
    list_page = ("移行値", "carried_over_list")
    success_url = "carried_over_list"
    success_message = "{result}を保存しました。"

    @property
    def subject(self) -> None:
        """Always None, because the user comes from the list and not from a row's own page."""


class RecordCarriedOverView(CarriedOverFormView):
    form_class = RecordCarriedOverForm
    service = services.record_carried_over
    heading = "移行値の登録"
    submit_label = "登録"


class EditCarriedOverView(CarriedOverFormView):
    queryset = CarriedOverYear.objects.all()
    form_class = EditCarriedOverForm
    service = services.edit_carried_over
    heading = "{object}の編集"


class DeclareRegistersView(ServiceFormView):
    form_class = DeclareRegistersForm
    form_takes = {"completions": "completions", "today": "today"}
    service = services.declare_registers
    heading = "台帳の登録完了"
    explanation = (
        "台帳ごとに、漏れなく登録されている最初の年度を選択します。その年度から、運用状況は台帳の件数を確定した数として"
        "表示し、登録がなければ0件とします。未完了の台帳とそれより前の年度の件数は、「未確定」と表示します。"
        "発行済みの運用状況は変わりません。"
    )
    list_page = ("運用状況", "annual_report")

    @property
    def completions(self) -> services.Completions:
        """Which registers have been declared fully entered. It is reread on each access, to detect edit conflicts."""
        return services.Completions.read()

    def get_back_url(self) -> str:
        """Return the URL of the annual report page, for the year in the query string."""
        year, _error = requested_year(self.request.GET.get("year", ""), self.today)
        return reverse("annual_report", query={"year": year} if year else None)

    def get_initial(self) -> dict[str, Any]:
        return DeclareRegistersForm.of(self.completions)
