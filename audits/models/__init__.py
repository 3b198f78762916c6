"""監査と研修の表."""

from audits.models.audits import Audit, AuditAnswer, AuditKind, Auditor, AuditStatus, Reply
from audits.models.changes import IndexedChange, WatchPolicy
from audits.models.findings import AuditFinding, FindingStatus
from audits.models.items import AuditItem, Register
from audits.models.papers import AuditPaper
from audits.models.rotations import AuditRotation, AuditTurn
from audits.models.trail_checks import TrailCheck
from audits.models.trainings import Training, TrainingKind

__all__ = [
    "Audit",
    "AuditAnswer",
    "AuditFinding",
    "AuditItem",
    "AuditKind",
    "AuditPaper",
    "AuditRotation",
    "AuditStatus",
    "AuditTurn",
    "Auditor",
    "FindingStatus",
    "IndexedChange",
    "Register",
    "Reply",
    "TrailCheck",
    "Training",
    "TrainingKind",
    "WatchPolicy",
]
