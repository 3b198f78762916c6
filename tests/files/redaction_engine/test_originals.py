"""The sizes and pictures of originals, and what is refused."""

import time
from io import BytesIO

import pikepdf
import pytest
from PIL import Image

from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction_engine import originals
from nerima_core.files.redaction_engine.geometry import TURNS, Box, Size, turned, unturned
from nerima_core.files.redaction_engine.page_reader import read_pages
from tests.files.redaction_engine.pages import changed, given, pdf, saved, with_entries


def marked(size=(400, 200), mode="L"):
    """Black in its top left corner."""
    picture = Image.new("L", size, 255)
    picture.paste(0, (0, 0, size[0] // 4, size[1] // 4))
    return picture.convert(mode)


def png_of(content, number):
    (png,) = originals.pictures(content, [number])
    return png


def dark_corners(png):
    picture = Image.open(BytesIO(png)).convert("L")
    x, y = picture.width - 3, picture.height - 3
    corners = {"top left": (2, 2), "top right": (x, 2), "bottom right": (x, y), "bottom left": (2, y)}
    return [name for name, place in corners.items() if picture.getpixel(place) < 128]


def test_a_box_turns_with_its_page_and_back():
    box, size = Box(10, 20, 30, 60), Size(100, 200)
    assert turned(box, size, 90) == Box(140, 10, 180, 30)
    assert {unturned(turned(box, size, turn), size, turn) for turn in TURNS} == {box}


@pytest.mark.parametrize("kind", ["JPEG", "TIFF"])
def test_a_picture_is_shown_as_its_orientation_says(kind):
    exif = Image.Exif()
    exif[274] = 6
    content = saved(
        marked(), kind, exif=exif, dpi=(200, 100), **({"compression": "tiff_lzw"} if kind == "TIFF" else {})
    )
    assert originals.page_sizes(content) == [Size(144, 144)]
    assert dark_corners(png_of(content, 1)) == ["top right"]


def test_a_fax_has_its_pages_with_square_dots_and_a_photograph_the_length_of_a4():
    pages = [marked((408, 196), "1"), marked((204, 196), "1")]
    fax = saved(pages[0], "TIFF", save_all=True, append_images=pages[1:], compression="group4", dpi=(204, 98))
    assert originals.page_sizes(fax) == [Size(144, 144), Size(72, 144)]
    assert [Image.open(BytesIO(png)).size for png in originals.pictures(fax, [2, 1], dpi=72)] == [(72, 144), (144, 144)]
    assert originals.page_sizes(saved(marked((2000, 1000)), "JPEG", dpi=(72, 72))) == [Size(841.89, 420.94)]


@pytest.mark.parametrize("mode", ["CMYK", "P", "RGBA", "I;16"])
def test_every_kind_of_colour_is_drawn(mode):
    picture = (
        marked(mode="I").point(lambda value: value * 200 + 5000).convert(mode) if mode == "I;16" else marked(mode=mode)
    )
    assert dark_corners(png_of(saved(picture, "TIFF", dpi=(200, 200)), 1)) == ["top left"]


def encrypted(**passwords):
    out = BytesIO()
    pikepdf.open(BytesIO(pdf())).save(out, encryption=pikepdf.Encryption(**passwords))
    return out.getvalue()


def with_broken_stream():
    return changed(pdf(), lambda one: one.pages[0].Contents.write(b"no deflate", filter=pikepdf.Name.FlateDecode))


def two_pages():
    return saved(marked(), "TIFF", save_all=True, append_images=[marked()], compression="tiff_lzw")


REFUSED = {
    "empty": (lambda: b"", "空のファイル"),
    "another kind": (lambda: saved(marked(), "PNG"), "PDF、JPEGまたはTIFF"),
    "half a PDF": (lambda: pdf()[:2000], "壊れて"),
    "a broken page": (with_broken_stream, "壊れて"),
    "half a JPEG": (lambda: saved(marked(), "JPEG")[:-300], "壊れて"),
    "a TIFF without its end": (lambda: two_pages()[:-60], "壊れて"),
    "a password": (lambda: encrypted(user="a", owner="b"), "開くためのパスワード"),
    "a huge sheet": (lambda: with_entries(pdf(), UserUnit=100), "用紙の大きさ"),
    "nothing shown": (lambda: with_entries(pdf(), CropBox=[900, 900, 950, 950]), "壊れて"),
    "too many dots": (
        lambda: saved(marked(), "JPEG").replace(b"\x08\x00\xc8\x01\x90", b"\x08\xf0\x00\xf0\x00"),
        "画素数",
    ),
    "too many bytes": (lambda: b"%PDF-".ljust(originals.MAX_BYTES + 1), "60MBまで"),
}


@pytest.mark.parametrize(("make", "words"), REFUSED.values(), ids=REFUSED)
def test_a_refusal_names_the_file_and_the_cause(make, words):
    with pytest.raises(FileRefused, match=f"^「記録」[^「]*{words}"):
        originals.page_sizes(make(), name="記録")


def with_every_restriction(revision):
    nothing = pikepdf.Permissions(*[False] * len(pikepdf.Permissions._fields))
    lock = pikepdf.Encryption(owner="b", R=revision, allow=nothing, aes=revision > 3, metadata=revision > 3)
    out, wide = BytesIO(), with_entries(pdf(), CropBox=[0, 0, 900, 900])  # which is rewritten before it is drawn
    pikepdf.open(BytesIO(wide)).save(out, encryption=lock)
    return out.getvalue()


@pytest.mark.parametrize("revision", [None, 3, 6])
def test_a_pdf_that_opens_without_a_password_is_taken_whatever_it_restricts(revision):
    content = with_every_restriction(revision) if revision else given("11-edit-restricted")
    assert len(originals.page_sizes(content)) == 1
    (page,) = read_pages(content, [1], ocr=False)
    assert (page.how, "見本" in "".join(one.text for one in page.characters)) == ("text", True)
    assert Image.open(BytesIO(png_of(content, 1))).convert("L").getextrema()[0] < 100


def test_a_page_that_is_not_there_is_refused():
    with pytest.raises(FileRefused, match="2ページはありません"):
        png_of(pdf(), 2)


def test_work_beyond_the_limits_of_time_and_memory_is_refused():
    with pytest.raises(originals.TooSlow):
        list(originals.run_on_original(pdf(), lambda source: iter([time.sleep(30)]), count=1, seconds=1))
    with pytest.raises(FileRefused, match="多すぎる"):
        list(originals.run_on_original(pdf(), lambda source: iter([bytes(4 * 1024**3)]), count=1))
