"""資料の配布: bound in the background, kept as the PDF that the members get."""

from typing import Any

from django.urls import reverse
from django.utils import timezone

from councils.models import Meeting, MeetingPaper
from councils.papers.enclosures import send_enclosures
from councils.papers.packet import papers_of, print_packet, print_paper
from councils.papers.packet_digest import contents_digest
from councils.papers.services import distribute, require_distributable
from councils.papers.uploads import current_uploads
from nerima_core.files.gate.inspection_results import current_inspection
from nerima_core.files.gate.queries import clean_keys
from nerima_core.files.gate.services import WORKER_SECONDS, inspect_file
from nerima_core.files.models import StoredFile
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.printing.render_pool import RenderPool

KIND = "council-packet"


def register_work() -> None:
    """Called once, while the application starts."""
    jobs.register(KIND, work, name="資料の配布", repeatable=True, cancellable=True, interactive=_is_interactive)


def _is_interactive(job: Job) -> bool:
    """A job with a file to examine queues with the long work, so behind an examination that is under way."""
    return not job.arguments.get("examines")


def _unexamined(meeting: Meeting, paper: int | None) -> list[StoredFile]:
    papers = [candidate for candidate in meeting.papers.filter(is_removed=False) if paper in (None, candidate.pk)]
    uploads = current_uploads(papers)
    return [stored for stored in uploads.exclude(pk__in=clean_keys(uploads)) if current_inspection(stored) is None]


def start(
    meeting: Meeting,
    *,
    note: str,
    owner: User,
    paper: MeetingPaper | None = None,
    allow_missing: bool = False,
    is_sent: bool = True,
    is_double_sided: bool = False,
) -> Job:
    """配布の依頼: the packet, or one `paper` alone; `allow_missing`: 〓 stands for what the fonts lack.

    Raises DomainError at once, not only when the work begins.
    """
    rules.require(owner, "distribute_papers", meeting)
    require_distributable(meeting, paper)
    arguments: dict[str, Any] = {
        "meeting": meeting.pk,
        "note": note,
        "allow_missing": allow_missing,
        "is_sent": is_sent,
    }
    if is_double_sided:
        arguments["is_double_sided"] = True
    if paper is not None:
        arguments["paper"] = paper.pk
    if _unexamined(meeting, arguments.get("paper")):
        arguments["examines"] = True
    title = f"{meeting}の{paper.label if paper else '資料一式'}"
    return jobs.start(KIND, title=title, owner=owner, arguments=arguments)


def latest_job(meeting: Meeting) -> Job | None:
    """The last order of the whole packet."""
    return Job.objects.filter(kind=KIND, arguments__meeting=meeting.pk).exclude(arguments__has_key="paper").first()


def work(
    job: Job,
    progress: Progress,
    *,
    meeting: int,
    note: str,
    paper: int | None = None,
    allow_missing: bool = False,
    is_sent: bool = True,
    is_double_sided: bool = False,
    examines: bool = False,
) -> None:
    """The job: what is laid before the meeting at this moment becomes a 配布. Raises DomainError."""
    row = Meeting.objects.select_related("body", "term").get(pk=meeting)
    today = timezone.localdate()
    one, source = None, ""

    def step(done: int, total: int) -> None:
        progress.step(done, total)
        jobs.go_on(job)

    unexamined = _unexamined(row, paper)
    if unexamined and not examines:  # it was added after the order
        job.arguments["examines"] = True
        jobs.requeue(job, message="添付ファイルの検査が終わってから、自動で作成します。")
        return
    for stored in unexamined:
        inspect_file(stored, seconds=WORKER_SECONDS)
        jobs.go_on(job)
    if paper is None:
        source = contents_digest(row)  # first, so that an edit during the printing makes the packet out of date
        with RenderPool() as press:
            content = print_packet(row, today, allow_missing, is_double_sided=is_double_sided, press=press, step=step)
    else:
        one = next((each for each in papers_of(row) if each.pk == paper), None)
        if one is None:
            raise DomainError("配布する資料は、既に削除されています。資料を選択し直してください。")
        content = print_paper(one, today, allow_missing)
        step(1, 1)
    with jobs.completing(job, progress):
        made = distribute(
            row,
            content,
            paper=one,
            actor=job.owner,
            note=note,
            source_digest=source,
            is_sent=is_sent,
            is_double_sided=is_double_sided,
        )
        send_enclosures(made, on=today, actor=job.owner)
        done = "配布として保管" if is_sent else "作成"
        job.message = f"{made.pages:,}ページの{one.label if one else '資料一式'}を{done}しました。"
        job.result_url = reverse("download_file", args=[made.file_id])
