"""添付資料のファイル: for what files are kept, and who may read them."""

from django.db.models import Q

from nerima_core.files import purposes
from nerima_core.files.kinds import MEGABYTE, SCANS
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.models import Attachment
from registry.records.papers.figures import for_print

PURPOSE = "paper-attachment"
LIMIT = 50 * MEGABYTE


def _may_read(user: User, stored: StoredFile) -> bool:
    """Who sees an attachment that the file is kept for."""
    holders = Q(file=stored)
    if rules.may(user, "review_exposures"):  # a file that went out may have been replaced since
        holders |= Q(pk__in=Attachment.history.filter(file=stored).values("id"))
    return rules.permitted(Attachment.objects.filter(holders), user, "view_attachment").exists()


def _approves(user: User, stored: StoredFile) -> bool:
    """The head of a proposal's 課 answers for its attachments, also before and after the approval."""
    departments = user.departments_of(rules.charges(user, "approve_proposal"))
    return Attachment.objects.filter(file=stored, proposal__department__in=departments).exists()


# PDF and pictures only: what a council's packet can hold.
# Many come from partners; no browser of the ward opens one by itself.
ATTACHMENT_FILES = purposes.Purpose(
    PURPOSE,
    "資料の添付",
    SCANS,
    LIMIT,
    _may_read,
    shown=False,
    reach=Reach.OUTGOING,
    approves=_approves,
    redraws=for_print,
)
