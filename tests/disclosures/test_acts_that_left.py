"""An act towards somebody counts from the day on which its letter left, and not while that is back undelivered."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from disclosures.cases.services.closing import awaited_executions, close_request
from disclosures.cases.services.receiving import strike_out_request
from disclosures.cases.steps import steps_of
from disclosures.deadlines.services.corrections import ask_request_correction, settle_request_correction
from disclosures.deadlines.services.extending import extend_request, notify_mass, take_back_extension
from disclosures.deadlines.services.reminding import remind_request_ends
from disclosures.deadlines.terms import NoticeTooLate
from disclosures.decisions.services.deciding import AlreadySent, Particulars, remove_outcome, withdraw_request
from disclosures.execution.services.third_parties import answer_third_party
from disclosures.letters.services.drafts import redraft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import Letter, LetterKind, OutcomeKind, RequestStatus
from disclosures.requesters.services.deaths import record_death
from disclosures.requesters.services.people import edit_requester, person_of
from disclosures.statistics.reading import bases_of
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import WrongStage
from nerima_core.dispatches.services import issuance
from nerima_core.dispatches.services.after_issue import cancel_dispatch, record_return, record_sending, revoke_sending
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures.factories import received
from tests.disclosures.letters import drafted, edited, text, ward
from tests.disclosures.pages import whole_page
from tests.disclosures.standing import again
from tests.disclosures.steps import asked, decided, executed, heard
from tests.dispatches.desk import approved, browser, choose, dispatch_of, office
from tests.home.dashboards import tasks
from tests.incidents.pages import boxes
from tests.organization.factories import DepartmentFactory
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

NEW_ADDRESS = "転居先町9-9-9"


def day(month, number):
    return date(2027, month, number)


FIRST_END, EXTENDED_END = day(2, 17), day(3, 19)


def _desk():
    ward()
    desk = office()
    desk.case = received(day(1, 18))
    return desk


_rows, desk = shared(_desk)


@pytest.fixture
def clerk_on(desk, monkeypatch):
    """The clerk's browser on a day."""

    def visit(today):
        monkeypatch.setattr(timezone, "localdate", lambda *args, **kwargs: today)
        return browser(desk.clerk)

    return visit


def by(on):
    return {"on": on, "actor": SYSTEM}


def post(client, route, *keys, **typed):
    url = reverse(route, args=keys)
    return client.post(url, boxes(client, url) | typed)


def issue(letter, on, sends_later=False):
    letter = Letter.objects.get(pk=letter.pk)
    particulars = issuance.IssueDetails(sent_on=None if sends_later else on)
    given = {"harmless": "題名の一部であるため。", "particulars": particulars}
    return issue_letter(letter, lock=letter.lock, **given, **by(on))


def written(case, kind, on, **texts):
    return edited(drafted(again(case), kind, on), **texts)


def planned_extension(case, on=day(2, 10)):
    given = {"extension_reason": "確認のため。", "extension_days": 30, "lock": again(case).lock, "sends_later": True}
    return extend_request(case, extended_on=on, **given, **by(on))


def step(case, title, on):
    return next(one for one in steps_of(again(case), RULES, on) if one.title == title)


def is_extended(case):
    return next(one.is_extended for one in bases_of(2026)[2026].cases if one.pk == case.pk)


