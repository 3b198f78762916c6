"""墨塗りの検査: a recognised word is found where the scan shows a pattern or a label in its place."""

import zlib

import pikepdf
from PIL import Image, ImageDraw, ImageFont

from nerima_core.files.redaction.findings import Hidden
from nerima_core.printing.glyphs import find_font
from tests.files.test_redaction import changed, pdf
from tests.files.test_unused_objects import kinds

LINE = "<p style=\"margin: 0; position: absolute; left: 18pt; top: 18pt; font: 12pt/1 'BIZ UDGothic'\">{}</p>"
LEFT, TOP, EM = 72 + 3 * 48, 72, 48  # dots at 288 dpi: the place behind 「氏名　」


def words(text, family="BIZ UDMincho", size=EM):
    font = ImageFont.truetype(find_font(family)[0], size)
    return lambda pen: pen.text((LEFT, TOP + EM // 2), text, 0, font, "lm")


def hatching(step, *slants):
    def draw(pen):
        for x in range(LEFT, LEFT + 4 * EM, step):
            for slant in slants:
                pen.line((x - slant, TOP + EM, x + slant, TOP), 0, 4)

    return draw


def searchable(recognised, draw):
    """What is found in a scan of 「氏名　」 and of what `draw` adds, under the recognised words."""
    picture = Image.new("L", (800, 200), 250)
    pen = ImageDraw.Draw(picture)
    pen.text((72, TOP + EM // 2), "氏名", 0, ImageFont.truetype(find_font("BIZ UDMincho")[0], EM), "lm")
    draw(pen)

    def change(opened):
        page = opened.pages[0]
        image = opened.make_stream(zlib.compress(picture.tobytes()), Subtype=pikepdf.Name.Image, Width=800, Height=200)
        image.Filter, image.ColorSpace, image.BitsPerComponent = pikepdf.Name.FlateDecode, pikepdf.Name.DeviceGray, 8
        name = page.add_resource(image, pikepdf.Name.XObject)
        page.contents_add(f"q 200 0 0 50 0 0 cm {name} Do Q 3 Tr ".encode(), prepend=True)

    return kinds(changed(pdf(LINE.format(f"氏名　{recognised}"), "@page { size: 200pt 50pt }"), change))


def test_the_old_word_under_a_pattern_or_a_label_is_found():
    cases = {
        "hatching": hatching(13, 17),
        "cross-hatching": hatching(20, 24, -24),
        "circles": words("○○○○", "BIZ UDGothic"),
        "crosses": words("××××", "BIZ UDGothic"),
        "label": words("（非開示）", "BIZ UDGothic", 40),
        "label in another font": words("不開示情報", size=42),
        "another label": words("【削除】", "BIZ UDGothic"),
    }
    assert [name for name, draw in cases.items() if set(searchable("見本太郎", draw)) != {Hidden.UNSEEN}] == []


def test_the_same_ink_passes_where_recognition_has_read_it():
    texts = ("見本太郎", "（非開示）", "○○○○", "１００００円", "関係間示")
    assert [text for text in texts if searchable(text, words(text))] == []
