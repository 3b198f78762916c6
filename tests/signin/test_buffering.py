"""画面の書きかけ: whose it is, how it is kept, and when it goes."""

import pytest
from cryptography.fernet import Fernet
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import casekeys
from nerima_core.organization.models import Role
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer
from nerima_core.signin.services import tidy
from tests.disclosures.dump import whole_database
from tests.organization.factories import person

pytestmark = pytest.mark.django_db

TYPED = "見本　花子の相談記録"


@pytest.fixture
def form(client):
    """What names the form of a request, into which the office has typed."""
    client.force_login(person(Role.OFFICE))
    assert keep(client, reverse("receive_request")).status_code == 204
    return {buffering.FIELD: "1"}


def keep(client, address, opening="1"):
    sent = {buffering.FIELD: opening, "typed": TYPED}
    return client.post(reverse("form_buffer"), sent, query_params={"form": address})


def kept(client):
    found = client.get(reverse("form_buffer"), {"form": reverse("receive_request")}).json()["kept"]
    return [one["typed"] for one in found]


def test_each_opening_of_a_form_has_its_own(client, form):
    answers = [keep(client, reverse("receive_request"), opening).status_code for opening in ("2", "2", "", "9" * 21)]
    assert answers == [204, 204, 400, 400]
    assert kept(client) == [TYPED, TYPED]


def test_its_writer_alone_reads_it(client, form):
    assert kept(client) == [TYPED]
    assert TYPED not in whole_database()
    client.force_login(person(Role.OFFICE))
    assert kept(client) == []


def test_it_is_closed_to_who_no_longer_has_the_role(client, form):
    moved = person(Role.AUDITOR)
    FormBuffer.objects.update(user=moved)
    client.force_login(moved)
    assert kept(client) == []


@pytest.mark.parametrize("address", ["", "/nowhere/", "//[", "/login/", "/jobs/all/"])
def test_nothing_is_kept_for_what_is_no_page_of_the_person(client, form, address):
    assert keep(client, address).status_code == 400


def test_it_outlasts_a_refusal_and_the_end_of_the_session(client, form):
    assert client.post(reverse("receive_request"), form).status_code == 422
    client.logout()
    assert client.post(reverse("receive_request"), form).status_code == 302
    assert FormBuffer.objects.get().typed == TYPED


def test_it_goes_after_a_week(client, form):
    tidy(timezone.now())
    assert FormBuffer.objects.update(saved_at=timezone.now() - buffering.KEPT_FOR) == 1
    assert kept(client) == []
    tidy(timezone.now())
    assert not FormBuffer.objects.exists()


def test_it_outlasts_a_change_of_the_wards_key(client, form, settings):
    new = Fernet.generate_key().decode()
    settings.CASE_KEYS = [new, *settings.CASE_KEYS]
    casekeys.rewrap_others()
    settings.CASE_KEYS = [new]
    assert kept(client) == [TYPED]
