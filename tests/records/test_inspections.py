"""The yearly inspection of each outsourcing: when it is due, and where an overdue one shows."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.fields import parse_date_input
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.contracts.inspections import next_inspections, overdue_inspections
from registry.records.contracts.services.supervision import add_supervision
from registry.records.models import OutsourcingVersion
from registry.records.sheets.kinds import OUTSOURCING
from tests.organization.factories import person
from tests.records.factories import carry_on, change_of, decided, migrated, the_record
from tests.wards import shared

pytestmark = pytest.mark.django_db
ALL = OutsourcingVersion.objects.all()


def due(day=None):
    return [one.due_on for one in next_inspections(ALL, day or timezone.localdate())]


def visit(record, on, kind="inspection"):
    values = {"kind": kind, "on": on, "by_whom": "係長", "text": "問題なし"}
    add_supervision(record, values=values, actor=SYSTEM)


class TestADecidedOutsourcing:
    _rows, record = shared(lambda: the_record(decided(OUTSOURCING)), scope="class")

    @pytest.mark.both_engines
    def test_it_is_due_a_year_after_the_start_and_then_after_the_last_visit_whatever_changes(self, record):
        visit(record, date(2024, 1, 10), kind="review")
        assert (due(date(2023, 3, 31)), due()) == ([], [date(2023, 4, 1)])
        visit(record, date(2024, 2, 29))
        assert due() == [date(2025, 2, 28)]
        assert [len(overdue_inspections(ALL, day)) for day in (date(2025, 2, 28), date(2025, 3, 1))] == [0, 1]
        carry_on(change_of(record, continues_from="令和4年10月"), "decided")
        visit(record, date(2025, 6, 10))
        assert due() == [date(2026, 6, 10)]

    def test_an_overdue_one_is_shown_to_its_department_and_the_office_in_constant_queries(self, client, record):
        urls = [reverse(name) for name in ("home", "due_calendar", "inspection_list")]

        def pages():
            with CaptureQueriesContext(connection) as queries:
                return [record.subject in client.get(url).text for url in urls], len(queries)

        client.force_login(person(Role.CLERK))
        assert pages()[0] == [False, False, False]
        client.force_login(person(Role.CLERK, record.proposal.department))
        assert pages()[0] == [True, True, True]
        client.force_login(person(Role.OFFICE))
        shown = pages()
        assert shown[0] == [True, True, True]
        decided(OUTSOURCING)
        assert pages() == shown
        for one in ALL.all():
            visit(one, timezone.localdate())
        assert pages()[0] == [False, False, True]


def test_a_contract_of_one_fiscal_year_is_inspected_while_it_runs():
    decided(OUTSOURCING, continues_from="", period_from="令和5年4月1日", period_to="令和6年3月31日")
    assert (due(date(2023, 5, 1)), due(date(2024, 4, 1))) == ([date(2024, 3, 31)], [])


@pytest.mark.both_engines
def test_a_further_term_does_not_put_off_the_inspection_of_the_first():
    first = decided(OUTSOURCING, continues_from="", period_from="令和6年2月15日", period_to="令和6年3月31日")
    carry_on(change_of(the_record(first), period_from="令和6年4月1日", period_to="令和7年3月31日"), "decided")
    assert due(date(2024, 3, 10)) == due(date(2024, 4, 2)) == [date(2024, 3, 31)]


def test_a_migrated_record_counts_from_its_imported_visit_else_from_the_move():
    today = timezone.localdate()
    migrated(OUTSOURCING, start=parse_date_input("H20.4.1"))
    record = the_record(migrated(OUTSOURCING, last_inspected_on=date(2023, 7, 3)))
    first, second = due()
    assert (first, (second - today).days in {365, 366}) == (date(2024, 7, 3), True)
    visit(record, date(2024, 9, 2))
    assert due()[0] == date(2025, 9, 2)
    with pytest.raises(ValidationError, match="本日より後"):
        migrated(OUTSOURCING, last_inspected_on=today + timedelta(days=1))
