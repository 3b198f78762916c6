"""図で見る運用状況 where hardly anything is registered; apart from the demo ward, in which a whole module stands."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.incidents.pages import signed_in
from tests.records.factories import decided, submitted
from tests.records.factories import reported as told_the_council
from tests.registry.factories import registered_activity
from tests.reports.test_chart_tables import drawn

pytestmark = pytest.mark.django_db


def test_files_are_counted_by_the_days_from_submission_to_the_council_s_decision():
    decided()
    submitted()
    told_the_council()  # of a file that only has to be reported the council decides nothing
    assert {label: number for label, (number,) in drawn(2021)["proposals"].items() if number} == {
        "30日まで": 1,
        "手続中": 1,
    }


def test_a_year_that_runs_is_counted_up_to_today_and_what_nobody_knows_is_never_0():
    assert drawn(2025)["registers"]["業務登録"] == [None] * 4
    registered_activity(on=date(2025, 5, 1))
    registered_activity(on=date(2025, 7, 1), name="あとから始まる業務")
    found = drawn(2025, today=date(2025, 6, 1))
    assert found["registers"]["業務登録"] == [1, 1, 0, 0]
    assert found["registers"]["外部委託"] == [None] * 4
    page = signed_in(Role.OFFICE).get(f"{reverse('annual_report_pictures')}?year=2025").content.decode()
    assert "登録がなく、数は不明です。" in page
