"""相手方の台帳のページ: the list and the form."""

from copy import copy
from datetime import date
from functools import partial
from typing import Any

from django.db.models import OuterRef, Q
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html

from nerima_core.common.expressions import CountOf
from nerima_core.organization import rules
from nerima_core.web.columns import Column, ColumnKind, extra_column, text_list_column
from nerima_core.web.filters import SearchFilter
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from registry.records.contracts.forms.partners import PartnerForm
from registry.records.contracts.services import partners
from registry.records.models import Partner
from registry.records.partners.affected_sheets import affected_sheets
from registry.records.register.companies import may_read_contact
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, RecordKind


def _count(kind: RecordKind, day: date) -> CountOf:
    """A sheet that was written before its partner was registered has only the name."""
    named = Q(partner=OuterRef("pk")) | Q(partner=None, partner_name=OuterRef("name"))
    return CountOf(kind.model.objects.as_of(day).filter(named))


def _coming_name(partner: Partner) -> str:
    coming = partner.coming_name(timezone.localdate())
    return format_html(' <span class="two">{}</span>', coming) if coming else ""


class PartnerListView(ListView):
    title = "相手方の台帳"
    caption = "相手方の一覧。名称の順。"
    queryset = Partner.objects.select_related("successor")
    columns = [
        Column(
            "名称",
            lambda partner: partner.name_on(timezone.localdate()),
            link=True,
            below=_coming_name,
            expression="name",
        ),
        Column("住所", lambda partner: partner.address_on(timezone.localdate()), expression="address"),
        text_list_column("認証", lambda partner: [row["name"] for row in partner.certifications], kind=ColumnKind.TEXT),
        Column("承継先", lambda partner: partner.successor and partner.successor.name, expression="successor__name"),
    ]
    filters = [SearchFilter(label="名称または住所で検索", fields=("name", "address", "former_names"))]
    clearable = False
    create = ("create_partner", "相手方を登録")

    def get_columns(self) -> list[Column]:
        """With the numbers of its records in force today."""
        kinds = [kind for kind in (OUTSOURCING, LINKAGE, PROVISION) if rules.may(self.user, kind.list_page)]
        counts = {f"{kind.short}の件数": partial(_count, kind, self.today) for kind in kinds}
        return [
            *self.columns,
            *(extra_column(label, one, ColumnKind.NUMBER, group="記録票") for label, one in counts.items()),
        ]

    def get_empty(self) -> dict[str, str]:
        if words := self.values.get("q"):
            return {
                "title": "該当する相手方はありません",
                "why": "再委託先や経由先としてのみ記載された事業者は、この台帳にありません。",
                "url": reverse("flow_map", query={"q": words}),
                "action": "情報の流れで検索",
            }
        return {
            "title": "登録した相手方はありません",
            "why": "記録票が受理されると、その相手方がこの台帳に登録されます。",
        }

    def get_column_sets(self) -> dict[str, list[str]]:
        return {"記録票の件数を表示": [one.name for one in self.query.columns if one.is_extra]}


def affected_context(partner: Partner, day: date) -> dict[str, Any]:
    """Return the context of records/_partner_sheets.html."""
    affected = affected_sheets(partner, day)
    return {"affected": affected, "affected_heading": f"「{partner}」の記録票（{len(affected)}件）"}


class CreatePartnerView(ServiceFormView):
    form_class = PartnerForm
    service = partners.create_partner
    creates = True
    template_name = "records/partner_form.html"
    success_message = "相手方を登録しました。"
    list_page = ("相手方の台帳", "partner_list")

    def form_options(self) -> dict[str, Any]:
        return {"may_rename": rules.may(self.user, "rename_partner"), "has_contact": False}

    def perform(self, form: Any) -> Any:
        return self.call_service(values=form.values())


class EditPartnerView(ServiceFormView):
    form_class = PartnerForm
    service = partners.edit_partner
    template_name = "records/partner_form.html"
    success_message = "相手方を保存しました。"
    queryset = Partner.objects.all()
    context_object_name = "partner"

    def form_options(self) -> dict[str, Any]:
        return {
            "instance": copy(self.object),
            "may_rename": rules.may(self.user, "rename_partner"),
            "has_contact": may_read_contact(self.user, self.object),
        }

    def page_context(self, form: PartnerForm) -> dict[str, Any]:
        return affected_context(self.object, self.today) if "name" in form.fields else {}

    def perform(self, form: Any) -> Any:
        return self.call_service(values=form.values(), lock=form.cleaned_data["lock"])
