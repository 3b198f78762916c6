"""案件についての一行: what applications above say of a file on its page.

They register while they start, as in `registry.offers`; the page shows what they answer without knowing their tables.
"""

from collections.abc import Callable

from django.utils.safestring import SafeString

from nerima_core.organization.models import User
from registry.records.models import Proposal, RecordVersion

# (who looks, the file) → lines of the page, empty where there is nothing to say
Mention = Callable[[User, Proposal], SafeString]

RecordMention = Callable[[User, RecordVersion], SafeString]

MENTIONS: list[Mention] = []
NOTES: list[Mention] = []  # for the top of the page
RECORD_MENTIONS: list[RecordMention] = []
# (who looks, the proposal) → whether the council heard it in a session that is closed to them
CLOSED_SESSIONS: list[Callable[[User, Proposal], bool]] = []


def is_closed_to(user: User, proposal: Proposal) -> bool:
    return any(is_closed(user, proposal) for is_closed in CLOSED_SESSIONS)


def notes(user: User, proposal: Proposal) -> list[SafeString]:
    return [mention(user, proposal) for mention in NOTES]


def shown_on_record(user: User, record: RecordVersion) -> list[SafeString]:
    return [mention(user, record) for mention in RECORD_MENTIONS]


def shown(user: User, proposal: Proposal) -> list[SafeString]:
    """The lines of all applications, in the order of their registration, without the empty ones."""
    return [piece for piece in (mention(user, proposal) for mention in MENTIONS) if piece]
