"""Everyday requests through the desk: nothing is asked or said that does not apply, and nothing is missing."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.appeals import searches
from disclosures.appeals.agents import Agent
from disclosures.appeals.services import course, hearing, reversals
from disclosures.appeals.services.parties import edit_party_agent, notify_party
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.cases.services.closing import close_request
from disclosures.decisions.services.deciding import Particulars
from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.referring import answer_referral
from disclosures.letters.fact_snapshots import changes_of
from disclosures.letters.services.encrypted_texts import decrypt_letter as letter_words
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import Appeal, DisclosureRequest, EventKind, FeeSchedule, LetterKind, OutcomeKind, Ruling
from disclosures.redaction.withheld_parts import basis_of
from disclosures.statistics.breakdowns import breakdowns
from nerima_core.dispatches.models import Mode
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.home.inbox import inbox_of
from tests.disclosures.factories import PERSON, ground, received, reference
from tests.disclosures.letters import drafted, edited, issued, text, ward
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, answered, asked, decided, documented, executed, name_withheld, notified
from tests.dispatches import desk as papers
from tests.dispatches.desk import TODAY, has_left
from tests.organization.factories import person
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.web import test_page_versions as page_versions
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
BY = {"on": TODAY, "actor": SYSTEM}
RULED_ON = date(2025, 4, 19)
LAWYER = {"agent_name": "弁護士　見本　法子", "agent_postcode": "100-0013", "agent_address": "千代田区見本町1-1"}


def _office():
    ward()
    papers.choose(Mode.NONE)
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付")
    department = Department.objects.get(name="健康推進課")
    return SimpleNamespace(clerk=papers.office().clerk, department=department, holder=person(Role.CLERK, department))


_rows, w = shared(_office)


def desk(w, case):
    return Visitor(w.clerk).open(case.get_absolute_url())


def press(w, page, label, **typed):
    buttons = [button for button in page.buttons() if words_of(button).startswith(label)]
    assert buttons, (label, str(page))
    return Visitor(w.clerk).press(page, min(buttons, key=lambda button: len(words_of(button))), typed)


def later_steps(w, case):
    """Return the words of the steps under the present one, without their numbers."""
    rows = desk(w, case).root.xpath("//*[@aria-current='step']/following-sibling::li/div[1]")
    return [words_of(row) for row in rows]


def figures(case):
    """Return the year's viewings, copies, sheets and yen."""
    return [cell.count for cell in breakdowns(case.fiscal_year)[0].total.cells[-4:]]


def home(w, case, day):
    """Return the request's own tasks, and those that are only awaited."""
    piles = ([deed.task for row in pile.rows for deed in (row, *row.following)] for pile in inbox_of(w.clerk, day))
    return [[task for task in pile if case.number in task.title] for pile in piles]


def referred(w, **given):
    case = received(**given)
    return case, asked(case, w.department)[0]


def said_not_held(referral, on=ON):
    answer_referral(referral, is_held=False, found=[], opinion="", lock=referral.lock, on=on, actor=SYSTEM)


def test_the_later_steps_of_a_full_disclosure_only_name_themselves(w):
    case, referral = referred(w)
    assert later_steps(w, case) == ["決定", "決定の通知", "開示の実施", "終了"]
    answered(referral)
    assert "部分開示には" not in words_of(desk(w, case).root.xpath("//*[@class='finished-steps']")[0])
    assert later_steps(w, case) == ["決定の通知", "開示の実施", "終了"]
    decided(again(case))
    drafted(again(case))
    assert later_steps(w, case) == ["開示の実施", "終了"]


def test_copies_on_paper_have_no_step_and_only_withheld_parts_bring_the_offer_to_redact(w):
    case, referral = referred(w)
    answered(referral, Found("相談票", 2, [name_withheld()]))
    assert later_steps(w, case) == ["決定の通知", "開示の実施", "終了"]
    notified(again(case), kind=OutcomeKind.PARTIAL)
    assert "画面で墨塗りをする" in desk(w, case).response.text
    assert "墨塗りした写しを用意します" in desk(w, case).response.text
    reminder = words_of(press(w, desk(w, case), "請求者が来庁した").root.get_element_by_id("withheld"))
    assert reminder == "開示しない部分（1か所）を墨塗りした写しで実施します。 文書1 相談に同席した人の氏名"
    full = notified(documented(received(), Found("相談票", 2)))
    assert "画面で墨塗りをする" not in desk(w, full.case).response.text


