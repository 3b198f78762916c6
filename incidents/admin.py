"""事故 in the admin: kinds, causes and policies are edited here; the cases are read-only."""

from typing import Any

from django import forms
from django.contrib import admin
from django.db.models import QuerySet
from django.urls import reverse

from common import leaks
from incidents.models import CauseCode, Incident, IncidentKind, LeakPolicy, PublicationPolicy, Statement
from incidents.statements.joint_releases import readable_about
from incidents.statements.sheets import code_of
from organization.admin_base import ReadOnlyAdmin, ReferenceAdmin
from web.register_admin import RegisterAdminMixin


class PublicationPolicyForm(forms.ModelForm):
    """公表の基準: the heads of the law are ticked by their words."""

    at_once_heads = forms.MultipleChoiceField(
        label="直ちに公表する号",
        choices=[(head.code, f"{head.article}　{head.words}") for head in leaks.HEADS],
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
class IncidentAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """事故."""

    register, print_route = "incidents", "print_statement"
    list_display = ["title", "kind", "status", "department"]
    list_select_related = ["kind", "department"]
    search_fields = ["title", "summary"]

    def get_printable(self, user: Any, rows: QuerySet) -> QuerySet:
        """Their statements, but for the dropped and the destroyed ones."""
        return readable_about(super().get_printable(user, rows), user).standing().filter(is_destroyed=False)

    def get_sheet_code(self, row: Statement) -> str:
        """By the statement's kind."""
        return code_of(row)

    def get_print_link(self, row: Statement) -> tuple[str, str]:
        """An incident has several."""
        label = f"{row.get_kind_display()}（{row.get_status_display()}）を印刷"
        return label, reverse(self.print_route, args=[row.incident_id, row.pk])


admin.site.register(IncidentKind, ReferenceAdmin, list_display=["name", "position", "valid_from", "valid_to"])
admin.site.register(CauseCode, ReferenceAdmin, list_display=["name", "position", "valid_from", "valid_to"])
admin.site.register(
    LeakPolicy, ReferenceAdmin, list_display=["basis", "names_ordinance_care", "valid_from", "valid_to"]
)
admin.site.register(
    PublicationPolicy,
    ReferenceAdmin,
    form=PublicationPolicyForm,
    list_display=["basis", "batch_months", "by_decision", "valid_from", "valid_to"],
)
