"""An uploaded PDF goes out as a reader shows it, and what it conceals is found and left behind."""

import re
from io import BytesIO

import pikepdf
import pytest
from pikepdf import Dictionary, Name
from PIL import ImageChops

from nerima_core.files.gate.examination import examine
from nerima_core.files.gate.findings import DOUBTFUL_LAYER, Concealment
from nerima_core.files.kinds import FileType
from nerima_core.printing.packet_binding import Section, bind
from nerima_core.printing.pdf_concatenation import PdfPart, join
from tests.files import hiding
from tests.files.gate.uploads import (
    BOX,
    HEADING,
    SECRET,
    annotation,
    form,
    layers,
    look_alike,
    outside,
    page_with,
    pictures,
    unpacked,
)
from tests.files.hiding import SAMPLES, entries
from tests.files.test_redaction_hiding import COVERS, covered
from tests.printing.papers import text_of

pytestmark = pytest.mark.django_db
VALUE = SECRET.replace("Himitsu", "Value")


def examined(content):
    return examine("別紙.pdf", content, FileType.PDF, 300)


def kinds(result):
    return {finding.kind for finding in result.findings}


def joined(content):
    return join([PdfPart("別紙", content, is_foreign=True)], title="資料")


def bound(content):
    return bind(
        [Section("資料", [PdfPart("別紙", content, is_foreign=True)], "資料５４－１", "机上配布")], title="資料"
    )


def outdated_appearances(made, page):
    made.Root.AcroForm.NeedAppearances = True


def ticked(made, page):
    page.Annots[0].AP = Dictionary(N=Dictionary(Yes=form(made, BOX), Off=form(made, "")))


def turned_appearance(made, page):
    page.Annots[0].AP.N.Matrix = [0, 1, -1, 0, 0, 0]


def without_resources(made, page):
    del page.Annots[0].AP.N.Resources


def described(made, page):
    made.docinfo["/Author"] = "見本 太郎"
    with made.open_outline() as outline:
        outline.root.append(pikepdf.OutlineItem("第1章", 0))


def attached(made, page):
    made.attachments["memo.txt"] = b"Himitsu"


def associated(made, page):
    file = Dictionary(Type=Name.Filespec, F="Himitsu.csv", EF=Dictionary(F=made.make_stream(b"Himitsu")))
    page.Resources.Properties.Files = [file]


def never_drawn(made, page):
    page.Resources.XObject.Old = form(made, SECRET)


def on_hidden_layer(made, page):
    page.Annots[0].OC = page.Resources.Properties.Off


CLEAN = {
    "stamp": ("", annotation("Stamp", VALUE)),
    "stamp in the page's font": ("", annotation("Stamp", VALUE), without_resources),
    "stamp for the screen": ("", annotation("Stamp", VALUE, F=0)),
    "stretched and turned stamp": ("", annotation("Stamp", VALUE, Rect=[240, 780, 200, 640]), turned_appearance),
    "upright stamp on a turned page": (
        "",
        annotation("Stamp", VALUE, F=20, Rect=[150, 640, 275, 662]),
        entries(Rotate=90),
    ),
    "stamp after an unclosed state": ("q 2 0 0 2 0 0 cm 1 g", annotation("Stamp", VALUE)),
    "filled field": ("", annotation("Widget", VALUE, FT=Name.Tx, T="a", V="Value")),
    "field without appearance": ("", annotation("Widget", FT=Name.Tx, T="a", V="Value"), outdated_appearances),
    "outdated appearance": ("", annotation("Widget", VALUE, FT=Name.Tx, T="a", V="Corrected"), outdated_appearances),
    "check box": ("", annotation("Widget", FT=Name.Btn, T="a", V=Name.Yes, AS=Name.Yes), ticked),
    "check box without its state": (
        "",
        annotation("Widget", FT=Name.Btn, T="a", V=Name.On, AS=Name.On),
        ticked,
        outdated_appearances,
    ),
    "typed text": ("", annotation("FreeText", Contents="Value", DA="/Helv 12 Tf 0 g")),
    "highlight": (VALUE, annotation("Highlight", C=[1, 1, 0], QuadPoints=[66, 716, 191, 716, 66, 694, 191, 694])),
    "visible layers": (f"/OC /Either BDC /OC /On BDC {VALUE} EMC EMC", layers),
    "author and bookmarks": ("", described),
    "mail link": (VALUE, annotation("Link", A=Dictionary(S=Name.URI, URI="mailto:mihon@example.jp"))),
}
COVERED = {
    "box": (SECRET, annotation("Square", BOX)),
    "box without appearance": (SECRET, annotation("Square", IC=[0, 0, 0], C=[0, 0, 0])),
    "box on a turned, cropped page": (
        SECRET,
        annotation("Square", IC=[0]),
        entries(Rotate=90, CropBox=[20, 650, 280, 800]),
    ),
    "black highlight": (SECRET, annotation("Highlight", C=[0], QuadPoints=[66, 716, 191, 716, 66, 694, 191, 694])),
    "pen": (SECRET, annotation("Ink", C=[0], BS=Dictionary(W=22), InkList=[[66, 705, 191, 705]])),
    "black on black": (f"{BOX} {SECRET}",),
    "box on a layer": (f"{SECRET} /OC /On BDC {BOX} EMC", layers),
    "address under a box": (BOX, annotation("Link", A=Dictionary(S=Name.URI, URI="mailto:Himitsu@example.jp"))),
}
OTHERWISE_HIDDEN = {
    "layer": (f"/OC /Off BDC /P BMC {SECRET} EMC 1 0 0 1 0 -30 cm EMC {VALUE}", layers),
    "layer by a policy": (f"/OC /Both BDC {SECRET} EMC", layers),
    "layer by an expression": (f"/OC /NotOn BDC {SECRET} EMC", layers),
    "stamp on a layer": ("", layers, annotation("Stamp", SECRET), on_hidden_layer),
    "hidden field": ("", annotation("Widget", SECRET, FT=Name.Tx, T="a", V="Himitsu", F=2)),
    "comment": ("", annotation("Text", VALUE, Contents="Himitsu")),
    "white text": (f"1 g {SECRET}",),
    "cropped off": (SECRET, entries(CropBox=[0, 720, 300, 820])),
    "replacement text": (f"/Span <</ActualText (Himitsu)>> BDC {VALUE} EMC",),
    "attached file": ("", attached),
    "file of a marked content": (f"/AF /Files BDC {VALUE} EMC", associated),
    "never drawn": ("", never_drawn),
}