def test_what_nobody_holds_has_no_documents_and_no_handing_over_and_closes_with_its_notice(w):
    case, referral = referred(w)
    said_not_held(referral)
    assert later_steps(w, case) == ["決定の通知", "終了"]
    decided(again(case), OutcomeKind.ABSENT, reason="作成していないため。")
    form = press(w, desk(w, case), "通知日のみ登録")
    with rolled_back("without a retention period"):
        press(w, form, "決定を通知した", retention_years="")
        assert (again(case).status, again(case).outcomes.get().notified_on) == ("decided", TODAY)
    page = press(w, form, "決定を通知した", retention_years="3")
    assert "請求を終了しました" in page.response.text
    assert (again(case).closed_on, again(case).retention_years) == (TODAY, 3)


def test_the_sending_of_a_refusal_closes_the_request(w):
    outcome = decided(received(), OutcomeKind.ABSENT, reason="作成していないため。")
    edited(drafted(outcome.case, paper_day=TODAY))
    press(w, desk(w, outcome.case), "発出してPDFを作成")
    page = press(w, desk(w, outcome.case), "送付を登録", way="letter", retention_years="3")
    assert "請求を終了しました" in page.response.text
    assert again(outcome.case).closed_on == TODAY


def test_a_disclosure_is_not_closed_with_its_notice(w):
    outcome = decided(documented(received(), Found("相談票", 2)))
    page = Visitor(w.clerk).open(reverse("notify_outcome", args=[outcome.case_id, outcome.pk]))
    assert "保存年限" not in page.response.text


def test_a_name_in_the_lists_search_leads_to_the_logged_search(w):
    case = received()
    page = Visitor(w.clerk).open(f"{reverse('request_list')}?q={PERSON['name']}")
    (empty,) = page.root.xpath("//*[@class='empty']")
    assert "ありません" not in words_of(empty)
    assert empty.xpath(".//a/@href") == [reverse("find_requests")]
    assert not case.looks.exists()
    assert "氏名で検索" not in Visitor(w.holder).open(page.url).response.text


def test_one_press_confirms_the_receipt_and_the_proofs_of_a_second_request(w):
    first = received(TODAY)
    page = press(w, desk(w, first), "同じ請求者の別の請求")
    assert f"{first.number}と同じ（窓口、個人番号カード）" in page.response.text
    for typed in ({}, {"visit": "same", "name": "見本　次郎"}):
        assert press(w, page, "受付", subject="別の記録", **typed).status == 422
    assert press(w, page, "受付", subject="別の記録", visit="same", intake="post").status == 200
    second = DisclosureRequest.objects.latest("pk")
    assert (second.serial, second.intake, second.requester) == (first.serial + 1, "counter", first.requester)
    assert [*second.proofs.values_list("kind", "seen_on")] == [*first.proofs.values_list("kind", "seen_on")]


def test_a_mother_views_her_record_and_takes_copies_at_one_visit(w):
    assessment = Held("職員の所見", "相談業務に支障を及ぼすため。", ground("78-1-7", article="法第78条第1項第7号"))
    record = Found("相談記録", 14, [name_withheld("近隣住民の氏名と発言"), assessment])
    case = documented(received(values={"wished_method": "reading"}), record)
    notified(case, kind=OutcomeKind.PARTIAL, particulars=Particulars(is_as_wished=True))
    letter = drafted(again(case), paper_day=ON)
    first, second = text(letter, "withheld").splitlines()
    assert ("近隣住民" in first, "第2号" in first, "職員の所見" in second, "第7号" in second) == (True,) * 4
    assert "審査請求" in text(letter, "appeal")
    issued(edited(letter, purpose="相談のため"))
    counter = {"identity_proof": "licence", "payment": "received", "retention_years": "5"}

    only_viewing = press(w, desk(w, case), "請求者が来庁した")
    page = press(w, only_viewing, "閲覧を登録", sheets="14", fee="140", **counter)
    assert "「閲覧と写しの交付」を選択" in "".join(page.complaints())

    page = press(w, desk(w, case), "閲覧して、写しも交付する")
    assert "費用 140円（14枚）" in page.response.text
    assert press(w, page, "閲覧と写しの交付を登録", **counter).status == 200
    assert (again(case).status, figures(case)) == ("closed", [1, 1, 14, 140])
    assert breakdowns(case.fiscal_year)[0].total.cells[0].count == 1


def test_copies_that_an_earlier_release_stored_with_a_viewing_are_counted(w):
    outcome = notified(documented(received(), Found("相談記録", 14)))
    executed(outcome, method="reading", sheets=14, fee=140)
    assert figures(outcome.case) == [1, 1, 14, 140]


