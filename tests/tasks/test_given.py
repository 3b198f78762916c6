"""What is given to a 課 is done by staff who have only the IT role, and by the office where there is no account."""

from dataclasses import replace

import pytest
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import SECTION_STAFF
from nerima_core.organization.models import Assignment, Role, Succession, User
from nerima_core.web.tasks.fallback_assignees import IN_ITS_PLACE, NOBODY_MAY
from nerima_privacy.home.inbox import inbox_of
from registry.records.proposals.services.steps import request_approval
from tests.audits.factories import found
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.records import factories as proposals
from tests.reverses.pairs import Start
from tests.reverses.ward import build_ward
from tests.tasks.cases import CASES
from tests.tasks.driving import faults_of, without_memo
from tests.visiting import Visitor
from tests.wards import standing

pytestmark = pytest.mark.django_db
FOR_THE_OFFICE = {
    "audits.Findings", "complaints.ReferralsToAnswer", "councils.FollowUps", "disclosures.ReferralsToAnswer",
    "disclosures.RemediesToRecord", "disposal.PartsToConfirm", "incidents.MeasuresToDo", "incidents.SpreadsToAnswer",
    "records.SheetsToAnswer", "safeguards.Remedies",
}  # fmt: skip
FOR_IT = {*FOR_THE_OFFICE, "records.ProvisionsToConfirm", "safeguards.OwedDuties", "safeguards.SelfChecks"}


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing(build_ward, django_db_blocker) as ward, pytest.MonkeyPatch.context() as patched:
        patched.setattr(ResultCache, "get", without_memo)
        yield ward


def clerks_of_it(w):
    for one in Assignment.objects.filter(role=Role.CLERK):
        one.store_as(SYSTEM, action="edit_organization", role=Role.IT)


def no_accounts(w):
    for user in User.objects.filter(assignments__role__in=SECTION_STAFF):
        user.store_as(SYSTEM, action="edit_organization", is_active=False)


@pytest.mark.parametrize(("change", "sources"), [(clerks_of_it, FOR_IT), (no_accounts, FOR_THE_OFFICE)])
def test_it_is_done_to_its_end(ward, change, sources):
    cases = [one for one in CASES if one.source in sources and one.owner.endswith("clerk")]
    assert {one.source for one in cases} == sources
    owner = {"owner": "office"} if change is no_accounts else {}
    if faults := faults_of([replace(one, start=Start(change, one.start, None), **owner) for one in cases], ward):
        pytest.fail("\n".join(faults), pytrace=False)


def test_the_office_is_told_why_and_only_waits_once_the_department_or_its_successor_has_an_account(ward):
    department, successor = DepartmentFactory(), DepartmentFactory()
    finding = found(department, due_on=None)
    (task,) = tasks(ward.office, "audit_findings")
    assert (task.is_awaited, task.detail.startswith(IN_ITS_PLACE)) == (False, True)
    assert not rules.may_on(ward.it, "view_auditfinding", finding)
    found(department, due_on=None)
    (row,) = [
        one for one in inbox_of(ward.office, timezone.localdate()).own.rows if one.source.code == "audit_findings"
    ]
    assert (row.size, "アカウントがありません" in row.task.detail) == (2, True)
    person(Role.IT, successor)
    Succession(before=department, after=successor, on=timezone.localdate()).save_as(SYSTEM, action="edit_organization")
    assert [one.is_awaited for one in tasks(ward.office, "audit_findings")] == [True, True]


def test_the_office_never_approves_for_a_department_but_has_a_head_registered(ward):
    department = DepartmentFactory()
    proposal = request_approval(proposals.draft(department=department), actor=SYSTEM)
    (task,) = tasks(ward.office, "to_approve")
    assert (task.url, task.step_url, task.detail.startswith(NOBODY_MAY)) == (proposal.get_absolute_url(), "", True)
    assert not rules.may_on(ward.office, "approve_proposal", proposal)
    (vacancy,) = tasks(ward.admin, "missing_accounts")
    assert (task.is_awaited, proposal.title in repr(vacancy)) == (True, False)
    client = Visitor(ward.admin).client
    offered = client.get(vacancy.url).context["adminform"].form.initial
    client.post(
        vacancy.url,
        {key: offered[key] for key in ("department", "role")} | {"user": ward.other_head.pk, "change_reason": "兼務"},
    )
    assert tasks(ward.office, "to_approve") == tasks(ward.admin, "missing_accounts") == []


def test_a_clerks_draft_waits_for_the_administrator_while_the_department_has_no_clerk(ward):
    department = DepartmentFactory()
    head, proposal = person(Role.HEAD, department), proposals.draft(department=department)
    (task,) = tasks(head, "own_drafts")
    assert (task.url, task.is_awaited) == (proposal.get_absolute_url(), True)
    (vacancy,) = tasks(ward.admin, "missing_accounts")
    assert vacancy.url.endswith(f"?department={department.pk}&role=clerk")
    person(Role.CLERK, department)
    assert tasks(head, "own_drafts") == []


def no_clerks(w):
    for user in User.objects.filter(assignments__role=Role.CLERK):
        user.store_as(SYSTEM, action="edit_organization", is_active=False)


def test_the_head_does_what_is_a_clerks_task_while_the_department_has_no_clerk(ward):
    cases = [one for one in CASES if one.source in ("records.UnregisteredProposals", "records.Endings")]
    cases = [replace(one, start=Start(no_clerks, one.start, None), owner="head") for one in cases]
    assert (len(cases) >= 2, faults_of(cases, ward)) == (True, [])
