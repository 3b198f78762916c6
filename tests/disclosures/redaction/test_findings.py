"""The comparison at handing in, at approval and at the handover, over two documents of one request."""

import json

import pytest

from disclosures.decisions.services.documents import Found
from disclosures.models import Copy
from disclosures.redaction.copies import FitCopy, fit_copy
from disclosures.redaction.leak_check import HiddenWords
from disclosures.redaction.marks import content_of, marks_of
from disclosures.redaction.search import hits_in
from disclosures.redaction.services import copies, marks
from disclosures.redaction.services.findings import confirm_findings
from nerima_core.files import issued_pdfs
from nerima_core.files.redaction_engine.geometry import Box, bounding_box
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.disclosures import letters
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON, received
from tests.disclosures.redaction.records import (
    at,
    browser,
    check_pages,
    draft,
    finished,
    fresh,
    press,
    submitted,
    url,
    with_original,
    work,
)
from tests.disclosures.redaction.test_copies import approve, disclosed
from tests.disclosures.steps import ON, answered, asked, executed, name_withheld
from tests.files.redaction_engine.pages import given as original
from tests.files.redaction_engine.pages import pdf
from tests.files.redaction_engine.test_comparison import given
from tests.files.redaction_engine.test_word_search import UPRIGHT
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db
SHELTER, WHY = "見本ひだまり寮", "請求者が自ら記載した施設のため"


def two_documents():
    """The copy of the first waits for its check; the second has no original yet."""
    letters.ward()
    section, case = DepartmentFactory(), received()
    maker, checker = person(Role.OFFICE, section), person(Role.OFFICE, section)
    answered(asked(case)[0], *(Found(title, 1, [name_withheld()]) for title in ("相談受付票", "支援経過")))
    first, second = map(fresh, case.documents.all())
    finished(with_original(first, maker, given("1-first")), maker)
    submitted(first, maker)
    return first, second, maker, checker


_rows, built = shared(two_documents)


def hide(document, words, count=None):
    codes = [one.code for one in hits_in(document, words)][:count]
    marks.mark_words(document, words=words, hits=codes, part=draft(document).basis.parts[0].key, actor=SYSTEM)


def cover(document, box):
    page, part = at(document, 1)["page"], draft(document).basis.parts[0].key
    marks.add_mark(document, page=page, box=box, turn=0, part=part, actor=SYSTEM)


def reject_all(document, place):
    suggested = list(marks_of(document).filter(page=at(document, place)["page"]).values_list("pk", flat=True))
    marks.reject_marks(document, **at(document, place), marks=suggested, former=None, actor=SYSTEM)


def found(document):
    return [(one.kind, one.content.text) for one in draft(document).findings if not one.reason]


def handed_in(built, name, *steps):
    """The second document with this original and every suggestion accepted."""
    _, document, maker, _ = built
    finished(with_original(document, maker, given(name)), maker)
    for step in steps:
        step(document)
    submitted(document, maker)
    return document


def test_a_word_that_another_document_withholds_stops_the_copy_in_whichever_order(built):
    first, second, maker, checker = built
    with_original(second, maker, given("1-second"))
    assert found(first) == []
    with rolled_back("before the approval"):
        hide(second, SHELTER)
        with refused(DomainError, match="1ページなど1か所に指摘"):
            approve(first, checker)
        hide(first, SHELTER)
        submitted(first, maker)
        assert approve(first, checker).version == 2
    copy, outcome = approve(first, checker), disclosed(first)
    with rolled_back("after the approval"):
        hide(second, "避難先")
        assert draft(first).copy.state == "approved"
        hide(second, SHELTER)
        assert (draft(first).copy.state, found(first)) == ("waiting", [("word", SHELTER)])
        assert len(groups(checker, ON, "copies")) == 1
        assert Notice.objects.filter(text__contains="確認待ちに戻りました", user__in=[maker, checker]).count() == 2
        assert browser(maker).get(url("download_approved_copy", first)).status_code == 409
        with refused(DomainError, match="写しが承認されていない"):
            executed(outcome, FitCopy(copy.digest))
    executed(outcome, FitCopy(copy.digest))
    for document, words in ((second, SHELTER), (first, "今後の連絡")):
        with rolled_back("after the handover"):
            hide(document, words)
            assert "（文書1、第1版）" in Notice.objects.get(text__contains="交付済みの写し", user=checker).text
            assert "交付済みの写し（文書1、第1版）：" in browser(maker).get(outcome.case.get_absolute_url()).text
            assert Copy.objects.get().state == "approved"
            assert browser(maker).get(url("download_approved_copy", first)).status_code == 409


