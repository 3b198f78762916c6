"""Exports a list (一覧の書き出し) as a file with exactly what the list shows, across all its pages.

`web.lists.ListView` does this for every list. Any other page shows `menu`, and calls `export_response` if
`requested_format` returns a format. For a register that can be imported, `exchange` also adds an export of all its
fields (`offer_all_items`).
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from itertools import islice
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render

from nerima_core.common import column_selection, progress
from nerima_core.common.tables.datatypes import Replacement, Table, TableError, Written
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.tables.writer import csv_bytes, xlsx_bytes
from nerima_core.common.views import download, query_string_with, requested_date

# The values of `?export=`, with their labels in the menu.
FORMATS = {
    "csv-cp932": "CSV（CP932・従来のExcel向け）",
    "csv-utf8": "CSV（UTF-8）",
    "xlsx": "Excel（.xlsx）",
}
PDF = "pdf"  # offered where a table has no printed form of its own
# The two downloads on the page that warns of replaced characters: the file anyway, and the list of replacements.
ALL_THE_SAME, REPORT = "csv-cp932-replaced", "csv-cp932-report"
# `?items=all` exports every field of the register instead of the list's columns.
ALL_ITEMS = "all"
_CSV = "text/csv; charset={}"
_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_SHOWN = 200
# The most that one PDF takes. Laying out more would need minutes and gigabytes.
PDF_COLUMNS = 24
PDF_CELLS = 10_000
PDF_CHARACTERS = 200_000
UNKNOWN_COUNT_LABEL = "ほかに未確認"


@dataclass(frozen=True)
class Column:
    """A column of an exported list: its heading on the page, and a function that returns a row's cell text.

    The main column identifies a row and cannot be hidden. If no column has `is_main`, it is the first.
    """

    label: str
    value: Callable[[Any], str]
    is_main: bool = False
    export_label: str = ""  # the heading in files, if the page's heading has changed since it was released
    is_label_printed: bool = True  # False if the page's heading does not describe the exported values


@dataclass(frozen=True)
class ExportedTally:
    """The counts of a list's rows, with the number of those rows and the sentences that explain the figures."""

    table: Table
    total: int
    notes: Sequence[str] = ()
    counted_by: Sequence[str] = ()  # the names of the one or two columns


@dataclass(frozen=True)
class Export:
    """A table to export. `title`, `part` and `day` make up the file name.

    conditions     returns `(label, text)` for each filter that was applied
    unknown_count  returns the number of further rows that might meet the filters, or None if there can be none
    tally          the counts that the page shows instead of the rows, if it does
    printed_labels the page's headings, which a PDF has, by the headings in `columns`
    """

    title: str
    columns: list[str]
    rows: Iterable[Sequence[str]]
    day: date
    part: str = ""
    main: int = 0
    conditions: Callable[[], Sequence[tuple[str, str]]] = tuple
    unknown_count: Callable[[], int | None] = lambda: None
    tally: ExportedTally | None = None
    unit: str = "件"
    printed_labels: Mapping[str, str] = field(default_factory=dict)

    def describe(self, count: int) -> list[tuple[str, str]]:
        """Return the lines that a file of `count` rows states about itself: its conditions and its counts."""
        counts = {"件数": count, UNKNOWN_COUNT_LABEL: self.unknown_count()}
        figures = [
            (label, FigureText(f"{number:,}{self.unit}")) for label, number in counts.items() if number is not None
        ]
        notes = [("注", note) for note in self.tally.notes] if self.tally else []
        return [*self.conditions(), *figures, *notes]

    def file_name(self, suffix: str, note: str = "") -> str:
        """Return the download's file name, such as 業務登録_20220331.csv or 業務登録_すべての項目_20220331.csv."""
        return "_".join(filter(None, [self.title, self.part, note, f"{self.day:%Y%m%d}"])) + f".{suffix}"


@dataclass(frozen=True)
class Printout:
    """A table to print under `title` and the `(label, text)` of `lines`. `name` is the file name without its suffix."""

    title: str
    lines: Sequence[tuple[str, str]]
    table: Table
    name: str
    back_url: str


Printer = Callable[[HttpRequest, Printout], HttpResponse]
_PRINTERS: dict[str, Printer] = {}
Whole = Callable[[QuerySet], tuple[list[str], Iterable[Sequence[str]]]]
_WHOLE: dict[str, Whole] = {}


def offer_all_items(list_url: str, whole: Whole) -> None:
    """Register an export of all of a register's fields (すべての項目) for the list with the URL name `list_url`.

    `whole` turns the list's QuerySet into headings and rows of cells. Call this at start-up.
    """
    _WHOLE[list_url] = whole


