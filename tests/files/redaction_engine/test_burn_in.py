"""Burning in: the boxes are black wherever the page is turned or cropped, and the copy holds nothing else."""

from io import BytesIO

import pikepdf
import pytest

from nerima_core.common import progress
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction import examine
from nerima_core.files.redaction_engine import originals, page_reader
from nerima_core.files.redaction_engine.burn_in import Sheet, burn
from nerima_core.files.redaction_engine.geometry import Box, turned
from tests.files.redaction_engine.pages import drawn, occurrences, pdf, saved, with_entries
from tests.printing.papers import text_of

NAME = '<p style="font-family: Noto Serif CJK JP">見本　花子 gjy</p>'


def pictures(copy):
    with pikepdf.open(BytesIO(copy)) as opened:
        return [pikepdf.PdfImage(page.Resources.XObject.Page).as_pil_image().convert("L") for page in opened.pages]


@pytest.mark.parametrize(
    ("entries", "turn"),
    [
        ({}, 0),
        ({"Rotate": 90, "CropBox": [20, 40, 280, 190]}, 90),
        ({"Rotate": -90, "MediaBox": [-30, -10, 300, 200], "CropBox": [400, 400, 10, 10]}, 180),
        ({"Rotate": 180, "UserUnit": 1.5}, 270),
    ],
)
def test_the_boxes_of_found_words_cover_all_their_ink(entries, turn):
    content = with_entries(pdf(NAME), **entries)
    (page,), (size,) = page_reader.read_pages(content, [1]), originals.page_sizes(content)
    (hit,) = occurrences(page, "見本花子gjy")
    plain, burnt = pictures(burn([Sheet(lambda: content, 1, turn, boxes) for boxes in ([], hit.boxes)]))
    place = [round(side * 300 / 72) for side in turned(hit.boxes[0], size, turn)]
    assert plain.crop(place).getextrema() == (0, 255)
    assert burnt.crop(place).getextrema() == (0, 0)
    plain.paste(255, place)
    assert plain.getextrema() == (255, 255)


def test_each_tone_is_black_passes_the_check_and_is_the_same_every_time():
    scan = saved(drawn(pdf()).point(lambda value: 40 + value * 0.7), "JPEG", dpi=(200, 200), comment="見本")
    sheets = [Sheet(lambda: scan, 1, 0, [Box(60, 39, 130, 55)], tone) for tone in ("mono", "grey", "colour")]
    heard = []
    with progress.listening(lambda *at: heard.append(at)):
        copy = burn(sheets)
    assert heard == [(1, 3), (2, 3), (3, 3)]
    assert (examine("写し", copy), text_of(copy).strip(), copy) == ([], "", burn(sheets))
    assert "見本".encode() not in copy
    for page in pictures(copy):
        assert page.crop((250, 163, 541, 229)).getextrema() == (0, 0)
        assert page.getpixel((5, 5)) > 200


def test_a_box_off_its_page_and_a_copy_without_pages_are_refused():
    with pytest.raises(FileRefused, match="1ページに、黒く塗れなかった"):
        burn([Sheet(pdf, 1, 0, [Box(400, 10, 450, 20)])])
    with pytest.raises(FileRefused, match="ページがありません"):
        burn([])
