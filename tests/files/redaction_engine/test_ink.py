"""Ink that nobody read: seals, signatures and missed lines are told from rules and shading. All people are made up."""

import json
import math
from dataclasses import replace

import pytest
from PIL import Image, ImageChops, ImageDraw

from disclosures.redaction.comparison import left_legible
from nerima_core.files.redaction.apart import apart
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.files.redaction_engine.geometry import Box, bounding_box
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.suggestions import KnownParties, SuggestionKind, suggest
from tests.files.redaction_engine.pages import drawn, needs_ocr, occurrences, pdf, read, saved

SEAL = (
    '<div style="position: absolute; top: 40pt; left: 100pt; width: 26pt; height: 26pt; font-size: 10pt; '
    'line-height: 13pt; text-align: center; color: {0}; border: 1pt solid {0}; border-radius: {1}">見<br>本</div>'
)
SEAL_BOX = Box(130, 70, 158, 98)  # points


def in_dots(box):
    return box.scaled(200 / 72, 200 / 72)


def unread(picture, characters=()):
    """In a process of its own: once OpenCV has started its threads, a forked reader would hang."""

    def work(_):
        import numpy as np

        from nerima_core.files.redaction_engine.ink import Ink

        return Ink(np.asarray(picture)).unread(characters, characters)

    return apart(work, 60)


def holds(box, other):
    return bounding_box([box, other]) == box


@pytest.mark.parametrize("corner", ["0", "50%"], ids=["square", "round"])
@pytest.mark.parametrize("colour", ["#d33", "#f99", "#777", "black"])
def test_a_seal_is_unread_on_a_rule_and_even_where_the_ocr_took_it_for_a_letter(colour, corner):
    seal = SEAL.format(colour, corner)
    rule = '<div style="position: absolute; top: 60pt; width: 240pt; border-top: 1pt solid"></div>'
    for body in (seal, seal + rule):
        for characters in ([], [in_dots(SEAL_BOX).grown(3)]):
            (place,) = unread(drawn(pdf(body)), characters)
            assert holds(place, in_dots(SEAL_BOX.grown(-1)))


def test_a_signature_on_a_line_is_unread():
    page = drawn(pdf('<div style="margin-top: 50pt; border-top: 1pt solid"></div>'))
    loops = [(200 + at / 2 + 16 * math.sin(at / 9), 205 + 30 * math.sin(at / 7)) for at in range(400)]
    ImageDraw.Draw(page).line(loops, 70, 3)
    (place,) = unread(page)
    assert all(place.holds(*point) for point in loops)


@pytest.mark.parametrize("skew", [0, 2.5])
@pytest.mark.parametrize("is_dithered", [False, True], ids=["grey", "dithered"])
def test_rules_shading_frames_marks_and_holes_are_no_writing(skew, is_dithered):
    cells = '<td style="background: #ccc"></td><td>○</td><td>□</td><td style="background: #222"></td>'
    rows = f"<tr>{cells}</tr>" * 2
    tables = (
        f"<style>#t{at} td {{border: {rule}; height: 16pt}}</style>"
        f'<table id="t{at}" style="border-collapse: collapse; width: 100%; margin: 4pt 0">{rows}</table>'
        for at, rule in enumerate(("0.5pt solid", "1pt dashed"))
    )
    page = drawn(pdf(f'{"".join(tables)}<div style="height: 26pt; border: 2pt solid; border-radius: 8pt"></div>'), 300)
    ImageDraw.Draw(page).ellipse((20, 300, 90, 370), 0)
    page = page.rotate(skew, Image.Resampling.BICUBIC, fillcolor=255)
    page = page.convert("1").convert("L") if is_dithered else page
    assert unread(page.resize((page.width * 2 // 3, page.height * 2 // 3))) == []


def test_a_large_heading_that_was_read_is_no_seal():
    content = pdf('<div style="font-size: 24pt; font-weight: bold">国の回答　見本</div>')
    (page,) = read_pages(content, [1], ocr=False)
    assert unread(drawn(content), [in_dots(one.box) for one in page.characters]) == []


def test_unread_ink_is_stored_and_suggested_and_an_older_reading_has_none():
    page = replace(read("確認書", how="ocr"), unread=[SEAL_BOX])
    stored = json.loads(json.dumps(page.to_json()))
    assert [(one.kind, one.boxes) for one in suggest([PageText.from_json(stored)], KnownParties())] == [
        (SuggestionKind.INK, [SEAL_BOX])
    ]
    del stored["unread"]
    assert PageText.from_json(stored) == replace(page, unread=[])


@pytest.mark.parametrize(
    ("ink", "black", "words", "is_finding"),
    [
        (Box(62, 12, 88, 38), [Box(19, 19, 61, 31)], [], True),
        (Box(170, 12, 196, 38), [Box(19, 19, 61, 31)], [], True),  # at the end of the line
        (Box(30, 40, 56, 66), [Box(19, 19, 61, 31)], [], True),
        (Box(62, 12, 88, 38), [], ["見本花子"], True),
        (Box(62, 12, 88, 38), [Box(19, 19, 75, 38)], [], True),  # half covered
        (Box(62, 12, 88, 38), [Box(19, 10, 90, 40)], [], False),
        (Box(62, 12, 88, 38), [], [], False),
        (Box(62, 300, 88, 326), [Box(19, 19, 61, 31)], ["見本花子"], False),
    ],
)
def test_unread_ink_is_a_finding_beside_a_black_box_or_a_withheld_name(ink, black, words, is_finding):
    page = replace(read("見本花子", how="ocr"), unread=[ink])
    found = [content.boxes for kind, content in left_legible(Layout(page), black, words) if kind == "ink"]
    assert found == [[ink]] * is_finding


@pytest.mark.sweep
@pytest.mark.parametrize("is_found_again", [True, False])
@needs_ocr
def test_a_line_that_the_detector_misses_is_read_again_or_else_suggested_as_ink(is_found_again):
    content = pdf("<p>隣人の見本花子さん</p><p>電話は090-0123-4567です。</p>")

    def read_without_first_line(_):
        from nerima_core.files.redaction_engine import ocr

        def detect(page, scale, plain=ocr._detect):
            if scale == ocr._DETECTION:
                return sorted(plain(page, scale), key=lambda corners: corners[0][1])[1:]
            return plain(page, scale) if is_found_again else []

        ocr._detect = detect
        return next(read_pages(saved(drawn(content), "JPEG", dpi=(200, 200)), [1]))

    (typed,), page = read_pages(content, [1]), apart(read_without_first_line, 300)
    name = occurrences(typed, "見本花子")[0].boxes[0].grown(-1.5)
    there = [one.kind for one in suggest([page], KnownParties()) if holds(one.boxes[0], name)]
    assert there == [SuggestionKind.NAME if is_found_again else SuggestionKind.INK]


@pytest.mark.sweep
@needs_ocr
def test_a_seal_is_placed_rightly_on_a_page_that_lies_on_its_side():
    page = ImageChops.darker(drawn(pdf("<p>見本の確認書です。</p>")), drawn(pdf(SEAL.format("#d33", "50%"))))
    (text,) = read_pages(saved(page.rotate(90, expand=True), "JPEG", dpi=(200, 200)), [1], turns={1: 90})
    (place,) = text.unread
    assert holds(place, Box(71, 143, 97, 169))
