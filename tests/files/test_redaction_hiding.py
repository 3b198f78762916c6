"""墨塗りの検査: whatever is stored under whatever hides it is found, what is unclear is said, and clean pages pass."""

import json
import os
import random
import tempfile
from io import BytesIO

import pikepdf
import pytest
from pikepdf import Dictionary, Name

from nerima_core.common import temp_files
from nerima_core.files.redaction.findings import Hidden
from tests.files.hiding import (
    BOX,
    NAME,
    ON_PLACE,
    ON_SHEET,
    PLACE,
    RECOGNISED,
    SAMPLES,
    SCAN,
    document,
    entries,
    field,
    judged,
    outlined,
)
from tests.files.test_redaction import WORDS, changed, pdf, run, written
from tests.files.test_unused_objects import kinds

TEXT = {Hidden.UNDER_FILL, Hidden.UNDER_IMAGE, Hidden.UNDER_ANNOTATION, Hidden.UNSEEN, Hidden.OUTSIDE}
DRAWING, IMAGE = {Hidden.DRAWING}, {Hidden.IMAGE}
_dice = random.Random(1)
CODE = " ".join(f"{70 + 2 * x} {696 + 2 * y} 2 2 re f" for x in range(18) for y in range(9) if _dice.random() < 0.5)
BARS = " ".join(f"{70 + 2.5 * x} 697 {_dice.choice((0.7, 1.4))} 16 re f" for x in range(30))
HANDWRITING = "70 700 m " + " ".join(f"{x + 14} 718 {x - 6} 718 {x + 9} 700 c" for x in range(70, 170, 9)) + " S"
TABLE = (
    "q 0.9 g 50 690 200 15 re f 0.8 g 70 705 40 9 re f 0.5 w "
    + " ".join(f"50 {y} m 250 {y} l S" for y in (675, 690, 705, 707, 720))
    + " ".join(f" 0 g {x} 675 0.5 45 re f {x} 705 0.5 0.5 re f" for x in (50, 70, 110, 150, 250))
    + " 110 705 m 150 690 l S [1 1] 0 d 50 698 m 250 698 l S Q"
)
ROUNDED = "70 694 m 187 694 l 193 694 193 716 187 716 c 70 716 l 63 716 63 694 70 694 c f"
SCRIBBLE = "q 9 w 1 j 64 696 m 192 697 l 64 701 l 192 705 l 64 709 l 192 713 l 64 714 l S Q"
STORED = {
    "text": (NAME, TEXT),
    "outlines": (outlined(), DRAWING),
    "scan": (SCAN, IMAGE),
    "stencil": (f"q {ON_SHEET} /Ink Do Q", IMAGE),
    "text in a form": ("/Name Do", TEXT),
    "Type 3 glyphs": ("BT /T 12 Tf 70 700 Td (bbbbb) Tj ET", TEXT),
    "handwriting": (HANDWRITING, DRAWING),
    "outlines as a clip": (f"q {outlined()[:-1]} W n 0 0 999 999 re f Q", DRAWING),
    "square code": (CODE, DRAWING),
    "bar code": (BARS, DRAWING),
    "inline image": ("q 100 0 0 16 70 697 cm BI /W 4 /H 1 /BPC 8 /CS /G ID ~!~! EI Q", IMAGE),
    "image in its mask": (f"q {ON_SHEET} /Signature Do Q", IMAGE),
    "mixed raster": (f"q {ON_SHEET} /Paper Do /Foreground Do Q", IMAGE),
}
COVERS = {
    "black": f"{{}} {BOX}",
    "white": f"{{}} 1 g {PLACE} f",
    "red": f"{{}} 1 0 0 rg {PLACE} f",
    "rounded": f"{{}} {ROUNDED}",
    "stroke": "{} 22 w 66 705 m 191 705 l S",
    "scribble": f"{{}} {SCRIBBLE}",
    "image": f"{{}} {ON_PLACE} /Black Do",
    "overhanging image": "{} 165 0 0 22 28 694 cm /Black Do",
    "noise": f"{{}} {ON_PLACE} /Noise Do",
    "masked image": f"{{}} {ON_PLACE} /Masked Do",
    "stencil": f"{{}} {ON_PLACE} /Block Do",
    "shading": f"{{}} {PLACE} W n /Gradient sh",
    "pattern": f"{{}} /Pattern cs /Checks scn {PLACE} f",
    "glyphs": "{} BT /T 20 Tf 66 698 Td (aaaaaa) Tj ET",
    "form": "{} /Box Do",
    "field": ("{}", field(BOX)),
    "field without appearance": ("{}", field(MK=Dictionary(BG=[0]))),
    "link": ("{}", field(Subtype=Name.Link, Border=[0, 0, 24])),
    "clip": f"0 0 999 999 re {PLACE} W* n {{}}",
    "soft mask": "/Hole gs {}",
    "no opacity": "/Clear gs {}",
    "multiplied": f"{BOX} /Multiply gs {{}}",
    "cropped": ("{}", entries(CropBox=[40, 718, 260, 750])),
    "off the sheet": "1 0 0 1 0 -300 cm {}",
    "rotated": (f"{{}} {BOX}", entries(Rotate=270)),
    "user unit": (f"0.1 0 0 0.1 0 0 cm {{}} {BOX}", entries(UserUnit=10, MediaBox=[4, 66, 26, 75])),
}


