"""The desks are opened in every state on the routes of the state machines, with their events and other steps."""

import pytest
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Role
from tests.disclosures import test_course_of_a_request as requests
from tests.incidents import test_course_of_an_incident as incidents
from tests.organization.factories import person
from tests.presets.inspector import Inspector
from tests.reverses.running import clock
from tests.tasks.driving import without_memo
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


def routes_posted(course, monkeypatch, today):
    inspector = Inspector()
    officer = person(Role.OFFICE)

    def inspect():
        with pytest.MonkeyPatch.context() as patched:
            patched.setattr(timezone, "now", clock(today()))
            inspector.inspect_steps(Visitor(officer), course.case.get_absolute_url())

    monkeypatch.setattr(ResultCache, "get", without_memo)
    monkeypatch.setattr(course, "check", inspect)
    course.run(1, walks=0)
    inspector.require_no_fault()
    return {route for route, *_ in inspector.shapes}


MAIN_REQUEST_ROUTES = (
    f"{requests.SHOWN} execute_disclosure pay_fee close_request erase_request",
    f"{requests.HEARD} rule_appeal:ruling=upheld redecide_appeal execute_disclosure",
    f"{requests.ISSUED} record_sending",
)


@pytest.mark.parametrize(
    "routes",
    [
        pytest.param(MAIN_REQUEST_ROUTES, id="main routes"),
        pytest.param(requests.RequestCourse.ROUTES, id="all routes", marks=pytest.mark.sweep),
    ],
)
def test_the_desk_of_a_request_and_its_appeal_records_only_what_its_buttons_say(monkeypatch, routes):
    course = requests.RequestCourse(requests._ward())
    course.ROUTES = routes
    posted = routes_posted(course, monkeypatch, lambda: course.memory.today)
    assert {"execute_disclosure", "issue_letter", "record_death", "report_appeal", "withdraw_appeal"} <= posted


def test_the_desk_of_an_incident_records_only_what_its_buttons_say(monkeypatch):
    course = incidents.IncidentCourse(incidents._office_with_layouts())
    posted = routes_posted(course, monkeypatch, timezone.localdate)
    assert {"answer_duties", "issue_statement", "decide_publication", "close_incident"} <= posted
