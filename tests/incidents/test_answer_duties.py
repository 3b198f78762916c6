"""報告義務の判定: each head is asked by the law of the day of knowing, answered with reasons, and kept as it was."""

from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services import reporting
from incidents.cases.step_helpers import tab_url
from incidents.duties import found_heads
from incidents.duties.services.duties import answer_duties
from incidents.duties.standing import duties_of
from incidents.models import DutyAnswer, DutyReply, LeakPolicy
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.incidents.factories import answered, edited, known, reported, sent
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db

DAY = date(2024, 5, 10)
YES, NO, UNKNOWN = DutyReply.YES, DutyReply.NO, DutyReply.UNKNOWN


_case, incident = shared(known)
_office, office = shared(partial(signed_in, Role.OFFICE))


def url(incident):
    return reverse("answer_duties", args=[incident.pk])


def asked(incident, day=DAY):
    return [question.head.code for question in duties_of(incident, day).questions]


def typed(client, incident, **given):
    return boxes(client, url(incident)) | given


def policy(*, names_care, since=None, until=None):
    row = LeakPolicy(names_ordinance_care=names_care, valid_from=since, valid_to=until, basis="試験の条例")
    return row.save_as(SYSTEM, action="load_demo")


@pytest.mark.parametrize(
    ("day", "count", "words"),
    [
        ("R4.3.31", 0, ["施行前：令和5年4月1日から適用されます。", "施行前：令和4年4月1日から適用されます。"]),
        ("R4.4.1", 4, ["施行前：令和5年4月1日から適用されます。", ""]),
        ("R5.3.31", 4, ["施行前：令和5年4月1日から適用されます。", ""]),
        ("R5.4.1", 8, ["規則第43条第5号は、条例要配慮個人情報を定める条例がないため対象外です。", ""]),
    ],
)
def test_only_the_heads_that_held_on_the_day_of_knowing_are_asked(day, count, words):
    duties = duties_of(known(day), DAY)
    assert (len(duties.questions), [part.not_asked for part in duties.laws]) == (count, words)


def test_the_fifth_head_is_asked_while_an_ordinance_of_the_ward_names_it():
    policy(names_care=False, until=date(2024, 4, 1))
    policy(names_care=True, since=date(2024, 4, 1))
    assert "rule43-5" not in asked(known("R6.3.31"))
    assert "rule43-5" in asked(known("R6.4.1"))


@pytest.mark.parametrize(
    ("days", "first"),
    [
        ({"noticed_on": "R6.5.2", "department_knew_on": "", "office_knew_on": "R6.5.18"}, date(2024, 5, 2)),
        ({"noticed_on": "R6.5.2", "department_knew_on": "R6.5.10"}, date(2024, 5, 2)),
        ({"department_knew_on": "R6.5.10", "office_knew_on": "R6.5.12"}, DAY),
        ({"department_knew_on": "R6.5.10", "office_knew_on": "R6.5.8"}, date(2024, 5, 8)),  # a resident called it
        ({"department_knew_on": "", "office_knew_on": "R6.5.12"}, date(2024, 5, 12)),
        ({"noticed_on": "令和6年5月", "department_knew_on": "R6.5.2"}, date(2024, 5, 2)),  # not before it happened
    ],
)
def test_the_count_begins_with_the_first_day_on_which_anybody_of_the_ward_noticed_or_knew(days, first):
    knowing = duties_of(known("R6.5.2", **days), DAY).knowing
    assert (knowing.day, knowing.is_exact) == (first, True)


def test_the_page_says_from_which_day_it_counts_and_why(office):
    incident = known("R6.5.2", noticed_on="R6.5.2", department_knew_on="", office_knew_on="R6.5.18")
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert "発覚日（1日目）は令和6年5月2日（木）です。区が最初に事態を知った" in page


def test_a_report_with_the_required_boxes_alone_is_counted_from_its_own_day_until_a_day_is_written(office):
    incident, today = known("R6.5.10", department_knew_on=""), timezone.localdate()
    for office_knew_on in ("", today.isoformat()):  # the office knows from the department
        incident = edited(incident, "2名分", office_knew_on=office_knew_on)
        duties = duties_of(incident, today)
        assert (duties.knowing.day, duties.lacks_the_day, len(duties.reference)) == (today, True, 2)
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert "には知っていたため、この日を1日目として数えています。" in page