def test_an_extension_counts_once_its_letter_has_left_and_cannot_leave_after_the_first_term(desk, clerk_on):
    choose()
    case = desk.case
    assert post(clerk_on(day(2, 10)), "extend_request", case.pk, extension_reason="確認のため。").status_code == 303
    letter = written(case, LetterKind.EXTENSION, day(2, 10))
    approved(letter, desk, day(2, 10))
    assert (again(case).due_on, is_extended(case)) == (FIRST_END, False)
    assert "令和9年3月19日" in text(letter, "due")
    with rolled_back():
        assert remind_request_ends(day(2, 18)) == 1
        clerk = clerk_on(day(2, 22))
        assert "5日超過" in clerk.get(reverse("request_list")).text.replace("<b>", "").replace("</b>", "")
        assert "延長の通知が未送付" in whole_page(clerk, case)
        response = post(clerk, "issue_letter", case.pk, letter.pk)
        assert (response.status_code, "この通知書は送付できません" in response.text) == (422, True)
        assert again(case).due_on == FIRST_END
    dispatch = dispatch_of(issue(letter, FIRST_END))
    assert (again(case).extended_on, again(case).due_on, is_extended(case)) == (FIRST_END, EXTENDED_END, True)
    edit = post(clerk_on(FIRST_END), "extend_request", case.pk, extension_days="20")
    assert "「期限の再延長」をします" in edit.text
    for undo in (revoke_sending, cancel_dispatch):
        with rolled_back():
            undo(dispatch, reason="誤り", **by(FIRST_END))
            assert again(case).due_on == FIRST_END
            assert not step(case, "期限の延長の通知", FIRST_END).done


def test_a_notice_of_a_mass_of_documents_counts_from_the_recorded_sending(desk):
    given = {"rest_by": day(6, 30), "mass_reason": "大量のため。", "lock": desk.case.lock, "sends_later": True}
    case = notify_mass(desk.case, mass_notified_on=day(2, 10), **given, **by(day(2, 10)))
    letter = issue(written(case, LetterKind.MASS, day(2, 10)), day(2, 10), sends_later=True)
    assert again(case).due_on == FIRST_END
    with refused(NoticeTooLate):
        record_sending(dispatch_of(letter), sent_on=day(2, 18), way="letter", **by(day(2, 18)))
    record_sending(dispatch_of(letter), sent_on=day(2, 12), way="letter", **by(day(2, 18)))
    assert (again(case).mass_notified_on, again(case).due_on) == (day(2, 12), day(3, 19))
    assert step(case, "期限の特例の通知", day(2, 18)).done
    assert kinds.of(dispatch_of(letter)).marks([letter.pk]) == {}


def test_the_day_for_the_first_part_holds_until_its_decision_has_left(desk, clerk_on):
    part_by, rest_by, on = day(3, 19), day(6, 30), day(3, 15)
    given = {"rest_by": rest_by, "mass_reason": "大量のため。", "lock": desk.case.lock, "sends_later": False}
    case = notify_mass(desk.case, mass_notified_on=day(2, 10), **given, **by(day(2, 10)))
    withdraw_request(case, withdrawn_on=on, part="面接の記録", **by(on))
    decided(case, part="相談票", leaves_rest=True, decided_on=on, on=on)
    letter = written(case, LetterKind.DECISION, on)
    assert again(case).due_on == part_by
    assert "決定の期限 令和9年3月19日" in whole_page(clerk_on(on), case)
    with rolled_back():
        assert remind_request_ends(day(3, 20)) == 1
        issue(letter, day(3, 23))
        assert "期限後の通知です" in whole_page(clerk_on(day(3, 23)), case)
    dispatch = dispatch_of(issue(letter, on))
    assert again(case).due_on == rest_by
    assert "決定の期限 令和9年6月30日" in whole_page(clerk_on(on), case)
    with rolled_back():
        revoke_sending(dispatch, reason="誤り", **by(on))
        assert again(case).due_on == part_by
    record_return(dispatch, returned_on=day(3, 23), **by(day(3, 23)))
    assert again(case).due_on == rest_by


def test_an_extension_that_can_no_longer_leave_leads_to_its_removal(desk):
    case = planned_extension(desk.case)
    written(case, LetterKind.EXTENSION, day(2, 10))
    late = step(case, "期限の延長の通知", day(2, 18))
    assert (late.optional, late.button.url) == (True, reverse("take_back_extension", args=[case.pk]))


