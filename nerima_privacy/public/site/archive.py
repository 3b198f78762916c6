"""Writes the public pages into a ZIP, by rendering each with its own view and following its links."""

import posixpath
import re
import shutil
from collections import deque
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from html import unescape
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, cast
from urllib.parse import urlsplit
from zipfile import ZipFile

from django.contrib.staticfiles import finders
from django.contrib.staticfiles.storage import staticfiles_storage
from django.http import FileResponse, Http404, HttpRequest, QueryDict
from django.urls import resolve

from nerima_core.common import progress
from nerima_core.common.tables.writer import xlsx_bytes
from nerima_core.common.zip_entries import add_folders, copy_file
from nerima_privacy.public import assessments, open_data
from nerima_privacy.public.framing import EXPORTED
from nerima_privacy.public.registers import open_today
from nerima_privacy.public.setting import Setting
from nerima_privacy.public.site import attachments, register_pdfs
from nerima_privacy.public.site.attachments import Attachment
from nerima_privacy.public.site.catalog import PageSummary
from nerima_privacy.public.site.middleware import ASSETS, ROOT

_LINK = re.compile(rf'(?<= )(href|src|action)="({ROOT}[^"]*)"')
_AS_ISSUED = "as_issued=1"  # the only query string that names another file; others filter or prefill
_FILES_A_PAGE = 3  # HTML, JSON and PDF


def file_name(url: str) -> str:
    """Return the path within the ZIP for a public URL."""
    parts = urlsplit(url)
    name = parts.path.removeprefix(ROOT) + ("index.html" if parts.path.endswith("/") else "")
    return name.replace(".pdf", "-as-issued.pdf") if parts.query == _AS_ISSUED else name


class _Request(HttpRequest):
    """A synthetic GET request for rendering a public page.

    It has no host, so absolute URLs use the public address, or become relative links if none is set.
    """

    def __init__(self, url: str, absolute: Callable[[str], str]) -> None:
        super().__init__()
        parts = urlsplit(url)
        self.method, self.path, self.resolver_match = "GET", parts.path, resolve(parts.path)
        self.GET = QueryDict(_AS_ISSUED if parts.query == _AS_ISSUED else "")  # type: ignore[assignment]
        self._absolute = absolute

    def build_absolute_uri(self, location: str | None = None) -> str:
        return self._absolute(location or self.path)


class Archive:
    """The writer of one ZIP export of the public site.

    `report` is called with the number of files written and the estimated total.
    """

    def __init__(self, target: ZipFile, setting: Setting, report: Callable[[int, int], None]) -> None:
        self._target, self._setting, self._report = target, replace(setting, is_export=True), report
        self._waiting: deque[str] = deque()
        self._names: set[str] = set()
        self._expected = 0
        self._written = 0

    def write(self, pages: Mapping[str, PageSummary], former: Collection[str]) -> None:
        """Write the front page, `pages`, the `former` URLs that still exist, everything they link to, and the
        attachments.
        """
        urls = [*pages, *former]
        self._expected = _FILES_A_PAGE * len(urls)
        with EXPORTED.set(self._setting):
            with progress.listening(lambda done, total: self._report_progress()):
                self._write_registers()
            for url in (ROOT, *urls):
                self._follow(url)
            while self._waiting:
                self._write_page(self._waiting.popleft())
            self._write_attachments(pages)
            self._report(self._written, self._written)

    def _write_registers(self) -> None:
        """Write each public register's PDFs and Excel table to the ZIP.

        This runs first, so that the sheets are printed in parallel and not one at a time by their view.
        """
        for register in open_today(self._setting):
            name = f"{attachments.FOLDER}/{register.code}"
            for url, file in register_pdfs.print_sheets_and_volume(register, self._setting):
                self._add(file_name(url) if url else f"{name}.pdf", file)
            table = open_data.as_table(register, self._setting, partial(self._absolute, name))
            self._add(f"{name}.xlsx", BytesIO(xlsx_bytes(*table, title=str(register.label))))

    def _write_attachments(self, pages: Mapping[str, PageSummary]) -> None:
        contents = [
            Attachment(f"{register.code}.{suffix}", str(register.label), "全件")
            for register in open_today(self._setting)
            for suffix in ("pdf", "xlsx")
        ]
        for name, attachment in attachments.documents_to_copy(self._target.namelist(), pages, self._setting):
            self._copy(name, f"{attachments.FOLDER}/{attachment.name}")
            contents.append(attachment)
        if notice := attachments.assessment_notice(self._setting):
            self._add(f"{attachments.FOLDER}/assessments.pdf", BytesIO(notice))
            contents.append(Attachment("assessments.pdf", assessments.TITLE, "意見募集と公表の案内"))
        self._add(attachments.CONTENTS, BytesIO(xlsx_bytes(attachments.HEADINGS, contents, title="添付ファイル")))

    def _copy(self, name: str, new_name: str) -> None:
        """Copy a file within the ZIP to `new_name`.

        It goes through a temporary file, because a ZIP cannot be read while one of its files is being written.
        """
        with TemporaryFile() as copy:
            with self._target.open(name) as original:
                shutil.copyfileobj(original, copy)
            copy.seek(0)
            self._add(new_name, copy)

    def _write_page(self, url: str) -> None:
        name = file_name(url)
        if name in self._target.NameToInfo:
            return
        if url.startswith(ASSETS):
            self._add(name, BytesIO(_asset(url.removeprefix(ASSETS))))
            return
        request = _Request(url, partial(self._absolute, name))
        view, args, kwargs = resolve(request.path)
        try:
            response = view(request, *args, **kwargs)
        except Http404:  # withdrawn, with no page to say so
            return
        if isinstance(response, FileResponse):
            # Closing the response itself would signal the end of a request, which closes the database connection.
            with cast("IO[bytes]", response.file_to_stream) as file:
                self._add(name, file)
            return
        if name.endswith(".html"):
            text = _LINK.sub(lambda link: f'{link[1]}="{self._relative(name, unescape(link[2]))}"', response.text)
            response.content = text
        self._add(name, BytesIO(response.content))

    def _follow(self, url: str) -> str:
        name = file_name(url)
        if name not in self._names:
            self._names.add(name)
            self._waiting.append(url)
        return name

    def _relative(self, here: str, url: str) -> str:
        place = urlsplit(url).fragment
        return posixpath.relpath(f"/{self._follow(url)}", posixpath.dirname(f"/{here}")) + (place and f"#{place}")

    def _absolute(self, here: str, url: str) -> str:
        address = self._setting.public_url
        return address + self._follow(url) if address else self._relative(here, url)

    def _add(self, name: str, file: IO[bytes]) -> None:
        add_folders(self._target, name)
        copy_file(self._target, name, file)
        self._written += 1
        self._report_progress()

    def _report_progress(self) -> None:
        self._report(self._written, max(self._written, self._expected))


def _asset(name: str) -> bytes:
    """Return the content of a static file, from the source folders or else from the collected files."""
    return Path(str(finders.find(name) or staticfiles_storage.path(name))).read_bytes()
