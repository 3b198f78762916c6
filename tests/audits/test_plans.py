"""A plan has no audit twice, the list shows what is left over, and a finding's forms show the finding."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.services.findings import return_improvement
from oversight.audits.services.planning import drop_audit, edit_audit
from tests.audits.factories import HELD_ON, TODAY, found, planned, reported, settled
from tests.incidents.pages import signed_in

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("day", [HELD_ON, None])
def test_a_section_is_not_planned_twice_for_one_day(day):
    first = planned(planned_on=day)
    with pytest.raises(ValidationError, match="既に"):
        planned(first.department, planned_on=day)
    second = planned(first.department, planned_on=HELD_ON + timedelta(days=1))
    second.refresh_from_db()
    with pytest.raises(ValidationError, match="既に"):
        edit_audit(second, kind="office", with_security=False, planned_on=day, lock=second.lock, actor=SYSTEM)
    drop_audit(first, reason="誤りのため", actor=SYSTEM)
    assert planned(first.department, planned_on=day).planned_on == day


def test_the_new_years_list_shows_the_audits_that_are_left_from_earlier_years():
    left, done = planned(), settled()
    page = signed_in(Role.AUDITOR).get(reverse("audit_list")).text
    assert [f'href="{audit.get_absolute_url()}"' in page for audit in (left, done)] == [True, False]


def test_a_returned_report_is_written_again_below_the_finding_and_the_reason():
    finding = reported(found(text="保管庫の施錠の記録がない。" * 12))
    assert "記録簿を作った" in signed_in(Role.AUDITOR).get(reverse("return_improvement", args=[finding.pk])).text
    return_improvement(finding, reason="写真が不鮮明です", actor=SYSTEM, on=TODAY)
    page = signed_in(Role.CLERK, finding.audit.department).get(reverse("report_improvement", args=[finding.pk])).text
    assert (finding.text in page, "写真が不鮮明です" in page) == (True, True)
