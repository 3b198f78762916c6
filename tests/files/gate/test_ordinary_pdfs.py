"""What office programs ordinarily write is no finding, and a twin of it that conceals something is one."""

from io import BytesIO

import pikepdf
import pytest
from pikepdf import Dictionary, Name
from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

from nerima_core.files.redaction.findings import Hidden
from nerima_core.printing.uploads.pages import as_shown
from tests.files import hiding
from tests.files.gate.test_pdfs import examined
from tests.files.gate.uploads import SECRET, layers, look_alike, outside, page_with, pictures, unpacked
from tests.files.hiding import BOX, NAME, ON_PLACE, ON_SHEET, PLACE, SCAN, outlined
from tests.files.test_redaction import changed, kinds
from tests.files.test_redaction_hiding import assert_clean, assert_found

GIVEN = ["bold-heading", "pale-chart", "left-over-stream", "ringed-number", "call-out-shadow"]
UNDER_CHART = b"BT /F1 10 Tf 170 540 Td <00050010> Tj ET 1 1 0.8 rg 248"
# The file, an operator of it, its replacement, and the finding.
TWINS = {
    "bold in white": ("bold-heading", b"0 g 0 G", b"1 g 1 G", Hidden.UNSEEN),
    "bold under a box": ("bold-heading", b"ET Q", b"ET Q 195 755 90 20 re f", Hidden.UNDER_FILL),
    "text under a slice": ("pale-chart", b"1 1 0.8 rg 248", b"0 g " + UNDER_CHART, Hidden.UNDER_FILL),
    "pale outlines": ("pale-chart", b"1 1 0 rg", f"1 1 0.8 rg {outlined()} 1 1 0 rg".encode(), Hidden.DRAWING),
    "filled ring": ("ringed-number", b"h S", b"h B", Hidden.UNDER_FILL),
    "text under a call-out": ("call-out-shadow", b"70 770 Td", b"406 617 Td", Hidden.UNDER_IMAGE),
    "words only in the stream": ("left-over-stream", b"<000f0018", b"<", Hidden.UNDRAWN),
}


def overwritten(name, old, new, number=None):
    """Change the page or the stream `number`. Saving would drop a stream that nothing refers to."""
    with pikepdf.open(BytesIO(outside(f"{name}.pdf"))) as opened:
        opened.Root.Kept = [item for item in opened.objects if isinstance(item, pikepdf.Stream)]
        stream = opened.get_object(number, 0) if number else opened.pages[0].Contents
        assert old in stream.read_bytes()
        stream.write(stream.read_bytes().replace(old, new, 1))
        opened.save(output := BytesIO())
    return output.getvalue()


@pytest.mark.parametrize("name", GIVEN)
def test_an_ordinary_file_has_no_finding(name):
    content = outside(f"{name}.pdf")
    assert examined(content).findings == []
    assert kinds(content) == []


@pytest.mark.parametrize("twin", TWINS)
def test_its_twin_keeps_its_finding(twin):
    name, old, new, kind = TWINS[twin]
    content = overwritten(name, old, new)
    assert examined(content).findings
    assert kind in kinds(content)


def test_a_left_over_stream_may_hold_nothing_beside_the_text_of_the_page():
    def with_more(operators):
        return overwritten("left-over-stream", b"ET Q", f"ET Q {operators}\n".encode(), number=2)

    def other_font(opened):
        opened.Root.Kept.append(Dictionary(ToUnicode=opened.make_stream(b"")))

    assert kinds(with_more("")) == []
    assert kinds(changed(with_more(""), other_font)) == [Hidden.UNDRAWN]
    for operators in (outlined(), "% Mihon", "/P <</ActualText (Mihon)>> BDC EMC", "BI /W 1 /H 1 /IM true ID a EI"):
        assert kinds(with_more(operators)) == [Hidden.UNDRAWN]


def shadow_of(content, *, blur=2, glow=0, opacity=0.5, colours=None):
    """A change that stores the shadow of `content` as Office does, in a picture of the size of the sheet."""

    def change(made, page):
        enlarged = (f"2 0 0 2 -76 -1324 cm {content}", hiding.entries(MediaBox=[0, 0, 440, 180]))
        (drawing,) = pictures(hiding.document([enlarged]))
        mask = ImageChops.invert(drawing)
        for _ in range(glow):
            mask = mask.filter(ImageFilter.MaxFilter(3))
        mask = mask.filter(ImageFilter.GaussianBlur(blur)).point(lambda value: round(value * opacity))
        picture = hiding.image(made, colours or Image.new("L", mask.size), SMask=hiding.image(made, mask))
        page.Resources = Dictionary(dict(page.Resources.items()))
        page.Resources.XObject = Dictionary(Shadow=picture, Scan=page.Resources.XObject.Scan)

    return change


def gradient(made, page):
    page.Resources.XObject.Gradient = hiding.image(made, Image.linear_gradient("L"))


