"""A page compares again whatever the night's round cannot have seen."""

from datetime import timedelta

import pytest
from django.utils import timezone

from nerima_core.history.rechecks.comparisons import Recheck, through
from nerima_core.history.write_context import SYSTEM
from registry.records.models import ReminderDay
from tests.ending import end_transaction

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


@pytest.mark.parametrize(("reaches", "expected"), [({ReminderDay: through("id")}, {200}), ({}, {45, 200})])
def test_a_write_that_began_before_the_round_and_committed_after_it_is_compared(monkeypatch, reaches, expected):
    recheck = Recheck("early", lambda day: ReminderDay.objects.filter(days__gt=100), reaches)
    ReminderDay(days=45).save_as(SYSTEM, action="edit_reference")
    end_transaction()
    now = timezone.now()
    recheck.run(now)
    assert not ReminderDay.objects.filter(recheck.doubtful()).exists()
    with monkeypatch.context() as patch:
        patch.setattr(timezone, "now", lambda: now - timedelta(seconds=1))
        ReminderDay(days=200).save_as(SYSTEM, action="edit_reference")
    assert ReminderDay.objects.filter(recheck.doubtful(), days=200).exists()
    end_transaction()
    assert {row.days for row in ReminderDay.objects.filter(recheck.doubtful())} == expected
