"""特定個人情報保護評価の表."""

from oversight.assessments.models.assessments import STEPS, Assessment, AssessmentSheet, YearlyLook
from oversight.assessments.models.choices import LEVELS, AssessmentStatus, Counted, Exemption, Occasion
from oversight.assessments.models.policies import LEAST_HEARING, AssessmentPolicy
from oversight.assessments.models.works import AssessedWork, WorkDepartment, WorkFigure, WorkFile

__all__ = [
    "LEAST_HEARING",
    "LEVELS",
    "STEPS",
    "AssessedWork",
    "Assessment",
    "AssessmentPolicy",
    "AssessmentSheet",
    "AssessmentStatus",
    "Counted",
    "Exemption",
    "Occasion",
    "WorkDepartment",
    "WorkFigure",
    "WorkFile",
    "YearlyLook",
]
