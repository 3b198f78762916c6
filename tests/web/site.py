"""Pages over 相手方 that use each part of the web layer, under names that the permission table has."""

from datetime import date

from django import forms
from django.core.exceptions import ValidationError
from django.urls import include, path

from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.filters import ChipFilter, LinkFilter, SearchFilter, SelectFilter
from nerima_core.web.forms import StepForm
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ActionView, ServiceFormView
from registry.records.models import Partner


class TrialListView(ListView):
    title = "見本"
    queryset = Partner.objects.all()
    ordering = ["name"]
    columns = [
        Column("番号", lambda row: 1234, NUMBER),
        Column("名称", "name", link=True, is_main=True, tooltip="address"),
        Column("登録日", lambda row: date(2022, 4, 1) if row.address == "北" else None, export_label="日"),
    ]
    filters = [
        SearchFilter(label="探す", fields=("name", "address")),
        SelectFilter("place", "場所", [("北", "北区"), ("南", "南区")], field="address"),
        ChipFilter("initial", choices=[("甲", "甲で始まる")]),
        LinkFilter("pk", queryset=Partner.objects.all()),
    ]
    create = ("create_partner", "登録する")

    def filter_initial(self, rows, value):
        return rows.filter(name__startswith=value)

    def filter_pk(self, rows, partner):
        return rows.filter(pk=partner.pk)


class Taken(DomainError):
    pass


class RenameForm(StepForm):
    name = forms.CharField(label="名称")
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @staticmethod
    def of(partner):
        return {"name": partner.name, "lock": partner.lock}


REFUSALS = {
    "業務": DomainError("できません。"),
    "欄": ValidationError({"name": "名称が誤りです。"}),
    "ほかの欄": ValidationError({"address": "住所が誤りです。"}),
    "使用中": Taken("使われています。"),
}


def rename(partner, *, name="業務", lock=None, on, actor):
    if name in REFUSALS:
        raise REFUSALS[name]
    if lock != partner.lock:
        raise StaleEdit(partner)
    return f"{name} {on:%Y} {actor.username}"


class RenameView(ServiceFormView):
    queryset = Partner.objects.all()
    form_class = RenameForm
    service = rename
    heading = "{object.name}の改称"
    success_message = "{result}"
    error_fields = {Taken: "name"}


class RefusedView(ActionView):
    queryset = Partner.objects.all()
    permission = "edit_partner"
    service = rename


urlpatterns = [
    path("", include("nerima_privacy.urls")),
    path("trial/", TrialListView.as_view(), name="partner_list"),
    path("trial/<int:pk>/", RenameView.as_view(), name="edit_partner"),
    path("trial/<int:pk>/refused/", RefusedView.as_view(), name="edit_partner"),
]
