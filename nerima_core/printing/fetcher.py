"""Restricts what WeasyPrint may read to the project's static files and the images passed to the current render.

An image has the URL `attachment:<digest>`, which is not a path and which users cannot enter.
"""

import ssl
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from weasyprint.urls import URLFetcher, URLFetcherResponse


class StaticOnly(URLFetcher):
    """A WeasyPrint URL fetcher that allows only `data:` URLs, files under `root` and the URLs in `pictures`.

    Other URLs are recorded in `refused`. A rejected image is left out, and rendering continues.
    """

    def __init__(self, root: Path, *, pictures: Mapping[str, bytes] | None = None) -> None:
        # HTTPS is never used, and the default context would read all the system's certificates for each PDF.
        trusts_nobody = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        super().__init__(allowed_protocols={"data", "file"}, allow_redirects=False, ssl_context=trusts_nobody)
        self.root = root.resolve()
        self.pictures = pictures or {}
        self.refused: list[str] = []

    def fetch(self, url: str, headers: Any = None) -> Any:
        """Return the content of an allowed URL. Raises ValueError for any other."""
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
