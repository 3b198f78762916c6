"""書き込み中のデータベース: SQLite lets one write at a time; who waited in vain is told so, whatever they did."""

import sqlite3
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import OperationalError, connection
from django.test import RequestFactory
from django.urls import reverse

from nerima_core.common import write_lock
from nerima_core.exchange.models import ImportRun
from nerima_core.organization.models import Role
from nerima_privacy.home import errors
from registry.records.models import Partner
from tests.client import Client
from tests.organization.factories import person

pytestmark = pytest.mark.both_engines


WRITERS, TIMES = 16, 4
WORDS = "他の操作またはサーバーの保守作業が、データベースに書込み中です。しばらくして、もう一度お試しください。"


@pytest.mark.only_on("sqlite")  # PostgreSQL lets many write at once
@pytest.mark.django_db(transaction=True)
def test_an_upload_while_another_writes_is_answered_in_words(tmp_path):
    client = Client()
    client.force_login(person(Role.OFFICE))
    connection.cursor().execute("PRAGMA busy_timeout = 100")
    other = sqlite3.connect(connection.settings_dict["NAME"], isolation_level=None, uri=True)
    other.execute("BEGIN IMMEDIATE")
    try:
        sent = SimpleUploadedFile("台帳.csv", "業務の名称,所管課,登録年月日\nあ,い,R3.4.1".encode())
        answer = client.post(reverse("import_register", args=["registry"]), {"file": sent})
        assert client.get(reverse("home")).status_code == 200  # though it cannot note the visit
    finally:
        other.rollback()
        other.close()
        connection.cursor().execute("PRAGMA busy_timeout = 30000")
    assert (answer.status_code, answer.headers["Retry-After"]) == (503, "60")
    assert WORDS in answer.content.decode()
    assert not ImportRun.objects.exists()


@pytest.mark.only_on("sqlite")
@pytest.mark.django_db(transaction=True)
def test_of_sixteen_people_who_save_at_once_nobody_hears_that_it_is_locked():
    clerk = person(Role.CLERK)
    clients = [Client() for _ in range(WRITERS)]
    for client in clients:
        client.force_login(clerk)

    def save(writer):
        try:
            forms = [{"name": f"相手方{writer}-{turn}", "lock": 0} for turn in range(TIMES)]
            return [clients[writer].post(reverse("create_partner"), form).status_code for form in forms]
        finally:
            connection.close()

    with ThreadPoolExecutor(WRITERS) as people:
        assert list(people.map(save, range(WRITERS))) == [[303] * TIMES] * WRITERS
    assert Partner.objects.count() == WRITERS * TIMES


@pytest.mark.parametrize(("words", "status"), [("database is locked", 503), ("no such table: x", 500)])
def test_a_database_that_fails_outside_of_a_page_is_busy_only_when_it_is_locked(words, status):
    try:
        raise OperationalError(words)
    except OperationalError:
        answer = errors.server_error(RequestFactory().get("/"))
    assert answer.status_code == status


def refused(form):
    """What somebody reads whose form met a database that another one writes."""
    try:
        raise OperationalError("database is locked")
    except OperationalError:
        return errors.server_error(RequestFactory().post("/partners/new/?from=list", form)).text


def test_what_was_typed_comes_back_to_be_sent_again_but_no_password():
    page = refused({"name": "<b>練馬</b>\n印刷", "csrfmiddlewaretoken": "as it came"})
    assert '<form method="post" action="/partners/new/?from=list">' in page
    assert '<textarea name="name" hidden>\n&lt;b&gt;練馬&lt;/b&gt;\n印刷</textarea>' in page
    assert '<textarea name="csrfmiddlewaretoken" hidden>\nas it came</textarea>' in page
    assert "<form" not in refused({"username": "kansa", "password": "secret"})


@pytest.mark.only_on("sqlite")
@pytest.mark.django_db
def test_the_page_names_the_work_only_while_that_holds_the_lock():
    with write_lock.named_transaction("データの取込み"):
        assert "「データの取込み」の処理が" in refused({})
    assert "取込み" not in refused({})


@pytest.mark.only_on("sqlite")
@pytest.mark.django_db(transaction=True)
def test_a_writer_who_waits_comes_before_the_end_of_work_in_turns():
    def save():
        try:
            person(Role.CLERK)
        finally:
            connection.close()

    with ThreadPoolExecutor(1) as clerk:
        for turn in write_lock.in_turns(range(20)):
            with write_lock.named_transaction("文書の廃棄"):
                if turn == 0:
                    saving = clerk.submit(save)
                if saving.done():
                    break
                time.sleep(write_lock.TURN)
        assert saving.done()
    saving.result()