def test_a_case_of_a_table_without_a_day_of_knowing_is_not_counted():
    incident = known("R6.5.10", department_knew_on="")
    incident.filed_on = None
    knowing = duties_of(incident, DAY).knowing
    assert (knowing.day, "期限を計算できません" in knowing.words) == (None, True)


def test_of_a_month_the_earliest_day_that_it_can_have_been_is_counted_and_the_day_asked_for():
    incident = known("R6.5.8", department_knew_on="令和6年5月", office_knew_on="R6.5.20")
    duties = duties_of(incident, DAY)
    assert (duties.knowing.day, duties.lacks_the_day) == (date(2024, 5, 8), True)
    assert "「令和6年5月」までしか分かりません。最も早い令和6年5月8日" in duties.knowing.words
    assert [one.last for one in duties.reference] == [date(2024, 5, 12), date(2024, 6, 6)]


def test_a_department_answers_what_it_knows_and_the_rest_stays_open():
    department = DepartmentFactory()
    incident = reported(department, "101名分", occurred_on="R6.5.10", department_knew_on="R6.5.10")
    clerk = signed_in(Role.CLERK, department)
    page = clerk.get(url(incident)).content.decode()
    assert "本人の数は101名分です（100人を超えます）。" in page
    answer = clerk.post(url(incident), typed(clerk, incident, **{"reply_rule43-4": "yes", "reply_rule43-2": "unknown"}))
    assert answer.status_code == 303
    assert [head.code for head in found_heads(incident)] == ["rule43-4"]
    assert DutyAnswer.objects.count() == 2
    shown = clerk.get(tab_url(incident, "duties")).content.decode()
    assert ("規則第43条第4号" in shown, "速報" in shown, "本人への通知が必要です" in shown) == (True, True, True)


def test_a_no_needs_its_reason_and_what_was_typed_stays(office, incident):
    given = typed(
        office, incident, **{"reply_rule43-3": "no", "reply_rule43-4": "yes", "reason_rule43-4": "名簿のため"}
    )
    refused = office.post(url(incident), given)
    words = refused.content.decode()
    assert (refused.status_code, "規則第43条第3号に該当しない理由を入力してください" in words) == (422, True)
    assert "名簿のため</textarea>" in words
    assert not DutyAnswer.objects.exists()


def test_a_no_that_the_facts_say_themselves_takes_their_reason(office):
    incident = known(has_special_care=False, has_my_number=False)
    given = {"lock": incident.lock, "reply_rule43-1": "no", "reply_mynumber-1": "yes"}  # the page does not ask the last
    assert office.post(url(incident), given).status_code == 303
    answers = {row.head: (row.reply, row.reason) for row in DutyAnswer.objects.all()}
    assert answers["rule43-1"] == ("no", "要配慮個人情報を含みません。")
    assert answers["mynumber-1"] == ("no", "特定個人情報を含みません。")


def test_the_heads_of_my_number_are_not_asked_while_none_is_included(office):
    def is_listed(incident):
        pages = (url(incident), tab_url(incident, "duties"))
        texts = [*(office.get(page).text for page in pages), "".join(duties_of(incident, today).open_points)]
        return ["特定個人情報の規則第2条第3号" in text for text in texts]

    today = timezone.localdate()
    incident = answered(known(), DAY, mynumber_3="unknown")
    assert is_listed(incident) == [True] * 3
    incident = edited(incident, "2名分", has_my_number=False)
    assert (is_listed(incident), bool(duties_of(incident, today).open_points)) == ([False] * 3, True)
    assert office.post(url(incident), typed(office, incident)).status_code == 303
    incident.refresh_from_db()
    assert duties_of(incident, today).is_free
    incident = edited(incident, "2名分", has_my_number=True)
    assert (is_listed(incident), duties_of(incident, today).lacks_guideline_report) == ([True] * 3, True)


def test_a_head_of_my_number_that_was_found_to_apply_stays_against_the_facts(office):
    incident = edited(answered(known(has_my_number=True), DAY, mynumber_1="yes"), "2名分", has_my_number=False)
    given = typed(office, incident)
    assert (given["reply_mynumber-1"], office.post(url(incident), given).status_code) == ("yes", 303)
    assert [head.code for head in found_heads(incident)] == ["mynumber-1"]


