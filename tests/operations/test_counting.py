"""稼働の計数: what Prometheus reads, from the hosts of the settings alone, and that nothing in it names anybody."""

import re
from datetime import timedelta

import pytest
from django.db import OperationalError, connection
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from nerima_privacy.operations.backups import archives
from oversight.audits.models import TrailCheck
from tests.organization.factories import person
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.django_db
PAGE = "/metrics"


@pytest.fixture
def figure(client, settings):
    """What Prometheus reads under a name with its labels; None where it is not there."""
    settings.METRICS_HOSTS = ["192.0.2.7"]

    def read(name):
        answer = client.get(PAGE, REMOTE_ADDR="192.0.2.7")
        assert answer.status_code == 200
        found = re.search(rf"^{re.escape(name)} (\S+)$", answer.text, re.M)
        return found and float(found[1])

    return read


def test_for_other_hosts_there_is_no_such_page(client, settings):
    assert client.get(PAGE).status_code == 404
    settings.METRICS_HOSTS = ["192.0.2.7"]
    assert client.get(PAGE, REMOTE_ADDR="192.0.2.8").status_code == 404


def test_a_page_is_counted_by_its_name_and_status_and_by_no_number_of_its_address(client, figure):
    activity = registered_activity().activity
    seen = 'ward_requests_total{page="view_activity",status="200"}'
    missing = 'ward_requests_total{page="view_activity",status="404"}'
    before = figure(seen) or 0, figure(missing) or 0
    client.force_login(person(Role.CLERK))
    client.get(reverse("view_activity", args=[activity.pk]))
    client.get(reverse("view_activity", args=[98765432]))
    client.get("/nowhere/98765432/")
    assert (figure(seen), figure(missing)) == (before[0] + 1, before[1] + 1)
    assert figure('ward_request_seconds_count{page="view_activity"}') >= 2
    assert "98765432" not in client.get(PAGE, REMOTE_ADDR="192.0.2.7").text


def test_a_page_that_the_database_ended_is_counted(client, figure, monkeypatch):
    def fail(*args):
        raise OperationalError("gone")

    before = figure("ward_database_errors_total")
    client.raise_request_exception = False
    with monkeypatch.context() as patched:
        patched.setattr(connection, "cursor", fail)
        assert client.get(reverse("public_front")).status_code == 500
    assert figure("ward_database_errors_total") == before + 1


def test_it_tells_what_waits_and_when_backup_and_verification_were(figure, client, true_clock, settings, tmp_path):
    settings.LAST_BACKUP = tmp_path / "last-backup"
    # Not absent: else nobody would hear of a ward that was never backed up.
    assert figure("ward_last_backup_timestamp_seconds") == figure("ward_last_trail_check_timestamp_seconds") == 0
    now = timezone.now()
    Job.objects.create(owner=person(Role.CLERK), kind="trial", title="処理")
    check = TrailCheck(begun_at=now - timedelta(hours=1), ended_at=now, is_full=True, links=5, fault_count=2)
    check.save_as(SYSTEM, action="check_trail")
    archives.note_made()
    assert figure('ward_jobs{state="waiting"}') == 1
    assert figure('ward_jobs{state="failed"}') == 0
    assert figure("ward_last_trail_check_timestamp_seconds") == pytest.approx(now.timestamp())
    assert figure("ward_trail_faults") == 2
    assert abs(figure("ward_last_backup_timestamp_seconds") - now.timestamp()) < 60

    client.force_login(person(Role.ADMIN))
    page = client.get(reverse("system_state")).text
    assert "異常2件" in page
