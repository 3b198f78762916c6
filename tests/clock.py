"""Sets the application's clock to one fixed day, so that the tests give the same answer whenever they run.

pytest loads this before Django (`-p` in pyproject.toml). The test settings read the variable, also in the processes
that a test starts. Only `timezone.now` is moved: files, `time.time` and the browser keep the machine's time.
"""

import os
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

VARIABLE = "TEST_HOURS_BEHIND"
# A Wednesday with no holiday within a week, later than every backup in tests/upgrade.
USUAL_DAY = date(2027, 1, 20)
DAY = date.fromisoformat(os.environ.get("TEST_DAY", USUAL_DAY.isoformat()))
START = datetime.combine(DAY, time(15), ZoneInfo("Asia/Tokyo"))  # no run lasts until midnight


def hours_behind(moment: datetime) -> str:
    """The value of the variable that makes it `moment` now."""
    return str((datetime.now(UTC) - moment) / timedelta(hours=1))


os.environ.setdefault(VARIABLE, hours_behind(START))