def test_a_refused_answer_leaves_none_of_the_others(incident):
    answers = {"rule43-1": (YES, ""), "rule43-2": (NO, "")}
    with pytest.raises(ValidationError, match="理由が必要"):
        answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=SYSTEM)
    assert not DutyAnswer.objects.exists()


def test_an_answer_that_is_changed_stays_as_it_was_for_the_days_before(incident):
    incident = answered(incident, DAY, rule43_2="unknown")
    incident = answered(incident, date(2024, 5, 13), rule43_2="yes")
    states = {day: duties_of(incident, date(2024, 5, day)) for day in (9, 10, 12, 13)}
    assert not states[9].is_known
    assert [question.head.code for question in states[10].unsettled] == ["rule43-2"]
    assert [question.head.code for question in states[12].unsettled] == ["rule43-2"]
    assert (states[13].unsettled, len(states[13].running)) == ([], 2)
    assert duties_of(incident, date(2030, 1, 1)).laws == states[13].laws


def test_both_laws_have_their_own_clock_and_sixty_days_for_a_wrongful_purpose():
    incident = answered(known("R5.12.1", has_my_number=True), date(2023, 12, 1), rule43_3="yes", mynumber_4="yes")
    lines = [(one.label, one.law, one.last) for one in duties_of(incident, DAY).deadlines]
    assert lines == [
        ("速報", "act", date(2023, 12, 5)),
        ("確報", "act", date(2024, 1, 29)),
        ("速報", "mynumber", date(2023, 12, 5)),
        ("確報", "mynumber", date(2024, 1, 4)),
    ]


def test_the_report_of_one_law_is_not_that_of_the_other():
    incident = answered(known("R5.12.1", has_my_number=True), date(2023, 12, 1), rule43_4="yes", mynumber_4="yes")
    sent(incident, "leak-report-prompt", date(2023, 12, 4), law="act")
    assert [one.title[:2] for one in duties_of(incident, date(2023, 12, 3)).running] == ["速報", "確報"] * 2
    assert [(one.label, one.law) for one in duties_of(incident, date(2023, 12, 4)).running] == [
        ("確報", "act"),
        ("速報", "mynumber"),
        ("確報", "mynumber"),
    ]


def test_facts_that_grew_after_an_answer_are_held_against_it():
    incident = answered(known(figures="100名分"), DAY)
    assert duties_of(incident, DAY).contradictions == []
    incident = edited(incident, "101名分")
    (words,) = duties_of(incident, DAY).contradictions
    assert "規則第43条第4号は「非該当」と判定されていますが、本人の数は101名分です" in words
    assert words in signed_in(Role.AUDITOR).get(incident.get_absolute_url()).content.decode()


def test_an_answer_to_a_head_that_no_longer_held_when_the_day_was_put_right_is_told():
    incident = answered(known("R5.4.1"), DAY, rule43_4="yes")
    incident.occurred_on = incident.department_knew_on = "R5.3.31"
    incident.full_clean()
    incident.save_as(SYSTEM, action="edit_incident")
    duties = duties_of(incident, DAY)
    assert "令和5年3月31日に発覚した事故は対象外です" in duties.contradictions[0]
    assert duties.deadlines == []


def test_what_is_not_asked_is_not_answered():
    for incident in (known("R4.3.31"), known(department_knew_on="")):
        with pytest.raises(DomainError, match="判定できません"):
            answer_duties(incident, answers={"rule43-4": (YES, "")}, lock=incident.lock, on=DAY, actor=SYSTEM)


def test_of_two_who_answer_at_once_the_second_sees_what_the_first_saved(office, incident):
    mine = typed(office, incident, **{"reply_rule43-2": "unknown"})
    first = typed(office, incident, **{"reply_rule43-2": "no", "reason_rule43-2": "口座の情報はないため"})
    assert office.post(url(incident), first).status_code == 303
    refused = office.post(url(incident), mine)
    assert (refused.status_code, "口座の情報はないため" in refused.content.decode()) == (422, True)
    with pytest.raises(StaleEdit):
        answer_duties(incident, answers={"rule43-2": (YES, "")}, lock=incident.lock, on=DAY, actor=SYSTEM)


