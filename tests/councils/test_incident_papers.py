"""An incident on an agenda makes the office owe its report, which becomes the item's paper as it is issued."""

from datetime import timedelta

import pytest
from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item
from councils.models import BlockKind, Subject
from incidents.models import StatementKind
from incidents.statements.services import draft_statement, issue_statement
from incidents.tasks import CouncilReportsOwed
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import TermFactory, meeting_of
from tests.incidents.factories import confirmed, known
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def test_the_office_owes_the_report_until_it_is_issued_and_then_it_is_the_paper(client):
    seed_layouts(SYSTEM)
    today = timezone.localdate()
    due = today + timedelta(days=7)
    office = person(Role.OFFICE)
    incident = known(has_private_note=True)
    confirmed(incident)
    meeting = meeting_of(TermFactory(), held_on=today + timedelta(days=20), papers_due_on=due)
    block = add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    item = add_item(block, title="事故について", subject=Subject.INCIDENT, incident=incident, actor=SYSTEM)
    source = CouncilReportsOwed(office, today, {})
    assert [source.day_of(row) for row in source.read(source.own_rows())] == [due]
    client.force_login(office)
    assert "審議会への報告" in [step.title for step in client.get(incident.get_absolute_url()).context["steps"]]
    with rolled_back():
        item.store_as(SYSTEM, action="edit_agenda_item", is_oral=True)
        assert not source.own_rows().exists()
    item.refresh_from_db()

    report = draft_statement(incident, kind=StatementKind.COUNCIL_REPORT, law="", paper_day=today, actor=SYSTEM)
    report = issue_statement(report, lock=report.lock, on=today, actor=SYSTEM)
    assert item.papers.get().file.digest == report.file.digest
    assert not source.own_rows().exists()
