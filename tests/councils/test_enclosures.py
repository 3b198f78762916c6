"""A paper for the council that is among a meeting's papers goes out with the packet."""

from datetime import timedelta

import pytest
from django.utils import timezone

from councils.agenda.matters import pending_matters
from councils.agenda.services.matters import bring_matter
from councils.keeping import PAPERS
from councils.meetings.services.packet_distribution import record_distribution
from councils.papers.packet_digest import contents_digest
from councils.papers.services import distribute
from incidents.models import Statement, StatementKind
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS
from nerima_core.files.kinds import FileType
from nerima_core.files.services import store
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.audits import factories as audits
from tests.audits import test_audit_papers as audit_papers
from tests.councils.factories import TermFactory, meeting_of
from tests.files.conftest import SAMPLES
from tests.home.dashboards import tasks
from tests.incidents.factories import known
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import token

pytestmark = pytest.mark.django_db


def issue_audit_paper(day):
    audit_papers.layouts_and_an_item()
    audits.settled(audits.planned(DepartmentFactory()))
    audit_papers.issued(audit_papers.filled(audit_papers.drafted()), on=day, particulars=NO_ISSUE_DETAILS)


def issue_incident_report(day):
    case, pdf = known(), store("報告.pdf", SAMPLES[FileType.PDF], actor=SYSTEM, purpose=PAPERS)
    issued = {"status": "issued", "paper_day": day, "issued_on": day}
    report = Statement(incident=case, kind=StatementKind.COUNCIL_REPORT, file=pdf, token=token(), **issued)
    report.save_as(SYSTEM, action="load_demo")
    dispatch = Dispatch(kind=report.PAPER_KIND, row=report.pk, case=case.pk, title="報告書", organ="区長", **issued)
    dispatch.save_as(SYSTEM, action="load_demo")


@pytest.mark.parametrize("issue", [issue_audit_paper, issue_incident_report])
def test_a_report_waits_for_the_packet_and_is_sent_with_it(issue):
    today, office, secretary = timezone.localdate(), person(Role.OFFICE), person(Role.SECRETARIAT)
    issue(today)
    assert len(tasks(office, "papers_to_send")) == 1
    term = TermFactory(starts_on=today - timedelta(days=400), ends_on=today + timedelta(days=300))
    meeting = meeting_of(term, held_on=today + timedelta(days=9))
    bring_matter(meeting, matter=pending_matters(today)[0], actor=SYSTEM)
    source = contents_digest(meeting)
    packet = distribute(meeting, SAMPLES[FileType.PDF], source_digest=source, actor=SYSTEM, is_sent=False)
    for day in (today, None):
        record_distribution(packet, distributed_on=day, on=today, actor=secretary)
        assert (Dispatch.objects.get().sent_on, tasks(office, "papers_to_send")) == (day, [])
