"""Uploads for the tests of the gate, and what a reader gets of a PDF."""

import subprocess
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pikepdf
from django.utils import timezone
from pikepdf import Dictionary, Name
from PIL import ImageChops, ImageFilter

from councils.keeping import PAPERS
from councils.models import Distribution
from nerima_core.files.services import store
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.uploads.margins import grey_pictures
from tests.files.conftest import pdf

PLACE = [66, 694, 191, 716]
SECRET = "BT /F 14 Tf 70 700 Td (Himitsu) Tj ET"
HEADING = "BT /F 14 Tf 70 730 Td (Notice) Tj ET"
BOX = "0 g 66 694 125 22 re f"
CELL_PARTS = ("xl/worksheets/", "xl/sharedStrings")


def outside(name):
    return (Path(__file__).parents[1] / "outside" / name).read_bytes()


def page_with(content="", *changes):
    """Return a PDF of one small page; each of `changes` takes the PDF and the page."""

    def build(made):
        page = made.pages[0]
        font = made.make_indirect(Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica))
        page.MediaBox = [0, 600, 300, 820]
        page.Resources = Dictionary(Font=Dictionary(F=font), XObject={}, Properties={})
        page.Contents = made.make_stream(f"{HEADING} {content}".encode())
        page.Annots = []
        for change in changes:
            change(made, page)

    return pdf(build)


def form(made, content, **entries):
    resources = Dictionary(Font=made.pages[0].Resources.Font)
    return made.make_stream(content.encode(), Subtype=Name.Form, BBox=PLACE, Resources=resources, **entries)


def annotation(subtype, appearance="", **entries):
    def change(made, page):
        added = made.make_indirect(Dictionary(**{"Subtype": Name(f"/{subtype}"), "Rect": PLACE, "F": 4} | entries))
        if appearance:
            added.AP = Dictionary(N=form(made, appearance))
        if subtype == "Widget":
            made.Root.AcroForm = Dictionary(Fields=[added], DA="/F 12 Tf 0 g", DR=Dictionary(Font=page.Resources.Font))
        page.Annots.append(added)

    return change


def layers(made, page):
    """Give the page the layers /On and /Off, and rules over both."""
    on = made.make_indirect(Dictionary(Type=Name.OCG, Name="on"))
    off = made.make_indirect(Dictionary(Type=Name.OCG, Name="off"))
    made.Root.OCProperties = Dictionary(OCGs=[on, off], D=Dictionary(OFF=[off]))
    rules = {
        "Both": Dictionary(Type=Name.OCMD, OCGs=[on, off], P=Name.AllOn),
        "Either": Dictionary(Type=Name.OCMD, OCGs=[on, off]),
        "NotOn": Dictionary(Type=Name.OCMD, VE=[Name.Not, on]),
    }
    page.Resources.Properties = Dictionary(On=on, Off=off, **{key: made.make_indirect(rules[key]) for key in rules})


def pictures(content):
    command = ["pdftoppm", "-gray", "-cropbox", "-r", "72", "-"]
    return list(grey_pictures(subprocess.run(command, input=content, capture_output=True, check=True).stdout))


def look_alike(first, second):
    """Blurring forgives the edges of letters, which a page that became a picture draws differently."""
    blur = ImageFilter.GaussianBlur(2)
    return ImageChops.difference(first.filter(blur), second.filter(blur)).getextrema()[1] < 64


def unpacked(content):
    """Return every string and stream of a PDF, whether or not a page shows it."""
    output = BytesIO()
    with pikepdf.open(BytesIO(content)) as opened:
        opened.save(
            output,
            compress_streams=False,
            stream_decode_level=pikepdf.StreamDecodeLevel.generalized,
            object_stream_mode=pikepdf.ObjectStreamMode.disable,
        )
    return output.getvalue()


def shown(content):
    """Return the pictures of a PDF's pages, or a workbook's sheets and texts as they are stored."""
    if content.startswith(b"%PDF"):
        return pictures(content)
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist() if name.startswith(CELL_PARTS)}


def distributed_without_gate(meeting, paper=None):
    """Record a distribution as release 0.6.0 did."""
    file = store("資料一式.pdf", pdf(), actor=SYSTEM, purpose=PAPERS)
    row = Distribution(meeting=meeting, paper=paper, file=file, distributed_on=timezone.localdate(), pages=1)
    return row.store_as(SYSTEM, action="distribute_papers")
