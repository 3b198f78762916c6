"""Who decides, what a letter must say, and the duties around a decision; by the rows of the worked cases."""

import json
from datetime import date, timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.appeals.services import course as appeals
from disclosures.appeals.services.parties import Person, join_appeal, notify_party, remove_participant
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import NotFinished, close_request
from disclosures.cases.services.erasing import erase_request
from disclosures.cases.sheets import erasure
from disclosures.cases.sheets.request_form import blank_form
from disclosures.deadlines.services.extending import extend_request
from disclosures.decisions.services.deciding import Particulars
from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.referring import answer_referral
from disclosures.execution.services.third_parties import answer_third_party, ask_third_party, tell_third_party
from disclosures.kinds import RequestKind
from disclosures.letters import drafting, letter_warnings
from disclosures.letters.services import drafts, encrypted_texts, errors
from disclosures.letters.sheets.enclosures import enclosure_html, enclosure_of
from disclosures.letters.subjects import subjects_of
from disclosures.letters.validation import validation_errors
from disclosures.models import Intake, LetterKind, OutcomeKind, Proves, Ruling
from disclosures.requesters.services.people import Proof
from disclosures.requesters.services.representation import report_authority_loss, revoke_authority_loss
from disclosures.statistics.reading import figures_of
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files import issued_pdfs as kept
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User
from nerima_core.printing import sheets
from nerima_core.printing.errors import BrokenLayout
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.sheets import sheet_html
from tests.client import Client
from tests.disclosures.factories import PERSON, RECEIVED_ON, proof_kind, received, requester_kind
from tests.disclosures.letters import LATER, drafted, edited, issued, own_layout, text, unfilled_labels, ward
from tests.disclosures.pages import tab
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, asked, correction, decided, documented, executed, heard, name_withheld, notified
from tests.incidents.pages import boxes
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db

BY = {"on": LATER, "actor": SYSTEM}
DAY = timedelta(days=1)


def _departments():
    ward()
    organs = {
        name: DepartmentFactory(kind="organ", name=name, parent=None) for name in ("教育委員会", "選挙管理委員会")
    }
    assembly = DepartmentFactory(kind="organ", name="区議会", parent=None, is_assembly=True)
    return {
        "tax": DepartmentFactory(name="収納課"),
        "clinic": DepartmentFactory(name="休日診療所", is_medical=True),
        "school": DepartmentFactory(name="教育指導課", parent=organs["教育委員会"]),
        "election": DepartmentFactory(name="選挙管理委員会事務局", parent=organs["選挙管理委員会"]),
        "assembly": DepartmentFactory(name="区議会事務局", parent=assembly),
    }


def _ward():
    units, office = _departments(), Client()
    office.force_login(User.objects.get())
    return {"units": units, "case": received(), "office": office}


_rows, rows = shared(_ward)


@pytest.fixture
def units(rows):
    return rows["units"]


@pytest.fixture
def case(rows):
    return rows["case"]


@pytest.fixture
def office(rows):
    return rows["office"]


def held(case, *answers):
    """The request, after each department of `answers` [(department, documents)] has answered."""
    for department, found in answers:
        (referral,) = asked(case, department)
        answer_referral(referral, is_held=bool(found), found=found, opinion="", lock=referral.lock, **BY)
    return again(case)


def page(letter):
    letter.opened_words = encrypted_texts.decrypt_letter(letter)
    return sheet_html("letter", letter)


def decision_letters(case):
    subjects = [one for one in subjects_of(case) if one.kind == LetterKind.DECISION]
    return [drafts.draft_letter(case, about=one.key, paper_day=ON, actor=SYSTEM) for one in subjects]


