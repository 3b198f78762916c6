"""Whether a row keeps its constraints: as Django says, in fewer statements."""

from copy import copy
from datetime import date
from typing import Any

import pytest
from django.core.exceptions import ValidationError
from django.db import connection, models
from django.test.utils import CaptureQueriesContext

from registry.records.models import LinkageVersion
from registry.records.states import Status
from tests.records.factories import decided, draft, the_record
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
DAY = date(2022, 4, 1)
CHANGES: list[dict[str, Any]] = [
    {},
    {"valid_from": None},
    {"valid_to": DAY},
    {"valid_from": DAY, "valid_to": DAY},
    {"status": Status.DRAFT},
    {"status": Status.DECIDED, "consultation_number": ""},
    {"valid_from": models.Value(DAY)},
]


_rows, row = shared(lambda: the_record(decided()))


def django_finds(row) -> set[str]:
    """What Django says of each constraint by itself."""
    found = set()
    for model, constraints in row.get_constraints():
        for constraint in constraints:
            try:
                constraint.validate(model, row)
            except ValidationError as error:
                found |= {*error.messages}
    return found


def refused(row) -> set[str]:
    try:
        row.validate_constraints()
    except ValidationError as error:
        return {*error.messages}
    return set()


def test_a_row_is_refused_for_what_django_finds_and_for_nothing_else(row):
    for change in CHANGES:
        changed = copy(row)
        for name, value in change.items():
            setattr(changed, name, value)
        assert refused(changed) == django_finds(changed), change


def test_another_row_that_stands_in_the_way_is_found_and_the_row_itself_is_not(row):
    second = LinkageVersion.objects.get(pk=row.pk)
    assert refused(second) == set()
    second.pk = None
    second._state.adding = True
    assert refused(second) == django_finds(second) != set()


def test_a_row_that_keeps_them_asks_once_for_itself_and_once_for_each_rule_about_others():
    sheet = the_record(draft())
    with CaptureQueriesContext(connection) as asked:
        sheet.validate_constraints()
    assert len(asked) == 2
