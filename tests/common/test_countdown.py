"""The days left are counted to the last open day; the deadline itself stays."""

from datetime import date, timedelta

from django.template import Context, Template
from django.utils.html import strip_tags

from nerima_core.common.countdown import Countdown

NEW_YEAR = date(2028, 1, 2)  # 2027-12-27 is a Monday
READINGS = [
    (NEW_YEAR, date(2027, 12, 27), "あと1日（12月28日まで）"),
    (NEW_YEAR, date(2027, 12, 28), "本日まで"),
    (NEW_YEAR, date(2027, 12, 30), "1月2日まで（閉庁日）"),
    (NEW_YEAR, NEW_YEAR, "本日まで"),
    (NEW_YEAR, NEW_YEAR + timedelta(days=1), "1日超過"),
    (date(2027, 7, 19), date(2027, 7, 12), "あと4日（7月16日まで）"),  # a Monday that is a holiday
    (date(2027, 7, 20), date(2027, 7, 12), "あと8日"),  # closed days on the way count
    (date(2027, 7, 20), date(2027, 7, 20), "本日まで"),
]


def test_a_page_and_a_text_read_the_same():
    chip = Template("{% load ui %}{% due deadline today %}")
    for deadline, today, words in READINGS:
        drawn = strip_tags(chip.render(Context({"deadline": deadline, "today": today}))).strip()
        assert (str(Countdown.to(deadline, today)), drawn) == (words, words)
