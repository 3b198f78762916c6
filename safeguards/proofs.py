"""The files that show that a 否 was remedied."""

from audits.keeping import LIMIT
from files import purposes
from files.kinds import SCANS, TABLES
from files.models import StoredFile
from organization import rules
from organization.models import User
from safeguards.models import SelfCheckAnswer
from safeguards.services.self_checks import PROOF


def register_purpose() -> None:
    """Called when the application starts."""
    purposes.register(purposes.Purpose(PROOF, "自己点検の改善を示す資料", SCANS | TABLES, LIMIT, _may_read))


def _may_read(user: User, stored: StoredFile) -> bool:
    return rules.permitted(SelfCheckAnswer.objects.filter(proof=stored), user, "view_selfcheckanswer").exists()
