"""印刷の速さ: one form through its page against bare WeasyPrint on the same HTML, the same style sheets and fonts."""

import multiprocessing
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from datetime import date
from functools import partial
from io import BytesIO
from itertools import batched
from statistics import median
from typing import Any

import django
import pikepdf
from django.urls import reverse
from django.utils import timezone
from weasyprint import CSS, HTML
from weasyprint.css.counters import CounterStyle
from weasyprint.text.fonts import FontConfiguration

from disclosures.demo.demo_samples import Sample, write_people, write_samples
from disclosures.kinds import RequestKind
from disclosures.letters.services.drafts import draft_letter
from disclosures.letters.sheets.letters import LETTER
from disclosures.letters.subjects import subjects_of
from disclosures.models import Letter, OutcomeKind
from incidents.models import YearlyTable
from incidents.publication import sheets as yearly_table
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files import issued_pdfs
from nerima_core.files.models import KeptPaper
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing import document_info, glyphs, output, pdf, sheets
from nerima_core.printing.batch import CHUNK, Volume, VolumeEntry
from nerima_privacy.bench.requests import TEXTS
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, line, milliseconds, timed
from nerima_privacy.bench.visitors import Visitor
from registry.activities.models import ActivityVersion
from registry.activities.sheets import BATCH
from registry.filing.states import FilingStatus
from registry.records.models import LinkageVersion
from registry.records.sheets.kinds import LINKAGE

ROUNDS = 15
FRESH_PROCESSES = 3
BARE_PRINTS = 5
SHEETS, FEW_SHEETS, BATCH_ROUNDS = 50, 5, 5  # few: where each pair is measured once, in a test
RECORDS, FEW_RECORDS = 500, 30
TO_BARE, FIRST_TO_BARE, GLYPHS_TO_BARE, BATCH_TO_BARE = 1.3, 1.5, 0.02, 1.0
SECOND_TO_FIRST, LETTER_SECOND_TO_FIRST, KEPT_ROUNDS = 0.1, 0.3, 7  # a letter is logged and decrypted each time
LETTER_DAY, LETTER_SERIAL = date(2024, 6, 3), 9000
LETTERS = {"発出した通知書": OutcomeKind.ABSENT, "発出した部分開示決定通知書": OutcomeKind.PARTIAL}
RECORDS_TO_BARE = 0.9  # one process, in chunks of 25


class NotTheSamePaper(RuntimeError):
    """The two sides of a comparison printed different papers."""


def print_lines(ward: BenchWard) -> Iterator[Line]:
    """The print page, and the check for missing characters, against bare WeasyPrint."""
    office, fragment = Visitor(ward.office), _fragment(ward)
    rounds = min(ROUNDS, ward.most_rounds)
    url = reverse("print_record", args=[LINKAGE, ward.linkage.pk])
    bare = bare_print(_document(fragment, ward))
    if _drawn(office.get(url).content) != _drawn(bare()):
        raise NotTheSamePaper(url)
    yield timed("様式1枚の印刷／素のWeasyPrint", lambda: office.get(url), bare, target=TO_BARE, rounds=rounds)
    check = partial(glyphs.missing, fragment)
    yield timed("字形の点検／素のWeasyPrint", check, bare, target=GLYPHS_TO_BARE, rounds=rounds)


def kept_lines(ward: BenchWard) -> Iterator[Line]:
    """A download of an issued paper from its kept PDF, against the download that has to print and keep it."""
    table = YearlyTable.objects.exclude(issued_on=None).earliest("pk")
    url = reverse("print_incident_year", args=[table.fiscal_year])
    yield _kept_line("公表した年度の表", ward, url, SECOND_TO_FIRST, sheet=yearly_table.CODE, row=table.pk)
    # The shortest letter, and the one that is issued most often.
    for serial, (name, outcome) in enumerate(LETTERS.items(), LETTER_SERIAL):
        letter = _issued_letter(outcome, serial)
        url = reverse("print_letter", args=[letter.case_id, letter.pk])
        yield _kept_line(name, ward, url, LETTER_SECOND_TO_FIRST, sheet=LETTER, row=letter.pk, key=letter.case.key)


