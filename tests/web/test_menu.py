"""The menu: what each role has, that the other lists are reached, and what it marks. Its pages: tests/web/menus.py."""

from itertools import combinations

import pytest

from nerima_core.organization.features import all_modules, with_dependants
from nerima_core.organization.permissions import RULES
from nerima_core.organization.roles import Post, Role
from nerima_core.web.menu import PAGES, entries_of
from nerima_core.web.navigation import menu_position_of
from nerima_core.web.role_menus import allowed_pages, menu_of

ROLES = [role for role in Role if role != Role.SYSTEM]
OF_DEPARTMENT = "ホーム 台帳・手続 開示等請求 事故 点検・報告"
OF_OFFICE = "ホーム 台帳・手続 開示等請求 事故・苦情 審議会 点検・報告"


def lines(roles, off=frozenset()):
    return [page for entry in menu_of(frozenset(roles), off) for page in entry.all_pages]


def unreached(roles, off=frozenset()):
    roles, listed = frozenset(roles), lines(roles, off)
    assert set(listed) <= set(allowed_pages(roles, off))
    lost = {page for page in allowed_pages(roles, off) if menu_position_of(page, roles, off).current not in listed}
    return lost - {"job_list"}  # under お知らせ


@pytest.mark.parametrize(
    ("roles", "entries", "count"),
    [
        ([Role.CLERK], OF_DEPARTMENT, 14),
        ([Role.HEAD], OF_DEPARTMENT, 14),
        ([Role.OFFICE], f"{OF_OFFICE} 設定", 31),
        ([Role.HEAD, Post.OFFICE_HEAD], OF_OFFICE, 18),
        ([Role.OFFICE, Role.HEAD, Role.ADMIN], f"{OF_OFFICE} 設定", 35),  # a town's only officer
        ([Role.IT], "ホーム 台帳・手続 点検・報告 設定", 14),
        ([Role.SECRETARIAT], "ホーム 台帳・手続 審議会", 10),
        ([Role.AUDITOR], "ホーム 台帳・手続 開示等請求 事故・苦情 点検・報告", 20),
        ([Role.ADMIN], "ホーム 設定", 11),
    ],
)
def test_a_menu_has_what_its_roles_use(roles, entries, count):
    assert [entry.label for entry in menu_of(frozenset(roles))] == entries.split()
    assert len(lines(roles)) == count


def test_two_roles_together_reach_each_of_their_lists():
    for roles in [*combinations(ROLES, 2), (Role.HEAD, Post.OFFICE_HEAD), ROLES]:
        assert not unreached(roles), roles


def test_a_module_that_is_off_strands_no_list_and_adds_no_entry():
    codes = set(all_modules())
    for off in map(with_dependants, [*({code} for code in codes), *(codes - {code} for code in codes)]):
        for role in (Role.OFFICE, Role.CLERK):
            assert not unreached([role], off), (role, off)
        assert {entry.label for entry in menu_of(frozenset([Role.CLERK]), off)} <= set(OF_DEPARTMENT.split())


def test_a_page_marks_the_line_from_which_it_is_reached():
    for role, route, line in [
        (Role.SECRETARIAT, "view_followup", "followup_list"),
        (Role.OFFICE, "view_followup", "meeting_list"),
        (Role.CLERK, "view_followup", "proposal_list"),
        (Role.OFFICE, "manual", ""),
    ]:
        assert menu_position_of(route, frozenset([role])).current == line
    assert {name for page in RULES for name in entries_of(page) - {page}} <= set(PAGES)
