"""事故のページ: a department reports in minutes, the office completes and closes; others do not see it."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services import reporting
from incidents.models import Incident, IncidentStatus
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from tests.client import token_in
from tests.incidents.factories import IncidentKindFactory, edited, reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
ABOUT_36 = {"persons": "36", "persons_certainty": "about"}


_office, office = shared(partial(signed_in, Role.OFFICE))


def typed(client, **given):
    kind = IncidentKindFactory(name="誤送付")
    facts = {"title": "通知の誤送付", "kind": kind.pk, "occurred_on": "R6.5.10", "summary": "別人の通知を同封し、送付"}
    facts |= {"persons": "2", "persons_certainty": "exact", "actor": "ward", "noticed_on": str(timezone.localdate())}
    return boxes(client, reverse("report_incident")) | facts | given | client.tokens_for(reverse("report_incident"))


def test_a_department_reports_with_the_required_boxes_and_a_second_click_makes_no_second_case():
    department = DepartmentFactory(name="国保年金課")
    clerk = signed_in(Role.CLERK, department)
    given = typed(clerk, department=department.pk)
    answers = [clerk.post(reverse("report_incident"), given) for _click in range(2)]
    incident = Incident.objects.get()
    assert [answer.headers["Location"] for answer in answers] == [incident.get_absolute_url()] * 2
    assert (incident.status, incident.occurred_on.text) == (IncidentStatus.REPORTED, "R6.5.10")
    assert [row.name for row in incident.departments.all()] == ["国保年金課"]
    assert [str(row) for row in incident.quantities.all()] == ["2名分"]
    assert "2名分" in clerk.get(incident.get_absolute_url()).content.decode()


def test_the_office_is_told_that_a_case_was_reported_and_no_word_of_it():
    office, auditor = person(Role.OFFICE), person(Role.AUDITOR)
    incident = reported(title="名簿の紛失", summary="名簿を紛失")
    (notice,) = Notice.objects.filter(user__in=[office, auditor])
    assert (notice.user, "名簿" in notice.text, notice.url) == (office, False, incident.get_absolute_url())


def test_the_page_of_a_report_sent_again_with_another_case_keeps_it_and_sends_it_at_the_second_press():
    department = DepartmentFactory()
    clerk = signed_in(Role.CLERK, department)
    url, given = reverse("report_incident"), typed(clerk, department=department.pk)
    assert clerk.post(url, given).status_code == 303
    for other in ({"title": "鍵の紛失"}, {"persons": "345"}, {"summary": "鍵を落とした"}):
        refused = clerk.post(url, given | other)
        words = refused.content.decode()
        assert (refused.status_code, "既に「通知の誤送付」が保存されています" in words) == (422, True)
        assert all(text in words for text in other.values())
    assert Incident.objects.count() == 1
    again = given | {"title": "鍵の紛失"} | token_in(refused)
    assert clerk.post(url, again).status_code == 303
    assert list(Incident.objects.order_by("pk").values_list("title", flat=True)) == ["通知の誤送付", "鍵の紛失"]


def test_a_day_to_come_is_refused_beside_its_box():
    department = DepartmentFactory()
    clerk = signed_in(Role.CLERK, department)
    given = typed(clerk, department=department.pk, actor="contractor")
    for name in ("occurred_on", "noticed_on", "department_knew_on"):
        with rolled_back(name):
            for day in ("R30.1.1", format_date(timezone.localdate() + timedelta(days=1))):
                answer = clerk.post(reverse("report_incident"), given | {name: day})
                assert (answer.status_code, "より後です" in answer.content.decode()) == (422, True)
            assert not Incident.objects.exists()
            today = {name: format_date(timezone.localdate()) for name in ("occurred_on", name)}
            assert clerk.post(reverse("report_incident"), given | today).status_code == 303


def test_a_report_to_the_outside_before_the_office_knew_is_refused(office):
    incident = reported(occurred_on="R6.5.1")
    url = reverse("edit_incident", args=[incident.pk])
    wrong = boxes(office, url) | {"office_knew_on": "R6.5.10", "reported_on": "R6.5.9"}
    answer = office.post(url, wrong)
    words = "区の外へ報告した日（R6.5.9）が、情報公開課が知った日（R6.5.10）より前です。"
    assert (answer.status_code, words in answer.content.decode()) == (422, True)


def test_what_does_not_fit_is_told_beside_its_box_and_nothing_is_saved():
    department = DepartmentFactory()
    clerk = signed_in(Role.CLERK, department)
    usual = typed(clerk, department=department.pk)
    cases = [
        ({"noticed_on": "R6.5.9"}, "より前です"),
        ({"actor": "contractor", "department_knew_on": "令和6年4月"}, "より前です"),
        ({"persons": "36名"}, "数字だけで"),
        ({"occurred_on": "令和6年2月30日"}, "2月30日"),
        ({"occurred_on": ""}, "発生日を入力してください"),
        ({"summary": "<script>alert(1)</script>"}, "HTMLのタグ"),
    ]
    for given, words in cases:
        with rolled_back(given):
            answer = clerk.post(reverse("report_incident"), usual | given)
            assert (answer.status_code, words in answer.content.decode()) == (422, True)
            assert "通知の誤送付" in answer.content.decode()
            assert not Incident.objects.exists()


def test_a_case_published_before_it_was_known_is_refused_and_a_month_is_not_before_its_days():
    incident = reported(occurred_on="令和6年5月", department_knew_on="R6.5.10")
    incident.published_on = "R6.5.9"
    with pytest.raises(ValidationError, match="より前です"):
        incident.full_clean()
    incident.published_on = "令和6年5月"
    incident.full_clean()


def test_a_department_sees_its_own_and_those_it_shares_and_no_others():
    mine, other = DepartmentFactory(name="教育施策課"), DepartmentFactory(name="教育指導課")
    incident = reported(other)
    clerk, editor = signed_in(Role.CLERK, mine), person(Role.OFFICE)
    assert clerk.get(incident.get_absolute_url()).status_code == 404
    edited(incident, departments="教育指導課\n教育施策課", actor=editor)
    assert clerk.get(incident.get_absolute_url()).status_code == 200
    assert str(incident) in clerk.get(reverse("incident_list")).content.decode()
    assert signed_in(Role.IT).get(reverse("incident_list")).status_code == 403


def test_the_office_accepts_completes_and_closes_and_can_take_the_closing_back(office):
    incident = reported(figures="", occurred_on="令和3年5月", department_knew_on="R3.5.10")  # before the law asks
    steps = {name: reverse(f"{name}_incident", args=[incident.pk]) for name in ("accept", "close", "reopen", "edit")}
    assert office.post(steps["accept"]).status_code == 303
    refusal = office.post(steps["close"], {"reason": "既に手順を改めたため"})
    assert Incident.objects.get().status == IncidentStatus.OPEN
    assert "原因、件数・人数" in refusal.text
    given = boxes(office, steps["edit"]) | {"cause": "確認が不十分であったため", **ABOUT_36}
    assert office.post(steps["edit"], given).status_code == 303
    office.post(steps["close"], {"reason": "既に手順を改めたため"})
    assert Incident.objects.get().status == IncidentStatus.CLOSED
    assert office.post(steps["reopen"], {"reason": ""}).status_code == 422
    office.post(steps["reopen"], {"reason": "人数が増えたため"})
    assert Incident.objects.get().status == IncidentStatus.OPEN


def test_of_two_who_edit_at_once_the_second_sees_what_the_first_saved(office):
    department = DepartmentFactory()
    incident = reported(department)
    clerk = signed_in(Role.CLERK, department)
    url = reverse("edit_incident", args=[incident.pk])
    mine, hers = boxes(clerk, url), boxes(office, url)
    assert office.post(url, hers | {"cause": "確認が不十分であったため"}).status_code == 303
    refused = clerk.post(url, mine | {"cause": "未確認"})
    words = refused.content.decode()
    assert (refused.status_code, "確認が不十分であったため" in words, "未確認" in words) == (422, True, True)


def test_whoever_saves_second_sees_the_departments_and_figures_of_the_first(office):
    incident = reported(DepartmentFactory(name="国保年金課"))
    url = reverse("edit_incident", args=[incident.pk])
    given = boxes(office, url)
    first = {"departments": "国保年金課\r\n福祉部管理課", **ABOUT_36}
    assert office.post(url, given | first).status_code == 303
    refused = office.post(url, given | {"actor": "contractor"})
    told = {one.label: (one.before, one.after) for one in refused.context["differences"]}
    assert told == {
        "所管": ("国保年金課\n福祉部管理課", "国保年金課"),
        "対象の人数": ("36", "2"),
        "人数の確度": ("約", "確定"),
        "発生元": ("区直営", "委託事業者"),
    }


def test_a_case_is_cancelled_with_a_reason_and_stays():
    incident = reported()
    with pytest.raises(ReasonRequired):
        reporting.cancel_incident(incident, reason="", actor=person(Role.OFFICE))
    with pytest.raises(NotPermitted):
        reporting.cancel_incident(incident, reason="誤り", actor=person(Role.CLERK, incident.department))
    reporting.cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    words = signed_in(Role.AUDITOR).get(incident.get_absolute_url()).content.decode()
    assert "事故ではなかった" in words
    assert list(Incident.objects.standing()) == []


def test_a_department_no_longer_edits_what_the_office_has_taken_over():
    department = DepartmentFactory()
    incident = reporting.accept_incident(reported(department), actor=SYSTEM)
    assert signed_in(Role.CLERK, department).get(reverse("edit_incident", args=[incident.pk])).status_code == 409


def test_cases_of_a_year_go_by_when_they_occurred():
    days = ("令和6年3月31日", "令和6年4月", "令和7年3月", "令和7年4月1日")
    before, first, last, after = (reported(occurred_on=day) for day in days)
    assert set(Incident.objects.in_fiscal_year(2024)) == {first, last}
    assert {before, after}.isdisjoint(Incident.objects.in_fiscal_year(2024))


def test_the_successor_of_a_department_sees_its_cases_and_goes_on_with_them():
    department = OrganFactory()
    section = DepartmentFactory(name="収納課", parent=department)
    incident = reported(section)
    today = timezone.localdate()
    (new,) = reorganize(
        [section], [NewDepartment("納税課", department)], on=today, actor=SYSTEM, reason="組織改正のため"
    )
    clerk = signed_in(Role.CLERK, new)
    assert clerk.get(incident.get_absolute_url()).status_code == 200
    assert [row.name for row in incident.departments.all()] == ["収納課"]
    assert clerk.get(reverse("edit_incident", args=[incident.pk])).status_code == 200


def test_a_name_that_two_departments_bear_ties_the_case_to_neither():
    units = [DivisionFactory(name=name) for name in ("教育振興部", "福祉部")]
    sections = [DepartmentFactory(name="庶務課", parent=unit) for unit in units]
    incident = edited(reported(DepartmentFactory(name="国保年金課")), departments="国保年金課\n庶務課")
    assert [row.department for row in incident.departments.filter(is_removed=False, name="庶務課")] == [None]
    for section in sections:
        assert signed_in(Role.CLERK, section).get(incident.get_absolute_url()).status_code == 404
    named = edited(incident, departments="国保年金課\n福祉部庶務課")
    assert named.departments.get(is_removed=False, name="福祉部庶務課").department == sections[1]


def test_a_cause_that_points_at_another_case_is_refused_beside_its_box():
    words, department = "この事故の原因を入力してください", DepartmentFactory()
    clerk = signed_in(Role.CLERK, department)
    answer = clerk.post(reverse("report_incident"), typed(clerk, department=department.pk, cause="同上"))
    assert (answer.status_code, words in answer.content.decode()) == (422, True)
    for cause in ("（同 上）。", "〃", "″", "仝上", "上に同じ"):
        with rolled_back(cause), pytest.raises(ValidationError, match=words):
            reported(department, cause=cause)


def test_a_month_that_is_none_narrows_nothing(office):
    incident = reported()
    for month in ("0000-05", "1800-05", "1868-01", "2021-13"):
        with rolled_back(month):
            page = office.get(reverse("incident_list"), {"month": month})
            assert (page.status_code, str(incident) in page.content.decode()) == (200, True)