def test_a_place_stays_for_a_reason_that_the_checker_has_seen_and_the_next_version_keeps(built):
    first, second, maker, checker = built
    hide(with_original(second, maker, given("1-second")), SHELTER)
    office, other = browser(maker), browser(checker)
    page, before = (one.get(url("view_copy", first)) for one in (office, other))
    assert page.text.index(f"<mark>{SHELTER}</mark>") < page.text.index("写しの内容")
    assert "写しを承認" not in before.text
    (code,) = (one.code for one in draft(first).findings)
    for typed, refusal in (
        ({"reason": WHY}, "チェックを入れて"),
        ({"codes": code}, "理由を入力して"),
        ({"codes": "0", "reason": WHY}, "表示した後に変わりました"),
        ({"codes": code, "adds_page": "1"}, "別紙に記載できるのは"),
    ):
        response = press(office, page, "確認済にする", **typed)
        assert (response.status_code, refusal in response.text) == (422, True)
    press(office, page, "確認済にする", codes=code, reason=WHY)
    assert not any(form in whole_database() for words in (WHY, SHELTER) for form in (words, json.dumps(words)[1:-1]))
    page = other.post(url("approve_copy", first), {"digest": draft(first).copy.digest, "reasons": 0, "pages": [1]})
    assert "その理由を確認して" in page.text
    assert f"{WHY}（{maker}）" in page.text
    press(other, page, "写しを承認", pages=[1])
    assert draft(first).copy.state == "approved"
    hide(first, "今後の連絡")
    assert (submitted(first, maker).version, found(first)) == (2, [])


def test_an_approved_copy_from_before_the_comparison_leaves_with_what_its_checker_was_shown(built):
    first, second, maker, checker = built
    hide(with_original(second, maker, given("1-second")), SHELTER)
    disclosed(first)
    stored = Copy.objects.get()
    stored.state, stored.checker, stored.comparison = "approved", checker, ""
    stored.save_as(SYSTEM, action="load_demo")
    assert "1か所に指摘" in draft(first).why_not_deliverable()
    with rolled_back():
        codes = [one.code for one in draft(first).findings]
        confirm_findings(first, digest=stored.digest, codes=codes, reason=WHY, adds_page=False, actor=maker)
        assert draft(first).copy.state == "waiting"
    stored.visible_words = stored.case.key.encrypt(json.dumps([[at(first, 1)["page"], "", SHELTER, ""]]))
    stored.save_as(SYSTEM, action="load_demo")
    assert copies.download_approved_copy(fresh(first), actor=maker).startswith(b"%PDF")


def test_a_word_over_the_end_of_a_page_and_a_lone_reading_are_found_and_hidden(built):
    _, document, maker, _ = built
    form = "".join(UPRIGHT.format(0, left, 1, 11, "区<br>分") for left in (150, 190, 230))
    pages = (
        "見本つばさ寮のこと",
        f"{form}<br><br><p>その日に移った先は見本つ</p>－2－",
        "<p>ばさ寮である。</p>宛先はミホンツバサリョウ",
    )
    with_original(document, maker, pdf("".join(f'<div style="break-after: page">{one}</div>' for one in pages)))
    for place in (2, 3):
        if marks_of(document).filter(page=at(document, place)["page"]):
            reject_all(document, place)
    hide(document, "見本つばさ寮", 1)
    finished(document, maker)
    submitted(document, maker)
    assert found(document) == [*[("word", "見本つばさ寮")] * 2, ("reading", "ミホンツバサリョウ")]
    hide(document, "見本つばさ寮")
    submitted(document, maker)
    assert found(document) == []


def test_dark_cells_make_a_copy_in_every_tone_and_one_bit_is_flagged(built):
    document = handed_in(built, "2-coloured-cells")
    assert found(document) == []
    copy = draft(document).copy
    assert fit_copy("写し.pdf", issued_pdfs.decrypted_content(copy.file), 100).digest == copy.digest
    for tone in ("grey", "mono"):
        marks.edit_original_page(document, **at(document, 1), values={"tone": tone}, actor=SYSTEM)
        submitted(document, built[2])
        assert ("blackened", "") in found(document)


