"""The menu: how long it is, that it leads to every list, what it marks, and each list's button for a new row."""

from itertools import combinations

import pytest
from django.urls import reverse
from lxml import html

from organization.models import Role
from organization.permissions import RULES
from tests.organization.factories import person
from tests.records.factories import section
from web.menu import PAGES, current_page, entries_of, menu_of

ROLES = [role for role in Role if role != Role.SYSTEM]
# The button that adds a row, by list.
NEW = {
    "proposal_list": "create_proposal",
    "request_list": "receive_request",
    "incident_list": "report_incident",
    "meeting_list": "create_meeting",
    "amendment_list": "create_amendment",
    "activity_list": "create_activity",
    "personal_file_list": "create_personal_file",
    "partner_list": "create_partner",
    "assessed_work_list": "register_assessed_work",
    "audit_list": "plan_audit",
    "training_list": "record_training",
    "survey_list": "open_survey",
    "matter_list": "record_matter",
    "layout_list": "create_own_letter",
    "member_list": "appoint_member",
    "carried_over_list": "record_carried_over",
    **dict.fromkeys(("outsourcing_list", "linkage_list", "out_of_purpose_list", "provision_list"), "find_procedures"),
}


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


def opened(client, url):
    response = client.get(url, follow=True)
    assert response.status_code == 200, url
    return html.fromstring(response.text)


@pytest.mark.django_db
@pytest.mark.parametrize("role", [Role.CLERK, Role.OFFICE, Role.AUDITOR, Role.ADMIN])
def test_entries_and_tabs_lead_to_every_list_which_is_marked_and_has_its_new_button(client, role):
    client.force_login(person(role, section("収納課")))
    pages = {}
    for entry in opened(client, "/").xpath("//nav[@id='menu']//a/@href"):
        first = opened(client, entry)
        tabs = first.xpath("//nav[@aria-label='関連する一覧']/a/@href")
        for url in tabs or [entry]:
            page = pages[url] = first if url == entry else opened(client, url)
            if url != reverse("admin:index"):
                assert page.xpath("//nav[@id='menu']//a[@aria-current]/@href") == [entry]
                assert page.xpath("//nav[@aria-label='関連する一覧']/a[@aria-current]/@href") == ([url] if tabs else [])
    assert set(pages) == {reverse(page.route or name) for name, page in PAGES.items() if role in RULES[name].grants}
    for name, action in NEW.items():
        if role in RULES[name].grants:
            page = pages[reverse(name)] if name in PAGES else opened(client, reverse(name))
            found = page.xpath("//main//a[starts-with(@href, $url)]", url=reverse(action))
            assert bool(found) == (role in RULES[action].grants), name
