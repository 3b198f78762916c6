"""A user without a role learns whom to ask, and can sign out."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import services
from nerima_core.organization.models import Assignment, Role
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


def test_the_page_names_the_administrators_and_the_day_on_which_a_role_begins(client):
    administrator = person(Role.ADMIN)
    department = administrator.assignments_today[0].department
    newcomer = services.add_user(username="sato", name="見本 佐藤", password="nagai-kotoba-2022", actor=SYSTEM)
    client.force_login(newcomer)
    page = client.get(reverse("home"))
    assert page.status_code == 403
    assert f"{administrator.name}（{department.name}）" in page.text
    assert f'action="{reverse("logout")}"' in page.text
    assert "情報公開課へ連絡" in page.text
    day = timezone.localdate() + timedelta(days=3)
    coming = Assignment(user=newcomer, department=department, role=Role.ADMIN, valid_from=day)
    coming.save_as(SYSTEM, action="edit_organization")
    assert f"{format_date(day)}から" in client.get(reverse("home")).text
