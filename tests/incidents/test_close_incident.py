"""事故の終了: not while the law still waits for an answer, a report or a notice."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import close_incident, reopen_incident
from incidents.duties.services.duties import answer_duties, exempt_notice
from incidents.models import DutyReply, Incident, IncidentStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.incidents.factories import answered, edited, known, reported, sent
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import person
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

DAY = date(2024, 5, 10)
LATER = date(2024, 6, 7)


def ready(day="R6.5.10", **values):
    return known(day, cause="確認が不十分であったため", has_my_number=False, **values)


def refusal(incident, on=LATER):
    with pytest.raises(DomainError, match="終了するには") as refused:
        close_incident(incident, on=on, actor=SYSTEM)
    assert Incident.objects.get(pk=incident.pk).status == IncidentStatus.OPEN
    return str(refused.value)


def closed(incident, on=LATER):
    return close_incident(incident, on=on, actor=SYSTEM).status == IncidentStatus.CLOSED


_case, incident = shared(ready)


def test_each_question_is_answered_first_and_being_looked_into_is_no_answer(incident):
    assert "規則第43条第1号、規則第43条第2号" in refusal(incident)
    words = refusal(answered(incident, DAY, rule43_2="unknown"))
    assert ("規則第43条第2号" in words, "規則第43条第1号" in words) == (True, False)


def test_with_every_answer_no_nothing_is_owed(incident):
    assert closed(answered(incident, DAY))


def test_each_report_and_the_notice_go_out_first():
    incident = answered(ready(figures="101名分"), DAY, rule43_4="yes")
    assert all(word in refusal(incident) for word in ("速報（", "確報（", "本人への通知"))
    sent(incident, "leak-report-prompt", date(2024, 5, 14), law="act")
    sent(incident, "leak-report-final", date(2024, 6, 7), law="mynumber")
    assert ("速報（" in refusal(incident), "確報（" in refusal(incident)) == (False, True)
    sent(incident, "leak-report-final", date(2024, 6, 7), law="act")
    assert refusal(incident).endswith(
        "本人への通知、または通知しない場合とその措置（個人情報の保護に関する法律第68条第2項）"
    )
    sent(incident, "incident-notice", date(2024, 5, 20))
    assert "確報" in refusal(incident, on=date(2024, 6, 6))
    assert closed(incident)


def test_a_notice_that_is_excused_is_not_waited_for(incident):
    incident = answered(incident, DAY, rule43_1="yes")
    for kind in ("leak-report-prompt", "leak-report-final"):
        sent(incident, kind, date(2024, 5, 14), law="act")
    incident = exempt_notice(incident, exemption="difficult", measure="公表", lock=incident.lock, on=DAY, actor=SYSTEM)
    assert closed(incident)


@pytest.mark.parametrize("day", ["R3.11.30", "R4.3.31"])
def test_a_case_known_before_the_law_is_not_asked(day):
    assert closed(ready(day))


@pytest.mark.parametrize("day", ["", "令和6年5月", "令和6年"])
def test_a_case_whose_day_of_knowing_is_not_known_to_the_day_stays_open(day):
    words = refusal(ready(department_knew_on=day))
    assert "発覚日（本日以前" in words


def test_a_day_of_knowing_that_is_still_to_come_asks_nothing_and_closes_nothing():
    incident = ready("R6.6.8")
    assert "発覚日" in refusal(incident, on=LATER)
    assert closed(answered(incident, date(2024, 6, 8)), on=date(2024, 6, 8))


@pytest.mark.parametrize("day", ["令和4年3月", "令和3年"])
def test_a_month_that_lies_before_the_law_is_enough(day):
    assert closed(ready(day))


def test_a_case_made_public_before_the_law_was_known_before_it():
    assert closed(ready("R3.11.30", department_knew_on="", published_on="R3.12.3"))


@pytest.mark.parametrize("day", ["", "R5.3.31", "R5.4"])
def test_a_day_that_is_changed_or_taken_away_does_not_hide_a_head_that_applies(day):
    incident = answered(ready("R5.5.1"), DAY, rule43_4="yes")
    incident = edited(incident, "101名分", occurred_on="R5.3.1", department_knew_on=day)
    words = refusal(incident)
    assert "規則第43条第4号" in words or "速報" in words


def test_a_head_that_is_no_longer_asked_is_answered_anew_before_the_case_is_closed():
    incident = answered(ready("R5.5.1"), DAY, rule43_4="yes")
    incident.occurred_on = incident.department_knew_on = "R4.3.30"
    incident.save_as(SYSTEM, action="edit_incident")
    assert "「該当」となっている号の判定（規則第43条第4号）" in refusal(incident)
    office = signed_in(Role.OFFICE)
    url = reverse("answer_duties", args=[incident.pk])
    assert "対象外の号" in office.get(url).content.decode()
    given = boxes(office, url) | {"reply_rule43-4": "no", "reason_rule43-4": "知った日の誤り"}
    assert office.post(url, given).status_code == 303
    assert closed(incident, on=timezone.localdate())


def test_a_case_whose_figures_left_an_answer_is_closed_when_it_was_answered_anew():
    incident = answered(ready(figures="100名分"), DAY)
    incident = reopen_incident(close_incident(incident, on=LATER, actor=SYSTEM), reason="追加の判明", actor=SYSTEM)
    incident = edited(incident, "5,000名分")
    assert refusal(incident).endswith("事故の変更に伴う再判定（規則第43条第4号）")
    assert "再判定" in refusal(answered(Incident.objects.get(pk=incident.pk), LATER))  # the same words again
    given = {"rule43-4": (DutyReply.NO, "未開封のまま、すべて戻ったため")}
    incident = Incident.objects.get(pk=incident.pk)
    answer_duties(incident, answers=given, lock=incident.lock, on=LATER, actor=SYSTEM)
    incident = edited(Incident.objects.get(pk=incident.pk), "5,001名分")  # says no more than when it was answered
    assert closed(incident)


def test_an_answer_that_the_facts_no_longer_bear_out_is_looked_at_again():
    incident = edited(answered(ready(figures="36名分"), DAY), "約100名分")
    assert "事故の変更に伴う再判定（規則第43条第4号）" in refusal(incident)


def test_only_the_office_closes_and_only_what_it_has_accepted(incident):
    incident = answered(incident, DAY)
    with pytest.raises(NotPermitted):
        close_incident(incident, on=LATER, actor=person(Role.CLERK, incident.department))
    with pytest.raises(NotPermitted):
        close_incident(reported(cause="確認もれ"), on=LATER, actor=person(Role.OFFICE))