def covered(stored, cover):
    content, *changes = cover if isinstance(cover, tuple) else (cover,)
    return (content.format(f"q {stored} Q"), *changes)


@pytest.mark.parametrize(
    "stored", [name if place < 3 else pytest.param(name, marks=pytest.mark.sweep) for place, name in enumerate(STORED)]
)
def test_it_is_found_under_every_cover(stored):
    content, expected = STORED[stored]
    # An image's own mask takes the place of the soft mask, so it stays visible.
    covers = [name for name in COVERS if name != "soft mask" or stored not in ("image in its mask", "mixed raster")]
    found = judged({name: covered(content, COVERS[name]) for name in covers})
    assert {name: kinds for name, kinds in found.items() if not kinds & expected} == {}


def test_everything_is_found_under_a_box_and_nothing_without_it():
    found = judged({name: f"{content} {BOX}" for name, (content, _) in STORED.items()})
    assert {name: kinds for name, kinds in found.items() if not kinds or kinds - STORED[name][1]} == {}
    assert_clean({name: content for name, (content, _) in STORED.items()})


def assert_clean(cases):
    assert {name: kinds for name, kinds in judged(cases).items() if kinds} == {}


def assert_found(cases):
    assert judged({name: case for name, (case, _) in cases.items()}) == {
        name: {kind} for name, (_, kind) in cases.items()
    }


def test_a_cover_over_nothing_but_a_table_passes():
    shown = [name for name in COVERS if name != "overhanging image"]
    assert_clean({name: covered(f"1 g 0 0 999 999 re f {TABLE}", COVERS[name]) for name in shown})


def test_other_ways_of_hiding_are_found():
    assert_found(
        {
            "white outlines": (f"1 g {outlined()}", Hidden.DRAWING),
            "nearly white outlines": (f"0.96 g {outlined()}", Hidden.DRAWING),
            "outlines under translucent white": (f"{outlined()} /Veil gs 1 g {PLACE} f", Hidden.SEE_THROUGH),
            "outlines on black": (f"{BOX} {outlined()}", Hidden.DRAWING),
            "outlines in the box's own path": (f"{outlined()[:-1]} {PLACE} {PLACE} f", Hidden.DRAWING),
            "unpainted outlines": (f"{outlined()[:-1]} n", Hidden.DRAWING),
            "one outlined letter": (f"{outlined()} 69 694 15 22 re f", Hidden.DRAWING),
            "a part of a signature": (f"{HANDWRITING} 66 694 35 22 re f", Hidden.DRAWING),
            "stencil on black": (f"{BOX} {ON_SHEET} /Ink Do", Hidden.IMAGE),
            "hole in the image's mask": (f"{ON_SHEET} /Holed Do", Hidden.IMAGE),
            "colour key": (f"{ON_SHEET} /Keyed Do", Hidden.IMAGE),
            "original under the redacted scan": (f"{ON_SHEET} /Scan Do /Blacked Do", Hidden.IMAGE),
            "last line cropped off": (
                (SCAN, entries(CropBox=[40, 660, 260, 728], MediaBox=[40, 660, 260, 728])),
                Hidden.IMAGE,
            ),
            "a field's text under another field": (("", field(NAME), field(BOX)), Hidden.UNDER_ANNOTATION),
            "a box in a field's appearance": (("", field(f"{NAME} {BOX}")), Hidden.UNDER_ANNOTATION),
            "a close hatching": (
                f"{NAME} " + " ".join(f"66 {694 + 2.88 * y} 125 2.1 re f" for y in range(8)),
                Hidden.UNSEEN,
            ),
            "a signature of short lines": (
                " ".join(f"{x} {700 + x % 2 * 9} m {x + 5} {709 - x % 2 * 9} l S" for x in range(70, 150, 5))
                + f" {BOX}",
                Hidden.DRAWING,
            ),
            "tiny letters": (NAME.replace("14", "0.5"), Hidden.UNSEEN),
            "text as a comment": (f"% {NAME}\n{BOX}", Hidden.UNSHOWN),
        }
    )


