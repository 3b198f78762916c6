"""Check an uploaded PDF for hidden content (墨塗りの検査), and flatten it into a copy for the requester.

A quick check runs within the HTTP request, and anything slower runs as a job. The PDF, the findings and the copy are
stored in a private folder. Jobs, notices and mail mention neither the file's name nor its content.
"""

from dataclasses import asdict, dataclass
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Any

from django.conf import settings
from django.urls import reverse

from disclosures.redaction.copies import is_made_here, note_fit
from disclosures.redaction.handover import note_flattened
from nerima_core.common import temp_files
from nerima_core.files.errors import TooIntricate
from nerima_core.files.private import Expired, PrivateFolder
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Box, Finding, Hidden, summary
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress
from nerima_core.organization import rules
from nerima_core.organization.models import User

CHECK, FLATTEN = "redaction-check", "redaction-copy"
_ANONYMOUS = "選択したPDF"


@dataclass(frozen=True)
class UploadCheck:
    """The result of checking an uploaded PDF: its findings, or None and the job that will produce them.

    `folder` contains the PDF, and is None if the PDF passed immediately.
    """

    name: str
    findings: list[Finding] | None
    folder: PrivateFolder | None = None
    job: Job | None = None
    copy_pages: int = 0


def register_jobs() -> None:
    """Register the jobs that check and flatten an uploaded PDF. Called at startup."""
    jobs.register(CHECK, _work_check, name="墨塗りの検査", repeatable=True, cancellable=True, interactive=True)
    jobs.register(FLATTEN, _work_flatten, name="交付用の写しの作成", repeatable=True, cancellable=True)


def check_redaction(name: str, content: bytes, *, most_pages: int, actor: User) -> UploadCheck:
    """Check an uploaded PDF for hidden content (墨塗りの検査), starting a job if that takes too long.

    Raises NotPermitted or FileRefused.
    """
    rules.require_action(actor, "check_redaction")
    try:
        seconds = settings.REQUEST_WORK_SECONDS
        findings: list[Finding] | None = (
            [] if is_made_here(content) else examine(name, content, most_pages, seconds=seconds)
        )
    except TooIntricate:
        findings = None
    if findings == []:
        note_fit(content)
        return UploadCheck(name, findings)
    folder = PrivateFolder.create(actor)
    folder.write("original", content)
    folder.write_json("name", name)
    if findings is None:
        return UploadCheck(name, None, folder, _start(CHECK, "墨塗りの検査", folder, actor))
    _keep_findings(folder, findings)
    return UploadCheck(name, findings, folder)


def read_check(folder: PrivateFolder) -> UploadCheck:
    """Return the check stored in `folder`. Its `findings` is None while the job has not finished."""
    kept = folder.read_json("findings")
    findings = None if kept is None else [_finding(**one) for one in kept]
    return UploadCheck(folder.read_json("name"), findings, folder, copy_pages=folder.read_json("pages") or 0)


def flatten_copy(folder: PrivateFolder, *, colour: bool, mono: bool, actor: User) -> Job:
    """Start the job that flattens the folder's PDF into a copy for the requester. Raises NotPermitted."""
    rules.require_action(actor, "flatten_copy")
    folder.write_json("pages", 0)  # invalidate any earlier copy
    return _start(FLATTEN, "交付用の写しの作成", folder, actor, colour=colour, mono=mono)


def download_copy(folder: PrivateFolder, *, actor: User) -> bytes:
    """Return the flattened PDF, and register it so that a disclosure (開示の実施) accepts it without another check.

    Raises NotPermitted or Expired.
    """
    rules.require_action(actor, "view_redaction")
    content = _required(folder, "copy")
    note_fit(content)
    note_flattened(folder, content, actor)
    return content


def _start(kind: str, title: str, folder: PrivateFolder, actor: User, **arguments: object) -> Job:
    return jobs.start(kind, title=title, owner=actor, arguments={"key": str(folder.key), **arguments})


def _work_check(job: Job, progress: Progress, key: str) -> None:
    folder = PrivateFolder.of(job.owner, key)
    content = _required(folder, "original")
    findings = examine(_ANONYMOUS, content, progress=partial(report_step, job, progress))
    _keep_findings(folder, findings)
    if not findings:
        note_fit(content)
    job.message = summary(findings)
    job.result_url = reverse("view_redaction", args=[key])


def _work_flatten(job: Job, progress: Progress, key: str, colour: bool, mono: bool = False) -> None:
    from nerima_core.files.redaction.flattening import flatten

    folder = PrivateFolder.of(job.owner, key)
    with temp_files.folder() as place:  # pdftoppm reads files
        source, pages = place / "source.pdf", place / "copy"
        source.write_bytes(_required(folder, "original"))
        pages.mkdir()
        copy = flatten(
            _ANONYMOUS, source, pages, colour=colour, mono=mono, progress=partial(report_step, job, progress)
        )
        for number, page in enumerate(copy.pages, 1):
            folder.write(f"page-{number}", _preview(page))
        folder.write("copy", copy.pdf.read_bytes())
    folder.write_json("pages", len(copy.pages))
    progress.step(len(copy.pages), len(copy.pages))
    job.message = "写しを作成しました。各ページを確認してから、ダウンロードしてください。"
    job.result_url = reverse("view_redaction", args=[key])


def report_step(job: Job, progress: Progress, done: int, total: int) -> None:
    jobs.go_on(job)
    progress.step(done, total)


def _preview(page: Path) -> bytes:
    from PIL import Image

    out = BytesIO()
    with Image.open(page) as picture:
        picture.draft(None, (picture.width // 2, picture.height // 2))
        (picture.convert("L").reduce(2) if picture.mode == "1" else picture).save(out, "JPEG", quality=80)
    return out.getvalue()


def _required(folder: PrivateFolder, part: str) -> bytes:
    content = folder.read(part)
    if content is None:
        raise Expired
    return content


def _keep_findings(folder: PrivateFolder, findings: list[Finding]) -> None:
    folder.write_json("findings", [asdict(one) for one in findings])


def _finding(kind: str, box: dict[str, float] | None, **rest: Any) -> Finding:
    return Finding(kind=Hidden(kind), box=Box(**box) if box else None, **rest)
