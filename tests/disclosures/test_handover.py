"""From the notice to the handing over, through the pages: the 申出, the money, the posting and a return."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.cases.open_points import with_waits
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.services.corrections import ask_request_correction
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.execution.services.payments import record_payment
from disclosures.execution.services.returns import record_copy_return
from disclosures.execution.services.third_parties import tell_third_party
from disclosures.letters.facts import last_day_to_apply_on
from disclosures.letters.notified_values import notified_values_of
from disclosures.letters.services.issuance import set_day
from disclosures.models import DisclosureRequest, Execution, ExecutionPolicy, FeeSchedule
from disclosures.statistics.breakdowns import breakdowns
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_privacy.home.inbox import inbox_of
from tests.disclosures.factories import PERSON, received, reference
from tests.disclosures.letters import drafted, edited, text
from tests.disclosures.standing import again, row_of
from tests.disclosures.steps import ON, TITLE, asked, decided, documented, executed, heard, name_withheld, notified
from tests.disclosures.test_case_page import BLANKS, answered_request, office, press
from tests.disclosures.test_law_requests import won
from tests.dispatches.desk import TODAY, choose
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
_office, desk = shared(office)
AT_THE_COUNTER = {"identity_proof": "licence", "retention_years": "5"}


def notified_at_the_desk(method="copy", documents=None):
    """Return a request for 12 sheets, or for `documents`, whose notice of a full disclosure was posted today."""
    choose(Mode.NONE)
    clerk = Visitor(person(Role.OFFICE, Department.objects.get(name="情報公開課")))
    case = answered_request(Found(TITLE, 12), values={"wished_method": method})
    if documents:
        page = clerk.open(reverse("edit_documents", args=[case.pk]))
        clerk.press(page, page.primary()[0], documents)
    press(clerk.client, case, kind="full", is_as_wished="yes", number="8総第1号", **BLANKS)
    press(clerk.client, case)
    end_transaction()
    return case


def paid_for_posting():
    case = notified_at_the_desk("sending")
    record_payment(case.outcomes.get(), amount=230, paid_on=TODAY, seen=0, on=TODAY, actor=SYSTEM)
    end_transaction()
    return case


class Officer:
    """The officer works on one request, by the words on its buttons."""

    def __init__(self, desk, case, monkeypatch):
        self.desk = desk
        self.monkeypatch = monkeypatch
        self.visitor = Visitor(desk.people.clerk)
        self.case = case
        self.open_page = None

    def let_pass(self, days):
        now = timezone.now
        self.monkeypatch.setattr(timezone, "now", lambda: now() + timedelta(days))
        self.visitor = Visitor(self.desk.people.clerk)
        self.open_page = None

    def page(self):
        """Return the request's page. As in a browser, one that is open does not show a later call of a service."""
        url = self.case.get_absolute_url()
        if self.open_page is None or self.open_page.url != url:
            self.open_page = self.visitor.open(url)
        return self.open_page

    def press(self, *labels, page=None, **typed):
        page = page or self.page()
        for label in labels:
            buttons = [button for button in page.buttons() if words_of(button).startswith(label)]
            assert buttons, (label, str(page))
            page = self.visitor.press(page, buttons[0], typed)
        self.open_page = None
        return page

    def record(self, *labels, **typed):
        page = self.press(*labels, **typed)
        assert page.status == 200, str(page)
        self.open_page = page

    def undo(self, route, row, **typed):
        self.open_page = None
        page = self.visitor.open(reverse(route, args=[self.case.pk, row.pk]))
        return self.visitor.press(page, page.primary()[0], {"reason": "誤りのため", **typed})

    def printed(self, label):
        return fold(text_of(self.press(label).response.content))

    def step(self):
        return words_of(self.page().root.xpath("//*[@aria-current='step']")[0])

    def chip(self):
        return words_of(self.page().root.xpath("//*[@class='head']/*[contains(@class, 'chip')]")[0])

    def home(self):
        """Return the verbs of the request's tasks, and the states under which it is awaited."""
        inbox = inbox_of(self.desk.people.clerk, timezone.localdate())
        piles = ([deed.task for row in pile.rows for deed in (row, *row.following)] for pile in inbox)
        own, awaited = ([task for task in pile if task.title == str(self.case)] for pile in piles)
        return [task.verb for task in own], [task.state[1] for task in awaited]

    def figures(self):
        """Return the year's copies, sheets and yen."""
        return [cell.count for cell in breakdowns(self.case.fiscal_year)[0].total.cells[-3:]]

    def post_paid_copies(self, **typed):
        self.record("費用が届いた", "費用の受領を登録")
        self.post_copies(**typed)

    def post_copies(self, **typed):
        self.record("写しの送付を登録", way="restricted", tracking_number="1234-5678", **typed)

    def take_return(self):
        page = self.press("送付した書類や写しが戻ってきた")
        assert self.press("返戻を登録", page=page).status == 422
        self.record("返戻を登録", page=page, posting=f"copies-{self.case.executions.last().pk}")


