"""A kept result holds until one of its tables changes, and no longer."""

import pytest
from django.db import transaction

from history.memo import Memo
from notices.models import Notice
from notices.services import tell
from organization.models import Department, Role, User
from tests.organization.factories import DepartmentFactory, person


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_it_is_computed_again_after_a_change_of_its_own_tables_alone(django_assert_num_queries):
    department, memo = DepartmentFactory(), Memo()

    def count():
        return memo.get("all", Department.objects.count)

    before = count()
    person(Role.CLERK, department)
    with django_assert_num_queries(1):
        assert count() == before
    DepartmentFactory(parent=department.parent, name="税務課")
    assert count() == before + 1
    with transaction.atomic():
        DepartmentFactory(parent=department.parent, name="戸籍課")
        assert count() == before + 2
        transaction.set_rollback(True)
    assert count() == before + 1
    outer = Memo()
    assert outer.get("twice", lambda: 2 * count()) == 2 * (before + 1)
    with django_assert_num_queries(1):
        outer.get("twice", lambda: 2 * count())
    DepartmentFactory(parent=department.parent, name="戸籍課")
    assert outer.get("twice", lambda: 2 * count()) == 2 * (before + 2)
    assert memo.get("notices", Notice.objects.count) == 0
    tell(User.objects.get(), "お知らせ", "")  # no link says so
    assert memo.get("notices", Notice.objects.count) == 1


@pytest.mark.django_db(transaction=True)
def test_a_full_memo_drops_only_what_was_used_longest_ago():
    DepartmentFactory()
    memo, computed = Memo(room=3), []
    for key in "abcadacdb":
        memo.get(key, lambda key=key: computed.append(key))
    assert "".join(computed) == "abcdb"