def test_an_extension_waits_for_every_holder_and_takes_no_letter_of_an_earlier_one(desk):
    case, board = desk.case, DepartmentFactory(kind="organ", name="教育委員会", parent=None)
    departments = DepartmentFactory(name="収納課"), DepartmentFactory(name="指導課", parent=board)
    asked(case, *departments, on=day(1, 18), due_on=day(1, 25))
    planned_extension(case)
    for on, end in ((day(2, 10), FIRST_END), (day(2, 12), EXTENDED_END)):
        button = current_step(steps_of(again(case), RULES, on)).button
        assert browser(desk.clerk).post(button.url, button.fields).status_code == 303
        issue(edited(Letter.objects.latest("pk")), on)
        assert again(case).due_on == end
    take_back_extension(case, reason="誤り", actor=SYSTEM)
    with refused(DomainError, "発出済みの通知書"):
        planned_extension(case, day(2, 12))
    planned_extension(case, day(2, 15))
    assert not any(one.done for one in steps_of(again(case), RULES, day(2, 15)) if "延長" in one.title)


def test_a_returned_extension_is_owed_again_and_was_in_time_by_its_first_posting(desk):
    case = planned_extension(desk.case)
    first = issue(written(case, LetterKind.EXTENSION, day(2, 10)), day(2, 10))
    record_return(dispatch_of(first), returned_on=day(2, 19), **by(day(2, 19)))
    assert again(case).due_on == FIRST_END
    second = issue(written(case, LetterKind.EXTENSION, day(2, 22)), day(2, 22))
    assert (again(case).extended_on, again(case).due_on) == (day(2, 10), EXTENDED_END)
    revoke_sending(dispatch_of(second), reason="誤り", **by(day(2, 22)))
    assert again(case).due_on == FIRST_END


def test_a_correction_stops_the_term_from_its_sending_and_needs_a_new_period_once_its_own_has_passed(desk, clerk_on):
    choose()
    case = desk.case
    post(clerk_on(day(1, 19)), "ask_request_correction", case.pk, text="年度の記載がありません。", due_on="R9.1.29")
    row, letter = case.corrections.get(), written(case, LetterKind.CORRECTION, day(1, 19))
    approved(letter, desk, day(1, 19))
    assert again(case).due_on == FIRST_END
    with refused(DomainError, "補正を求める通知が未送付"):
        decided(case, OutcomeKind.DISMISSED, reason="補正がないため。", decided_on=day(2, 2), on=day(2, 2))
    clerk = clerk_on(day(2, 2))
    response = post(clerk, "issue_letter", case.pk, letter.pk)
    assert (response.status_code, "期限を定め直し" in response.text) == (422, True)
    assert reverse("reschedule_correction", args=[case.pk, row.pk]) in whole_page(clerk, case)
    assert post(clerk, "reschedule_correction", case.pk, row.pk).status_code == 422
    assert post(clerk, "reschedule_correction", case.pk, row.pk, due_on="R9.2.12").status_code == 303
    letter = edited(redraft_letter(letter, actor=SYSTEM))
    approved(letter, desk, day(2, 2))
    assert "令和9年2月12日" in text(issue(letter, day(2, 3)), "correct_by")
    assert again(case).due_on is None
    settle_request_correction(row, corrected_on=day(2, 8), wording="", **by(day(2, 8)))
    assert again(case).due_on == day(2, 22)


def test_an_office_that_writes_elsewhere_records_the_day_and_must_say_whether_it_has_left(desk, clerk_on):
    case, clerk = desk.case, clerk_on(day(1, 25))
    with rolled_back():
        typed = {"extended_on": "R9.1.25", "extension_reason": "確認のため。", "lock": case.lock}
        page = clerk.post(reverse("extend_request", args=[case.pk]), typed)
        assert set(page.context["form"].errors) == {"sends_later", "extension_days"}
    with rolled_back():
        planned_extension(case, day(1, 20))
        post(clerk, "extend_request", case.pk, sends_later="False", extended_on="R9.1.22")
        assert (again(case).due_on, step(case, "期限の延長の通知", day(1, 25)).done) == (EXTENDED_END, True)
    given = {"text": "年度", "asked_on": day(1, 19), "due_on": day(2, 5), "sends_later": True}
    row = ask_request_correction(case, **given, **by(day(1, 19)))
    post(clerk, "reschedule_correction", case.pk, row.pk, sends_later="False", asked_on="R9.1.21")
    assert step(case, "補正の求め", day(1, 25)).done
    settle_request_correction(row, corrected_on=day(1, 25), wording="", **by(day(1, 25)))
    assert again(case).due_on == day(2, 21)
    assert "送付済みのため" in post(clerk, "reschedule_correction", case.pk, row.pk).text


