"""閉じた網: the ward is served where no network leads anywhere.

The whole suite runs under a guard against connections to other machines, too; here it is tried itself.
"""

import os
import subprocess
import sys
from http.client import HTTPConnection, HTTPResponse
from socket import AF_UNIX, socket
from urllib.parse import urlencode
from urllib.request import urlopen

import pytest
from django.conf import settings
from django.db import connection
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.printing.papers import text_of
from tests.seeds import seed_layouts
from tests.setup.ports import NO_NETWORK
from tests.waiting import eventually

PASSWORD, CSRF = "nagai-kotoba-2022", "c" * 32


@pytest.mark.parametrize("host", ["192.0.2.7", "ward.example"])
def test_a_test_whose_page_asks_another_machine_fails(host):
    with pytest.raises(pytest.fail.Exception, match=host):
        urlopen(f"http://{host}/", timeout=1)


@pytest.fixture
def ask(tmp_path):
    """A page of the ward, served without any network: what leads to it is a file."""
    (tmp_path / "test.sqlite3").symlink_to(connection.settings_dict["NAME"])
    door = tmp_path / "door"
    gunicorn = ["-m", "gunicorn", "-c", "bin/gunicorn.conf.py", "-b", f"unix:{door}", "nerima_privacy.wsgi"]
    variables = {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test", "VAR_DIR": str(tmp_path), "WORKERS": "1"}
    server = subprocess.Popen(
        [*NO_NETWORK, sys.executable, *gunicorn], cwd=settings.BASE_DIR, env=os.environ | variables
    )

    def answer(name: str, *args: str, session: str = "", **form: str) -> HTTPResponse:
        browser = HTTPConnection("localhost")
        browser.sock = socket(AF_UNIX)
        browser.sock.connect(str(door))
        cookies = f"{settings.CSRF_COOKIE_NAME}={CSRF}; {settings.SESSION_COOKIE_NAME}={session}"
        headers = {"Cookie": cookies, "Content-Type": "application/x-www-form-urlencoded"}
        sent = urlencode(form | {"csrfmiddlewaretoken": CSRF}) if form else None
        browser.request("POST" if form else "GET", reverse(name, args=args), sent, headers)
        return browser.getresponse()

    eventually(lambda: door.exists() or server.poll() is not None, seconds=60)
    yield answer
    server.terminate()
    server.wait(timeout=60)


@pytest.mark.sweep
@pytest.mark.only_on("sqlite")
@pytest.mark.django_db(transaction=True)
def test_without_any_network_people_sign_in_read_and_print(ask):
    seed_layouts(SYSTEM)
    clerk = person(Role.CLERK)
    clerk.set_password(PASSWORD)
    clerk.save(update_fields=["password"])
    assert "公表" in ask("public_front").read().decode()
    signed_in = ask("login", username=clerk.username, password=PASSWORD)
    assert signed_in.status == 302
    cookies = dict(cookie.partition(";")[0].split("=", 1) for cookie in signed_in.headers.get_all("Set-Cookie"))
    sheet = ask("blank_request_form", "disclosure", session=cookies[settings.SESSION_COOKIE_NAME])
    assert "開示請求書" in text_of(sheet.read()).replace(" ", "")
