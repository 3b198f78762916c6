"""交付する写し: a PDF passes the 墨塗りの検査 before it is handed out; of what passed, the digest alone is kept."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings
from django.core.cache import cache

from disclosures.models import Copy
from nerima_core.files.errors import FileRefused, TooIntricate
from nerima_core.files.private import LIFETIME, LIFETIME_WORDS
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Finding, summary
from nerima_core.files.storage import digest_of
from nerima_core.history.errors import DomainError


class UnfitCopy(DomainError):
    """交付できない写し: what its black boxes hide can be had; `findings` say what and where."""

    def __init__(self, findings: Sequence[Finding]) -> None:
        self.findings = findings
        super().__init__(f"このPDFは交付できません。{summary(findings)}")


@dataclass(frozen=True)
class FitCopy:
    """検査に通った写し, by its SHA-256; `fit_copy` makes it. `is_approved`: it stands for the copies made here."""

    digest: str
    is_approved: bool = False


def fit_copy(name: str, content: bytes, most_pages: int) -> FitCopy:
    """The copy, examined now or a short while ago; no transaction waits for it. Raises UnfitCopy, FileRefused."""
    digest = digest_of(content)
    if not cache.get(f"fit-copy:{digest}") and not is_made_here(content):
        try:
            findings = examine(name, content, most_pages=most_pages, seconds=settings.REQUEST_WORK_SECONDS)
        except TooIntricate:
            raise FileRefused(
                "このPDFは検査に時間がかかります。先に「墨塗りの検査」で検査し、"
                f"問題がなければ、{LIFETIME_WORDS}以内に同じファイルをもう一度選択してください。"
            ) from None
        if findings:
            raise UnfitCopy(findings)
    return FitCopy(digest)


def is_made_here(content: bytes) -> bool:
    """Whether it is a copy that was burnt and compared here, whose dark areas the check would take for a marker pen."""
    return Copy.objects.filter(digest=digest_of(content)).exists()


def note_fit(content: bytes) -> None:
    """Remember, by its digest, that a PDF has passed the check."""
    cache.set(f"fit-copy:{digest_of(content)}", True, LIFETIME.total_seconds())
