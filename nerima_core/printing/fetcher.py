"""What WeasyPrint may read while it prints: the project's own static files and the pictures handed to this one print.

Nothing else. A picture has the address `attachment:<digest>`: no path, and nobody can type it in.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from weasyprint.urls import URLFetcher, URLFetcherResponse


class StaticOnly(URLFetcher):
    """Allows `data:`, files under `root` and `pictures` by their URLs; others are refused and noted in `refused`.

    A refused picture is left out and the print goes on.
    """

    def __init__(self, root: Path, *, pictures: Mapping[str, bytes] | None = None) -> None:
        super().__init__(allowed_protocols={"data", "file"}, allow_redirects=False)
        self.root = root.resolve()
        self.pictures = pictures or {}
        self.refused: list[str] = []

    def fetch(self, url: str, headers: Any = None) -> Any:
        """The content of an allowed address; ValueError for any other."""
        if content := self.pictures.get(url):
            return URLFetcherResponse(url, content)
        if not self._allowed(url):
            self.refused.append(url)
            raise ValueError(f"refused: {url[:60]}")
        return super().fetch(url, headers)

    def _allowed(self, url: str) -> bool:
        parts = urlsplit(url)
        if parts.scheme == "data":
            return True
        # Resolved before the comparison, so that `..`, its percent-encoded form and links out of the folder all fail.
        path = Path(unquote(parts.path)).resolve()
        return parts.scheme == "file" and not parts.netloc and path.is_relative_to(self.root)