@pytest.fixture
def case(desk):
    return desk.case


@pytest.fixture
def officer(desk, case, monkeypatch):
    return Officer(desk, case, monkeypatch)


def test_the_making_of_copies_is_not_listed_after_their_posting(officer):
    officer.case = documented(received(), Found(TITLE, 2, [name_withheld()]))
    notified(officer.case, kind="partial", on=TODAY, decided_on=TODAY)
    officer.record("方法や日の申出があった", "申出を登録", method="sending", postage="0", copy_cost="0")
    assert all(words in officer.step() for words in ("写しの送付", "先に写しを作成", "原本を添付"))
    assert "紙で作成するときは不要" not in officer.page().response.text


def test_the_register_shows_the_true_handing_over_and_can_be_narrowed_and_counted_by_it(officer):
    outcome = notified()
    posting = executed(outcome, method="sending", fee=230, paid_on=ON)
    record_copy_return(posting, returned_on=ON, on=ON, actor=SYSTEM)
    executed(outcome, on=ON + timedelta(7), fee=0)
    columns = ["開示を実施した日", "実施の方法", "費用（円）"]
    page = officer.visitor.open(reverse("request_list", query={"q": outcome.case.number, "columns": columns}))
    (row,) = map(words_of, page.root.xpath("//main//tbody/tr"))
    assert all(words in row for words in ("20", "写しの交付（窓口）", "230")), row
    assert {officer.visitor.open(reverse("request_list", query={"tally": name})).status for name in columns} == {200}


WITH_A_RECORDING = {
    "documents.title": ["相談記録", "相談の録音"],
    "documents.pages": ["6", ""],
    "documents.colour_pages": ["2", ""],
    "documents.discs": ["", "1"],
}


def test_letter_receipt_and_figures_agree_on_colour_sheets_and_a_disc(officer):
    reference(FeeSchedule, sheet_cost=10, colour_cost=50, disc_cost=100, payment="窓口", valid_from=TODAY)
    reference(
        FeeSchedule, sheet_cost=20, colour_cost=80, disc_cost=200, payment="改定", valid_from=TODAY + timedelta(2)
    )
    officer.case = notified_at_the_desk(documents=WITH_A_RECORDING)
    offer = text(officer.case.letters.get(), "execution")
    assert all(words in offer for words in ("光ディスクに複写", "白黒4枚", "カラー2枚", "光ディスク1枚", "合計240円"))
    officer.let_pass(5)
    officer.record("請求者が来庁した", "写しの交付を登録", payment="received", **AT_THE_COUNTER)
    assert all(fold(words) in officer.printed("領収書") for words in ("240円", "カラー2枚"))
    assert officer.figures() == [1, 6, 240]


def test_a_recording_needs_no_pdf_and_a_price_that_is_not_set_is_asked_for(officer):
    officer.case = notified_at_the_desk(documents=WITH_A_RECORDING)
    assert "合計" not in text(officer.case.letters.get(), "execution")
    recording = officer.case.documents.last()
    typed = {"method": "online", "documents": [recording.pk], "sheets": "", "colour_sheets": ""}
    page = officer.press("請求者が来庁した", "写しの交付を登録", **typed)
    assert "費用を入力してください" in page.response.text
    officer.record("電子データの提供を登録", page=page, fee="100", payment="received")
    assert list(officer.case.executions.values_list("discs", "fee", "handovers__document")) == [(1, 100, recording.pk)]


