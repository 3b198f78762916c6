"""SQL statements of every page: the same with few rows and with many, and not more than its limit."""

import sqlite3
from collections.abc import Callable, Iterator
from copy import deepcopy
from functools import partial
from typing import Any

import pytest
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from pytest_django import DjangoDbBlocker

from nerima_core.common.paging import PER_PAGE
from nerima_core.history.query_dependencies import columns_read_by
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_core.search.writing import renew_waiting
from nerima_privacy.bench import incidents, requests, rows
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import sql_kilobytes, statements
from nerima_privacy.bench.visitors import Visitor
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, Proposal
from registry.records.proposals.services import drafting, steps
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Status
from tests.ending import end_transaction
from tests.file_register.factories import registered_file
from tests.wards import standing_ward

LIST, SEARCH, PAGE = 7, 8, 16
RECORD_KILOBYTES = 25
HOME_KILOBYTES = 60
# What is over the target still, and why: docs/performance.md. This may only go down.
SAVE_NOW = 40  # of a cell; one asks the trail whether the cell was saved since its page was opened
USE_KILOBYTES = 29  # it names two activities, and each has its rules
HOME = 12
MANY = PER_PAGE * 2 + 5  # more than a page of 100
LISTS = ["proposal_list", *(kind.list_page for kind in KINDS.values()), "activity_list"]
SEARCHED = ["activity_list", "personal_file_list"]
STAFF = [Role.CLERK, Role.HEAD, Role.OFFICE, Role.IT, Role.SECRETARIAT, Role.AUDITOR]

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def standing_rows(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[BenchWard]:
    """The demo ward and a clerk's draft."""
    with standing_ward("nerima", django_db_blocker):
        yield rows.prepare()


@pytest.fixture
def ward(standing_rows: BenchWard) -> BenchWard:
    """Who looks at what, read for this test alone."""
    return deepcopy(standing_rows)


def _one_of(role: Role, ward: BenchWard) -> User:
    """Somebody with this role; of the department that has the draft where the role has several."""
    people = User.objects.filter(assignments__role=role)
    own = people.filter(assignments__department=ward.draft.proposal.department)
    return own.first() or people.earliest("pk")


def _counts(visitor: Visitor, urls: list[str]) -> dict[str, int]:
    """Of a second visit: what history.memo keeps, the first after a change reads again."""
    end_transaction()
    for url in {reverse("home"), reverse("activity_list")} & {*urls}:
        visitor.get(url)
    return {url: _count(visitor.get, url) for url in urls}


def _count(call: Callable[..., Any], *arguments: Any, **keywords: Any) -> int:
    end_transaction()  # what was written before is not this call's

    def called() -> None:
        call(*arguments, **keywords)
        renew_waiting()  # what its own transaction does before it is committed

    return statements(called)


@pytest.mark.sweep
@pytest.mark.parametrize("count", [MANY, 1000])
def test_lists_and_home_ask_as_much_for_many_rows_as_for_ten_and_stay_within_seven(ward: BenchWard, count: int) -> None:
    visitors = [Visitor(_one_of(role, ward)) for role in STAFF]
    lists = [reverse(name) for name in LISTS]
    office, cases = Visitor(ward.office), [reverse("incident_list"), reverse("request_list")]
    cases.append(reverse("public_register", args=["activities"]))
    with rows_a_page(10):
        few = [_counts(visitor, [*lists, reverse("home")]) for visitor in visitors]
        few_cases = _counts(office, cases)
    for register in (rows, incidents):
        register.add(count)
    requests.add(count)
    with rows_a_page(count):
        assert _counts(office, [*lists, reverse("home"), *cases]) == few[STAFF.index(Role.OFFICE)] | few_cases
    for visitor, expected in zip(visitors, few, strict=True):
        with rows_a_page(PER_PAGE * 2):
            assert _counts(visitor, [*lists, reverse("home")]) == expected
        assert max(expected[url] for url in lists) <= LIST
        assert expected[reverse("home")] <= HOME


def test_searching_asks_as_much_for_many_rows_as_for_few_and_stays_within_eight(ward: BenchWard) -> None:
    registered_file(name="保育の業務のファイル")
    for role in STAFF:
        visitor = Visitor(_one_of(role, ward))
        assert _count(visitor.get, f"{reverse('search')}?q=業務") <= SEARCH
    page, lists = f"{reverse('search')}?q=業務", [f"{reverse(name)}?q=業務" for name in SEARCHED]
    visitor = Visitor(ward.clerk)
    few = _counts(visitor, [page, *lists])
    rows.add(MANY)
    many = _counts(visitor, [page, *lists])
    assert {url: many[url] for url in lists} == {url: few[url] for url in lists}
    assert many[page] <= few[page]  # fewer where one kind fills the page
    assert max(few[url] for url in lists) <= LIST


def test_the_last_page_of_a_list_asks_as_much_as_the_first(ward: BenchWard) -> None:
    rows.add(PER_PAGE)
    visitor = Visitor(ward.office)
    for name in LISTS:
        url = reverse(name)
        first, second = _counts(visitor, [url, f"{url}?page=2"]).values()
        assert first == second


def test_pages_of_one_thing_ask_as_much_in_a_full_register_as_in_an_empty_one_and_stay_within_the_limit(
    ward: BenchWard,
) -> None:
    linkage, draft = ward.linkage, ward.draft
    for_all = [
        reverse("view_proposal", args=[linkage.proposal_id]),
        linkage.get_absolute_url(),
        reverse("print_record", args=[LINKAGE, linkage.pk]),
        reverse("view_activity", args=[linkage.activity_id]),
        reverse("activity_history", args=[linkage.activity_id]),
    ]
    for_the_writer = [
        reverse("view_proposal", args=[draft.proposal_id]),
        question_url(draft, cell="purpose"),
        reverse("edit_proposal", args=[draft.proposal_id]),
        reverse("create_proposal"),
    ]
    readers = [Visitor(_one_of(role, ward)) for role in (Role.HEAD, Role.OFFICE, Role.AUDITOR)]
    asked = [(Visitor(ward.clerk), for_all + for_the_writer), *((reader, for_all) for reader in readers)]
    _counts(*asked[0])  # a process reads some things only once
    few = [_counts(visitor, urls) for visitor, urls in asked]
    rows.add(20)
    assert [_counts(visitor, urls) for visitor, urls in asked] == few
    assert [(url, count) for counts in few for url, count in counts.items() if count > PAGE] == []


def test_a_use_in_force_asks_within_the_limit(ward: BenchWard) -> None:
    use = OutOfPurposeUseVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    people = [_one_of(role, ward) for role in (Role.CLERK, Role.OFFICE, Role.AUDITOR)]
    counts = [_count(Visitor(user).get, use.get_absolute_url()) for user in people]
    assert max(counts) <= PAGE


def test_a_file_under_way_asks_within_the_limit_of_everybody(ward: BenchWard) -> None:
    accepted = Proposal.objects.filter(outofpurposeuseversions__status=Status.ACCEPTED).earliest("pk")
    for proposal in (accepted, _submit(ward)):
        own = User.objects.filter(assignments__department=proposal.department)
        url = reverse("view_proposal", args=[proposal.pk])
        counts = {user.username: _count(Visitor(user).get, url) for user in [ward.office, *own]}
        assert len(counts) >= 3
        assert max(counts.values()) <= PAGE


def test_a_records_page_sends_little_sql(ward: BenchWard) -> None:
    office = Visitor(ward.office)
    in_force = [kind.model.objects.as_of(timezone.localdate()).order_by("pk").first() for kind in KINDS.values()]
    records = [record for record in [*in_force, ward.draft] if record]
    end_transaction()
    sizes = {record: sql_kilobytes(office.getter(record.get_absolute_url())) for record in records}
    assert len(sizes) >= 4
    for record, size in sizes.items():
        assert size <= (USE_KILOBYTES if isinstance(record, OutOfPurposeUseVersion) else RECORD_KILOBYTES), record


def test_a_clerks_home_sends_little_sql_after_each_step_of_a_filing(ward: BenchWard) -> None:
    home = Visitor(ward.clerk).getter(reverse("home"))
    proposal = ward.draft.proposal
    end_transaction()
    home()
    sizes = []
    for step in (
        partial(steps.request_approval, actor=ward.clerk),
        partial(steps.approve_proposal, actor=_one_of(Role.HEAD, ward), on=timezone.localdate()),
        partial(steps.return_proposal, reason="目的を具体的に", actor=ward.office),
    ):
        proposal = step(proposal)
        end_transaction()
        sizes.append(sql_kilobytes(home))
    assert max(sizes) <= HOME_KILOBYTES, sizes


def test_the_homes_send_little_sql_after_a_new_proposal_and_after_its_step(ward: BenchWard) -> None:
    homes = [Visitor(user).getter(reverse("home")) for user in (ward.clerk, ward.office)]
    end_transaction()
    for home in homes:
        home()
    proposal = drafting.create_proposal(title="新しい案件", department=ward.draft.proposal.department, actor=ward.clerk)
    rows.add_sheets(proposal, kind=LINKAGE, count=1, actor=ward.clerk)
    end_transaction()
    sizes = [sql_kilobytes(home) for home in homes]
    steps.request_approval(ward.draft.proposal, actor=ward.clerk)
    end_transaction()
    sizes.append(sql_kilobytes(homes[1]))
    assert max(sizes) <= HOME_KILOBYTES, sizes


def _submit(ward: BenchWard) -> Proposal:
    head = _one_of(Role.HEAD, ward)
    proposal = steps.request_approval(ward.draft.proposal, actor=ward.clerk)
    return steps.approve_proposal(proposal, actor=head, on=timezone.localdate())


def test_a_file_asks_as_much_for_six_sheets_as_for_two(ward: BenchWard) -> None:
    visitor = Visitor(ward.clerk)
    proposal = ward.draft.proposal
    urls = [
        reverse("view_proposal", args=[proposal.pk]),
        question_url(ward.draft, cell="purpose"),
        reverse("edit_proposal", args=[proposal.pk]),
    ]
    rows.add_sheets(proposal, kind=OUT_OF_PURPOSE, count=1, actor=ward.clerk)
    few = _counts(visitor, urls)
    rows.add_sheets(proposal, kind=OUT_OF_PURPOSE, count=2, actor=ward.clerk)
    rows.add_sheets(proposal, kind=LINKAGE, count=2, actor=ward.clerk)
    assert few == _counts(visitor, urls)


def test_a_long_trail_asks_no_more_than_a_short_one(ward: BenchWard) -> None:
    visitor = Visitor(ward.clerk)
    urls = [ward.draft.get_absolute_url(), reverse("proposal_history", args=[ward.draft.proposal_id])]
    few = _counts(visitor, urls)
    for _ in range(5):
        _save(visitor, ward)
    assert few == _counts(visitor, urls)


def test_a_save_asks_as_much_in_a_full_register_as_in_an_empty_one(ward: BenchWard) -> None:
    visitor = Visitor(ward.clerk)
    few = _count(_save, visitor, ward)
    rows.add(20)
    assert _count(_save, visitor, ward) == few
    assert few <= SAVE_NOW


def _save(visitor: Visitor, ward: BenchWard) -> None:
    draft = LinkageVersion.objects.get(pk=ward.draft.pk)
    data = {"purpose": f"{draft.purpose}。", "lock": draft.lock}
    visitor.post(question_url(draft, cell="purpose"), data, status=303)


@pytest.mark.only_on("sqlite")
def test_the_memo_sees_every_column_that_sqlite_reads_for_the_pages_that_are_kept(ward: BenchWard) -> None:
    read: set[tuple[str, str]] = set()
    unseen: set[tuple[str, str]] = set()

    def note(action: int, table: str, column: str, *rest: Any) -> int:
        if action == sqlite3.SQLITE_READ:
            read.add((table, column))
        return sqlite3.SQLITE_OK

    def compare(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        read.clear()
        result = execute(sql, *rest)
        if sql.startswith("SELECT"):
            unseen.update(one for one in read - columns_read_by(sql) if one[0] in tables)
        return result

    tables = set(connection.introspection.table_names())
    visitors = [Visitor(_one_of(role, ward)) for role in STAFF]
    ward.draft.proposal.save_as(SYSTEM, action=rows.ACTION)  # until it is linked, nothing is kept
    connection.connection.set_authorizer(note)
    try:
        with connection.execute_wrapper(compare):
            for visitor in visitors:
                visitor.get(reverse("home"))
            for name in ("flow_map", "misfit_list", "activity_list", "proposal_list", "safeguard_board"):
                Visitor(ward.office).get(reverse(name))
    finally:
        connection.connection.set_authorizer(None)
    assert unseen == set()
