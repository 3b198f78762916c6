"""The fonts that a copy's other pages share do not spell what was concealed."""

import re
from io import BytesIO

import pikepdf
import pytest
from fontTools.ttLib import TTFont
from pikepdf import Dictionary, Name

from files.gate.findings import picture_pages
from tests.files.gate.test_pdfs import examined
from tests.files.gate.uploads import outside, pictures
from tests.printing.papers import text_of

SOURCE = outside("box-cairo.pdf")
SECOND_PAGE = "再発防止の取組について報告します。"


def changed(change):
    with pikepdf.open(BytesIO(SOURCE)) as opened:
        change(opened, opened.pages[0].Resources.Font["/f-0-1"])
        opened.save(output := BytesIO())
    return output.getvalue()


def held_by_fonts(content):
    """Return the letters of all ToUnicode tables, and how many glyphs have an outline."""
    letters, outlines = set(), 0
    with pikepdf.open(BytesIO(content)) as opened:
        for item in (item for item in opened.objects if isinstance(item, Dictionary)):
            if "/ToUnicode" in item:
                codes = re.findall(rb"^<\w+> <(\w+)>$", item.ToUnicode.read_bytes(), re.MULTILINE)
                letters |= {chr(int(code, 16)) for code in codes}
            if "/FontFile2" in item:
                glyphs = TTFont(BytesIO(item.FontFile2.read_bytes()))["glyf"]
                outlines += sum(bool(glyphs[name].numberOfContours) for name in glyphs.glyphOrder[1:])
    return letters, outlines


def on_a_hidden_layer(opened, font):
    layer = opened.make_indirect(Dictionary(Type=Name.OCG, Name="off"))
    opened.Root.OCProperties = Dictionary(OCGs=[layer], D=Dictionary(OFF=[layer]))
    page = opened.pages[0]
    del page.Annots
    page.Resources.Properties = Dictionary(Off=layer)
    lines = page.Contents.read_bytes().replace(b"BT", b"BT /OC /Off BDC").replace(b"ET", b"EMC ET")
    page.Contents.write(lines.replace(b"<000100020003000400050006000700080009>Tj", b""))


def deleted(opened, font):
    opened.Root.Kept = opened.pages[0].Contents
    del opened.pages[0]


@pytest.mark.parametrize("source", [SOURCE, changed(on_a_hidden_layer), changed(deleted)], ids=["box", "layer", "gone"])
def test_a_shared_font_keeps_only_what_the_copy_draws(source):
    copy = examined(source).copy
    assert held_by_fonts(copy) == (set(SECOND_PAGE), len(set(SECOND_PAGE)))
    assert text_of(copy).split() == [SECOND_PAGE]
    assert pictures(copy)[-1].tobytes() == pictures(SOURCE)[1].tobytes()


def test_a_font_that_another_page_only_names_is_emptied():
    copy = examined(changed(lambda opened, font: opened.pages[1].Contents.write(b"9 9 9 9 re f"))).copy
    assert held_by_fonts(copy) == (set(), 0)


def with_the_letters_of_the_name(opened, font):
    page = opened.add_blank_page()
    page.Resources = opened.pages[1].Resources
    scattered = b"<0011000100020003000f0004000500060010000700080009000e>"  # 見本太郎 is 000e to 0011
    page.Contents = opened.make_stream(b"BT /f-0-1 12 Tf 60 700 Td %s Tj ET" % scattered)


def of_another_format(opened, font):
    descriptor = font.DescendantFonts[0].FontDescriptor
    descriptor.FontFile3 = descriptor.FontFile2
    descriptor.FontFile3.Subtype = Name.OpenType
    del descriptor.FontFile2


@pytest.mark.parametrize(
    ("change", "numbers", "text"),
    [(with_the_letters_of_the_name, [1, 3], [SECOND_PAGE]), (of_another_format, [1, 2], [])],
)
def test_another_page_becomes_a_picture_where_its_glyphs_would_spell_the_name(change, numbers, text):
    result = examined(changed(change))
    assert (picture_pages(result.findings), text_of(result.copy).split()) == (numbers, text)
    assert held_by_fonts(result.copy)[0].isdisjoint("見本太郎")
