"""Rows 36 and 38 to 40 of the worked cases: which law asks what of whom, and that closed incidents keep it."""

from datetime import date

import pytest

from incidents.cases.services.reporting import close_incident, reopen_incident
from incidents.cases.step_helpers import tab_url
from incidents.duties import owed_laws
from incidents.duties.asking import likely
from incidents.duties.services.duties import exempt_notice
from incidents.duties.standing import duties_of
from incidents.models import DutyAnswer, IncidentStatus, Publication, PublicationPolicy
from incidents.publication import publishing
from nerima_core.common.breach_rules import NOTICE_ARTICLES, Law
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home.dashboards import groups
from tests.incidents.factories import answered, edited, known, sent
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person

pytestmark = pytest.mark.django_db

DAY = date(2026, 12, 1)
days = pytest.mark.parametrize("day", [DAY, date(2024, 2, 29)])


def leak(day=DAY, **values):
    return known(format_date(day), cause="確認不足", **values)


def clinic():
    return DepartmentFactory(name="休日急患診療所", parent=DivisionFactory(name="診療部", is_medical=True))


def assembly():
    return DepartmentFactory(name="区議会事務局", parent=OrganFactory(name="区議会", is_assembly=True))


def asked(incident, day=DAY):
    return {question.head.code: question.suggestion.reply for question in duties_of(incident, day).questions}


def page(incident):
    return signed_in(Role.OFFICE).get(tab_url(incident, "duties")).content.decode()


def closed(incident, day=DAY):
    return close_incident(incident, on=day, actor=SYSTEM)


def excused(incident, ground, day=DAY):
    return exempt_notice(incident, exemption=ground, measure="公表", lock=incident.lock, on=day, actor=SYSTEM)


@days
def test_row_36_one_my_number_under_no_head_is_reported_before_the_incident_is_closed(day):
    incident = answered(leak(day, figures="1名分", has_my_number=True, is_encrypted=False), day)
    duties = duties_of(incident, day)
    assert (duties.is_free, duties.deadlines, duties.notice.is_open) == (False, [], False)
    assert owed_laws(incident) == [Law.MY_NUMBER]
    with pytest.raises(DomainError, match="特定個人情報の漏えい等報告"):
        closed(incident, day)
    sent(incident, "leak-report-final", day, law="mynumber")
    assert closed(incident, day).status == IncidentStatus.CLOSED


def test_the_office_sees_that_report_on_the_page_and_the_dashboard():
    incident = answered(leak(has_my_number=True), DAY)
    said = page(incident)
    assert ("要報告" in said, "報告義務はありません" in said) == (True, False)
    (clocks,) = groups(person(Role.OFFICE), DAY, "incident_clocks")
    assert "特定個人情報の漏えい等報告" in clocks.rows[0].detail


def test_only_known_encryption_excuses_it_and_an_open_question_is_named():
    encrypted, unknown = answered(leak(has_my_number=True, is_encrypted=True), DAY), answered(leak(), DAY)
    assert (duties_of(encrypted, DAY).is_free, owed_laws(encrypted)) == (True, [])
    assert "特定個人情報を含むかどうかが未入力" in duties_of(unknown, DAY).warnings[0]


@days
def test_row_38_a_clinic_reports_under_article_26_from_1001_persons(day):
    incident = leak(day, department=clinic(), figures="300名分", has_special_care=False, has_my_number=False)
    replies = asked(incident, day)
    assert (replies["rule7-4"], "rule43-4" in replies, likely(incident)) == ("no", False, [])
    incident = answered(incident, day)
    assert duties_of(incident, day).is_free
    assert asked(edited(incident, "1,000名分"), day)["rule7-4"] == "no"
    incident.refresh_from_db()
    incident = edited(incident, "1,001名分")
    assert asked(incident, day)["rule7-4"] == "yes"
    duties = duties_of(answered(incident, day, rule7_4="yes"), day)
    assert {deadline.law for deadline in duties.deadlines} == {Law.MEDICAL}
    assert duties.notice.articles == ["個人情報の保護に関する法律第26条第2項"]


