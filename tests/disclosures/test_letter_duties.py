"""What a letter owes its reader: a period, a ground, a day, the costs; and what it must not tell."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from disclosures.appeals.procedure_warnings import term_end
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.cases.services.closing import unfinished
from disclosures.cases.steps import steps_of
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.services.corrections import ask_request_correction
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.services.extending import extend_request
from disclosures.deadlines.terms import application_deadline
from disclosures.decisions.services.deciding import Particulars, notify_outcome
from disclosures.decisions.services.documents import Found, Held
from disclosures.kinds import RequestKind
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.refusal_reasons import is_boilerplate_reason, reason_lines
from disclosures.letters.services import errors, issuance
from disclosures.letters.services.drafts import edit_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import ClosedDay, FeeSchedule, LetterKind, OutcomeKind, Phrase, Proves
from disclosures.requesters.services.people import NotProven, Proof
from disclosures.upgrading import update_reference_data
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import read_fixture
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import RECEIVED_ON, ground, proof_kind, received, reference, requester_kind, terms
from tests.disclosures.letters import drafted, edited, text
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, decided, documented, executed, heard, name_withheld, notified
from tests.disclosures.test_law_requests import _ward, decision_letters, held
from tests.dispatches.desk import has_left
from tests.incidents.pages import boxes
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

DAY = timedelta(days=1)
BY = {"on": date(2027, 6, 1), "actor": SYSTEM}
_rows, rows = shared(_ward)


def issued(letter, **texts):
    letter = edited(letter, **texts)
    given = {"harmless": "題名の一部であるため。", "particulars": has_left(letter)}
    return issuance.issue_letter(letter, lock=letter.lock, **given, **BY)


def warnings(letter):
    return "".join(warnings_of(letter, decrypt_letter(letter)))


@pytest.mark.parametrize(("day", "set_to"), [(ON, "令和6年6月27日"), (ON + 9 * DAY, "到達の日から１４日以内")])
def test_a_correction_is_asked_for_with_a_period(rows, day, set_to):
    ask_request_correction(
        rows["case"], text="年度を特定してください。", asked_on=day, due_on=None, sends_later=False, **BY
    )
    letter = drafted(rows["case"], LetterKind.CORRECTION, day)
    for wrong in ("", "速やかに", day.isoformat()):
        with pytest.raises(errors.Incomplete, match="補正の期限"):
            issued(letter, correct_by=wrong)
    assert issued(letter, correct_by=set_to).issued_on == day


def test_a_correction_may_ask_its_reader_to_fill_something_in(rows):
    ask_request_correction(
        rows["case"], text="年度を記入してください。", asked_on=ON, due_on=ON + 9 * DAY, sends_later=False, **BY
    )
    letter = drafted(rows["case"], LetterKind.CORRECTION, ON)
    for blank in (TO_FILL, "記入してください", "（補正の内容を記入してください）"):
        with pytest.raises(errors.Incomplete, match="補正を求める内容"):
            issued(letter, correction=blank)
    assert issued(letter, correction="年度を記入してください。").issued_on == ON


def test_the_requester_hears_of_a_transfer_after_the_conference_and_the_transfer(rows):
    day = ON
    outcome = decided(rows["case"], OutcomeKind.TRANSFERRED, reason="都が作成したため。")
    with pytest.raises(ValidationError, match="協議の記録がない"):
        notify_outcome(outcome, notified_on=day, **BY)
    notice = drafted(outcome.case, paper_day=day)
    with pytest.raises(ValidationError, match=r"移送書が未発出.*請求者への通知書"):
        issued(notice)
    transfer = edited(drafted(outcome.case, LetterKind.TRANSFER, day + DAY))
    given = {"number": "1", "paper_day": day + DAY, "texts": {}, "lock": transfer.lock, "actor": SYSTEM}
    issued(edit_letter(transfer, head={"to_name": "東京都知事　様"}, **given))
    with pytest.raises(ValidationError, match="移送書の日付"):
        issued(notice)
    assert issued(notice, paper_day=day + DAY).issued_on == day + DAY


def test_a_transfer_made_on_other_paper_needs_only_its_conference(rows):
    given = {"kind": OutcomeKind.TRANSFERRED, "reason": "理由", "particulars": Particulars(conferred_on=ON)}
    assert notified(rows["case"], **given).notified_on == ON


@pytest.mark.parametrize(
    ("day", "first", "words"),
    [(date(2026, 12, 15), date(2027, 1, 4), "令和9年1月4日"), (date(2025, 4, 18), date(2025, 5, 7), "令和7年5月7日")],
)
def test_an_objector_is_told_an_open_day_and_nothing_is_disclosed_before_it(rows, day, first, words):
    heard(rows["case"])
    outcome = decided(rows["case"], decided_on=day, **BY)
    notify_outcome(outcome, notified_on=day, **BY)
    letter = drafted(outcome.case, LetterKind.THIRD_PARTY_TOLD, day)
    assert text(letter, "execute_on") == words
    for wrong in ("追って連絡", str(first - DAY), str(first + (5 - first.weekday()) * DAY)):
        with pytest.raises(errors.Incomplete, match="開示を実施する日"):
            issued(letter, execute_on=wrong)
    issued(letter, execute_on=words)
    with pytest.raises(DomainError, match=words):
        executed(outcome, on=first - DAY)
    assert executed(outcome, on=first).pk


def test_a_refusal_to_say_whether_data_exists_reads_the_same_whoever_holds_any(rows):
    tax, school, found = rows["units"]["tax"], rows["units"]["school"], [Found("通報の記録", 2, [name_withheld()])]
    said = []
    for answers in (([], []), ([], found), (found, []), (found, found)):
        with rolled_back(str(answers)):
            case = held(rows["case"], *zip((tax, school), answers, strict=True))
            before = ResponsibleOrgans(case).of_notices()
            decided(case, OutcomeKind.EXISTENCE_REFUSED, reason="通報の有無が分かるため（法第78条第1項第2号）。")
            drafts = decision_letters(case)
            assert before == ResponsibleOrgans(case).of_notices() == [one.organ for one in drafts]
            said.append([decrypt_letter(one) for one in drafts])
            assert (again(case).status, warnings(drafts[0])) == ("decided", "")
            assert ("件名" in warnings(edited(drafts[0], reason="通報の記録について"))) == any(answers)
    assert [words["issuer"] for words in said[0]] == ["練馬区長", "練馬区教育委員会"]
    assert said == [said[0]] * 4


@pytest.mark.parametrize("kind", [RequestKind.CORRECTION, RequestKind.SUSPENSION])
def test_who_disclosed_the_data_decides_on_it_unless_another_is_asked(rows, kind):
    first = held(rows["case"], (rows["units"]["tax"], []), (rows["units"]["school"], [Found("指導の記録")]))
    executed(notified(first))
    for referred, issuer in ((False, "練馬区教育委員会"), (True, "練馬区長")):
        case = received(ON, kind=kind, values={"disclosure": first, "disclosed_on": ON})
        if referred:
            held(case, (rows["units"]["tax"], [Found("写し")]))
        decided(case, OutcomeKind.ACCEPTED)
        assert [decrypt_letter(one)["issuer"] for one in decision_letters(case)] == [issuer]


def test_a_refusal_without_a_ground_or_without_facts_is_questioned(rows):
    letter = drafted(decided(rows["case"], OutcomeKind.REFUSED, reason="開示できないため。").case)
    page = rows["office"].get(reverse("issue_letter", args=[letter.case_id, letter.pk])).text
    assert ("根拠の条文がありません" in page, "繰り返し" in page) == (True, True)
    reason = "法７８条１項２号に該当。隣人の発言が記録されているため。"
    sound = decided(documented(received(), Found("相談票")), OutcomeKind.REFUSED, reason=reason)
    assert warnings(drafted(sound.case)) == ""
    parts = [Found("相談票", 1, [Held("所見", "不開示情報に該当するため。", ground())])]
    assert "「所見」を" in warnings(drafted(decided(documented(received(), *parts), OutcomeKind.PARTIAL).case))
    refused = decided(documented(received(), *parts), OutcomeKind.REFUSED, reason="隣人の発言のため。")
    assert "法第78条第1項第2号" in text(drafted(refused.case), "reason")


def test_each_default_phrase_asks_for_the_facts_and_says_nothing_without_them():
    for phrase in (one["text"] for one in read_fixture("disclosures")["phrases"]):
        statute, prompt = reason_lines(phrase, "")
        assert (is_boilerplate_reason(statute), TO_FILL in prompt) == (True, True), phrase
        assert reason_lines(phrase, "隣人の発言です。", "法第1条") == [f"{statute}（法第1条）", "隣人の発言です。"]
    assert reason_lines(f"{TO_FILL}が分かるため。", "通報者") == ["通報者が分かるため。"]


def test_a_ward_in_use_gets_the_asking_phrases_and_the_ground_on_the_dead(rows):
    seed = read_fixture("disclosures")["phrases"][0]["text"]
    kept = [reference(Phrase, ground=ground(), title="例", text=one) for one in (seed.split("\n")[0], "独自の文例。")]
    update_reference_data()
    assert [Phrase.objects.get(pk=one.pk).text for one in kept] == [seed, "独自の文例。"]
    assert "死者に関する情報" in rows["office"].get(reverse("decide_request", args=[rows["case"].pk])).text
    assert "生存する個人" in rows["office"].get(reverse("receive_request")).text


def test_a_paper_proves_only_its_own_kind_of_authority():
    def receive(who, *papers):
        proofs = [Proof(proof_kind(), RECEIVED_ON), *(Proof(one, RECEIVED_ON) for one in papers)]
        values = {"requester_kind": requester_kind(who, is_representative=True)}
        return received(values=values, person={"principal_name": "見本　太郎"}, proofs=proofs)

    register, mandate = (proof_kind(Proves.AUTHORITY, name=name) for name in ("戸籍謄本", "委任状"))
    ruling = proof_kind(Proves.AUTHORITY, name="審判書", authority="statutory")
    for who, wrong, right in (
        ("任意代理人", register, mandate),
        ("任意代理人", ruling, mandate),
        ("法定代理人（未成年者）", mandate, register),
    ):
        with pytest.raises(NotProven, match=right.name):
            receive(who, wrong)
        assert receive(who, wrong, right).pk


def test_a_disclosing_letter_speaks_of_its_issuers_records_and_gives_the_costs(rows):
    reference(FeeSchedule, sheet_cost=10, payment="窓口で現金")
    reference(FeeSchedule, sheet_cost=20, payment="納付書", reduction="生活保護の受給者は免除", valid_from=ON + DAY)
    case = decided(held(rows["case"], (rows["units"]["school"], [Found("指導の記録", 3)]))).case
    for day, costs in ((ON, ["10円（全3枚で30円）", "窓口で現金"]), (ON + DAY, ["60円", "納付書", "免除"])):
        with rolled_back(str(day)):
            letter = drafted(case, paper_day=day)
            assert "開示請求について、" in decrypt_letter(letter)["lead"]
            assert [words for words in costs if words not in text(letter, "execution")] == []
    case.store_as(SYSTEM, action="load_demo", transferred_from="東京都知事", transferred_on=case.received_on)
    assert "のうち、練馬区教育委員会が保有する情報について" in decrypt_letter(drafted(case, paper_day=ON))["lead"]


def test_the_fee_of_a_request_is_recorded_with_its_reduction_and_owed_until_it_is_paid(rows):
    case, office = rows["case"], rows["office"]
    url = reverse("record_request_fee", args=[case.pk])
    assert url not in office.get(case.get_absolute_url()).text
    reference(FeeSchedule, request_fee=300, sheet_cost=10, payment="窓口で現金")
    assert url in office.get(case.get_absolute_url()).text
    waiver = {"fee_waived": 100, "waiver_reason": "生活保護を受給中"}
    for wrong in ({"fee_waived": 301}, {"waiver_reason": ""}, {"fee_waived": 300, "fee_paid_on": ON}):
        assert office.post(url, boxes(office, url) | waiver | wrong).status_code == 422
    opened = boxes(office, url)
    assert office.post(url, opened | waiver).status_code == 303
    assert office.post(url, opened).context["view"].differences
    assert (again(case).fee_owed, unfinished(again(case), ON)) == (200, ["未受領の手数料があります"])
    assert "生活保護" not in whole_database()
    assert office.post(url, boxes(office, url) | {"fee_paid_on": ON}).status_code == 303
    assert unfinished(again(case), ON) == []
    executed(notified(again(case)), fee=0, waived=30)
    assert "30円を減免" in office.get(case.get_absolute_url(), {"tab": "course"}).text


def test_the_notice_of_an_extension_stays_a_step_after_the_decision(rows):
    case = extend_request(
        rows["case"],
        extended_on=ON,
        extension_reason="確認のため。",
        lock=rows["case"].lock,
        extension_days=30,
        sends_later=False,
        **BY,
    )

    case.store_as(SYSTEM, action="load_demo", is_notice_unsent=None)  # as early releases stored it

    def step():
        (one,) = (one for one in steps_of(again(case), {"draft_letter"}, ON) if one.title == "期限の延長の通知")
        return one.done, one.optional, bool(one.button)

    outcome = decided(case)
    assert step() == (False, False, True)
    notify_outcome(outcome, notified_on=ON, **BY)
    assert step() == (False, True, True)
    issued(drafted(case, LetterKind.EXTENSION, ON))
    assert step() == (True, False, False)


def test_the_days_of_a_holiday_ordinance_move_the_terms_of_requests_only(rows):
    policy = terms()
    policy.rolls = True
    policy.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    reference(ClosedDay, name="市民の日", month=7, day=3, valid_to=date(2026, 1, 1))
    reference(ClosedDay, name="年末", month=12, day=29, is_open=True)
    assert again(rows["case"]).due_on == date(2024, 7, 4)
    moved = {
        date(2025, 7, 3): date(2025, 7, 4),
        date(2026, 7, 3): date(2026, 7, 3),
        date(2025, 12, 29): date(2025, 12, 29),
        date(2024, 12, 29): date(2025, 1, 6),  # a Sunday stays closed
    }
    assert {last: application_deadline(policy_of(rows["case"]), last - 30 * DAY) for last in moved} == moved
    assert (working_day_on_or_after(date(2025, 7, 3)), working_day_on_or_after(date(2025, 12, 29))) == (
        date(2025, 7, 3),
        date(2026, 1, 5),
    )
    assert term_end(date(2025, 4, 3), 3) == date(2025, 7, 4)
    for wrong in ({"month": 2, "day": 30}, {"month": 5, "day": 3, "is_open": True}):
        with pytest.raises(ValidationError):
            reference(ClosedDay, name="誤り", **wrong)


def test_the_days_left_and_the_calendar_count_with_the_days_of_the_ordinance(rows):
    today, office = timezone.localdate(), rows["office"]
    due_on = working_day_on_or_after(today + 20 * DAY)
    case = received(due_on - 30 * DAY)
    reference(ClosedDay, name="市民の日", month=due_on.month, day=due_on.day)
    left = OfficeDays().countdown(case.due_on, today)
    assert left.until < due_on
    for url in (case.get_absolute_url(), reverse("request_list")):
        assert left.note in office.get(url).text, url
    assert f"閉庁日のため{left.until.month}月{left.until.day}日まで" in office.get("/").text
    weeks = office.get(reverse("due_calendar"), {"month": f"{due_on:%Y-%m}"}).context["weeks"]
    assert [one["is_closed"] for week in weeks for one in week if one["day"] == due_on] == [True]
