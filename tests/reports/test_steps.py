"""発行の手順: each precondition of the yearly report is a visible step, and its button does what it says."""

from datetime import date

import pytest
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from nerima_privacy.reports.models import RegisterCompletion
from tests.incidents.factories import reported
from tests.incidents.pages import signed_in
from tests.registry.factories import registered_activity
from tests.reports.factories import declared, layouts, table_issued

pytestmark = pytest.mark.django_db
TABLE = "事故の年度別一覧の作成"


def steps(client, year=2024):
    return {step.title: step for step in client.get(f"/reports/?year={year}").context["steps"]}


def test_a_step_that_cannot_be_taken_says_why_and_has_no_button():
    layouts()
    office = signed_in(Role.OFFICE)
    assert current_step(steps(office, fiscal_year.of(timezone.localdate())).values()) is None
    assert current_step(steps(signed_in(Role.AUDITOR)).values()) is None
    case = reported(occurred_on="R6.5.1", cause="")
    found = steps(office)
    assert current_step(found.values()) is None
    assert found[TABLE].links[0].url.startswith(case.get_absolute_url())
    assert found["発行"].note == "事故の年度別一覧の作成後に発行できます。"
    assert not office.get("/reports/2024/issue/").context["is_ready"]


def test_one_click_completes_the_provisional_registers_and_leaves_the_others():
    layouts()
    declared(linkages=2020)
    registered_activity(on=date(2024, 5, 1))
    office = signed_in(Role.OFFICE)
    button = steps(office)["台帳の登録完了（任意）"].button
    assert office.post(button.url, button.fields).headers["Location"] == "/reports/?year=2024"
    assert dict(RegisterCompletion.objects.values_list("register", "from_year")) == {
        "activities": 2024,
        "files": 2024,
        "linkages": 2020,
    }
    assert "台帳の登録完了（任意）" not in steps(office)


def test_a_mismatch_is_shown_beforehand_and_makes_the_note_required():
    table_issued()
    office = signed_in(Role.OFFICE)
    assert not office.get("/reports/2024/issue/").context["form"].fields["remark"].required
    reported(occurred_on="R6.5.1")
    found = steps(office)
    assert (found["検算"].done, current_step(found.values()).title) == (False, "発行")
    assert office.get("/reports/2024/issue/").context["form"].fields["remark"].required
