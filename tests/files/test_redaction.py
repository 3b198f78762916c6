"""墨塗りの検査: what a black box, a layer, the document's data or an earlier version still holds is found."""

import json
import re
from functools import cache
from io import BytesIO, StringIO

import pikepdf
import pytest
from django.core.management import CommandError, call_command
from hypothesis import given, settings
from hypothesis import strategies as st
from PIL import Image
from weasyprint import HTML

from nerima_core.files.errors import BrokenFile, LockedFile
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.findings import Hidden
from nerima_core.printing.pdf import fonts

NAME = "見本 太郎"
BLACK = "position: absolute; left: 20mm; top: 38mm; width: 60mm; height: 12mm; background: #000"
WORDS = "position: absolute; left: 22mm; top: 40mm; margin: 0; font-size: 14pt"


def pdf(body, style="", **meta):
    """A sheet made as other programs make one, without what tells of its maker."""
    html = f"<style>@page {{ size: A4; margin: 0 }} {style}</style>{body}"
    return changed(HTML(string=html).write_pdf(font_config=fonts()), lambda opened: _cleared(opened))


def _cleared(opened):
    for name in list(opened.docinfo.keys()):
        del opened.docinfo[name]


def changed(content, change, **saving):
    out = BytesIO()
    with pikepdf.open(BytesIO(content)) as opened:
        change(opened)
        opened.save(out, **saving)
    return out.getvalue()


def kinds(content):
    return [one.kind for one in examine("写し.pdf", content)]


@cache  # dozens of tests begin with the same sheet
def written(text=NAME, more=""):
    return pdf(f'<p style="{WORDS}">{text}</p>{more}')


def test_a_name_under_a_black_box_is_found_with_its_place_and_never_repeated():
    (found,) = examine("写し.pdf", written(more=f'<div style="{BLACK}"></div>'))
    assert (found.kind, found.page) == (Hidden.UNDER_FILL, 1)
    assert re.fullmatch("1ページ、左から22mm・上から4[0-3]mm：塗りつぶしの下に文字が残っています（4文字）", str(found))
    assert NAME not in str(found)


@pytest.mark.parametrize(
    "body",
    [
        f'<p style="{WORDS}">通知</p>',
        f'<div style="{BLACK}"></div>',  # the words were taken out before
        f'<div style="{BLACK}"></div><p style="{WORDS}; color: #fff">見出し</p>',  # white on black is read
        '<table><tr style="background: #333; color: #fff"><th>氏名</th></tr><tr><td>―</td></tr></table>',
        f'<p style="{WORDS}; text-decoration: line-through">取消し</p>',
        f'<p style="{WORDS}"><u>下線</u></p>',
    ],
    ids=["plain", "taken out", "white on black", "table", "struck through", "underlined"],
)
def test_what_can_be_read_by_everybody_is_no_finding(body):
    assert kinds(pdf(body)) == []


def picture(tmp_path, colour="white"):
    path = tmp_path / "scan.png"
    Image.new("RGB", (400, 200), colour).save(path)
    return f'<img src="{path.as_uri()}" style="position: absolute; left: 10mm; top: 30mm; width: 120mm; height: 60mm">'


def test_words_under_a_picture_and_a_picture_under_a_box_are_found(tmp_path):
    image = picture(tmp_path)
    assert kinds(written(more=image)) == [Hidden.UNDER_IMAGE]
    assert kinds(pdf(f'{image}<div style="{BLACK}"></div>')) == [Hidden.IMAGE]
    assert kinds(pdf(f'{image}<p style="{WORDS}">説明</p>')) == []


def test_words_that_nobody_sees_are_found(tmp_path):
    def unseen(opened):
        page = opened.pages[0]
        page.contents_coalesce()
        page.Contents = opened.make_stream(page.Contents.read_bytes().replace(b"BT", b"BT 3 Tr"))

    assert kinds(changed(written(), unseen)) == [Hidden.UNSEEN]


def annotated(subtype, rect, **more):
    def change(opened):
        annotation = pikepdf.Dictionary(Type=pikepdf.Name.Annot, Subtype=pikepdf.Name(subtype), Rect=rect, **more)
        opened.pages[0].obj.Annots = opened.make_indirect(pikepdf.Array([annotation]))

    return change


@pytest.mark.parametrize("subtype", ["/Redact", "/Square", "/Highlight", "/FreeText", "/Stamp"])
def test_a_box_that_is_only_an_annotation_hides_nothing(subtype):
    over = annotated(subtype, [56, 690, 300, 740])
    assert kinds(changed(written(), over)) == [Hidden.UNDER_ANNOTATION]


def test_a_comment_beside_the_words_is_told_and_a_link_is_not():
    assert kinds(changed(written(), annotated("/Text", [10, 10, 30, 30]))) == [Hidden.ANNOTATION]
    assert kinds(changed(written(), annotated("/Link", [56, 690, 300, 740]))) == []


def _metadata(opened):
    opened.docinfo["/Title"] = "見本太郎の開示"


def _xmp(opened):
    with opened.open_metadata() as told:
        told["dc:creator"] = ["見本"]


def _attached(opened):
    opened.attachments["原本.txt"] = b"original"


def _layered(opened):
    layer = opened.make_indirect(pikepdf.Dictionary(Type=pikepdf.Name.OCG, Name="墨"))
    settings_of = pikepdf.Dictionary(OFF=[layer])
    opened.Root.OCProperties = pikepdf.Dictionary(OCGs=[layer], D=settings_of)


