"""Drafts the text of an improvement report (改善状況報告) to the Commission."""

from nerima_core.common.wareki import format_date
from nerima_privacy.reports.models import CommissionMatter


def improvement_report(matter: CommissionMatter) -> str:
    """Draft the report to the national privacy commission on its inspection: each finding with its improvement.

    The text is empty if the inspection has no findings.
    """
    parts = []
    findings = matter.findings.filter(is_removed=False).select_related("department__parent")
    for number, one in enumerate(findings, start=1):
        state = f"{format_date(one.improved_on)}改善済" if one.improved_on else "対応中"
        improvement = one.improvement or "（未入力）"
        parts.append(f"{number}　指摘事項（{one.place}）：{one.text}\n　改善状況（{state}）：{improvement}")
    return "\n\n".join(parts)
