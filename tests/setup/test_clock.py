"""The tests' clock: whenever a run starts, its day stays the same for eight hours, in every process."""

from datetime import UTC, datetime, timedelta

from django.utils import timezone

from tests import clock
from tests.elsewhere import manage


def test_a_run_has_eight_hours_until_midnight_whenever_it_starts():
    for minutes in range(0, 24 * 60 + 1, 10):
        start = datetime(2030, 3, 31, tzinfo=UTC) + timedelta(minutes=minutes, seconds=-1)
        shown = start - timedelta(hours=clock.hours_behind(start))
        assert shown <= start
        assert timezone.localdate(shown) == timezone.localdate(shown + timedelta(hours=8))


def test_this_process_reads_the_clock_that_is_set_back():
    assert round((datetime.now(UTC) - timezone.now()) / timedelta(hours=1)) == int(clock.HOURS_BEHIND)


def test_a_command_that_a_test_starts_reads_it_too(tmp_path):
    script = "from django.utils import timezone; print(timezone.now().isoformat())"
    _, said, complaint = manage({"VAR_DIR": str(tmp_path), clock.VARIABLE: "23"}, "shell", "-v", 0, "-c", script)
    assert said, complaint
    assert round((datetime.now(UTC) - datetime.fromisoformat(said.strip())) / timedelta(hours=1)) == 23
