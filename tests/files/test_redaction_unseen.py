"""墨塗りの検査: words and pictures that one cannot see are found, whatever hides them; what one can read is not."""

import re

import pikepdf
import pytest
from PIL import Image, ImageDraw

from nerima_core.files.errors import TooIntricate
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Hidden
from nerima_core.printing import document_info
from nerima_core.printing import pdf as printing
from tests.files.test_redaction import BLACK, NAME, WORDS, annotated, changed, kinds, pdf, picture, written
from tests.printing.test_pdf import two_forms

# Over the words of `written`, and over the scan of `picture`.
LINE = "q 14 w 0 G 56 718 m 200 718 l S Q"
FRAME = "q 14 w 0 G 63 718 120 1 re S Q"
SLICES = "q 0 g " + " ".join(f"56 {700 + step} 150 1 re f" for step in range(30)) + " Q"
SHADING = "q 56 700 150 40 re W n /Dark sh Q"
MINCHO = pikepdf.Name("/MS-Mincho")
OVER = pytest.mark.parametrize("over", [LINE, FRAME, SLICES, SHADING], ids=["line", "frame", "slices", "shading"])


def painted(before="", after=""):
    """A change that paints something before or after all that is on the first page."""

    def change(opened):
        function = pikepdf.Dictionary(FunctionType=2, Domain=[0, 1], C0=[0], C1=[0], N=1)
        dark = pikepdf.Dictionary(ShadingType=2, ColorSpace=pikepdf.Name.DeviceGray, Coords=[0, 0, 600, 0])
        dark.Function, dark.Extend = function, [True, True]
        page = opened.pages[0]
        page.Resources.Shading = pikepdf.Dictionary(Dark=dark)
        page.contents_add(f"q {before}".encode(), prepend=True)
        page.contents_add(f"Q {after}".encode())

    return change


@pytest.mark.parametrize(
    "style",
    [
        "background: #000; color: #000",
        "background: #000; color: #0a0a0a",
        "background: #123; color: #123",
        "color: #fff",
        "color: #fdfdfd",
        "opacity: 0",
        "color: rgb(0 0 0 / 0)",
    ],
)
def test_words_in_the_colour_of_their_ground_or_without_any_are_found_where_they_stand(style):
    (found,) = examine("写し.pdf", written(f'氏名<span style="{style}">{NAME}</span>様'))
    assert (found.kind, found.page) == (Hidden.UNSEEN, 1)
    assert re.fullmatch(r"1ページ、左から3[12]mm・上から4[0-3]mm：見えない文字があります（.*、4文字）", str(found))


def test_white_words_in_a_font_that_the_file_only_names_are_found():
    def named(opened):
        system = pikepdf.Dictionary(Registry=b"Adobe", Ordering=b"Japan1", Supplement=2)
        shape = pikepdf.Dictionary(Type=pikepdf.Name.FontDescriptor, FontName=MINCHO, Flags=7, Ascent=859, Descent=-137)
        shape.FontBBox, shape.ItalicAngle, shape.CapHeight, shape.StemV = [0, -137, 1000, 859], 0, 709, 80
        letters = pikepdf.Dictionary(Type=pikepdf.Name.Font, Subtype=pikepdf.Name.CIDFontType2, BaseFont=MINCHO)
        letters.CIDSystemInfo, letters.DW, letters.FontDescriptor = system, 1000, opened.make_indirect(shape)
        font = pikepdf.Dictionary(Type=pikepdf.Name.Font, Subtype=pikepdf.Name.Type0, BaseFont=MINCHO)
        font.Encoding, font.DescendantFonts = pikepdf.Name("/90ms-RKSJ-H"), [opened.make_indirect(letters)]
        opened.pages[0].Resources = pikepdf.Dictionary(Font=pikepdf.Dictionary(F=opened.make_indirect(font)))
        black, white = ("<" + words.encode("cp932").hex() + "> Tj" for words in ("通知書", "見本太郎"))
        drawn = f"BT /F 14 Tf 50 700 Td {black} 1 g 0 -30 Td {white} ET"
        opened.pages[0].Contents = opened.make_stream(drawn.encode())

    (found,) = examine("写し.pdf", changed(pdf(""), named))
    assert (found.kind, "4文字" in found.what) == (Hidden.UNSEEN, True)


def test_each_place_with_hidden_words_is_told_by_itself():
    row = f'<p>氏名<span style="background: #000; color: #000">{NAME}</span>様</p>'
    assert len({one.place for one in examine("写し.pdf", pdf(row * 3))}) == 3


@OVER
def test_words_under_whatever_was_drawn_over_them_are_found(over):
    (found,) = examine("写し.pdf", changed(written(), painted(after=over)))
    assert found.kind in {Hidden.UNSEEN, Hidden.UNDER_FILL}
    assert re.match(r"1ページ、左から22mm・上から4[0-3]mm：.*4文字", str(found))


@OVER
def test_a_scan_under_whatever_was_drawn_over_it_is_found(over, tmp_path):
    (found,) = examine("写し.pdf", changed(pdf(picture(tmp_path)), painted(after=over)))
    assert found.kind == Hidden.IMAGE
    assert re.match(r"1ページ、左から(19|20)mm・上から(3\d|4\d)mm：", str(found))


def test_words_that_are_clipped_away_are_found():
    assert kinds(changed(written(), painted(before="0 0 50 50 re W n"))) == [Hidden.UNSEEN]


