"""A field's help is text, unless it is marked safe where it is written."""

import pytest
from django.urls import reverse
from django.utils.html import escape

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from registry.records.contracts.forms.contracts import ContractForm
from registry.records.sheets.kinds import OUTSOURCING
from tests.disclosures.factories import terms
from tests.organization.factories import person
from tests.records.factories import migrated, the_record
from tests.ui.site import RecordForm

NAME = "見本<MIHON JAPAN>株式会社"


@pytest.mark.django_db
def test_a_contractors_name_in_a_help_is_text():
    record = the_record(migrated(OUTSOURCING, partner_name=NAME))
    form = ContractForm(record=record, names=["return_certificate_on"])
    assert escape(NAME) in form["is_early"].as_field_group()


def test_a_help_that_is_marked_safe_keeps_its_link():
    assert '<a href="#main">条例第17条</a>' in RecordForm()["purpose"].as_field_group()


@pytest.mark.django_db
def test_the_offices_name_in_a_help_of_the_admin_is_text(client):
    Ward(name="見本市", office="<MIHON>課").save_as(SYSTEM, action="load_demo")
    client.force_login(person(Role.ADMIN))
    page = client.get(reverse("admin:disclosures_termpolicy_change", args=[terms().pk])).text
    assert "&lt;MIHON&gt;課へのお知らせ" in page
    assert "<MIHON>" not in page