@pytest.mark.parametrize(("day", "paper"), [(date(2026, 10, 1), "個人番号カード"), (RECEIVED_ON, "運転免許証")])
def test_row_22_a_request_by_post_waits_for_a_recent_proof_of_residence(day, paper):
    card, on = Proof(proof_kind(name=paper), day), {"decided_on": day, "on": day}
    residence = Proof(proof_kind(Proves.RESIDENCE, name="住民票の写し", fresh_days=30), day, day - 30 * DAY)
    for proofs, missing in (([card], "住民票の写し等"), ([residence], "本人であること")):
        with pytest.raises(DomainError, match=missing):
            decided(received(day, values={"intake": Intake.POST}, proofs=proofs), **on)
    assert decided(received(day, values={"intake": Intake.POST}, proofs=[card, residence]), **on).pk


@pytest.mark.parametrize(("holder", "organ"), [("school", "練馬区教育委員会"), ("election", "練馬区選挙管理委員会")])
def test_row_23_the_holder_decides_and_hears_the_appeal(units, holder, organ, case):
    case = held(case, (units["tax"], []), (units[holder], [Found("指導の記録")]))
    decided(case)
    (letter,) = decision_letters(case)
    assert encrypted_texts.decrypt_letter(letter)["issuer"] == organ
    assert f"{organ}に対して審査請求" in text(letter, "appeal")
    assert "区長" not in page(letter)


def test_two_holders_send_two_letters_and_each_hears_its_own_appeal(units, case):
    case = held(
        case,
        (units["tax"], [Found("納税の記録", 1, [name_withheld()])]),
        (units["school"], [Found("指導の記録")]),
    )
    outcome = decided(case, OutcomeKind.PARTIAL)
    first, second = decision_letters(case)
    said = [(encrypted_texts.decrypt_letter(one)["title"], text(one, "documents")) for one in (first, second)]
    assert said == [
        ("保有個人情報部分開示決定通知書", "1｜納税の記録｜1枚"),
        ("保有個人情報開示決定通知書", "1｜指導の記録｜"),
    ]
    issued(first)
    assert "通知していない決定があります" in refusals(case)
    issued(edited(second, paper_day=ON + DAY))
    assert refusals(case) == []
    for day in (ON + DAY, LATER):
        with pytest.raises(ValidationError, match="付けで発出済み"):
            issued(edited(decision_letters(case)[0], paper_day=day))
    with pytest.raises(ValidationError, match="どの実施機関"):
        appeals.file_appeal(outcome, filed_on=ON, claim="", **BY)
    appeals.file_appeal(outcome, filed_on=ON, claim="", organ=units["school"].parent, **BY)
    assert encrypted_texts.decrypt_letter(drafted(case, LetterKind.CONSULTATION))["issuer"] == "練馬区教育委員会"


def test_the_office_says_who_holds_a_document_that_no_department_named(units, case):
    case = documented(
        held(case, (units["tax"], [Found("甲")]), (units["school"], [Found("乙")])), *map(Found, "甲乙丙")
    )
    with pytest.raises(ValidationError, match="保有する実施機関を選択して"):
        decided(case)
    decided(case, particulars=Particulars(organ=units["school"].parent))
    assert ["丙" in text(one, "documents") for one in decision_letters(case)] == [False, True]


@pytest.mark.parametrize("is_as_wished", [None, True, False])
def test_row_24_a_disclosure_says_days_and_postage_and_asks_for_no_needless_application(is_as_wished):
    wish = {} if is_as_wished is None else {"wished_method": "copy", "wished_on": date(2024, 7, 1)}
    letter = drafted(decided(received(values=wish), particulars=Particulars(is_as_wished=is_as_wished)).case)
    execution, application = text(letter, "execution"), text(letter, "application")
    for item in (
        "実施できる方法",
        f"実施できる日　{TO_FILL}",
        "場所　練馬区役所",
        f"準備に要する日数　{TO_FILL}",
        "送付に要する費用",
    ):
        assert item in execution
    assert ("ご希望の「写しの交付（窓口）、令和6年7月1日」" in execution) == bool(wish)
    asks = ["申し出てください" in application, "申出は不要" not in application, bool(enclosure_of(letter))]
    assert asks == [not is_as_wished] * 3
    assert ("変更するときは、この通知があった日から30日以内" in application) == bool(is_as_wished)