def test_each_decision_has_its_own_money_and_a_wait_hides_no_task(officer):
    case = officer.case = answered_request(Found("相談票", 3), Found("受付簿", 5))
    first, second = (notified(again(case), TODAY, documents=[row], decided_on=TODAY) for row in case.documents.all())
    for route, typed in (("record_application", {"method": "sending", "postage": "110"}), ("record_payment", {})):
        page = officer.visitor.open(reverse(route, args=[case.pk, second.pk]))
        officer.visitor.press(page, page.primary()[0], typed)
    assert officer.home() == (["写しを送付する"], [])
    assert executed(first, on=TODAY).paid_on is None
    officer.record("写しの送付を登録", way="letter")
    assert list(second.executions.values_list("fee", "paid_on")) == [(160, TODAY)]


def test_after_a_ruling_letter_and_desk_charge_only_the_document_that_has_changed(officer):
    choose(Mode.NONE)
    case = officer.case = documented(received(), Found("相談票", 3, [name_withheld()]), Found("受付簿", 5))
    outcome = notified(case, kind="partial")
    executed(outcome, sheets=8, fee=80, paid_on=ON)
    redecide_appeal(won(outcome), kind="full", decided_on=TODAY, notified_on=TODAY, on=TODAY, actor=SYSTEM)
    with rolled_back():
        letter = drafted(again(case), paper_day=TODAY, appeal=case.appeals.get())
        assert "全3枚で30円" in text(letter, "execution")
    officer.record("方法や日の申出があった", "申出を登録", method="sending", postage="110")
    officer.post_paid_copies()
    officer.take_return()
    assert officer.home() == (["返戻された写しの受取方法を確認する"], [])
    assert officer.figures() == [1, 8, 80 + 140]


def test_the_two_weeks_of_a_third_party_are_a_wait_only_once_it_is_told(officer):
    case = officer.case = received()
    party = heard(case)
    notified(case, TODAY, decided_on=TODAY)
    assert officer.home()[1] == []
    tell_third_party(party, told_on=TODAY, on=TODAY, actor=SYSTEM)
    assert (officer.chip(), officer.home()) == ("期間の経過待ち", ([], ["期間の経過待ち"]))


def test_a_letter_is_not_sent_by_a_way_that_nobody_chose(officer):
    choose(Mode.NONE)
    press(officer.desk.clerk, officer.case, kind="full", is_as_wished="yes", number="8総第1号", **BLANKS)
    officer.press("発出してPDFを作成")
    assert list(officer.press("送付を登録").response.context["form"].errors) == ["way"]
    assert officer.case.outcomes.get().notified_on is None


def awaits_correction(case):
    ask_request_correction(case, text="年度", asked_on=TODAY, due_on=None, sends_later=False, on=TODAY, actor=SYSTEM)


def awaits_answer(case):
    (referral,) = asked(case, on=TODAY, due_on=TODAY + timedelta(7))
    person(Role.CLERK, referral.department)  # without an account there, the answer is the office's task


def awaits_opinion(case):
    heard(case, answers=False, on=TODAY).store_as(SYSTEM, action="edit_request", is_notice_unsent=False)


@pytest.mark.parametrize(
    ("state", "begin"),
    [
        ("補正待ち", awaits_correction),
        ("回答待ち", awaits_answer),
        ("意見書待ち", awaits_opinion),
        ("申出待ち", lambda case: notified(case, TODAY, decided_on=TODAY)),
    ],
)
def test_a_wait_shows_no_form_and_becomes_a_task_after_its_day(officer, state, begin):
    if begin is not awaits_opinion:
        officer.case = received(TODAY)
    begin(officer.case)
    assert (officer.chip(), officer.home()) == (state, ([], [state]))
    assert "を待っています" in officer.step()
    assert not officer.page().root.xpath("//form[@id='page-form']")
    officer.let_pass(40)
    assert [len(pile) for pile in officer.home()] == [1, 0]


def test_a_visit_is_awaited_for_as_long_as_the_letter_offers_days(officer, monkeypatch):
    monkeypatch.setitem(BLANKS, "blank_2", str(TODAY + timedelta(45)))
    officer.case = notified_at_the_desk()
    officer.let_pass(44)
    assert officer.home() == ([], ["来庁待ち"])
    officer.let_pass(2)
    assert officer.home() == (["来庁のない請求者に連絡する"], [])


