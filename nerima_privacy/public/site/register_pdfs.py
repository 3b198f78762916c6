"""Prints a public register's PDFs: a sheet for each entry, and one volume of all sheets with a table of contents."""

import logging
from collections.abc import Iterator, Sequence
from functools import partial
from hashlib import sha256
from io import BytesIO
from itertools import batched
from pathlib import Path
from typing import IO

from django.template.loader import render_to_string
from django.urls import reverse

from nerima_core.common import temp_files
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.printing import batch, glyphs, pdf, pdf_cache
from nerima_core.printing.render_pool import DOCUMENTS_PER_CHILD, PROCESSES, RenderJob, RenderPool
from nerima_privacy.public import papers
from nerima_privacy.public.entries import Entry
from nerima_privacy.public.registers import Register
from nerima_privacy.public.setting import Setting

logger = logging.getLogger("public.site.volumes")

_PROCESSES = min(PROCESSES, 2)  # each process uses about 150 MB


def print_sheets_and_volume(register: Register, setting: Setting) -> Iterator[tuple[str, IO[bytes]]]:
    """Yield (URL, PDF file) for each entry that has a public PDF, and last ("", the volume of the whole register)."""
    with temp_files.folder(is_large=True) as folder:
        sheets = []
        for entry, content in _sheets(register, setting):
            path = folder / sha256(content).hexdigest()
            path.write_bytes(content)
            sheets.append((batch.VolumeEntry(entry.values.get("number", ""), entry.ref.title, entry.section, ""), path))
            if register.kind in papers.PRINTED:
                yield reverse("public_entry_pdf", args=[entry.ref.kind, entry.ref.key]), BytesIO(content)
        with _volume(f"{setting.ward} {register.label}", sheets, setting) as volume:
            yield "", volume


def _sheets(register: Register, setting: Setting) -> Iterator[tuple[Entry, bytes]]:
    listed = register.rows(setting, setting.today)
    title = str(register.label)
    for keys in batched(list(listed.values_list("pk", flat=True)), _PROCESSES * DOCUMENTS_PER_CHILD):
        rows = list(listed.filter(pk__in=keys))
        entries = register.entries(rows, setting)
        # Use a new render pool for each batch. A pool that replaced its own processes would have old and new ones at
        # once.
        with RenderPool(_PROCESSES) as press:
            if register.kind in papers.PRINTED:
                orders = [press.order(papers.paper(row, setting).document) for row in rows]
            else:
                orders = [press.render([_plain_sheet(title, entry)], title=title) for entry in entries]
            for entry, order in zip(entries, orders, strict=True):
                yield entry, _result(order, entry)


def _result(order: RenderJob, entry: Entry) -> bytes:
    try:
        return order.result()
    except OSError:
        raise  # a problem of the machine, not of the sheet
    except Exception as fault:
        logger.exception("a public sheet could not be laid out")
        raise DomainError(
            f"「{entry.ref.title}」をPDFにできないため、ZIPを作成できません。情報システムの担当に連絡してください。"
        ) from fault


def _plain_sheet(title: str, entry: Entry | None) -> str:
    return glyphs.substitute(render_to_string("public/_sheet_entry.html", {"title": title, "entry": entry}))


def _volume(title: str, sheets: Sequence[tuple[batch.VolumeEntry, Path]], setting: Setting) -> IO[bytes]:
    from nerima_core.printing.long_volumes import volume

    if not sheets:
        return BytesIO(pdf_cache.get_or_render([title], lambda: pdf.render([_plain_sheet(title, None)], title=title)))
    number_column = "番号" if any(entry.number for entry, _ in sheets) else ""
    heading = batch.Heading(title, (number_column, "名称"), [f"{len(sheets):,}件　{format_date(setting.today)}作成"])
    texts = [title, *(f"{entry!r} {path.name}" for entry, path in sheets)]
    return pdf_cache.get_or_render_file(texts, partial(volume.write, sheets=sheets, heading=heading))