def _kept_line(name: str, ward: BenchWard, url: str, target: float, **owed: Any) -> Line:
    """As a rule the PDF is made with the issue; here each round owes it anew, as after a store that was away."""
    download = partial(Visitor(ward.office).get, url)
    first, second = [], []
    for _ in range(1 + min(KEPT_ROUNDS, ward.most_rounds)):
        KeptPaper(title=name, **owed).save_as(SYSTEM, action=issued_pdfs.ACTION)
        first.append(milliseconds(download))
        second.append(milliseconds(download))
    return line(f"{name}：2回目の取得／1回目", second[1:], first[1:], target=target)


def _issued_letter(kind: OutcomeKind, serial: int) -> Letter:
    """The decision on a request of its own."""
    (person,) = write_people(1, "測定用")
    sample = Sample(RequestKind.DISCLOSURE, person, True, LETTER_DAY, kind, LETTER_DAY, TEXTS)
    (outcome,) = write_samples([sample], "測定用", first_serial=serial)
    letter = draft_letter(outcome.case, about=subjects_of(outcome.case)[0].key, paper_day=LETTER_DAY, actor=SYSTEM)
    letter.number, letter.status, letter.issued_on = f"測定用第{serial}号", PaperStatus.ISSUED, LETTER_DAY
    return letter.save_as(SYSTEM, action="issue_letter")


def batch_line(ward: BenchWard) -> Line:
    """BATCH sheets as one volume with contents, page numbers and bookmarks, against as many bare prints."""
    office, url = Visitor(ward.office), reverse("print_activities")
    versions = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, valid_to=None)
    count = SHEETS if ward.most_rounds > 1 else FEW_SHEETS
    rows = list(BATCH.rows(ward.office, versions.values("pk")).order_by("-pk")[:count])
    sheet, today = sheets.get(BATCH.sheet), timezone.localdate()
    layouts = sheets.Layouts(sheet)
    fragments = [sheets.render_fragment(sheet, sheet.values(row), layouts.of(row, today=today)) for row in rows]
    bare = bare_prints([document(fragment, sheet.title) for fragment in fragments])
    chosen = {"row": [row.pk for row in rows]}
    return timed(
        f"まとめた印刷{SHEETS}枚／素のWeasyPrint{SHEETS}回",
        lambda: office.post(url, chosen),
        bare,
        target=BATCH_TO_BARE,
        rounds=min(BATCH_ROUNDS, ward.most_rounds),
    )


def records_line(ward: BenchWard) -> Line:
    """RECORDS 記録票 as one volume, templates, contents and joining included, against bare prints; for each sheet.

    A bare print stands between two chunks, so that whatever else the machine does falls on both. Measured once: there
    are as many bare prints in it as chunks.
    """
    sheet, today = sheets.get(LINKAGE.sheet_code), timezone.localdate()
    count = RECORDS if ward.most_rounds > 1 else FEW_RECORDS
    versions = LinkageVersion.objects.filter(valid_from__isnull=False)
    rows = list(versions.select_related("proposal", *LINKAGE.related).order_by("-pk")[:count])
    layouts = sheets.Layouts(sheet)
    volume = Volume(sheet.title, headings=("業務登録番号", "業務の名称"))

    def add(chunk: Sequence[LinkageVersion]) -> None:
        fragments = [sheets.render_fragment(sheet, sheet.values(row), layouts.of(row, today=today)) for row in chunk]
        checked = output.checked(fragments, allow_missing=False)
        volume.add(
            [
                VolumeEntry(row.activity_number, str(row), row.department_name, fragment)
                for row, fragment in zip(chunk, checked, strict=True)
            ]
        )

    bare = bare_print(_document(_fragment(ward), ward))
    bare()
    ours, single = 0.0, []
    for chunk in batched(rows, CHUNK):
        ours += milliseconds(partial(add, chunk))
        single.append(milliseconds(bare))
    ours += milliseconds(volume.finish)
    name = f"記録票{RECORDS}枚を一つのPDFに（1枚あたり）／素のWeasyPrint"
    return line(name, [ours / len(rows)], single, target=RECORDS_TO_BARE)


