"""監査と研修のファイル: for what they are kept, and who may read them."""

from audits.models import Audit, AuditFinding, AuditPaper, Training
from files import purposes
from files.kinds import MEGABYTE, SCANS, TABLES, FileType
from files.models import StoredFile
from organization import rules
from organization.models import User

EVIDENCE, PROOF, PAPER, MATERIAL = "audit-evidence", "audit-proof", "audit-paper", "training-material"
LIMIT = 20 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    for code, label, types, may_read in (
        (EVIDENCE, "確認資料の写し", SCANS | TABLES, _may_read_evidence),
        (PROOF, "改善を示す資料", SCANS | TABLES, _may_read_proof),
        (PAPER, "監査の資料", frozenset({FileType.PDF}), _may_read_paper),
        (MATERIAL, "研修の資料", SCANS, _may_read_material),
    ):
        purposes.register(purposes.Purpose(code, label, types, LIMIT, may_read))


def _may_read_evidence(user: User, stored: StoredFile) -> bool:
    """Whoever may see the audit."""
    return rules.permitted(Audit.objects.filter(answers__file=stored), user, "view_audit").exists()


def _may_read_proof(user: User, stored: StoredFile) -> bool:
    """Whoever may see the finding."""
    return rules.permitted(AuditFinding.objects.filter(proof=stored), user, "view_auditfinding").exists()


def _may_read_paper(user: User, stored: StoredFile) -> bool:
    """Whoever may see the paper."""
    return rules.permitted(AuditPaper.objects.filter(file=stored), user, "view_auditpaper").exists()


def _may_read_material(user: User, stored: StoredFile) -> bool:
    """Whoever may see the training."""
    return rules.permitted(Training.objects.filter(material=stored), user, "view_training").exists()
