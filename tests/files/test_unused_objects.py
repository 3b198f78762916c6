"""墨塗りの検査: every object of the file is accounted for, and ordinary PDFs pass."""

import base64
import zlib
from io import BytesIO
from urllib.parse import quote

import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name
from PIL import Image

from nerima_core.files.redaction.examination import findings_in
from nerima_core.files.redaction.findings import Hidden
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


def scan(data, filters=Name.DCTDecode, change=None):
    out = BytesIO()
    with pikepdf.new() as opened:
        page = opened.add_blank_page(page_size=(595, 842))
        picture = image(opened, data)
        picture.Filter = filters
        page.Contents = opened.make_stream(
            f"q 595 0 0 842 0 0 cm {page.add_resource(picture, Name.XObject)} Do Q".encode()
        )
        if change:
            change(opened, picture)
        opened.save(out, linearize=True)
    return out.getvalue()


def test_a_scan_passes_unless_its_picture_carries_a_thumbnail():
    assert kinds(scan(jpeg())) == []
    empty = Image.Exif().tobytes()
    assert kinds(scan(jpeg(exif=empty + jpeg(quality=1)))) == [Hidden.THUMBNAIL]


def exif(tags):
    data = Image.Exif()
    data.update(tags)
    return jpeg(exif=data)


def xmp(properties):
    rdf = 'xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"'
    return f'<rdf:RDF {rdf}><rdf:Description xmlns:v="urn:vendor" {properties}/></rdf:RDF>'.encode()


def segment(code, data, before=2):
    return jpeg()[:before] + bytes([255, code]) + (len(data) + 2).to_bytes(2) + data + jpeg()[before:]


def iptc(fields):
    return segment(0xED, b"Photoshop 3.0\0" + b"8BIM\4\4\0\0" + len(fields).to_bytes(4) + fields)


def jpeg2000(more=b"", **saving):
    Image.linear_gradient("L").save(out := BytesIO(), "JPEG2000", **saving)
    return scan(out.getvalue() + more, Name.JPXDecode)


def test_what_a_picture_tells_beside_its_pixels_is_found():
    comment = jpeg(comment=NAME)
    inline = b"99 0 0 99 0 0 cm BI /W 256 /H 256 /BPC 8 /CS /G /F [/A85 /DCT] ID %s~> EI" % base64.a85encode(comment)
    cases = {
        "description": scan(exif({270: "Mihon Taro"})),
        "author as Windows writes it": scan(exif({40093: NAME.encode("utf-16le")})),
        "user's comment": scan(exif({34665: {37510: b"ASCII\0\0\0Mihon"}})),
        "place": scan(exif({34853: {1: "N", 2: (35.0, 44.0, 8.0)}})),
        "broken Exif": scan(jpeg(exif=b"Exif\0\0Mihon Taro")),
        "XMP": scan(jpeg(xmp=xmp('v:Owner="Mihon"'))),
        "IPTC": scan(iptc(b"\x1c\2\x78\0\5Mihon")),
        "comment": scan(comment),
        "comment behind the pixels": scan(segment(0xFE, b"Mihon", -2)),
        "unknown segment": scan(segment(0xE9, b"Mihon")),
        "appended picture": scan(jpeg() + jpeg()),
        "packed": scan(zlib.compress(comment), [Name.FlateDecode, Name.DCTDecode]),
        "inline": changed(pdf(""), lambda opened: setattr(opened.pages[0], "Contents", opened.make_stream(inline))),
        "JPEG 2000 box": jpeg2000(b"\0\0\0\x14xml <a>Mihon</a>"),
        "JPEG 2000 comment": jpeg2000(comment="Mihon"),
        "bare codestream": jpeg2000(comment="Mihon", no_jp2=True),
    }
    for name, packet in {"own metadata": xmp('v:Owner="Mihon"'), "other XML": b"<a>Mihon</a>"}.items():
        cases[name] = scan(
            jpeg(),
            change=lambda opened, one, data=packet: setattr(
                one, "Metadata", opened.make_stream(data, Type=Name.Metadata)
            ),
        )
    assert {name: kinds(content) for name, content in cases.items()} == {name: [Hidden.METADATA] for name in cases}


