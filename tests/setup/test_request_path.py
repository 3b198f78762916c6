"""The way of a request through the middleware."""

from itertools import pairwise

import pytest
from django.conf import settings
from django.contrib.messages import get_messages
from django.db import OperationalError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.filing.states import FilingStatus
from tests.organization.factories import person
from tests.registry.factories import submitted_activity
from tests.seeds import seed_layouts

# Names in the order in which a request must meet them, and why.
ORDERS = {
    "ContentSecurityPolicy WhiteNoise": "static files get the same strict headers",
    "public_assets WhiteNoise": "it gives /public/static/ the path that WhiteNoise serves",
    "RequestId Watch UploadLimit": "each refusal is logged, with the request's id",
    "UploadLimit CsrfView": "the CSRF check is the first to read the body",
    "CsrfView TypedText StaffOnly": "a form that is kept over a sign-in is the user's own, and clean",
    "Session Authentication StaffOnly PermissionTable": "the table is asked about a user whose session still holds",
    "PermissionTable Limit Registry": "a request that is refused is not counted, and sets off no write",
    "PermissionTable SlowRequest": "a job's kept response is guarded as its page is",
    "Registry AfterStep": "the follow-ups share the request's custom fields",
    "PermissionTable AfterStep": "the follow-ups share the request's facts of the municipality",
    "Message AfterStep": "the follow-ups' messages are stored",
    "PermissionTable DomainError": "a step that comes too late says so, before its refusal becomes a 403",
    "Registry SecondPress": "a transfer that falls due is not taken for the press's own write",
}


def test_there_are_at_most_26_middleware_in_the_order_that_matters():
    names = [path.rpartition(".")[2].removesuffix("Middleware") for path in settings.MIDDLEWARE]
    assert len(names) <= 26
    for order, reason in ORDERS.items():
        for outer, inner in pairwise(order.split()):
            assert names.index(outer) < names.index(inner), reason


@pytest.mark.django_db
def test_a_failure_after_a_saved_step_is_logged_and_the_rest_goes_on(client, monkeypatch, caplog):
    def fail(*arguments):
        raise OperationalError("database is locked")

    seed_layouts(SYSTEM)
    version = submitted_activity()
    client.force_login(person(Role.OFFICE))
    monkeypatch.setattr("nerima_core.web.tasks.notices.mark_done_notices_read", fail)
    today = timezone.localdate()
    typed = {"on": f"{today.month}/{today.day}", "number": "0101-01"}
    response = client.post(reverse("register_activity", args=[version.pk]), typed)
    version.refresh_from_db()
    assert (response.status_code, version.status) == (303, FilingStatus.REGISTERED)
    assert [record.exc_info[0] for record in caplog.records if record.exc_info] == [OperationalError]
    assert str(list(get_messages(response.wsgi_request))[-1]).endswith("としました。")
