"""The files that show that a 否 was remedied."""

from nerima_core.files import purposes
from nerima_core.files.kinds import ATTACHMENTS
from nerima_core.files.purposes import Reach
from oversight.audits.keeping import LIMIT
from oversight.safeguards.models import SelfCheckAnswer
from oversight.safeguards.services.self_checks import PROOF


def register_purpose() -> None:
    """Called when the application starts."""
    may_read = purposes.readers_of(SelfCheckAnswer, "proof")
    purposes.register(
        purposes.Purpose(PROOF, "自己点検の改善を示す資料", ATTACHMENTS, LIMIT, may_read, reach=Reach.INTERNAL)
    )