def _scripted(opened):
    opened.Root.OpenAction = pikepdf.Dictionary(S=pikepdf.Name.JavaScript, JS="app.alert(1)")


def _filled_in(opened):
    field = opened.make_indirect(pikepdf.Dictionary(FT=pikepdf.Name.Tx, T="氏名", V="見本"))
    opened.Root.AcroForm = pikepdf.Dictionary(Fields=[field])


def _private(opened):
    opened.pages[0].obj.PieceInfo = pikepdf.Dictionary(Editor=pikepdf.Dictionary(Private="層"))


def _thumbnail(opened):
    opened.pages[0].obj.Thumb = opened.make_stream(b"\0", Width=1, Height=1)


@pytest.mark.parametrize(
    ("change", "kind"),
    [
        (_metadata, Hidden.METADATA),
        (_xmp, Hidden.METADATA),
        (_attached, Hidden.ATTACHMENT),
        (_layered, Hidden.LAYER),
        (_scripted, Hidden.SCRIPT),
        (_filled_in, Hidden.FORM),
        (_private, Hidden.PRIVATE),
        (_thumbnail, Hidden.THUMBNAIL),
    ],
)
def test_what_lies_beside_the_pages_is_found(change, kind):
    assert kinds(changed(written(), change)) == [kind]


def test_a_version_before_the_last_change_is_found_and_a_file_laid_out_for_the_web_is_none():
    content = written()
    assert kinds(changed(content, lambda opened: None, linearize=True)) == []
    with pikepdf.open(BytesIO(content)) as opened:
        size, root = int(opened.trailer["/Size"]), opened.Root.objgen[0]
    begin = content.rindex(b"startxref") + len(b"startxref")
    before = int(content[begin:].split()[0])
    body = f"\n{size} 0 obj\n<<>>\nendobj\n".encode()
    trailer = f"trailer\n<</Size {size + 1} /Root {root} 0 R /Prev {before}>>\n"
    table = f"xref\n{size} 1\n{len(content) + 1:010} 00000 n \n{trailer}startxref\n{len(content) + len(body)}\n%%EOF\n"
    again = content + body + table.encode()
    assert kinds(again) == [Hidden.REVISION]


def test_words_outside_the_sheet_are_found():
    def cropped(opened):
        opened.pages[0].cropbox = [0, 0, 595, 600]

    found = examine("写し.pdf", changed(written(), cropped))
    assert [(one.kind, one.place) for one in found] == [(Hidden.OUTSIDE, "1ページ")]


def test_the_page_is_named_on_which_something_is_hidden():
    sheet = "page-break-before: always; position: relative; height: 100mm"
    hiding = f'<div style="{sheet}"><p style="{WORDS}">{NAME}</p><div style="{BLACK}"></div></div>'
    assert [one.page for one in examine("写し.pdf", pdf(f"<p>一枚め</p>{hiding}"))] == [2]


def test_an_encrypted_and_a_broken_file_are_refused_in_words():
    locked = changed(written(), lambda opened: None, encryption=pikepdf.Encryption(owner="secret", user="secret"))
    limited = changed(written(), lambda opened: None, encryption=pikepdf.Encryption(owner="secret", user=""))
    for content in (locked, limited):
        with pytest.raises(LockedFile, match="パスワード"):
            examine("写し.pdf", content)
    for content in (b"%PDF-1.7\n", written()[:-400], b"", b"not a pdf"):
        with pytest.raises(BrokenFile, match="壊れているか"):
            examine("写し.pdf", content)


@settings(max_examples=15, deadline=None)
@given(st.integers(10, 150), st.integers(10, 250), st.integers(-60, 60), st.integers(-30, 30))
def test_a_name_is_found_exactly_where_a_box_painted_later_covers_it(left, top, right, down):
    text = "position: absolute; margin: 0; font-size: 12pt; line-height: 1"
    words = f'<p style="{text}; left: {left}mm; top: {top}mm">氏</p>'
    size = "position: absolute; width: 20mm; height: 10mm; background: #000"
    box = f"{size}; left: {left + right}mm; top: {top + down}mm"
    # A letter of 12 points is 4.2 mm wide and high: far inside, or far outside.
    inside, outside = (-14 <= right <= -2 and -5 <= down <= -1), (not -21 <= right <= 5 or not -11 <= down <= 5)
    found = kinds(pdf(f'{words}<div style="{box}"></div>'))
    if inside:
        assert found == [Hidden.UNDER_FILL]
    elif outside:
        assert found == []


def run(*arguments):
    out = StringIO()
    try:
        call_command("redaction_check", *map(str, arguments), stdout=out)
    except SystemExit as end:
        return out.getvalue(), end.code
    return out.getvalue(), 0


def test_the_command_tells_what_it_found_and_ends_with_it(tmp_path):
    path = tmp_path / "写し.pdf"
    path.write_bytes(written())
    assert run(path) == ("見つかりませんでした。\n", 0)
    path.write_bytes(written(more=f'<div style="{BLACK}"></div>'))
    words, code = run(path, "--format", "json")
    (found,) = json.loads(words)["findings"]
    assert (code, found["kind"], found["page"], len(found["box"])) == (1, "text_under_fill", 1, 4)
    assert "塗りつぶしの下に文字" in run(path)[0]
    for wrong in (tmp_path / "ない.pdf", tmp_path):
        with pytest.raises(CommandError, match="読めません"):
            run(wrong)
