"""Checks whether a publication is visible to residents yet. Usable from every layer (docs/public-site.md).

If the municipality exports its public pages as static files, a publication counts only once their upload is recorded.
Otherwise these functions make no query.
"""

from collections.abc import Callable

from django.urls import reverse

from nerima_core.common import municipality

SERVER, FILES, UNDECIDED = "server", "files", "undecided"
PENDING = "公表サイトは、まだ更新していません。"
CHECKS: list[Callable[[str], bool]] = []  # each says whether a URL awaits upload; `public` adds one at start-up


def is_carried_out() -> bool:
    """Return whether the public pages are exported as static files and served from another server."""
    return municipality.last_read().publication_method == FILES


def awaits_upload(route: str, *arguments: object) -> bool:
    """Return whether the public page is new, changed or withdrawn since the static site was last uploaded."""
    return is_carried_out() and any(check(reverse(route, args=arguments)) for check in CHECKS)


def pending_note(route: str, *arguments: object) -> str:
    """Return a "not uploaded yet" note to append to a publication date if the public page awaits upload;
    otherwise "".
    """
    return "（公表サイトは未更新）" if awaits_upload(route, *arguments) else ""
