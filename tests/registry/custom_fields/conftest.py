import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.public.factories import ward
from tests.registry.custom_fields.factories import browser
from tests.seeds import seed_layouts


@pytest.fixture
def office(db):
    seed_layouts(SYSTEM)
    ward("見本町")
    return browser(person(Role.OFFICE))