SHADOW = f"q {ON_SHEET} /Shadow Do Q"
CARD = "60 675 170 60 re f"
BARS = "60 675 170 14 re 60 698 90 14 re 60 721 130 14 re f"
HILLS = "40 660 m 40 750 l 150 750 150 740 260 750 c 260 660 l f"
SHADOWED_CARD = f"{SHADOW} 0.9 g {CARD} 0 g"


def test_shadows_and_glows_pass():
    resampled = Image.new("L", (440, 180))
    resampled.paste(215, (42, 32, 386, 156))
    assert_clean(
        {
            "of a box": (f"{SHADOWED_CARD} {NAME}", shadow_of(CARD)),
            "of a box beyond the sheet": (f"1 0 0 1 20 0 cm {SHADOWED_CARD}", shadow_of(CARD)),
            "of a picture": (f"{SHADOW} 150 0 0 45 60 690 cm /Scan Do", shadow_of(CARD, opacity=0.7)),
            "of words in a box": (f"{SHADOWED_CARD} {NAME}", shadow_of(NAME)),
            "of a chart's bars": (f"{SHADOW} 0.6 g {BARS}", shadow_of(BARS)),
            "a resampled glow": (SHADOWED_CARD, shadow_of(CARD, blur=0, opacity=1, colours=resampled)),
            "sharp": (f"{SHADOWED_CARD} {NAME}", shadow_of(NAME, blur=0)),
            "glow": (f"{SHADOWED_CARD} {NAME}", shadow_of(NAME, glow=4, blur=3)),
            "on a dark band": (f"0.2 g {CARD} {SHADOW} 1 g {NAME}", shadow_of(NAME)),
            "as a path": f"q /Veil gs 1 0 0 1 14 -14 cm {CARD} Q 0.9 g {CARD} 0 g {NAME}",
            "on a drawing": (f"0.4 g {HILLS} {SHADOWED_CARD}", shadow_of(CARD, blur=6, opacity=0.65)),
            "a title slide": (f"q {ON_SHEET} /Gradient Do Q /Veil gs {CARD} 1 g {outlined()}", gradient),
            "as letters": f"0.2 g {CARD} q /Veil gs 0 g 1 0 0 1 1 -1 cm {NAME} Q 1 g {NAME}",
            "a gradient in a shape": (f"66 694 m 191 694 l 99 716 l W n {ON_PLACE} /Gradient Do", gradient),
        }
    )


def test_a_shadow_that_says_more_than_the_page_is_found():
    surname = NAME.replace(" Taro", "")
    other = NAME.replace("Mihon", "Kamei")
    cases = {
        "words removed": (SHADOWED_CARD, shadow_of(NAME)),
        "blurred words removed": (SHADOWED_CARD, shadow_of(f"2 0 0 3 -75 -1410 cm {NAME}", blur=9)),
        "one word removed": (f"{SHADOWED_CARD} {surname}", shadow_of(NAME)),
        "word replaced": (f"{SHADOWED_CARD} {other}", shadow_of(NAME, blur=1)),
        "words removed and boxed": (f"{SHADOW} {BOX}", shadow_of(NAME)),
        "words cut out of a box": (SHADOWED_CARD, shadow_of(f"{CARD} 1 g {NAME}")),
        "a scan with soft edges": (SHADOWED_CARD, shadow_of(CARD, colours=hiding.scan())),
    }
    assert_found({name: (case, Hidden.IMAGE) for name, case in cases.items()})


def test_a_box_may_cover_the_rules_of_a_picture_and_nothing_between_them():
    def ruled(rows, name="", ends=(0, 880)):
        picture = Image.new("L", (880, 360), 255)
        pen = ImageDraw.Draw(picture)
        pen.text((120, 190), name, 20, ImageFont.load_default(24), "ls")
        for row in rows:
            pen.line([(end, row) for end in ends], 0, 4)

        def change(made, page):
            page.Resources = Dictionary(XObject=Dictionary(Ruled=hiding.image(made, picture)))

        return f"q {ON_SHEET} /Ruled Do Q {BOX}", change

    assert_clean({"a rule": ruled([182])})
    cases = {
        "a name on a rule": ruled([182], "Li"),
        "a line that ends under the box": ruled([182], ends=(0, 400)),
        "a code": ruled([144, 156, 172, 184, 204, 216]),
    }
    assert_found({name: (case, Hidden.IMAGE) for name, case in cases.items()})


def test_a_translucent_box_is_found_over_whatever_can_be_read():
    veil = f"q /Veil gs {BOX} Q"
    cases = {
        "text": f"{NAME} {veil}",
        "blue": f"{NAME} /Veil gs 0.27 0.45 0.77 rg {PLACE} f",
        "a marker's crossing strokes": (
            f"{NAME} {SHADOW}",
            shadow_of(f"0.1 g {CARD} 0 g 200 680 9 9 re f", blur=0, opacity=1),
        ),
        "turned": (f"{SCAN} {veil}", hiding.entries(Rotate=90, CropBox=[50, 690, 260, 750])),
        "outlines": f"{outlined()} {veil}",
        "outlines on it": f"{veil} {outlined()}",
        "a picture as the box": (f"{NAME} {SHADOW}", shadow_of(CARD, blur=0, opacity=0.6)),
        "a soft brush": (f"{SCAN} {SHADOW}", shadow_of(CARD, opacity=0.9)),
    }
    assert [name for name, found in hiding.judged(cases).items() if Hidden.SEE_THROUGH not in found] == []


