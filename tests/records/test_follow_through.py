"""What a step leaves to be done stays on somebody's list, and what it makes needless leaves the lists."""

import pytest
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.activities.consistency import queries
from registry.filing.timeline import timeline_of
from registry.records.contracts.services.supervision import add_supervision
from registry.records.proposals.services import settling
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route
from registry.records.surveys.services.surveying import refresh_survey
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.survey_factories import opened
from tests.registry import test_plans as plans
from tests.registry.factories import submitted_activity
from tests.registry.test_plans import APRIL, DAY, FEBRUARY, MARCH, MAY, TODAY, end, in_force, replan
from tests.registry.test_relations import sheet
from tests.wards import shared

pytestmark = pytest.mark.django_db
_rows, ward = shared(plans.build)


def codes(ward, day=TODAY):
    return [one.rule.code for one in queries.of_user(ward.clerk, day)]


def last_notice(user):
    return Notice.objects.filter(user=user).latest("pk").text


@pytest.mark.both_engines
def test_a_failed_check_is_a_task_until_that_item_is_met(ward, client):
    record = in_force(ward, OUTSOURCING)

    def check(item, result):
        checks = [{"item": item, "result": result, "note": "説明"}]
        values = {"kind": "report", "on": TODAY, "text": "確認", "checks": checks}
        add_supervision(record, values=values, actor=ward.clerk)
        return codes(ward).count("unmet-checks")

    plans.change(ward, record, MARCH, purpose="三月の目的")
    assert [check("書庫の施錠", "unmet"), check("研修", "met"), codes(ward, MAY).count("unmet-checks")] == [1, 1, 1]
    client.force_login(ward.clerk)
    assert "書庫の施錠" in client.get(reverse("add_supervision", args=[OUTSOURCING, record.pk])).text
    assert check("書庫の施錠", "met") == 0


@pytest.mark.both_engines
def test_sensitive_data_outlasts_its_provision_until_the_activity_has_declared_it(ward):
    end(ward, in_force(ward, PROVISION, sensitive_data="yes"), FEBRUARY)
    assert "implies-sensitive-activity" in codes(ward, MAY)
    plans.change(ward, ward.version, MARCH, has_sensitive=True)
    plans.change(ward, ward.version, APRIL, has_sensitive=False)
    assert "implies-sensitive-activity" not in codes(ward, MAY)


def test_a_change_of_another_cell_does_not_restart_an_open_misfit(ward):
    def since():
        found = queries.of_departments(None, MAY, SYSTEM)
        return [misfit.since for misfit in found if misfit.rule.code == "implies-sensitive-activity"]

    record = in_force(ward, PROVISION, sensitive_data="yes")
    (began,) = since()
    plans.change(ward, record, MARCH, purpose="別の目的")
    assert since() == [began]


def test_the_provider_hears_of_each_change_of_a_uses_period(ward):
    draft = sheet(ward, OUT_OF_PURPOSE)
    provider = person(Role.CLERK, draft.providing_department)
    proposal = made.accepted_under_the_act(draft.proposal, Route.NOTIFICATION)
    ending = end(ward, made.the_record(proposal), APRIL)
    plans.undo(ward, ending)
    assert "終了日の定めなし" in last_notice(provider)
    settling.accept_proposal(ending.proposal, actor=ward.office)
    assert f"{format_date(APRIL - DAY)}まで" in last_notice(provider)


def test_a_survey_that_differs_from_the_register_is_the_offices_task(ward):
    def is_task():
        (task,) = tasks(ward.office, "surveys_under_way")
        return task.step_url == reverse("refresh_survey", args=[survey.pk]) and not task.is_awaited

    in_force(ward, OUT_OF_PURPOSE)
    survey = opened(fiscal_year.of(FEBRUARY), on=FEBRUARY, due_on=MARCH)
    record = in_force(ward, PROVISION, starts=FEBRUARY)
    assert is_task()
    refresh_survey(survey, actor=ward.office, on=APRIL)
    assert "過ぎています" in last_notice(ward.clerk)
    assert not is_task()
    replan(ward, record, FEBRUARY, None)
    assert is_task()


def test_conditions_lapse_with_a_start_that_is_called_off(ward):
    proposal = made.accepted_under_the_act(sheet(ward, OUTSOURCING, starts=FEBRUARY).proposal, Route.REPORT)
    settling.report_proposal(proposal, on=TODAY, actor=SYSTEM, conditions="研修を行うこと")
    assert "conditions" in codes(ward)
    replan(ward, made.the_record(proposal), FEBRUARY, None)
    assert "conditions" not in codes(ward)


def test_a_called_off_change_offers_no_undo(ward, client):
    change = replan(ward, plans.change(ward, ward.version, MARCH, purpose="三月の目的"), MARCH, None)
    client.force_login(ward.office)
    for url in (change.get_absolute_url(), timeline_of(ward.version).url(ward.version)):
        page = client.get(url).text
        assert reverse("undo_plan_change", args=[change.pk]) not in page
        assert "取下げを取消し" not in page


def test_a_submitted_activity_names_the_way_to_edit_it(ward, client):
    client.force_login(ward.clerk)
    version = submitted_activity(ward.department)
    assert "差戻しを依頼" in client.get(reverse("view_activity", args=[version.activity_id])).text
