"""Nothing is written while the days pass, so no task's day may move later. A new source needs a case."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.utils import timezone

from nerima_core.organization.models import User
from nerima_core.web.tasks import Priority, queries
from nerima_core.web.tasks.registry import sources_for
from nerima_core.web.tasks.sources import prefetch_departments
from nerima_privacy.bench.timing import statements
from nerima_privacy.home.worklist import manager_tasks
from nerima_privacy.home.worklist.rows import row_for
from tests.reverses.running import clock
from tests.tasks.aged_cases import AGED_CASES, UNDATED
from tests.tasks.driving import faults_of, name_of
from tests.tasks.test_buttons import ward  # noqa: F401

AGES = (0, 12, 120)


def found_for(user, source_name):
    user = User.objects.get(pk=user.pk)
    sources = [
        source for source in queries.sources_offered_to(user, timezone.localdate()) if name_of(source) == source_name
    ]
    return queries.find_own(sources)


def rows_of(user, source_name):
    found_ones = found_for(user, source_name)
    return [row_for(found.source, task, 0) for found in found_ones for task in found.read(found.total)]


def day_of(row):
    if row.task.countdown:
        return row.task.day or row.source.day + timedelta(days=row.days)
    return row.target


def ageing_faults(case, w):
    today = timezone.localdate()
    days = {}
    for age in AGES:
        with pytest.MonkeyPatch.context() as patched:
            patched.setattr(timezone, "now", clock(today + timedelta(days=age)))
            rows = rows_of(getattr(w, case.owner), case.source)
        keys = {row.task.key for row in rows}
        if len(keys) < len(rows):
            return [f"{case}: two tasks have one key"]
        if age == AGES[1] and keys.isdisjoint(days):
            return [f"{case}: no task keeps its key for {age} days: {list(days)}, {keys}"]
        for row in rows:
            day = day_of(row) or date.max
            if day == date.max and case.source not in UNDATED and row.priority is not Priority.HOUSEKEEPING:
                return [f"{case}: 「{row.task.verb}」 does not say when it arose"]
            if day > days.get(row.task.key, day):
                return [f"{case}: 「{row.task.verb}」 moved from {days[row.task.key]} to {day} in {age} days"]
            days[row.task.key] = day
    return []


def handover_faults(case, w):
    """What leaves the head's list is on the clerk's."""
    if case.owner not in ("head", "clerk"):
        return []
    own = [row for row in rows_of(w.head, case.source) if not row.task.is_awaited]
    left = {row.task.key for row in own if manager_tasks.is_left_to_staff(row.source) and not row.task.concerns_head}
    lost = left - {row.task.key for row in rows_of(w.clerk, case.source) if not row.task.is_awaited}
    return [f"{case}: neither the head nor the clerk has {key}" for key in lost]


def grouping_faults(case, w):
    """Many tasks are grouped by their 課, which must not take a query for each."""
    for found in found_for(getattr(w, case.owner), case.source):
        items = [item for item, _task in found.read_all()]
        prefetch_departments(items)
        for item in items:
            if statements(partial(found.source.department_of, item)):
                return [f"{case}: each row reads its department"]
    return []


def all_faults(case, w):
    return ageing_faults(case, w) + handover_faults(case, w) + grouping_faults(case, w)


@pytest.mark.sweep
@pytest.mark.django_db
@pytest.mark.parametrize("app", sorted({case.source.partition(".")[0] for case in AGED_CASES}))
def test_no_day_moves_later_by_itself_and_a_head_leaves_only_what_the_clerk_has(ward, settings, app):  # noqa: F811
    settings.WATCH_OPERATION = True
    cases = [case for case in AGED_CASES if case.source.startswith(f"{app}.")]
    if faults := faults_of(cases, ward, check=all_faults):
        pytest.fail("\n".join(faults), pytrace=False)


def test_every_source_is_aged():
    assert {name_of(source) for source in sources_for(User(), date.min)} == {case.source for case in AGED_CASES}
