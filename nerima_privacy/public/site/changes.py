"""How the public pages differ from the copy that was last put up."""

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
from nerima_privacy.public.site.catalog import Listed
from registry.file_register.models import PublicEntry


class PageChangeKind(models.TextChoices):
    """In the order in which they are listed."""

    REMOVED = "removed", "削除"
    CHANGED = "changed", "変更"
    NEW = "new", "新規"


class Change(NamedTuple):
    """One page that differs."""

    kind: PageChangeKind
    url: str
    page: Listed
    loses_words: bool = False

    @property
    def is_urgent(self) -> bool:
        """A withdrawal, a correction that takes words out, a leak, or an entry with withheld items."""
        return self.kind == PageChangeKind.REMOVED or self.loses_words or self.page.is_urgent


_PENDING: ResultCache[dict[str, Change]] = ResultCache()


def uploads() -> QuerySet[SiteExport]:
    """The exports that were put up, the last one first."""
    return SiteExport.objects.exclude(uploaded_at=None).order_by("-uploaded_at", "-pk")


def since(export: SiteExport | None, day: date) -> dict[str, Change]:
    """By URL, the urgent ones first; without an export everything is new."""
    old = {url: Listed(*page) for url, page in export.pages.items()} if export else {}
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
    """Return whether the export holds just what is public on `day`."""
    exported = {url: Listed(*page).digest for url, page in export.pages.items()}
    return exported == {url: page.digest for url, page in catalog.listing(setting.read(day)).items()}


@request_cached
def pending(day: date) -> dict[str, Change]:
    """Since the last upload. One query while nothing that they are made of has been written."""
    return _PENDING.get(day, lambda: since(uploads().first(), day))


def is_pending(url: str) -> bool:
    """For `common.publication`."""
    return url in pending(timezone.localdate())


def readable_on(day: date) -> Q:
    """For the entries of the ファイル簿: where files were carried out on `day`, those in the copy that was up then.

    What was published before the municipality began here stood on its earlier site.
    """
    last_saved = Ward.history.filter(history_date__date__lte=day).order_by("-history_id").values("history_id")[:1]
    carried_out = Ward.history.filter(history_id=Subquery(last_saved), publication_method=publication.FILES)
    copy = uploads().filter(uploaded_at__date__lte=day).values("exported_at")[:1]
    exported = PublicEntry.history.filter(id=OuterRef("pk"), history_date__lte=Subquery(copy))
    moved_in = Ward.objects.filter(started_on__gt=OuterRef("published_on"))
    return Q(~Exists(carried_out)) | Q(Exists(exported)) | Q(Exists(moved_in))


def has_publications(day: date) -> bool:
    """Whether there is anything but the guide for residents to read."""
    return bool(catalog.listing(setting.read(day), catalog.PUBLICATIONS))
