"""What an upgrade mends: earlier releases let all staff find the text of a paper that was back in its department."""

from typing import Any

from django.db import DEFAULT_DB_ALIAS

from common import newer
from councils.models import MeetingPaper
from councils.search import BEFORE_THE_COUNCIL, KIND
from search import documents, writing
from search.models import SearchDocument


def after_migrate(using: str, **kwargs: Any) -> None:
    """`post_migrate`. Only documents that are there: an empty index is built when the server starts."""
    if using != DEFAULT_DB_ALIAS or not newer.is_migrated():
        return
    papers = MeetingPaper.objects.exclude(paper=None)
    closed = papers.exclude(paper__is_removed=False, paper__proposal__status__in=BEFORE_THE_COUNCIL)
    stale = SearchDocument.objects.filter(kind=KIND, identity__in=closed.values("item"))
    if items := list(stale.values_list("identity", flat=True)):
        writing.renew(documents.kind_of(KIND), items)
