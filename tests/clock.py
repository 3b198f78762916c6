"""Sets the application's clock back to the last 15:00 hour in Japan, so that no run of the tests reaches midnight.

pytest loads this before Django (`-p` in pyproject.toml). The test settings read the variable, also in the processes
that a test starts. Only `timezone.now` is set back: files, `time.time` and the browser keep the machine's time.
"""

import os
from datetime import datetime
from zoneinfo import ZoneInfo

VARIABLE = "TEST_HOURS_BEHIND"
FIRST_HOUR = 15


def hours_behind(now: datetime) -> int:
    """Whole hours, so that the clock goes on from one run to the next, and a kept demo ward stays usable."""
    return (now.astimezone(ZoneInfo("Asia/Tokyo")).hour - FIRST_HOUR) % 24


HOURS_BEHIND = os.environ.setdefault(VARIABLE, str(hours_behind(datetime.now(ZoneInfo("UTC")))))