def test_nothing_is_disclosed_on_a_hearing_whose_letter_never_left(desk, clerk_on):
    case = desk.case
    typed = {"name": "第三法人", "due_on": "R9.2.2", "basis": "exception", "basis_reason": "保護のため。"}
    assert post(clerk_on(day(1, 19)), "ask_third_party", case.pk, **typed).status_code == 303
    row, letter = case.third_parties.get(), written(case, LetterKind.THIRD_PARTY, day(1, 19))
    special = {"reason": "保護のため。", "particulars": Particulars(basis="exception")}
    with refused(DomainError, "意見照会書が未送付"):
        decided(case, decided_on=day(2, 4), on=day(2, 4), **special)
    with refused(ValidationError, "未送付"):
        answer_third_party(row, answered_on=day(2, 4), opposes=False, opinion="", **by(day(2, 4)))
    assert step(case, "第三者1への意見照会", day(2, 4)).button
    assert "回答の期間は3日です" in clerk_on(day(1, 30)).get(letter.get_absolute_url()).text
    for late in (day(2, 2), day(2, 4)):
        with refused(DomainError, "期限を定め直し"):
            issue(letter, late)
    issue(letter, day(1, 21))
    assert case.third_parties.get().asked_on == day(1, 21)
    assert decided(case, decided_on=day(2, 4), on=day(2, 4), **special).pk


def test_a_returned_decision_is_sent_again_to_the_new_address_and_its_days_run_from_then(desk, clerk_on):
    case = decided(desk.case, decided_on=day(1, 25), on=day(1, 25)).case
    offer = "・事務所で実施できる日　令和9年1月26日から令和9年3月31日まで"
    first = issue(written(case, LetterKind.DECISION, day(1, 25), execution=offer), day(1, 25))
    assert "令和9年2月24日" in text(first, "application")
    clerk, key = clerk_on(day(2, 1)), dispatch_of(first).pk
    assert post(clerk, "record_return", key, returned_on="R9.1.24").status_code == 422
    assert post(clerk, "record_return", key).status_code == 303
    for url in (first.get_absolute_url(), reverse("dispatch_list")):
        assert "令和9年1月25日送付、令和9年2月1日返戻" in clerk.get(url).text
    assert tasks(desk.clerk, "papers_to_send")[0].state[1] == "返戻"
    assert (awaited_executions(again(case)), remind_request_ends(day(2, 18))) == ([], 0)
    with refused(AlreadySent):
        remove_outcome(case.outcomes.get(), reason="誤り", actor=SYSTEM)
    with refused(WrongStage, "再送の書類"):
        record_sending(dispatch_of(first), sent_on=day(2, 1), way="letter", **by(day(2, 1)))
    edit_requester(case, person=person_of(case) | {"address": NEW_ADDRESS}, lock=again(case).lock, actor=SYSTEM)
    owed = current_step(steps_of(again(case), RULES, day(2, 2)))
    assert (owed.title, "返戻" in owed.note) == ("決定の通知", True)
    clerk.post(owed.button.url, owed.button.fields)
    second = issue(edited(redraft_letter(Letter.objects.latest("pk"), actor=SYSTEM), number="6総第2号"), day(2, 2))
    words = decrypt_letter(second)
    assert (words["to_address"], "返戻" in words["lead"], "誤り" in words["lead"]) == (NEW_ADDRESS, True, False)
    assert "令和9年3月4日" in text(second, "application")
    assert [one.apply_by for one in awaited_executions(again(case))] == [day(3, 4)]
    assert (dispatch_of(first).returned_days, first.stage) == ([(day(1, 25), day(2, 1))], "replaced")


