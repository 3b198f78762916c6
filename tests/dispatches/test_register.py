"""発出簿, and what an upgrade brings into it."""

from datetime import date

import pytest
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from nerima_core.dispatches.models import Dispatch, Mode, approval_mode
from nerima_core.dispatches.services.upgrade import after_migrate
from nerima_core.organization.models import Role
from tests.dispatches.desk import browser, groups, office
from tests.incidents.factories import known, sent
from tests.organization.factories import person
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
DAY = date(2024, 5, 13)


@pytest.mark.postgresql_sweep
def test_older_papers_enter_it_as_sent_on_their_day_and_cost_no_query_each():
    clerk, incident, statements = browser(office().clerk), known(), []
    clerk.get(reverse("dispatch_list"))
    for count in (1, 2):
        paper = sent(incident, "leak-report-prompt", DAY, "act")
        assert paper.sent_on == DAY
        after_migrate("default")
        with CaptureQueriesContext(connection) as asked:
            assert clerk.get(reverse("dispatch_list")).text.count(incident.title) == count
        statements.append(len(asked))
    assert statements[0] == statements[1] <= 8
    assert set(Dispatch.objects.values_list("status", "sent_on")) == {("sent", DAY)}
    assert incident.title in clerk.get(reverse("dispatch_list"), {"status": "sent", "year": 2024, "q": "速報"}).text
    assert incident.title not in browser(person(Role.SECRETARIAT)).get(reverse("dispatch_list")).text
    with nothing_written():
        after_migrate("default")


def test_an_upgraded_municipality_has_no_approval_and_its_office_the_task_to_choose():
    # The test database may have been built at a later minute of the tests' hour.
    MigrationRecorder(connection).migration_qs.filter(app="dispatches").update(applied=timezone.now())
    desk = office()
    after_migrate("default")
    assert "approval_policy" not in groups(desk.clerk)
    MigrationRecorder(connection).migration_qs.filter(app="dispatches").update(applied=timezone.now())
    after_migrate("default")
    (task,) = groups(desk.clerk)["approval_policy"].rows
    assert approval_mode() == Mode.NONE
    clerk = browser(desk.clerk)
    form = clerk.get(task.url, follow=True)
    given = {field.name: field.value() or "" for field in form.context["form"]}
    clerk.post(form.wsgi_request.path, given | {"mode": Mode.RECORDED, "change_reason": "文書管理規程による"})
    assert approval_mode() == Mode.RECORDED
    assert "approval_policy" not in groups(desk.clerk)
