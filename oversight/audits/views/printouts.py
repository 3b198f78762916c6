"""Prints an audit's result and a finding's improvement report (改善報告) as PDFs, from the current data."""

from datetime import date

from django.http import HttpResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common.templatetags.wording import wareki_plain
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.printing import output, pdf
from nerima_core.printing.responses import pdf_response
from oversight.audits.methods import is_method_contradicted
from oversight.audits.models import Audit, AuditAnswer, AuditFinding, AuditStatus, Reply
from oversight.audits.services.results import unsupported_items
from oversight.audits.views.base import audits_with_parts
from oversight.audits.views.results import items_of
from oversight.audits.visibility import require_visible_result

IMPROVEMENT = "改善報告"
Table = tuple[str, list[tuple[str, bool]], list[list[str]]]  # heading, columns (label, is narrow), rows


@require_GET
def print_audit(request: SignedInRequest, pk: int) -> HttpResponse:
    """Return the audit's result (監査結果) as a PDF."""
    audit = rules.find(audits_with_parts(), request.user, "view_audit", pk=pk)
    require_visible_result(audit, request.user, "print_audit")
    rules.require(request.user, "print_audit", audit)
    return _printed(request, audit, _result_title(audit), result_fragment(audit))


@require_GET
def print_improvement(request: SignedInRequest, pk: int) -> HttpResponse:
    """Return a finding's improvement report (改善報告) as a PDF."""
    row = rules.find(AuditFinding.objects.select_related("audit", "item"), request.user, "print_improvement", pk=pk)
    require_visible_result(row.audit, request.user, "print_improvement")
    return _printed(request, row, IMPROVEMENT, improvement_fragment(row))


def result_fragment(audit: Audit) -> str:
    """Return the audit's result (監査結果) as HTML."""
    answers = {row.item_id: [row.get_reply_display(), _evidence(row)] for row in audit.answers.select_related("file")}
    for item in unsupported_items(audit):
        answers[item.pk][0] += "（指摘事項は取消し）"
    for answer in audit.answers.exclude(reply__in=["", Reply.UNMET]).filter(
        item__in=audit.findings.standing().values("item")
    ):
        # happens only in a draft, or in a result finalized by an earlier release
        answers[answer.item_id][0] += "（指摘事項あり）"
    items = [[str(item), *answers.get(item.pk, ["", ""])] for item in items_of(audit)]
    findings = [
        [str(row.item or ""), row.text, wareki_plain(row.due_on), _state_of(row)]
        for row in audit.findings.standing().select_related("item")
    ]
    tables = [
        ("指摘事項", [("監査項目", False), ("内容", False), ("改善の期限", True), ("状態", True)], findings),
        ("監査項目", [("項目", False), ("結果", True), ("確認資料", False)], items),
        _text("所見", audit.remarks),
    ]
    team = list(audit.auditors.in_use().select_related("department"))
    method = "" if is_method_contradicted(audit, team) else str(audit.get_kind_display())
    if audit.with_security:
        method += "（セキュリティ監査と併せて実施）"
    facts = [*_facts(audit), ("方法", method)] if method else _facts(audit)
    facts.append(("監査員", "、".join(map(str, team))))
    if audit.status == AuditStatus.SETTLED and (day := _finalized_on(audit)):
        facts.append(("結果の確定日", wareki_plain(day)))
    return _fragment(_result_title(audit), facts, tables)


def _finalized_on(audit: Audit) -> date | None:
    """Return the day on which the result was last finalized, or None if it was carried over from paper."""
    write = audit.history.filter(action="settle_audit").order_by("history_id").last()
    return timezone.localdate(write.history_date) if write and write.history_user_id else None


def _state_of(finding: AuditFinding) -> str:
    return finding.shown_state.label if finding.has_lapsed else finding.get_status_display()


def improvement_fragment(row: AuditFinding) -> str:
    """Return the finding's improvement report (改善報告) as HTML."""
    facts = [
        ("監査項目", str(row.item or "")),
        ("改善の期限", wareki_plain(row.due_on)),
        ("改善した日", wareki_plain(row.improved_on)),
        ("改善を示す資料", row.proof.name if row.proof else ""),
        ("状態", row.shown_state.label),
        *row.entered_by().items(),
    ]
    tables = [_text("指摘事項", row.text), _text("改善の内容", row.improvement)]
    return _fragment(IMPROVEMENT, [*_facts(row.audit), *facts], tables)


def _result_title(audit: Audit) -> str:
    return "監査結果" if audit.status == AuditStatus.SETTLED else f"監査結果（未確定・{audit.shown_state.label}）"


def _evidence(answer: AuditAnswer) -> str:
    return f"{answer.evidence}\n添付：{answer.file.name}".strip() if answer.file else answer.evidence


def _facts(audit: Audit) -> list[tuple[str, str]]:
    return [("監査対象", audit.name), ("年度", audit.year_label), ("監査実施日", wareki_plain(audit.held_on))]


def _text(heading: str, text: str) -> Table:
    """Return `text` as a one-column table with a row per paragraph, because a row cannot break across pages."""
    return heading, [("内容", False)], [[line] for line in text.splitlines() if line.strip()]


def _fragment(title: str, facts: list[tuple[str, str]], tables: list[Table]) -> str:
    printed_on = ("出力日", f"{wareki_plain(timezone.localdate())}（改善の期限と状態は、この日のものです。）")
    context = {"title": title, "facts": [*facts, printed_on], "tables": tables}
    return render_to_string("audits/_sheet_tables.html", context)


def _printed(request: SignedInRequest, row: Audit | AuditFinding, title: str, fragment: str) -> HttpResponse:
    def printed(allow_missing: bool) -> bytes:
        return pdf.render(output.checked([fragment], allow_missing=allow_missing), title=title)

    name = f"{row._meta.model_name}-{row.pk}"
    return pdf_response(request, printed, name=name, record=title, back=row.get_absolute_url())