def test_readings_beside_hidden_names_are_found(built):
    def names_alone(document):
        reject_all(document, 1)
        for name in ("見本沢千鶴", "見本田浩二", "見本野優子"):
            cover(document, next(hits_in(document, name)).content.boxes[0])

    left = found(handed_in(built, "3-furigana", names_alone))
    assert {kind for kind, _ in left} == {"reading"}
    assert all(kana in "".join(text for _, text in left) for kana in ("ミホンザワ", "チヅル", "ミホンダコウジ", "ﾐﾎﾝﾉ"))


def test_a_word_is_hidden_only_when_the_ink_of_each_character_is(built):
    word = "見本精密工業第二製造所"

    def all_but_the_last(document):
        hide(document, word, 1)
        box = list(hits_in(document, word))[1].content.boxes[0]
        cover(document, box._replace(right=box.right - box.width / len(word)))

    document = handed_in(built, "5-long-word", all_but_the_last)
    assert [one.is_hidden for one in hits_in(document, word)] == [True, False]
    (finding,) = draft(document).findings
    (last,) = finding.content.boxes
    assert (finding.content.text, last.width < 1.2 * last.height) == (word, True)
    for beside, left in ((last.width / 3, [("word", word)]), (1.1, [])):  # the second leaves paper alone
        cover(document, last._replace(right=last.right - beside))
        submitted(document, built[2])
        assert found(document) == left


def test_a_note_is_withheld_by_a_box_or_disclosed_on_a_page_that_is_checked_like_any(built):
    document, maker, note = handed_in(built, "7-note"), built[2], "電話で辞退の申出があった"
    assert found(document) == [("note", note)]
    with rolled_back():
        cover(document, Box(225, 140, 255, 170))
        submitted(document, maker)
        assert [one.reason for one in draft(document).findings] == ["墨塗りにより不開示"]
    office = browser(maker)
    page = press(office, office.get(url("view_copy", document)), "別紙で開示", codes=draft(document).findings[0].code)
    assert page.context["screen"].leaf.place == 2
    work()
    assert [one.page for one in hits_in(document, note)] == [at(document, 2)["page"]]
    check_pages(document)
    assert (submitted(document, maker).sheets, found(document)) == (2, [])
    marks.edit_original_page(document, **at(document, 2), values={"is_excluded": True}, actor=SYSTEM)
    submitted(document, maker)
    assert found(document) == [("note", note)]


def box_around(document, *words):
    cover(document, bounding_box(box for word in words for one in hits_in(document, word) for box in one.content.boxes))


def test_a_reading_is_withheld_wherever_it_stands_once_its_name_is(built):
    first, second, maker, checker = built
    with_original(first, maker, pdf("<p>振込先はﾐﾎﾝｻﾞﾜ･ﾁﾂﾞﾙとした。</p>"))
    reject_all(first, 2)
    check_pages(first)
    submitted(first, maker)
    approve(first, checker)
    with_original(second, maker, given("3-furigana"))
    for how in ("suggestion", "search", "box"):
        with rolled_back(how):
            if how == "suggestion":
                finished(fresh(second))
            else:
                reject_all(fresh(second), 1)
                (hide if how == "search" else box_around)(fresh(second), "見本沢千鶴")
            assert (draft(first).copy.state, found(first)) == ("waiting", [("reading", "ﾐﾎﾝｻﾞﾜ･ﾁﾂﾞﾙ")])
            assert HiddenWords(fresh(first).case).in_text("みほんざわ　ちづる氏の記録")
            hide(fresh(first), "見本沢千鶴")
            submitted(fresh(first), maker)
            assert found(first) == []


@pytest.mark.parametrize(
    "written", ["見本ひだまり寮に", "「見本ひだまり寮」", "見本ひだまり寮（みほんひだまりりょう）で"]
)
def test_a_box_that_takes_in_a_particle_or_brackets_withholds_the_word(built, written):
    first, second, maker, _ = built
    box_around(with_original(second, maker, pdf(f"<p>{written}</p>")), written)
    assert found(first) == [("word", SHELTER)]


