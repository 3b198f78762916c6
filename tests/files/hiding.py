"""Small PDF pages for the redaction check: what can be stored at one place, and what can hide it there."""

import zlib
from functools import cache
from io import BytesIO
from pathlib import Path

import pikepdf
from pikepdf import Dictionary, Name
from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

from nerima_core.files.redaction.examination import findings_in

SAMPLES = Path(__file__).parent / "redaction"
SHEET = [40, 660, 260, 750]
PLACE = "66 694 125 22 re"
BOX = f"q 0 g {PLACE} f Q"
ON_PLACE, ON_SHEET = "125 0 0 22 66 694 cm", "220 0 0 90 40 660 cm"
NAME = "BT /F 14 Tf 70 700 Td (Mihon Taro) Tj ET"
RECOGNISED = f"q 3 Tr {NAME} Q"
SCAN = f"q {ON_SHEET} /Scan Do Q"


@cache
def outlined():
    """The name of a sample, as outlines at the place."""
    with pikepdf.open(SAMPLES / "leaks-outlined-text-under-box.pdf") as sample:
        _, *glyphs, _ = sample.pages[0].Contents.read_bytes().decode().split("\nf\n")
    return " ".join(glyph.removeprefix("n ") for glyph in glyphs if float(glyph.split()[2]) < 720) + " f"


def scan(change=None):
    """The sheet at 288 dpi, with a heading, a frame, and the name where NAME writes it."""
    picture = Image.new("L", (880, 360), 245)
    pen, font = ImageDraw.Draw(picture), ImageFont.load_default(56)
    pen.text((120, 80), "Notice", 20, font, "ls")
    pen.text((120, 200), "Mihon Taro", 20, font, "ls")
    pen.rectangle((80, 120, 800, 240), outline=20, width=2)
    place = (104, 136, 604, 224)
    if change:
        picture.paste(change(picture.crop(place)), place)
    return picture


