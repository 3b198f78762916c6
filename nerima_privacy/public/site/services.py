"""Services of the public site: its settings, its export as a ZIP, and the record of an export's upload."""

from collections.abc import Callable
from datetime import date
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.files import purposes
from nerima_core.files import services as files
from nerima_core.files.gate.services import WORKER_SECONDS, inspect_file
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.notices.models import UNFINISHED, Job
from nerima_core.notices.progress import Progress
from nerima_core.organization import rules
from nerima_core.organization.models import User, Ward
from nerima_core.printing import pdf_cache
from nerima_privacy.public import setting
from nerima_privacy.public.models import PublicPolicy, SiteExport
from nerima_privacy.public.site import catalog, changes
from nerima_privacy.public.site.archive import Archive
from oversight.assessments.uploads import files_on_site

KIND = PURPOSE = "public-site"
KEEP_DAYS = 30
_TRIES = 3


class WrittenZip(NamedTuple):
    """A finished ZIP of the public site, as an open file or as staged content.

    `pages` lists its pages, and `printed` is the number of PDFs or PDF parts that were newly printed for it.
    """

    file: IO[bytes] | files.StagedContent
    pages: dict[str, catalog.PageSummary]
    printed: int


def register_export() -> None:
    """Register the site export's background job and its stored-file purpose. Call this at application startup."""
    jobs.register(KIND, _run_export_job, name="公表サイトのZIPの作成", repeatable=True, cancellable=True)
    types = frozenset({FileType.ZIP})
    purposes.register(
        purposes.Purpose(
            PURPOSE, "公表サイト", types, 0, _may_read, KEEP_DAYS, is_uploaded=False, reach=Reach.GENERATED
        )
    )


def _may_read(user: User, stored: StoredFile) -> bool:
    return rules.may(user, "site_status")


@transaction.atomic
def edit_site(
    *, publication_method: str, public_url: str, accessibility_url: str, contact_url: str, actor: Actor
) -> Ward:
    """Save the public site's publication method and URLs (公表サイトの設定), and return the Ward.

    Raises ValidationError.
    """
    rules.require_action(actor, "edit_site")
    ward = _locked_ward()
    ward.publication_method, ward.public_url = publication_method, public_url and f"{public_url.rstrip('/')}/"
    ward.store_as(actor, action="edit_site", accessibility_url=accessibility_url, contact_url=contact_url)
    municipality.remember(ward.facts)
    return ward


@transaction.atomic
def publish_reports(*, on: date, actor: Actor) -> None:
    """Turn on the publication of annual reports (運用状況), in the `PublicPolicy` that is in force.

    Without a policy, the flag is set on the municipality's own row (`Ward`) and no policy is created.
    """
    rules.require_action(actor, "publish_reports")
    row = PublicPolicy.objects.select_for_update().as_of(on).first() or _locked_ward()
    if not row.publishes_reports:
        row.publishes_reports = True
        row.save_as(actor, action="publish_reports")


def _locked_ward() -> Ward:
    ward: Ward | None = Ward.objects.select_for_update().first()
    if ward is None:
        raise DomainError("自治体が登録されていません。先に「初期設定」で自治体の名称を登録してください。")
    return ward


def start_export(*, actor: User) -> Job:
    """Start a background job that exports the public site, or return the user's unfinished export job."""
    rules.require_action(actor, "export_site")
    return running_export(actor.pk) or jobs.start(KIND, title="公表サイトのZIPの作成", owner=actor)


def running_export(user: int | None) -> Job | None:
    """Return the user's unfinished site export job, or None."""
    running: Job | None = Job.objects.filter(kind=KIND, owner=user, state__in=UNFINISHED).first()
    return running


def _run_export_job(job: Job, progress: Progress) -> None:
    def report(done: int, total: int) -> None:
        progress.step(done, total)
        jobs.go_on(job)

    with TemporaryFile(dir=settings.VAR_DIR) as file:  # the system's temporary folder may be in memory
        written = write_zip(file, report)
        with files.staged(file) as content, jobs.completing(job, progress):
            store_export(written._replace(file=content), actor=job.owner)
            job.message = "ZIPを作成しました。「結果を開く」からダウンロードして掲載し、掲載を記録してください。"
            job.result_url = reverse("site_status")


def write_zip(file: IO[bytes], report: Callable[[int, int], None] = lambda done, total: None) -> WrittenZip:
    """Write a consistent snapshot of the public pages into `file` as a ZIP.

    It starts over if public content changes meanwhile, and raises DomainError after `_TRIES` attempts.
    """
    for stored in files_on_site(timezone.localdate()):  # an earlier release published these without examining them
        inspect_file(stored, seconds=WORKER_SECONDS)
    # Keep the pages of earlier uploads if they still render, to say that their entry was removed.
    former = {url for pages in changes.uploads().values_list("pages", flat=True).iterator(1) for url in pages}
    with pdf_cache.in_folder(Path(settings.VAR_DIR) / "site-prints") as prints:
        for _ in range(_TRIES):
            known = setting.read(timezone.localdate())
            pages = catalog.listing(known)
            file.seek(0)
            file.truncate()
            with ZipFile(file, "w", ZIP_DEFLATED) as target:
                Archive(target, known, report).write(pages, sorted(former - pages.keys()))
            if catalog.listing(setting.read(timezone.localdate())) == pages:
                return WrittenZip(file, pages, len(prints.printed))
    raise DomainError("作成中に、公表する内容が繰り返し変更されました。しばらくしてから、再度作成してください。")


@transaction.atomic
def store_export(written: WrittenZip, *, actor: Actor) -> SiteExport:
    """Store the ZIP as a new SiteExport, and discard the earlier ZIPs so that nobody uploads withdrawn content."""
    rules.require_action(actor, "export_site")
    now = timezone.now()
    earlier = StoredFile.objects.filter(purpose=PURPOSE, discarded_at=None)
    files.discard(earlier, action="export_site", actor=actor, at=now)
    name = f"public-site-{timezone.localtime(now):%Y%m%d-%H%M}.zip"
    stored = files.put(name, written.file, kind=FileType.ZIP, is_active=False, actor=actor, purpose=PURPOSE)
    return SiteExport(exported_at=now, file=stored, pages=written.pages).store_as(actor, action="export_site")


@transaction.atomic
def record_site_upload(export: SiteExport, *, actor: Actor) -> SiteExport:
    """Record that the export was uploaded (掲載の記録), which makes it the version that residents read."""
    rules.require_action(actor, "record_site_upload")
    export = SiteExport.objects.select_for_update().get(pk=export.pk)
    if export.uploaded_at:
        raise DomainError("このZIPの掲載は、既に記録されています。")
    return export.store_as(actor, action="record_site_upload", uploaded_at=timezone.now())


@transaction.atomic
def undo_site_upload(export: SiteExport, *, reason: str, actor: Actor) -> SiteExport:
    """Undo the record of an export's upload, so that the previous upload counts again. Raises ReasonRequired."""
    rules.require_action(actor, "undo_site_upload")
    export = SiteExport.objects.select_for_update().get(pk=export.pk)
    if not export.uploaded_at:
        raise DomainError("このZIPの掲載は、記録されていません。")
    return export.store_as(actor, action="undo_site_upload", reason=reason, uploaded_at=None)
