"""開示等請求の検索: by number, for those who may see the request, and by nothing that is encrypted."""

import pytest
from django.urls import reverse

from disclosures.search import KIND
from nerima_core.organization.models import Role
from nerima_core.search import queries
from tests.disclosures.factories import PERSON, SUBJECT, received
from tests.ending import written_documents
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def found(text, user):
    return [hit.identity for hit in queries.find(text, actor=user, kinds=[KIND]).hits]


def test_a_request_is_found_by_its_number_by_those_who_may_see_it():
    case, office = received(), person(Role.OFFICE)
    for text in (case.number, case.number.replace("第", " 第"), f"{case.number} 開示"):
        assert found(text, office) == [case.pk]
        assert found(text, person(Role.CLERK)) == found(text, person(Role.ADMIN)) == []


def test_nothing_that_is_encrypted_is_in_the_index():
    received()
    kept = written_documents().get(kind=KIND)
    assert not any(secret in f"{kept.title}{kept.passages}{kept.all_key}" for secret in (PERSON["name"][:2], SUBJECT))
    assert found("健康相談", person(Role.OFFICE)) == []


def test_the_page_shows_it_with_its_day_and_leads_to_it(client):
    case = received()
    client.force_login(person(Role.OFFICE))
    (result,) = client.get(reverse("search"), {"q": case.number}).context["results"]
    assert (result.kind, result.shown.url, result.shown.department) == (
        "開示等請求",
        case.get_absolute_url(),
        "令和6年6月3日受付",
    )
