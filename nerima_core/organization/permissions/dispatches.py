"""Permission rules for approving and sending outgoing documents, and the read access of the privacy office's head."""

from dataclasses import replace

from nerima_core.organization.permissions.grants import EDITS, Grant, Rule, Scope, own, page, ward
from nerima_core.organization.roles import Post, Role

_DRAFTERS = {Role.OFFICE: ward(), Role.SECRETARIAT: Grant(Scope.COUNCIL_PAPERS)}
_SENDERS = {**_DRAFTERS, Role.SYSTEM: ward()}
_APPROVERS = {Role.HEAD: own(), Role.AUDITOR: Grant(Scope.AUDIT_PAPERS)}

DISPATCHES: dict[str, Rule] = {
    "dispatch_list": page("発出簿", Role.OFFICE, Role.SECRETARIAT, Role.AUDITOR),
    "view_dispatch": Rule("決裁・発出の記録の閲覧", {**_SENDERS, Role.HEAD: own(), Role.AUDITOR: ward()}),
    "submit_dispatch": Rule("決裁依頼", _DRAFTERS, reverse="return_dispatch"),
    "withdraw_dispatch": Rule("決裁依頼の取下げ", _DRAFTERS, reverse="submit_dispatch"),
    "approve_dispatch": Rule("書類の決裁", _APPROVERS, reverse="return_dispatch"),
    "return_dispatch": Rule("書類の差戻し", _APPROVERS, needs_reason=True, reverse="submit_dispatch"),
    "refresh_dispatch": Rule("書類への最新の内容の反映", _SENDERS, only=EDITS),
    "record_approval": Rule("決裁の記録", _SENDERS, only=EDITS),
    "record_sending": Rule("送付の登録", _SENDERS, reverse="revoke_sending"),
    "revoke_sending": Rule("送付の登録の取消し", _SENDERS, needs_reason=True, reverse="record_sending"),
    "record_return": Rule("返戻の登録", _SENDERS, reverse="revoke_return"),
    "revoke_return": Rule("返戻の登録の取消し", _SENDERS, needs_reason=True, reverse="record_return"),
    # This only creates a draft, which can be discarded like any other.
    "correct_dispatch": Rule("訂正の書類の作成", _SENDERS, only=EDITS),
    "cancel_dispatch": Rule(
        "発出した書類の取消し",
        _SENDERS,
        needs_reason=True,
        final="書類とPDFは、取消しの印を付けて保管します。必要な場合は、改めて作成します。",
    ),
}

# Read-only actions that the office's head may perform across the municipality. Names are revealed, and the access is
# logged, as for the office's staff.
OFFICE_HEAD_READS = frozenset(
    {
        "dispatch_list", "view_dispatch",
        "request_list", "request_figures", "view_disclosurerequest", "view_referral", "view_request_outcome",
        "read_request_subject", "look_at_requester", "view_letter", "print_letter", "export_letter", "print_enclosure",
        "print_address", "appeal_report_pdf", "print_erasure",
        "complaint_list", "view_complaint", "read_complaint", "look_at_complainant",
        "visit_finding_list", "view_visitfinding",
        "incident_list", "view_incident", "incident_year",
        "print_incident_year", "export_incident_year", "view_statement", "print_statement", "export_statement",
        "copy_statement", "spread_list", "view_spread", "view_spreadanswer",
        "annual_report", "annual_report_trends", "annual_report_pictures", "print_annual_report",
        "export_annual_report", "carried_over_list", "view_carriedoveryear", "matter_list", "view_commissionmatter",
        "view_auditpaper", "print_audit_paper", "view_councilletter", "print_council_letter", "export_council_letter",
        "read_speech", "view_followup",
    }
)  # fmt: skip


def with_office_head(action: str, rule: Rule) -> Rule:
    """Return `rule` with the privacy office's permission also given to its head, if `action` is in
    `OFFICE_HEAD_READS`.
    """
    if action not in OFFICE_HEAD_READS:
        return rule
    return replace(rule, grants={**rule.grants, Post.OFFICE_HEAD: rule.grants[Role.OFFICE]})
