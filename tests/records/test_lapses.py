"""A record that runs out unanswered on March 31 stays on its department's home."""

from datetime import date

import pytest
from django.utils import timezone

from registry.records.register.services.endings import answer_ending
from registry.records.sheets.kinds import KINDS
from tests.home.dashboards import tasks
from tests.registry.test_plans import build, change, in_force, press
from tests.reverses.running import clock
from tests.visiting import Visitor
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
LAST = date(2026, 3, 31)
APRIL = date(2026, 4, 1)
JULY = date(2026, 7, 1)


@pytest.mark.parametrize("code", ["out-of-purpose", "provision", "linkage"])
def test_it_is_asked_about_until_it_is_continued_unless_it_was_said_to_end(code, monkeypatch):
    monkeypatch.setattr(timezone, "now", clock(LAST))
    ward = build()
    last_day = "linked_until"
    period = {}
    if code != "linkage":
        last_day = "period_to"
        period = {"period_from": "令和7年4月1日", "continues_from": "", "continuing_clause": ""}
    record = in_force(ward, KINDS[code], **period, **{last_day: "令和8年3月31日"})

    def is_asked(day):
        return any("に満了し" in task.detail for task in tasks(ward.clerk, "misfits", day))

    assert [is_asked(day) for day in (LAST, APRIL, JULY)] == [False, True, False]
    with rolled_back():
        answer_ending(record, note="", day=LAST, actor=ward.clerk)
        assert not is_asked(APRIL)
    monkeypatch.setattr(timezone, "now", clock(date(2026, 4, 6)))
    clerk = Visitor(ward.clerk)
    assert press(clerk, clerk.open(record.get_absolute_url()), "変更の案件を作成").status == 200
    change(ward, record, APRIL, **{last_day: "令和9年3月31日"})
    assert not is_asked(timezone.localdate())