@pytest.mark.parametrize("sign", "■█")
def test_a_name_under_solid_letters_is_found(sign):
    assert kinds(written(more=f'<p style="{WORDS}">{sign * 9}</p>')) == [Hidden.UNSEEN]


def test_what_cannot_be_judged_is_said():
    spare = lambda pdf, page: setattr(page.Annots[0].AP, "D", page.Resources.XObject.Name)  # noqa: E731
    cases = {
        "text in a pattern": f"/Pattern cs /Name scn {PLACE} f {BOX}",
        "text in a soft mask": f"q /Name gs {BOX} Q",
        "a shading that can be a picture": f"q {ON_PLACE} /Mesh sh Q {BOX}",
        "overtyped": f"{NAME} BT /F 14 Tf 70 700 Td (XXXXXXXX) Tj ET",
        "an appearance that is not shown": ("", field(BOX), spare),
        "a shrunken scan": "4 0 0 2 70 700 cm /Scan Do",
        "a marker pen on the paper": f"{ON_SHEET} /Marked Do",
        "text without a font": "BT 70 700 Td (Mihon) Tj ET",
    }
    assert_found({name: (case, Hidden.UNJUDGED) for name, case in cases.items()})


def test_ordinary_pages_pass():
    dot = "q 1 0 0 1 {} {} cm 3 0 m 3 4 -3 4 -3 0 c -3 -4 3 -4 3 0 c B Q "
    chart = (
        f"{TABLE} 0.3 0.5 0.8 rg 80 675 20 50 re 120 675 20 35 re f 60 680 m 90 720 l 130 690 l 170 730 l S "
        "0.8 0.3 0.2 RG 60 700 m 90 680 l 130 725 l 170 700 l S "
        + "".join(dot.format(_dice.uniform(180, 200), _dice.uniform(690, 710)) for _ in range(25))
    )
    arrow = "70 700 m 90 700 l 90 695 l 100 705 l 90 715 l 90 710 l 70 710 l h"
    assert_clean(
        {
            "chart": chart,
            "white arrow with a contour": f"1 g {arrow} f {arrow} S",
            "crossing rules under translucent white": f"50 705 m 250 705 l 99 670 m 99 740 l S /Veil gs 1 g {PLACE} f",
            "text on a table": f"{TABLE} {NAME}",
            "text on a hatching": f"q /Pattern cs /Hatching scn {PLACE} f Q {NAME}",
            "bold by printing twice": f"{NAME} 1 0 0 1 0.3 0 cm {NAME}",
            "a shadow without paint": f"q 1 0 0 1 1 -1 cm {RECOGNISED} Q {NAME}",
            "areas of a chart": "0.5 g 50 670 m 50 700 l 120 735 l 150 690 l 250 700 l 250 670 l f "
            "0.7 g 50 670 m 50 720 l 120 725 l 150 710 l 250 740 l 250 670 l f",
            "hollow letters": f"1 Tr 0.3 w {NAME}",
            "white outlines on black": f"{BOX} 1 g {outlined()}",
            "a field with text": ("", field(f"0.9 g {PLACE} f 0 g {NAME}")),
            "an empty field on text": (NAME, field()),
            "a headline on a scan": f"{SCAN} BT /F 70 Tf 50 680 Td (COPY) Tj ET",
            "outlines on a scan": f"{SCAN} {outlined()}",
            "a box over a blanked scan": f"q {ON_SHEET} /Blanked Do Q {BOX}",
            "a box over a blacked scan": f"q {ON_SHEET} /Blacked Do Q {BOX}",
            "a grainy box in a scan": f"{ON_SHEET} /Grainy Do",
            "a straightened scan": "220 4 -2 90 41 658 cm /Scan Do",
            "mixed raster with a stencil": f"{ON_SHEET} /Background Do /Ink Do",
            "mixed raster with a mask": f"{ON_SHEET} /Background Do /Foreground Do",
            "redacted mixed raster": f"{ON_SHEET} /Paper Do /BlackedInk Do",
        }
    )


