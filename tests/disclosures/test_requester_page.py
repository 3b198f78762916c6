"""請求者のページ: shown once for a purpose, kept by no browser; an auditor gives a reason."""

from functools import partial

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.disclosures.factories import PERSON, SUBJECT, received
from tests.disclosures.standing import again
from tests.incidents.pages import signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db


_case, case = shared(received)
_office, office = shared(partial(signed_in, Role.OFFICE))


def url(action, case):
    return reverse(action, args=[case.pk])


def test_the_office_names_a_purpose_and_sees_who_asks(case, office):
    refused = office.post(url("look_at_requester", case), {"purpose": ""})
    assert (refused.status_code, case.looks.at_names().count()) == (422, 0)
    answer = office.post(url("look_at_requester", case), {"purpose": "電話での連絡"})
    page = answer.content.decode()
    assert all(text in page for text in (*PERSON.values(), "電話での連絡"))
    assert answer.headers["Cache-Control"] == "private, no-store"


def test_the_page_of_a_request_says_who_looked_and_to_an_auditor_not_what_is_asked(case, office):
    office.post(url("look_at_requester", case), {"purpose": "電話での連絡"})
    pages = {role: signed_in(role).get(case.get_absolute_url()) for role in (Role.OFFICE, Role.AUDITOR)}
    texts = {role: page.content.decode() for role, page in pages.items()}
    assert [SUBJECT in text for text in texts.values()] == [True, False]
    for text in texts.values():
        assert "電話での連絡" in text
        assert PERSON["name"] not in text


def test_an_auditor_unlocks_with_a_reason(case):
    auditor = signed_in(Role.AUDITOR)
    assert auditor.post(url("look_at_requester", case), {"purpose": "確認"}).status_code == 403
    assert auditor.get(url("unlock_requester", case)).status_code == 200
    assert auditor.post(url("unlock_requester", case), {"reason": ""}).status_code == 422
    page = auditor.post(url("unlock_requester", case), {"reason": "苦情の調査のため"}).content.decode()
    assert PERSON["address"] in page
    assert url("edit_requester", case) not in page


def test_name_and_address_are_put_right_where_they_are_seen(case, office):
    moved = PERSON | {"address": "中野区中野九丁目99番99号"}
    sent = moved | {"lock": case.lock}
    assert office.post(url("edit_requester", case), sent).status_code == 303
    assert again(case).identity.opened("address") == moved["address"]
    stale = office.post(url("edit_requester", case), sent | {"address": "杉並区"})
    assert stale.status_code == 422
    page = stale.content.decode()
    assert ("杉並区" in page, moved["address"] in page) == (True, True)
    assert office.post(url("edit_requester", case), sent | {"name": "", "lock": again(case).lock}).status_code == 422
