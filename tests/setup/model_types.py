"""Read by mypy, never run: a model's type survives each way by which a row or a user reaches new code."""

from typing import assert_type

from dispatches.models import Dispatch
from incidents.models import Incident
from organization import rules
from organization.http import SignedInRequest
from organization.models import Department, User
from records.models import LinkageVersion, Proposal
from safeguards.models import Designation
from web.base import PageMixin


def rows_keep_their_model(request: SignedInRequest, view: PageMixin) -> None:
    assert_type(request.user, User)
    assert_type(view.user, User)
    assert_type(Dispatch.objects.get(), Dispatch)
    assert_type(Designation.objects.standing().get(), Designation)
    assert_type(LinkageVersion.objects.get().proposal.department, Department)
    assert_type(rules.permitted(Incident.objects.all(), request.user, "view_incident").get(), Incident)
    assert_type(rules.find(Proposal.objects.all(), request.user, "view_proposal"), Proposal)
    assert_type(view.find(Proposal.objects.all()), Proposal)