def test_a_searchable_scan_passes_where_it_shows_each_word():
    assert_clean(
        {
            "unpainted words": f"{SCAN} {RECOGNISED}",
            "transparent words": f"{SCAN} /Clear gs {NAME}",
            "words under the scan": f"{NAME} {SCAN}",
            "mixed raster": f"{RECOGNISED} {ON_SHEET} /Background Do /Ink Do",
            "rotated": (f"{SCAN} {RECOGNISED}", entries(Rotate=90)),
        }
    )


def test_a_recognised_word_that_the_scan_does_not_show_is_found():
    names = ("Blacked", "Blanked", "Greyed", "Grainy", "Blurred", "Mosaic", "HalfBlanked")
    cases = {name: (f"{RECOGNISED} {ON_SHEET} /{name} Do", Hidden.UNSEEN) for name in names}
    cases["under the scan"] = (f"{NAME} {ON_SHEET} /Blacked Do", Hidden.UNDER_IMAGE)
    cases["on a blanked table"] = (f"q {ON_SHEET} /Blanked Do Q 60 703 m 200 703 l S {RECOGNISED}", Hidden.UNSEEN)
    assert_found(cases)


SAMPLE_KINDS = {
    "leaks-black-form-field": {Hidden.UNDER_ANNOTATION},
    "leaks-black-picture-over-edge-of-scan": IMAGE,
    "leaks-deleted-page-still-linked": {Hidden.REMOVED_PAGE},
    "leaks-image-never-drawn": {Hidden.UNDRAWN},
    "leaks-outlined-text-under-box": DRAWING,
}


@pytest.mark.parametrize("path", sorted(SAMPLES.glob("*.pdf")), ids=lambda path: path.stem)
def test_the_samples_are_judged_as_their_names_say(path):
    assert set(kinds(path.read_bytes())) == (set() if path.stem.startswith("clean") else SAMPLE_KINDS[path.stem])


def test_a_change_after_words_empty_section_is_still_an_earlier_revision():
    content = (SAMPLES / "clean-word-hybrid-tail.pdf").read_bytes() + b"\n"
    before, added = int(content.split()[-2]), b"10 0 obj\n<<>>\nendobj\n"
    table = f"xref\n10 1\n{len(content):010} 00000 n \ntrailer\n<</Size 11/Root 1 0 R/Prev {before}>>\n"
    assert kinds(content + added + f"{table}startxref\n{len(content + added)}\n%%EOF".encode()) == [Hidden.REVISION]


def test_an_object_that_was_only_struck_from_the_table_is_found():
    body, table, rest = changed(
        pdf(""), lambda opened: None, object_stream_mode=pikepdf.ObjectStreamMode.disable
    ).partition(b"xref\n0 ")
    left = b"99 0 obj\n<</Name (Mihon)>>\nendobj\n"
    content = body + left + table + rest.replace(b"startxref\n%d" % len(body), b"startxref\n%d" % len(body + left))
    assert kinds(content) == [Hidden.UNDRAWN]


def unjudged():
    """A file with nothing else to find."""
    with pikepdf.open(BytesIO(document([f"{ON_SHEET} /Marked Do"]))) as opened:
        opened.pages[0].Resources = Dictionary(XObject=Dictionary(Marked=opened.pages[0].Resources.XObject.Marked))
        opened.save(out := BytesIO())
    return out.getvalue()


def test_the_command_offers_the_copy_where_it_cannot_judge_and_writes_nothing_else(tmp_path, monkeypatch):
    source, copy = tmp_path / "写し.pdf", tmp_path / "交付用.pdf"
    source.write_bytes(unjudged())
    words, code = run(source)
    assert (code, "判定できません" in words, "--flatten" in words) == (1, True, True)
    answer = json.loads(run(source, "--format", "json")[0])
    assert ([one["kind"] for one in answer["findings"]], "--flatten" in answer["advice"]) == (["cannot_judge"], True)
    made, mkdtemp = [], tempfile.mkdtemp
    monkeypatch.setattr(tempfile, "mkdtemp", lambda *args, **more: made.append(mkdtemp(*args, **more)) or made[-1])
    copy.write_bytes(b"an older copy")
    assert run(source, "--flatten", copy)[1] == 0
    assert kinds(written()) == []
    assert made
    assert [folder for folder in made if temp_files.PREFIX not in folder or os.path.exists(folder)] == []
    assert (set(tmp_path.iterdir()), copy.read_bytes()[:5]) == ({source, copy}, b"%PDF-")
