"""案件と記録票 in the admin: read-only, with 様式を印刷."""

from typing import Any

from django.contrib import admin
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse

from nerima_core.organization.admin_filters import SectionFilter
from nerima_core.web.list_admin import ListAdmin
from nerima_core.web.register_admin import RegisterAdminMixin
from nerima_core.web.version_admin import RegisterVersionAdmin
from registry.activities.custom_fields.lists import CustomFieldsAdmin
from registry.records.contracts.views.partners import PartnerListView
from registry.records.importing.registration import RECORD_RESOURCES
from registry.records.models import (
    Partner,
    Precedent,
    Proposal,
    Survey,
    SurveySheet,
)
from registry.records.models.partners import CONTACT_FIELDS
from registry.records.proposals.views.lists import ProposalListView
from registry.records.register.admin_filters import filters_of
from registry.records.register.views.record_columns import COLUMNS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind
from registry.records.sheets.registration import BATCHES
from registry.records.surveys import sheets as survey_sheets
from registry.records.surveys.views.surveys import SurveyListView

_BUSINESS = ("業務・所管課・責任者", ["activity", "activity_number", "department_name", "activity_name", "responsible"])


class RecordAdmin(RegisterAdminMixin, CustomFieldsAdmin, RegisterVersionAdmin):
    """記録票: every version, so with its state and when it is in force."""

    list_display = ["status", "valid_from", "valid_to"]
    list_select_related = ["activity"]
    print_route = "print_record"
    kind: Any

    def get_list_filter(self, request: HttpRequest) -> list[object]:
        return [*super().get_list_filter(request), *filters_of(self.kind), "status", "route"]

    def get_print_link(self, row: Any) -> tuple[str, str]:
        """The route names the kind."""
        return "様式を印刷", reverse(self.print_route, args=[self.kind, row.pk])


for code, resource in RECORD_RESOURCES.items():
    kind = resource.kind
    admin.site.register(
        kind.model,
        RecordAdmin,
        kind=kind,
        register=code,
        batch=BATCHES[kind.code],
        identity=kind.identity,
        lookup=f"{kind.identity}__versions",
        exclude=[kind.identity],
        columns=COLUMNS[kind.code],
        search_fields=[name for name in ("activity_number", "subject", "work") if name in kind.editable],
        sections=[_BUSINESS, (kind.label, kind.editable)],
    )


@admin.register(Partner)
class PartnerAdmin(RegisterAdminMixin, ListAdmin):
    """相手方."""

    register, columns, list_select_related = "partners", PartnerListView.columns, ["successor"]
    list_filter = [SectionFilter]

    def lookup_allowed(self, lookup: str, value: str, request: HttpRequest) -> bool:
        """Reject a filter on the contact for incidents, because its results would give the hidden value away."""
        return lookup.split("__")[0] not in CONTACT_FIELDS and super().lookup_allowed(lookup, value, request)

    def rows_of(self, departments: set[int]) -> Q:
        condition = Q()
        for record_kind in (OUTSOURCING, LINKAGE, PROVISION):
            condition |= Q(pk__in=_records_of(record_kind, departments).values("partner"))
        return condition


@admin.register(Precedent)
class PrecedentAdmin(ListAdmin):
    list_display = ["providing_name", "using_name", "criterion", "added_on"]
    list_filter = [SectionFilter]
    staff_page = ("criterion_list",)

    def rows_of(self, departments: set[int]) -> Q:
        uses = _records_of(OUT_OF_PURPOSE, departments).values("use")
        provisions = _records_of(PROVISION, departments).values("provision")
        return Q(use__in=uses) | Q(provision__in=provisions)


def _records_of(record_kind: RecordKind, departments: set[int]) -> QuerySet:
    """Return the departments' records without their drafts, which not every user of the admin may see."""
    return record_kind.model.objects.filter(record_kind.model.owned_by(departments), valid_from__isnull=False)


admin.site.register(
    Proposal,
    ListAdmin,
    columns=ProposalListView.columns,
    list_filter=["status"],
    list_select_related=["department__parent", "transferred_to__parent"],
    search_fields=["department__name"],
)
admin.site.register(
    Survey, ListAdmin, columns=SurveyListView.columns, list_filter=["status"], department_path="sheets__department"
)


@admin.register(SurveySheet)
class SurveySheetAdmin(RegisterAdminMixin, ListAdmin):
    sheet = survey_sheets.CODE
    print_route = "print_survey_sheet"
    list_display = ["survey", "department", "status", "submitted_on"]
    list_filter = ["status"]
    search_fields = ["department__name"]
