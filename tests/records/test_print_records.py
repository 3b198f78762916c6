"""記録票のまとめた印刷: what is chosen in a list of records becomes one PDF."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.sheets.kinds import KINDS, LINKAGE
from registry.records.states import Status
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.records.factories import carry_on, decided, draft, submitted, the_record

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


@pytest.fixture
def office(client):
    client.force_login(person(Role.OFFICE))
    return client


@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_a_ticked_row_is_printed_behind_the_contents(office, kind):
    record = the_record(carry_on(submitted(kind), Status.REPORTED if kind.has_grounds else Status.DECIDED))
    shown = office.get(reverse(kind.list_page), {"as_of": record.valid_from.isoformat()})
    assert f'name="row" value="{record.pk}"' in shown.text
    answer = office.post(shown.context["list"]["batch"]["url"], {"row": record.pk})
    assert answer.headers["Content-Type"] == "application/pdf"
    assert fold(text_of(answer.content)).count(fold(str(record))) >= 2


def test_all_of_a_filter_are_those_that_the_list_shows_and_a_draft_is_none_of_them(office):
    decided(partner_name="甲社"), decided(partner_name="乙社")
    address = f"{reverse('print_records', args=[LINKAGE])}?as_of=R4.6.30&q=甲社"
    printed = text_of(office.post(address, {"all": "1"}).content)
    assert ("甲社" in printed, "乙社" in printed) == (True, False)
    assert office.post(address, {"row": the_record(draft(partner_name="甲社")).pk}).status_code == 303
