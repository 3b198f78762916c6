"""行政不服審査法第51条第3項 has had another method of public notice since May 21, 2026."""

from datetime import date

import pytest

from disclosures.appeals import effective_dates


@pytest.mark.parametrize(
    ("ruled", "today", "former", "present"), [(1, 20, True, False), (20, 21, True, True), (21, 21, False, True)]
)
def test_only_the_methods_that_can_apply_are_named(ruled, today, former, present):
    words = effective_dates.notice_methods(date(2026, 5, ruled), date(2026, 5, today))
    assert ("新聞紙" in words, "総務省令" in words) == (former, present)