def first_print_line(ward: BenchWard) -> Line:
    """The first form after a worker's warm-up, in fresh processes, against bare prints of the same process."""
    sheet = sheets.get(LINKAGE.sheet_code)
    layout = sheets.layout_for(sheet, ward.linkage, today=timezone.localdate()).as_mapping()
    arguments = (sheet.code, dict(sheet.values(ward.linkage)), dict(layout))
    runs = [_in_fresh_process(first_print, *arguments) for _ in range(min(FRESH_PROCESSES, ward.most_rounds))]
    first, bare = zip(*runs, strict=True)
    return line("起動後の最初の印刷／素のWeasyPrint", first, bare, target=FIRST_TO_BARE)


def first_print(code: str, values: dict[str, Any], layout: dict[str, Any]) -> tuple[float, float]:
    """In a process of its own: milliseconds of the first form and of a bare print of the same HTML.

    Warmed up as bin/gunicorn.conf.py does it; no database, since a worker's first query is not printing.
    """
    reverse("home")
    pdf.warm_up()
    sheet, fragments = sheets.get(code), []

    def first() -> None:
        fragments.append(sheets.render_fragment(sheet, values, layout))
        pdf.render(output.checked(fragments, allow_missing=False), title=sheet.title)

    took = milliseconds(first)
    bare = bare_print(document(fragments[0], sheet.title))
    return took, median(milliseconds(bare) for _ in range(BARE_PRINTS))


def bare_print(html: str) -> Callable[[], bytes]:
    """WeasyPrint alone on finished HTML; style sheets and fonts are parsed once and shared."""
    write = bare_prints([html])
    return lambda: write()[0]


def bare_prints(pages: Sequence[str]) -> Callable[[], list[bytes]]:
    """The same for several, one after the other, with the same style sheets and fonts."""
    root = pdf.static_root()
    shared = {"font_config": FontConfiguration(), "counter_style": CounterStyle()}
    styles = [CSS(filename=root / name, **shared) for name in (*pdf.STYLESHEETS, pdf.PAGE_NUMBERS)]

    def write() -> list[bytes]:
        return [HTML(string=html).write_pdf(stylesheets=styles, pdf_variant=pdf.VARIANT, **shared) for html in pages]

    return write


def document(fragment: str, title: str) -> str:
    """The static HTML that the print page hands to WeasyPrint."""
    return pdf.document([fragment], title, document_info.current())


def _drawn(content: bytes) -> list[bytes]:
    """What its pages draw. Ours differs from a bare PDF in tags and metadata, whose mending counts against us."""
    with pikepdf.open(BytesIO(content)) as opened:
        return [page.Contents.read_bytes() for page in opened.pages]


def _document(fragment: str, ward: BenchWard) -> str:
    sheet = sheets.get(LINKAGE.sheet_code)
    return document(fragment, f"{sheet.title} {sheet.label(ward.linkage)}")


def _fragment(ward: BenchWard) -> str:
    sheet = sheets.get(LINKAGE.sheet_code)
    layout = sheets.layout_for(sheet, ward.linkage, today=timezone.localdate())
    return sheets.render_fragment(sheet, sheet.values(ward.linkage), layout)


def _in_fresh_process(call: Callable[..., Any], *arguments: Any) -> Any:
    spawn = multiprocessing.get_context("spawn")
    with ProcessPoolExecutor(1, mp_context=spawn, initializer=django.setup) as process:
        return process.submit(call, *arguments).result()
