"""Closed years cost daily work no query, and a change to one of them still becomes a task at once."""

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone

from disclosures.models import DisclosureRequest, OutcomeKind, RequesterKind
from incidents.models import Incident, Statement, StatementKind, YearlyTable
from incidents.publication.sheets import as_it_stands
from nerima_core.common import fiscal_year
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.history.rechecks import comparisons
from nerima_core.history.rechecks.results import RecheckResult
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, User
from nerima_core.web.menu import PAGES
from nerima_core.web.tasks import queries
from nerima_core.web.tasks.alerts import alerts_of
from nerima_privacy.bench.data_growth import cases, measurements, pages, past_years
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.rechecks import ISSUED_REPORTS
from registry.records.models import OutsourcingVersion
from tests.ending import end_transaction
from tests.wards import copy_ward, shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
FEW = past_years.Volumes(
    requests=1, incidents=2, leaks=1, renewals=2, proposals=2, meetings=1, audits=1, self_checks=2, trainees=2
)
REPORTS = "reports_to_correct"
CODES = (REPORTS, "yearly_tables", "incident_clocks", "incident_updates")


def _ward():
    copy_ward("nerima")
    recorded = past_years.record_originals()
    cases.accepted_incident(Department.objects.get(name="収納課"), timezone.localdate())
    end_transaction()
    return recorded


_rows, originals = shared(_ward)


def age(originals, years):
    past_years.add_years(originals, years, FEW)
    end_transaction()
    comparisons.run_all(timezone.now())


def query_counts():
    """Every role opens its home and its calendar, and the first role that has it any other page."""
    users = User.objects.in_bulk(pages.ROLES, field_name="username")
    visitors = {username: Visitor(user) for username, user in users.items()}
    counts = {}
    opened = {reverse("change_list")}  # it reads an index, which is too costly to build here
    ResultCache.forget_all()
    for visit in pages.visits():
        if visit.url in opened and not visit.before:
            continue
        if visit.before not in (None, ResultCache.forget_all):
            visit.before()
        end_transaction()
        opened.add(visit.url)
        counts[visit.name] = measurements.cost_of(visitors[visit.username].getter(visit.url)).queries
    for username in (pages.OFFICE, pages.CLERK):
        alerts = alerts_of(users[username], timezone.localdate(), lambda source: True)
        counts[f"reminders of {username}"] = statements(partial(list, alerts))
    return counts


@pytest.mark.sweep
def test_no_page_and_no_reminder_takes_more_queries_after_more_years(originals):
    with rolled_back():
        age(originals, 1)
        young = query_counts()
    age(originals, 2)
    old = query_counts()
    assert len(old) > len(PAGES)
    assert {name: (young[name], count) for name, count in old.items() if count > young[name]} == {}
    # The years are such that a page would have work with them.
    after_the_night = statements(found_tasks)
    RecheckResult.objects.all().delete()
    assert statements(found_tasks) > after_the_night


def write(row, **values):
    row = type(row).objects.get(pk=row.pk)
    for name, value in values.items():
        setattr(row, name, value)
    row.save_as(SYSTEM, action="load_demo")
    end_transaction()


def found_tasks():
    ResultCache.forget_all()
    return kept_tasks()


def kept_tasks():
    office = User.objects.get(username=pages.OFFICE)
    sources = [source for source in queries.sources_offered_to(office, timezone.localdate()) if source.code in CODES]
    return {
        (found.source.code, task.url, task.detail) for found in queries.find_own(sources) for task in found.read(50)
    }


@pytest.mark.postgresql_sweep
def test_a_change_to_a_closed_year_gives_the_same_tasks_as_comparing_everything(originals):
    age(originals, 1)
    assert list(verify()) == []
    assert [task for task in found_tasks() if task[0] == "incident_updates"] == []
    assert statements(partial(as_it_stands, YearlyTable.objects.latest("fiscal_year"))) == 2
    today = timezone.localdate()
    aged = DisclosureRequest.objects.filter(retention_years=cases.KEPT_YEARS, fiscal_year__gt=2021)  # not the demo's
    request = aged.earliest("pk")
    final = Statement.objects.filter(kind=StatementKind.FINAL).latest("pk")
    dispatch = Dispatch.objects.get(kind=Statement.PAPER_KIND, row=final.pk)
    leak = final.incident
    contract = OutsourcingVersion.objects.filter(subject=cases.TEXT).earliest("pk")
    changes = [
        (REPORTS, request, {"is_resident": False}),
        (REPORTS, request, {"fiscal_year": fiscal_year.of(today)}),
        (REPORTS, request.outcomes.get(), {"kind": OutcomeKind.PARTIAL}),
        (REPORTS, contract, {"valid_to": today}),
        ("yearly_tables", leak, {"occurred_on": today}),
        ("yearly_tables", leak.kind, {"name": "郵送の誤り"}),
        ("incident_clocks", leak.quantities.get(), {"value": 9000}),
        ("incident_clocks", dispatch, {"sent_on": None, "status": Status.ISSUED}),
        ("incident_updates", leak, {"cause": "宛名の印字の誤り", "owes_updates": True}),
    ]
    for code, row, values in changes:
        before = kept_tasks()
        with rolled_back(values):
            write(row, **values)
            at_once = kept_tasks()
            assert code in {task[0] for task in at_once - before}
            comparisons.run_all(timezone.now())
            assert found_tasks() == at_once
            RecheckResult.objects.all().delete()
            assert found_tasks() == at_once


def receive_through_the_page():
    receipt = {
        "received_on": timezone.localdate(),
        "intake": "post",
        "kind": "disclosure",
        "requester_kind": RequesterKind.objects.get(name="本人").pk,
        "name": "見本　花子",
        "address": "見本市見本町99番99号",
        "is_resident": "yes",
        "subject": cases.TEXT,
        "department": Department.objects.get(name="収納課").pk,
    }
    Visitor(User.objects.get(username=pages.OFFICE)).post(reverse("receive_request"), receipt, status=303)


def test_every_year_is_compared_after_a_rare_write_or_a_missed_night_until_the_worker_comes(originals):
    def doubtful_years():
        return AnnualReport.objects.exclude(issued_on=None).filter(ISSUED_REPORTS.doubtful()).count()

    age(originals, 1)
    write(OutsourcingVersion.objects.filter(subject=cases.TEXT).earliest("pk"), purpose="目的の訂正")
    assert doubtful_years() == 0
    receive_through_the_page()
    assert doubtful_years() == 0  # its transaction has not ended
    end_transaction()
    assert doubtful_years() == 0
    write(Incident.objects.latest("pk").kind)
    assert doubtful_years() == 1
    comparisons.run_outdated(timezone.now())
    assert doubtful_years() == 0
    RecheckResult.objects.update(begun_at=timezone.now() - timedelta(days=3))
    assert doubtful_years() == 1
