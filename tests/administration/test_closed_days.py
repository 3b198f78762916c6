"""閉庁日: the office reads the days that deadlines move from."""

import pytest
from django.urls import reverse

from nerima_core.common.working_days import is_closed
from nerima_core.organization.models import Role
from tests.organization.factories import person


@pytest.mark.django_db
def test_the_masters_lead_to_the_holidays_of_two_fiscal_years(client):
    client.force_login(person(Role.OFFICE))
    url = reverse("closed_day_list")
    assert url in client.get(reverse("master_list")).text
    (_, days), _ = client.get(url).context["years"]
    names = {(day.month, day.day): name for day, name in days}
    assert [names.get(day) for day in [(12, 28), (12, 29), (1, 1)]] == [None, "年末年始", "元日"]
    assert all(is_closed(day) for day, _ in days)
