"""Colleagues share what their homes read, so a source that is not personal must not depend on who the user is."""

from datetime import date

import pytest
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import User
from nerima_core.web.tasks import queries
from nerima_core.web.tasks.registry import sources_for
from tests.reverses.ward import build_ward
from tests.tasks.cases import CASES
from tests.tasks.driving import faults_of, name_of, without_memo
from tests.wards import standing


class Untouchable:
    """A primary key that raises AssertionError when it is compared or put into a query."""

    def fail(self, *others):
        raise AssertionError("The source reads who the user is, so it must be personal.")

    __eq__ = __hash__ = __int__ = __str__ = fail


def nameless_colleague_of(user):
    """Return a user with the same roles and departments, who has written nothing and has taken over from nobody."""
    colleague = User(pk=Untouchable())
    colleague.assignments_today = user.assignments_today
    return colleague


def read(source):
    """Return the source's tasks and calendar entries."""
    found = queries.find([source]) if source.is_offered() else []
    items = source.calendar_items() if source.is_in_calendar() else []
    return [one.read(one.total) for one in found], [due for item in items for due in source.outside_dates(item)]


def differences(user, is_wanted):
    """Return the names of the shared sources that give the user something else than a colleague."""
    user, day = User.objects.get(pk=user.pk), timezone.localdate()
    pairs = zip(sources_for(user, day), sources_for(nameless_colleague_of(user), day), strict=True)
    return [name_of(own) for own, other in pairs if is_wanted(own) and read(own) != read(other)]


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing(build_ward, django_db_blocker) as ward, pytest.MonkeyPatch.context() as patched:
        patched.setattr(ResultCache, "get", without_memo)
        yield ward


@pytest.mark.django_db
def test_a_shared_source_gives_a_colleague_the_tasks_of_whoever_made_them(ward):
    def check(case, w):
        def is_wanted(source):
            return name_of(source) == case.source and (source.is_shared or source.memo)

        return [fault for user in {getattr(w, case.owner), w.office} for fault in differences(user, is_wanted)]

    if faults := faults_of(CASES, ward, check=check):
        pytest.fail("\n".join(faults), pytrace=False)


def test_a_source_with_a_memo_is_not_personal():
    assert [name_of(one) for one in sources_for(User(), date.min) if one.memo and one.is_personal] == []
