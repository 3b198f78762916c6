"""The people around an outgoing paper, and the municipality's setting."""

from types import SimpleNamespace

from django.utils import timezone

from nerima_core.dispatches.models import ApprovalPolicy, Dispatch, Mode
from nerima_core.dispatches.services.approvals import approve_dispatch, bundle_digest, submit_paper
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from tests.client import Client
from tests.home import dashboards
from tests.organization.factories import DepartmentFactory, person

TODAY = timezone.localdate()


def choose(mode=Mode.IN_APPLICATION):
    policy = ApprovalPolicy.objects.first() or ApprovalPolicy()
    policy.mode = mode
    policy.save_as(SYSTEM, action="edit_reference")


def office():
    """The office's clerk and its head."""
    department = Department.objects.filter(name="情報公開課").first() or DepartmentFactory(name="情報公開課")
    clerk, head = person(Role.OFFICE, department), person(Role.HEAD, department)
    return SimpleNamespace(department=department, clerk=clerk, head=head)


def submitted(paper, desk, on=TODAY):
    return submit_paper(paper.PAPER_KIND, paper, on=on, actor=desk.clerk)


def read_and_approve(dispatch, *, on, actor):
    seen = bundle_digest(Dispatch.objects.get(pk=dispatch.pk))
    return approve_dispatch(dispatch, seen=seen, on=on, actor=actor)


def approved(paper, desk, on=TODAY):
    return read_and_approve(submitted(paper, desk, on), on=on, actor=desk.head)


def dispatch_of(paper):
    return Dispatch.objects.of(paper.PAPER_KIND, paper.pk).first()


def has_left(paper, on=TODAY, **typed):
    """Return the particulars of a draft that has left: on its date, or on `on` if it was approved after that date."""
    dispatch = dispatch_of(paper)
    is_approved_later = dispatch and dispatch.approved_on and dispatch.approved_on > paper.paper_day
    return IssueDetails(**{"sent_on": on if is_approved_later else paper.paper_day} | typed)


def browser(user):
    client = Client()
    client.force_login(user)
    return client


def groups(user):
    """The user's tasks, by their code."""
    return {group.code: group for group in dashboards.groups(user)}
