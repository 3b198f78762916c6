"""通知書等の様式: what a letter says is on its paper, whole; what no layout may leave out stands there."""

import json
import re
from datetime import date
from io import StringIO
from typing import NamedTuple

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils.html import strip_tags

from disclosures.cases.sheets.request_form import blank_form
from disclosures.kinds import kinds_on
from disclosures.letters.drafting import SHARED, code_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.values import MARK
from disclosures.models import Letter, LetterKind, OutcomeKind, Proves
from disclosures.requesters.services.people import Proof, person_of
from nerima_core.organization.models import Role
from nerima_core.printing import output, pdf, sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.web.sheets import sheet_html
from tests.disclosures.factories import PERSON, RECEIVED_ON, SUBJECT, proof_kind, requester_kind
from tests.disclosures.letters import album, asked, decided, drafted, edited, on_the_way, settled
from tests.disclosures.steps import ON, answered
from tests.incidents.pages import signed_in
from tests.printing.papers import fold, fonts_of, pages_of, poppler, text_of
from tests.wards import standing, standing_ward
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

TODAY = date(2024, 7, 1)


@pytest.fixture(scope="module", autouse=True)
def letters(django_db_setup, django_db_blocker):
    """A letter of every kind, in the demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker), standing(album, django_db_blocker) as found:
        yield found


def printed(letter, code="letter"):
    return output.print_rows(sheets.get(code), [letter], today=TODAY)


def shown(row, code="letter"):
    """The words of the sheet, for what does not depend on its pages."""
    sheets.get(code).complete([row], TODAY)
    return fold(strip_tags(sheet_html(code, row)))


class Paper(NamedTuple):
    letter: Letter
    pdf: bytes
    pages: list[str]  # folded

    @property
    def text(self):
        return "".join(self.pages)


@pytest.fixture(scope="module")
def papers(letters):
    """Each of them printed."""
    prints = [(letter, printed(letter)) for letter in letters]
    return [Paper(letter, pdf, [fold(page) for page in text_of(pdf).split("\f")[:-1]]) for letter, pdf in prints]


def texts_of(papers, code):
    return [paper.text for paper in papers if code_of(paper.letter) == code]


def is_appealable(letter):
    return letter.kind == LetterKind.DECISION and letter.outcome.kind != OutcomeKind.TRANSFERRED


def said(letter):
    """All that the words of a letter say, in the order of the paper."""
    words, number = decrypt_letter(letter), 0
    texts = [
        words["form_label"],
        "令和",
        words["to_name"],
        words["issuer"],
        words["seal"],
        *(one["text"] for one in words["sections"] if one["key"] == "copy"),
        words["title"],
        words["lead"],
    ]
    for section in filter(lambda one: one["text"] and one["key"] != "copy", words["sections"]):
        number += section["is_numbered"]
        heading = f"{number}{section['heading']}" if section["is_numbered"] else section["heading"]
        texts += [heading, *section["columns"], section["text"].replace("｜", "")]
    return [fold(text) for text in texts]


def test_every_letter_says_all_its_words_in_their_order(papers):
    for letter, _pdf, pages in papers:
        paper, at = "".join(pages).replace("下書き", ""), 0
        for text in said(letter):
            assert text in paper[at:], f"{code_of(letter)}: {text}"
            at = paper.index(text, at) + len(text)


def test_a_letter_fits_on_one_page_a_disclosure_on_two_with_the_way_to_complain_whole_on_one_of_them(papers):
    for letter, _pdf, pages in papers:
        is_disclosure = code_of(letter) in ("letter-decision-full", "letter-decision-partial")
        assert len(pages) <= 1 + is_disclosure, code_of(letter)
        if is_appealable(letter):
            whole = [page for page in pages if "この決定に不服があるとき" in page and "裁決の日の翌日から" in page]
            assert len(whole) == 1, code_of(letter)


def test_the_letters_have_the_forms_own_characters_alone(papers):
    fonts = {font.split("-")[0] for paper in papers[:2] for font in fonts_of(paper.pdf)}
    assert fonts <= {"BIZUDMincho", "BIZ"}


def test_every_decision_says_where_one_may_complain_and_until_when(papers):
    for letter, _pdf, pages in papers:
        if not is_appealable(letter):
            continue
        paper = "".join(pages)
        told = ["知った日の翌日から起算して3か月以内に、練馬区長に対して審査請求", "6か月以内に、練馬区を被告として"]
        assert [text for text in told if fold(text) not in paper] == [], code_of(letter)


def test_a_disclosure_names_the_last_day_to_apply_for_it_and_the_old_words_are_the_ordinances(papers):
    new, old = texts_of(papers, "letter-decision-full")
    assert fold("令和6年7月25日までに、求める開示の実施の方法を申し出てください") in new
    assert "申し出てください" not in old
    refused = texts_of(papers, "letter-decision-refused")
    assert ["非開示" in text for text in refused] == [False, True]


def test_a_partial_disclosure_says_for_each_document_what_is_withheld_on_which_ground_and_why(papers):
    paper, _old = texts_of(papers, "letter-decision-partial")
    assert fold("1 健康相談の記録（見本） 3枚 2 相談の受付票（見本） 4枚") in paper
    assert fold("2 相談員以外の者の氏名（見本2） 法第78条第1項第2号 開示請求者以外の個人に関する情報") in paper


def test_a_third_party_learns_nothing_of_who_asks(papers):
    (paper,) = (one.text for one in papers if one.letter.kind == LetterKind.THIRD_PARTY)
    assert fold("見本法人　みほん　様") in paper
    assert not [text for text in (*PERSON.values(), SUBJECT) if fold(text) in paper]


def test_no_last_line_of_the_application_or_of_the_contact_goes_to_the_next_page_alone(letters):
    objected = edited(drafted(settled(on_the_way(LetterKind.THIRD_PARTY_TOLD))))
    old = edited(letters[11], contact="練馬区　情報公開課\n見本町1-1\n電話　000-000-0000")
    for letter, heading in ((objected, "7開示の実施の申出"), (old, "問合せ")):
        assert heading in fold(pages_of(printed(letter))[-1])


def test_each_layout_is_drafted_from_with_every_place_filled(letters):
    """Each version of each layout: a place that no fact has would have stopped its letter."""
    used = {(code_of(letter), letter.case.received_on < date(2023, 4, 1)) for letter in letters}
    # The pattern of the office's own letters, and the layouts that had one wording under both regimes.
    unused = {
        ("letter-own", False),
        *((f"letter-{kind}", True) for kind in ("decision-dismissed", "extension", "mass")),
    }
    used |= {*unused, ("letter-correction", True)}
    for layout in SheetLayout.objects.filter(code__startswith="letter-").exclude(code=SHARED):
        is_old = layout.valid_to == date(2023, 4, 1)
        assert (layout.code, is_old) in used, layout
    for letter in letters:
        texts = json.dumps(decrypt_letter(letter), ensure_ascii=False).replace('{"', "").replace('"values": {}', "")
        assert ("{" in texts, MARK in texts) == (False, False), letter


def test_why_a_request_is_refused_is_offered_from_the_articles_about_its_kind():
    office = signed_in(Role.OFFICE)
    cases = [
        (
            "disclosure",
            {f"法第78条第1項第{number}号" for number in (1, 2, 3, 6, 7)}
            | {f"法第78条第1項第{n}号{sub}" for n, subs in ((3, "イロ"), (7, "イロハニホヘト")) for sub in subs}
            | {"法第2条第1項、第76条第1項"},
        ),
        ("correction", {"法第92条", "法第90条第1項", "法第90条第1項ただし書", "法第90条第3項"}),
        (
            "suspension",
            {
                "法第100条",
                "法第100条ただし書",
                "法第90条第1項",
                "法第98条第1項ただし書",
                "法第98条第3項",
                "法第125条第3項",
                "番号法第31条第1項",
            },
        ),
    ]
    for kind, articles in cases:
        with rolled_back(kind):
            case = asked(kind)
            url = reverse("decide_request", args=[case.pk])
            offered = [
                (key, words.split("：")[0])
                for key, words in office.get(url).context["form"].fields["phrase"].choices
                if key
            ]
            assert {article for _key, article in offered} == articles
            answered(case.referrals.get())
            declined = "refused" if kind == "disclosure" else "declined"
            typed = {
                "kind": declined,
                "phrase": offered[0][0],
                "reason": "自由に書く理由",
                "decided_on": ON.isoformat(),
            }
            assert office.post(url, typed).status_code == 303
            assert fold(f"（{offered[0][1]}）自由に書く理由") in shown(drafted(case))


def test_a_long_table_goes_on_over_the_page_under_its_headings():
    outcome = decided(titles=[f"見本の記録その{number}" for number in range(1, 31)], held=40)
    pages = [fold(page) for page in pages_of(printed(drafted(outcome.case)))]
    assert len(pages) == 6
    assert all("文書開示しない部分根拠条文理由" in page for page in pages[1:4])
    assert sum(page.count("相談員以外の者の氏名") for page in pages) == 40


def test_a_bar_or_a_line_end_in_a_title_tears_no_table():
    paper = shown(drafted(decided(OutcomeKind.FULL, titles=["甲｜乙\n丙"]).case))
    assert fold("1 甲／乙 丙 3枚") in paper


def test_the_address_stands_in_the_window_of_an_envelope(letters):
    boxes = poppler(printed(letters[0], "address-page"), "pdftotext", "-bbox", "-", "-").splitlines()
    words = [line for line in boxes if "<word" in line and "この線で" not in line]
    millimetres = [[float(part.split('"')[1]) * 25.4 / 72 for part in line.split()[1:5]] for line in words]
    # 45 by 90 mm; a folded A4 slides by 21 mm down and 25 mm aside in an envelope of 120 by 235 mm.
    assert min(box[0] for box in millimetres) >= 20
    assert min(box[1] for box in millimetres) >= 15
    assert max(box[2] for box in millimetres) <= 88
    assert max(box[3] for box in millimetres) <= 43


def test_a_representative_reads_of_whom_the_letter_speaks_but_the_envelope_does_not_say_it():
    kind = requester_kind("法定代理人（未成年者）")
    register = proof_kind(Proves.AUTHORITY, name="戸籍謄本")
    proofs = [Proof(proof_kind(), RECEIVED_ON), Proof(register, RECEIVED_ON, RECEIVED_ON)]
    given = {"values": {"requester_kind": kind}, "person": {"principal_name": "見本　一郎"}, "proofs": proofs}
    letter = drafted(decided(OutcomeKind.FULL, asked(**given)).case)
    assert fold("（本人：見本　一郎）") in shown(letter)
    assert "一郎" not in shown(letter, "address-page")


@pytest.mark.parametrize("typed", ["176-0012", "〒176-0012", "〒　176-0012"])
def test_a_postcode_prints_after_one_mark_however_it_was_typed(typed):
    outcome = decided(OutcomeKind.FULL, asked(person={"postcode": typed}))
    outcome.case.opened_person = person_of(outcome.case)
    letter = drafted(outcome.case)
    texts = [shown(outcome.case, "request-form"), shown(letter), shown(letter, "address-page")]
    texts.append(fold(strip_tags(sheet_html("cost-notice", outcome))))
    assert [re.findall("〒*176-0012", text) for text in texts] == [["〒176-0012"]] * 4


def test_a_request_prints_as_the_form_that_one_fills_in():
    paper = shown(asked(), "request-form")
    for text in ("保有個人情報開示請求書", *PERSON.values(), SUBJECT, "第77条第1項", "個人番号カード"):
        assert fold(text) in paper


@pytest.mark.parametrize("kind", kinds_on(TODAY))
def test_the_blank_form_of_a_kind_has_all_its_boxes_on_one_page(kind):
    (page,) = pages_of(pdf.render([blank_form(kind, TODAY)], title=kind.label))
    for text in (f"保有個人情報{kind.label}書", "氏名", "住所または居所", "請求者の区分", "確認した書類"):
        assert fold(text) in fold(page)


def test_the_command_lists_them_by_number_and_writes_down_that_it_read_one(tmp_path, letters):
    out = StringIO()
    call_command("print_sheet", "letter", list=True, stdout=out)
    assert PERSON["name"] not in out.getvalue()
    letter = letters[0]
    before = letter.case.looks.count()
    call_command("print_sheet", "letter", str(letter.pk), out=tmp_path / "x.pdf", stdout=StringIO())
    assert fold(PERSON["name"]) in fold(text_of((tmp_path / "x.pdf").read_bytes()))
    assert letter.case.looks.count() == before + 1
