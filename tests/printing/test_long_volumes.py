"""A volume that is bound from printed sheets in a file shows exactly those sheets."""

import re
import subprocess

import pikepdf
import pytest

from nerima_core.printing import batch, pdf, xmp_metadata
from nerima_core.printing.long_volumes import volume

TEXTS = [
    "あいう",
    "鬱蒼たる髙﨑 Åé①（1 0 R）",
    "<p style='break-after: page'>税</p><b>保険</b>",
    "かきく 한",
]
COUNT = 80
PAGES = 100


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    path = tmp_path_factory.mktemp("volume")
    for index, text in enumerate(TEXTS):
        fragment = f'<article class="sheet"><h1 class="sheet-title">票</h1>{text}</article>'
        (path / f"{index}.pdf").write_bytes(pdf.render([fragment], title="票"))
    sheets = [(batch.VolumeEntry("", f"業務{index}番", "課", ""), path / f"{index % 4}.pdf") for index in range(COUNT)]
    with pytest.MonkeyPatch.context() as patch, (path / "volume.pdf").open("wb") as file:
        patch.setattr(volume, "LINES_AT_ONCE", 55)
        volume.write(file, sheets, batch.Heading("登録簿", ("", "名称"), []))
    return path


@pytest.fixture
def bound(folder):
    with pikepdf.open(folder / "volume.pdf", attempt_recovery=False) as opened:
        yield opened


def poppler(*command):
    result = subprocess.run([str(word) for word in command], capture_output=True, check=True)
    assert result.stderr == b""
    return result.stdout


def upper_half(path, page):
    return poppler("pdftoppm", "-r", 72, "-gray", "-H", 400, "-f", page, "-l", page, path)


def test_each_sheet_looks_as_it_does_alone_with_one_program_for_each_font(folder, bound):
    assert bound.check_pdf_syntax() == []
    for place, (index, page) in enumerate([(0, 1), (1, 1), (2, 1), (2, 2), (3, 1)], len(bound.pages) - 4):
        assert upper_half(folder / "volume.pdf", place) == upper_half(folder / f"{index}.pdf", page)
    fonts = [font.DescendantFonts[0].FontDescriptor for page in bound.pages for _, font in page.Resources.Font.items()]
    programs = {font.FontFile2.objgen: str(font.FontName) for font in fonts if "/FontFile2" in font}
    assert len(programs) == len(set(programs.values())) > 0


def test_contents_bookmarks_and_page_numbers_run_on_across_the_parts(folder, bound):
    texts = poppler("pdftotext", "-layout", folder / "volume.pdf", "-").decode().split("\f")[:-1]
    contents = "".join(texts[:-PAGES])
    starts = [1 + index + (index + 1) // 4 for index in range(COUNT)]
    assert re.findall(r"業務(\d+)番\s+課\s+(\d+)", contents) == [(str(n), str(page)) for n, page in enumerate(starts)]
    assert re.findall(r"目次 - (\d)", contents) == ["1", "2", "3"]
    assert contents.count("登録簿") == 1
    assert [int(text.split()[-1]) for text in texts[-PAGES:]] == list(range(1, PAGES + 1))
    expected = {f"業務{index}番": bound.pages[2 + page].objgen for index, page in enumerate(starts)}
    assert {str(link.Contents): link.Dest[0].objgen for page in bound.pages[:3] for link in page.Annots} == expected
    with bound.open_outline() as outline:
        assert {item.title: item.destination[0].objgen for item in outline.root[1:]} == expected


def test_every_page_keeps_its_tags_under_the_one_document(bound):
    assert (
        xmp_metadata.of(bound.Root.Metadata.read_bytes())
        == xmp_metadata.Claims.ARCHIVAL | xmp_metadata.Claims.ACCESSIBLE
    )
    root = bound.Root.StructTreeRoot
    owners = pikepdf.NumberTree(root.ParentTree)
    for page in bound.pages:
        tag = next(owner for owner in owners[page.StructParents] if owner is not None)
        assert tag.Pg.objgen == page.objgen
        while "/P" in tag:
            assert tag.objgen in [child.objgen for child in tag.P.K if not isinstance(child, int)]
            tag = tag.P
        assert tag.objgen == root.objgen
