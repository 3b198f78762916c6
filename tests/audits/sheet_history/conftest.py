from types import SimpleNamespace

import pytest
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.organization.factories import DepartmentFactory, person
from tests.reverses.running import clock
from tests.seeds import seed_layouts


@pytest.fixture
def ward(db):
    seed_layouts(SYSTEM)
    department = DepartmentFactory(name="収納課", head_title="収納課長")
    office = DepartmentFactory(name="情報公開課", parent=department.parent, head_title="情報公開課長")
    return SimpleNamespace(
        department=department,
        other=office,
        clerk=person(Role.CLERK, department, "起案者"),
        colleague=person(Role.CLERK, department, "同僚"),
        head=person(Role.HEAD, department, "承認者"),
        office=person(Role.OFFICE, office, "審査者"),
        auditor=person(Role.AUDITOR, office),
        stranger=person(Role.CLERK, office),
    )


@pytest.fixture
def travel(monkeypatch):
    return lambda day: monkeypatch.setattr(timezone, "now", clock(day))