def test_what_a_copier_writes_into_a_picture_passes():
    machine = {271: "Maker", 272: "C3000", 274: 1, 282: 300.0, 305: "1.0", 306: "2026:12:01 09:00:00", 270: "  "}
    cases = {
        "resolution and profile": scan(jpeg(dpi=(300, 300), icc_profile=b"profile", progressive=True) + b"\0\n"),
        "machine": scan(exif(machine | {34665: {36864: b"0230", 40960: b"0100", 40961: 1, 37510: bytes(16)}})),
        "XMP": scan(jpeg(xmp=xmp('v:CreatorTool="Scan" v:XResolution="300/1" v:Make="Maker"'))),
        "empty IPTC": scan(iptc(b"\x1c\2\0\0\2\0\2")),
        "program's comment": scan(jpeg(comment="CREATOR: gd-jpeg v1.0 (using IJG JPEG v80), quality = 90\n")),
        "JPEG 2000": jpeg2000(),
    }
    assert [name for name, content in cases.items() if kinds(content)] == []


@pytest.mark.parametrize("as_string", [False, True], ids=["name", "string"])
def test_a_destination_must_not_say_more_than_the_pages(as_string):
    def found(name):
        def change(opened):
            place = [opened.pages[0].obj, Name.Fit]
            if as_string:
                opened.Root.Names = Dictionary(Dests=Dictionary(Names=[name, place]))
            else:
                opened.Root.Dests = Dictionary({f"/{name}": place})

        return kinds(changed(written("第1章 概要 Annual Report"), change))

    telling = ["見本花子", quote("見本花子"), quote("見本", encoding="cp932"), "#E8#A6#8B", "Mihon_Taro", "MihonTaro2"]
    harmless = ["_Toc123", "OLE_LINK1", "_GoBack", "h.30j0zll", "main-content", "s-requests", "annual-report"]
    harmless += ["_第1章_概要", quote("概要")]
    assert [name for name in telling if found(name) != [Hidden.UNSHOWN]] == []
    assert [name for name in harmless if found(name)] == []


@pytest.mark.parametrize(("state", "found"), [(Name.Off, []), (Name.Yes, [Hidden.FORM])], ids=["empty", "ticked"])
def test_a_check_box_has_a_value_only_when_it_is_ticked(state, found):
    def change(opened):
        opened.Root.AcroForm = Dictionary(Fields=[opened.make_indirect(Dictionary(FT=Name.Btn, T="agree", V=state))])

    assert kinds(changed(written(), change)) == found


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


@pytest.mark.parametrize(
    "address",
    [
        "file:///C:/soudan/mihon.docx",
        "../mihon.docx",
        r"\\server\soudan\mihon.docx",
        "http://server/mihon.docx",
        "tel:0300000000",
        f"https://example.jp/{quote('見本太郎')}.docx",
    ],
)
def test_a_link_on_visible_words_is_found_unless_it_is_a_plain_web_address(address):
    content = changed(written("区の案内"), lambda opened: link(opened, A=Dictionary(S=Name.URI, URI=address)))
    assert kinds(content) == [Hidden.LINK]


def test_a_tagged_pdf_of_chromium_passes(page):
    page.set_content(
        """<html lang="ja"><h1 id="top">開示する文書</h1><p><a href="https://example.jp/annai">区の案内</a>
        <a href="#top">先頭へ</a></p><ul><li>区長と区民の戸籍</li></ul>
        <table border="1"><tr><th>見出し<td style="background: linear-gradient(#fff, #ddd)">値</table>"""
    )
    assert kinds(page.pdf(tagged=True, outline=True, print_background=True)) == []
