import uuid

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import Partner
from tests.organization.factories import person


@pytest.fixture
def partners(db):
    rows = [Partner(name=name, address=place, token=uuid.uuid4()) for name, place in ("甲北", "乙北", "丙南")]
    rows[0].name = "甲<b>"
    for row in rows:
        row.save_as(SYSTEM, action="create_partner")
    return rows


@pytest.fixture
def office(db, client):
    user = person(Role.OFFICE)
    client.force_login(user)
    return user
