"""Register the switchable feature for audits (監査). The auditor's view of the audit trail is always on."""

from nerima_core.organization.features import Module, register
from nerima_core.web.menu import routes_of
from oversight.audits.models import Audit, AuditFinding, AuditStatus, FindingStatus

register(
    Module(
        "audits", "監査", 42, {*routes_of("audit_list"), "audit", "audit-items", "audit-paper"},
        words="監査項目 監査の資料 監査の結果 監査の記録 監査の事前点検 監査・研修",
        open_cases=lambda: [
            Audit.objects.filter(status=AuditStatus.PLANNED),
            AuditFinding.objects.filter(status__in=[FindingStatus.OPEN, FindingStatus.REPORTED]),
        ],
    )
)  # fmt: skip
