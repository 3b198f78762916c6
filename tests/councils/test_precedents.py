"""審議会の先例: found by the words of the 要録, by kind, result and year; and what is like a file."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from councils.agenda.views.precedents import GROUNDS
from councils.meetings.services.outcomes import settle_items
from councils.minutes.services.minutes import begin_minutes, send_minutes, settle_minutes
from councils.minutes.services.utterances import add_utterance
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import writing
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from tests.client import Client
from tests.councils.sittings import consulted, sitting
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import accepted
from tests.wards import shared

pytestmark = pytest.mark.django_db

_rows, meeting = shared(lambda: sitting(members=1))
_file, outsourcing = shared(lambda: accepted(OUTSOURCING))


def signed_in(role=Role.CLERK):
    client = Client()
    client.force_login(person(role, DepartmentFactory()))
    return client


def found(client, query):
    return client.get(f"{reverse('precedent_list')}{query}")


def titles(answer):
    return [item.title for item in answer.context["rows"]]


def test_what_is_still_being_written_is_not_found(meeting, outsourcing):
    item = consulted(meeting, outsourcing)
    settle_items(meeting, [item], result="approved", method="none", actor=SYSTEM)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="ユニコーンについて伺います。", item=item, actor=SYSTEM)
    writing.rebuild()
    client = signed_in()
    assert titles(found(client, "?q=ユニコーン")) == []
    settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM)
    writing.rebuild()
    assert titles(found(client, "?q=ユニコーン")) == [item.title]


def statements(client):
    """How many statements the list asks."""
    with CaptureQueriesContext(connection) as asked:
        found(client, "")
    return len(asked)


def test_the_list_asks_the_same_however_much_is_found(meeting, outsourcing):
    client = signed_in()
    consulted(meeting, outsourcing)
    few = max(statements(client) for _ in range(2))
    for _ in range(2):
        consulted(meeting, accepted())
    assert statements(client) <= few <= 7


def test_the_ground_and_the_partner_of_the_records_narrow_the_list(meeting, outsourcing):
    asked, told = outsourcing, accepted(OUT_OF_PURPOSE)
    for proposal in (asked, told):
        consulted(meeting, proposal)
    client = signed_in()
    (partner,) = {record.partner_name for record in asked.records()}
    (ground, *_) = told.records()[0].grounds
    assert titles(found(client, f"?partner={partner}")) == [asked.title]
    assert titles(found(client, "?partner=どこにもない会社")) == []
    assert titles(found(client, f"?ground={ground}")) == [told.title]
    other = next(code for code, _ in GROUNDS if code not in told.records()[0].grounds)
    assert titles(found(client, f"?ground={other}")) == []
    assert len(titles(found(client, "?ground=何か"))) == 2
    assert f'<option value="{partner}">' in found(client, "").content.decode()


def test_a_result_is_not_repeated_as_its_phrase(meeting, outsourcing):
    settle_items(meeting, [consulted(meeting, outsourcing)], result="approved", method="none", actor=SYSTEM)
    assert "（原案どおり承認）" not in found(signed_in(), "").text


def test_the_search_says_how_a_consultations_papers_are_made():
    client = signed_in(Role.SECRETARIAT)
    for url in ("/search/?q=諮問書", "/search/?q=答申"):
        assert "/manual/number-consultation/" in client.get(url).text
