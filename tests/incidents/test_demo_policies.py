"""見本の区: each has its kinds and its policy, also the one without a yearly table."""

from datetime import date

import pytest

from incidents.models import Incident, IncidentKind, LeakPolicy
from nerima_core.history.periods import in_force
from tests.wards import copy_ward

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("ward", "cases"), [("nerima", 30), ("shinjuku", 0)])
def test_a_demo_ward_reports_by_its_kinds_and_has_no_ordinance_on_special_care(ward, cases):
    copy_ward(ward)
    assert (Incident.objects.count(), IncidentKind.objects.count()) == (cases, 9)
    policy = LeakPolicy.objects.as_of(date(2024, 5, 10)).get()
    assert (policy.names_ordinance_care, "見当たらない" in policy.basis) == (False, True)
    assert in_force(policy, date(2023, 4, 1))
    assert not in_force(policy, date(2023, 3, 31))