def test_who_may_answer_in_which_state():
    department = DepartmentFactory()
    incident = reported(department, occurred_on="R6.5.10", department_knew_on="R6.5.10")
    clerk, others = person(Role.CLERK, department), [person(Role.AUDITOR), person(Role.CLERK, DepartmentFactory())]
    answers = {"rule43-4": (YES, "")}
    for other in others:
        with pytest.raises(NotPermitted):
            answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=other)
    incident = answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=clerk)
    incident = reporting.accept_incident(incident, actor=SYSTEM)
    with pytest.raises(NotPermitted):
        answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=clerk)
    incident = answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=person(Role.OFFICE))
    incident = reporting.cancel_incident(incident, reason="誤り", actor=SYSTEM)
    with pytest.raises(NotPermitted):
        answer_duties(incident, answers=answers, lock=incident.lock, on=DAY, actor=person(Role.OFFICE))


def test_the_page_shows_the_clocks_as_they_stood_on_a_day(office):
    incident = answered(known("R5.11.30"), date(2023, 12, 1), rule43_1="yes")
    sent(incident, "leak-report-prompt", date(2023, 12, 4), law="act")
    early, later = (
        office.get(f"{incident.get_absolute_url()}?as_of={day}").content.decode() for day in ("R5.12.3", "R5.12.4")
    )
    assert ("令和5年12月3日は4日目" in early, "報告済" in early) == (True, False)
    assert ("30日目の12月29日（金）は閉庁日のため翌開庁日" in later, "報告済" in later) == (True, True)
    assert "発覚していません" in office.get(f"{incident.get_absolute_url()}?as_of=R5.11.29").content.decode()


def test_a_case_before_the_law_shows_its_days_for_reference_only(office):
    incident = known("R3.11.30")
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert "参考（施行前の事故）" in page
    assert "令和4年1月4日（火）まで" in page
    assert url(incident) not in page
    assert duties_of(incident, DAY).open_points == []


def test_the_days_of_a_case_before_the_law_are_counted_while_they_ran_and_are_never_late():
    incident = known("R3.11.30")
    then, now = duties_of(incident, date(2021, 12, 3)).reference, duties_of(incident, date(2026, 11, 27)).reference
    assert [(one.is_running, one.days_left, one.is_late, one.is_pressing) for one in then] == [
        (True, 1, False, False),
        (True, 32, False, False),
    ]
    assert [(one.is_running, one.is_late, one.is_pressing) for one in now] == [(False, False, False)] * 2


def test_a_case_that_may_fall_under_a_head_shows_the_days_it_would_have_until_all_is_answered():
    incident = known(has_my_number=False)
    duties = duties_of(incident, DAY)
    assert [one.last for one in duties.reference] == [date(2024, 5, 14), date(2024, 6, 10)]
    done = duties_of(answered(incident, DAY), DAY)
    assert (done.reference, done.is_free) == ([], True)


def test_the_duties_of_a_case_and_its_questions_ask_the_same_for_many_answers_as_for_none():
    incident = known(figures="2名分")
    sent(incident, "incident-notice", DAY)
    office = Visitor(person(Role.OFFICE))
    pages = [tab_url(incident, "duties"), url(incident)]  # test_desk.py holds each step of the desk to its limit
    none = [statements(lambda page=page: office.get(page)) for page in pages]
    incident = answered(incident, DAY, rule43_1="yes", rule43_4="yes")
    sent(incident, "leak-report-prompt", DAY, law="act")
    many = [statements(lambda page=page: office.get(page)) for page in pages]
    assert many == none
    assert max(many) <= 26


def test_a_cancelled_case_shows_no_clock(office, incident):
    incident = reporting.cancel_incident(answered(incident, DAY, rule43_4="yes"), reason="事故ではない", actor=SYSTEM)
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert ("期限はありません" in page, "本人への通知が必要です" in page) == (True, False)


def test_the_questions_stand_under_their_law_with_why_some_are_not_asked(office):
    incident = known("R4.6.1")
    page = office.get(url(incident)).content.decode()
    heads = [
        "個人情報の保護に関する法律第68条第1項</h2>",
        "施行前：令和5年4月1日から適用されます。",
        "番号法第29条の4第1項</h2>",
        "本人への通知</h2>",
    ]
    places = [page.index(words) for words in heads]
    assert places == sorted(places)
    assert "所管課が知った日（1日目）は令和4年6月1日（水）です。" in page
