"""Adds the consultation letter (諮問書) in force to the papers of each meeting that is still to hear it."""

from django.db.models import QuerySet

from councils.letters.letter_texts import issued_consultation_letter
from councils.models import AgendaItem, MeetingPaper
from councils.papers.consultation_letters import is_consultation_letter
from councils.papers.readiness import UNDER_WAY
from councils.papers.services import add_paper, remove_paper
from nerima_core.files.services import content_of
from nerima_core.history.write_context import Actor


def letter_papers(item: AgendaItem) -> QuerySet[MeetingPaper]:
    """Return the agenda item's meeting papers that are consultation letters (諮問書), in force or not."""
    return item.papers.filter(is_consultation_letter())


def sync_letter_paper(item: AgendaItem, *, actor: Actor) -> None:
    """Replace any consultation letter (諮問書) among the agenda item's meeting papers with the one in force, if any.

    Other papers are untouched. A correction inherits the paper number (資料番号) of the letter that it replaces. Does
    nothing if the meeting is over.
    """
    if item.consultation_id is None or item.meeting.status not in UNDER_WAY:
        return
    number = None
    branch = 0
    for paper in letter_papers(item).filter(is_removed=False):
        remove_paper(paper, actor=actor)
        number = paper.number
        branch = paper.branch
    letter = issued_consultation_letter(item.consultation_id)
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
