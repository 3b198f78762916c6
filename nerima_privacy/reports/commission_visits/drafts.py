"""Drafts the text of an improvement report (改善状況報告) to the Commission."""

from nerima_core.common.wareki import format_date
from nerima_privacy.reports.models import CommissionMatter


def improvement_report(matter: CommissionMatter) -> str:
    """Return the draft text of an improvement report: each finding of the visit with the improvement entered for it.

    The text is empty if the visit has no findings.
    """
    parts = []
    findings = matter.findings.filter(is_removed=False).select_related("department__parent")
    for number, one in enumerate(findings, start=1):
        state = f"{format_date(one.improved_on)}改善済" if one.improved_on else "対応中"
        improvement = one.improvement or "（未入力）"
        parts.append(f"{number}　指摘事項（{one.place}）：{one.text}\n　改善状況（{state}）：{improvement}")
    return "\n\n".join(parts)