@pytest.mark.parametrize("name", CLEAN)
def test_what_a_reader_shows_is_printed_and_is_no_finding(name):
    source = page_with(*CLEAN[name])
    assert look_alike(*pictures(source), *pictures(joined(source)))
    assert examined(source).findings == []


@pytest.mark.parametrize("name", COVERED | OTHERWISE_HIDDEN)
def test_concealed_content_is_found_and_the_copy_looks_the_same_without_it(name):
    source = page_with(*(COVERED | OTHERWISE_HIDDEN)[name])
    result = examined(source)
    assert kinds(result) - {Concealment.UNEXAMINED}
    assert (Concealment.COVERED in kinds(result)) == (name in COVERED)
    assert b"Himitsu" in unpacked(source)
    assert b"Himitsu" not in unpacked(result.copy)
    assert look_alike(*pictures(source), *pictures(result.copy))


def test_a_name_is_found_under_every_cover_that_the_redaction_check_knows():
    result = examined(hiding.document(covered(hiding.NAME, cover) for cover in COVERS.values()))
    pages = {finding.page for finding in result.findings}
    assert [name for page, name in enumerate(COVERS, 1) if page not in pages] == []


@pytest.mark.parametrize("path", sorted(SAMPLES.glob("leaks-*.pdf")), ids=lambda path: path.stem)
def test_the_leaks_of_the_redaction_check_are_findings(path):
    assert kinds(examined(path.read_bytes())) - {Concealment.UNEXAMINED}


@pytest.mark.parametrize("name", ["plain-chromium.pdf", "plain-writer.pdf", "plain-calc.pdf"])
def test_a_plain_pdf_of_another_program_has_no_finding(name):
    assert examined(outside(name)).findings == []


@pytest.mark.parametrize(
    "typed",
    [annotation("Widget", FT=Name.Tx, T="a", V="書庫21件"), annotation("FreeText", Contents="書庫21件", DA="0 g")],
    ids=["field", "typed text"],
)
def test_japanese_without_a_stored_appearance_is_printed(typed):
    source = page_with("", typed)
    assert "書庫21件" in text_of(joined(source)).replace(" ", "")
    assert examined(source).findings == []


@pytest.mark.parametrize("cover", ["black", "white", "overhanging image", "field"])
def test_a_covered_part_of_a_scan_counts_as_covered_text(cover):
    assert Concealment.COVERED in kinds(examined(hiding.document([covered(hiding.SCAN, COVERS[cover])])))


def test_a_redaction_that_is_only_marked_has_no_copy():
    result = examined(page_with(SECRET, annotation("Redact")))
    assert (kinds(result), result.copy) == ({Concealment.COVERED}, None)
    assert "墨塗りを適用して保存" in result.copy_refusal


def test_the_other_pages_of_a_copy_keep_their_text_and_nothing_of_the_covered_page():
    def second_page(made, page):
        other = made.add_blank_page()
        other.Resources = page.Resources = made.make_indirect(page.Resources)
        mask = form(made, BOX)
        mask.Resources = page.Resources
        page.Resources.ExtGState = Dictionary(Mask=Dictionary(SMask=Dictionary(S=Name.Luminosity, G=mask)))
        glyphs = Dictionary(Subtype=Name.Type3, CharProcs={}, Resources=page.Resources)
        page.Resources.Font.Drawn = made.make_indirect(glyphs)
        other.Contents = made.make_stream(VALUE.encode())
        other.Annots = [Dictionary(Subtype=Name.Link, Rect=[0, 0, 9, 9], Dest=[page.obj, Name.Fit])]

    copy = examined(page_with(f"/Old Do {BOX}", never_drawn, second_page)).copy
    assert text_of(copy).split() == ["Value"]
    assert b"Himitsu" not in unpacked(copy)


