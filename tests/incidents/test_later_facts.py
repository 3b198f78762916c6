"""A fact that comes later raises a task from its own day, and only where it makes something untrue."""

from datetime import timedelta

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home.dashboards import tasks
from tests.incidents.factories import answered, known
from tests.incidents.test_case_page import CLEAR, TODAY
from tests.incidents.test_follow_up_notices import change
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


def test_a_new_judgement_is_owed_from_the_change():
    first_day = TODAY - timedelta(days=8)
    incident = answered(known(str(first_day), figures="60名分", **CLEAR), TODAY)
    incident.store_as(SYSTEM, action="edit_incident", filed_on=first_day)
    change(incident, "130名分")
    (task,) = tasks(person(Role.OFFICE), "incident_clocks")
    assert task.since == TODAY
