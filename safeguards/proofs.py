"""The files that show that a 否 was remedied."""

from audits.keeping import LIMIT
from files import purposes
from files.kinds import ATTACHMENTS
from files.purposes import Reach
from safeguards.models import SelfCheckAnswer
from safeguards.services.self_checks import PROOF


def register_purpose() -> None:
    """Called when the application starts."""
    may_read = purposes.readers_of(SelfCheckAnswer, "proof")
    purposes.register(
        purposes.Purpose(PROOF, "自己点検の改善を示す資料", ATTACHMENTS, LIMIT, may_read, reach=Reach.INTERNAL)
    )
