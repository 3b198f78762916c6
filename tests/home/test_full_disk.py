"""空き容量のないとき: whoever saves is told so in words, nothing is half there, and what only reads goes on."""

import errno
from contextlib import closing
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import OperationalError, connection
from django.urls import reverse

from nerima_core.exchange.models import ImportRun
from nerima_core.files.models import StoredFile
from nerima_core.organization.models import Role
from nerima_core.printing import pdf_cache
from nerima_privacy.home.errors import is_full
from registry.records.models import Partner
from tests.client import Client
from tests.organization.factories import person

pytestmark = pytest.mark.both_engines


WORDS = "サーバーの空き容量がなくなりました。この操作では、何も保存されていません。"


@pytest.fixture
def office():
    """The office's browser, which is shown the page of a failure."""
    client = Client(raise_request_exception=False)
    client.force_login(person(Role.OFFICE))
    return client


def no_room(*arguments, **named):
    """What the system answers whoever writes to a full disk."""
    raise OSError(errno.ENOSPC, "No space left on device")


@pytest.mark.django_db
def test_an_upload_to_a_full_disk_keeps_nothing_and_says_why(office, monkeypatch):
    monkeypatch.setattr("os.fsync", no_room)
    sent = SimpleUploadedFile("台帳.csv", "業務の名称,所管課,登録年月日\nあ,い,R3.4.1".encode())
    answer = office.post(reverse("import_register", args=["registry"]), {"file": sent})
    assert (answer.status_code, WORDS in answer.text) == (503, True)
    assert not StoredFile.objects.exists()
    assert not ImportRun.objects.exists()


@pytest.mark.only_on("sqlite")  # which can be given a size that it may not outgrow
@pytest.mark.django_db(transaction=True)
def test_a_database_on_a_full_disk_still_reads_and_says_why_it_does_not_write(office):
    with closing(connection.cursor()) as cursor:
        cursor.execute("VACUUM")  # earlier tests have left empty pages
        cursor.execute("PRAGMA max_page_count = 1")  # no page more than it has
        try:
            for number in range(100):
                form = {"name": f"{number}" + "長" * 190, "lock": 0}
                answer = office.post(reverse("create_partner"), form)
                if answer.status_code != 303:
                    break
            shown = office.get(reverse("partner_list"))
        finally:
            cursor.execute("PRAGMA max_page_count = 4294967294")
    assert (answer.status_code, WORDS in answer.text) == (503, True)
    assert (shown.status_code, Partner.objects.count()) == (200, number)


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize(("free", "expected"), [(0, True), (10**9, False)])
def test_an_input_output_error_of_sqlite_is_blamed_on_the_disk_only_where_that_is_full(free, expected, monkeypatch):
    monkeypatch.setattr("shutil.disk_usage", lambda folder: SimpleNamespace(free=free))
    error = OperationalError("disk I/O error")
    error.__cause__ = connection.Database.OperationalError()
    error.__cause__.sqlite_errorname = "SQLITE_IOERR"
    assert is_full(error) is expected


def test_a_sheet_is_printed_even_where_it_cannot_be_kept_for_the_next_time(monkeypatch):
    monkeypatch.setattr("django.core.cache.backends.filebased.tempfile.mkstemp", no_room)
    assert pdf_cache.get_or_render(["a sheet that nobody has printed"], lambda: b"%PDF") == b"%PDF"
