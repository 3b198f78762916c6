"""Duties follow the present facts: a paper covers the persons, items and laws that it named."""

from datetime import date

import pytest
from django.urls import reverse

from incidents.cases.figures import parse
from incidents.cases.services.reporting import close_incident
from incidents.cases.services.rows import count
from incidents.cases.step_helpers import tab_url
from incidents.duties.services.duties import exempt_notice
from incidents.duties.standing import duties_of
from incidents.models import Counted, Incident, Publication, StatementKind
from incidents.statements import checks
from incidents.statements.text_merge import CONFLICT, merge_text
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home.test_incident_waiting import groups
from tests.incidents.factories import IncidentKindFactory, answered, confirmed, edited, known, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import KNOWN, TODAY, complete, drafted, issued, page, texts
from tests.incidents.test_statements import edited as reworded
from tests.incidents.test_steps import CLEAR, listed, step
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

PROMPT, FINAL, NOTICE = StatementKind.PROMPT, StatementKind.FINAL, StatementKind.NOTICE


def _office_with_layouts():
    seed_layouts(SYSTEM)
    return signed_in(Role.OFFICE)


_rows, office = shared(_office_with_layouts)


def leak(figures="300名分", day=KNOWN, **values):
    given = CLEAR | {"cause": "確認不足", "data_items": "氏名、住所"} | values
    return answered(known(day.isoformat(), figures=figures, **given), day, rule43_4="yes")


def with_all_papers(incident, day=KNOWN):
    """As an earlier release left them: without a record of what they cover."""
    for kind, law in ((PROMPT, "act"), (FINAL, "act"), (NOTICE, "")):
        sent(incident, kind, day, law=law)
    return incident


def changed(incident, figures, **values):
    return edited(Incident.objects.get(pk=incident.pk), figures, **values)


def duties(incident):
    return duties_of(Incident.objects.get(pk=incident.pk), TODAY)


@pytest.mark.parametrize(
    ("day", "before", "after", "left"),
    [(KNOWN, "300名分", "8,000名分", "7,700名分"), (date(2025, 12, 26), "3,000名分", "48,213名分", "45,213名分")],
)
def test_a_count_that_grows_is_notified_and_reported_again_before_closing(office, day, before, after, left):
    incident = leak(before, day)
    confirmed(incident, on=day)
    with_all_papers(incident, day)
    assert duties(incident).open_points == []
    incident = changed(incident, after)
    with refused(DomainError, match=f"続報.*増加した{left}.*本人への通知.*残りの{left}"):
        close_incident(incident, on=TODAY, actor=SYSTEM)
    assert not any(one.is_late for one in duties(incident).deadlines)
    confirmed(incident)
    asked = step(office, incident)
    assert asked.button.label == "通知文を作成"
    untold = f"未通知{left.removesuffix('名分')}人"
    assert untold in asked.note
    assert untold in office.get(tab_url(incident, "duties")).text
    sent(incident, NOTICE, TODAY)
    assert step(office, incident).button.label == "続報を作成"
    sent(incident, FINAL, TODAY, law="act")
    assert duties(incident).open_points == []


def test_a_notice_covers_those_it_is_sent_to_and_the_next_is_offered_for_the_rest(office):
    incident = leak()
    issued(complete(drafted(incident, NOTICE)), persons=200)
    assert duties(incident).notice.groups.owed == 100
    url = page("issue_statement", complete(drafted(changed(incident, "8,000名分"), NOTICE)))
    given = boxes(office, url)
    assert (given["reach"], "未通知の本人（7,800人）" in office.get(url).text) == ("owed", True)
    assert office.post(url, given | {"issuing": "left", "sent_on": TODAY, "means": "letter"}).status_code == 303
    assert not duties(incident).notice.is_open


def test_a_closed_case_that_was_outgrown_is_a_task_and_has_a_step(office):
    incident, officer = close_incident(with_all_papers(leak()), on=TODAY, actor=SYSTEM), person(Role.OFFICE)
    assert groups(officer, TODAY) == []
    count(incident, parse("8,000名分"), Counted.AFFECTED, SYSTEM, "edit_incident")
    (group,) = groups(officer, TODAY)
    assert any("本人への通知（残りの7,700名分）" in row.detail for row in group.rows)
    assert list(office.get(group.url).context["rows"]) == [incident]
    assert step(office, incident).button.url == reverse("reopen_incident", args=[incident.pk])


def test_a_my_number_that_is_added_is_owed_to_everybody_under_its_own_law():
    incident = changed(with_all_papers(leak()), "300名分", has_my_number=True)
    found = duties(answered(incident, TODAY, rule43_4="yes", mynumber_4="yes"))
    assert found.notice.is_open
    assert all(words in found.notice.groups.gap for words in ("個人番号", "番号法"))
    assert [(one.law, one.words) for one in found.follow_ups] == [("act", "追加された項目（個人番号）")]
    assert {one.law for one in found.running} == {"mynumber"}


def test_an_exemption_holds_for_the_count_that_it_was_decided_for():
    def exempted(incident):
        given = {"exemption": "difficult", "measure": "公表", "lock": incident.lock}
        return exempt_notice(incident, on=TODAY, actor=SYSTEM, **given)

    incident = changed(exempted(leak()), "8,000名分")
    assert duties(incident).notice.is_open
    assert not duties(exempted(incident)).notice.is_open
    assert duties(changed(incident, "8,000名分", data_items="氏名、住所、口座番号")).notice.is_open


