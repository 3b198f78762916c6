"""The fonts that a copy's other pages share do not spell what was concealed."""

import re
from io import BytesIO

import pikepdf
import pytest
from fontTools.agl import UV2AGL
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.t2CharStringPen import T2CharStringPen
from fontTools.pens.ttGlyphPen import TTGlyphPen
from fontTools.ttLib import TTFont
from pikepdf import Dictionary, Name

from nerima_core.files.gate.findings import LEFT_IN_FONT, pages_to_rasterize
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


def test_the_letters_of_deleted_words_do_not_go_out_in_a_font():
    with pikepdf.open(BytesIO(SOURCE)) as opened, pikepdf.new() as extract:
        extract.pages.append(opened.pages[1])
        extract.save(output := BytesIO())
    assert held_by_fonts(output.getvalue())[0] > set(SECOND_PAGE)
    result = examined(output.getvalue())
    assert (result.findings, pages_to_rasterize(result.findings)) == ([LEFT_IN_FONT], [])
    assert held_by_fonts(result.copy) == (set(SECOND_PAGE), len(set(SECOND_PAGE)))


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
    assert (pages_to_rasterize(result.findings), text_of(result.copy).split()) == (numbers, text)
    assert held_by_fonts(result.copy)[0].isdisjoint("見本太郎")


def latin_font(made, kind):
    """Return a font that holds the glyphs of Qzx, a name that no page draws, beside those of the heading."""
    letters = "Qzx Report"
    descriptor = Dictionary(Type=Name.FontDescriptor, FontName=Name.Sample, Flags=32, FontBBox=[0, -200, 999, 900])
    widths = [600 if chr(code) in letters else 0 for code in range(32, 127)]
    font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Sample, FontDescriptor=descriptor)
    font.FirstChar, font.LastChar, font.Widths, font.Encoding = 32, 126, widths, Name.WinAnsiEncoding
    if kind in ("CFF", "TrueType"):
        program = font_program(letters, is_truetype=kind == "TrueType")
        if kind == "CFF":
            descriptor.FontFile3 = made.make_stream(program.getTableData("CFF "), Subtype=Name.Type1C)
        else:
            program.save(output := BytesIO())
            descriptor.FontFile2, font.Subtype = made.make_stream(output.getvalue()), Name.TrueType
        font.FontDescriptor = descriptor
    if kind in ("Type3", "own encoding"):
        names = {ord(letter): Name(f"/{UV2AGL[ord(letter)]}") for letter in letters}
        font.Encoding = Dictionary(Differences=[part for entry in names.items() for part in entry])
    if kind == "Type3":
        font.Subtype, font.FontBBox, font.FontMatrix = Name.Type3, [0, 0, 600, 700], [0.001, 0, 0, 0.001, 0, 0]
        stroke = b"600 0 0 0 500 700 d1 0 0 200 700 re 0 0 500 150 re f"
        font.CharProcs = Dictionary({str(name): made.make_stream(stroke) for name in names.values()})
    return made.make_indirect(font)


def font_program(letters, *, is_truetype):
    names = {ord(letter): UV2AGL[ord(letter)] for letter in letters}
    glyphs = {}
    for name in [".notdef", *names.values()]:
        pen = TTGlyphPen(None) if is_truetype else T2CharStringPen(600, None)
        pen.moveTo((0, 0))
        pen.lineTo((250, 700))
        pen.lineTo((500, 0))
        pen.closePath()
        glyphs[name] = pen.glyph() if is_truetype else pen.getCharString()
    builder = FontBuilder(1000, isTTF=is_truetype)
    builder.setupGlyphOrder(list(glyphs))
    builder.setupCharacterMap(names)
    if is_truetype:
        builder.setupGlyf(glyphs)
    else:
        builder.setupCFF("Sample", {}, glyphs, {})
    builder.setupHorizontalMetrics(dict.fromkeys(glyphs, (600, 0)))
    builder.setupHorizontalHeader()
    builder.setupPost()
    return builder.font


def with_covered_name(kind):
    with pikepdf.new() as made:
        fonts = Dictionary(F=latin_font(made, kind))
        for content in (b"BT /F 14 Tf 20 60 Td (Qzx) Tj ET 10 50 80 30 re f", b"BT /F 14 Tf 20 60 Td (Report) Tj ET"):
            page = made.add_blank_page(page_size=(200, 100))
            page.Resources, page.Contents = Dictionary(Font=fonts), made.make_stream(content)
        made.save(output := BytesIO())
    return output.getvalue()


def fonts_of(copy):
    return [item for item in copy.objects if isinstance(item, Dictionary) and item.get("/Type") == "/Font"]


@pytest.mark.parametrize("kind", ["CFF", "Type3", "own encoding"])
def test_a_page_whose_font_cannot_be_trimmed_becomes_a_picture(kind):
    result = examined(with_covered_name(kind))
    assert pages_to_rasterize(result.findings) == [1, 2]
    with pikepdf.open(BytesIO(result.copy)) as copy:
        assert fonts_of(copy) == []


@pytest.mark.parametrize(("kind", "outlines"), [("TrueType", len("Report")), ("not embedded", 0)])
def test_a_latin_font_that_can_be_trimmed_keeps_its_text_and_no_width_of_the_name(kind, outlines):
    source = with_covered_name(kind)
    content = examined(source).copy
    assert (text_of(content).split(), held_by_fonts(content)[1]) == (["Report"], outlines)
    assert pictures(content)[1].tobytes() == pictures(source)[1].tobytes()
    with pikepdf.open(BytesIO(content)) as copy:
        (font,) = fonts_of(copy)
        assert {chr(code) for code, width in enumerate(font.Widths, 32) if width} == set("Report")
