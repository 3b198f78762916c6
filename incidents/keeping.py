"""事故のファイル: for what files are kept, and who may read them."""

from incidents.models import Incident
from nerima_core.files import purposes
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.purposes import Reach

LETTER = "incident-letter"
LETTER_LIMIT = 10 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    pdfs = frozenset({FileType.PDF})
    may_read = purposes.readers_of(Incident, "tellings__letter")  # also of a line taken out
    purposes.register(purposes.Purpose(LETTER, "事故の送付文書", pdfs, LETTER_LIMIT, may_read, reach=Reach.INTERNAL))