def test_a_file_that_is_only_associated_is_found_and_left_behind():
    result = examined(outside("associated-file.pdf"))
    assert [finding.what for finding in result.findings] == ["ファイルが埋め込まれています（1件）"]
    assert b"/EmbeddedFile" not in unpacked(result.copy)


@pytest.mark.parametrize(("name", "is_covered"), [("box-layer-always-visible", True), ("usage-off-after-merge", False)])
def test_a_layer_with_a_view_state_of_its_own_has_no_copy_and_prints_as_in_a_browser(name, is_covered):
    source = outside(f"{name}.pdf")
    result = examined(source)
    assert (result.findings[0], result.copy, Concealment.COVERED in kinds(result)) == (DOUBTFUL_LAYER, None, is_covered)
    name_place = pictures(joined(source))[0].crop((18, 66, 82, 84))
    assert name_place.getextrema() == ((0, 0) if is_covered else (255, 255))


def own(layer, **values):
    def change(made, page):
        for key, value in values.items():
            page.Resources.Properties[layer][f"/{key}"] = value

    return change


def unlisted(made, page):
    del made.Root.OCProperties.OCGs[1]


def other_configuration(made, page):
    made.Root.OCProperties.Configs = [Dictionary(Intent=Name.View)]


def view(state):
    return Dictionary(View=Dictionary(ViewState=state))


@pytest.mark.parametrize(
    ("layer", "change"),
    [
        ("/Off", own("/Off", Intent=Name.Design)),
        ("/Off", unlisted),
        ("/Off", other_configuration),
        ("/On", own("/On", Usage=view(Name.OFF))),
        ("/On", own("/On", Usage=Dictionary(Zoom=Dictionary(max=2)))),
    ],
    ids=["intent", "unlisted", "configuration", "view state", "zoom"],
)
def test_a_box_that_only_some_readers_draw_covers_its_text(layer, change):
    result = examined(page_with(f"{SECRET} /OC {layer} BDC {BOX} EMC", layers, change))
    assert (Concealment.COVERED in kinds(result), result.copy) == (True, None)


def test_a_usage_on_which_all_readers_agree_does_not_stop_a_file():
    watermark = own("/On", Usage=view(Name.ON))
    drawing = own("/Off", Intent=[Name.View, Name.Design], Usage=Dictionary(CreatorInfo={}))
    source = page_with(f"/OC /On BDC {VALUE} EMC /OC /Off BDC {SECRET} EMC", layers, watermark, drawing)
    assert text_of(examined(source).copy).split() == ["Notice", "Value"]


def saved_over(content, operators):
    """Append a new content of the page, as 上書き保存 does."""
    with pikepdf.open(BytesIO(content)) as opened:
        number = opened.pages[0].Contents.objgen[0]
        trailer = f"/Size {opened.trailer.Size} /Root {opened.Root.objgen[0]} 0 R"
    previous = int(re.findall(rb"startxref\s+(\d+)", content)[-1])
    stream = f"{number} 0 obj\n<</Length {len(operators)}>>\nstream\n{operators}\nendstream\nendobj\n"
    table = f"xref\n{number} 1\n{len(content):010} 00000 n \ntrailer\n<<{trailer} /Prev {previous}>>\n"
    return content + f"{stream}{table}startxref\n{len(content) + len(stream)}\n%%EOF\n".encode()


def test_an_earlier_version_counts_only_where_it_says_more():
    assert examined(saved_over(page_with(), f"{HEADING} {VALUE}")).findings == []
    assert kinds(examined(saved_over(page_with(SECRET), HEADING))) == {Concealment.BESIDE_PAGES}


def ink(content):
    return pictures(content)[0].point(lambda value: 255 if value < 200 else 0)


@pytest.mark.parametrize("turn", [0, 90, 180, 270])
def test_the_stamps_lie_outside_a_page_that_is_written_to_its_edges(turn):
    sheet = entries(MediaBox=[10, 20, 605, 862], Rotate=turn)
    stamps = ink(bound(page_with("1 g 0 0 999 999 re f", sheet)))
    grey = pictures(bound(page_with("0.85 g 0 0 999 999 re f", sheet)))[0]
    paper = grey.point(lambda value: 255 if 214 < value < 220 else 0).reduce(3).point(lambda value: value // 255)
    left, top, right, bottom = (3 * side for side in paper.getbbox())
    assert right - left > 0.8 * grey.width
    assert stamps.getbbox()
    assert stamps.crop((left, top, right, bottom)).getbbox() is None


def test_a_documents_own_number_and_page_number_stay_clear_of_the_stamps():
    source = outside("words-in-the-corner.pdf")
    stamps = ink(bound(page_with("1 g 0 0 999 999 re f", entries(MediaBox=[0, 0, 595.276, 841.89]))))
    assert ImageChops.darker(stamps, ink(source)).getbbox()
    _, top, _, bottom = ImageChops.subtract(ink(bound(source)), stamps).getbbox()
    assert stamps.crop((0, top, stamps.width, bottom)).getbbox() is None
    assert "見本第128号" in text_of(bound(source))