def test_a_name_and_its_reading_are_one_decision_which_later_originals_follow(built):
    _, second, maker, _ = built

    def texts(place):
        rows = marks_of(second).filter(page=at(second, place)["page"])
        return [content_of(one, second.case.key).text for one in rows]

    with_original(second, maker, pdf("<p>見本原　幸恵（みほんばら・さちえ）さんが来た。</p>"))
    assert texts(1) == ["見本原幸恵"]
    finished(second)
    with_original(second, maker, pdf("<p>見　本　原　　幸　恵</p><p>表札にみほんばらさちえとある。</p>"))
    assert texts(2) == ["見本原幸恵", "みほんばらさちえ"]


def test_half_a_withheld_name_stops_the_copy_unless_the_requester_has_it_too(built):
    first, second, maker, checker = built
    own = PERSON["name"].split()[1]
    with_original(first, maker, pdf(f"<p>森さんが{own}さんを訪ねた。</p>豊玉北9-99-99"))
    reject_all(first, 2)
    check_pages(first)
    submitted(first, maker)
    approve(first, checker)
    finished(with_original(second, maker, pdf(f"<p>隣人は森{own}さん。</p>本籍　練馬区豊玉北九丁目99番")))
    assert (draft(first).copy.state, found(first)) == ("waiting", [("mention", "森")])
    office = browser(maker)
    page = office.get(url("view_copy", first))
    for typed in ({"cover": "0"}, {"digest": "0"}, {"part": 1}):
        with nothing_written():
            assert press(office, page, "この箇所を墨塗り", **typed).status_code == 422
    assert "写しを作成し、検査しています" in press(office, page, "この箇所を墨塗り").text
    work()
    assert (draft(first).copy.version, found(first), approve(first, checker).state) == (3, [], "approved")


@pytest.mark.parametrize("surname", ["関", "烏帽子"])
def test_the_surname_of_a_name_in_a_table_stops_the_copy_though_its_suggestion_was_dismissed(built, surname):
    _, second, maker, checker = built
    with_original(second, maker, pdf(f"<p>氏名　　　{surname}　太郎</p><p>家主の{surname}氏から関係書類を受けた。</p>"))
    reject_all(second, 1)
    hide(second, f"{surname}太郎")
    check_pages(second)
    submitted(second, maker)
    assert found(second) == [("mention", surname)]
    with refused(DomainError, match="1か所に指摘"):
        approve(second, checker)


def test_a_name_in_a_withheld_paragraph_is_withheld_elsewhere(built):
    _, second, maker, _ = built
    paragraph = "隣人の関太郎さんから、" + "夜になると大きな物音がして眠れないという話があり、" * 3
    with_original(second, maker, pdf(f"<p>{paragraph}</p><p>翌日、関氏に電話した。</p>"))
    reject_all(second, 1)
    hide(second, paragraph)
    check_pages(second)
    submitted(second, maker)
    assert found(second) == [("mention", "関")]


@pytest.mark.parametrize("is_whole_page", [False, True])
def test_a_name_that_was_not_suggested_is_withheld_at_the_end_of_a_long_box(built, is_whole_page):
    _, second, maker, _ = built
    person(Role.OFFICE, DepartmentFactory(), name="佐藤　花子")  # so 佐藤さん is taken for staff
    long = "夜になると大きな物音がして眠れないという話があった。" * 9 + "佐藤さんの話による。"
    body = f'<p style="font-size: 8pt">{long}</p><p style="break-before: page">翌日、佐藤氏に電話した。</p>'
    with_original(second, maker, pdf(body))
    assert not marks_of(second).exists()
    if is_whole_page:
        marks.mark_whole_page(second, page=at(second, 1)["page"], part=draft(second).basis.parts[0].key, actor=SYSTEM)
    else:
        cover(second, Box(10, 10, 290, 190))
    check_pages(second)
    submitted(second, maker)
    assert found(second) == [("mention", "佐藤")]


def test_a_name_of_one_character_is_compared_and_kept_out_of_the_letter(built):
    _, second, maker, _ = built
    with_original(second, maker, original("one-letter-name-a"))
    reject_all(second, 1)
    hide(second, "林", 1)
    check_pages(second)
    submitted(second, maker)
    assert [(one.kind, one.content.after[:4]) for one in draft(second).findings] == [("word", "自治会長")]
    assert [HiddenWords(second.case).in_text(text) for text in ("林氏の発言", "森林と林業の記録")] == [["林"], []]
