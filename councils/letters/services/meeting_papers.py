"""Keeps the 諮問書 in force among the papers of each meeting that is still to hear its 諮問."""

from django.db.models import Q, QuerySet

from councils.letters.letter_texts import issued_request
from councils.models import AgendaItem, CouncilLetter, LetterKind, MeetingPaper
from councils.papers.readiness import UNDER_WAY
from councils.papers.services import add_paper, remove_paper
from nerima_core.files.services import content_of
from nerima_core.history.write_context import Actor


def letter_papers(item: AgendaItem) -> QuerySet[MeetingPaper]:
    """Return the item's papers that are a 諮問書, in force or not."""
    letters = CouncilLetter.objects.filter(Q(consultation=item.consultation_id), kind=LetterKind.CONSULTATION)
    return item.papers.filter(file__digest__in=letters.values("file__digest"))


def join_papers(item: AgendaItem, *, actor: Actor) -> None:
    """A correction takes the 資料番号 of the letter that it replaces. A meeting that is over keeps what it had."""
    if item.consultation_id is None or item.meeting.status not in UNDER_WAY:
        return
    number = None
    branch = 0
    for paper in letter_papers(item).filter(is_removed=False):
        remove_paper(paper, actor=actor)
        number = paper.number
        branch = paper.branch
    letter = issued_request(item.consultation_id)
    if letter is not None and letter.file is not None:
        add_paper(
            item,
            title=str(letter),
            number=number,
            branch=branch,
            content=content_of(letter.file),
            file_name=letter.file.name,
            is_ready=True,
            actor=actor,
        )
