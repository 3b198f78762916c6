"""What a PDF claims and says of itself, its tags, page numbers and titles. veraPDF: docs/decisions/0036."""

from datetime import date
from io import BytesIO

import pikepdf
import pytest

from nerima_core.printing import document_info, pdf, pdf_cache, title_wrapping
from nerima_core.printing.packet_binding import Section, bind
from nerima_core.printing.pdf_concatenation import PdfPart
from tests.printing.papers import fold, pages_of, poppler

NEXT = '<p style="break-before: page">つづき</p>'


def sheet(body="", title="標題", attributes=""):
    return f'<article class="sheet"{attributes}><h1 class="sheet-title">{title}</h1>{body}</article>'


def claims_of(content):
    with pikepdf.open(BytesIO(content)) as read:
        said = read.open_metadata()
        return said.pdfa_status, said.get("{http://www.aiim.org/pdfua/ns/id/}part")


def elements(element):
    for kid in element.K:
        if isinstance(kid, pikepdf.Dictionary) and "/S" in kid:
            assert kid.P.objgen == element.objgen
            yield kid
            yield from elements(kid)


def tags_below(element):
    return [str(kid.S) for kid in element.K]


def marks_of(page):
    """The numbers of the marked contents that a page draws."""
    marked = (operands for operands, operator in pikepdf.parse_content_stream(page) if str(operator) == "BDC")
    return {int(operands[1].MCID) for operands in marked if "/MCID" in operands[1]}


def tagged_pages(read):
    """The indexes of the pages that have tags; all that such a page marks is in the tree, as its own."""
    tree = read.Root.StructTreeRoot
    numbers, reached = list(tree.ParentTree.Nums), {one.objgen for one in elements(tree)}
    owners = dict(zip(numbers[::2], numbers[1::2], strict=True))
    tagged = [(at, page) for at, page in enumerate(read.pages) if "/StructParents" in page]
    for _, page in tagged:
        for mark in marks_of(page):
            owner = owners[page.StructParents][mark]
            assert (owner.objgen in reached, owner.Pg.objgen) == (True, page.obj.objgen)
    return [at for at, _ in tagged]


def test_a_paper_claims_both_standards_and_names_title_author_and_day():
    with document_info.using(author="札幌市", day=date(2024, 6, 3)):
        content = pdf.render([sheet()], title="A&B <通知>\x0b")
    assert claims_of(content) == ("2A", "1")
    with pikepdf.open(BytesIO(content)) as read:
        said = read.open_metadata()
        assert (said["dc:title"], said["dc:creator"]) == ("A&B <通知> ", ["札幌市"])
        assert (said["xmp:CreateDate"], read.docinfo.Author) == ("2024-06-03T00:00:00+09:00", "札幌市")
        assert read.Root.OutputIntents[0].S == "/GTS_PDFA1"


def test_lists_tables_headings_and_margins_are_tagged_as_pdf_ua_asks():
    body = (
        '<h3>見出し</h3><ul class="inline"><li>一</li> <li>二</li> </ul>'
        "<table><thead><tr><th>日</th><th>内容</th><th>備考</th></tr></thead>"
        "<tbody><tr><th>1日</th><td>短い行</td></tr></tbody></table>"
    )
    content = pdf.render([sheet(body + NEXT)], title="見本")
    assert claims_of(content) == ("2A", "1")
    with pikepdf.open(BytesIO(content)) as read:
        found = list(elements(read.Root.StructTreeRoot))
        assert [str(one.S) for one in found if str(one.S).startswith("/H")] == ["/H1", "/H2"]
        assert [tags_below(one) for one in found if one.S == "/L"] == [["/LI", "/LI"]]
        assert [tags_below(one) for one in found if one.S == "/TR"] == [["/TH"] * 3, ["/TH", "/TD", "/TD"]]
        assert [one.A.Scope for one in found if one.S == "/TH"] == ["/Column"] * 3 + ["/Row"]
        assert tagged_pages(read) == [0, 1]


def test_a_paper_whose_tags_cannot_be_mended_does_not_claim_pdf_ua():
    assert claims_of(pdf.render([sheet("<div><dd>どの一覧にもない項目</dd></div>")], title="見本")) == ("2A", None)


def test_a_packet_keeps_the_tags_of_its_own_pages_and_claims_only_what_all_parts_meet():
    own = pdf_cache.render([sheet(NEXT)], title="資料")
    ours = bind([Section("資料１", [PdfPart("本文", own), PdfPart("記録票", own)])], title="資料一式")
    mixed = bind([Section("資料１", [PdfPart("別紙", own, is_foreign=True), PdfPart("本文", own)])], title="資料一式")
    assert (claims_of(ours), claims_of(mixed)) == (("2A", "1"), ("", None))
    for content, tagged in ((ours, [0, 1, 2, 3]), (mixed, [2, 3])):
        with pikepdf.open(BytesIO(content)) as read:
            assert tagged_pages(read) == tagged
            assert {"/Title", "/Author", "/CreationDate"} <= set(read.docinfo.keys())
    assert fold(pages_of(ours)[3]) == fold("つづき 資料１ 4／4 4／4")  # the stamp's numbers alone


@pytest.mark.parametrize("attributes", ["", ' data-anchor="錨"'])
def test_only_a_paper_of_several_pages_is_numbered(attributes):
    def numbers(body):
        pages = pages_of(pdf.render([sheet(body, attributes=attributes)], title="見本"))
        return [fold(page).replace("錨", "") for page in pages]

    assert numbers("") == ["標題"]
    assert numbers(NEXT * 2) == ["標題1/3", "つづき2/3", "つづき3/3"]


@pytest.mark.parametrize(
    "title",
    [
        "光が丘図書館における|利用者の|個人情報の|漏えいについて|（報告）",
        "「子育て|支援」に|関する|書類の|誤送付とその|お詫び",
        "感染症|予防接種証明書|交付|受付|窓口案内電話|相談等|運営|業務に|係る",
        "庁舎の|建て替えその他の|工事",
        "特別区民税・|都民税の|１２，３４５件の|取り扱いについて",
        "新型|コロナウイルスワクチン|接種予約管理|システムの|運用",
    ],
)
def test_a_title_is_parted_between_its_phrases(title):
    assert title_wrapping.phrases(title.replace("|", "")) == title.split("|")


def test_a_long_title_breaks_between_phrases_stays_text_and_keeps_its_bookmark():
    title = "区立保育園の入園申込みに関する書類の誤送付による&lt;b&gt;個人情報漏えい事故再発防止策について（報告）"
    content = pdf.render([sheet(title=title)], title="見本")
    lines = [fold(line) for line in poppler(content, "pdftotext", "-layout", "-", "-").strip().splitlines()]
    assert lines == [
        "区立保育園の入園申込みに関する書類の誤送付による",
        "<b>個人情報漏えい事故再発防止策について(報告)",
    ]
    with pikepdf.open(BytesIO(content)) as read, read.open_outline() as outline:
        assert [fold(item.title) for item in outline.root] == ["".join(lines)]