def test_a_scan_of_which_only_a_part_is_shown_is_found(tmp_path):
    scan = pdf(picture(tmp_path))
    assert kinds(changed(scan, painted(before="28 680 200 200 re W n"))) == [Hidden.IMAGE]
    for key in ("/MediaBox", "/CropBox"):
        assert kinds(changed(scan, lambda opened: opened.pages[0].obj.update({key: [0, 0, 200, 842]}))) == [
            Hidden.IMAGE
        ]


def test_a_scan_that_stands_among_the_drawing_is_found_under_a_box():
    inline = "q 300 0 0 200 50 600 cm BI /W 2 /H 2 /BPC 8 /CS /G ID abcd EI Q"
    assert kinds(changed(written("通知"), painted(before=inline))) == []
    assert kinds(changed(pdf(""), painted(after=f"{inline} {LINE}"))) == [Hidden.IMAGE]


def test_a_scan_under_a_black_picture_is_found(tmp_path):
    Image.new("L", (60, 20)).save(tmp_path / "black.png")
    black = f'<img src="{(tmp_path / "black.png").as_uri()}" style="{BLACK}">'
    assert kinds(pdf(picture(tmp_path) + black)) == [Hidden.IMAGE]


def test_recognised_words_behind_a_scan_are_found_as_before(tmp_path):
    behind = changed(written(more=picture(tmp_path)), painted(before="3 Tr"))
    assert kinds(behind) == [Hidden.UNSEEN]


def _bookmark(words):
    def change(opened):
        with opened.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem(words, 0))

    return change


def _marked(key):
    def named(words):
        return painted(after=f"/Span <<{key} <{words.encode('utf-16').hex()}>>> BDC EMC")

    return named


def _described(words):
    def change(opened):
        figure = pikepdf.Dictionary(S=pikepdf.Name.Figure, Alt=words, Pg=opened.pages[0].obj)
        opened.Root.StructTreeRoot = opened.make_indirect(pikepdf.Dictionary(K=[opened.make_indirect(figure)]))

    return change


def _linked(words):
    return annotated("/Link", [10, 10, 30, 30], Contents=words)


@pytest.mark.parametrize(
    "told",
    [_bookmark, _marked("/ActualText"), _marked("/E"), _described, _linked],
    ids=["bookmark", "copied text", "abbreviation", "picture's description", "link"],
)
def test_words_beside_the_page_are_found_unless_the_page_shows_them(told):
    (found,) = examine("写し.pdf", changed(written("通知"), told(NAME)))
    assert (found.kind, found.page) == (Hidden.UNSHOWN, 1)
    assert NAME.split()[0] not in str(found)
    assert kinds(changed(written(), told(NAME))) == []


def test_a_scan_with_its_black_boxes_in_the_picture_is_clean(tmp_path):
    scan = Image.effect_noise((1240, 1754), 40).convert("RGB")
    ImageDraw.Draw(scan).rectangle((200, 300, 700, 360), fill="black")
    scan.rotate(0.7, fillcolor="white").save(tmp_path / "scan.jpg")
    page = f'<img src="{(tmp_path / "scan.jpg").as_uri()}" style="position: absolute; width: 210mm; height: 297mm">'
    number = '<p style="position: absolute; left: 100mm; top: 285mm">1</p>'
    assert kinds(pdf(page + number)) == []


@pytest.mark.parametrize(
    "body",
    [
        '<p style="color: #ccc; font-size: 6pt">うすく小さい文字、il.</p>',
        '<p style="writing-mode: vertical-rl">縦書きの「長音ー」。</p>',
        '<p style="margin: 40mm; transform: rotate(30deg); width: 50mm">斜めの文字</p>',
        '<h1 style="font-size: 60pt; opacity: 0.2">見本</h1>',
        '<p style="background: #ff0; border: 0.1pt solid">強調と細い線</p>',
        f'<div style="{BLACK}; opacity: 0.3"></div><p style="{WORDS}">影の上</p>',
    ],
    ids=["faint", "vertical", "turned", "watermark", "marked", "on a shade"],
)
def test_unusual_words_that_one_can_read_are_no_finding(body):
    assert kinds(pdf(body)) == []


def test_the_wards_own_sheets_hide_nothing():
    assert kinds(printing.render(two_forms(), title="記録票")) == []


def test_a_person_as_the_author_of_an_own_sheet_is_found():
    with document_info.using(author="見本　花子"):
        content = printing.render(two_forms()[:1], title="記録票")
    assert kinds(content) == [Hidden.METADATA]


def _nested(opened):
    """Few lines that ask for a thousand million squares."""
    inner = opened.make_stream(b"0 0 1 1 re f", Subtype=pikepdf.Name.Form, BBox=[0, 0, 9, 9])
    for _ in range(9):
        again = pikepdf.Dictionary(XObject=pikepdf.Dictionary(X=inner))
        inner = opened.make_stream(b"/X Do " * 10, Subtype=pikepdf.Name.Form, BBox=[0, 0, 9, 9], Resources=again)
    opened.pages[0].Resources.XObject = pikepdf.Dictionary(X=inner)
    opened.pages[0].contents_add(b"/X Do")


def _swollen(opened):
    """A page of 40 MB in a file of 40 KB."""
    opened.pages[0].contents_add(b" q Q" * 10_000_000)


@pytest.mark.parametrize("hostile", [_nested, _swollen])
def test_a_file_that_would_never_be_read_to_its_end_is_refused_in_words(hostile, monkeypatch):
    monkeypatch.setattr("nerima_core.files.redaction.examination._SECONDS", 1)
    with pytest.raises(TooIntricate, match="構成が複雑"):
        examine("写し.pdf", changed(written(), hostile))
