"""A print or export that uses up its request's time goes on as a job, and gives its owner the same response."""

import pytest
from django.core.management import call_command
from django.urls import reverse

from nerima_core.files import private
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job, JobState
from nerima_core.organization.models import Role
from tests.client import Client
from tests.organization.factories import person
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db(transaction=True)
BROWSER = {"Accept": "text/html,*/*"}


@pytest.fixture(autouse=True)
def no_time(settings):
    settings.REQUEST_WORK_SECONDS = 0


@pytest.fixture
def office(client):
    user = person(Role.OFFICE)
    client.force_login(user)
    return user


def finished(response):
    job = Job.objects.latest("pk")
    assert (response.status_code, response["Location"]) == (303, reverse("view_job", args=[job.pk]))
    call_command("db_worker", batch=True, interval=0, startup_delay=False, verbosity=0)
    job.refresh_from_db()
    return job


def test_an_export_and_a_print_come_from_the_job_as_a_program_gets_them_at_once(client, office):
    seed_layouts(SYSTEM)
    version = registered_activity(name="収納の業務")
    for url in ("/activities/?q=収納&export=csv-utf8", reverse("print_activity", args=[version.pk])):
        job = finished(client.get(url, headers=BROWSER))
        kept, direct = client.get(job.result_url, headers=BROWSER), client.get(url)
        assert kept.content == direct.content
        assert kept["Content-Disposition"] == direct["Content-Disposition"]
        assert "収納" not in f"{job.title}{job.arguments}{job.result_url}"
    printed = finished(client.post("/activities/print/", {"all": "1"}, headers=BROWSER))
    assert (printed.kind, printed.state) == ("batch-print", JobState.DONE)


def test_a_second_click_finds_the_job_and_the_result_is_the_owners_on_its_own_path_for_a_while(client, office):
    registered_activity()
    first, second = (client.get("/activities/?export=xlsx", headers=BROWSER) for _ in range(2))
    assert first["Location"] == second["Location"]
    job = finished(first)
    assert client.get(job.result_url).content.startswith(b"PK")
    other = Client()
    other.force_login(person(Role.OFFICE))
    assert other.get(job.result_url).status_code == 410
    assert client.get(job.result_url.replace("/activities/", "/proposals/")).status_code == 410
    private.sweep(job.finished_at + private.LIFETIME)
    assert "保存期間（2時間）" in client.get(job.result_url).text


def test_the_question_about_lost_characters_comes_from_the_job_too(client, office):
    registered_activity(name="𠮷田の業務")
    job = finished(client.get("/activities/?export=csv-cp932", headers=BROWSER))
    assert 'href="?export=csv-cp932-replaced"' in client.get(job.result_url).text


def test_a_user_who_was_disabled_meanwhile_gets_nothing(client, office):
    registered_activity()
    response = client.get("/activities/?export=xlsx", headers=BROWSER)
    office.is_active = False
    office.save_as(SYSTEM, action="edit_organization")
    job = finished(response)
    assert (job.state, job.result_url) == (JobState.FAILED, "")
    assert "権限がなくなりました" in job.message