def register_printer(printer: Printer) -> None:
    """Register the function that answers `?export=pdf`. `exchange`, a layer above, calls this at start-up."""
    _PRINTERS[PDF] = printer


def of(title: str, columns: Sequence[Column], rows: Iterable[Any], day: date) -> Export:
    """Build the Export of a list from its columns and rows. The rows are read lazily."""
    texts = ([column.value(row) for column in columns] for row in rows)
    names = [column.export_label or column.label for column in columns]
    printed = {name: column.label for name, column in zip(names, columns, strict=True) if column.is_label_printed}
    return Export(title, names, texts, day, main=_main(columns), printed_labels=printed)


def _main(columns: Sequence[Column]) -> int:
    return next((place for place, column in enumerate(columns) if column.is_main), 0)


def requested_format(request: HttpRequest) -> str:
    """Return the export format that `?export=` requests, or "" if it is missing or unknown.

    Also return "" if the as-of date (基準日) is invalid, so that the page shows the error and nobody mistakes today's
    rows for those of another date.
    """
    wanted = request.GET.get("export", "")
    return wanted if wanted in {*FORMATS, PDF, ALL_THE_SAME, REPORT} and not requested_date(request).error else ""


def wants_json(request: HttpRequest) -> bool:
    """Return whether the request asks for the rows as JSON (`?format=json`)."""
    return request.GET.get("format") == "json"


def json_error_response(errors: Sequence[str]) -> HttpResponse:
    """Return a 400 JSON response with `errors`, so that a client does not mistake other rows for those it requested."""
    return _json({"errors": errors}, status=400)


def _json(content: dict[str, Any], status: int = 200) -> HttpResponse:
    headers = {"Cache-Control": "private, no-store"}
    return JsonResponse(content, status=status, headers=headers, json_dumps_params={"ensure_ascii": False})


def offer(request: HttpRequest, columns: Sequence[Column], *, is_tally: bool = False) -> dict[str, Any]:
    """Return the template context for a list's column chooser and export menu."""
    titles = [column.label for column in columns]
    labels = [column.export_label or column.label for column in columns]
    choice = column_selection.choice(request, labels, _main(columns), titles)
    return {"columns": choice, "exports": menu(request, has_pdf=True, is_tally=is_tally)}


def menu(request: HttpRequest, *, has_pdf: bool = False, is_tally: bool = False) -> list[dict[str, Any]]:
    """Return the groups of the export menu (書き出す), each as `{"label", "links"}`. The links keep all filters."""
    groups = [("一覧の項目", FORMATS | ({PDF: "PDF"} if has_pdf else {}), "")]
    if is_tally:
        rows = dict(FORMATS)
        groups = [("集計表", {"xlsx": rows.pop("xlsx"), PDF: "PDF"}, ""), ("集計の対象の一覧", rows, "")]
    if _whole(request):
        groups.append(("すべての項目（取込み用の形式）", FORMATS, ALL_ITEMS))
    return [
        {
            "label": label,
            "links": [
                (words, query_string_with(request.GET, export=code, items=items)) for code, words in kinds.items()
            ],
        }
        for label, kinds, items in groups
    ]


def export_response(request: HttpRequest, export: Export, rows: QuerySet) -> HttpResponse:
    """Return the export in the requested format: the columns shown, or all fields of `rows` for `?items=all`.

    `?items=all` works only for a list registered with `offer_all_items`. `?format=json` overrides the format. If CP932
    would lose characters, return a warning page (200) first. If a text is too long for Excel, or the table too large
    for a PDF, return an error page (422).
    """
    wanted = requested_format(request)
    whole = _whole(request)
    if whole is not None and request.GET.get("items") == ALL_ITEMS:
        columns, cells = whole(rows)
        export = replace(export, columns=columns, rows=cells, part="すべての項目")
    else:
        export = _as_shown(request, export)
    if wants_json(request):
        return _json(_as_json(export))
    if wanted == PDF:
        return _pdf(request, export)
    if wanted == "xlsx":
        return _excel(request, export)
    if wanted == "csv-utf8":
        return _csv(csv_bytes(export.columns, export.rows, "utf-8-sig").content, export.file_name("csv"), "utf-8")
    written = csv_bytes(export.columns, export.rows, "cp932")
    if wanted == REPORT:
        return _csv(_report(written.told), export.file_name("csv", "置換文字"), "utf-8")
    if written.replaced and wanted != ALL_THE_SAME:
        return _replacement_warning_page(request, export, written)
    return _csv(written.content, export.file_name("csv"), "Windows-31J")


