"""評価の検索: a 事務 is found by its name, its departments and what its assessments say, by those who may see it."""

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries
from oversight.assessments.services.works import remove_assessed_work
from tests.assessments.factories import assessed, work
from tests.organization.factories import DepartmentFactory, person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def found(text, user=SYSTEM):
    return [(hit.kind, hit.identity) for hit in queries.find(text, actor=user).hits]


def test_a_work_is_found_by_those_who_may_see_it():
    department = DepartmentFactory(name="保健予防課")
    row = work(department)
    assessed(row, review_body="評価等実施委員会", reviewed_on=None)
    hit = [("assessment", row.pk)]
    assert found("予防接種") == found("保健予防課") == found("実施委員会") == hit
    assert found("予防接種", person(Role.CLERK, department)) == hit
    assert found("予防接種", person(Role.CLERK)) == []


def test_what_was_taken_back_is_not_found():
    row = work(name="誤って登録した事務")
    remove_assessed_work(row, reason="誤り", actor=SYSTEM)
    assert found("誤って登録した事務") == []