class TestCopiesAtTheCounter:
    _rows, case = shared(notified_at_the_desk, scope="class")

    def test_a_cost_that_the_page_did_not_show_does_not_count_as_told(self, officer):
        outcome = officer.case.outcomes.get()
        officer.record("方法や日の申出があった", "申出を登録", method="sending")
        page = officer.press("費用を知らせた")
        application = officer.visitor.open(reverse("record_application", args=[officer.case.pk, outcome.pk]))
        officer.record("申出を登録", page=application, method="sending", postage="500")
        refused = officer.press("金額と納付方法を知らせた", page=page)
        assert again(officer.case).told_cost != 620
        assert "620円" in refused.response.text
        officer.record("金額と納付方法を知らせた", page=refused)
        assert again(officer.case).told_cost == 620

    def test_copies_that_are_asked_for_by_post_wait_for_the_money_and_are_then_a_task(self, officer):
        assert (officer.chip(), officer.home()) == ("来庁待ち", ([], ["来庁待ち"]))
        assert officer.press("方法や日の申出があった", "申出を登録").status == 422
        officer.record("方法や日の申出があった", "申出を登録", method="sending")
        assert (officer.chip(), officer.home()) == ("納付待ち", (["請求者に費用を知らせる"], []))
        assert "230円" in officer.step()
        assert "（申出は不要です）" not in officer.page().response.text
        notice = officer.printed("費用のお知らせ")
        assert all(
            fold(words) in notice for words in (PERSON["name"], "120円", "110円", "230円", "窓口で納付", "問合せ先")
        )
        assert fold(PERSON["address"]) in notice
        officer.record("費用を知らせた", "金額と納付方法を知らせた")
        assert officer.home() == ([], ["納付待ち"])
        assert officer.page().root.xpath("//a[contains(@class, 'btn')][.='費用のお知らせを印刷']")
        officer.let_pass(14)
        officer.record("費用が届いた", "費用の受領を登録")
        assert officer.home() == (["写しを送付する"], [])
        receipt = officer.printed("領収書を印刷")
        assert all(fold(words) in receipt for words in ("12枚", "うち送付の費用110円"))
        officer.let_pass(1)
        assert officer.press("写しの送付を登録").status == 422
        officer.record("写しの送付を登録", way="letter", retention_years="5")
        execution = officer.case.executions.get()
        days = [execution.application.applied_on, execution.paid_on, execution.executed_on]
        assert [(day - TODAY).days for day in days] == [0, 14, 15]
        assert (officer.chip(), officer.figures()) == ("終了", [1, 12, 230])
        assert officer.printed("領収書を印刷") == receipt
        assert "原本を添付" not in officer.page().response.text

    def test_a_notice_that_leaves_late_still_leaves_time_for_the_post(self, officer):
        ExecutionPolicy.objects.get().store_as(SYSTEM, action="load_demo", first_day=3)
        letter = drafted(again(decided(received()).case), paper_day=ON)
        last_day = last_day_to_apply_on(letter.case, ON)
        offer = f"・事務所で実施できる日　{format_date(ON + timedelta(3))}から{format_date(last_day)}まで"
        lines = [offer if "実施できる日" in line else line for line in text(letter, "execution").splitlines()]
        letter = edited(edited(letter, execution="\n".join(lines)), purpose="相談のため")
        set_day(letter, ON + timedelta(4))
        assert f"{format_date(ON + timedelta(7))}から" in text(letter, "execution")
        assert (
            notified_values_of(letter).offered_days[-1]
            >= last_day_to_apply_on(letter.case, letter.paper_day)
            > last_day
        )
        assert f"から{format_date(OfficeDays().open_day(last_day + timedelta(4)))}まで" in text(letter, "execution")

    def test_the_untouched_form_records_nothing_and_an_early_day_is_asked_about(self, officer):
        page = officer.press("請求者が来庁した", "写しの交付を登録")
        assert set(page.response.context["form"].errors) == {"identity_proof", "payment", "is_early_confirmed"}
        officer.record("写しの交付を登録", page=page, payment="unpaid", is_early_confirmed="on", **AT_THE_COUNTER)
        assert (officer.chip(), officer.home()) == ("納付待ち", ([], ["納付待ち"]))
        officer.let_pass(31)
        assert officer.home() == (["費用の納付を督促する"], [])
        officer.record("費用を減免した", "費用の減免を登録", amount="100")
        officer.record("費用が届いた", "費用の受領を登録")
        assert (officer.figures(), officer.home()) == ([1, 12, 20], (["請求を終了する"], []))

    def test_undoing_one_entry_leaves_the_others(self, officer):
        case = officer.case
        officer.record("方法や日の申出があった", "申出を登録", method="sending")
        officer.post_paid_copies()
        officer.undo("remove_execution", case.executions.get())
        assert officer.home() == (["写しを送付する"], [])
        officer.record("写しの送付を登録", way="letter")
        officer.undo("remove_application", case.applications.get())
        assert case.executions.standing().get().paid_on == TODAY
        officer.undo("remove_payment", case.payments.get())
        assert (case.executions.standing().get().paid_on, officer.chip()) == (None, "納付待ち")

    def test_the_cost_follows_typed_sheets_in_one_press(self, officer):
        officer.let_pass(5)
        officer.record("請求者が来庁した", "写しの交付を登録", sheets="3", payment="received", **AT_THE_COUNTER)
        assert (officer.figures(), officer.case.payments.get().amount) == ([1, 3, 30], 30)


