"""Read by mypy, never run: a model's type survives each way by which a row or a user reaches new code."""

from typing import assert_type

from incidents.models import Incident
from nerima_core.dispatches.models import Dispatch
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import Department, User
from nerima_core.web.base import PageMixin
from oversight.safeguards.models import Designation
from registry.records.models import LinkageVersion, Proposal


def rows_keep_their_model(request: SignedInRequest, view: PageMixin) -> None:
    assert_type(request.user, User)
    assert_type(view.user, User)
    assert_type(Dispatch.objects.get(), Dispatch)
    assert_type(Designation.objects.standing().get(), Designation)
    assert_type(LinkageVersion.objects.get().proposal.department, Department)
    assert_type(rules.permitted(Incident.objects.all(), request.user, "view_incident").get(), Incident)
    assert_type(rules.find(Proposal.objects.all(), request.user, "view_proposal"), Proposal)
    assert_type(view.find(Proposal.objects.all()), Proposal)
