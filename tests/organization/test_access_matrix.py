"""権限表とページ: every address, asked by each kind of person in each state in which a browser test opens it.

What must come is asked of the table (tests.organization.addresses). That every page is opened in some state or excused
says tests/web/test_demo_ward_pages.py; what has no page of its own is asked here for the rows of the pages beside it.
"""

import logging
from collections import defaultdict
from copy import deepcopy
from functools import cache

import pytest
from django.apps import apps
from django.contrib import auth
from django.template.backends.django import Template
from django.urls import get_resolver, resolve, reverse

from nerima_core.history.models import Link
from nerima_core.notices.auth import NoticeBackend
from nerima_core.notices.models import Job
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.organization.permissions import PUBLIC_PAGES, SIGN_IN
from registry.records.sheets.kinds import KINDS
from tests.client import Client
from tests.e2e import pages
from tests.organization.addresses import row_of, status_for
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite")]

# One's own signing in, which nobody does for somebody else: tests/signin.
OWN = {*SIGN_IN, "account_reauthenticate", "login"} - {"restore_sign_in"}
# One's own upload: tests/disclosures/test_redaction_copy.py.
OWN |= {"view_redaction", "flatten_copy", "copy_page"}
# Forms, fragments and downloads: what has no page.
SENT = pages.EXCUSED.keys() - OWN - PUBLIC_PAGES
# Those of them beside which no page has the same numbers in its address: the table and its columns that have them.
ROWS = {
    "approve_access_change": ("organization.AccessChange", "pk"),
    "reject_access_change": ("organization.AccessChange", "pk"),
    "copy_picture": ("disclosures.Copy", "document", "sheets"),
    "original_picture": ("disclosures.OriginalPage", "original__document", "pk"),
    "page_characters": ("disclosures.OriginalPage", "original__document", "pk"),
    "download_file": ("files.StoredFile", "pk"),
    "own_attachment": ("records.PaperAttachment", "pk"),
    "read_notice": ("notices.Notice", "pk"),
    "remove_auditor": ("audits.Auditor", "audit", "pk"),
    "remove_saved_list": ("organization.SavedList", "pk"),
    "remove_chairing": ("councils.Chairing", "pk"),
    "remove_paper_attachment": ("councils.MeetingAttachment", "pk"),
    "undo_outcome": ("councils.Outcome", "pk"),
}
# Without these queries the pages redirect to the sheet.
QUERIES = {"answer_cell": {"cell": "purpose"}, "recorded_changes": {"entered_by": ""}}
ROLES = set(Role) - {Role.SYSTEM}
# Words in addresses that no page beside them has.
WORDS = {"rule": "K8", "day": "2022-04-01", "kind": "disclosure", "code": "linkage-record"}


@pytest.fixture(scope="module")
def _cookies(django_db_setup, django_db_blocker):
    """The demo ward, in which everybody is signed in: by key of the person their cookies."""
    with standing_ward("nerima", django_db_blocker):
        browsers = {user: Client() for user in User.objects.filter(is_active=True)}
        for user, browser in browsers.items():
            browser.force_login(user)
        yield {str(user.pk): browser.cookies for user, browser in browsers.items()}


@pytest.fixture
def people(_cookies, db, monkeypatch):
    """{person: their browser}, of everybody.

    Charges are read once, pages are not written out and refusals not logged: that would cost more than all the rest.
    """
    everybody = {key: NoticeBackend().get_user(key) for key in _cookies}
    browsers = {user: Client(raise_request_exception=False) for user in everybody.values()}
    for user, browser in browsers.items():
        browser.cookies = deepcopy(_cookies[str(user.pk)])
    monkeypatch.setattr(auth, "get_user", lambda request: everybody[request.session[auth.SESSION_KEY]])
    monkeypatch.setattr(Template, "render", lambda *_: "")
    monkeypatch.setattr(logging.getLogger("django.request"), "disabled", True)
    return browsers


def form_of(name):
    """The address of a page with places for its parameters, and their names."""
    return get_resolver().reverse_dict.getlist(name)[0][0][0]


def beginning(name):
    """The address as far as it names rows."""
    form, parameters = form_of(name)
    ends = [form.index(f"%({one})s") + len(f"%({one})s") for one in parameters if one not in {"rule", "day"}]
    return form[: max(ends, default=0)]


def sent_without_a_row():
    """{address: name} of what has no page and names no row."""
    worded = {name for name in SENT - ROWS.keys() if set(form_of(name)[1]) <= WORDS.keys()}
    worded -= {"print_records", "blank_table"}  # whose words are others; the latter stands beside its register's page
    found = {reverse(name, kwargs={one: WORDS[one] for one in form_of(name)[1]}): name for name in worded}
    return found | {reverse("print_records", args=[kind]): "print_records" for kind in KINDS.values()}


