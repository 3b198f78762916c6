"""印刷の速さ: one form through its page against bare WeasyPrint on the same HTML, the same style sheets and fonts."""

from collections.abc import Callable, Iterator, Sequence
from io import BytesIO

import pikepdf
from django.urls import reverse
from django.utils import timezone
from weasyprint import CSS, HTML
from weasyprint.css.counters import CounterStyle
from weasyprint.text.fonts import FontConfiguration

from nerima_core.printing import imprint, pdf, sheets
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, timed
from nerima_privacy.bench.visitors import Visitor
from registry.activities.models import ActivityStatus, ActivityVersion
from registry.activities.sheets import BATCH
from registry.records.sheets.kinds import LINKAGE

ROUNDS = 15
BARE_PRINTS = 5
SHEETS, FEW_SHEETS, BATCH_ROUNDS = 50, 5, 5  # few: where each pair is measured once, in a test
TO_BARE, BATCH_TO_BARE = 1.3, 1.0


class NotTheSamePaper(RuntimeError):
    """The two sides of a comparison printed different papers."""


def print_lines(ward: BenchWard) -> Iterator[Line]:
    """The print page against bare WeasyPrint."""
    office, fragment = Visitor(ward.office), _fragment(ward)
    rounds = min(ROUNDS, ward.most_rounds)
    url = reverse("print_record", args=[LINKAGE, ward.linkage.pk])
    bare = bare_print(_document(fragment, ward))
    if _drawn(office.get(url).content) != _drawn(bare()):
        raise NotTheSamePaper(url)
    yield timed("様式1枚の印刷／素のWeasyPrint", lambda: office.get(url), bare, target=TO_BARE, rounds=rounds)


def batch_line(ward: BenchWard) -> Line:
    """BATCH sheets as one volume with contents, page numbers and bookmarks, against as many bare prints."""
    office, url = Visitor(ward.office), reverse("print_activities")
    versions = ActivityVersion.objects.filter(status=ActivityStatus.REGISTERED, valid_to=None)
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
    return pdf.document([fragment], title, imprint.current())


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