class TestCopiesByPost:
    _rows, case = shared(partial(notified_at_the_desk, "sending"), scope="class")

    def test_paid_copies_are_due_within_the_days_that_the_notice_promised(self, officer):
        ExecutionPolicy.objects.get().store_as(SYSTEM, action="load_demo", preparation_days=20)
        officer.let_pass(14)
        officer.record("費用が届いた", "費用の受領を登録")
        own, _awaited = inbox_of(officer.desk.people.clerk, timezone.localdate())
        targets = [row.task.target for row in own.rows if row.task.title == str(officer.case)]
        assert targets == [OfficeDays().open_day(TODAY + timedelta(14 + 3))]
        assert "原本を添付" in officer.page().response.text

    def test_money_that_was_entered_with_its_execution_can_outlast_it(self, officer):
        as_stored = {"method": "sending", "executed_on": TODAY, "fee": 230, "paid_on": TODAY}
        execution = row_of(officer.case, Execution, outcome=officer.case.outcomes.get(), **as_stored)
        assert officer.undo("remove_execution", execution).status == 422
        officer.undo("remove_execution", execution, payment="kept")
        assert officer.home() == (["写しを送付する"], [])

    def test_postage_that_was_not_needed_is_refunded_and_a_payment_is_entered_once(self, officer):
        page = officer.visitor.open(reverse("record_payment", args=[officer.case.pk, officer.case.outcomes.get().pk]))
        other_tab = officer.visitor.open(page.url)
        assert [officer.press("費用の受領を登録", page=tab).status for tab in (page, other_tab)] == [200, 422]
        receipt = officer.printed("領収書を印刷")
        officer.let_pass(5)
        assert "110円を還付します" in officer.press("請求者が来庁した").response.text
        officer.record("請求者が来庁した", "写しの交付を登録", **AT_THE_COUNTER)
        assert officer.home() == (["過納の費用を還付する"], [])
        assert officer.printed("領収書を印刷") == receipt
        assert with_waits(DisclosureRequest.objects.filter(pk=officer.case.pk)).get().waits_for == "refund"
        assert officer.press("費用の還付を登録", amount="111").status == 422
        officer.record("費用の還付を登録", retention_years="5")
        assert (officer.figures(), officer.chip()) == ([1, 12, 120], "終了")

    def test_nothing_is_shown_or_given_at_the_counter_without_a_check_of_identity(self, officer):
        outcome = officer.case.outcomes.get()
        address = reverse("execute_disclosure", args=[officer.case.pk, outcome.pk])
        for method in ("reading", "copy", "both"):
            values = {"method": method, "executed_on": TODAY, "fee": 0}
            assert officer.visitor.client.post(address, values).status_code == 422
            with refused(ValidationError, match="本人確認"):
                executed(outcome, on=TODAY, method=method, identity_proof="")