def test_a_notice_that_left_the_items_open_is_owed_again_once_they_are_known():
    notice = issued(reworded(complete(drafted(leak(data_items=""), NOTICE)), data_items="調査中"))
    assert not duties(notice.incident).notice.is_open
    assert duties(changed(notice.incident, "300名分", data_items="氏名")).notice.groups.gap == "追加された項目"


def test_a_draft_takes_the_new_facts_and_keeps_what_was_typed(office):
    final = reworded(complete(drafted(leak(), FINAL, "act")), persons="300名分\nうち児童20名", cause="確認を怠った。")
    changed(final.incident, "8,000名分", cause="設定の誤り")
    for name in ("view_statement", "complete_statement", "issue_statement"):
        said = office.get(page(name, final)).text
        assert ("現在：8,000名分" in said, page("redraft_section", final) in said) == (True, True)
    assert office.post(page("redraft_section", final)).status_code == 303
    assert texts(final)["persons"] == "8,000名分\nうち児童20名"
    assert texts(final)["cause"] == f"確認を怠った。\n{CONFLICT}「確認不足」→「設定の誤り」"
    with refused(checks.Unfilled, match="原因"):
        issued(final)
    reworded(final, persons="300名分", cause="設定を誤った。")
    with refused(DomainError, match="事故の編集で"):
        issued(final)
    issued(reworded(final, persons="８，０００人"))
    assert not duties(final.incident).follow_ups


@pytest.mark.parametrize(
    ("drafted_text", "typed", "now", "result"),
    [
        ("a b", "a B", "A b", "A B"),
        ("a b", "x a b", "a c b", "x a c b"),
        ("a b", "a b x", "c a", "c a x"),
        ("a", "a c x", "a c", "a c x"),
        ("a b", "A x", "A b", "A x"),
        ("", "x", "a", "a x"),
    ],
)
def test_new_facts_are_merged_line_by_line(drafted_text, typed, now, result):
    assert merge_text(*(text.replace(" ", "\n") for text in (drafted_text, typed, now))).split() == result.split()


def test_a_final_report_waits_for_every_head(office):
    incident = answered(leak(), KNOWN, rule43_4="yes", rule43_3="unknown")
    final = complete(drafted(incident, FINAL, "act"))
    with refused(DomainError, match="規則第43条第3号"):
        issued(final)
    assert "確報は発出できません" in office.get(page("issue_statement", final)).text
    assert listed(office, incident)["個人情報保護委員会への確報"].button is None
    assert listed(office, incident)["報告義務の判定"].button


@pytest.mark.parametrize(
    ("actor", "noticed", "told", "prompt", "final"),
    [
        ("contractor", "2026-11-02", "2026-11-20", date(2026, 11, 21), date(2027, 1, 18)),
        ("subcontractor", "2025-02-10", "2025-03-05", date(2025, 3, 9), date(2025, 5, 7)),
    ],
)
def test_a_contractors_case_counts_from_the_day_the_municipality_was_told(office, actor, noticed, told, prompt, final):
    incident = known(told, occurred_on=noticed, noticed_on=noticed, actor=actor, is_wrongful=True)
    sent(answered(incident, prompt, rule43_3="yes"), PROMPT, prompt, law="act")
    first, second = duties(incident).deadlines
    assert (first.is_late, second.last) == (False, final)
    assert f"発覚日は{format_date(date.fromisoformat(noticed))}" in office.get(incident.get_absolute_url()).text
    assert "報告してください" not in duties(incident).knowing.advice
    untold = duties(changed(incident, "2名分", department_knew_on="")).knowing
    assert (untold.day.isoformat(), "連絡を受けた日を" in untold.advice) == (noticed, True)


def test_the_report_requires_the_day_of_discovery():
    department, url = DepartmentFactory(), reverse("report_incident")
    clerk = signed_in(Role.CLERK, department)
    given = boxes(clerk, url)
    given |= {"title": "紛失", "kind": IncidentKindFactory().pk, "occurred_on": "R6.5.1", "summary": "名簿を紛失"}
    given |= {"department": department.pk, "actor": "ward"}
    assert list(clerk.post(url, given).context["form"].errors) == ["noticed_on"]
    typed = {name: value for name, value in given.items() if value}
    assert list(clerk.post(url, typed).context["form"].errors) == ["noticed_on"]


def test_a_report_tells_the_day_of_the_press_release_and_no_decision_as_a_fact():
    incident = leak()
    incident.publication = Publication.AT_ONCE
    sent(incident.save_as(SYSTEM, action="decide_publication"), StatementKind.PRESS_RELEASE, date(2024, 5, 14))
    before, after = (texts(drafted(incident, FINAL, "act", date(2024, 5, day)))["publication"] for day in (13, 14))
    assert (before, after) == ("公表する予定", "公表済み（令和6年5月14日　プレスリリース）")


def test_a_notice_names_the_my_number_that_was_found_after_its_drafting():
    notice = complete(drafted(leak(), NOTICE))
    incident = changed(notice.incident, "300名分", has_my_number=True)
    assert texts(issued(notice, facts_checked=True))["data_items"] == "氏名、住所、個人番号（マイナンバー）"
    assert duties(incident).notice.groups.gap == ""
