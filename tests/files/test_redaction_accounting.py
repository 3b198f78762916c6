"""墨塗りの検査: every object of the file is accounted for, and ordinary PDFs pass."""

from io import BytesIO

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name
from PIL import Image

from files.redaction.examination import findings_in
from files.redaction.findings import Hidden
from tests.files.test_redaction import BLACK, NAME, WORDS, changed, pdf, written


def kinds(content):
    """Without the process of its own, which test_redaction.py covers."""
    with pikepdf.open(BytesIO(content)) as opened:
        return [one.kind for one in findings_in(opened, content, lambda done, total: None)]


def jpeg(**saving):
    out = BytesIO()
    Image.linear_gradient("L").save(out, "JPEG", **saving)
    return out.getvalue()


def image(opened, data):
    size = {"Width": 256, "Height": 256, "BitsPerComponent": 8, "ColorSpace": Name.DeviceGray}
    return opened.make_stream(data, Subtype=Name.Image, Filter=Name.DCTDecode, **size)


def link(opened, **target):
    annotation = Dictionary(Subtype=Name.Link, Rect=[60, 705, 100, 730], **target)
    opened.pages[0].Annots = Array([opened.make_indirect(annotation)])


def removed_page(opened):
    page = Dictionary(Type=Name.Page, Contents=opened.make_stream(b"BT (Mihon Taro) Tj ET"))
    link(opened, Dest=[opened.make_indirect(page), Name.Fit])


def undrawn_image(opened):
    opened.pages[0].add_resource(image(opened, jpeg()), Name.XObject)


def undrawn_form(opened):
    opened.pages[0].add_resource(opened.make_stream(b"BT (Mihon Taro) Tj ET", Subtype=Name.Form), Name.XObject)


def unknown_stream(opened):
    opened.Root.Vendor = Dictionary(Original=opened.make_stream(NAME.encode()))


def unknown_string(opened):
    opened.pages[0].Vendor = Array([Dictionary(Note="見本 花子")])


def destination_name(opened):
    opened.Root.Names = Dictionary(Dests=Dictionary(Names=["見本花子の記録", [opened.pages[0].obj, Name.Fit]]))


def hidden_field(opened):
    look = Dictionary(N=opened.make_stream(b"BT (Mihon Taro) Tj ET", Subtype=Name.Form, BBox=[0, 0, 9, 9]))
    opened.pages[0].Annots = Array([Dictionary(Subtype=Name.Widget, Rect=[9, 9, 19, 19], F=2, AP=look)])


def page_metadata(opened):
    packet = (
        '<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
        '<rdf:Description xmlns:v="urn:vendor" v:Owner="Mihon"/></rdf:RDF></x:xmpmeta>'
    )
    opened.pages[0].Metadata = opened.make_stream(packet.encode(), Type=Name.Metadata)


@pytest.mark.parametrize(
    ("change", "kind"),
    [
        (removed_page, Hidden.REMOVED_PAGE),
        (undrawn_image, Hidden.UNDRAWN),
        (undrawn_form, Hidden.UNDRAWN),
        (unknown_stream, Hidden.UNDRAWN),
        (hidden_field, Hidden.UNDRAWN),
        (unknown_string, Hidden.UNSHOWN),
        (destination_name, Hidden.UNSHOWN),
        (page_metadata, Hidden.METADATA),
    ],
)
def test_content_that_no_page_shows_is_found(change, kind):
    assert kinds(changed(written(), change)) == [kind]


def test_the_tab_order_that_libreoffice_writes_as_a_string_is_no_text():
    assert kinds(changed(written(), lambda opened: setattr(opened.pages[0], "Tabs", "S"))) == []


def test_data_behind_the_end_of_the_file_is_found():
    assert kinds(written() + NAME.encode() * 3) == [Hidden.UNDRAWN]


def scan(data):
    out = BytesIO()
    with pikepdf.new() as opened:
        page = opened.add_blank_page(page_size=(595, 842))
        page.Contents = opened.make_stream(
            f"q 595 0 0 842 0 0 cm {page.add_resource(image(opened, data), Name.XObject)} Do Q".encode()
        )
        opened.save(out, linearize=True)
    return out.getvalue()


def test_a_scan_passes_unless_its_picture_carries_a_thumbnail():
    assert kinds(scan(jpeg())) == []
    assert kinds(scan(jpeg(exif=b"Exif\0\0" + jpeg(quality=1)))) == [Hidden.THUMBNAIL]


@pytest.mark.parametrize(
    ("body", "address", "found"),
    [
        (f'<div style="{BLACK}"></div>', "https://example.jp/mihon-taro", [Hidden.LINK]),
        ("", "https://example.jp/mihon-taro", [Hidden.LINK]),
        (f'<p style="{WORDS}">担当者</p>', "mailto:taro@example.jp", [Hidden.LINK]),
        (f'<p style="{WORDS}">taro@example.jp</p>', "mailto:taro@example.jp", []),
        (f'<p style="{WORDS}">区の案内</p>', "https://example.jp/annai", []),
    ],
    ids=["under a box", "on nothing", "unshown mail address", "shown mail address", "ordinary"],
)
def test_a_link_must_hang_on_something_that_is_seen(body, address, found):
    assert kinds(changed(pdf(body), lambda opened: link(opened, A=Dictionary(S=Name.URI, URI=address)))) == found


def test_a_tagged_pdf_of_chromium_passes(page):
    page.set_content(
        """<html lang="ja"><h1 id="top">開示する文書</h1><p><a href="https://example.jp/annai">区の案内</a>
        <a href="#top">先頭へ</a></p><ul><li>区長と区民の戸籍</li></ul>
        <table border="1"><tr><th>見出し<td style="background: linear-gradient(#fff, #ddd)">値</table>"""
    )
    assert kinds(page.pdf(tagged=True, outline=True, print_background=True)) == []
