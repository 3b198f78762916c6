"""審議会のファイル: for what files are kept, and who may read them."""

from django.db.models import Q

from councils.minutes import confidentiality
from councils.models import Convocation, CouncilLetter, Distribution, LetterKind, MeetingAttachment, MeetingPaper
from councils.papers.uploads import bound_uploads
from nerima_core.dispatches.models import Dispatch
from nerima_core.files import purposes
from nerima_core.files.kinds import MEGABYTE, TEXTS, FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.organization import rules
from nerima_core.organization.models import User

MINUTES = "council-minutes"
CONVOCATION = "council-convocation"
PAPERS = "council-papers"
LETTERS = "council-letters"
OPINIONS = "council-opinions"
# An attached 諮問書 becomes a meeting's paper, so one decision at the gate holds for both.
UPLOADS: dict[str, str] = {LetterKind.CONSULTATION: PAPERS, LetterKind.OPINION: OPINIONS}
LIMIT = 5 * MEGABYTE
MOST = 200 * MEGABYTE


def register_purposes() -> None:
    """Called once, while the application starts."""
    purposes.register(
        purposes.Purpose(
            MINUTES, "会議要録", TEXTS | {FileType.DOCX}, LIMIT, _may_import, shown=False, reach=Reach.INTERNAL
        )
    )
    pdfs = frozenset({FileType.PDF})
    purposes.register(purposes.Purpose(CONVOCATION, "開催通知", pdfs, LIMIT, _may_read_meetings, reach=Reach.GENERATED))
    purposes.register(
        purposes.Purpose(
            PAPERS,
            "会議資料",
            pdfs,
            MOST,
            _may_read_meetings,
            reach=Reach.OUTGOING,
            approves=_approves_letter,
            bound_from=bound_uploads,
        )
    )
    purposes.register(purposes.Purpose(LETTERS, "諮問書・答申書", pdfs, MOST, _may_read_letter, reach=Reach.GENERATED))
    purposes.register(
        purposes.Purpose(
            OPINIONS,
            "別に作成した答申書",
            pdfs,
            MOST,
            _may_read_letter,
            reach=Reach.OUTGOING,
            approves=_approves_letter,
        )
    )


def _may_read_letter(user: User, stored: StoredFile) -> bool:
    """A letter's approver reads its PDF too, while it is a draft."""
    letters = CouncilLetter.objects.filter(Q(file=stored) | Q(upload=stored))
    return rules.permitted(letters, user, "view_councilletter").exists() or _approves_letter(user, stored)


def _approves_letter(user: User, stored: StoredFile) -> bool:
    letters = CouncilLetter.objects.filter(Q(file=stored) | Q(upload=stored))
    dispatches = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, row__in=letters.values("pk"))
    return rules.permitted(dispatches, user, "approve_dispatch").exists()


def _may_read_meetings(user: User, stored: StoredFile) -> bool:
    """Whoever may read the meetings, and every item that the file tells of. A replaced file is in the history."""
    holding = (
        Q(pk__in=MeetingPaper.history.filter(file=stored).values("item"))
        | Q(pk__in=MeetingAttachment.history.filter(file=stored).values("paper__item"))
        | Q(pk__in=CouncilLetter.history.filter(upload=stored).values("item"))
        | Q(pk__in=Distribution.objects.filter(file=stored).values("paper__item"))
        | Q(meeting__in=Distribution.objects.filter(file=stored, paper=None).values("meeting"))
        | Q(meeting__in=Convocation.history.filter(file=stored).values("meeting"))
    )
    if not rules.may(user, "view_meeting"):
        return False
    return not confidentiality.hidden_items(user).filter(holding).exists() or _approves_letter(user, stored)


def _may_import(user: User, stored: StoredFile) -> bool:
    """Whoever may take a 要録 over sees the file that it came from."""
    return rules.may(user, "import_minutes")
