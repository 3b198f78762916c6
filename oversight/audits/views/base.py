"""The queryset and base view that the audit pages share."""

from django.db.models import Prefetch, QuerySet

from nerima_core.web.service_views import ServiceFormView
from oversight.audits.models import Audit, AuditFinding, Auditor

LIST_PAGE = ("監査", "audit_list")


def audits_with_parts() -> QuerySet[Audit]:
    """Return all audits, with their current auditors prefetched as `team` and uncancelled findings as `found`."""
    team = Prefetch("auditors", Auditor.objects.in_use().select_related("department__parent"), to_attr="team")
    found = Prefetch("findings", AuditFinding.objects.standing().select_related("item"), to_attr="found")
    return Audit.objects.select_related("department__parent").prefetch_related(team, found)


class AuditFormView(ServiceFormView):
    """The base view for a form that acts on one audit."""

    queryset = audits_with_parts()
    list_page = LIST_PAGE