def sent_to_own_rows():
    """{address: name} of what ROWS names, for every row that is there."""
    return {
        reverse(name, args=row): name
        for name, (table, *columns) in ROWS.items()
        for row in apps.get_model(table).objects.values_list(*columns)
    }


def first_of_each(names):
    """Of {address: name} one address for each name: other parts have rows in other states."""
    first = {}
    for address, name in names.items():
        first.setdefault(name, address)
    return {address: name for name, address in first.items()}


def sent_beside(opened):
    """{address: name} of what else has no page, for the rows that the opened pages show."""
    found = {}
    matches = [resolve(address) for address in opened]
    for name in sorted(SENT - ROWS.keys() - set(sent_without_a_row().values())):
        parameters, begins = form_of(name)[1], beginning(name)
        for match in matches:
            if form_of(match.url_name)[0].startswith(begins):
                found[reverse(name, kwargs={one: (WORDS | match.kwargs)[one] for one in parameters})] = name
                break
    return found


def written():
    """Grows with everything that a step writes."""
    return Link.objects.count(), Job.objects.count()


def alike(people, told):
    """`people` in groups: of the same roles, and given the same answer by each of `told`, {person: status}."""
    groups = defaultdict(list)
    for user in people:
        groups[frozenset(user.roles_today), *(statuses[user] for statuses in told)].append(user)
    return list(groups.values())


def test_what_has_no_page_stands_beside_one_that_is_opened():
    opened = [form_of(name)[0] for name in pages.names_of_the_resolver() - pages.EXCUSED.keys()]
    numbered = {name for name in SENT - ROWS.keys() if not set(form_of(name)[1]) <= WORDS.keys()}
    assert {name for name in numbered if not any(form.startswith(beginning(name)) for form in opened)} == set()


class Walk:
    """Asks addresses as everybody, and notes in `wrong` what the table does not say."""

    def __init__(self, people):
        self._people = people
        self.wrong, self.count, self._turn = [], 0, 0

    def ask(self, names):
        """Each of {address: name} as one of each group of people whom the table tells apart on some page of its row.

        The members of a group take turns.
        """
        may_on, by_row = cache(rules.may_on), defaultdict(dict)
        for address, name in names.items():
            row = row_of(address)
            told = {user: status_for(user, name, address, row, may_on) for user in self._people}
            by_row[row or address][address] = told
        for told in by_row.values():
            groups = alike(self._people, told.values())
            for address, expected in told.items():
                self._turn += 1
                self._ask(address, names[address], {user: expected[user] for user in self._one_of_each(groups)})

    def _one_of_each(self, groups):
        return [group[self._turn % len(group)] for group in groups]

    def _ask(self, address, name, expected):
        refused = {user: status for user, status in expected.items() if status != 200}
        if name not in SENT:
            for user, status in expected.items():
                got = self._people[user].get(address, QUERIES.get(name)).status_code
                # What only the present state forbids is refused on a page that says so.
                self._hold(user, address, status, 403 if got == 409 else got)
            # Each role without the line was just refused, before any view; of them one sends the form too.
            if lacking := [user for user in refused if not rules.may(user, name)]:
                sending = self._one_of_each([lacking])
                refused = {user: status for user, status in refused.items() if user in sending or user not in lacking}
        self._send(address, refused)

    def _send(self, address, refused):
        """A form from those who may not; nothing may come of it."""
        if not refused:
            return
        before = written()
        for user in self._one_of_each(alike(refused, [refused])):
            status = self._people[user].post(address, {"sent": "1"}).status_code
            if status == 405:  # a download
                status = self._people[user].get(address).status_code
            # What only the present state forbids is also refused on the page that keeps what was typed, or on the next.
            self._hold(user, f"POST {address}", refused[user], 403 if status in {303, 409, 422} else status)
        self._hold("anybody", f"POST {address}", before, written())

    def _hold(self, user, address, expected, got):
        self.count += 1
        if got != expected:
            self.wrong.append(f"{user} {address}: {got}, not {expected}")


@pytest.mark.parametrize("part", pages.PARTS, ids=lambda part: part.__name__)
def test_everybody_gets_what_the_table_says(part, people):
    of_the_ward = sent_to_own_rows()
    opened = {page.address.partition("?")[0]: page.name for page in part() if page.name not in OWN}
    added = {address: name for address, name in sent_to_own_rows().items() if address not in of_the_ward}
    walk = Walk(people)
    walk.ask(opened | sent_beside(opened) | first_of_each(added))
    assert walk.wrong == []
    assert walk.count >= len(ROLES) * len(opened)


def test_what_has_no_page_in_the_ward_as_it_stands_is_refused_as_the_table_says(people):
    walk, sent = Walk(people), sent_without_a_row() | first_of_each(sent_to_own_rows())
    walk.ask(sent)
    assert walk.wrong == []
    assert walk.count > len(sent)
