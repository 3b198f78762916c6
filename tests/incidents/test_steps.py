"""The steps of an incident lead to what its services accept, and its papers are complete."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.step_helpers import tab_url
from incidents.models import Incident, PublicationPolicy, Statement, StatementKind
from incidents.statements import checks
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from tests.incidents.factories import answered, confirmed, edited, known, reported, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_laws_by_body import assembly
from tests.incidents.test_statements import case, complete, drafted, issued, page, redrafted, texts
from tests.printing.papers import fold
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

CLEAR = {"has_special_care": False, "has_my_number": False, "risks_property": False, "is_wrongful": False}


def _office_with_layouts():
    seed_layouts(SYSTEM)
    return signed_in(Role.OFFICE)


_rows, office = shared(_office_with_layouts)


def step(client, incident):
    return current_step(client.get(incident.get_absolute_url()).context["steps"])


def press(client, incident, label):
    button = step(client, incident).button
    assert (button.label, button.post) == (label, True)
    return client.post(button.url, button.fields)


def judge(client, incident, **answers):
    url = step(client, incident).button.url
    assert client.post(url, boxes(client, url) | answers).status_code == 303


def test_one_click_confirms_what_the_facts_suggest_unless_they_changed_meanwhile(office):
    incident = reported(figures="150名分", occurred_on="R6.5.9", noticed_on="R6.5.10", **CLEAR)
    clerk = signed_in(Role.CLERK, incident.department)
    assert step(clerk, incident).button.label == "経緯を入力"
    press(office, incident, "受付")
    url = step(office, incident).button.url
    stale = boxes(office, url)
    edited(Incident.objects.get(), "150名分", is_wrongful=True)
    assert office.post(url, stale).status_code == 422
    judge(office, incident)
    assert set(incident.duty_answers.filter(reply="yes").values_list("head", flat=True)) == {"rule43-3", "rule43-4"}
    assert step(office, incident).button.label == "速報を作成"
    sent(incident, "leak-report-prompt", timezone.localdate(), law="act")
    assert step(office, incident).button.label == "対外説明を作成"
    confirmed(incident)
    assert step(office, incident).button.label == "通知文を作成"
    assert step(signed_in(Role.AUDITOR), incident) is None


def test_what_the_facts_leave_open_is_asked_and_does_not_hold_up_a_report_that_is_owed(office):
    incident = known(figures="150名分")
    url = reverse("answer_duties", args=[incident.pk])
    office.post(url, boxes(office, url) | {"reply_rule43-4": "yes"})
    assert "7件残っています" in office.get(incident.get_absolute_url()).content.decode()
    assert list(incident.duty_answers.values_list("head", "reply")) == [("rule43-4", "yes")]
    assert step(office, incident).button.label == "速報を作成"


def test_a_head_that_applies_leads_to_every_report_while_another_is_unknown(office):
    PublicationPolicy(basis="公表基準", at_once_heads="rule43-4").save_as(SYSTEM, action="load_demo")
    incident = known(figures="150名分", **CLEAR | {"is_wrongful": None})
    today = timezone.localdate()
    judge(office, incident, is_wrongful="unknown")
    assert incident.duty_answers.get(head="rule43-3").reply == "unknown"
    assert step(office, incident).button.label == "速報を作成"
    sent(incident, StatementKind.PROMPT, today, law="act")
    confirmed(incident)
    sent(incident, StatementKind.NOTICE, today)
    assert press(office, incident, "「直ちに公表」に決定").status_code == 303
    publication = listed(office, incident)["公表"]
    assert (publication.is_urgent, publication.due) == (True, None)
    assert listed(office, incident)["個人情報保護委員会への確報"].button is None
    assert listed(office, incident)["報告義務の判定"].button
    assert step(office, incident).button.label == "プレスリリースを作成"
    sent(incident, StatementKind.PRESS_RELEASE, today)
    sent(incident, StatementKind.FINAL, today, law="act")
    url = step(office, incident).button.url
    assert incident.summary in office.get(url).content.decode()
    office.post(url, boxes(office, url))
    assert step(office, incident).button.label == "調査の結果が分かった"


def test_heads_that_are_being_looked_into_do_not_hold_up_the_report_of_a_my_number_leak(office):
    incident = answered(known(**CLEAR | {"has_my_number": True}), timezone.localdate(), mynumber_1="unknown")
    assert step(office, incident).button.label == "速報を作成"


def listed(office, incident):
    return {one.title: one for one in office.get(incident.get_absolute_url()).context["steps"]}


def test_a_my_number_leak_counts_down_until_it_is_judged_and_then_leaves_the_notice_to_the_office(office):
    theft = listed(office, known(**CLEAR | {"has_my_number": True, "is_wrongful": True}))
    assert all(theft[f"個人情報保護委員会への{paper}"].due for paper in ("速報", "確報"))
    small = listed(office, answered(known(**CLEAR | {"has_my_number": True}), timezone.localdate()))
    notice = small["本人への通知"]
    assert (notice.is_open, notice.optional, notice.button.label) == (True, True, "対外説明を作成")
    assert "個人情報保護委員会への確報" not in small


def test_the_assembly_is_pointed_to_its_own_ordinance(office):
    incident = answered(known(department=assembly(), figures="300名分", **CLEAR), timezone.localdate())
    steps = listed(office, incident)
    assert all("議会の条例" in steps[title].note for title in ("報告義務の判定", "本人への通知"))
    assert "第68条第1項" not in office.get(tab_url(incident, "duties")).content.decode()


def test_a_step_that_lacks_facts_asks_for_them_alone(office):
    incident = known(**CLEAR)
    judge(office, incident)
    url = office.get(incident.get_absolute_url()).context["steps"][-1].button.url
    given = boxes(office, url)
    assert (set(given), office.post(url, given).status_code) == ({"cause", "lock"}, 422)
    assert office.post(url, given | {"cause": "確認不足"}).status_code == 303
    assert [str(row) for row in incident.quantities.filter(is_removed=False)] == ["2名分"]
    assert office.get(incident.get_absolute_url()).context["steps"][-1].button.label == "対応を終了"


@pytest.mark.both_engines
def test_incidents_are_numbered_as_they_are_accepted_and_every_tab_opens(office):
    first, waiting, second = known(), reported(), known()
    assert [one.receipt_serial for one in (first, waiting, second)] == [1, None, 2]
    for _, url, _ in office.get(second.get_absolute_url()).context["tabs"][1:]:
        said = office.get(url).content.decode()
        assert (f'href="{url}" aria-current' in said, second.receipt_number in said) == (True, True)
    assert "事故の受付" in said


def test_a_letter_is_asked_for_until_it_is_whole_and_issuing_records_who_was_told(office):
    incident = case()
    notice = drafted(incident, StatementKind.NOTICE)
    url, issue = page("complete_statement", notice), page("issue_statement", notice)
    given = {"addressee": "対象となる皆様"}
    assert office.post(url, boxes(office, url) | given).headers["Location"] == url
    assert office.post(url, boxes(office, url) | given | {"number": "6総第1号"}).headers["Location"] == issue
    assert fold(f"受付番号　{incident.receipt_number}") in fold(office.get(issue).content.decode())
    assert (
        office.post(
            issue, boxes(office, issue) | {"issuing": "left", "sent_on": timezone.localdate(), "means": "letter"}
        ).status_code
        == 303
    )
    told = incident.tellings.get()
    assert (told.audience, told.persons, told.told_on.start) == ("persons", 101, timezone.localdate())


def test_a_report_asks_for_the_day_of_discovery_as_a_date_and_stores_it_with_the_figures(office):
    today = timezone.localdate()
    incident = known(department_knew_on="", figures="", has_special_care=True)
    report = drafted(answered(incident, today, rule43_1="yes"), StatementKind.PROMPT, "act", today)
    url = page("complete_statement", report)
    assert "text_discovered" in [field.name for field in office.get(url).context["form"].first_fields]
    given = boxes(office, url)
    for wrong in ("テスト", "令和6年5月", "令和6年5月9日", "令和99年1月1日"):
        refused = office.post(url, given | {"text_discovered": wrong})
        assert list(refused.context["form"].errors) == ["text_discovered"], wrong
    for unknown, said in (("", ""), ("不明（理由：記録なし）", "不明（理由：記録なし）"), ("調査中", "調査中")):
        redrafted(report, "discovered")
        assert office.post(url, boxes(office, url) | {"text_discovered": unknown}).status_code == 303
        assert texts(report)["discovered"] == said
    office.post(url, boxes(office, url) | {"text_discovered": "R6.5.11", "persons": "3", "persons_certainty": "exact"})
    incident.refresh_from_db()
    assert (incident.noticed_on.start, texts(report)["discovered"]) == (date(2024, 5, 11), "令和6年5月11日（土）")
    assert [str(row) for row in incident.quantities.all()] == ["3名分"]
    assert not checks.behind_the_facts(Statement.objects.get())


def test_a_reused_document_number_is_warned_of_and_no_telling_is_recorded_unasked(office):
    first = issued(complete(drafted(kind=StatementKind.PROMPT, law="act")))
    second = complete(drafted(first.incident, StatementKind.NOTICE))
    assert not first.incident.tellings.exists()
    assert "同じ文書番号" in office.get(page("issue_statement", second)).content.decode()
    second.store_as(SYSTEM, action="edit_statement", number="6練総情第13号")
    assert "同じ文書番号" not in office.get(page("issue_statement", second)).content.decode()