def test_a_return_reopens_a_closed_request_and_leaves_a_day_on_which_an_execution_rests(desk):
    outcome = decided(desk.case, decided_on=day(1, 25), on=day(1, 25))
    letter = issue(written(desk.case, LetterKind.DECISION, day(1, 25)), day(1, 25))
    executed(outcome, on=day(1, 26), fee=0)
    close_request(desk.case, retention_years=1, **by(day(1, 26)))
    record_return(dispatch_of(letter), returned_on=day(2, 1), **by(day(2, 1)))
    assert (again(desk.case).status, desk.case.outcomes.get().notified_on) == (RequestStatus.DECIDED, day(1, 25))


def returned_decision(case):
    decided(case, decided_on=day(1, 25), on=day(1, 25))
    letter = issue(written(case, LetterKind.DECISION, day(1, 25)), day(1, 25))
    return record_return(dispatch_of(letter), returned_on=day(2, 1), **by(day(2, 1)))


def test_a_returned_letter_that_is_not_sent_again_was_still_posted(desk):
    case, dispatch = desk.case, returned_decision(desk.case)
    links = [one.url for one in step(case, "決定の通知", day(2, 2)).links]
    assert reverse("cancel_dispatch", args=[dispatch.pk]) in links
    cancel_dispatch(dispatch, reason="公示送達のため", **by(day(2, 2)))
    assert remind_request_ends(day(2, 18)) == 0
    with refused(DomainError, "相手方に行った手続"):
        strike_out_request(again(case), reason="誤り", **by(day(2, 2)))


def test_nobody_is_asked_to_send_a_letter_to_the_dead(desk):
    case, dispatch = desk.case, returned_decision(desk.case)
    record_death(again(case), death_known_on=day(2, 2), **by(day(2, 2)))
    task = tasks(desk.clerk, "papers_to_send")[0]
    assert (task.button, task.detail) == ("書類を確認", "本人死亡")
    assert current_step(steps_of(again(case), RULES, day(2, 2))).title == "書類の取消し（決定通知書）"
    cancel_dispatch(dispatch, reason="本人の死亡のため", **by(day(2, 2)))
    assert close_request(again(case), retention_years=1, **by(day(2, 2))).closed_on


def test_a_returned_extension_leads_the_work_until_a_decision_rests_on_it(desk):
    case = planned_extension(desk.case)
    dispatch = dispatch_of(issue(written(case, LetterKind.EXTENSION, day(2, 15)), day(2, 15)))
    with rolled_back():
        record_return(dispatch, returned_on=day(2, 22), **by(day(2, 22)))
        owed = current_step(steps_of(again(case), RULES, day(2, 22)))
        assert (owed.title, "返戻" in owed.note) == ("期限の延長の通知", True)
    decided(again(case), decided_on=day(2, 19), on=day(2, 19))
    record_return(dispatch, returned_on=day(2, 22), **by(day(2, 22)))
    cancel_dispatch(dispatch, reason="決定済みのため", **by(day(2, 22)))
    assert (again(case).due_on, is_extended(case)) == (EXTENDED_END, True)


def test_the_page_asks_before_it_erases_an_act_that_has_left(desk, clerk_on):
    case, clerk = planned_extension(desk.case), clerk_on(day(2, 15))
    with rolled_back():
        assert post(clerk, "take_back_extension", case.pk, reason="誤り").status_code == 303
    issue(written(case, LetterKind.EXTENSION, day(2, 15)), day(2, 15))
    late = post(clerk, "correct_request_day", case.pk, received_on="R9.1.12", reason="誤り")
    assert (late.status_code, "先にその登録を取り消します" in late.text) == (422, True)
    given = {"text": "年度", "asked_on": day(1, 19), "due_on": None, "sends_later": False}
    for route, rows in {
        "remove_third_party": [heard(case, answers=False, on=day(1, 19)).pk],
        "take_back_request_correction": [ask_request_correction(case, **given, **by(day(2, 15))).pk],
        "take_back_extension": [],
    }.items():
        assert "通知済みの手続" in post(clerk, route, case.pk, *rows, reason="誤り").text
        assert post(clerk, route, case.pk, *rows, reason="誤り", is_false_entry="on").status_code == 303


