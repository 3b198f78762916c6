"""権限表とページ: every page has its line in the table, every line its page, and each role gets what the table says."""

from collections.abc import Iterator

import pytest
from django.urls import NoReverseMatch, URLPattern, URLResolver, get_resolver, reverse

from nerima_core.organization.models import Role
from nerima_core.organization.permissions import (
    FILES,
    NOTICES,
    ORGANIZATION,
    PAGES,
    PUBLIC_PAGES,
    RECORDS,
    REGISTRY,
    RULES,
    SURVEYS,
)
from nerima_core.organization.permissions.councils import COUNCILS
from tests.client import Client
from tests.organization.factories import DepartmentFactory, UserFactory, person
from tests.web.menus import assert_menu_leads_to_every_list

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

# Lines of the table that are no page of their own, each with the reason.
WITHOUT_PAGE = {
    "carry_correction": "a part of correct_record and correct_paper: the slip leaves the copy, too",
    "rename_partner": "a part of create_partner, edit_partner and the import of partners",
    "edit_record": "a part of answer_cell and answer_questions",
    "comment_on_proposal": "the review's page takes it",
    "send_back_proposal": "the review's page takes it",
    "schedule_proposal": "the agenda of a meeting does it",
    "unschedule_proposal": "the agenda of a meeting does it",
    "report_instead": "the agenda of a meeting does it",
    "record_outcome": "the page 進行 (run_meeting) takes it",
    **dict.fromkeys(["edit_activity", "edit_personal_file"], "the interview and the cells of the sheet do it"),
    **dict.fromkeys(["return_activity", "return_personal_file"], "the page of the review does it"),
    "read_cell_comments": "a part of a filing's page, and of an entry's history",
    "read_speech": "a part of every page that quotes what was said on an item",
    "appoint_member": "appoint_members does it for each row",
    "add_carried_items": "put_on_agenda does it",
    **dict.fromkeys(["edit_minutes", "edit_utterance", "move_utterance", "remove_utterance"], "save_minutes does it"),
    "inspect_file": "only the system does it, when a file is uploaded or is to go out",
    "keep_templates": "only the system does it, when it takes a sheet over from paper with its blank dates",
}
# Pages that open only to who has the thing already, or no longer without the password; tests/signin walks them.
NEEDS_SOMETHING = {
    "save_list",  # answers a POST alone: test_saved_lists.py
    "answer_first_questions",  # as well: tests/home/test_first_steps.py
    "dismiss_welcome",  # as well
    "export_site",  # as well: tests/public/test_site_export.py
    "publish_reports",  # as well: tests/reports/test_first_report.py
    "account_reauthenticate",
    "mfa_deactivate_totp",
    "mfa_view_recovery_codes",
}
ROLES = [role for role in Role if role != Role.SYSTEM]


def page_names(patterns: list | None = None, *, namespace: str = "") -> Iterator[str]:
    """The name of every URL as the permission table knows it: all of the admin counts as one page."""
    for entry in get_resolver().url_patterns if patterns is None else patterns:
        if isinstance(entry, URLResolver):
            yield from page_names(entry.url_patterns, namespace=entry.app_name or namespace)
        elif isinstance(entry, URLPattern):
            yield namespace or entry.name or f"nameless: {entry.pattern}"


def pages_without_object() -> list[str]:
    """The pages that need no number in their address; others than signing in and out."""
    found = []
    for name in sorted(set(page_names()) - PUBLIC_PAGES - NEEDS_SOMETHING - {"admin"}):
        try:
            reverse(name)
        except NoReverseMatch:
            continue
        found.append(name)
    return [*found, "admin:index"]


def test_every_page_has_a_line_in_the_table():
    assert set(page_names()) - set(RULES) - PUBLIC_PAGES == set()


def test_every_line_has_a_page():
    listed = {**PAGES, **REGISTRY, **FILES, **RECORDS, **SURVEYS, **NOTICES, **ORGANIZATION, **COUNCILS}
    lines = {name for name in listed if not name.startswith("view_")}
    assert lines - set(page_names()) == set(WITHOUT_PAGE)


def test_the_walk_finds_the_pages_of_every_application():
    assert {"home", "admin", "activity_list", "answer_cell", "accept_proposal"} <= set(page_names())
    assert {"home", "date_echo", "create_activity", "proposal_list", "admin:index"} <= set(pages_without_object())


def answers_to(user):
    """{page: answer} of every page without a row, as `user` opens it."""
    client = Client()
    client.force_login(user)
    return {page: client.get(reverse(page)) for page in pages_without_object()}


def statuses(answers):
    return {page: answer.status_code for page, answer in answers.items()}


@pytest.mark.parametrize("role", ROLES)
def test_each_role_opens_what_the_table_says_and_its_menu_leads_there(role):
    answers = answers_to(person(role, DepartmentFactory()))
    granted = {page: 200 for page in answers if role in RULES[page.split(":")[0]].grants}
    assert statuses(answers) == {page: granted.get(page, 403) for page in answers}
    assert_menu_leads_to_every_list(role, {reverse(page): answer for page, answer in answers.items()})


def test_somebody_without_a_role_opens_nothing():
    found = statuses(answers_to(UserFactory()))
    assert found == dict.fromkeys(found, 403)


def test_somebody_who_has_not_signed_in_is_led_to_the_sign_in_page(client):
    for page in pages_without_object():
        answer = client.get(reverse(page), follow=True)
        (last, _) = answer.redirect_chain[-1]
        assert last.startswith(f"{reverse('login')}?next="), page
        assert answer.status_code == 200, page


@pytest.mark.parametrize("page", ["home", "activity_list", "admin:index"])
def test_signing_in_leads_back_to_the_page_that_was_asked_for(page, client):
    asked = client.get(reverse(page), follow=True).redirect_chain[-1][0]
    client.force_login(person(Role.OFFICE, DepartmentFactory()))
    answer = client.get(asked, follow=True)
    assert (answer.status_code, answer.wsgi_request.path) == (200, reverse(page))