def test_the_laws_follow_who_holds_the_data_not_who_reported_or_supervises():
    clinic()
    incident = leak(department=DepartmentFactory(name="地域医療課"))
    for departments, laws in (
        ("休日急患診療所\n地域医療課（指導監督）", (Law.MEDICAL, Law.MY_NUMBER)),
        ("休日急患診療所\n地域医療課", (Law.ACT, Law.MEDICAL, Law.MY_NUMBER)),
        ("地域医療課", (Law.ACT, Law.MY_NUMBER)),
    ):
        incident = edited(incident, "2名分", departments=departments)
        assert duties_of(incident, DAY).scope.laws == laws


def test_an_open_clinic_incident_that_was_judged_under_article_68_is_judged_again():
    incident = leak(department=clinic())
    DutyAnswer(incident=incident, head="rule43-4", reply="yes", answered_on=DAY).save_as(SYSTEM, action="load_demo")
    duties = duties_of(incident, DAY)
    assert (duties.deadlines, owed_laws(incident)) == ([], [])
    assert "この所管には個人情報の保護に関する法律第68条第1項が適用されません" in duties.contradictions[0]


def test_the_criteria_of_publication_reach_the_same_head_of_a_clinic():
    incident = answered(leak(department=clinic()), DAY, rule7_1="yes")
    assert publishing.suggestion(incident, PublicationPolicy(at_once_heads="rule43-1")).way == Publication.AT_ONCE


@days
def test_row_39_the_assembly_is_asked_the_number_law_alone(day):
    incident = leak(day, department=assembly(), figures="300名分", has_my_number=False)
    assert list(asked(incident, day)) == [f"mynumber-{number}" for number in (1, 2, 3, 4)]
    assert "法第2条第11項第2号" in duties_of(incident, day).laws[0].not_asked
    assert closed(answered(incident, day), day).status == IncidentStatus.CLOSED


@days
def test_row_40_undisclosable_information_excuses_the_notice_of_article_68_alone(day):
    incident = answered(leak(day, figures="101名分", has_my_number=True), day, rule43_4="yes", mynumber_4="yes")
    incident = excused(incident, "not_disclosable", day)
    notice = duties_of(incident, day).notice
    assert (notice.is_open, notice.unexcused) == (True, [NOTICE_ARTICLES[Law.MY_NUMBER]])
    assert "番号法第29条の4第2項の通知は、不開示情報を理由に省略できません" in page(incident)
    assert not duties_of(excused(incident, "difficult", day), day).notice.is_open


def test_nor_does_it_excuse_the_notice_of_a_clinic():
    for department, head, is_open in ((clinic(), "rule7_1", True), (DepartmentFactory(), "rule43_1", False)):
        incident = answered(leak(department=department), DAY, **{head: "yes"})
        assert duties_of(excused(incident, "not_disclosable"), DAY).notice.is_open is is_open


def test_a_closed_incident_keeps_its_laws_when_its_department_is_marked_a_clinic():
    incident = closed(answered(leak(has_my_number=False), DAY))
    incident.department.is_medical = True
    incident.department.save_as(SYSTEM, action="edit_organization", reason="診療所のため")
    assert (duties_of(incident, DAY).is_free, "rule43-1" in asked(incident)) == (True, True)
    assert "rule7-1" in asked(reopen_incident(incident, reason="見直し", actor=SYSTEM))


def test_an_incident_that_an_earlier_release_closed_keeps_its_result_until_it_is_reopened():
    incident = answered(leak(has_my_number=True), DAY)
    incident.status = IncidentStatus.CLOSED
    incident.save_as(SYSTEM, action="close_incident")
    duties = duties_of(incident, DAY)
    assert (duties.is_free, duties.open_points) == (True, [])
    assert "終了を取り消して報告してください" in duties.warnings[0]
    assert duties_of(reopen_incident(incident, reason="報告のため", actor=SYSTEM), DAY).lacks_guideline_report
