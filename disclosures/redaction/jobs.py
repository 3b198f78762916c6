"""The background jobs that extract the text of originals and generate a redacted copy.

Their arguments, titles and messages contain only numbers, never a request's content.
"""

from functools import partial

from django.urls import reverse

from disclosures.models import Document
from disclosures.redaction import storage
from disclosures.redaction.copy_status import BURN, READ
from disclosures.redaction.services.copies import burn_copy
from disclosures.redaction.services.suggestions import read_waiting_pages
from disclosures.redaction.services.upload_checks import report_step
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.notices.progress import Progress


def register_redaction() -> None:
    """Register the redaction jobs and file purposes. Called once at startup."""
    storage.register_purposes()
    jobs.register(READ, _read, name="原本の読取り", repeatable=True, cancellable=True)
    jobs.register(BURN, _burn, name="交付用の写しの作成", repeatable=True, cancellable=True)


def _read(job: Job, progress: Progress, document: int) -> None:
    read_waiting_pages(_document(document), partial(report_step, job, progress))
    job.result_url = reverse("view_document", args=[document])


def _burn(job: Job, progress: Progress, document: int, fingerprint: str) -> None:
    burn_copy(_document(document), int(fingerprint), job.owner, partial(report_step, job, progress))
    job.result_url = reverse("view_copy", args=[document])


def _document(pk: int) -> Document:
    if (document := Document.objects.select_related("case__key", "outcome").filter(pk=pk).first()) is None:
        raise DomainError("請求の受付が取り消されたため、処理を中止しました。")
    return document
