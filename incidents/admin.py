"""事故 in the admin: the cases are read-only."""

from dataclasses import replace
from typing import Any

from django import forms
from django.contrib import admin
from django.db.models import QuerySet
from django.urls import reverse

from incidents.cases.forms.case import ReportIncidentForm
from incidents.cases.forms.facts import IncidentForm
from incidents.cases.views.answering import KIND_COLUMN, OCCURRED_COLUMN, TITLE_COLUMN
from incidents.models import Incident, Statement
from incidents.statements.joint_releases import readable_about
from incidents.statements.sheets import code_of
from nerima_core.common import breach_rules
from nerima_core.web.list_admin import ListAdmin
from nerima_core.web.register_admin import RegisterAdminMixin


class PublicationPolicyForm(forms.ModelForm):
    """公表の基準: the heads of the law are ticked by their words."""

    at_once_heads = forms.MultipleChoiceField(
        label="直ちに公表する号",
        choices=[(head.code, f"{head.article}　{head.words}") for head in breach_rules.REPORT_CRITERIA],
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial["at_once_heads"] = self.instance.head_codes

    def clean_at_once_heads(self) -> str:
        """As the column holds them."""
        return ",".join(self.cleaned_data["at_once_heads"])


@admin.register(Incident)
class IncidentAdmin(RegisterAdminMixin, ListAdmin):
    """事故."""

    register, print_route = "incidents", "print_statement"
    paper_paths = ["statements", "joint_releases__statement"]
    columns = [TITLE_COLUMN, KIND_COLUMN, replace(OCCURRED_COLUMN, value="occurred_on")]
    list_display = ["department", "status"]
    list_filter = ["status", "kind"]
    list_select_related = ["kind", "department__parent"]
    search_fields = ["summary", "department__name", "partner__name"]
    sections, rest = [("事故の概要", ReportIncidentForm.field_order), *IncidentForm.SECTIONS], "対応・公表"

    def get_printable(self, user: Any, rows: QuerySet) -> QuerySet:
        """Their statements, but for the dropped and the destroyed ones."""
        return readable_about(super().get_printable(user, rows), user).standing().filter(is_destroyed=False)

    def get_sheet_code(self, row: Statement) -> str:
        """By the statement's kind."""
        return code_of(row)

    def get_print_link(self, row: Statement) -> tuple[str, str]:
        """An incident has several."""
        label = f"{row.kind_name}（{row.get_status_display()}）を印刷"
        return label, reverse(self.print_route, args=[row.incident_id, row.pk])
