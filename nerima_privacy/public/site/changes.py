"""Compares the public pages with the export that was last uploaded."""

from datetime import date
from typing import NamedTuple

from django.db import models
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from nerima_core.common import publication
from nerima_core.common.request_cache import request_cached
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Ward
from nerima_privacy.public import setting
from nerima_privacy.public.models import SiteExport
from nerima_privacy.public.site import catalog, deletions
from nerima_privacy.public.site.catalog import PageSummary
from registry.file_register.models import PublicEntry


class PageChangeKind(models.TextChoices):
    """How a public page differs from the uploaded site."""

    REMOVED = "removed", "削除"
    CHANGED = "changed", "変更"
    NEW = "new", "新規"


class Change(NamedTuple):
    """A public page that was removed, changed or added since an export."""

    kind: PageChangeKind
    url: str
    page: PageSummary
    loses_words: bool = False

    @property
    def is_urgent(self) -> bool:
        """Whether the site must be updated at once for this change.

        That is so for a removal, a change that deletes text, and an urgent page: an incident, the assessments, a
        meeting's announcement or an entry with withheld items.
        """
        return self.kind == PageChangeKind.REMOVED or self.loses_words or self.page.is_urgent


_PENDING: ResultCache[dict[str, Change]] = ResultCache()


def uploads() -> QuerySet[SiteExport]:
    """Return the site exports that were uploaded, most recent first."""
    return SiteExport.objects.exclude(uploaded_at=None).order_by("-uploaded_at", "-pk")


def changes_since(export: SiteExport | None, day: date) -> dict[str, Change]:
    """Return a dict from URL to each public page's change since `export`, urgent changes first.

    If `export` is None, every page is new.
    """
    old = {url: PageSummary(*page) for url, page in export.pages.items()} if export else {}
    known = setting.read(day)
    new = catalog.listing(known)
    changed = {url: page for url, page in new.items() if old.get(url, page).digest != page.digest}
    ordinary = {url for url, page in changed.items() if not page.is_urgent}
    shortened = deletions.pages_with_deletions(export, ordinary, known) if export else set()
    found = [Change(PageChangeKind.REMOVED, url, page) for url, page in old.items() if url not in new]
    found += [Change(PageChangeKind.CHANGED, url, page, url in shortened) for url, page in changed.items()]
    found += [Change(PageChangeKind.NEW, url, page) for url, page in new.items() if url not in old]
    return {change.url: change for change in sorted(found, key=lambda change: not change.is_urgent)}


def is_current(export: SiteExport, day: date) -> bool:
    """Return whether the export contains exactly what is public on `day`."""
    exported = {url: PageSummary(*page).digest for url, page in export.pages.items()}
    return exported == {url: page.digest for url, page in catalog.listing(setting.read(day)).items()}


@request_cached
def pending(day: date) -> dict[str, Change]:
    """Return a dict from URL to each public page's change since the last upload.

    Takes one query as long as the underlying tables have not been written.
    """
    return _PENDING.get(day, lambda: changes_since(uploads().first(), day))


def is_pending(url: str) -> bool:
    """Return whether the public page at `url` differs from the uploaded site. `common.publication` calls this."""
    return url in pending(timezone.localdate())


def readable_on(day: date) -> Q:
    """Return a filter for the entries of the public file register (ファイル簿) that had reached residents by `day`.

    If the ward published by uploading files on that day, an entry must be in the export that was uploaded then. Entries
    published before the ward began using this application always match, since its earlier site had them.
    """
    last_saved = Ward.history.filter(history_date__date__lte=day).order_by("-history_id").values("history_id")[:1]
    carried_out = Ward.history.filter(history_id=Subquery(last_saved), publication_method=publication.FILES)
    copy = uploads().filter(uploaded_at__date__lte=day).values("exported_at")[:1]
    exported = PublicEntry.history.filter(id=OuterRef("pk"), history_date__lte=Subquery(copy))
    moved_in = Ward.objects.filter(started_on__gt=OuterRef("published_on"))
    return Q(~Exists(carried_out)) | Q(Exists(exported)) | Q(Exists(moved_in))


def has_publications(day: date) -> bool:
    """Return whether the public site has any publication on `day`, not counting the request guide."""
    return bool(catalog.listing(setting.read(day), catalog.PUBLICATIONS))
