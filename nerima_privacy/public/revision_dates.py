"""Lists every day on which an incident's public information was corrected or added to, not only the latest."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from incidents.models import Incident, Statement, StatementKind, StatementSection
from incidents.publication.postings import posted_releases
from incidents.publication.publishing import CORRECTED, UPDATED

_CORRECTION = "訂正"
_UPDATE = "更新"


def of(incidents: QuerySet[Incident]) -> list[tuple[date, int, str]]:
    """Return (day, incident pk, label) for each public correction or update of the incidents, newest first."""
    # An incident stores only the day of its last correction, so the earlier days come from the audit trail.
    versions = Incident.history.filter(id__in=incidents.exclude(corrected_on=None).values("pk"))
    written = set(versions.exclude(corrected_on=None).order_by().values_list("corrected_on", "id", "action").distinct())
    updated = {(day, key) for day, key, action in written if action == UPDATED}
    # Earlier releases stored a correction under the action of the decision.
    updated -= {(day, key) for day, key, action in written if action in (CORRECTED, "decide_publication")}
    days = {(day, key, _UPDATE if (day, key) in updated else _CORRECTION) for day, key, _action in written}
    for day, key, what, version in _release_revisions(incidents):
        if version:  # a press release and its accompanying page update are one news item
            days.discard((day, key, _UPDATE))
        if not (version and (day, key, _CORRECTION) in days):
            days.add((day, key, what))
    return sorted((row for row in days if row[0]), reverse=True)


def _release_revisions(incidents: QuerySet[Incident]) -> Iterator[tuple[date, int, str, int | None]]:
    """Yield (day, incident pk, label, account version pk) for each press release that revised a published incident.

    A correction counts even after it was taken down. A first release posted on the day of publication does not count.
    """
    rows = _postings(incidents, "incident").union(_postings(incidents, "joint__incident")).order_by()
    for key, published_on, sent_on, posted_on, version, is_correction, is_sequel, is_posted in rows:
        if is_correction:
            yield sent_on, key, _CORRECTION, version
        elif is_posted and is_sequel:
            yield posted_on, key, "続報", version
        elif is_posted and published_on.end and published_on.end < posted_on:
            yield posted_on, key, "プレスリリースの掲載", version


def _postings(incidents: QuerySet[Incident], path: str) -> QuerySet:
    posted = Statement.objects.filter(posting__isnull=False, **{f"{path}__in": incidents.values("pk")})
    papers: QuerySet = posted.with_dispatch()
    same = Q(incident=OuterRef("about")) | Q(joint__incident=OuterRef("about"))
    earlier = Statement.objects.sent().filter(same, kind=StatementKind.PRESS_RELEASE, pk__lt=OuterRef("pk"))
    replacing = StatementSection.objects.filter(statement=OuterRef("pk"), key="replaces", is_removed=False)
    marks = {
        "is_correction": Exists(replacing),
        "is_sequel": Exists(earlier),
        "is_posted": Exists(posted_releases().filter(pk=OuterRef("pk"))),
    }
    papers = papers.annotate(about=F(path)).annotate(**marks).order_by()
    days = (f"{path}__published_on", "sending_day", "posting__posted_on")
    return papers.values_list("about", *days, "account_version", *marks)
