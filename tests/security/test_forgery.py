"""作りものの送信: what another site sends in somebody's name, and what a form never offered, changes nothing."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.models import Partner, Proposal
from tests.client import Client
from tests.organization.factories import person
from tests.records.factories import draft
from tests.security.addresses import url_patterns

pytestmark = pytest.mark.django_db


def test_a_form_without_its_proof_is_refused_before_anything_is_done():
    client = Client(enforce_csrf_checks=True)
    client.force_login(person(Role.OFFICE))
    answer = client.post(reverse("create_partner"), {"name": "株式会社エヌ"})
    assert (answer.status_code, Partner.objects.exists()) == (403, False)
    assert "開き直して" in answer.text


def test_only_pages_that_cannot_be_sent_anything_do_without_the_proof(rf):
    exempt = [entry for entry in url_patterns() if getattr(entry.callback, "csrf_exempt", False)]
    assert "public_front" in {entry.name for entry in exempt}
    for entry in exempt:
        names = dict.fromkeys(entry.pattern.converters)
        assert entry.callback(rf.post("/"), **names).status_code == 405, entry.name


def test_a_box_that_the_form_does_not_have_is_not_written(client):
    proposal = draft()
    before = Proposal.objects.values().get(pk=proposal.pk)
    client.force_login(person(Role.CLERK, proposal.department))
    typed = {"title": "新しい件名", "filing_reason": "新規", "lock": proposal.lock}
    forged = dict.fromkeys(before, "1") | {"status": "in_force", "department": "1"}
    assert client.post(reverse("edit_proposal", args=[proposal.pk]), forged | typed).status_code == 303
    after = Proposal.objects.values().get(pk=proposal.pk)
    assert {name for name in after if after[name] != before[name]} == set(typed)
