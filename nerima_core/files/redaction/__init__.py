"""墨塗りの検査: whether a PDF that is about to be handed out still holds what its black boxes hide."""

from typing import Any

from nerima_core.files.examining import MAX_PAGES
from nerima_core.files.redaction.findings import Finding


def examine(name: str, content: bytes, most_pages: int = MAX_PAGES, **options: Any) -> list[Finding]:
    """See `examination.examine`. The PDF and image libraries are imported by the first check, not at start-up."""
    from nerima_core.files.redaction import examination

    return examination.examine(name, content, most_pages, **options)
