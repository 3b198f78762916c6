"""An incident that owes no report is read, accepted and closed on one page."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import accept_incident, reopen_incident
from incidents.duties.standing import duties_of
from incidents.models import Incident, PublicationPolicy
from incidents.public_explanation.services import ExplanationInput
from incidents.public_explanation.status import explanation_status
from incidents.simple_cases.services import NotPlain, settle_incident
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.ending import end_transaction
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import IncidentKindFactory, answered, edited, reported
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import person
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()
PRESS = "この内容で受け付けて終了"
SENTENCE = "収納課の事務において、個人情報を含む書類を、誤って別の方に郵送しました。"
CAUSE = "封入の確認が不十分でした。"
PLAIN = CLEAR | {
    "has_private_note": True,
    "occurred_on": str(TODAY - timedelta(days=5)),
    "noticed_on": str(TODAY),
    "summary": "滞納者の負担割合証を別人の封筒に同封",
    "channel": "post",
    "recipient": "other_person",
    "cause": "封入時の確認不足",
    "recovery": "all",
}


def plain(figures="1名分", **changes):
    incident = reported(figures=figures, **PLAIN | changes)
    edit_measures(incident, values={"text": "2人で確認する", "done_on": TODAY}, on=TODAY, actor=SYSTEM)
    return incident


def at_page(incident):
    office = DeskUser(officer_with_policy())
    end_transaction()
    office.page = office.open(reverse("settle_incident", args=[incident.pk]))
    return office


def settled(incident, publication="", summary=SENTENCE):
    return settle_incident(
        incident,
        publication=publication,
        wording=ExplanationInput({"summary": summary, "cause": CAUSE}),
        lock=incident.lock,
        on=TODAY,
        actor=SYSTEM,
    )


def test_one_press_accepts_judges_and_closes_with_the_words_that_were_shown():
    office = at_page(plain())
    shown = office.text
    assert "いずれの号にも非該当" in shown
    assert "まとめて公表" in shown
    assert office.page.root.xpath(
        "//main//form//*[@name and (self::textarea or self::input[@type!='hidden'])]/@name"
    ) == ["summary", "cause"]
    assert "原因を入力" in office.click(PRESS, status=422).text
    office.click(PRESS, cause=CAUSE)
    incident = Incident.objects.get()
    account = explanation_status(incident).account
    assert (incident.status, incident.publication, account.summary, account.cause) == (
        "closed",
        "batch",
        SENTENCE,
        CAUSE,
    )
    assert incident.receipt_number
    assert incident.cause == "封入時の確認不足"
    assert duties_of(incident, TODAY).is_free
    assert all(words in shown for words in (account.kind, account.month, *account.departments, *account.figures))


def test_it_closes_in_six_screens_from_the_two_homes():
    office, clerk = DeskUser(officer_with_policy()), DeskUser(person(Role.CLERK))
    typed = {name: value for name, value in PLAIN.items() if isinstance(value, str)} | dict.fromkeys(CLEAR, "no")
    typed |= {"title": "誤送付", "kind": IncidentKindFactory().pk, "actor": "ward"}
    clerk.page = clerk.open(reverse("home"))
    clerk.click("事故を報告").click("情報公開課に報告", persons="1", persons_certainty="exact", **typed)
    url = reverse("settle_incident", args=[Incident.objects.get().pk])
    assert f'href="{url}' in office.client.get(clerk.page.url).text
    home = office.open(reverse("home"))
    office.page = office.press(home, home.root.xpath("//main//a[starts-with(@href, $url)]", url=url)[0])
    office.click(PRESS, measures="2人で確認する", done_on=str(TODAY), cause=CAUSE)
    standing = explanation_status(Incident.objects.get())
    assert (standing.is_ready(), standing.account.measures) == (True, "")
    assert Incident.objects.get(status="closed").measures.values_list("due_on", "done_on").get() == (None, TODAY)


def test_the_desk_leads_there_and_keeps_the_ordinary_way():
    office = DeskUser(officer_with_policy()).visit(plain())
    assert office.present_step == "確認と終了"
    assert "速報" not in office.text
    office.click("受付")
    assert office.present_step == "報告義務の判定"


def test_the_department_only_waits():
    incident = reported(figures="1名分", **PLAIN)
    clerk = DeskUser(person(Role.CLERK, incident.department)).visit(incident)
    assert "情報公開課の確認を待っています" in clerk.text
    assert "速報" not in clerk.text
    assert not clerk.page.root.xpath("//main//*[contains(@class, 'btn-p')]")
    assert reverse("edit_timeline", args=[incident.pk]) not in clerk.client.get(reverse("home")).text


def test_a_refusal_keeps_what_was_typed_and_saves_no_step():
    office = at_page(reported(figures="1名分", **PLAIN | {"channel": ""}))
    typed = {"summary": "山田さんに郵送しました。", "cause": CAUSE, "reason": "手順に不備がないため"}
    with nothing_written():
        office.click(PRESS, status=422)
        assert "再発防止策か、" in office.text
        office.click(PRESS, status=422, **typed)
    assert "「山田さん」は、氏名や" in office.text
    office.click(PRESS, summary=SENTENCE)
    assert Incident.objects.get().status == "closed"


def test_a_measure_needs_either_its_deadline_or_the_day_on_which_it_was_done():
    office = at_page(reported(figures="1名分", **PLAIN))
    today, tomorrow = str(TODAY), str(TODAY + timedelta(days=1))
    with nothing_written():
        assert "完了日を入力" in office.click(PRESS, status=422, measures="2人で確認する").text
        assert "未来の日付" in office.click(PRESS, status=422, done_on=tomorrow).text
        assert "どちらか一方" in office.click(PRESS, status=422, done_on=today, due_on=tomorrow).text


@pytest.mark.parametrize(("figures", "status"), [("2名分", 409), ("150名分", 200)])
def test_a_press_is_refused_once_the_facts_have_changed(figures, status):
    incident = plain()
    office = at_page(incident)
    edited(incident, figures)
    end_transaction()
    with nothing_written():
        office.click(PRESS, status=status)
    assert figures in office.text


def test_an_incident_with_anything_open_takes_the_ordinary_way():
    office = DeskUser(officer_with_policy())
    for changes in (
        {"figures": "101名分"},
        {"figures": "約95名分"},
        {"figures": ""},
        {"has_my_number": True},
        {"has_my_number": None},
        {"has_special_care": True},
        {"risks_property": None},
        {"cause": ""},
        {"recovery": ""},
        {"noticed_on": ""},
        {"secondary_damage": "feared"},
    ):
        with rolled_back():
            incident = reported(**{"figures": "1名分"} | PLAIN | changes)
            response = office.client.get(reverse("settle_incident", args=[incident.pk]))
            assert response["Location"] == incident.get_absolute_url(), changes
            with pytest.raises(NotPlain):
                settled(incident, "batch")


def test_an_answer_against_the_facts_is_not_overridden():
    incident = answered(accept_incident(plain(), actor=SYSTEM), TODAY, rule43_1="yes")
    with pytest.raises(NotPlain):
        settled(incident)


def test_without_a_policy_it_closes_unpublished_and_a_new_policy_is_noticed():
    incident = accept_incident(plain(), actor=SYSTEM)
    with rolled_back():
        PublicationPolicy(basis="公表基準").save_as(SYSTEM, action="load_demo")
        with pytest.raises(DomainError, match="公表の基準が変わりました"):
            settled(incident)
    incident = settled(incident)
    assert (incident.status, incident.publication, incident.accounts.get().summary) == ("closed", "", SENTENCE)


def test_a_reopened_one_asks_the_department_for_no_timeline_and_lists_no_head_of_my_number():
    incident = reopen_incident(settled(plain()), reason="2人目が判明したため", actor=SYSTEM)
    clerk = DeskUser(person(Role.CLERK, incident.department))
    assert "事故の経緯を入力する" not in clerk.client.get(reverse("home")).text
    duties = clerk.client.get(incident.get_absolute_url(), {"tab": "duties"}).text
    assert "特定個人情報：含まない" in duties
    assert "特定個人情報の規則" not in duties
