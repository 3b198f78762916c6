"""A task leads to where its verb is done. A new task source needs a line in `cases.py`."""

from datetime import date

import pytest

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import User
from nerima_core.web.tasks.registry import sources_for
from tests.reverses.ward import build_ward
from tests.tasks import leaving
from tests.tasks.cases import CASES, NOT_DRIVEN
from tests.tasks.driving import faults_of, name_of, without_memo
from tests.wards import standing


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    with standing(build_ward, django_db_blocker) as ward, pytest.MonkeyPatch.context() as patched:
        patched.setattr(ResultCache, "get", without_memo)
        yield ward


@pytest.mark.sweep
@pytest.mark.django_db
@pytest.mark.parametrize("app", sorted({case.source.partition(".")[0] for case in CASES}))
def test_a_task_is_gone_once_its_owner_has_sent_what_its_button_leads_to(ward, app):
    if faults := faults_of([case for case in CASES if case.source.startswith(f"{app}.")], ward):
        pytest.fail("\n".join(faults), pytrace=False)


@pytest.mark.django_db
@pytest.mark.parametrize("app", leaving.APPS)
def test_no_typed_word_of_a_case_is_in_the_calendar_file_a_notice_or_a_file_name(ward, app):
    cases = [case for case in CASES if case.source.startswith(f"{app}.")]
    if faults := faults_of(cases, ward, check=leaving.leaks):
        pytest.fail("\n".join(faults), pytrace=False)


def test_every_source_is_driven_or_listed_with_a_reason():
    sources, driven = {name_of(one) for one in sources_for(User(), date.min)}, {case.source for case in CASES}
    assert sorted(sources - driven) == sorted(name for name, reason in NOT_DRIVEN.items() if reason)
    assert driven <= sources
