"""Keeps the annual report in the papers of upcoming council meetings up to date with its errata (正誤表)."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from councils.agenda.matters import AHEAD
from councils.meetings.notifications import notify_secretariat
from councils.models import MeetingPaper
from councils.papers.services import edit_paper
from nerima_core.files.services import content_of
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_privacy.reports.agenda_matters import Report
from nerima_privacy.reports.models import AnnualReport

_KEPT = ("number", "branch", "title", "dated", "senders", "on_desk", "is_ready", "lock")


@contextmanager
def updating_papers(report: AnnualReport, on: date, actor: Actor) -> Iterator[None]:
    """Wrap a change to the report's errata, then update its PDF in upcoming meetings and notify the secretariat.

    A PDF that the secretariat made itself is not replaced, and none is if the actor may not edit meeting papers.
    """
    matter = Report(report)
    coming = MeetingPaper.objects.filter(is_removed=False, meeting__status__in=AHEAD, meeting__held_on__gte=on)
    papers = list(coming.filter(file__name=matter.file_name))
    unedited = [paper for paper in papers if paper.file and content_of(paper.file) == matter.pdf(on)]
    yield
    for paper in papers:
        words = f"{paper.label}を差し替えてください。"
        if paper in unedited and rules.may(actor, "edit_meeting_paper"):
            kept = {name: getattr(paper, name) for name in _KEPT}
            edit_paper(paper, content=matter.pdf(on), file_name=matter.file_name, actor=actor, **kept)
            words = f"{paper.label}を差し替えました。配布済みの場合は、再度配布してください。"
        notify_secretariat(paper.item, f"の正誤表が変更されました。{words}", actor)
