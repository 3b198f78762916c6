"""Declares the file purpose for uploads that prove that an unmet (否) self-check item was remedied."""

from nerima_core.files import purposes
from nerima_core.files.kinds import ATTACHMENTS
from nerima_core.files.purposes import Reach
from oversight.audits.keeping import LIMIT
from oversight.safeguards.models import SelfCheckAnswer
from oversight.safeguards.services.self_checks import PROOF

_may_read = purposes.readers_of_every_version(SelfCheckAnswer, "proof")
PURPOSE = purposes.Purpose(PROOF, "自己点検の改善を示す資料", ATTACHMENTS, LIMIT, _may_read, reach=Reach.INTERNAL)
