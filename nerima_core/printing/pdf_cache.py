"""印刷のひかえ: the PDF of a fragment that was printed before with the same styles; equal input gives equal bytes.

A changed 資料 then costs one print, not that of the whole packet.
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
    """Prints that are kept without a limit of age or number; with the keys that were asked for, and those made anew."""

    path: Path
    used: set[str] = field(default_factory=set)
    printed: set[str] = field(default_factory=set)


_folder: ContextVar[FolderCache | None] = ContextVar("print_folder", default=None)


@contextmanager
def in_folder(path: Path) -> Iterator[FolderCache]:
    """For work that prints much the same each time: the folder ends up with exactly the prints that the block used."""
    path.mkdir(mode=0o700, parents=True, exist_ok=True)
    with _folder.set(folder := FolderCache(path)):
        yield folder
    for unused in set(os.listdir(path)) - folder.used:
        (path / unused).unlink(missing_ok=True)


def render(fragments: Sequence[str], *, title: str, pictures: pdf.Pictures = None) -> bytes:
    """A part of a packet, from the cache where it is there: its day and its page numbers are those of the whole."""
    html = pdf.document(fragments, title)
    return _kept(key_of_document(html, pictures), lambda: pdf.printed(html, pictures))


def once(texts: Iterable[str], made: Callable[[], bytes]) -> bytes:
    """The PDF that `made` makes of nothing but `texts`, imprint and styles; from the cache where it is there."""
    about = document_info.current()
    # In a folder a PDF keeps the day of its first print, or each day would print everything again.
    mark = (about.author, about.numbers_pages) if _folder.get() else about
    return _kept(key_of([repr(mark), *texts]), made)


def once_as_file(texts: Iterable[str], write: Callable[[IO[bytes]], None]) -> IO[bytes]:
    """Do as `once` for a PDF that is too large for memory, inside `in_folder`. The caller closes the file."""
    folder = _folder.get()
    if folder is None:
        raise LookupError("no folder for prints")
    key = key_of([document_info.current().author, *texts])
    folder.used.add(key)
    with suppress(FileNotFoundError):
        return (folder.path / key).open("rb")
    with temp_files.whole_file(folder.path / key) as file:
        write(file)
    folder.printed.add(key)
    return (folder.path / key).open("rb")


def key_of(texts: Iterable[str]) -> str:
    """Under which name the print of nothing but `texts` and the styles is kept."""
    digest = sha256(_of_the_styles())
    for text in texts:
        digest.update(text.encode())
        digest.update(b"\0")
    return digest.hexdigest()


def key_of_document(html: str, pictures: pdf.Pictures) -> str:
    """The same of what `pdf.write` makes."""
    return key_of((pdf.VARIANT, html, *sorted(pictures or ())))


def find(key: str) -> bytes | None:
    """What was kept under `key`, if it is still there."""
    if folder := _folder.get():
        folder.used.add(key)
        with suppress(FileNotFoundError):
            return (folder.path / key).read_bytes()
        return None
    return caches[CACHE].get(key)


def keep(key: str, content: bytes) -> None:
    """Have `content` found under `key`."""
    with suppress(OSError):  # of a full disk only the next print hears, by taking as long again
        if folder := _folder.get():
            folder.printed.add(key)
            with temp_files.whole_file(folder.path / key) as file:
                file.write(content)
        else:
            caches[CACHE].set(key, content)
            # The folder was just written to, so its time is the present by the clock that dates the files.
            written_at = os.stat(cast("dict[str, Any]", settings.CACHES[CACHE])["LOCATION"]).st_mtime
            tidy(datetime.fromtimestamp(written_at, UTC))


def tidy(now: datetime) -> None:
    """片付け: remove what this host has kept for its time; Django does so only for what is asked for again."""
    kept = cast("dict[str, Any]", settings.CACHES[CACHE])
    with suppress(FileNotFoundError):  # another process is at it, or nothing was printed yet
        for file in os.scandir(kept["LOCATION"]):
            if os.stat(file).st_mtime < now.timestamp() - kept["TIMEOUT"]:
                os.remove(file)


def write(document: str, styles: str) -> bytes:
    """The PDF of a whole HTML `document` under `styles` alone; from the cache where it is there."""
    import weasyprint

    from nerima_core.printing.fetcher import StaticOnly

    digest = sha256("\0".join([weasyprint.__version__, styles, document]).encode())

    def made() -> bytes:
        sheet = weasyprint.CSS(string=styles, font_config=pdf.fonts())
        page = weasyprint.HTML(string=document, url_fetcher=StaticOnly(pdf.static_root()))
        return page.write_pdf(stylesheets=[sheet], font_config=pdf.fonts())

    return _kept(digest.hexdigest(), made)


def _kept(key: str, made: Callable[[], bytes]) -> bytes:
    content = find(key)
    if content is None:
        content = made()
        keep(key, content)
    return content


@cache
def _of_the_styles() -> bytes:
    styles = b"".join((pdf.static_root() / name).read_bytes() for name in (*pdf.STYLESHEETS, pdf.PAGE_NUMBERS))
    return styles + version("weasyprint").encode()
