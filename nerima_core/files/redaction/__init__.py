"""The redaction check (墨塗りの検査): whether a PDF about to be handed out still contains what its black boxes hide."""

from typing import Any

from nerima_core.files.examining import MAX_PAGES
from nerima_core.files.redaction.findings import Finding


def examine(name: str, content: bytes, most_pages: int = MAX_PAGES, **options: Any) -> list[Finding]:
    """Run the redaction check on a PDF and return its findings. See `examination.examine` for the options.

    This wrapper delays importing the PDF and image libraries until the first check.
    """
    from nerima_core.files.redaction import examination

    return examination.examine(name, content, most_pages, **options)