def quashed(w, *found):
    """Return a request whose 不存在, or whose 部分開示 of `found`, was quashed in the next 年度."""
    case, referral = referred(w)
    if found:
        answered(referral, *found)
    else:
        said_not_held(referral)
    outcome = notified(again(case), kind=OutcomeKind.PARTIAL if found else OutcomeKind.ABSENT, reason="ないため。")
    appeal = course.file_appeal(outcome, filed_on=ON, claim="取消しを求める。", **BY)
    course.consult_appeal(appeal, consulted_on=ON, number="1", **BY)
    course.report_appeal(appeal, reported_on=ON, conclusion=Ruling.UPHELD, **BY)
    course.rule_appeal(appeal, ruled_on=RULED_ON, ruling=Ruling.UPHELD, reason="保有個人情報である。", **BY)
    notify_party(appeal.parties.get(), days={"consultation_told_on": ON, "ruling_told_on": RULED_ON}, **BY)
    return again(case), Appeal.objects.get(pk=appeal.pk)


def test_a_document_that_is_found_after_a_quashed_absence_is_decided_and_handed_out(w):
    case, appeal = quashed(w)
    counted = [cell.count for cell in breakdowns(case.fiscal_year)[0].total.cells[:-4]]
    (task,), _ = home(w, case, RULED_ON)
    assert (task.verb, task.since) == ("裁決に基づく決定をして通知する", RULED_ON)

    assert press(w, desk(w, case), "照会", first=str(w.department.pk)).status == 200
    referral = case.referrals.get()
    assert "健康推進課の回答を待っています" in desk(w, case).response.text
    assert [len(pile) for pile in home(w, case, TODAY)] == [0, 1]
    assert [row.task.verb for row in inbox_of(w.holder, TODAY).own.rows] == ["文書の有無を回答する"]
    assert Visitor(w.holder).open(reverse("answer_referral", args=[referral.pk])).status == 200
    with refused(DomainError, match="健康推進課の回答がありません"):
        hearing.redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=TODAY, **BY)

    answered(referral, Found("相談メモ", 6, [name_withheld()]), on=TODAY, actor=w.holder)
    with refused(DomainError, match="対象文書の登録"):
        reversals.remove_appeal(appeal, reason="誤りのため", actor=SYSTEM)
    assert press(w, desk(w, case), "決定の内容を保存", kind="partial", checked_titles=True).status == 200
    case = again(case)
    document = case.documents.get()
    assert [part.text for part in basis_of(document).parts] == ["相談に同席した人の氏名"]
    assert ResponsibleOrgans(case).documents(appeal.outcome) == []
    letter = drafted(case, paper_day=TODAY, appeal=appeal)
    assert text(letter, "documents") == "1｜相談メモ｜6枚"
    assert "裁決に基づき" in letter_words(letter)["lead"]
    letter = edited(letter, purpose="相談のため")
    issue_letter(letter, lock=letter.lock, particulars=has_left(letter), **BY)

    page = press(w, press(w, desk(w, case), "請求者が来庁した"), "実施を登録")
    assert "枚数または単価の登録がありません" not in page.response.text
    counter = {"method": "copy", "identity_proof": "licence", "payment": "received", "is_early_confirmed": "on"}
    assert press(w, page, "実施を登録", retention_years="5", **counter).status == 200
    assert (again(case).status, figures(case)) == ("closed", [0, 1, 6, 60])
    assert [cell.count for cell in breakdowns(case.fiscal_year)[0].total.cells[:-4]] == counted


def test_a_new_search_that_finds_nothing_ends_in_a_new_absence(w):
    case, appeal = quashed(w)
    with rolled_back():
        documented(case, Found("相談メモ", 6))
        with pytest.raises(ValidationError, match="不存在にはできません"):
            hearing.redecide_appeal(appeal, kind=OutcomeKind.ABSENT, reason="ないため。", decided_on=TODAY, **BY)
    (referral,) = asked(again(case), w.department, on=TODAY, due_on=TODAY)
    said_not_held(referral, TODAY)
    assert press(w, desk(w, case), "決定の内容を保存", kind="absent", reason="書庫にもなかったため。").status == 200
    letter = edited(drafted(again(case), paper_day=TODAY, appeal=appeal))
    assert text(letter, "reason") == "書庫にもなかったため。"
    press(w, desk(w, case), "発出してPDFを作成")
    press(w, desk(w, case), "送付を登録", way="letter", retention_years="5")
    assert again(case).closed_on == TODAY


