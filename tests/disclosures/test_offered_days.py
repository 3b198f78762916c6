"""The days for a visit leave the requester the time that the head approved, however late the letter leaves."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from disclosures.letters.notified_values import notified_values_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import validation_errors
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.pages import desk_form
from tests.disclosures.test_case_page import BLANKS, SUBMIT, answered_request, office, press
from tests.dispatches.desk import TODAY, browser, dispatch_of
from tests.printing.papers import fold, text_of
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
_office, desk = shared(office)
RULE = "期間の長さを変えずに繰り下げます"


def day(offset):
    return TODAY + timedelta(offset)


def submit(desk, case, first, last, **typed):
    return press(desk.clerk, case, **SUBMIT | BLANKS | {"blank_1": day(first), "blank_2": day(last)} | typed)


@pytest.fixture
def let_pass(monkeypatch):
    def move(days):
        now = timezone.now
        monkeypatch.setattr(timezone, "now", lambda: now() + timedelta(days))

    return move


@pytest.mark.parametrize(("to_approval", "to_issue"), [(0, 0), (0, 7), (7, 0), (7, 7)])
def test_the_days_move_with_the_date_by_a_rule_that_the_head_is_shown(desk, let_pass, to_approval, to_issue):
    submit(desk, desk.case, 1, 7)
    let_pass(to_approval)
    head = browser(desk.people.head)
    page = head.get(desk.case.get_absolute_url())
    assert press(head, page).status_code == 303
    let_pass(to_issue)
    assert press(browser(desk.people.clerk), desk.case).status_code == 303
    letter, late = desk.case.letters.issued().get(), to_approval + to_issue
    assert (letter.paper_day, notified_values_of(letter).offered_days) == (day(late), (day(late + 1), day(late + 7)))
    assert RULE in page.text


def test_days_that_are_still_far_enough_stay_as_they_were_approved(desk, let_pass):
    submit(desk, desk.case, 1, 7)  # the office's usual days
    case = answered_request()
    submit(desk, case, 14, 21, number="8総第2号")
    press(desk.head, case)
    let_pass(7)
    press(browser(desk.people.clerk), case)
    assert notified_values_of(case.letters.issued().get()).offered_days == (day(14), day(21))


def test_a_draft_that_is_printed_for_an_approval_on_paper_bears_the_rule_and_the_issued_letter_does_not(desk):
    submit(desk, desk.case, 1, 7)
    url = reverse("print_letter", args=[desk.case.pk, desk.case.letters.get().pk])
    assert fold(RULE) in fold(text_of(desk.clerk.get(url).getvalue()))
    press(desk.head, desk.case)
    press(desk.clerk, desk.case)
    assert fold(RULE) not in fold(text_of(desk.clerk.get(url).getvalue()))


def test_days_that_end_on_the_date_of_the_letter_are_refused(desk):
    page = submit(desk, desk.case, 0, 0)
    assert (page.status_code, desk.case.letters.count()) == (422, 0)
    assert "来庁できる日がありません" in page.text


def test_an_issued_letter_is_not_posted_on_the_last_day_that_it_offers(desk):
    submit(desk, desk.case, 2, 7)
    press(desk.head, desk.case)
    desk.clerk.post(*desk_form(desk.clerk.get(desk.case.get_absolute_url())))
    dispatch = dispatch_of(desk.case.letters.issued().get())
    for late in (6, 7):
        with refused(DomainError, match="送付できません"):
            record_sending(dispatch, sent_on=day(late), way="letter", on=day(late), actor=SYSTEM)
    record_sending(dispatch, sent_on=day(5), way="letter", on=day(5), actor=SYSTEM)


def test_a_letter_does_not_grant_a_wished_day_that_has_passed(desk, let_pass):
    case = answered_request(values={"wished_method": "copy", "wished_on": day(2)})
    submit(desk, case, 1, 30, is_as_wished="yes")
    press(desk.head, case)
    let_pass(7)
    assert press(browser(desk.people.clerk), case).status_code == 422
    letter = case.letters.get()
    letter.paper_day = day(7)
    assert "希望する日を経過" in str(validation_errors(letter, decrypt_letter(letter)))