@pytest.mark.parametrize("days", [0, 100])
def test_row_25_an_appeal_is_not_upheld_against_an_objection_without_the_board(days, case):
    day = ON + days * DAY
    third = heard(case)
    outcome = notified(case, kind=OutcomeKind.REFUSED, reason="第三者の情報のため。")
    appeal = appeals.file_appeal(outcome, filed_on=day, claim="", **BY)
    with pytest.raises(DomainError, match="反対意見書"):
        appeals.rule_appeal(appeal, ruled_on=day, ruling=Ruling.UPHELD, **BY)
    answer_third_party(third, answered_on=ON, opposes=False, opinion="", **BY)
    assert appeals.rule_appeal(appeal, ruled_on=day, ruling=Ruling.UPHELD, **BY).ruling == Ruling.UPHELD


@pytest.mark.parametrize("withheld", [[], [Held("氏名", "他の個人の情報のため。")]])
def test_row_26_the_assembly_does_not_decide_under_the_act(units, withheld, office, case):
    case = held(case, (units["assembly"], [Found("陳情の記録", 1, withheld)]))
    assert "法第2条第11項第2号" in office.get(case.get_absolute_url()).content.decode()
    decided(case, OutcomeKind.PARTIAL if withheld else OutcomeKind.FULL)
    (letter,) = decision_letters(case)
    paper = page(letter)
    assert [words for words in ("個人情報の保護に関する法律", "第82条", "第87条", "区長") if words in paper] == []
    assert f"議会の条例{TO_FILL}の規定により" in paper
    assert "行政不服審査法第18条" in paper


def suspension(**values):
    return received(kind=RequestKind.SUSPENSION, values={"disclosed_on": RECEIVED_ON} | values)


def test_a_suspension_rests_on_other_articles_in_a_clinic_and_on_none_for_exchange_records(units, office):
    case = held(suspension(), (units["clinic"], [Found("診療録")]))
    assert "第27条第1項または第28条" in office.get(case.get_absolute_url()).content.decode()
    assert "第125条第3項" in text(drafted(decided(case, OutcomeKind.ACCEPTED).case), "request_article")
    for case, kind in (
        (suspension(is_exchange_record=True), OutcomeKind.ACCEPTED),
        (received(values={"is_exchange_record": True}), OutcomeKind.TRANSFERRED),
    ):
        with pytest.raises(ValidationError, match="番号法第31条"):
            decided(case, kind, reason="理由")


def test_a_disclosure_on_a_special_basis_follows_the_mandatory_hearing(case):
    special = {"reason": "生命の保護のため。", "particulars": Particulars(basis="discretion")}
    heard(case, opposes=False)
    with pytest.raises(ValidationError, match="第86条第2項"):
        decided(case, **special)
    given = {"document": None, "name": "第三者", "address": "", "asked_on": ON, "due_on": ON}
    third = ask_third_party(case, sends_later=False, **given, basis="discretion", basis_reason="保護のため。", **BY)
    hearing = drafted(case, LetterKind.THIRD_PARTY, ON, third_party=third)
    assert text(hearing, "hearing") == "同法第86条第2項第2号\n保護のため。"
    assert "開示に反対する" in enclosure_html(hearing, encrypted_texts.decrypt_letter(hearing))
    for early in (ON - DAY, ON):
        with pytest.raises(ValidationError, match="令和6年6月14日（金）以降"):
            decided(case, on=ON + DAY, decided_on=early, **special)
    assert "法第80条" in text(drafted(decided(case, on=ON + DAY, decided_on=ON + DAY, **special).case), "special")
    assert decided(received(), reason="理由", particulars=Particulars(basis="exception", unheard="not_found")).pk