class TestPaidCopies:
    _rows, case = shared(paid_for_posting, scope="class")

    def test_copies_that_come_back_are_owed_again_and_paid_for_once(self, officer):
        officer.post_copies(retention_years="5")
        assert officer.chip() == "終了"
        officer.let_pass(40)
        officer.take_return()
        assert officer.home() == (["返戻された写しの受取方法を確認する"], [])
        assert officer.case.letters.get().sent_on == TODAY
        officer.let_pass(7)
        officer.record("請求者が来庁した", "写しの交付を登録", **AT_THE_COUNTER)
        assert (officer.chip(), officer.figures()) == ("終了", [1, 12, 230])
        assert [payment.amount for payment in officer.case.payments.all()] == [230]
        course = words_of(officer.page().root.get_element_by_id("course"))
        assert all(words in course for words in ("1234-5678", "返戻", format_date(TODAY + timedelta(47))))

    def test_copies_that_are_posted_again_cost_the_postage_alone(self, officer):
        officer.post_copies()
        officer.take_return()
        officer.record("方法や日の申出があった", "申出を登録", method="sending", postage="140")
        officer.post_paid_copies()
        assert officer.figures() == [1, 12, 370]
        assert officer.undo("revoke_copy_return", officer.case.executions.first()).status == 422

    def test_copies_go_to_where_the_requester_has_moved(self, officer):
        shown = officer.press("請求者が転居した", "表示")
        officer.visitor.press(shown, shown.primary()[0], {"address": "見本市転居先町1-1"})
        assert "住所が変わりました" in officer.step()
        label = officer.printed("宛名を印刷")
        assert (fold("見本市転居先町1-1") in label, fold(PERSON["address"]) in label) == (True, False)
        assert "請求者の住所を変更しました" in words_of(officer.page().root.get_element_by_id("course"))

    def test_giving_up_copies_that_are_paid_for_names_the_money_and_leads_to_its_refund(self, officer):
        assert "230円が、実施に充てられていません" in officer.press("交付せずに終了").response.text
        officer.record("交付せずに終了", "還付を登録", "費用の還付を登録")
        assert "充てられていません" not in officer.press("交付せずに終了").response.text

    def test_money_passes_to_the_decision_that_replaces_its_own(self, officer):
        outcome = officer.case.outcomes.get()
        revise_outcome(outcome, revision="change", revision_reason="誤り", on=TODAY, actor=SYSTEM)
        changed = notified(again(officer.case), TODAY, decided_on=TODAY)
        assert executed(changed, on=TODAY, method="sending", fee=230).paid_on == TODAY

    def test_paid_copies_stay_a_task_during_the_requesters_appeal(self, officer):
        outcome = officer.case.outcomes.get()
        file_appeal(outcome, filed_on=TODAY, claim="他の文書の開示を求める。", on=TODAY, actor=SYSTEM)
        assert officer.home() == (["写しを送付する"], [])


class TestAfterAReading:
    _rows, case = shared(partial(notified_at_the_desk, "reading"), scope="class")

    def test_copies_can_be_asked_for_after_a_reading(self, officer):
        officer.let_pass(5)
        officer.record("請求者が来庁した", "閲覧を登録", identity_proof="other")
        officer.record("実施の方法や日の申出があった", "申出を登録", method="sending")
        assert officer.home() == (["請求者に費用を知らせる"], [])
        officer.post_paid_copies()
        assert officer.figures() == [1, 12, 230]

    def test_some_sheets_that_are_asked_for_after_a_reading_are_counted_by_the_officer(self, officer):
        officer.let_pass(5)
        officer.record("請求者が来庁した", "閲覧を登録", **AT_THE_COUNTER)
        page = officer.press("閲覧の後に、写しの申出があった")
        officer.visitor.press(page, page.primary()[0], {"reason": "写しの申出のため"})
        officer.record("実施の方法や日の申出があった", "申出を登録", method="copy", copy_cost="50")
        assert "50円（一部の写し）" in officer.step()
        page = officer.press("請求者が来庁した", "写しの交付を登録", payment="received", **AT_THE_COUNTER)
        assert set(page.response.context["form"].errors) == {"sheets"}
        officer.record("写しの交付を登録", page=page, sheets="5")
        assert officer.figures() == [1, 5, 50]
