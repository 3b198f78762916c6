"""A sheet as a Word file: page, fonts, headings, tables and properties are such that nobody has to reformat it."""

import zipfile
from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from django.template.loader import render_to_string
from docx import Document
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.shared import RGBColor

from nerima_core.printing.word.files import as_docx
from tests.printing.forms import PAPERS, fragment

DAY = date(2026, 12, 1)
TITLE = '<h1 class="sheet-title">通知書</h1>'


def content(html, classes="", **given):
    return as_docx(f'<article class="sheet {classes}">{html}</article>', **{"author": "見本市", "day": DAY} | given)


def opened(html, classes="", **given):
    return Document(BytesIO(content(html, classes, **given)))


def record(**values):
    code, usual = PAPERS["linkage-nursery"]
    return Document(BytesIO(as_docx(fragment(code, usual | values), author="", day=DAY)))


def millimetres(lengths):
    return [round(length.mm) for length in lengths]


def test_it_is_a4_in_japanese_with_its_own_properties_and_nothing_of_the_librarys_template():
    made = content(TITLE)
    document = Document(BytesIO(made))
    page, properties = document.sections[0], document.core_properties
    assert millimetres([page.page_width, page.page_height]) == [210, 297]
    assert (properties.title, properties.author, properties.language) == ("通知書", "見本市", "ja-JP")
    assert properties.created == properties.modified == datetime(2026, 12, 1, tzinfo=UTC)
    assert set(document.styles.element.xpath(".//w:rFonts/@w:eastAsia")) == {"ＭＳ 明朝"}
    assert document.styles.element.xpath("w:docDefaults//w:lang/@w:val") == ["ja-JP"]
    with zipfile.ZipFile(BytesIO(made)) as archive:
        assert [name for name in archive.namelist() if b"python-docx" in archive.read(name)] == []
        assert "docProps/thumbnail.jpeg" not in archive.namelist()


def test_headings_are_words_own_and_black_in_the_size_of_the_sheet():
    title, heading = opened(f"{TITLE}<h2>1 状況</h2>", "annual").paragraphs
    assert [one.style.name for one in (title, heading)] == ["Heading 1", "Heading 2"]
    assert [one.style.font.size.pt for one in (title, heading)] == [13, 10.5]
    assert {one.style.font.color.rgb for one in (title, heading)} == {RGBColor(0, 0, 0)}


def test_every_page_has_its_number_and_continuation_pages_that_of_the_document():
    page = opened(f'<p data-number="8見情第12号">8見情第12号</p>{TITLE}').sections[0]
    for footer in (page.footer, page.first_page_footer):
        assert footer.part.element.xpath(".//w:instrText/text()") == ["PAGE", "NUMPAGES"]
    assert page.different_first_page_header_footer
    assert page.header.paragraphs[0].text == "8見情第12号（つづき）"
    assert not opened(TITLE).sections[0].different_first_page_header_footer


def test_a_table_has_the_columns_of_the_sheet_and_repeats_its_header():
    head = "".join(f'<th class="c-{name}">見出し</th>' for name in ("number", "kind", "content", "cause"))
    rows = "".join(f"<tr><th>1</th><td></td><td>{text}</td><td></td></tr>" for text in ("短い", "長い" * 2000))
    (table,) = opened(f'<table class="form yearly-table"><thead><tr>{head}</tr></thead>{rows}</table>').tables
    assert millimetres(column.width for column in table.columns) == [10, 20, 103, 37]
    assert millimetres(cell.width for cell in table.rows[1].cells) == [10, 20, 103, 37]
    assert not table.autofit
    switches = [[one.tag.split("}")[1] for one in row._tr.trPr] for row in table.rows]
    assert switches == [["cantSplit", "tblHeader"], ["cantSplit"], []]  # Word would cut the long row off


def test_cells_that_span_rows_and_columns_are_merged():
    html = '<tr><th rowspan="2">甲</th><td colspan="2">乙</td></tr><tr><td>丙</td><td>丁</td></tr>'
    (table,) = opened(f'<table class="form">{html}</table>').tables
    assert [[cell.text for cell in row.cells] for row in table.rows] == [["甲", "乙", "乙"], ["甲", "丙", "丁"]]


def test_a_row_longer_than_a_page_is_a_plain_row_beside_its_label():
    lines = [f"項目{number}" for number in range(60)]
    (table,) = record(activity_name="\n".join(lines)).tables
    label, text = next((row.cells[0], row.cells[-1]) for row in table.rows if "項目59" in row.cells[-1].text)
    assert (label.text, text.text.split("\n"), text.tables) == ("業務の名称", lines, [])
    assert label.paragraphs[0].alignment == WD_ALIGN_PARAGRAPH.DISTRIBUTE


def test_a_label_and_its_text_are_one_hanging_paragraph():
    html = '<div class="said"><p>（会長）</p><div><p>開会します。</p><p>諮問です。</p></div></div>'
    first, second = opened(html, "minutes").paragraphs
    assert (first.text, second.text) == ("（会長）\t開会します。", "諮問です。")
    assert -first.paragraph_format.first_line_indent == first.paragraph_format.left_indent > 0
    assert second.paragraph_format.left_indent == first.paragraph_format.left_indent


@pytest.mark.parametrize(("seal", "words"), [("公印", "見本市長　公印"), ("公印省略", "（公印省略）")])
def test_a_letterhead_has_its_issuer_and_seal_at_the_right(seal, words):
    head = {"number": "8見情第12号", "day": "令和8年12月1日", "to_name": "見本　様", "issuer": "見本市長", "seal": seal}
    paragraphs = opened(render_to_string("printing/_letterhead.html", {"head": head})).paragraphs
    assert paragraphs[-1].text == words
    assert [one.text for one in paragraphs if one.alignment != WD_ALIGN_PARAGRAPH.RIGHT] == ["見本　様"]


def test_each_further_sheet_begins_a_page():
    document = opened(f'{TITLE}</article><article class="sheet">{TITLE}')
    assert [bool(one.paragraph_format.page_break_before) for one in document.paragraphs] == [False, True]


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<p>\n  甲\n  <b>乙</b> <!-- 注 --> 丙<br>\n 丁\n</p>", "甲 乙 丙\n丁"),
        ('<div class="text">　甲  乙\n丙</div>', "　甲  乙\n丙"),
        ("<p>&lt;b&gt;𠮷\x01&#2;\u2060葛\U000e0101</p>", "<b>𠮷葛\U000e0101"),
    ],
)
def test_text_stays_text_without_the_blanks_of_the_markup(html, text):
    assert [paragraph.text for paragraph in opened(html).paragraphs] == [text]


def test_a_title_too_long_for_the_properties_is_cut_there_alone():
    document = opened(f"<h1>{'題' * 300}</h1>", author="見本\x00市")
    assert (len(document.core_properties.title), len(document.paragraphs[0].text)) == (255, 300)
    assert document.core_properties.author == "見本市"