def test_a_case_that_was_transferred_here_runs_from_the_original_request():
    moved = {"transferred_from": "東京都知事", "transferred_on": ON}
    case = received(on=ON, values=moved, proofs=[])
    assert case.due_on == RECEIVED_ON + 30 * DAY
    assert "東京都知事から移送" in text(drafted(decided(case).case), "subject")
    for wrong in (lambda: suspension(**moved), lambda: received(values=moved)):
        with pytest.raises(ValidationError, match="移送"):
            wrong()


def test_a_transfer_has_a_letter_to_the_receiver_and_a_notice_without_advice(case):
    moved = Particulars(transferred_to="東京都知事", conferred_on=ON)
    case = decided(case, OutcomeKind.TRANSFERRED, reason="都が作成したため。", particulars=moved).case
    notice = drafted(case)
    assert "審査請求" not in page(notice)
    assert unfilled_labels(encrypted_texts.decrypt_letter(notice)) == ["移送先の連絡先"]
    words = encrypted_texts.decrypt_letter(issued(drafted(case, LetterKind.TRANSFER)))
    assert (words["to_name"], words["to_address"], unfilled_labels(words)) == ("東京都知事　様", "", [])


def test_a_letter_offers_no_day_of_disclosure_before_the_objector_has_had_two_weeks(case):
    heard(case)
    letter = drafted(decided(case).case)
    words = encrypted_texts.decrypt_letter(letter)
    (section,) = (one for one in words["sections"] if one["key"] == "execution")
    assert "令和6年6月28日以後" in section["text"]
    days = {"令和6年6月27日": True, "R6.6.20": True, "６月２７日": True, "2024/6/28": False, "1月8日": False}
    for day, is_early in days.items():
        section["text"] = f"・事務所で実施できる日　{day}から7月31日まで、8時30分から17時まで、本町6-6-20"
        assert ("開示の実施の日" in [gap.label for gap in validation_errors(letter, words)]) is is_early, day
    for answer, is_early in {"には実施できません": False, "実施できます": True}.items():
        section["text"] = f"・ご希望（閲覧、令和6年6月20日）のとおり{answer}。"
        assert ("開示の実施の日" in [gap.label for gap in validation_errors(letter, words)]) is is_early


def test_a_representative_who_loses_authority_gets_no_disclosure(office):
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    open_case, other = (received(values=agent, person={"principal_name": "本人"}, proofs=proofs) for _ in range(2))
    assert report_authority_loss(open_case, reported_on=ON, **BY).status == "withdrawn"
    assert revoke_authority_loss(open_case, reason="誤り", actor=SYSTEM).status == "open"
    outcome = notified(other)
    url = reverse("report_authority_loss", args=[other.pk])
    assert office.post(url, {"reported_on": ON}).status_code == 303
    with pytest.raises(DomainError, match="令第22条第5項"):
        executed(outcome)
    assert close_request(other, retention_years=1, on=ON, actor=SYSTEM).status == "closed"


def test_an_appeal_against_inaction_needs_no_decision_and_is_counted(office, case):
    url = reverse("file_inaction_appeal", args=[case.pk])
    assert office.post(url, {"filed_on": ON, "claim": "決定を求める。"}).status_code == 303
    letter = drafted(case, LetterKind.CONSULTATION)
    assert text(letter, "decision").endswith("開示請求に係る不作為")
    assert PERSON["name"] in text(letter, "appellant")
    assert figures_of(2024)[2024].appeals == [("不作為", 1)]
    with pytest.raises(DomainError, match="全部に応じる"):
        appeals.rule_appeal(case.appeals.get(), ruled_on=ON, ruling=Ruling.UPHELD, **BY)
    assert appeals.rule_appeal(case.appeals.get(), ruled_on=ON, ruling=Ruling.UPHELD, grants_all=True, **BY).pk


def ruled(appeal, ruling, day):
    appeals.consult_appeal(appeal, consulted_on=ON, number="第1号", **BY)
    appeals.report_appeal(appeal, reported_on=ON, **BY)
    return appeals.rule_appeal(appeal, ruled_on=day, ruling=ruling, reason="答申のとおり。", **BY)


