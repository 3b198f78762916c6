"""The steps of a proposal, the editor that leads through them, and what is asked only after the acceptance."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from registry.records.filings.links import question_url
from registry.records.proposals.services import drafting, steps
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import add_sheet, decided, draft, provider_of, the_record
from tests.records.test_comments import signed_in
from tests.registry.factories import registered_activity

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def own(role, proposal):
    return signed_in(person(role, proposal.department))


def next_step(client, proposal):
    """The label of the page's one primary button; None without one."""
    page = client.get(proposal.get_absolute_url())
    step = current_step(page.context["steps"])
    assert page.text.count("btn-p") == bool(step)
    return step and step.button.label


def test_each_role_has_the_primary_button_in_its_turn():
    business = registered_activity(number_as_printed="9003-01")
    proposal = draft(OUT_OF_PURPOSE, department=business.department, activity_number="9003-01")
    people = [own(Role.CLERK, proposal), own(Role.HEAD, proposal), signed_in(person(Role.OFFICE))]

    def buttons():
        return [next_step(client, proposal) for client in people]

    assert buttons() == ["承認依頼", None, None]
    steps.request_approval(proposal, actor=SYSTEM)
    assert buttons() == [None, "承認", None]
    steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
    assert buttons() == [None, None, None]
    assert "btn-p" not in people[2].get(reverse("accept_proposal", args=[proposal.pk])).text
    assert next_step(signed_in(person(Role.CLERK, provider_of(proposal))), proposal) == "利用に同意"
    steps.confirm_provision(the_record(proposal), actor=SYSTEM)
    assert buttons() == [None, None, "受理"]
    steps.return_proposal(proposal, reason=REASON, actor=person(Role.OFFICE))
    assert next_step(people[0], proposal) == "修正"
    record = the_record(proposal)
    assert REASON in people[0].get(reverse("request_approval", args=[proposal.pk])).text
    drafting.edit_record(record, values={"purpose": "修正した目的"}, lock=record.lock, actor=SYSTEM)
    assert next_step(people[0], proposal) == "承認依頼"


def test_an_unfinished_sheet_leads_no_further_and_names_its_fields_by_their_labels():
    proposal = draft(OUTSOURCING, purpose="")
    clerk = own(Role.CLERK, proposal)
    assert next_step(clerk, proposal) == "記録票を入力"
    request = clerk.get(reverse("request_approval", args=[proposal.pk]))
    asking = question_url(the_record(proposal), field="purpose")
    assert (request.context["obstacle"].remedy.url, "「委託理由」" in request.text) == (asking, True)
    assert "未入力：委託理由" in clerk.get(proposal.get_absolute_url()).text


def test_the_contract_is_asked_for_after_the_acceptance_and_only_where_it_is_empty():
    new = draft(OUTSOURCING)
    proposal = decided(OUTSOURCING)
    record, clerk = the_record(proposal), own(Role.CLERK, proposal)
    url = reverse("record_contract", args=[OUTSOURCING, record.pk])
    assert all(url in clerk.get(row.get_absolute_url()).text for row in (proposal, record))
    for wrong in ({}, {"clauses_signed_on": "R30.1.1"}, {"contract_from": "R5.4.1", "contract_to": "R4.4.1"}):
        assert clerk.post(url, wrong | {"lock": record.lock}).status_code == 422
    assert signed_in(person(Role.CLERK)).post(url, {"lock": record.lock, "contract_number": "1"}).status_code == 403
    assert clerk.post(url, {"lock": record.lock, "contract_number": "契約第5号"}).status_code == 303
    end = {"lock": the_record(proposal).lock, "return_certificate_on": "R5.4.10", "contract_number": "別の番号"}
    assert clerk.post(url, end).status_code == 422
    assert clerk.post(f"{url}?stage=end", end).status_code == 422
    assert clerk.post(f"{url}?stage=end", end | {"is_early": "on"}).status_code == 303
    record.refresh_from_db()
    assert (record.contract_number, record.return_certificate_on.text) == ("契約第5号", "R5.4.10")
    linkage = add_sheet(new, LINKAGE)
    assert own(Role.CLERK, new).get(reverse("record_contract", args=[LINKAGE, linkage.pk])).status_code == 409


def test_a_record_links_to_the_page_of_its_own_partner():
    office = signed_in(person(Role.OFFICE))
    for kind in (LINKAGE, OUTSOURCING, PROVISION):
        record = the_record(draft(kind, partner_name=f"{kind.short}の相手方"))
        url = re.search(r'href="(/partners/[^"]+)"', office.get(record.get_absolute_url()).text)[1]
        assert office.get(url).context["name"] == record.partner_name
