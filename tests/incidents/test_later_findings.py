"""Bank accounts are found after everybody was told: the order of the desk, and what the further papers say."""

from datetime import timedelta

import pytest

from incidents.cases.step_helpers import paper_url, tab_url
from incidents.duties.standing import duties_of
from incidents.models import Incident, Measure, Statement, StatementKind, Telling
from incidents.statements.missing_facts import complete_statement
from incidents.statements.paper_kind import STATEMENTS
from nerima_core.common.wareki import month_day
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches import desk as approval
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import answered, confirmed, sent
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_follow_up_notices import FACTS, FINAL, LETTER, RELEASE, change
from tests.incidents.test_statements import complete, drafted, issued, texts
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
EARLIER = TODAY - timedelta(days=2)
ITEMS = "氏名、住所、口座情報（金融機関名、口座番号、名義）"
_rows, officer = shared(officer_with_policy)


def is_void(paper):
    return ApprovalState.of(STATEMENTS, Statement.objects.get(pk=paper.pk)).is_void


def test_a_new_fact_is_read_and_judged_before_any_further_paper(officer):
    incident = leak("140名分", **FACTS)
    issued(complete(drafted(incident, PROMPT, "act", TODAY)), TODAY)
    sent(incident, LETTER, TODAY)
    Measure(incident=incident, text="研修").store_as(SYSTEM, action="load_demo")
    clerk = DeskUser(person(Role.CLERK, incident.department)).visit(incident)
    clerk.click("見つかった、人数")
    clerk.click("新しい事実を報告", found_on=str(TODAY), text="口座も載っていた。")
    assert clerk.present_step == "情報公開課の確認を待っています"

    desk = DeskUser(officer).visit(incident)
    assert desk.present_step == "追加の報告の確認"
    assert "口座も載っていた。" in desk.text
    change(incident, data_items=ITEMS, payment_means="account")
    desk.visit(incident).click("内容を確認した")
    assert clerk.visit(incident).present_step == "情報公開課の対応を待っています"
    assert desk.present_step == "報告義務の判定"
    desk.click("この判定で確定", status=422)
    desk.click("この判定で確定", has_special_care="no", risks_property="yes")
    confirmed(incident)
    assert desk.visit(incident).present_step == "本人への通知"
    assert "預貯金口座に、" in desk.text
    assert "クレジットカード" not in desk.text

    incident.refresh_from_db()
    assert incident.risks_property
    assert duties_of(incident, TODAY).contradictions == []
    assert texts(drafted(incident, FINAL, "act", TODAY))["changes"].splitlines()[:2] == [
        "・該当する事態：規則第43条第2号、規則第43条第4号（前回：規則第43条第4号）",
        f"・個人情報の項目：{ITEMS}（前回：氏名、住所）",
    ]


def test_a_fact_that_is_in_doubt_again_holds_up_no_report(officer):
    incident = change(leak(), data_items=ITEMS)
    desk = DeskUser(officer).visit(incident).click("この判定で確定", has_special_care="no", risks_property="unknown")
    assert desk.present_step == "個人情報保護委員会への速報"
    assert Incident.objects.get().risks_property is None
    assert list(incident.duty_answers.filter(reply="unknown").values_list("head", "reason")) == [("rule43-2", "")]


def test_an_answer_against_the_facts_leads_to_their_form(officer):
    incident = answered(leak(), TODAY, rule43_2="yes", rule43_4="yes")
    desk = DeskUser(officer).visit(incident)
    assert "と判定されていますが" in desk.text
    desk.click("事故の内容を改める").click("保存", risks_property="yes")
    assert "と判定されていますが" not in desk.text


def test_a_further_contact_voids_no_approved_release(officer):
    approval.choose()
    incident = leak(**FACTS)
    release = drafted(incident, RELEASE, day=TODAY)
    approval.approved(release, approval.office())
    call = Telling(incident=incident, told_on=str(TODAY), means="letter", audience="persons", persons=150)
    call.store_as(SYSTEM, action="load_demo")
    assert issued(release, TODAY).issued_on == TODAY


@pytest.mark.parametrize(("before", "voids"), [(None, False), (2, True)])
def test_the_number_of_receivers_voids_only_a_report_that_gave_another(officer, before, voids):
    approval.choose()
    incident = leak(receivers=before)
    report = complete(drafted(incident, PROMPT, "act", TODAY))
    approval.submitted(report, approval.office())
    Incident.objects.get().store_as(SYSTEM, action="edit_incident", receivers=3)
    assert is_void(report) is voids


def test_a_paper_with_its_approver_is_a_wait_and_a_prompt_report_can_still_go_first(officer):
    approval.choose()
    report = complete(drafted(leak(), PROMPT, "act", TODAY))
    approval.submitted(report, approval.office())
    desk = DeskUser(officer)
    for url in (report.incident.get_absolute_url(), paper_url(report.incident, report)):
        desk.page = desk.open(url)
        assert desk.present_step == "個人情報保護委員会への速報の決裁を待っています"
        assert "先に発出" not in desk.text
    desk.click("決裁を待たずに発出する").click("先に発出")
    assert Statement.objects.get().issued_on == TODAY


def test_the_finished_notice_gives_its_first_and_last_day_and_that_of_the_linked_letter(officer):
    incident = leak()
    for day in (EARLIER, TODAY):
        sent(incident, LETTER, day)
    text = DeskUser(officer).visit(incident).text
    assert f"{month_day(EARLIER)}～{month_day(TODAY)}通知" in text
    assert f"発出した通知文（{month_day(TODAY)}送付）" in text


def test_the_history_invents_no_reason_and_names_the_laws(officer):
    incident = leak(**FACTS | {"cause": ""})
    incident.store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    report = drafted(incident, FINAL, "act", TODAY)
    kept = {"issuer": report.issuer, "paper_day": TODAY, "lock": report.lock}
    complete_statement(report, texts={"cause": "確認不足"}, on=TODAY, actor=officer, **kept)
    Incident.objects.get(cause="確認不足").store_as(SYSTEM, action="load_demo", closed_under="act,mynumber")
    history = DeskUser(officer).client.get(tab_url(incident, "history"))
    assert {entry.typed_reason for entry in history.context["entries"] if entry.action == "edit_incident"} == {""}
    assert "第68条第1項、番号法第29条の4第1項" in history.text
