"""事故のファイル: for what files are kept, and who may read them."""

from files import purposes
from files.kinds import MEGABYTE, FileType
from files.models import StoredFile
from incidents.models import Incident
from organization import rules
from organization.models import User

LETTER = "incident-letter"
LETTER_LIMIT = 10 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    pdfs = frozenset({FileType.PDF})
    purposes.register(purposes.Purpose(LETTER, "事故の送付文書", pdfs, LETTER_LIMIT, _may_read_case))


def _may_read_case(user: User, stored: StoredFile) -> bool:
    """Whoever may see the case to which the letter belongs, also when it was taken out there."""
    cases = Incident.objects.filter(tellings__letter=stored)
    return rules.permitted(cases, user, "view_incident").exists()
