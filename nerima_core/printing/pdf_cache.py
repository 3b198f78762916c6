"""Caches rendered PDFs by their content and styles, since the same input always gives the same bytes.

Changing one meeting paper then re-renders only that paper and not the whole packet.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cache
from hashlib import sha256
from importlib.metadata import version
from pathlib import Path
from typing import IO, Any, cast

from django.conf import settings
from django.core.cache import caches

from nerima_core.common import temp_files
from nerima_core.printing import document_info, pdf

CACHE = "prints"


@dataclass
class FolderCache:
    """A folder of cached PDFs without an age or size limit.

    It tracks the keys requested (`used`) and written (`printed`).
    """

    path: Path
    used: set[str] = field(default_factory=set)
    printed: set[str] = field(default_factory=set)


_folder: ContextVar[FolderCache | None] = ContextVar("print_folder", default=None)


@contextmanager
def in_folder(path: Path) -> Iterator[FolderCache]:
    """Cache PDFs in `path` during the block, then delete the files that the block did not use.

    This suits work that renders mostly the same PDFs on every run.
    """
    path.mkdir(mode=0o700, parents=True, exist_ok=True)
    with _folder.set(folder := FolderCache(path)):
        yield folder
    for unused in set(os.listdir(path)) - folder.used:
        (path / unused).unlink(missing_ok=True)


def render(fragments: Sequence[str], *, title: str, pictures: pdf.Pictures = None) -> bytes:
    """Return the PDF of HTML fragments, to be merged into a larger PDF, from the cache if possible.

    It has no date or page numbers, because the merged PDF supplies them.
    """
    html = pdf.document(fragments, title)
    return _get_or_create(key_of_document(html, pictures), lambda: pdf.render_html(html, pictures))


def get_or_render(texts: Iterable[str], made: Callable[[], bytes]) -> bytes:
    """Return a cached PDF, calling `made` to create it on a cache miss.

    The PDF must depend only on `texts`, the current document info and the style sheets, which form the cache key.
    Inside `in_folder`, the key leaves out the date.
    """
    about = document_info.current()
    # In a cache folder a PDF keeps the date of its first render. Otherwise everything would be rendered again daily.
    mark = (about.author, about.numbers_pages) if _folder.get() else about
    return _get_or_create(key_of([repr(mark), *texts]), made)


def get_or_render_file(texts: Iterable[str], write: Callable[[IO[bytes]], None]) -> IO[bytes]:
    """Return an open file with a cached PDF that is too large for memory, calling `write` to create it on a cache miss.

    Use it only inside `in_folder`. The key is made of `texts`, the author and the style sheets. The caller closes the
    file.
    """
    folder = _folder.get()
    if folder is None:
        raise LookupError("no folder for prints")
    key = key_of([document_info.current().author, *texts])
    folder.used.add(key)
    with suppress(FileNotFoundError):
        return (folder.path / key).open("rb")
    with temp_files.atomic_file(folder.path / key) as file:
        write(file)
    folder.printed.add(key)
    return (folder.path / key).open("rb")


def key_of(texts: Iterable[str]) -> str:
    """Return the cache key of a PDF that depends only on `texts` and the style sheets."""
    digest = sha256(_styles_fingerprint())
    for text in texts:
        digest.update(text.encode())
        digest.update(b"\0")
    return digest.hexdigest()


def key_of_document(html: str, pictures: pdf.Pictures) -> str:
    """Return the cache key of the PDF that `pdf.write` renders from `html` and `pictures`."""
    return key_of((pdf.VARIANT, html, *sorted(pictures or ())))


def find(key: str) -> bytes | None:
    """Return the cached PDF for `key`, or None."""
    if folder := _folder.get():
        folder.used.add(key)
        with suppress(FileNotFoundError):
            return (folder.path / key).read_bytes()
        return None
    return caches[CACHE].get(key)


def keep(key: str, content: bytes) -> None:
    """Store a PDF in the cache under `key`, ignoring file system errors."""
    with suppress(OSError):  # a full disk only means that the PDF is rendered again next time
        if folder := _folder.get():
            folder.printed.add(key)
            with temp_files.atomic_file(folder.path / key) as file:
                file.write(content)
        else:
            caches[CACHE].set(key, content)
            # The folder was just written to, so its mtime is the current time by the clock that dates the files.
            written_at = os.stat(cast("dict[str, Any]", settings.CACHES[CACHE])["LOCATION"]).st_mtime
            delete_expired(datetime.fromtimestamp(written_at, UTC))


def delete_expired(now: datetime) -> None:
    """Delete this host's expired PDF cache files. Django removes an expired entry only when it is requested again."""
    kept = cast("dict[str, Any]", settings.CACHES[CACHE])
    with suppress(FileNotFoundError):  # another process is deleting too, or nothing is cached yet
        for file in os.scandir(kept["LOCATION"]):
            if os.stat(file).st_mtime < now.timestamp() - kept["TIMEOUT"]:
                os.remove(file)


def write(document: str, styles: str) -> bytes:
    """Render a complete HTML `document` with only the CSS in `styles`, and return the PDF, from the
    cache if possible.
    """
    import weasyprint

    from nerima_core.printing.fetcher import StaticOnly

    digest = sha256("\0".join([weasyprint.__version__, styles, document]).encode())

    def made() -> bytes:
        sheet = weasyprint.CSS(string=styles, font_config=pdf.fonts())
        page = weasyprint.HTML(string=document, url_fetcher=StaticOnly(pdf.static_root()))
        return page.write_pdf(stylesheets=[sheet], font_config=pdf.fonts())

    return _get_or_create(digest.hexdigest(), made)


def _get_or_create(key: str, made: Callable[[], bytes]) -> bytes:
    content = find(key)
    if content is None:
        content = made()
        keep(key, content)
    return content


@cache
def _styles_fingerprint() -> bytes:
    styles = b"".join((pdf.static_root() / name).read_bytes() for name in (*pdf.STYLESHEETS, pdf.PAGE_NUMBERS))
    return styles + version("weasyprint").encode()
