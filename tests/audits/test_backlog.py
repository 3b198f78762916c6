"""No page indexes a long trail, and a browser's evidence file waits for the index in a job."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.urls import reverse
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from oversight.audits.models import IndexedChange
from oversight.audits.trail import backlog, evidence, indexing
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _long_trail(client, monkeypatch):
    client.force_login(person(Role.AUDITOR, DepartmentFactory(name="見本課")))
    end_transaction()
    monkeypatch.setattr(backlog, "ON_A_PAGE", 1)
    monkeypatch.setattr(indexing, "AT_ONCE", 2)


def test_the_pages_queue_the_index_once_and_say_what_is_left(client):
    for route in ("change_list", "unusual_changes"):
        assert f"新しい変更{indexing.left()}件" in client.get(reverse(route)).text
    assert (IndexedChange.objects.count(), DBTaskResult.objects.count()) == (0, 1)
    while entry := DBTaskResult.objects.first():
        entry.delete()
        entry.task.call()
    assert "新しい変更" not in client.get(reverse("change_list")).text


@pytest.mark.parametrize("is_indexed", [False, True])
def test_a_long_evidence_file_is_a_job_and_lacks_nothing(client, monkeypatch, is_indexed):
    if is_indexed:
        indexing.complete()
        monkeypatch.setattr(evidence, "AT_ONCE", 0)
    response = client.get(reverse("change_evidence"), {"q": "見本課"}, headers={"Accept": "text/html"})
    assert response["Location"] == reverse("view_job", args=[Job.objects.get().pk])
    jobs.run(Job.objects.get().pk)
    archive = ZipFile(BytesIO(client.get(Job.objects.get().result_url).content))
    assert "見本課" in archive.read("changes.csv").decode()
