"""監査と研修のファイル: for what they are kept, and who may read them."""

from audits.models import Audit, AuditFinding, AuditPaper, Training
from audits.visibility import hides_result
from files import purposes
from files.kinds import ATTACHMENTS, MEGABYTE, SCANS, FileType
from files.models import StoredFile
from files.purposes import Reach
from organization import rules
from organization.models import User

EVIDENCE, PROOF, PAPER, MATERIAL = "audit-evidence", "audit-proof", "audit-paper", "training-material"
LIMIT = 20 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    for code, label, types, may_read in (
        (EVIDENCE, "確認資料の写し", ATTACHMENTS, _may_read_evidence),
        (PROOF, "改善を示す資料", ATTACHMENTS, purposes.readers_of(AuditFinding, "proof")),
        (PAPER, "監査の資料", frozenset({FileType.PDF}), purposes.readers_of(AuditPaper, "file")),
        (MATERIAL, "研修の資料", SCANS, purposes.readers_of(Training, "material")),
    ):
        reach = Reach.GENERATED if code == PAPER else Reach.INTERNAL
        purposes.register(purposes.Purpose(code, label, types, LIMIT, may_read, reach=reach))


def _may_read_evidence(user: User, stored: StoredFile) -> bool:
    audits = rules.permitted(Audit.objects.filter(answers__file=stored), user, "view_audit")
    return any(not hides_result(audit, user) for audit in audits)
