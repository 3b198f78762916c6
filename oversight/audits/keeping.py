"""監査と研修のファイル: for what they are kept, and who may read them."""

from nerima_core.files import purposes
from nerima_core.files.kinds import ATTACHMENTS, MEGABYTE, SCANS, FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.organization import rules
from nerima_core.organization.models import User
from oversight.audits.models import Audit, AuditFinding, AuditPaper, Training
from oversight.audits.visibility import hides_result

EVIDENCE, PROOF, PAPER, MATERIAL = "audit-evidence", "audit-proof", "audit-paper", "training-material"
LIMIT = 20 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    for code, label, types, may_read in (
        (EVIDENCE, "確認資料の写し", ATTACHMENTS, _may_read_evidence),
        (PROOF, "改善を示す資料", ATTACHMENTS, purposes.readers_of_every_version(AuditFinding, "proof")),
        (PAPER, "監査の資料", frozenset({FileType.PDF}), purposes.readers_of(AuditPaper, "file")),
        (MATERIAL, "研修の資料", SCANS, purposes.readers_of(Training, "material")),
    ):
        reach = Reach.GENERATED if code == PAPER else Reach.INTERNAL
        purposes.register(purposes.Purpose(code, label, types, LIMIT, may_read, reach=reach))


def _may_read_evidence(user: User, stored: StoredFile) -> bool:
    audits = rules.permitted(Audit.objects.filter(answers__file=stored), user, "view_audit")
    return any(not hides_result(audit, user) for audit in audits)