def test_contours_frames_and_tints_pass():
    contour = outlined()[:-1] + "S"
    frame = "70 670 m 70 710 l 230 710 l 230 670 l 70 670 l 72 672 l 228 672 l 228 708 l 72 708 l 72 672 l h f"
    traced = "BT /F 14 Tf 70 700 Td (L) Tj ET 71 700 m 71 710 l 72.4 710 l 72.4 701 l 77.5 701 l 77.5 700 l h S"
    assert_clean(
        {
            "bold outlines": f"0.3 w {outlined()} {contour}",
            "a letter made bold by a path": traced,
            "a printer driver's frame": f"{frame} 0.8 g 60 690 100 40 re f",
            "words on a whitened background": f"{CARD} q /Veil gs 1 g {CARD} Q {NAME} 1 0 0 1 0 12 cm {outlined()}",
            "a footnote's anchor": f"{NAME} BT /F 1 Tf 150 700 Td (3F) Tj ET",
            "a pale shape": "1 1 0.8 rg 60 670 m 150 690 l 240 670 l 150 740 l f",
        }
    )
    assert_found(
        {
            "bold outlines": (f"0.3 w {outlined()} {contour} {BOX}", Hidden.DRAWING),
            "outlines painted out": (f"{outlined()} 1 g {outlined()}", Hidden.DRAWING),
            "a letter made bold by a path": (f"1 g {traced}", Hidden.UNSEEN),
            "a floor": (f"BT /F 14 Tf 70 700 Td (3F) Tj ET {BOX}", Hidden.UNDER_FILL),
            "a row of stops": (f"BT /F 14 Tf 50 700 Td (No .:.,) Tj ET {BOX}", Hidden.UNDER_FILL),
        }
    )


def test_a_tinted_title_page_has_no_finding():
    def tint(made, page):
        page.Resources.ExtGState = Dictionary(Tint=Dictionary(BM=Name.Multiply))
        group = Dictionary(S=Name.Transparency)
        content = b"1 0.99 0.82 rg 0 0 595.276 841.89 re f"
        page.Resources.XObject.Tint = made.make_stream(content, Subtype=Name.Form, BBox=page.MediaBox, Group=group)

    sheet = hiding.entries(MediaBox=[0, 0, 595.276, 841.89], Rotate=90)
    assert examined(page_with("/Tint gs /Tint Do", sheet, tint)).findings == []


def test_a_red_cell_does_not_cost_a_page_its_copy():
    source = page_with(f"1 0 0 rg 66 640 125 22 re f 0 g BT /F 14 Tf 70 646 Td (Alert) Tj ET {SECRET} {BOX}")
    assert look_alike(*pictures(source), *pictures(examined(source).copy))


@pytest.mark.parametrize("content", [f"{ON_SHEET} /Marked Do", f"0.05 g {PLACE} f 0 g {NAME}"], ids=["scan", "text"])
def test_there_is_no_copy_where_a_picture_would_show_faint_writing_in_a_bar(content):
    result = examined(hiding.document([NAME, content]))
    assert result.copy is None
    assert "透けています（2ページ）" in result.copy_refusal


FAINT = {
    "nearly white on a rule": f"66 697 125 1 re f 0.95 g {NAME}",
    "blue on blue": f"0.27 0.45 0.77 rg {PLACE} f 0.2 0.4 0.8 rg {NAME}",
    "outlines on nearly black": f"0.05 g {PLACE} f 0 g {outlined()}",
    "nearly white outlines": f"0.97 g {outlined()}",
    "a scan under translucent grey": f"{SCAN} /Veil gs 0.5 g {PLACE} f",
}


@pytest.mark.parametrize("case", FAINT)
def test_the_copy_has_no_trace_of_a_faint_name(case):
    turned = hiding.entries(Rotate=90)
    (picture,) = pictures(examined(hiding.document([(FAINT[case], turned)])).copy)
    darkest, lightest = picture.crop((42, 31, 51, 140)).getextrema()
    assert lightest - darkest <= 2


@pytest.mark.parametrize("hidden", ["(Himitsu x) Tj", "[(Himitsu) -900 (x)] TJ", "(Himitsu) '", '5 2 (Himitsu x) "'])
def test_the_words_after_a_hidden_layers_text_keep_their_place(hidden):
    state = "/F 14 Tf 1 Tc 3 Tw 80 Tz 20 TL q /F 30 Tf 9 Tc Q"
    line = f"{state} BT 70 700 Td (To) Tj {{}} (and all) Tj ET"
    shown = as_shown(page_with(line.format(f"/OC /Off BDC {hidden} EMC"), layers)).content
    assert look_alike(*pictures(page_with(line.format(f"3 Tr {hidden} 0 Tr"))), *pictures(shown))
    assert b"Himitsu" not in unpacked(shown)
