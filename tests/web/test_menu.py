"""The menu: how long it is, that it has every list, and what it marks. Its pages: tests/web/menus.py."""

from itertools import combinations

from organization.models import Role
from organization.permissions import RULES
from web.menu import PAGES, current_page, entries_of, menu_of

ROLES = [role for role in Role if role != Role.SYSTEM]


def test_any_roles_together_reach_each_of_their_lists_once_through_seven_entries_at_most():
    for roles in (roles for size in range(1, len(ROLES) + 1) for roles in combinations(ROLES, size)):
        allowed = [action for action in PAGES if RULES[action].grants.keys() & roles]
        menu = menu_of(frozenset(roles))
        assert sorted(page for entry in menu for page in entry.pages + entry.others) == sorted(allowed), roles
        assert len(menu) <= 7


def test_a_page_marks_the_list_that_it_belongs_to():
    office, clerk = (menu_of(frozenset([role])) for role in (Role.OFFICE, Role.CLERK))
    assert [current_page(menu, "answer_survey") for menu in (office, clerk)] == ["survey_list", "survey_sheet_list"]
    assert [current_page(office, route) for route in ("edit_training", "finding_list", "manual")] == [
        "training_list",
        "finding_list",
        "",
    ]
    assert {name for page in RULES for name in entries_of(page) - {page}} <= set(PAGES)
