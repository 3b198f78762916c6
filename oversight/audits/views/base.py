"""What the pages of an audit share."""

from django.db.models import Prefetch, QuerySet

from nerima_core.web.service_views import ServiceFormView
from oversight.audits.models import Audit, AuditFinding, Auditor

LIST_PAGE = ("監査", "audit_list")


def audits_with_parts() -> QuerySet[Audit]:
    """The audits with `team` (who audits) and `found` (their 指摘事項)."""
    team = Prefetch("auditors", Auditor.objects.in_use().select_related("department__parent"), to_attr="team")
    found = Prefetch("findings", AuditFinding.objects.standing().select_related("item"), to_attr="found")
    return Audit.objects.select_related("department__parent").prefetch_related(team, found)


class AuditFormView(ServiceFormView):
    """A form about one audit."""

    queryset = audits_with_parts()
    list_page = LIST_PAGE
