"""A long choice is searched by typing, and is the plain list without JavaScript."""

import pytest
from playwright.sync_api import expect

from tests.e2e.access import axe_findings
from tests.organization.factories import DepartmentFactory
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.sweep
URL = "/proposals/find/?kind=out-of-purpose"


def test_a_long_choice_is_searched_by_typing(ward):
    department = DepartmentFactory(name="見本課")
    for name in [*(f"見本の業務{number}" for number in range(50)), "見本のワクチン接種"]:
        registered_activity(department, name=name)
    page, plain = ward.window("shuno-tanto"), ward.window("shuno-tanto", java_script_enabled=False)
    page.goto(URL)
    search, choice = page.locator("[aria-controls=id_providing_activity]"), page.locator("#id_providing_activity")
    search.fill("見本の　わくちん")
    expect(choice.locator("option:not([hidden])")).to_have_count(1)
    assert axe_findings(page) == []
    search.press("Enter")
    expect(choice.locator("option:checked")).to_contain_text("見本のワクチン接種")
    plain.goto(URL)
    assert plain.locator("#id_providing_activity option").count() == choice.locator("option").count()
