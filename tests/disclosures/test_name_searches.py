"""氏名による検索: exact, logged, and without a trace of the name."""

from datetime import date

import pytest
from django.test import RequestFactory
from django.urls import reverse

from disclosures.cases.services.erasing import erase_request
from disclosures.models import Look, NameSearch
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.signin.keeping import sent_fields
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import received
from tests.disclosures.standing import closed
from tests.incidents.pages import signed_in

pytestmark = pytest.mark.django_db


def test_only_the_whole_name_finds_and_every_search_is_logged_without_it(caplog):
    case, erased = received(), closed()
    erase_request(erased, on=date(2040, 4, 1), actor=SYSTEM)
    name, office, url = case.identity.opened("name"), signed_in(Role.OFFICE), reverse("find_requests")
    letters = "".join(name.split())
    answers = [office.post(url, {"secret_name": typed}) for typed in (f" {'　'.join(letters)}", letters[:-1])]
    assert [answer.context["found"] for answer in answers] == [[case], []]
    assert "no-store" in answers[0]["Cache-Control"]
    assert "data-guard" not in answers[0].text
    assert list(NameSearch.objects.order_by("pk").values_list("found", flat=True)) == [1, 0]
    assert [look.case for look in Look.objects.all() if look.shown_purpose == "氏名による検索"] == [case]
    assert letters[:-1] not in "".join((whole_database() + caplog.text).split())
    assert office.post(url, {"secret_name": "・"}).status_code == 422
    assert sent_fields(RequestFactory().post(url, {"secret_name": name})) == []
