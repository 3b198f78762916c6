"""応答の見出し: whatever the server answers, the browser is told to be strict; what staff see stays with them."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

STRICT = {
    "default-src": "'none'",
    "script-src": "'self'",
    "style-src": "'self'",
    "form-action": "'self'",
    "base-uri": "'none'",
    "frame-ancestors": "'none'",
}


def policy_of(answer):
    directives = (part.strip().partition(" ") for part in answer.headers["Content-Security-Policy"].split(";"))
    return {name: value for name, _, value in directives}


@pytest.mark.parametrize(
    ("address", "status"),
    [
        ("/", 200),
        ("/activities", 301),
        ("/static/css/sheet.css", 200),
        ("/?q=%00", 400),
        ("/audits/changes/", 403),
        ("/nowhere/", 404),
        ("/static/nowhere.js", 404),
        ("/public/", 200),
    ],
)
def test_every_sort_of_answer_is_strict(client, address, status):
    client.force_login(person(Role.OFFICE))
    answer = client.get(address)
    assert answer.status_code == status
    assert STRICT.items() <= policy_of(answer).items()
    assert answer.headers["X-Content-Type-Options"] == "nosniff"
    assert answer.headers["Referrer-Policy"] == "same-origin"
    assert answer.headers["Cross-Origin-Opener-Policy"] == "same-origin"
    assert "geolocation=()" in answer.headers["Permissions-Policy"]


def test_a_failure_of_the_server_is_strict_too_and_tells_nothing_of_itself(client, monkeypatch):
    def fail(request):
        raise RuntimeError("himitsu")

    monkeypatch.setattr(
        "nerima_privacy.home.middleware.TypedTextMiddleware.process_view", lambda self, request, *args: fail(request)
    )
    client.raise_request_exception = False
    answer = client.get(reverse("login"))
    assert (answer.status_code, "himitsu" in answer.text, "Traceback" in answer.text) == (500, False, False)
    assert STRICT.items() <= policy_of(answer).items()


@pytest.mark.parametrize("page", ["home", "proposal_list", "incident_list"])
def test_what_staff_are_shown_is_kept_by_no_proxy(client, page):
    client.force_login(person(Role.OFFICE))
    assert client.get(reverse(page)).headers["Cache-Control"] == "private, no-cache"
