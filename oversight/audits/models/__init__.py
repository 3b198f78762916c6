"""監査と研修の表."""

from oversight.audits.models.audits import Audit, AuditAnswer, AuditKind, Auditor, AuditStatus, Reply
from oversight.audits.models.changes import IndexedChange, WatchPolicy
from oversight.audits.models.findings import AuditFinding, FindingStatus
from oversight.audits.models.items import AuditItem, Register
from oversight.audits.models.papers import AuditPaper
from oversight.audits.models.rotations import AuditRotation, AuditTurn
from oversight.audits.models.trail_checks import TrailCheck
from oversight.audits.models.trainings import Training, TrainingKind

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