def _changes():
    return {
        "Scan": None,
        "Blacked": lambda part: part.point(lambda value: 0),
        "Blanked": lambda part: part.point(lambda value: 255),
        "Greyed": lambda part: part.point(lambda value: 170),
        "Blurred": lambda part: part.filter(ImageFilter.GaussianBlur(12)),
        "Mosaic": lambda part: part.reduce(22).resize(part.size, Image.Resampling.NEAREST),
        "HalfBlanked": lambda part: ImageChops.lighter(part, Image.new("L", (330, 88), 255).crop((-170, 0, 330, 88))),
        "Grainy": lambda part: Image.effect_noise(part.size, 20).point(lambda value: max(0, value - 100)),
        "Marked": lambda part: part.point(lambda value: 10 + value // 6),
    }


def image(pdf, picture, **more):
    entries = {"ImageMask": True} if picture.mode == "1" else {"ColorSpace": Name.DeviceGray, "BitsPerComponent": 8}
    size = {"Width": picture.width, "Height": picture.height}
    data = zlib.compress(picture.tobytes())
    return pdf.make_stream(data, Subtype=Name.Image, Filter=Name.FlateDecode, **size, **entries, **more)


def _ink(picture):
    return picture.convert("1", dither=Image.Dither.NONE)


def _type3(pdf, *glyphs):
    procedures = {f"/g{code}": pdf.make_stream(glyph.encode()) for code, glyph in enumerate(glyphs)}
    font = Dictionary(Type=Name.Font, Subtype=Name.Type3, FontBBox=[0, -1000, 3000, 3000], FirstChar=97)
    font.LastChar, font.Widths, font.FontMatrix = 96 + len(glyphs), [1000] * len(glyphs), [0.001, 0, 0, 0.001, 0, 0]
    font.CharProcs, font.Encoding = Dictionary(procedures), Dictionary(Differences=[97, *map(Name, procedures)])
    return pdf.make_indirect(font)


def _resources(pdf):
    helvetica = pdf.make_indirect(Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica))
    block = "1000 0 0 -200 1000 900 d1 0 -200 1000 1100 re f"
    fonts = Dictionary(F=helvetica, T=_type3(pdf, block, "1000 0 0 0 800 800 d1 0 0 99 800 re 0 0 800 99 re f"))

    def form(content, **more):
        return pdf.make_stream(content.encode(), Subtype=Name.Form, BBox=SHEET, Resources={"/Font": fonts}, **more)

    def tiles(content, box):
        kind = {"PatternType": 1, "PaintType": 1, "TilingType": 1, "XStep": box[2], "YStep": box[3]}
        return pdf.make_stream(content.encode(), BBox=box, Resources={"/Font": fonts}, **kind)

    def mask(content):
        group = Dictionary(S=Name.Transparency, CS=Name.DeviceGray)
        return Dictionary(SMask=Dictionary(S=Name.Luminosity, G=form(content, Group=group)))

    black, white = Image.new("L", (4, 4)), Image.new("L", (4, 4), 255)
    holed = scan(lambda part: part.point(lambda value: 0)).point(lambda value: 255 * (value > 0))
    images = {name: image(pdf, scan(change)) for name, change in _changes().items()} | {
        "Black": image(pdf, black),
        "Paper": image(pdf, Image.new("L", (4, 4), 240)),
        "Noise": image(pdf, Image.effect_noise((125, 22), 80)),
        "Masked": image(pdf, black, SMask=image(pdf, white)),
        "Block": image(pdf, _ink(black)),
        "Ink": image(pdf, _ink(scan())),
        "BlackedInk": image(pdf, _ink(scan(_changes()["Blacked"]))),
        "Background": image(pdf, scan().reduce(4).filter(ImageFilter.GaussianBlur(4))),
        "Foreground": image(pdf, black, Mask=image(pdf, _ink(scan()))),
        "Signature": image(pdf, black, SMask=image(pdf, ImageChops.invert(scan()))),
        "Holed": image(pdf, scan(), SMask=image(pdf, holed)),
        "Keyed": image(pdf, scan(), Mask=[0, 240]),
    }
    gradient = Dictionary(ShadingType=2, ColorSpace=Name.DeviceGray, Coords=[0, 0, 300, 0], Extend=[True, True])
    gradient.Function = Dictionary(FunctionType=2, Domain=[0, 1], C0=[0.2], C1=[0.9], N=1)
    mesh = Dictionary(ShadingType=1, ColorSpace=Name.DeviceGray)
    mesh.Function = pdf.make_stream(b"{add 2 div}", FunctionType=4, Domain=[0, 1, 0, 1], Range=[0, 1])
    return Dictionary(
        Font=fonts,
        XObject=Dictionary(Name=form(NAME), Box=form(BOX), **images),
        Shading=Dictionary(Gradient=gradient, Mesh=mesh),
        Pattern=Dictionary(
            Checks=tiles("0 g 0 0 4 4 re f 1 g 0 0 2 2 re f", [0, 0, 4, 4]),
            Hatching=tiles("0.7 G 0 0 m 6 6 l S", [0, 0, 6, 6]),
            Name=tiles(NAME, [0, 0, 300, 800]),
        ),
        ExtGState=Dictionary(
            Clear=Dictionary(ca=0, CA=0),
            Veil=Dictionary(ca=0.85),
            Multiply=Dictionary(BM=Name.Multiply),
            Hole=mask(f"1 g 0 0 999 999 re f {BOX}"),
            Name=mask(f"1 g {NAME}"),
        ),
    )


def field(content=None, **more):
    """A change that lays a form field over the place; `content` is its appearance."""

    def change(pdf, page):
        widget = Dictionary(Subtype=Name.Widget, FT=Name.Tx, T="Text1", F=4, Rect=[66, 694, 191, 716])
        if content:
            look = pdf.make_stream(content.encode(), Subtype=Name.Form, BBox=widget.Rect, Resources=page.Resources)
            widget.AP = Dictionary(N=look)
        for key, value in more.items():
            widget[f"/{key}"] = value
        page.Annots = [*page.obj.get("/Annots", []), pdf.make_indirect(widget)]

    return change


def entries(**values):
    """A change of the page's dictionary."""
    return lambda pdf, page: [setattr(page.obj, key, value) for key, value in values.items()]


def document(cases):
    """A page for each case: a content stream, or a tuple of one and of changes."""
    out = BytesIO()
    with pikepdf.new() as pdf:
        resources = pdf.make_indirect(_resources(pdf))
        for case in cases:
            content, *changes = case if isinstance(case, tuple) else (case,)
            page = pdf.add_blank_page()
            page.MediaBox, page.Resources, page.Contents = SHEET, resources, pdf.make_stream(content.encode())
            for change in changes:
                change(pdf, page)
        pdf.save(out)
    return out.getvalue()


def judged(cases):
    """The kinds found on each case's page. The pages share resources, so the document's own findings are left out."""
    content = document(cases.values())
    with pikepdf.open(BytesIO(content)) as pdf:
        found = findings_in(pdf, content, lambda done, total: None)
    return {name: {one.kind for one in found if one.page == page} for page, name in enumerate(cases, 1)}