def test_everybody_concerned_is_told_of_the_consultation_and_the_ruling_has_its_advice(office, case):
    heard(case, name="反対法人")
    outcome = notified(case)
    typed = {"filed_on": ON, "who": "other", "name": "不服法人"}
    assert office.post(reverse("file_appeal", args=[case.pk, outcome.pk]), typed).status_code == 303
    appeal = case.appeals.get()
    joined = join_appeal(appeal, person=Person(), joined_on=ON, opposes=False, **BY)
    remove_participant(joined, reason="誤り", actor=SYSTEM)
    ruled(appeal, Ruling.REJECTED, ON)
    assert refusals(case) == ["諮問をした旨を通知していない関係人がいます", "裁決書を送付していない関係人がいます"]
    assert "未了" in tab(office, case, "course")
    notices = [issued(drafted(case, LetterKind.CONSULTATION_TOLD, party=one)) for one in appeal.parties.standing()]
    assert [encrypted_texts.decrypt_letter(one)["to_name"] for one in notices] == [
        "不服法人　様",
        "見本　花子　様",
        "反対法人　様",
    ]
    assert PERSON["name"] not in page(notices[0])
    ruling = issued(drafted(case, LetterKind.RULING))
    assert "裁決の取消しの訴え" in text(ruling, "appeal")
    assert refusals(case) == []


@pytest.mark.parametrize("by_third_party", [True, False])
def test_after_a_ruling_against_a_third_party_two_weeks_and_a_notice_come_again(by_third_party, case):
    day = date(2024, 10, 1)
    third = heard(case)
    if by_third_party:
        outcome = notified(case)
        tell_third_party(third, told_on=ON, **BY)
        appeal = appeals.file_appeal(outcome, filed_on=ON, claim="", appellant=Person(third), **BY)
    else:
        outcome = notified(case, kind=OutcomeKind.REFUSED, reason="理由")
        appeal = appeals.file_appeal(outcome, filed_on=ON, claim="", **BY)
        join_appeal(appeal, person=Person(third), joined_on=ON, opposes=True, **BY)
    ruled(appeal, Ruling.REJECTED if by_third_party else Ruling.UPHELD, day)
    for after, words in ((14, "10月16日"), (15, "第三者に通知していません")):
        with pytest.raises(DomainError, match=words):
            executed(outcome, on=day + after * DAY)
    assert text(issued(drafted(case, LetterKind.RULING_TOLD, day)), "execute_on") == "令和6年10月16日"
    assert executed(outcome, on=day + 15 * DAY).pk


def won(outcome, ruling=Ruling.UPHELD):
    """The requester's appeal, ruled upon, with the notices about it sent."""
    appeal = ruled(appeals.file_appeal(outcome, filed_on=ON, claim="", **BY), ruling, ON + DAY)
    days = {"consultation_told_on": ON, "ruling_told_on": ON + DAY}
    notify_party(appeal.parties.get(), days=days, **BY)
    return appeal


@pytest.mark.parametrize(("ruling", "title"), [(Ruling.UPHELD, "開示"), (Ruling.PARTLY_UPHELD, "部分開示")])
def test_who_wins_an_appeal_is_told_and_shown_before_the_request_is_closed(ruling, title, office, case):
    outcome = notified(documented(case, Found("相談票")), kind=OutcomeKind.REFUSED, reason="元の理由")
    case, appeal, day = outcome.case, won(outcome, ruling), ON + 20 * DAY
    closing = {"retention_years": 1, "on": day, "actor": SYSTEM}
    with pytest.raises(NotFinished, match="裁決に基づく決定を通知していません"):
        close_request(case, **closing)
    assert "裁決に基づく決定の通知" in office.get(case.get_absolute_url()).text
    letter = drafted(case, paper_day=ON, appeal=appeal)
    with pytest.raises(ValidationError, match="裁決した日"):
        issued(letter)
    paper = page(letter := issued(edited(letter, paper_day=day)))
    said = (
        f"保有個人情報{title}決定通知書",
        "にした裁決に基づき",
        "相談票",
        "利用目的",
        "送付に要する費用",
        "申し出て",
    )
    assert [words for words in said if words not in paper] == []
    assert ("元の理由" in paper, bool(enclosure_of(letter))) == (False, True)
    with pytest.raises(NotFinished, match="裁決に基づく開示を実施していません"):
        close_request(case, **closing)
    executed(outcome, on=day + 30 * DAY, applied_on=day + 30 * DAY, fee=0)
    assert close_request(case, **closing | {"on": day + 30 * DAY}).status == "closed"


