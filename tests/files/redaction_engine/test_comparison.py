"""A finished page against its original: the tone that loses nothing, and what a picture cannot show."""

from pathlib import Path

import pytest
from pikepdf import Array, Dictionary, Name, String

from nerima_core.files.redaction_engine.burn_in import Sheet, burn
from nerima_core.files.redaction_engine.geometry import Box
from tests.files.redaction_engine.pages import changed, pdf

RECT, PLACE = [100, 50, 200, 70], (100, 130, 200, 150)  # one rectangle, from below and from above
HELVETICA = {"/Type": Name.Font, "/Subtype": Name.Type1, "/BaseFont": Name.Helvetica}


def given(name):
    return (Path(__file__).parent / "originals" / f"{name}.pdf").read_bytes()


def compared(content, **options):
    found = []
    burn([Sheet(lambda: content, 1, **options)], found.append)
    return found[0]


@pytest.mark.parametrize(
    ("name", "kind", "inside", "tone"),
    [("2-coloured-cells", "blackened", (150, 120), "colour"), ("2-pale-text-and-stamp", "vanished", (70, 160), "grey")],
)
def test_what_one_bit_loses_is_found_in_its_place_and_the_automatic_tone_keeps_it(name, kind, inside, tone):
    faults = compared(given(name), tone="mono", turn=90).faults
    assert [found for found, box, _ in faults if box.holds(*inside)] == [kind]
    assert compared(given(name))[::2] == (tone, [])
    assert compared(given(name), boxes=[Box(30, 105, 400, 200)])[::2] == ("mono", [])


@pytest.mark.parametrize(("ground", "ink", "tone"), [("#333", "#000", "grey"), ("#222", "#fff", "mono")])
def test_letters_do_not_drown_in_a_ground_that_was_dark_already(ground, ink, tone):
    content = pdf(f'<span style="background: {ground}; color: {ink}">継続する　　</span>')
    assert compared(content)[::2] == (tone, [])


def annotation(**entries):
    def change(opened):
        values = {key: value(opened) if callable(value) else value for key, value in entries.items()}
        opened.pages[0].Annots = [opened.make_indirect(Dictionary(Type=Name.Annot, Rect=RECT, **values))]
        opened.Root.AcroForm = Dictionary(Fields=[one for one in opened.pages[0].Annots if one.Subtype == "/Widget"])

    return change


def look(words):
    resources = Dictionary(Font=Dictionary(F=Dictionary(HELVETICA)))
    drawn = b"BT /F 10 Tf 2 5 Td (%s) Tj ET" % words
    return lambda opened: Dictionary(
        N=opened.make_stream(drawn, Subtype=Name.Form, BBox=[0, 0, 100, 20], Resources=resources)
    )


def layer(state):
    def change(opened):
        group, page = opened.make_indirect(Dictionary(Type=Name.OCG, Name="memo")), opened.pages[0]
        opened.Root.OCProperties = Dictionary(OCGs=[group], D=Dictionary({state: [group]}))
        page.Resources.Properties, page.Resources.Font.H = Dictionary(L=group), Dictionary(HELVETICA)
        page.contents_add(b"q /OC /L BDC BT /H 10 Tf 100 55 Td (draft) Tj ET EMC Q ", prepend=True)

    return change


def attach(opened):
    opened.attachments["名簿.csv"] = b"1,2"


FIELD = {"Subtype": Name.Widget, "FT": Name.Tx, "T": "a"}
TICK = FIELD | {"FT": Name.Btn, "V": Name.Yes}


@pytest.mark.parametrize(
    ("change", "told"),
    [
        (annotation(Subtype=Name.Highlight, RC="<p>要<b>確認</b></p>"), [("note", "要確認")]),
        (annotation(Subtype=Name.FreeText, Contents="seen", AP=look(b"seen")), []),
        (annotation(Subtype=Name.FreeText, Contents="seen", AP=look(b"seen"), F=2), [("note", "seen")]),
        (annotation(Subtype=Name.Link, Contents="tooltip"), []),
        (annotation(**FIELD, V="1200", AP=look(b"1,200")), []),
        (annotation(**FIELD, V="1300", AP=look(b"1,200")), [("field", "1300")]),
        (annotation(**FIELD, V="x" * 40, AP=look(b"x" * 40)), [("field", "x" * 40)]),
        (annotation(**FIELD, V="13", Opt=[Array(["13", "Tokyo"])], AP=look(b"Tokyo")), []),
        (annotation(Subtype=Name.Widget, Parent=Dictionary(FT=Name.Tx, V=String("辞退"))), [("field", "辞退")]),
        (annotation(Subtype=Name.FileAttachment, FS=Dictionary(F="a.txt")), [("attachment", "a.txt")]),
        (annotation(**TICK), [("field", "☑")]),
        (annotation(**TICK, AS=Name.Off), []),
        (annotation(**TICK, AS=Name.Yes, AP=look(b"X")), []),
        (attach, [("attachment", "名簿.csv")]),
        (layer("/OFF"), [("layer", "draft")]),
        (layer("/ON"), []),
    ],
)
def test_what_is_not_drawn_is_told_with_its_text_and_place(change, told):
    faults = compared(changed(pdf(), change)).faults
    assert [(kind, text) for kind, _, text in faults] == told
    assert all(box.overlaps_box(Box(*PLACE)) for _, box, _ in faults)


def test_a_tick_is_told_where_its_font_is_missing_and_not_where_it_is_drawn():
    ((kind, box, text),) = compared(given("7-check-box")).faults
    assert (kind, text, box.holds(151, 170)) == ("glyph", "☒", True)

    def to_dingbats(opened):
        for widget in opened.pages[0].Annots:
            for state in widget.AP.N.values():
                state.Resources.Font.ZaDb = Dictionary(HELVETICA | {"/BaseFont": Name.ZapfDingbats})
                state.write(state.read_bytes().replace(b"\xfd", b"4").replace(b"\\375", b"4").replace(b"<FD>", b"(4)"))

    assert compared(changed(given("7-check-box"), to_dingbats)).faults == []


def test_text_whose_font_file_is_gone_is_told():
    def unembed(opened):
        for font in opened.pages[0].Resources.Font.values():
            del font.DescendantFonts[0].FontDescriptor.FontFile2

    faults = compared(changed(given("1-first"), unembed)).faults
    assert {kind for kind, _, _ in faults} == {"glyph"}
    assert "見本ひだまり寮" in "".join(text for _, _, text in faults)