def test_a_decision_cannot_leave_once_the_days_that_it_gives_have_passed(desk):
    decided(desk.case, decided_on=day(1, 25), on=day(1, 25))
    letter = issue(written(desk.case, LetterKind.DECISION, day(1, 25)), day(1, 25), sends_later=True)
    with refused(DomainError, "令和9年2月24日のため"):
        record_sending(dispatch_of(letter), sent_on=day(2, 25), way="letter", **by(day(2, 25)))


@pytest.mark.parametrize("kind", [LetterKind.DECISION, LetterKind.TRANSFER])
def test_the_deadline_runs_until_a_decision_or_a_transfer_has_left(desk, clerk_on, kind):
    transfer = {"kind": OutcomeKind.TRANSFERRED, "particulars": Particulars(transferred_to="見本県知事")}
    given = transfer if kind == LetterKind.TRANSFER else {"kind": OutcomeKind.ABSENT}
    case = decided(desk.case, reason="理由", decided_on=day(2, 10), on=day(2, 10), **given).case
    clerk = clerk_on(day(2, 22))

    def overdue():
        pages = [clerk.get(url).text for url in (reverse("request_list"), case.get_absolute_url())]
        with rolled_back():
            return (
                ["超過" in page for page in pages],
                bool(tasks(desk.clerk, "requests")),
                remind_request_ends(day(2, 22)),
            )

    assert overdue() == ([True, True], True, 1)
    issue(written(case, kind, day(2, 22)), day(2, 22))
    assert overdue() == ([False, False], False, 0)
    assert ("期限後の通知" in whole_page(clerk, case)) == (kind == LetterKind.DECISION)


def test_an_unanswered_correction_is_asked_for_again_and_the_term_stands_still_from_the_first_letter(desk, clerk_on):
    choose()
    case = desk.case
    post(clerk_on(day(1, 19)), "ask_request_correction", case.pk, text="住民票の写し", due_on="R9.1.26")
    row = case.corrections.get()
    first = written(case, LetterKind.CORRECTION, day(1, 19))
    approved(first, desk, day(1, 19))
    issue(first, day(1, 19))
    clerk = clerk_on(day(1, 28))
    page = whole_page(clerk, case)
    assert reverse("reschedule_correction", args=[case.pk, row.pk]) in page
    assert reverse("ask_request_correction", args=[case.pk]) not in page
    for _ in range(2):
        assert post(clerk, "reschedule_correction", case.pk, row.pk, due_on="R9.2.10").status_code == 303
    assert "令和9年1月26日" in case.notes.get().opened("text")
    assert current_step(steps_of(again(case), RULES, day(1, 28))).title == "再度の補正の求め"
    assert [task.since for task in tasks(desk.clerk, "requests", day(1, 28))] == [day(1, 28)]
    with rolled_back():
        post(clerk, "reschedule_correction", case.pk, row.pk, sends_later="False")
        assert step(case, "再度の補正の求め", day(1, 28)).done
    second = written(case, LetterKind.CORRECTION, day(1, 28))
    approved(second, desk, day(1, 29))
    second = issue(second, day(1, 29))
    assert "令和9年1月19日に求めた補正" in decrypt_letter(second)["lead"]
    assert (second.paper_day, text(second, "correct_by")) == (day(1, 29), "令和9年2月10日")
    assert "1月29日" in step(case, "再度の補正の求め", day(1, 29)).note
    assert post(clerk_on(day(1, 29)), "reschedule_correction", case.pk, row.pk, due_on="R9.2.3").status_code == 422
    assert step(case, "補正", day(1, 29)).wait.until == day(2, 10)
    settle_request_correction(row, corrected_on=day(2, 8), wording="", **by(day(2, 8)))
    assert again(case).due_on == day(3, 9)