def test_a_correction_that_a_ruling_grants_in_part_is_told_as_such():
    outcome = notified(correction(), kind=OutcomeKind.DECLINED, reason="理由")
    letter = drafted(outcome.case, appeal=won(outcome, Ruling.PARTLY_UPHELD))
    assert encrypted_texts.decrypt_letter(letter)["title"] == "保有個人情報一部訂正決定通知書"


def test_an_earlier_execution_does_not_carry_out_a_ruling_and_a_closed_request_stays(case):
    outcome = notified(case)
    executed(outcome, fee=0)
    won(outcome)
    case = again(outcome.case)
    assert len(refusals(case)) == 1
    case.status, case.closed_on = "closed", LATER
    assert refusals(case.save_as(SYSTEM, action="close_request")) == []


def test_no_letter_goes_out_without_advice_or_under_the_name_of_another_body(units, case):
    case = decided(held(case, (units["school"], [Found("指導の記録")]))).case
    letter = edited(drafted(case), appeal="なし")
    given = {"number": "1", "paper_day": ON, "texts": {}, "lock": letter.lock, "actor": SYSTEM}
    letter = drafts.edit_letter(letter, head={"issuer": "練馬区長"}, **given)
    with pytest.raises(errors.Incomplete, match=r"実施機関名（練馬区教育委員会）.*教示"):
        issued(letter)


def test_the_other_holders_extension_a_used_number_and_a_missing_telephone_are_pointed_out(units, office, case):
    case = held(case, (units["tax"], [Found("甲")]), (units["school"], [Found("乙")]))
    case = extend_request(
        case,
        extended_on=ON,
        extension_reason="確認のため。",
        lock=case.lock,
        extension_days=30,
        sends_later=False,
        **BY,
    )
    first, second = (
        edited(drafts.draft_letter(case, about=one.key, paper_day=ON, actor=SYSTEM)) for one in subjects_of(case)
    )
    issued(first)
    assert "練馬区教育委員会の決定期間延長通知書が未発出" in tab(office, case, "letters")
    assert list(letter_warnings.warnings_of(second, encrypted_texts.decrypt_letter(second))) == []
    other = edited(drafted(decided(received()).case), number="６総第１号")
    shown = office.get(reverse("issue_letter", args=[other.case_id, other.pk])).text
    settings = reverse("master_rows", args=["municipality"])
    assert [words for words in ("同じ文書番号", "電話番号が未設定", settings) if words not in shown] == []
    assert office.get(settings, follow=True).status_code == 200


def test_issuing_shows_the_finished_page_and_links_to_what_is_missing(office, case):
    letter = drafted(decided(case).case)
    url, editor = (reverse(name, args=[letter.case_id, letter.pk]) for name in ("issue_letter", "edit_letter"))
    refused = office.post(url, boxes(office, url))
    assert refused.status_code == 422
    for field in ("number", "text_execution"):
        assert f'href="{editor}#id_{field}"' in refused.content.decode()
    typed = {name: value.replace(TO_FILL, "○") for name, value in boxes(office, editor).items()}
    office.post(editor, typed | {"number": "6総第7号", "seal": "公印省略", "to_name": "区\U000e01ef　\ue000子　様"})
    shown = office.get(url, {"issuing": "left"})  # with the draft's own date
    assert "字形のない異体字（U+533A U+E01EF" in shown.text
    assert "PDFでは〓になります" in shown.content.decode()
    paper = shown.context["fragment"]
    for words in (
        "6総第7号",
        "令和6年6月25日",
        "練馬区長",
        "（公印省略）",
        ">記<",
        f"受付番号　{letter.case.number}",
        "情報公開課",
    ):
        assert words in paper
    assert not [words for words in ("仮", "下書き") if words in paper]
    word = office.get(reverse("export_letter", args=[letter.case_id, letter.pk]))
    assert "6総第7号" in ZipFile(BytesIO(word.getvalue())).read("word/document.xml").decode()


