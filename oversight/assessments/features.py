"""Register the switchable feature for My Number privacy impact assessments (特定個人情報保護評価)."""

from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS
from oversight.assessments.models import Assessment, AssessmentStatus

register(
    Module(
        "assessments", "特定個人情報保護評価", 40, {*PARTS["assessments"], "assessments", "reviews"},
        duty="評価を実施する義務（番号法第28条）",
        words="評価 第三者点検 重大事故",
        open_cases=lambda: [Assessment.objects.filter(status=AssessmentStatus.RUNNING)],
    )
)  # fmt: skip
