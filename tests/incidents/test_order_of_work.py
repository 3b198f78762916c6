"""The incident's page leads through the work in its order, and loses nothing on the way."""

from datetime import timedelta

import pytest
from django.urls import reverse
from lxml import html

from incidents.duties.standing import duties_of
from incidents.models import Incident, Statement, StatementKind
from incidents.timeline.chronicle_reading import Line
from incidents.timeline.services import edit_timeline, send_new_facts
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.dispatches.models import Approval
from nerima_core.organization.models import Role
from nerima_core.web.step_rows import arrange
from tests.dispatches import desk as approval
from tests.ending import end_transaction
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import confirmed, edited, reported, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_case_page import TODAY, _people, leak, opened, press, send
from tests.incidents.test_follow_up_notices import FACTS
from tests.incidents.test_statements import complete, drafted, page, texts
from tests.incidents.test_steps import CLEAR, listed, step
from tests.organization.factories import person
from tests.upgrade.finishing import words
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

PROMPT, FINAL = StatementKind.PROMPT, StatementKind.FINAL
FINAL_STEP = "個人情報保護委員会への確報"
_rows, people = shared(_people)


def link(shown, label):
    (url,) = shown.xpath(f"//main//a[.='{label}']/@href")
    return url


def numbers(office, incident):
    finished, remaining = arrange(list(listed(office, incident).values()))
    return {row.step.title: row.number for row in (*finished, *remaining)}


def test_the_explanation_is_the_step_before_the_notice_and_no_step_changes_its_number(people):
    office, incident = people[0], leak(**FACTS)
    at_first = numbers(office, incident)
    sent(incident, PROMPT, TODAY, "act")
    assert (step(office, incident).title, listed(office, incident)["本人への通知"].button) == ("対外説明", None)
    confirmed(incident)
    sent(incident, StatementKind.NOTICE, TODAY)
    send_new_facts(incident, found_on=TODAY, text="回収した。", on=TODAY, actor=person(Role.CLERK, incident.department))
    assert numbers(office, incident).items() >= at_first.items()


def test_an_incident_whose_facts_decide_its_duties_is_accepted_with_that_answer(people):
    office, day = people[0], str(TODAY)
    incident = reported(figures="150名分", occurred_on=day, noticed_on=day, **CLEAR)
    assert "受付のみ" in words(opened(office, incident))
    press(office, incident, "受付して判定を確定")
    assert (Incident.objects.get().receipt_serial, step(office, incident).button.label) == (1, "速報を作成")
    unclear = reported(figures="150名分", occurred_on=day, noticed_on=day)
    assert [words(button) for button in opened(office, unclear).find_class("btn-p")] == ["受付"]


def test_accepting_with_the_duties_is_refused_until_the_office_has_seen_a_new_line_of_the_timeline(people):
    office, day = people[0], str(TODAY)
    incident = reported(figures="150名分", occurred_on=day, noticed_on=day, **CLEAR)
    end_transaction()
    shown = opened(office, incident)
    clerk = person(Role.CLERK, incident.department)
    edit_timeline(incident, lines=[Line(PartialDate.of(TODAY), "", "盗難のおそれがあると判明")], actor=clerk)
    end_transaction()
    with nothing_written():
        refused = send(office, shown, "受付して判定を確定")
    assert (refused.status_code, "盗難のおそれがあると判明" in refused.text) == (409, True)
    assert send(office, html.fromstring(refused.text), "受付して判定を確定").status_code == 303
    assert Incident.objects.get().receipt_serial == 1


def test_an_approved_report_is_recorded_in_one_step_which_leads_on_to_the_explanation(people):
    approval.choose()
    (office, head), incident = people, leak()
    press(office, incident, "保存して決裁依頼", number="第1号")
    press(head, incident, "決裁")
    shown = opened(office, incident)
    printing = office.get(link(shown, "先に発出してPDFを作成")).text
    assert 'name="means"' not in printing
    assert send(office, shown, "発出して送付を登録").status_code == 422
    response = send(office, shown, "発出して送付を登録", means="form")
    assert response["Location"].startswith(reverse("confirm_account", args=[incident.pk]))
    assert (Statement.objects.get().sent_on, incident.tellings.count()) == (TODAY, 1)


