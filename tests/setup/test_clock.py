"""The tests' clock: every process of a run is on one fixed day, whatever the machine's date."""

from datetime import timedelta

import pytest
from django.core.cache import cache
from django.utils import timezone

from nerima_core.common.working_days import is_closed
from tests import clock
from tests.elsewhere import manage


def test_the_usual_day_is_an_ordinary_working_day():
    week = [clock.USUAL_DAY + timedelta(days=days) for days in range(-7, 8)]
    assert [day for day in week if is_closed(day)] == [day for day in week if day.weekday() >= 5]
    assert clock.USUAL_DAY.weekday() == 2


def test_this_process_is_on_that_day():
    assert timezone.localdate() == clock.DAY


def test_a_command_that_a_test_starts_is_on_that_day_too(tmp_path):
    script = "from django.utils import timezone; print(timezone.localdate())"
    _, said, complaint = manage({"VAR_DIR": str(tmp_path)}, "shell", "-v", 0, "-c", script)
    assert said.strip() == str(clock.DAY), complaint


@pytest.mark.django_db
def test_the_cache_keeps_an_entry_for_its_time_whatever_the_machines_date():
    cache.set("kept", 1, timeout=60)
    cache.set("over", 1, timeout=-60)
    assert (cache.get("kept"), cache.get("over")) == (1, None)
