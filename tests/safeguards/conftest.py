"""One small ward on December 10 of the present fiscal year, so that every test has eight months behind it."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.organization.models import Role
from tests.assessments.factories import work
from tests.client import Client
from tests.organization.factories import DepartmentFactory, DivisionFactory, person
from tests.safeguards import factories as made
from tests.wards import shared

YEAR = fiscal_year.of(timezone.localdate())
TODAY = date(YEAR, 12, 10)


@pytest.fixture(scope="module", autouse=True)
def _a_day_in_december():
    now, ahead = timezone.now, TODAY - timezone.localdate()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(timezone, "now", lambda: now() + ahead)
        yield


def build():
    """税務課 has done all; 収納課 is behind in all; 保育課 has only its self-check, which waits for its head."""
    parent = DivisionFactory()
    tax, late, nursery, desk = (
        DepartmentFactory(name=one, parent=parent) for one in ("税務課", "収納課", "保育課", "情報公開課")
    )
    people = {
        "office": person(Role.OFFICE, desk),
        "clerk": person(Role.CLERK, late),
        "head": person(Role.HEAD, late),
        "tax_clerk": person(Role.CLERK, tax),
    }
    work(tax, name=made.WORK)
    work(late, name="収納に関する事務")
    plan = made.plan(on=date(YEAR, 11, 30), logs_from=date(YEAR, 10, 1))
    made.designate(tax, "0011", "0012", "0013")
    made.designate(late, "0021", "0022", "0011", kind="staff")
    course = made.course(plan, audience="all", due_on=TODAY - timedelta(days=1))
    made.attend(course, "0011", "0012")
    made.attend(course, "0013", is_excused=True)
    sheet = made.answered(plan, tax, unmet=1)
    made.answered(plan, nursery, approved=False)
    systems = made.system(tax), made.system(late, name="収納システム")
    made.review(systems[0], date(YEAR, 11, 30), date(YEAR, 10, 1))
    return SimpleNamespace(
        tax=tax, late=late, nursery=nursery, plan=plan, course=course, sheet=sheet, system=systems[1], **people
    )


_rows, ward = shared(build)


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def page_after(client, url, sent=None):
    """The page that a successful POST leads to."""
    response = client.post(url, sent)
    assert response.status_code == 303, response.context["form"].errors
    return client.get(response["Location"])