@pytest.mark.parametrize("text", ["対象は150名ではなく180名と判明した。", "ほかに３０人が含まれていた。"])
def test_a_new_count_in_a_further_report_is_recorded_or_declined_when_it_is_reviewed(people, text):
    office, incident = people[0], leak(**FACTS)
    confirmed(incident)
    sent(incident, StatementKind.NOTICE, TODAY)
    clerk = person(Role.CLERK, incident.department)
    send_new_facts(incident, found_on=TODAY, text=text, on=TODAY, actor=clerk)
    assert send(office, opened(office, incident), "内容を確認した").status_code == 422
    press(office, incident, "内容を確認した", persons="180")
    assert duties_of(Incident.objects.get(), TODAY).notice.groups.owed == 30
    send_new_facts(
        incident, found_on=TODAY, text="2名から返却", on=TODAY, actor=person(Role.CLERK, incident.department)
    )
    press(office, incident, "内容を確認した", keeps_count="on")
    assert [str(row) for row in incident.quantities.filter(is_removed=False)] == ["180名分"]


def test_the_steps_say_what_the_commission_has_not_been_told_and_call_a_follow_up_by_one_name(people):
    office, incident = people[0], leak(**FACTS)
    sent(incident, PROMPT, TODAY, "act")
    assert "まだ報告していない" not in listed(office, incident)[FINAL_STEP].note
    edited(Incident.objects.get(), "180名分")
    assert "まだ報告していないこと：件数・人数（150名分→180名分）" in listed(office, incident)[FINAL_STEP].note
    sent(Incident.objects.get(), FINAL, TODAY, "act")
    edited(Incident.objects.get(), "200名分")
    (further,) = [one for title, one in listed(office, incident).items() if "委員会への続報" in title]
    assert further.button.label == "続報を作成"


def test_an_interim_report_is_written_on_the_page_and_then_waits_for_the_head(people):
    approval.choose()
    office, incident = people[0], leak(**FACTS)
    sent(incident, PROMPT, TODAY, "act")
    query = link(opened(office, incident), "確報の前に続報を出す").removeprefix(incident.get_absolute_url())
    response = send(office, opened(office, incident, query), "保存して決裁依頼", number="第2号")
    landed = office.get(response["Location"]).text
    report = Statement.objects.latest("pk")
    assert (report.is_interim_report, approval.dispatch_of(report).approval) == (True, Approval.REQUESTED)
    assert ("続報の決裁を待っています" in landed, "先に発出（" in landed) == (True, False)


@pytest.mark.parametrize("route", ["complete_statement", "issue_statement"])
def test_a_request_for_approval_never_lands_on_a_button_that_issues(people, route):
    approval.choose()
    url = page(route, complete(drafted(leak(), PROMPT, "act", TODAY)))
    response = people[0].post(url, boxes(people[0], url) | {"submit_for_approval": "1"})
    landed = people[0].get(response["Location"]).text
    assert ("の決裁を待っています" in landed, "先に発出（" in landed) == (True, False)


def test_a_report_that_has_left_is_registered_on_the_next_screen_without_a_number(people):
    incident, day = leak(), TODAY - timedelta(days=2)
    office = DeskUser(person(Role.OFFICE))
    office.page = office.open(link(opened(people[0], incident), "既に報告した"))
    office.click("報告した内容の確認へ", sent_on=str(day), means="form")
    assert office.page.root.xpath("//input[@name='sent_on']/@value")[0].startswith(format_date(day))
    office.click("送付済みとして登録")
    report = Statement.objects.get()
    assert (report.sent_on, report.number, "記入してください" in str(texts(report))) == (day, "", False)


def test_a_first_report_cannot_be_labelled_as_a_follow_up(people):
    assert "続報" not in words(opened(people[0], leak()).get_element_by_id("page-form"))


@pytest.mark.parametrize("name", ["occurred_on", "noticed_on"])
def test_a_day_to_come_is_refused_at_once_and_with_the_other_errors(name):
    clerk, day = signed_in(Role.CLERK), str(TODAY + timedelta(days=3))
    form = clerk.post(reverse("report_incident"), {name: day, "persons": "3"}).context["form"]
    assert ("より後です" in str(form.errors.get(name)), "persons_certainty" in form.errors) == (True, True)
    echo = form.fields[name].widget.attrs["data-date-echo"]
    assert "より後です" in clerk.get(f"{echo}{'&' if '?' in str(echo) else '?'}text={day}").text
