"""The master of the assessments."""

from administration.master_data.registry import Group, Master, register
from assessments.models import AssessmentPolicy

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
