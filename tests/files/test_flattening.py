"""交付用の写し: pictures of the pages and nothing else; refused where the picture would show what is hidden."""

from io import BytesIO, StringIO

import pikepdf
import pytest
from django.core.management import CommandError, call_command

from nerima_core.files.errors import TooIntricate
from nerima_core.files.redaction import examine
from nerima_core.files.redaction.translucency import see_through_pages
from tests.files.test_redaction import BLACK, NAME, WORDS, annotated, changed, kinds, pdf, written
from tests.printing.papers import text_of

BOX = f'<div style="{BLACK}"></div>'


@pytest.fixture
def flatten(tmp_path):
    def run(content, *options):
        (tmp_path / "in.pdf").write_bytes(content)
        call_command(
            "redaction_check", tmp_path / "in.pdf", "--flatten", tmp_path / "out.pdf", *options, stdout=StringIO()
        )
        return (tmp_path / "out.pdf").read_bytes()

    return run


def pictures(content):
    with pikepdf.open(BytesIO(content)) as opened:
        return [pikepdf.PdfImage(page.Resources.XObject.Page).as_pil_image().convert("RGB") for page in opened.pages]


def test_the_copy_passes_the_check_holds_no_text_and_looks_like_the_pages(flatten):
    second = '<p style="break-before: page; color: red; font-size: 99pt; margin: 0">■</p>'
    source = changed(written(more=f"{BOX}<p>1</p>{second}"), lambda opened: opened.pages[1].rotate(90, relative=True))
    copy = flatten(source)
    assert (kinds(copy), text_of(copy).strip()) == ([], "")
    first, turned = pictures(copy)
    assert (first.size, turned.size) == ((2481, 3508), (3508, 2481))
    assert first.crop((270, 470, 900, 570)).convert("L").getextrema() == (0, 0)
    assert turned.getchannel("R") == turned.getchannel("G")
    coloured = pictures(flatten(source, "--colour"))[1]
    assert coloured.getchannel("R") != coloured.getchannel("G")
    mono = flatten(source, "--mono")
    assert b"/CCITTFaxDecode" in mono
    assert len(mono) < len(copy) / 10
    assert [page.size for page in pictures(mono)] == [first.size, turned.size]
    assert (pictures(mono)[0].getpixel((500, 500)), pictures(mono)[0].getpixel((5, 5))) == ((0, 0, 0), (255, 255, 255))


@pytest.mark.parametrize(
    ("make", "pages"),
    [
        (lambda: written(more=BOX), []),
        (lambda: written(more=f'<div style="{BLACK}; background: rgba(0, 0, 0, .97)"></div>'), [1]),
        (lambda: changed(written(), annotated("/Square", [56, 690, 300, 740], IC=[0, 0, 0], CA=0.8)), [1]),
        (lambda: pdf(f'<div style="{BLACK}; background: #111"></div><p style="{WORDS}">{NAME}</p>'), [1]),
    ],
    ids=["opaque", "nearly opaque", "annotation", "black on nearly black"],
)
def test_a_box_that_lets_words_through_is_found(tmp_path, make, pages):
    (tmp_path / "in.pdf").write_bytes(make())
    assert list(see_through_pages(tmp_path / "in.pdf", tmp_path)) == pages


@pytest.mark.parametrize(
    ("make", "words"),
    [
        (lambda: changed(written(), annotated("/Redact", [56, 690, 300, 740])), "確定していません（1ページ）"),
        (lambda: written(more=f'<div style="{BLACK}; opacity: .5"></div>'), "透けています（1ページ）"),
    ],
    ids=["marked", "see-through"],
)
def test_a_redaction_that_the_picture_would_not_hide_is_refused(flatten, tmp_path, make, words):
    with pytest.raises(CommandError, match=words) as refusal:
        flatten(make())
    assert refusal.value.returncode == 1
    assert [path.name for path in tmp_path.iterdir()] == ["in.pdf"]


def test_white_headings_shaded_rows_and_markers_are_no_redactions(flatten):
    styles = ["background: #222; color: #fff", "background: rgba(0, 0, 0, .08)", "background: rgba(255, 255, 0, .5)"]
    assert len(pictures(flatten(pdf("".join(f'<p style="{style}; padding: 4mm">{NAME}</p>' for style in styles))))) == 1


@pytest.mark.parametrize("style", [f"{BLACK}; opacity: .8", f"{BLACK}; background: #fff; opacity: .8"])
def test_the_check_finds_a_see_through_box_too(style):
    assert "see_through_box" in kinds(written(more=f'<div style="{style}"></div>'))


@pytest.mark.parametrize("title", [NAME, "about:blank", "'Untitled'"])
def test_a_title_that_hides_nothing_passes(title):
    assert kinds(changed(written(), lambda opened: opened.docinfo.__setitem__("/Title", title))) == []


def test_a_long_file_is_not_tried_within_a_short_time_limit():
    def lengthen(opened):
        for _ in range(20):
            opened.add_blank_page()

    with pytest.raises(TooIntricate):
        examine("a.pdf", changed(written(), lengthen), seconds=2)
