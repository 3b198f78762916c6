"""The menu: how long it is, that it has every list, and what it marks. Its pages: tests/web/menus.py."""

from itertools import combinations

from organization.models import Role
from organization.permissions import RULES
from web.menu import PAGES, current_page, entries_of, menu_of

ROLES = [role for role in Role if role != Role.SYSTEM]


def entries(*roles):
    return [entry for _, shown in menu_of(frozenset(roles)) for entry in shown]


def test_any_roles_together_reach_each_of_their_lists_once_through_few_entries():
    for roles in (roles for size in range(1, len(ROLES) + 1) for roles in combinations(ROLES, size)):
        allowed = [action for action in PAGES if RULES[action].grants.keys() & roles]
        assert sorted(page for entry in entries(*roles) for page in entry.pages) == sorted(allowed), roles
        assert len({entry.label for entry in entries(*roles)}) == len(entries(*roles)) <= 13
    assert len(entries(Role.CLERK, Role.HEAD)) == len(entries(Role.CLERK)) == len(entries(Role.HEAD)) == 8
    assert max(len(entries(role)) for role in (Role.SECRETARIAT, Role.ADMIN, Role.IT)) <= 10


def test_a_page_marks_the_list_that_it_belongs_to():
    office, clerk = (menu_of(frozenset([role])) for role in (Role.OFFICE, Role.CLERK))
    assert [current_page(menu, "answer_survey") for menu in (office, clerk)] == ["survey_list", "survey_sheet_list"]
    assert [current_page(office, route) for route in ("edit_training", "finding_list", "manual")] == [
        "training_list",
        "finding_list",
        "",
    ]
    assert {name for page in RULES for name in entries_of(page) - {page}} <= set(PAGES)
