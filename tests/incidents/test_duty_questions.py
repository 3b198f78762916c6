"""The desk asks once for what settles the duties, and no form opens on a verdict or an outside event."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.duties.standing import duties_of
from incidents.models import Incident
from incidents.timeline.services import send_new_facts
from nerima_core.organization.models import Role
from tests.complaints.factories import complaint
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import known
from tests.incidents.pages import boxes
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()


_rows, officer = shared(officer_with_policy)


ALL_NO = dict.fromkeys(CLEAR, "no")


def test_one_set_of_questions_settles_the_duties_and_the_severity(officer):
    incident = known(str(TODAY), figures="150名分")
    desk = DeskUser(officer).visit(incident)
    assert desk.present_step == "報告義務の判定"
    assert not desk.page.root.xpath("//main//*[@class='tabs' or contains(@class, 'note-warn') or @checked]")
    desk.click("この判定で確定", status=422)
    assert not incident.duty_answers.exists()

    desk.click("この判定で確定", **ALL_NO | {"has_special_care": "yes", "reply_mynumber-1": "yes"})

    incident.refresh_from_db()
    duties = duties_of(incident, TODAY)
    assert [head.code for head in duties.found] == ["rule43-1", "rule43-4"]
    assert (duties.unsettled, duties.severity, incident.has_my_number) == ([], None, False)
    assert desk.present_step == "個人情報保護委員会への速報"


def test_what_no_fact_settles_is_asked_in_the_same_form(officer):
    incident = known(str(TODAY), figures="60世帯")
    desk = DeskUser(officer).visit(incident)
    desk.click("この判定で確定", status=422, **ALL_NO | {"has_my_number": "yes", "reply_rule43-4": "yes"})
    desk.click("この判定で確定", **{"reply_mynumber-*": "no"})
    duties = duties_of(Incident.objects.get(), TODAY)
    assert [head.code for head in duties.found] == ["rule43-4"]
    assert (duties.unsettled, duties.lacks_guideline_report) == ([], True)


def test_a_fact_that_is_being_looked_into_is_a_wait_and_is_asked_alone_afterwards(officer):
    incident = known(str(TODAY))
    desk = DeskUser(officer).visit(incident).click("この判定で確定", **ALL_NO | {"is_wrongful": "unknown"})
    assert desk.present_step == "所管課の調査の結果を待っています"
    assert tasks(officer, "incident_clocks")
    desk.click("調査の結果が分かった")
    assert set(desk.page.root.xpath("//main//*[@type='radio']/@name")) == {"is_wrongful"}
    desk.click("この判定で確定", is_wrongful="no")
    assert duties_of(Incident.objects.get(), TODAY).is_free


def post_to_desk(officer, incident, route, values, query=""):
    incident.refresh_from_db()
    step = f"{reverse(route, args=[incident.pk])}{query} {incident.lock}"
    url = reverse("advance_incident", args=[incident.pk], query={"step": step})
    DeskUser(officer).client.post(url, {"lock": incident.lock, **values})


def report_more(incident):
    send_new_facts(
        incident, found_on=TODAY, text="盗難だった。", on=TODAY, actor=person(Role.CLERK, incident.department)
    )


def test_the_desk_takes_no_step_that_it_does_not_show(officer):
    incident = known()
    post_to_desk(officer, incident, "edit_incident", ALL_NO, "?only=duties")
    assert Incident.objects.get().has_special_care is None


def test_a_page_that_was_opened_before_new_facts_came_saves_nothing(officer):
    incident = known(figures="150名分", **CLEAR)
    desk = DeskUser(officer).visit(incident)
    report_more(incident)
    desk.click("この判定で確定")
    assert (desk.present_step, incident.duty_answers.exists()) == ("追加の報告の確認", False)


def test_no_form_opens_on_a_verdict_or_a_guess(officer):
    incident = known(channel="mail", has_private_note=True, **CLEAR)
    client = DeskUser(officer).client
    for route, keys, names in (
        ("report_incident", [], "actor noticed_on kind"),
        ("answer_duties", [incident.pk], "reply_rule43-1 reply_rule43-4"),
        ("settle_severity", [incident.pk], "is_serious"),
        ("decide_publication", [incident.pk], "publication"),
        ("confirm_account", [incident.pk], "summary state cause"),
        ("edit_tellings", [incident.pk], "audience told_on means reach"),
        ("edit_measures", [incident.pk], "done_on"),
        ("answer_complaint", [complaint().pk], "result"),
    ):
        served = boxes(client, reverse(route, args=keys))
        assert [name for name in names.split() if served[name]] == [], route


def test_persons_count_as_told_only_when_the_user_says_so(officer):
    incident = known(str(TODAY))
    desk = DeskUser(officer).visit(incident).click("電話や訪問で知らせた")
    desk.click("追加", status=422, told_on=str(TODAY), persons="2")
    desk.click("追加", reach="uncounted")
    assert incident.tellings.get().reach == ""


def test_the_page_by_heads_stores_what_it_says_of_the_my_number_act(officer):
    incident = known(str(TODAY), figures="150名分", **CLEAR)
    desk = DeskUser(officer)
    desk.page = desk.open(reverse("answer_duties", args=[incident.pk]))
    desk.click("この判定で確定", **{f"reply_rule43-{number}": "yes" if number == 4 else "no" for number in range(1, 5)})
    assert duties_of(Incident.objects.get(), TODAY).unsettled == []