def _as_json(export: Export) -> dict[str, Any]:
    found = [dict(zip(export.columns, texts, strict=True)) for texts in export.rows]
    conditions = [{"label": label, "text": text} for label, text in export.conditions()]
    content = {"title": export.title, "as_of": export.day, "conditions": conditions, "count": len(found)}
    if (unknown_count := export.unknown_count()) is not None:
        content["unknown_count"] = unknown_count
    if export.tally:
        content["tally"] = asdict(export.tally.table)
    return content | {"columns": export.columns, "rows": found}


def _as_shown(request: HttpRequest, export: Export) -> Export:
    places = column_selection.shown(export.columns, export.main, request.GET)
    if export.tally:
        counted = [place for place, name in enumerate(export.columns) if name in export.tally.counted_by]
        places = sorted({*places, *counted})
    rows = ([texts[place] for place in places] for texts in export.rows)
    return replace(export, columns=[export.columns[place] for place in places], rows=rows)


def _whole(request: HttpRequest) -> Whole | None:
    match = request.resolver_match
    return _WHOLE.get(match.url_name or "") if match else None


def _excel(request: HttpRequest, export: Export) -> HttpResponse:
    rows = list(progress.tracked(export.rows))
    lines = export.describe(len(rows)) if export.conditions is not tuple else []
    try:
        content = xlsx_bytes(
            export.columns, rows, export.title, lines, tally=export.tally.table if export.tally else None
        )
    except TableError as refusal:
        return _page(request, export, {"refusal": str(refusal)}, status=422)
    return download(content, export.file_name("xlsx"), _XLSX)


def _pdf(request: HttpRequest, export: Export) -> HttpResponse:
    if tally := export.tally:
        title = f"{export.title}　{tally.table.title}"
        count = tally.total
        table = tally.table
    else:
        rows = list(progress.tracked(islice(export.rows, PDF_CELLS // len(export.columns) + 1)))
        headings = [export.printed_labels.get(name, name) for name in export.columns]
        title = export.title
        count = len(rows)
        table = Table(export.title, headings, rows)
    if excess := _describe_excess(table):
        refusal = f"{excess}条件で絞り込むか、表示する項目を減らしてください。Excelでは、すべてを出力できます。"
        excel_url = query_string_with(request.GET, export="xlsx")
        return _page(request, export, {"refusal": refusal, "excel_url": excel_url}, status=422)
    name = export.file_name(PDF).removesuffix(f".{PDF}")
    back_url = query_string_with(request.GET, export="", items="")
    return _PRINTERS[PDF](request, Printout(title, export.describe(count), table, name, back_url))


def _describe_excess(table: Table) -> str:
    """Return a sentence that says why the table is too large for a PDF, or "" if it is not."""
    width = len(table.columns)
    if width > PDF_COLUMNS:
        return f"PDFにできるのは、{PDF_COLUMNS}項目までです（現在{width}項目）。"
    if width * len(table.rows) > PDF_CELLS:
        return f"PDFにできるのは、{width}項目の表では{PDF_CELLS // width:,}行までです。"
    if sum(len(text) for cells in table.rows for text in cells) > PDF_CHARACTERS:
        return f"PDFにできるのは、{PDF_CHARACTERS:,}文字までです。"
    return ""


def _csv(content: bytes, name: str, charset: str) -> HttpResponse:
    return download(content, name, _CSV.format(charset))


def _report(replaced: Iterable[Replacement]) -> bytes:
    """Return a CSV that lists the replaced characters (置換文字の一覧). It is UTF-8, because CP932 cannot show them."""
    rows = [[str(each.row), each.column, each.character, each.code_point, each.becomes] for each in replaced]
    return csv_bytes(["行", "列", "文字", "文字コード", "書き出す文字"], rows, "utf-8-sig").content  # released


def _replacement_warning_page(request: HttpRequest, export: Export, written: Written) -> HttpResponse:
    context = {
        "replaced": written.replaced[:_SHOWN],
        "total": len(written.replaced),
        "more": max(0, len(written.replaced) - _SHOWN),
        "twins": len(written.twins),
        "file_url": query_string_with(request.GET, export=ALL_THE_SAME),
        "report_url": query_string_with(request.GET, export=REPORT),
    }
    return _page(request, export, context, status=200)


def _page(request: HttpRequest, export: Export, context: dict[str, Any], *, status: int) -> HttpResponse:
    context |= {
        "title": export.title,
        "list_url": query_string_with(request.GET, export="", items=""),
        "utf8_url": query_string_with(request.GET, export="csv-utf8"),
    }
    return render(request, "ui/export.html", context, status=status)
