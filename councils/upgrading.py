"""What a migration mends: earlier releases let all staff find closed speech, and papers back in their department."""

from typing import Any

from django.db import DEFAULT_DB_ALIAS

from councils.minutes import confidentiality, search_minutes
from councils.models import AgendaItem, MeetingPaper
from councils.search import BEFORE_THE_COUNCIL, KIND
from nerima_core.common import newer
from nerima_core.search import writing


def after_migrate(using: str, **kwargs: Any) -> None:
    """Receiver of `post_migrate`."""
    if using != DEFAULT_DB_ALIAS or not newer.is_migrated():
        return
    papers = MeetingPaper.objects.exclude(paper=None)
    closed = papers.exclude(paper__is_removed=False, paper__proposal__status__in=BEFORE_THE_COUNCIL)
    writing.renew_stored(KIND, closed.values("item"))
    meetings = AgendaItem.objects.exclude(is_public=True, meeting__is_public=True).values("meeting")
    writing.renew_stored(KIND, AgendaItem.objects.filter(meeting__in=meetings).values("pk"))
    writing.renew_stored(search_minutes.KIND, confidentiality.with_closed_speech().values("pk"))
