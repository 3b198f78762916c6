"""The public explanation is reviewed for news and not for wording, and none of its sentences is typed twice."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.measures import edit_measure, edit_measures
from incidents.cases.services.reporting import close_incident, reopen_incident
from incidents.models import Statement, StatementKind
from incidents.public_explanation.status import explanation_status
from incidents.publication.services.postings import post_release
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches import desk as papers
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import answered, confirmed, edited, sent
from tests.incidents.test_public_explanation import (
    PRESS,
    TODAY,
    WORDS,
    accepted,
    at_account,
    called,
    owed,
    public_page,
    published,
)
from tests.incidents.test_rereading import FINAL, at, box, changed, loss, marked_boxes, report
from tests.incidents.test_statements import complete, drafted, event, issued, texts
from tests.organization.factories import person

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
MEASURE = "封入を2人で確認する。"


@pytest.fixture
def office():
    return DeskUser(officer_with_policy())


def at_page(user, route, *keys, query=""):
    end_transaction()
    user.page = user.open(reverse(route, args=keys) + query)
    return user


def changed_facts(incident):
    incident.refresh_from_db()
    return [change.label for change in explanation_status(incident).changes]


def with_measure(incident):
    return edit_measures(incident, values={"text": MEASURE, "due_on": TODAY}, **BY)


def test_whoever_edits_a_text_may_say_that_only_its_wording_changed(office):
    incident = accepted()
    line = event(incident, str(TODAY), "発送した")
    measure = with_measure(incident)
    confirmed(incident, **WORDS)
    published(incident)
    at_page(office, "edit_incident", incident.pk).click("保存", summary="別の方の通知を同封した", is_rewording=True)
    at_page(office, "edit_event", incident.pk, line.pk).click("保存", text="郵送した", is_rewording=True)
    at_page(office, "edit_measure", incident.pk, measure.pk).click("保存", text="2人で確かめる。", is_rewording=True)
    assert (changed_facts(incident), owed(incident)) == ([], [])
    assert marked_boxes(at_account(office, incident)) == []
    assert "表現のみの変更" in at_page(office, "view_incident", incident.pk, query="?tab=history").text


def test_a_rewording_hides_no_other_change(office):
    incident = accepted(TODAY - timedelta(days=2), summary="2通を誤って送付")
    line = event(incident, str(TODAY), "発送した")
    confirmed(incident, **WORDS)
    at_page(office, "edit_incident", incident.pk).click("保存", 422, summary="3通を誤って送付", is_rewording=True)
    assert "数字" in office.text
    office.click("保存", summary="2通を誤送付", recovery="all")
    yesterday = str(TODAY - timedelta(days=1))
    at_page(office, "edit_event", incident.pk, line.pk).click("保存", day=yesterday, text="郵送", is_rewording=True)
    assert changed_facts(incident) == ["回収の状況", "経緯"]
    at_page(office, "edit_incident", incident.pk).click("保存", summary="2通を持ち出した")
    at_page(office, "edit_incident", incident.pk).click("保存", summary="2通を持出し", is_rewording=True)
    assert "内容" in changed_facts(incident)


def test_the_departments_text_is_reworded_in_the_final_report_without_a_review(office):
    incident = loss(summary="USBメモリをなくした。")
    confirmed(incident, **WORDS)
    at(office, "complete_statement", report(incident, FINAL))
    office.click("保存して確認", fact_summary="USBメモリを紛失した。", fact_cause="確認の不足", is_rewording=True)
    assert changed_facts(incident) == []
    assert incident.cause == "確認の不足"


def test_the_first_version_asks_nothing_and_a_later_one_names_only_what_differs(office):
    incident = accepted()
    called(incident, 2)
    assert "連絡済みの本人" not in at_account(office, incident).text
    office.click(PRESS, **WORDS)
    assert owed(incident) == []
    at_account(office, incident).click(PRESS, status=422, state="回収しました。")
    assert "異なる点があります（現在の状況）" in office.text
    office.click(PRESS, tells_persons="no")
    assert owed(incident) == []
    assert incident.waived_updates["persons"]["reason"] == ""
    assert "行わない理由" not in office.visit(incident).text


def test_a_cause_that_the_called_persons_lack_stays_owed_after_the_first_version(office):
    incident = loss(cause="", secondary_damage="none")
    called(incident, 150)
    confirmed(changed(incident, cause="施錠の失念"), tells=False)
    assert owed(incident) == ["persons"]
    assert "通知した内容（原因）が変わりました" in office.visit(incident).text


def test_one_press_fills_the_empty_parts_and_shows_them(office):
    incident = accepted(data_items="氏名、住所", channel="post")
    with_measure(incident)
    at_account(office, incident).click("空欄に文案を複写", summary="入力中の文")
    filled = [box(office, name) for name in ("summary", "cause", "measures", "data_items")]
    assert filled == ["入力中の文", "確認不足", MEASURE, "氏名、住所"]
    assert office.page.root.xpath("//details[@open]//textarea[@name='data_items']")
    assert not incident.accounts.exists()


def test_the_final_report_takes_cause_and_measures_from_the_explanation_and_causes_no_review(office):
    incident = loss(cause="")
    confirmed(incident, cause="施錠を忘れました。", measures=MEASURE, course="")
    at(office, "complete_statement", drafted(incident, FINAL, "act", TODAY))
    assert (box(office, "text_cause"), box(office, "text_measures")) == ("施錠を忘れました。", MEASURE)
    office.click("保存して確認", measures_due_on=str(TODAY))
    assert [row.text for row in incident.measures.all()] == [MEASURE]
    assert changed_facts(incident) == []
    assert explanation_status(incident).is_ready()


def test_the_closing_takes_cause_and_measures_from_the_explanation(office):
    incident = accepted(cause="")
    confirmed(incident, measures=MEASURE, **WORDS)
    assert box(at_page(office, "edit_incident", incident.pk, query="?only=closing"), "cause") == WORDS["cause"]
    office.click("保存")
    assert box(at_page(office, "close_incident", incident.pk), "measures") == MEASURE


@pytest.mark.parametrize("answer", [{"checked_cause": True}, {"cause": "照合の不足です。", "tells_*": "yes"}])
def test_a_cause_under_investigation_is_a_task_after_the_closing_until_somebody_decides(office, answer):
    incident = accepted()
    confirmed(incident, **WORDS | {"cause": "調査中です。"})
    called(published(incident), 2)
    assert owed(incident) == []
    assert "対外説明の「調査中」（原因）" in at_page(office, "close_incident", incident.pk).text
    close_incident(incident, reason="不要のため", **BY)
    assert owed(incident) == ["account"]
    assert office.visit(incident).present_step == "対外説明"
    at_account(office, incident).click(PRESS, status=422)
    assert "「調査中」のままでよい" in office.text
    assert "「原因」は「調査中」のままです" in office.text
    office.click(PRESS, **answer)
    assert owed(incident) == ([] if "checked_cause" in answer else ["persons", "public"])


def test_a_replaced_measure_is_listed_in_the_final_report(office):
    incident = loss()
    measure = with_measure(incident)
    issued(report(incident), TODAY)
    edit_measure(measure, values={"text": "ファクスをやめる。"}, reason="見直し", **BY)
    assert "・再発防止策：ファクスをやめる。（前回の措置を変更）" in texts(report(incident, FINAL))["changes"]


@pytest.mark.parametrize("code", ["incident_updates", "incidents_to_close", "publications"])
def test_a_task_counts_from_the_day_on_which_it_arises(office, monkeypatch, code):
    incident = accepted()
    measure = with_measure(incident)
    confirmed(incident, **WORDS)
    sent(incident, StatementKind.NOTICE, TODAY)
    if code == "incidents_to_close":
        close_incident(incident, **BY)
    later = timezone.now() + timedelta(days=40)
    monkeypatch.setattr(timezone, "now", lambda: later)
    day = timezone.localdate()
    if code == "incidents_to_close":
        reopen_incident(incident, reason="判明したため", actor=SYSTEM)
    elif code == "publications":
        answered(edited(incident, "2名分", has_special_care=True), day, rule43_1="yes")
    else:
        edit_measure(measure, values={"text": "ファクスをやめる。"}, on=day, actor=SYSTEM)
    (task,) = tasks(person(Role.OFFICE), code)
    assert task.since == day


def test_posting_a_later_release_brings_the_summary_above_it_up_to_date(office):
    incident = loss(summary="紛失した。")
    confirmed(incident, **WORDS)
    confirmed(changed(published(incident), "180名分"), **WORDS)
    release = issued(complete(drafted(incident, StatementKind.PRESS_RELEASE, day=TODAY)), TODAY)
    post_release(release, names_checked=True, **BY)
    assert "150名" not in public_page(incident)
    assert "public" not in owed(incident)
    assert incident.corrected_on == TODAY


def test_a_corrected_day_marks_only_the_texts_that_name_a_day(office):
    incident = accepted(TODAY - timedelta(days=1))
    confirmed(incident, **WORDS | {"summary": "先月の8日に、別の方に郵送しました。"})
    changed(incident, "2名分", occurred_on=str(TODAY - timedelta(days=4)))
    assert marked_boxes(at_account(office, incident)) == ["summary"]


def test_the_tick_of_a_report_quotes_the_whole_text_that_it_confirms(office):
    note = "電車の車庫と警察署に問い合わせたが、見つかっていない。" * 3
    draft = report(changed(loss(recovery_note=note), recovery="all", summary="紛失した。"))
    assert note in at(office, "complete_statement", draft).page.root.xpath("string(//*[@id='id_reread_helptext'])")


def test_refreshing_one_paper_of_a_joint_approval_keeps_both_together(office):
    papers.choose()
    clerk = DeskUser(papers.office().clerk)
    incident = loss(summary="紛失した。")
    incident.store_as(SYSTEM, action="decide_publication", publication="at_once")
    confirmed(incident, **WORDS)
    letter = complete(drafted(incident, StatementKind.NOTICE, day=TODAY))
    at(clerk, "complete_statement", letter).click("保存して確認", addressee="保護者の皆様", with_release=True)
    confirmed(incident, **WORDS | {"cause": "施錠を忘れました。"})
    at(clerk, "issue_statement", letter).click("最新の内容を反映")
    release = Statement.objects.get(kind=StatementKind.PRESS_RELEASE)
    assert texts(release)["cause"] == "施錠を忘れました。"
    at(clerk, "issue_statement", letter).click("決裁依頼")
    assert papers.dispatch_of(release).approval == "requested"
