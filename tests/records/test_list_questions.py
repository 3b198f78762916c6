"""The registers' lists say when contracts end, count blank dates as unknown, and cross 根拠 with the 課."""

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models.parts import GROUND_CODES
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from tests.incidents.pages import signed_in
from tests.records.factories import decided, reported, the_record

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def test_one_column_has_the_end_of_a_contract_wherever_it_is_written():
    office, record = signed_in(Role.OFFICE), the_record(decided(OUTSOURCING))

    def counts(name, **values):
        record.store_as(SYSTEM, action="load_demo", **values)
        query = {"as_of": "R4.6.30", f"f.{name}": "2022", "format": "json"}
        answer = office.get(reverse(OUTSOURCING.list_page), query).json()
        return answer["count"], answer["unknown_count"]

    assert counts("契約期間の末日", valid_to=None, contract_to="", contract_renewal="") == (0, 1)
    assert counts("契約の満了日", contract_renewal="yearly") == (1, 0)
    assert counts("契約の満了日", contract_renewal="") == (0, 1)
    assert counts("契約の満了日", contract_to="R4.12.31") == (1, 0)
    assert counts("契約の満了日", contract_to="R6.3.31") == (0, 0)
    assert counts("契約の満了日", valid_to="2023-04-01") == (1, 0)


def test_a_use_is_counted_under_each_of_its_grounds():
    office, grounds = signed_in(Role.OFFICE), dict(list(GROUND_CODES["grounds"].items())[:2])
    the_record(reported(period_to="R5.3.31")).store_as(SYSTEM, action="load_demo", grounds=list(grounds))
    url = f"{reverse(OUT_OF_PURPOSE.list_page)}?as_of=R4.6.30&tally=利用する課&across=根拠"
    page = html.fromstring(office.get(url).text)
    assert {"根拠", "利用する課"} <= set(page.xpath("//select[@name='across']/option/@value"))
    tally = office.get(f"{url}&format=json").json()["tally"]
    assert tally["columns"][1:-1] == [str(label) for label in grounds.values()]
    assert tally["rows"][0][1:] == ["1", "1", "1"]
    assert office.get(f"{url}&f.根拠.has={tally['columns'][1]}&format=json").json()["count"] == 1
