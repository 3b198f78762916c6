"""A total that lacks the answers of some 課 says so to the approver and to the public."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.dispatches.services.approvals import submit_paper
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports import sheets
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport
from registry.records.surveys.services.answering import return_survey
from registry.records.surveys.services.surveying import close_survey, reopen_survey
from tests.dispatches import desk
from tests.organization.factories import person
from tests.public.factories import public_policy, ward
from tests.records import survey_factories as surveys
from tests.records.factories import section
from tests.reports import factories as reports
from tests.wards import shared

pytestmark = pytest.mark.django_db
YEAR = surveys.YEAR
NOTE = "目的外利用の延べ人数は、調査の対象とした2課のうち1課の回答の合計であり、未回答の課の分を含まない。"


def build():
    ward()
    public_policy(publishes_reports=True)
    for name in ("収納課", "保育課"):
        surveys.record_in_force(department=section(name), activity_name=f"{name}の業務")
    survey = surveys.opened()
    surveys.submitted_sheet(survey.sheets.get(department__name="収納課"))
    reports.table_issued(YEAR)
    return close_survey(survey, actor=SYSTEM, on=surveys.DUE_ON)


_rows, survey = shared(build)


def answer_late(survey):
    reopen_survey(survey, due_on=reports.TODAY, reason="回答があったため", actor=person(Role.OFFICE), on=reports.TODAY)
    surveys.submitted_sheet(survey.sheets.get(department__name="保育課"))


def draft_text():
    return sheets.unpaged(AnnualReport.objects.of_year(YEAR), reports.TODAY)


def test_the_approver_reads_which_department_is_missing(survey):
    desk.choose()
    office = desk.office()
    report = AnnualReport.objects.of_year(YEAR)
    dispatch = submit_paper(
        "annual-report", report, on=timezone.localdate(), actor=office.clerk, options={"remark": "見本"}
    )
    page = desk.browser(office.head).get(reverse("approve_dispatch", args=[dispatch.pk])).text
    assert NOTE in page
    assert "状況調査票を提出したのは、2課のうち1課です（未提出：" in page
    assert "保育課）" in page


def test_the_public_report_keeps_its_note_and_a_late_answer_asks_for_a_correction(survey, client):
    report = reports.issued(YEAR, remark="見本")
    assert corrections(report) == []
    answer_late(survey)
    assert NOTE in client.get(reverse("public_report", args=[YEAR])).text
    differences = [(line.before, line.after) for line in corrections(report)]
    assert differences == [("10人", "20人"), ("2課のうち1課", "2課のうち2課")]


def test_a_report_that_was_issued_without_the_note_needs_no_correction(survey):
    report = reports.issued(YEAR, remark="見本")
    del report.printed["sheet"]["survey_coverage"]
    assert corrections(report) == []


def test_a_complete_total_has_no_note(survey):
    assert NOTE in draft_text()
    answer_late(survey)
    assert "未回答の課" not in draft_text()


def test_a_carried_over_total_has_no_note(survey):
    reports.carried(YEAR, out_of_purpose_persons=99)
    assert "未回答の課" not in draft_text()


def test_a_returned_sheet_is_no_difference_while_its_answer_is_awaited(survey):
    answer_late(survey)
    report = reports.issued(YEAR, remark="見本")
    return_survey(survey.sheets.first(), reason="誤記", actor=person(Role.OFFICE), on=reports.TODAY)
    assert corrections(report) == []
    close_survey(survey, actor=SYSTEM, on=reports.TODAY)
    assert [(line.before, line.after) for line in corrections(report)] == [("20人", "10人")]
