"""An owed notice, and each report that is late or near, has a row of its own: for the office and for its head."""

from datetime import timedelta

import pytest
from django.urls import reverse
from lxml import html

from incidents.cases.services.reporting import cancel_incident, close_incident
from incidents.models import Incident, Measure, StatementKind
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.home.inbox import inbox_of
from tests.dispatches import desk as approval
from tests.incidents.factories import answered, confirmed, known, sent
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, change, record_call, told_to_all
from tests.incidents.test_statements import complete, drafted
from tests.incidents.test_steps import CLEAR
from tests.upgrade.finishing import words
from tests.wards import shared

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
_rows, people = shared(_people)


def in_view(client, incident):
    """Return the incident's rows that show without opening anything, by their verbs."""
    page = html.fromstring(client.get(reverse("home")).text)
    rows = page.xpath("//main//li[h3][not(ancestor::details)][p/a/@href=$url]", url=incident.get_absolute_url())
    found = {words(row.find("h3")): f"{words(row.find('span'))} {words(row.find('p'))}" for row in rows}
    assert len(found) == len(rows)
    return found


def with_a_late_measure(incident):
    measure = Measure(incident=incident, text="持出しを禁止する。", due_on=TODAY - timedelta(days=2))
    measure.save_as(SYSTEM, action="edit_measures")
    return incident


def known_since(days, **values):
    return known(str(TODAY - timedelta(days=days)), figures="150名分", data_items="氏名", **CLEAR | values)


def test_the_notice_is_a_row_without_a_day_while_the_final_report_is_weeks_away(people):
    office, head = people
    incident = with_a_late_measure(leak())
    sent(incident, PROMPT, TODAY, "act")
    rows = in_view(office, incident)
    assert rows["本人に通知する"].startswith("速やかに")
    assert "確報を提出する" not in rows
    assert list(in_view(head, incident)) == ["本人への通知の状況を確認する"]
    assert office.get(reverse("menu_counts")).json()["incident_list"] == 1
    record_call(office, incident, persons=150)
    assert "本人に通知する" not in in_view(office, incident)
    assert in_view(head, incident) == {}


@pytest.mark.parametrize(
    ("later", "left"),
    [
        ({}, "残りの2名分"),
        ({"data_items": "氏名、住所、口座番号", "item_change": "added"}, "追加された項目、増加した2名分"),
    ],
)
def test_more_persons_or_an_added_item_bring_the_notice_back(people, later, left):
    office, head = people
    incident = leak("7名分", "rule43_1", has_special_care=True)
    record_call(office, incident, means="visit", persons=7)
    sent(incident, PROMPT, TODAY, "act")
    change(with_a_late_measure(incident), "9名分", **later)
    assert left in in_view(office, incident)["本人に通知する"]
    assert "本人への通知の状況を確認する" in in_view(head, incident)


def test_each_late_or_near_report_of_two_laws_and_of_each_incident_has_its_row(people):
    office, head = people
    both = answered(known_since(26, has_my_number=True), TODAY, rule43_4="yes", mynumber_4="yes")
    other = answered(known_since(40), TODAY, rule43_4="yes")
    sent(with_a_late_measure(both), PROMPT, TODAY, "act")
    duties = ["速報（番号法）", "確報（法第68条）", "確報（番号法）"]
    assert {f"{duty}を提出する" for duty in duties} | {"本人に通知する"} == in_view(office, both).keys()
    assert {f"{duty}の状況を確認する" for duty in [*duties, "本人への通知"]} == in_view(head, both).keys()
    assert list(in_view(office, other)) == ["速報を提出する", "確報を提出する", "本人に通知する"]


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_further_report_on_the_cause_is_not_hidden_by_a_late_measure(people, is_closed):
    office, head = people
    incident = change(with_a_late_measure(told_to_all()), cause="規則に反する持出し")
    if is_closed:
        close_incident(incident, on=TODAY, actor=SYSTEM)
    rows = in_view(office, incident)
    assert "個人情報保護委員会への続報" in rows["続報を提出する"]
    assert "対外説明を見直す" in rows
    confirmed(incident)
    assert "変わった内容を本人に通知する" in in_view(office, incident)
    assert list(in_view(head, incident)) == ["続報の状況を確認する", "本人への再通知の状況を確認する"]


def test_a_further_report_on_the_count_and_a_withdrawal_have_their_rows(people):
    office, head = people
    incident = with_a_late_measure(leak("140名分", **FACTS))
    sent(incident, FINAL, TODAY, "act")
    sent(incident, LETTER, TODAY)
    change(incident, "150名分")
    assert {"続報を提出する", "本人に通知する"} <= in_view(office, incident).keys()
    cancel_incident(Incident.objects.get(), reason="漏えいではなかったため", actor=SYSTEM)
    assert "取下げを提出する" in in_view(office, incident)
    assert list(in_view(head, incident)) == ["取下げの状況を確認する"]


def test_the_closing_is_not_due_before_the_final_report(people):
    incident = answered(known_since(0, is_wrongful=True), TODAY, rule43_3="yes")
    sent(incident, PROMPT, TODAY, "act")
    record_call(people[0], incident, persons=150)
    rows = inbox_of(approval.office().clerk, TODAY + timedelta(days=38)).own.rows
    deeds = {deed.task.verb: deed for row in rows for deed in (row, *row.following)}
    assert deeds["事故の対応を進めて終了する"].day == deeds["確報を提出する"].task.day


def test_a_paper_that_waits_for_the_head_is_the_heads_task_by_its_legal_day(people):
    approval.choose()
    desk = approval.office()
    incident = answered(known_since(6), TODAY, rule43_4="yes")
    for kind, law in ((PROMPT, "act"), (LETTER, "")):
        approval.submitted(complete(drafted(incident, kind, law, TODAY)), desk)
    report, notice = inbox_of(desk.head, TODAY).own.rows
    assert {deed.task.verb for row in (report, notice) for deed in (row, *row.following)} == {"書類を決裁する"}
    assert ("速報" in report.task.title, report.days, notice.days > 0) == (True, -2, True)
