"""A mistaken acceptance or cancellation of an incident has a way back."""

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.cases.services.reversals import undo_incident_acceptance, undo_incident_cancellation
from incidents.models import Incident, StatementKind
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import known, reported, sent
from tests.incidents.pages import signed_in
from tests.writes import refused

pytestmark = pytest.mark.django_db

WHY = {"reason": "誤りのため", "actor": SYSTEM}


def test_an_acceptance_is_undone_until_the_office_has_acted_and_keeps_its_number():
    incident = known()
    with refused(ReasonRequired):
        undo_incident_acceptance(incident, reason="", actor=SYSTEM)
    assert undo_incident_acceptance(incident, **WHY).status == "reported"
    assert accept_incident(incident, actor=SYSTEM).receipt_number == incident.receipt_number
    sent(incident, StatementKind.NOTICE, timezone.localdate())
    with refused(DomainError, match="書類の作成"):
        undo_incident_acceptance(incident, **WHY)


def test_a_cancelled_incident_comes_back_in_the_state_that_it_had():
    assert undo_incident_cancellation(cancel_incident(reported(), **WHY), **WHY).status == "reported"
    incident, office = cancel_incident(known(), **WHY), signed_in(Role.OFFICE)
    url = reverse("undo_incident_cancellation", args=[incident.pk])
    assert url in office.get(incident.get_absolute_url()).text
    assert office.post(url, {"reason": "別の事故と取り違えたため"}).status_code == 303
    assert Incident.objects.values_list("status", "cancel_reason").get(pk=incident.pk) == ("open", "")
