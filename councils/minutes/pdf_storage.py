"""Stores the PDF of finalized minutes. Long minutes are rendered by a background job, so that nobody waits."""

from councils.minutes.sheets import CODE
from councils.models import Minutes
from nerima_core.files import issued_pdfs
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress
from nerima_core.organization.models import User

KIND, NAME = "minutes-pdf", "会議要録のPDFの作成"
PRINTED_AT_ONCE = 50_000  # Characters; this many take about two seconds to render.


def register_printing() -> None:
    jobs.register(KIND, _work, name=NAME, repeatable=True, interactive=True)


def store_minutes_pdf(minutes: Minutes, actor: Actor) -> None:
    texts = minutes.utterances.filter(is_removed=False).values_list("text", flat=True)
    if sum(map(len, texts)) <= PRINTED_AT_ONCE or not isinstance(actor, User):
        issued_pdfs.keep(CODE, minutes, actor=actor)
        return
    with issued_pdfs.deferred_rendering():
        paper = issued_pdfs.keep(CODE, minutes, actor=actor)
    jobs.start(KIND, title=NAME, owner=actor, arguments={"paper": paper.pk})


def _work(job: Job, progress: Progress, paper: int) -> None:
    issued_pdfs.render_outstanding(pk=paper)
