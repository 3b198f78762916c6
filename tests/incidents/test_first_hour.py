"""Who hears of a new incident, what its pages put first, and what a 確報 may leave open."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.cases.figures import parse
from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import report_incident
from incidents.models import Incident, Measure, Statement, StatementKind
from incidents.statements.sheets import values
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.dispatches import desk as approval
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.incidents.factories import IncidentKindFactory, edited, known, reported
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import MARK, TODAY, _people, leak, opened
from tests.incidents.test_statements import complete, drafted, issued, page
from tests.incidents.test_statements import edited as rewritten
from tests.organization.factories import DepartmentFactory, person
from tests.upgrade.finishing import words
from tests.wards import shared

pytestmark = pytest.mark.django_db

LATER = TODAY + timedelta(days=60)
_rows, people = shared(_people)


def heard(user):
    return list(Notice.objects.filter(user=user).values_list("text", flat=True))


def test_the_office_and_its_head_hear_of_kind_and_size_and_the_it_section_of_an_attack(people):
    desk, it, other_head = approval.office(), person(Role.IT), person(Role.HEAD)
    incident = reported(DepartmentFactory(name="税務課"), f"{MARK}約3000名分", title=MARK, summary=MARK)
    assert heard(desk.clerk) == heard(desk.head) == ["税務課から事故の報告があります（誤送付、約3,000名分）。"]
    assert (heard(it), heard(other_head)) == ([], [])
    edited(edited(incident, channel="ransomware"), cause="脆弱性")
    reported(figures="", channel="intrusion")
    assert [("不正アクセス" in text, MARK in text) for text in heard(it)] == [(True, False)] * 2


def test_the_mail_to_the_departments_head_names_no_number_before_there_is_one(people):
    head = person(Role.HEAD, DepartmentFactory(name="税務課"))
    department = head.assignments.get().department
    values = {"title": "誤送付", "occurred_on": "令和6年5月", "summary": "誤送付", "kind": IncidentKindFactory()}
    clerk = person(Role.CLERK, department)
    report_incident(department=department, values=values, figures=parse("3名分"), on=TODAY, actor=clerk)
    end_transaction()
    assert Notice.objects.get(user=head).mail_text.startswith("事故の報告がありました。")


def test_a_unit_that_the_department_made_up_is_in_the_notice_but_not_in_its_mail(people):
    desk = approval.office()
    reported(DepartmentFactory(name="税務課"), "3見本太郎宛")
    notice = Notice.objects.get(user=desk.clerk)
    assert "見本太郎" in notice.text
    assert notice.mail_text == "税務課から事故の報告があります（誤送付）。"


def test_a_measure_given_to_the_it_section_is_its_task_and_shows_nothing_else(people):
    section, incident = DepartmentFactory(name="情報政策課"), known(title=MARK)
    clerk, typed = person(Role.IT, section), {"text": "送信を保留する設定にする。", "due_on": LATER}
    browser, own = approval.browser(clerk), edit_measures(incident, values={"text": MARK}, on=TODAY, actor=SYSTEM)
    edit_measures(incident, values=typed | {"department": section}, on=TODAY, actor=SYSTEM)
    (task,) = tasks(clerk, "measures")
    assert (task.is_awaited, task.day, len(heard(clerk))) == (False, LATER, 1)
    for url in (reverse("home"), task.url):
        shown = browser.get(url).text
        assert (typed["text"] in shown, MARK in shown + heard(clerk)[0]) == (True, False)
    assert {browser.get(one.get_absolute_url()).status_code for one in (incident, own)} <= {403, 404}
    assert browser.post(task.url, {"done_on": str(TODAY)})["Location"] == reverse("home")
    assert (tasks(clerk, "measures"), Measure.objects.get(department=section).done_on) == ([], TODAY)


def test_what_is_due_today_is_the_first_thing_at_the_desk(people):
    shown = opened(people[0], leak())
    first = shown.xpath("//*[@data-due-today][following::*[@class='beside']]")
    (link,) = [one for note in first for one in note.xpath(".//a") if words(one) == "公表"]
    assert "至急" in words(link.getparent())
    assert words(shown.get_element_by_id(link.get("href")[1:]).find(".//strong")) == "公表"


@pytest.mark.parametrize("text", ["結果は3月に出る見込みです。", "調査中", ""])
def test_an_unknown_is_a_tick_with_a_day_whatever_its_words(people, text):
    office, officer = people[0], person(Role.OFFICE)
    final = rewritten(complete(drafted(leak(), StatementKind.FINAL, "act", TODAY)), cause="")
    url = page("complete_statement", final)
    typed = boxes(office, url) | {"text_cause": text, "open_cause": "on"}
    for day in ("", "R2.4.1"):
        assert set(office.post(url, typed | {"follow_up_on": day}).context["form"].errors) == {"follow_up_on"}
    assert office.post(url, typed | {"follow_up_on": str(LATER)}).status_code == 303
    (cause,) = [one["text"] for one in values(issued(final, TODAY))["sections"] if one["key"] == "cause"]
    assert cause == f"{text or '未判明'}\n（{format_date(LATER)}までに追完する予定です。）"
    assert [(one.detail, one.day) for one in tasks(officer, "open_reports")] == [("原因", LATER)]
    assert Incident.objects.get().cause == ""


def test_without_a_tick_no_word_makes_a_task_and_a_refusal_names_the_tick(people):
    office, final = people[0], complete(drafted(leak(), StatementKind.FINAL, "act", TODAY))
    url = page("complete_statement", final)
    office.post(url, boxes(office, url) | {"text_cause": "調査中"})
    assert "「未判明」にチェック" in office.get(page("issue_statement", final)).text
    office.post(url, boxes(office, url) | {"text_cause": "記録がなく、侵入の経路は不明。"})
    issued(Statement.objects.get(), TODAY)
    assert tasks(person(Role.OFFICE), "open_reports") == []
