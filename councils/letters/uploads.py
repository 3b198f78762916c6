"""Reports to the upload check which uploaded opinions (答申書) have been published."""

from collections.abc import Iterator

from django.db.models import OuterRef, Subquery

from councils.models import OpinionPublication
from nerima_core.files.gate.sent_uploads import SentUpload


def published_opinion_uploads() -> Iterator[SentUpload]:
    """Yield the uploaded PDF of every opinion (答申書) ever published, even if later withheld or replaced."""
    shown = OpinionPublication.history.filter(id=OuterRef("pk"), published_on__isnull=False).order_by("history_id")
    publications = OpinionPublication.objects.filter(published_on__isnull=False).select_related("letter__upload")
    for publication in publications.annotate(first_shown=Subquery(shown.values("history_date")[:1])).order_by("pk"):
        letter = publication.letter
        if letter.upload is not None:
            url = letter.get_absolute_url()
            yield SentUpload(letter.upload, str(letter), url, publication.first_shown, is_whole=True)
