"""サーバーの記録: a line for each request; nobody is named in it, and nothing stands there that somebody typed."""

import json
import logging
from io import StringIO

import pytest
from django.db import IntegrityError, connection
from django.urls import reverse

from nerima_core.organization.models import Role
from nerima_core.signin.log_lines import WhoAsked
from nerima_privacy.operations.health.log_lines import JsonLine
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


@pytest.fixture
def lines():
    """The server's log so far, as production writes it."""
    out = StringIO()
    handler = logging.StreamHandler(out)
    handler.setFormatter(JsonLine())
    handler.addFilter(WhoAsked())
    requests = logging.getLogger("home.health.middleware")
    requests.setLevel(logging.INFO)
    logging.getLogger().addHandler(handler)
    yield lambda: [json.loads(line) for line in out.getvalue().splitlines()]
    logging.getLogger().removeHandler(handler)
    requests.setLevel(logging.NOTSET)


def test_a_page_leaves_one_line_with_its_name_and_the_number_that_the_answer_carries(client, lines):
    clerk = person(Role.CLERK)
    client.force_login(clerk)
    answer = client.get(reverse("search"), {"q": "練馬太郎"})
    (line,) = lines()
    assert line.pop("time").endswith("+09:00")
    assert line.pop("ms") > 0
    assert line.pop("statements") > 0
    assert line == {
        "level": "INFO",
        "logger": "home.health.middleware",
        "message": "answered",
        "request": answer.headers["X-Request-ID"],
        "page": "search",
        "method": "GET",
        "status": 200,
    }


def test_a_fault_is_found_by_the_number_on_its_page_and_quotes_nothing_that_was_typed(client, lines, monkeypatch):
    def refuse(*args):
        try:
            int("練馬太郎")
        except ValueError as fault:
            raise IntegrityError("Key (name)=(練馬太郎) already exists") from fault

    client.raise_request_exception = False
    monkeypatch.setattr(connection, "cursor", refuse)
    answer = client.get(reverse("public_front"))
    number = answer.headers["X-Request-ID"]
    assert number in answer.text
    (fault,) = [line for line in lines() if "errors" in line]
    assert fault["request"] == number
    assert [error["sort"] for error in fault["errors"]] == ["django.db.utils.IntegrityError", "builtins.ValueError"]
    assert any("nerima_privacy/public/views.py" in place for place in fault["errors"][0]["places"])
    assert "練馬太郎" not in json.dumps(lines(), ensure_ascii=False)


def test_an_address_that_leads_nowhere_is_not_written_down(client, lines):
    client.get("/requests/nerima-taro/")
    assert "Not Found" in [line["message"] for line in lines()]
    assert "taro" not in json.dumps(lines())
