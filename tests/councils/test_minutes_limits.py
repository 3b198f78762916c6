"""Minutes are bounded by what they hold, and photographs do not count."""

import pytest

from councils.minutes.importing.datatypes import UnreadableFileError
from councils.minutes.importing.source import read_source
from tests.common.tables.books import docx

LINE = "<w:p><w:r><w:t>開会</w:t></w:r></w:p>"
NUMBERED = '<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:p>'
LONG_NUMBER = (
    f'<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:lvlText w:val="{"あ" * 9_000}"/></w:lvl></w:abstractNum>'
    '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
)


def test_large_pictures_are_no_reason_to_refuse():
    assert read_source(docx(LINE, {"word/media/a.bmp": bytes(31 * 1024 * 1024)})).lines == [(1, "開会")]


@pytest.mark.parametrize(
    "content",
    [
        lambda: docx('<w:p><w:pPr><w:pStyle w:val="a"/></w:pPr></w:p>', styles="<a/>" * 1_000_000),
        lambda: docx(LINE, header1="<a/>" * 1_000_000),
        lambda: docx(f"<w:p><w:r>{'<w:br/>' * 60_000}</w:r></w:p>"),
        lambda: docx(NUMBERED * 250, numbering=LONG_NUMBER),
    ],
    ids=["styles", "header", "line breaks", "numbering"],
)
def test_a_small_document_that_stands_for_too_much_is_refused(content):
    with pytest.raises(UnreadableFileError, match="中身が大きすぎます"):
        read_source(content())


def test_blank_lines_have_an_end_too():
    with pytest.raises(UnreadableFileError, match="行を超えています"):
        read_source(b"a" + b"\n" * 100_001)
