"""Register the assessment policy as master data (マスタ管理)."""

from nerima_core.administration.master_data.registry import Group, Master, register
from oversight.assessments.models import AssessmentPolicy

register(
    Master(
        "assessment-policies",
        AssessmentPolicy,
        Group.AUDITS,
        "全項目評価と第三者点検の範囲、意見聴取の日数です。",
        ["basis", "hearing_days"],
        series=(),
    ),
)
