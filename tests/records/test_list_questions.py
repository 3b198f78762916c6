"""The registers' lists say when contracts end, count blank dates as unknown, and cross 根拠 with the 課."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models.parts import GROUND_CODES
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route, Status
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.records.factories import (
    accepted_under_the_act,
    carry_on,
    change_of,
    decided,
    proposal_in,
    reported,
    the_record,
)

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


def last_days(office, page, **query):
    """Return the last days of the rows that end in the fiscal year 2022."""
    query |= {"f.期間の末日": "2022", "columns": "期間の末日", "format": "json"}
    return [row["期間の末日"] for row in office.get(reverse(page), query).json()["rows"]]


def end_on(record, last_day):
    clerk = person(Role.CLERK, record.proposal.department)
    end = end_record(record, title="終了", ends_on=last_day, reason="不要になったため", actor=clerk)
    accepted_under_the_act(end, Route.NOTIFICATION)


GOES_ON = {"period_from": "R3.4.1", "period_to": "R4.3.31", "continues_from": "", "continuing_clause": "以後も同様"}


@pytest.mark.parametrize(
    ("kind", "values"),
    [(LINKAGE, {}), (OUTSOURCING, GOES_ON), (PROVISION, {}), (OUT_OF_PURPOSE, {"period_to": "R6.3.31"})],
    ids=lambda value: getattr(value, "code", ""),
)
def test_a_record_that_was_ended_has_that_day_as_its_last(kind, values):
    office = signed_in(Role.OFFICE)
    proposal = reported(**values) if kind is OUT_OF_PURPOSE else proposal_in(Status.DECIDED, kind, **values)
    query = {"as_of": "R4.6.30", "f.期間の末日": "2021", "format": "json"}
    assert office.get(reverse(kind.list_page), query).json()["count"] == 0
    end_on(the_record(proposal), date(2023, 1, 15))
    assert last_days(office, kind.list_page, state="ended") == ["R5.1.15"]
    assert last_days(office, kind.list_page, as_of="R4.6.30") == ["R5.1.15"]
    (flow,) = office.get("/flows/", {"as_of": "R4.6.30", "format": "json"}).json()["rows"]
    assert flow["期間"].endswith("〜R5.1.15")


def test_a_version_that_a_change_follows_has_the_last_day_of_the_record():
    office, record = signed_in(Role.OFFICE), the_record(decided(OUTSOURCING))
    change = the_record(carry_on(change_of(record, continues_from="R4.9.1", media="紙"), Status.DECIDED))
    assert last_days(office, OUTSOURCING.list_page, as_of="R4.6.30") == []
    end_on(change, date(2023, 1, 15))
    assert last_days(office, OUTSOURCING.list_page, as_of="R4.6.30") == ["R5.1.15"]


def test_a_period_that_runs_out_with_a_year_ends_on_that_years_last_day():
    reported(period_to="令和4年")
    assert last_days(signed_in(Role.OFFICE), OUT_OF_PURPOSE.list_page, state="ended") == ["R4.12.31"]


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
