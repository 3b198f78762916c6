"""Measures what is handed over from a list: its cross table, its workbook and its PDF."""

import json
from collections.abc import Iterator, Sequence
from functools import partial
from io import BytesIO

from django.urls import reverse
from openpyxl import Workbook

from nerima_core.common.list_exports import Printout
from nerima_core.common.tables.datatypes import Table
from nerima_core.exchange.table_pdf import render_table
from nerima_privacy.bench.prints import bare_print, document
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, timed
from nerima_privacy.bench.visitors import Visitor

ROUNDS = 30
FILE_ROUNDS = 5
# A file also pays for its queries, which the bare libraries do not; a workbook also formats each cell.
TO_LIST = 1.5
TO_BARE_WORKBOOK = 3.0
TO_BARE_PRINT = 2.0


def measure_list_files(ward: BenchWard) -> Iterator[Line]:
    """Measure the cross table of the outsourcing register against its list, and then their files."""
    office = Visitor(ward.office)
    url = reverse("outsourcing_list")
    crossed = reverse("outsourcing_list", query={"tally": "部", "across": "要配慮個人情報"})
    name = "外部委託のクロス集計／最初のページ"
    rounds = min(ROUNDS, ward.most_rounds)
    yield timed(name, office.getter(crossed), office.getter(url), target=TO_LIST, rounds=rounds)
    yield measure_workbook(ward, "外部委託の一覧", url)
    yield measure_pdf(ward, "外部委託のクロス集計", crossed)


def measure_workbook(ward: BenchWard, label: str, url: str) -> Line:
    """Measure the page's workbook against openpyxl writing the same texts without any format."""
    office = Visitor(ward.office)
    bare = partial(_write_bare_workbook, _read_table(office, url).rows)
    ours = office.getter(_extend(url, "export=xlsx"))
    rounds = min(FILE_ROUNDS, ward.most_rounds)
    return timed(f"{label}のExcel／素のopenpyxl", ours, bare, target=TO_BARE_WORKBOOK, rounds=rounds)


def measure_pdf(ward: BenchWard, label: str, url: str) -> Line:
    """Measure the page's PDF against WeasyPrint printing the same table from finished HTML."""
    office = Visitor(ward.office)
    table = _read_table(office, url)
    bare = bare_print(document(render_table(Printout(label, [], table, label, url)), label))
    ours = office.getter(_extend(url, "export=pdf"))
    rounds = min(FILE_ROUNDS, ward.most_rounds)
    return timed(f"{label}のPDF／素のWeasyPrint", ours, bare, target=TO_BARE_PRINT, rounds=rounds)


def _read_table(visitor: Visitor, url: str) -> Table:
    """Return the table that the page shows: its tally if it has one, else all its rows."""
    answer = json.loads(visitor.get(_extend(url, "format=json")).content)
    if "tally" in answer:
        return Table(**answer["tally"])
    return Table(answer["title"], answer["columns"], [list(row.values()) for row in answer["rows"]])


def _extend(url: str, parameter: str) -> str:
    return f"{url}{'&' if '?' in url else '?'}{parameter}"


def _write_bare_workbook(rows: Sequence[Sequence[str]]) -> None:
    book = Workbook(write_only=True)
    sheet = book.create_sheet()
    for cells in rows:
        sheet.append(cells)
    book.save(BytesIO())