def test_a_draft_of_an_earlier_release_or_of_other_days_is_drafted_again(case):
    given = {"extended_on": ON, "extension_reason": "確認のため。", **BY}
    case = extend_request(case, extension_days=10, lock=case.lock, sends_later=False, **given)
    letter = edited(drafted(case, LetterKind.EXTENSION, ON))
    assert text(letter, "due") == "10日間延長し、令和6年7月13日までとします。"
    extend_request(case, extension_days=20, lock=case.lock, sends_later=False, **given)
    with pytest.raises(errors.Outdated, match="決定の期限、延長する日数が変わりました"):
        issued(letter)
    old = drafts.redraft_letter(letter, actor=SYSTEM)
    words = {
        name: value for name, value in encrypted_texts.decrypt_letter(old).items() if name not in ("receipt", "terms")
    }
    old.seal(words=json.dumps(words | {"form_label": "（様式は仮）"}))
    old.layout_code, old.organ = "", None
    old.save_as(SYSTEM, action="edit_letter")
    assert "（様式は仮）" in page(old)
    with pytest.raises(errors.Outdated, match="以前の様式"):
        issued(old)
    new = drafts.redraft_letter(old, actor=SYSTEM)
    assert (new.number, "仮" in page(new), issued(new).status) == (old.number, False, PaperStatus.ISSUED)


def test_the_office_sends_a_letter_of_its_own_and_a_wrong_placeholder_is_named(case):
    layout = own_layout()
    assert (
        encrypted_texts.decrypt_letter(issued(drafted(case, LetterKind.OWN)))["title"]
        == "保有個人情報の開示請求について（通知）"
    )
    layout.wording["lead"] = "{phone}"
    layout.save_as(SYSTEM, action="load_demo")
    with pytest.raises(BrokenLayout, match="phone"):
        drafted(case, LetterKind.OWN)


def test_every_layout_has_a_preview_and_none_of_today_is_provisional():
    for layout in SheetLayout.objects.as_of(LATER).filter(code__startswith="letter-"):
        paper = sheets.render_fragment(sheets.get("letter"), drafting.sample(layout.as_mapping()), layout)
        assert not [words for words in ("仮", "{") if words in paper], layout.code


def test_the_forms_say_what_they_are_about(case):
    assert "開示を受けた" in blank_form("correction", LATER)
    assert "委任する事項" in blank_form("proxy", LATER)
    letter = edited(drafted(decided(documented(case, Found("相談票"))).case))
    form = enclosure_html(letter, encrypted_texts.decrypt_letter(letter))
    assert [words for words in ("練馬区長", letter.number, "相談票", "令和6年7月25日") if words not in form] == []


def test_the_issued_pdf_goes_with_the_case_and_the_certificate_says_what_went(office, case):
    case = decided(case, OutcomeKind.ABSENT, reason="作成していないため。").case
    letter = issued(drafted(case))
    url = reverse("print_letter", args=[case.pk, letter.pk])
    assert office.get(url).content.startswith(b"%PDF")
    assert kept.files_under(case.key).count() == 1
    close_request(case, retention_years=1, on=LATER, actor=SYSTEM)
    case = erase_request(case, on=date(2026, 4, 1), actor=SYSTEM)
    said = erasure.values(case.erasure)["texts"]
    assert not kept.files_under(case.key).exists()
    assert ["通知書等のPDF　1件" in said, "請求者の氏名・住所　1件" in said, "対象文書" in said] == [True, True, False]
