"""The PDFs of a register: each entry's sheet, and all of them as one volume with contents."""

from collections.abc import Iterator, Sequence
from zlib import crc32

from django.template.loader import render_to_string
from django.urls import reverse

from common.wareki import format_date
from history.errors import DomainError
from printing import batch, caching, glyphs, pdf
from printing.press import Press
from public import papers
from public.entries import Entry
from public.registers import Register
from public.setting import Setting


def prints(register: Register, setting: Setting, press: Press) -> Iterator[tuple[str, bytes]]:
    """Each sheet with its URL; last, without one, the volume."""
    rows, bound = list(register.rows(setting, setting.today)), []
    for part in batch.chunks(list(zip(rows, register.entries(rows, setting), strict=True))):
        orders = {}
        for row, entry in part:
            if register.kind in papers.PRINTED:
                paper = papers.paper(row, setting)
                orders[reverse("public_entry_pdf", args=[entry.ref.kind, entry.ref.key])] = press.order(paper.document)
                fragment = paper.fragment
            else:
                fragment = _plain_sheet(str(register.label), entry)
            bound.append(batch.Entry(entry.values.get("number", ""), entry.ref.title, entry.section, fragment))
        yield from ((url, order.result()) for url, order in orders.items())
    yield "", _volume(f"{setting.ward} {register.label}", bound, setting, press)


def _plain_sheet(title: str, entry: Entry | None) -> str:
    return glyphs.substitute(render_to_string("public/_sheet_entry.html", {"title": title, "entry": entry}))


def _volume(title: str, entries: Sequence[batch.Entry], setting: Setting, press: Press) -> bytes:
    if not entries:
        return caching.once([title], lambda: pdf.render([_plain_sheet(title, None)], title=title))
    headings = "番号" if any(entry.number for entry in entries) else "", "名称"
    volume = batch.Volume(title, headings=headings, remarks=[f"{len(entries):,}件　{format_date(setting.today)}作成"])
    if lost := [entry.name for part in volume.add_each(_chunks(entries), press) for entry in part]:
        raise DomainError(
            f"「{lost[0]}」をPDFにできないため、ZIPを作成できません。情報システムの担当に連絡してください。"
        )
    return caching.once([title, *map(repr, entries)], volume.finish)


def _chunks(entries: Sequence[batch.Entry]) -> Iterator[Sequence[batch.Entry]]:
    """Cut by the entries' names, not by their count, so that a new entry changes one chunk and not all later ones."""
    start = 0
    for end, entry in enumerate(entries, start=1):
        if crc32(entry.bookmark.encode()) % batch.CHUNK == 0 or end in (start + 2 * batch.CHUNK, len(entries)):
            yield entries[start:end]
            start = end
