"""交付用の写し on the page: a job, private files, each page confirmed."""

from datetime import timedelta
from functools import partial
from zipfile import ZipFile

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from disclosures.redaction import copies
from disclosures.redaction.services import upload_checks
from nerima_core.files import private
from nerima_core.files.errors import FileRefused, TooIntricate
from nerima_core.files.storage import store
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, Notice
from nerima_core.organization.models import Role, User
from tests.disclosures.test_redaction_page import send
from tests.files.test_redaction import BLACK, kinds, written
from tests.incidents.pages import signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _own_store(settings, tmp_path):
    files = {**settings.STORAGES["files"], "OPTIONS": {"location": tmp_path / "files"}}
    settings.STORAGES = {**settings.STORAGES, "files": files}


_office, office = shared(partial(signed_in, Role.OFFICE))


@pytest.fixture
def key(office):
    """Of a check that has found a name under a box."""
    return send(office, written(more=f'<div style="{BLACK}"></div>'), name="見本太郎.pdf").context["check"].folder.key


@pytest.fixture
def slow(monkeypatch):
    """No check ends within a request's time."""

    def examine(name, *args, plain=upload_checks.examine, seconds=0, **options):
        if seconds:
            raise TooIntricate(name)
        return plain(name, *args, **options)

    for module in (upload_checks, copies):
        monkeypatch.setattr(module, "examine", examine)


def finished_job():
    jobs.run(Job.objects.first().pk)
    return Job.objects.first()


@pytest.mark.parametrize("tone", ["grey", "mono"])
def test_the_copy_is_downloaded_once_each_page_is_confirmed(office, key, tone):
    office.post(reverse("flatten_copy", args=[key]), {"colour": tone})
    job = finished_job()
    assert (job.state, job.done, job.total) == ("done", 1, 1)
    picture = reverse("copy_page", args=[key, 1])
    assert picture in office.get(job.result_url).text
    assert office.get(picture).content.startswith(b"\xff\xd8")
    refused = office.post(job.result_url)
    assert (refused.status_code, "未確認のページがあります（1ページ）" in refused.text) == (422, True)
    assert kinds(office.post(job.result_url, {"pages": ["1"]}).content) == []


def test_a_slow_check_is_a_job_whose_result_the_execution_accepts(office, slow):
    content = written()
    with pytest.raises(FileRefused, match="検査に時間がかかります"):
        copies.fit_copy("写し.pdf", content, 100)
    response = send(office, content, name="見本太郎.pdf")
    job = finished_job()
    assert (response["Location"], job.done) == (reverse("view_job", args=[job.pk]), 1)
    assert "見つかりませんでした" in office.get(job.result_url).text
    assert "見本太郎" not in f"{list(Job.objects.values())}{list(Notice.objects.values())}"
    assert copies.fit_copy("写し.pdf", content, 100).digest


def test_what_a_slow_check_has_found_unfit_is_not_accepted_afterwards(office, slow):
    content = written(more=f'<div style="{BLACK}"></div>')
    send(office, content)
    assert "交付できません" in office.get(finished_job().result_url).text
    with pytest.raises(FileRefused, match="検査に時間がかかります"):
        copies.fit_copy("写し.pdf", content, 100)


def test_a_see_through_box_fails_the_job_in_words(office):
    folder = send(office, written(more=f'<div style="{BLACK}; opacity: .99"></div>')).context["check"].folder
    office.post(reverse("flatten_copy", args=[folder.key]), {"colour": "grey"})
    job = finished_job()
    assert (job.state, "透けています" in job.message) == ("failed", True)


def test_the_files_are_encrypted_their_owners_alone_and_in_no_export(key, tmp_path):
    parts = [path.read_bytes() for path in (tmp_path / "files").rglob("*") if path.is_file()]
    assert parts
    assert not any(b"%PDF" in part or b"owner" in part for part in parts)
    other = signed_in(Role.OFFICE)
    assert other.get(reverse("view_redaction", args=[key])).status_code == 409
    assert other.get(reverse("copy_page", args=[key, 1])).status_code == 409
    assert other.post(reverse("flatten_copy", args=[key]), {"colour": "grey"}).status_code == 409
    call_command("export_all", tmp_path / "all.zip")
    assert not any(str(key) in name for name in ZipFile(tmp_path / "all.zip").namelist())


def test_they_close_and_go_after_their_lifetime(office, key, monkeypatch):
    private.sweep(timezone.now())
    assert office.get(reverse("view_redaction", args=[key])).status_code == 200
    later = timezone.now() + private.LIFETIME + timedelta(seconds=1)
    with monkeypatch.context() as patched:
        patched.setattr(private.timezone, "now", lambda: later)
        with pytest.raises(private.Expired):
            private.PrivateFolder.of(User.objects.get(), key)
    private.sweep(later)
    assert store().listdir("private") == ([], [])