def test_a_withdrawal_closes_the_request(w):
    case = received()
    press(w, press(w, desk(w, case), "請求者が請求を取り下げた"), "取下げを登録", retention_years="1")
    assert again(case).closed_on == TODAY


def test_a_further_document_asks_for_the_drafted_decision_again(w):
    case, appeal = quashed(w, Found("相談票", 2, [name_withheld()]))
    hearing.redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=None, **BY)
    documented(again(case), Found("相談メモ", 6))
    assert Appeal.objects.get().new_kind == ""
    hearing.redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=TODAY, **BY)
    letter = drafted(again(case), paper_day=TODAY, appeal=appeal)
    assert text(letter, "newly_shown") == "・相談票：相談に同席した人の氏名\n・相談メモ"
    assert searches.appeal_awaiting_redecision(again(case)) is None
    with refused(NotPermitted):
        documented(again(case))


def test_a_decision_that_stands_takes_no_further_documents(w):
    case = notified(documented(received(), Found("相談票", 2))).case
    for route in ("refer_request", "edit_documents"):
        assert Visitor(w.clerk).open(reverse(route, args=[case.pk])).status == 409


def test_a_lawyer_gets_the_papers_of_an_appeal_and_they_name_the_appellant(w):
    outcome = notified(documented(received(), Found("相談票", 2, [name_withheld()])), kind=OutcomeKind.PARTIAL)
    executed(outcome, fee=0)
    case = close_request(outcome.case, retention_years=5, on=ON, actor=SYSTEM)
    form = Visitor(w.clerk).open(reverse("file_appeal", args=[case.pk, outcome.pk]))
    filing = {"who": "requester", "filed_on": str(ON), "claim": "取消しを求める。"}
    assert press(w, form, "審査請求を受け付けた", agent_name="弁護士　見本　法子", **filing).status == 422
    assert press(w, form, "審査請求を受け付けた", **filing, **LAWYER).status == 200
    appeal = case.appeals.get()
    party = appeal.parties.get()
    due_on = ON + timedelta(days=14)

    def event(kind, day=ON, **values):
        hearing.record_appeal_event(appeal, kind=kind, happened_on=day, **values, **BY)

    def letter(kind):
        return drafted(again(case), kind, TODAY)

    event(EventKind.ORDER, due_on=due_on, note="委任状を提出してください。")
    letters = [letter(LetterKind.ORDER), letter(LetterKind.DEFENCE), letter(LetterKind.CONCLUSION)]
    event(EventKind.CORRECTED)
    event(EventKind.PERIOD, due_on=due_on)
    event(EventKind.REBUTTAL, due_on + timedelta(days=5), note="支障はない。")
    consultation = letter(LetterKind.CONSULTATION)
    named = f"{PERSON['name']}（{PERSON['address']}）\n代理人　弁護士　見本　法子（千代田区見本町1-1）"
    assert text(consultation, "appellant") == named
    assert "反論書の写し" in text(consultation, "attached")
    course.consult_appeal(appeal, consulted_on=date(2024, 8, 1), number="1", **BY)
    letters.append(letter(LetterKind.CONSULTATION_TOLD))
    course.report_appeal(appeal, reported_on=RULED_ON, conclusion=Ruling.REJECTED, **BY)
    course.rule_appeal(appeal, ruled_on=RULED_ON, ruling=Ruling.REJECTED, reason="妥当である。", **BY)
    ruling = letter(LetterKind.RULING)
    for words in map(letter_words, (*letters, ruling)):
        addressee = (words["to_postcode"], words["to_address"], words["to_name"])
        assert addressee == ("100-0013", "千代田区見本町1-1", "見本　花子　代理人　弁護士　見本　法子　様")
    assert (text(ruling, "appellant"), text(ruling, "ruling")) == (named, "本件審査請求を棄却する。")
    assert all(text(ruling, key) for key in ("outline", "claim", "defence", "reason"))
    assert "取消しの訴え" in text(ruling, "appeal")
    assert case.appeals.count() == 1

    office = papers.browser(person(Role.OFFICE))
    url = reverse("edit_party_agent", args=[case.pk, party.pk])
    version = page_versions.opened(office, url)
    edit_party_agent(party, agent=Agent(), actor=SYSTEM)
    page_versions.refusal(office, url, {"agent_name": "別の代理人", "agent_address": "見本町"} | version)
    ruling = again(case).letters.get(pk=ruling.pk)
    assert PERSON["address"] in [change.after for change in changes_of(ruling, letter_words(ruling))]
