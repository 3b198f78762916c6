"""A fact that comes later raises a task from its own day, and only where it makes something untrue."""

from datetime import timedelta

import pytest

from incidents.publication.corrections import require_present_figures
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from tests.home.dashboards import tasks
from tests.incidents.factories import answered, known
from tests.incidents.pages import signed_in
from tests.incidents.test_audiences import change, owed, submit
from tests.incidents.test_desk import CLEAR, TODAY, leak
from tests.organization.factories import person
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("later", [{"recovery": "all"}, {"has_my_number": "no"}])
def test_whoever_changes_what_a_public_summary_may_speak_of_says_whether_it_holds(later):
    office = signed_in(Role.OFFICE)
    first = {"recovery": "none", "has_my_number": True}
    incident = change(leak("140名分", public_summary="名簿を探しています。"), **first)
    incident.store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    asked = submit(office, "edit_incident", incident, 422, **later)
    assert list(asked.context["form"].errors) == ["summary_holds"]
    assert "「名簿を探しています。」" in asked.text
    with rolled_back():
        submit(office, "edit_incident", incident, summary_holds="yes", **later)
        assert owed() == []
    submit(office, "edit_incident", incident, summary_holds="no", **later)
    assert owed() == ["public"]
    with rolled_back():
        change(incident, **first)
        assert owed() == []
    submit(office, "decide_publication", incident, public_summary="名簿が見つかりました。", reason="回収したため")
    assert owed() == []


def test_a_recovery_that_is_entered_with_a_paper_does_not_outdate_the_summary():
    incident = change(leak("140名分"), recovery="none", has_my_number=True)
    incident.store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    change(incident, recovery="all")
    assert owed() == []


def test_a_summary_may_deny_the_my_number():
    denial = "個人番号（マイナンバー）を含む書類はありません。"
    assert require_present_figures(leak(has_my_number=False), denial) is None


def test_a_new_judgement_is_owed_from_the_change():
    first_day = TODAY - timedelta(days=8)
    incident = answered(known(str(first_day), figures="60名分", **CLEAR), TODAY)
    incident.store_as(SYSTEM, action="edit_incident", filed_on=first_day)
    change(incident, "130名分")
    (task,) = tasks(person(Role.OFFICE), "incident_clocks")
    assert task.since == TODAY
