"""Whether what was published has reached the residents, for every layer (docs/public-site.md).

Where the municipality carries the public pages out as files, a publication counts only once the upload is recorded.
Elsewhere these functions cost no query.
"""

from collections.abc import Callable

from django.urls import reverse

from nerima_core.common import municipality

SERVER, FILES, UNDECIDED = "server", "files", "undecided"
PENDING = "公表サイトは、まだ更新していません。"
CHECKS: list[Callable[[str], bool]] = []  # by the URL of a public page; `public` adds its own while it starts


def is_carried_out() -> bool:
    """Whether residents read a copy on another server."""
    return municipality.last_read().publication_method == FILES


def awaits_upload(route: str, *arguments: object) -> bool:
    """Whether this public page is new, changed or withdrawn since the copy that was last put up."""
    return is_carried_out() and any(check(reverse(route, args=arguments)) for check in CHECKS)


def pending_note(route: str, *arguments: object) -> str:
    """What follows the day of a publication that `awaits_upload`; else empty."""
    return "（公表サイトは未更新）" if awaits_upload(route, *arguments) else ""
