"""A row that breaks a constraint is refused in Japanese, before the database has to."""

from copy import copy
from datetime import date

import pytest
from django.core.exceptions import ValidationError

from registry.records.models import LinkageVersion
from registry.records.states import Status
from tests.records.factories import decided, the_record
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
DAY = date(2022, 4, 1)
BREAKING = [{"valid_from": DAY, "valid_to": DAY}, {"status": Status.DRAFT}, {"consultation_number": ""}]


_rows, row = shared(lambda: the_record(decided()))


def refusals(row) -> list[str]:
    try:
        row.validate_constraints()
    except ValidationError as error:
        return error.messages
    return []


def test_a_stored_row_keeps_them_and_each_could_be_checked(row, caplog):
    """Django only logs a check that the database cannot run, and lets the row pass."""
    assert (refusals(row), caplog.messages) == ([], [])


def test_a_broken_one_is_refused_in_its_own_words(row):
    own_words = {str(constraint.violation_error_message) for constraint in LinkageVersion._meta.constraints}
    for change in BREAKING:
        changed = copy(row)
        for name, value in change.items():
            setattr(changed, name, value)
        found = refusals(changed)
        assert found, change
        assert own_words.issuperset(found), change


def test_another_row_that_stands_in_the_way_is_found(row):
    second = LinkageVersion.objects.get(pk=row.pk)
    second.pk = None
    second._state.adding = True
    assert refusals(second)
