"""What the office is asked to finish once a fiscal year has ended."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.services import name_ward
from oversight.safeguards.board.papers import evidence_fragment
from oversight.safeguards.board.rows import board_of
from oversight.safeguards.services.plans import close_safeguards, reopen_safeguards
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.reports import factories as reports
from tests.safeguards.factories import plan

pytestmark = pytest.mark.django_db


def test_a_year_of_safeguards_is_to_be_closed_after_its_last_deadline():
    office = person(Role.OFFICE)
    year = plan(date(2024, 6, 3))
    assert tasks(office, "safeguards_to_close", date(2025, 3, 31)) == []
    (task,) = tasks(office, "safeguards_to_close", date(2025, 4, 1))
    assert "令和7年4月15日" in task.detail
    assert (task.since, task.step_url) == (date(2025, 4, 16), reverse("close_safeguards", args=[2024]))
    assert tasks(person(Role.CLERK), "safeguards_to_close") == []
    close_safeguards(year, actor=office, on=timezone.localdate())
    assert tasks(office, "safeguards_to_close") == []
    reopen_safeguards(year, reason="登録漏れのため", actor=office)
    assert len(tasks(office, "safeguards_to_close")) == 1


def test_without_a_starting_day_the_report_is_owed_for_a_year_of_use_or_after_an_earlier_report():
    name_ward("見本区", actor=SYSTEM)
    assert Ward.objects.get().started_on is None
    office = person(Role.OFFICE)
    today = timezone.localdate()
    year = fiscal_year.of(today)
    assert tasks(office, "report_to_issue") == []
    (task,) = tasks(office, "report_to_issue", fiscal_year.first_day(year + 1))
    assert task.url.endswith(f"year={year}")
    reports.table_issued(year - 2, today)
    reports.issued(year - 2, today)
    (task,) = tasks(office, "report_to_issue")
    assert task.url.endswith(f"year={year - 1}")


def test_a_year_of_safeguards_is_to_be_started_after_one_that_was_kept():
    office = person(Role.OFFICE)
    close_safeguards(plan(date(2024, 6, 3)), actor=office, on=date(2025, 3, 31))
    days = (date(2025, 3, 31), date(2025, 4, 1), date(2026, 4, 1))
    assert [len(tasks(office, "safeguards_to_start", day)) for day in days] == [0, 1, 0]
    plan(date(2025, 4, 1))
    assert tasks(office, "safeguards_to_start", date(2025, 4, 1)) == []


def test_the_record_of_a_closed_year_says_that_it_counts_later_work():
    def printed(day):
        board = board_of(2024, day)
        return evidence_fragment(board, board.scope)

    office = person(Role.OFFICE)
    year = plan(date(2024, 6, 3))
    running = printed(date(2025, 3, 31))
    close_safeguards(year, actor=office, on=date(2025, 4, 20))
    closed = printed(date(2025, 5, 1))
    for words in ("年度の締切り", "令和7年4月20日", "年度の終了後に行ったものを含みます"):
        assert words in closed
        assert words not in running
