"""発出した書類のファイル: for what they are kept, and who may read them."""

from django.db.models import Q

from incidents.models import Incident
from nerima_core.files import issued_pdfs, purposes
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.organization import rules
from nerima_core.organization.models import User

STATEMENT, NOTICE = "incident-statement", "incident-notice"
LIMIT = 20 * MEGABYTE


def register_statement_files() -> None:
    """Called once, while the application starts."""
    pdfs = frozenset({FileType.PDF})
    purposes.register(purposes.Purpose(STATEMENT, "事故の書類", pdfs, LIMIT, _may_read, reach=Reach.GENERATED))
    purposes.register(
        purposes.Purpose(
            NOTICE, "本人への通知", pdfs, LIMIT, _may_read, opens=issued_pdfs.decrypted_content, reach=Reach.GENERATED
        )
    )


def _may_read(user: User, stored: StoredFile) -> bool:
    """Whoever may see one of the cases that the sheet is about."""
    cases = Incident.objects.filter(Q(statements__file=stored) | Q(joint_releases__statement__file=stored))
    return rules.permitted(cases, user, "view_statement").exists()
