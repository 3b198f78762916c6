"""Details that the office, an auditor or a resident looks for."""

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import OUTSOURCING
from tests.incidents.factories import edited, known
from tests.incidents.pages import signed_in
from tests.incidents.test_steps import listed
from tests.records.factories import decided, the_record

pytestmark = pytest.mark.django_db


def test_the_office_is_asked_about_a_subcontractor_until_the_sheet_names_it():
    office = signed_in(Role.OFFICE)
    contract = the_record(decided(OUTSOURCING))
    incident = known(actor="subcontractor", actor_note="見本急便", outsourcing=contract.outsourcing)
    assert "見本急便" in listed(office, incident)["再委託の承諾の確認"].note
    contract.subcontracts = [{"name": "見本急便株式会社", "work": "配送", "permitted_on": ""}]
    contract.save_as(SYSTEM, action="load_demo")
    assert "再委託の承諾の確認" not in listed(office, incident)


def test_the_history_names_the_former_count_and_the_new_one():
    incident = edited(known(figures="2名分"), "3名分")
    page = signed_in(Role.AUDITOR).get(incident.get_absolute_url(), {"tab": "history"}).text
    assert "件数・人数（2名分）" in page
    assert "件数・人数（3名分）" in page
