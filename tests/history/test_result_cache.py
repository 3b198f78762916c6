"""A kept result holds until something that it has read changes, and no longer."""

from datetime import date

import pytest
from django.db import transaction
from django.db.models import Exists, OuterRef
from django.db.models.functions import ExtractYear

from nerima_core.common.request_cache import request_cache_scope, request_cached
from nerima_core.history.result_cache import ExistenceCache, ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Assignment, Department, Role, User
from tests.organization.factories import DepartmentFactory, person


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_it_is_computed_again_after_a_change_of_its_own_tables_alone(django_assert_num_queries):
    department, memo = DepartmentFactory(), ResultCache()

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
    outer = ResultCache()
    assert outer.get("twice", lambda: 2 * count()) == 2 * (before + 1)
    with django_assert_num_queries(1):
        outer.get("twice", lambda: 2 * count())
    DepartmentFactory(parent=department.parent, name="戸籍課")
    assert outer.get("twice", lambda: 2 * count()) == 2 * (before + 2)
    assert memo.get("notices", Notice.objects.count) == 0
    tell(User.objects.get(), "お知らせ", "")  # no link says so
    assert memo.get("notices", Notice.objects.count) == 1


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_probes_ask_again_only_what_a_write_has_touched_and_an_enclosing_result_follows(django_assert_num_queries):
    department, probes, outer = DepartmentFactory(), ExistenceCache(), ResultCache()
    asked = sections, users, _ = Department.objects.all(), User.objects.all(), Assignment.objects.none()

    def count():
        return outer.get("count", lambda: len(probes.with_rows(asked, {})))

    assert (probes.with_rows(asked, {}), count()) == ({sections}, 1)
    with django_assert_num_queries(1):
        probes.with_rows(asked, {})
    person(Role.CLERK, department)
    with django_assert_num_queries(2) as queries:
        assert probes.with_rows(asked, {}) == {sections, users}
    assert "organization_department" not in queries[1]["sql"]
    assert count() == 2


@pytest.mark.django_db(transaction=True)
def test_a_result_depends_on_what_the_request_had_already_cached():
    department, memo = DepartmentFactory(), ResultCache()
    count = request_cached(Department.objects.count)
    with request_cache_scope():
        before = count()
        assert memo.get("all", count) == before
    DepartmentFactory(parent=department.parent, name="税務課")
    assert memo.get("all", count) == before + 1


@pytest.mark.django_db(transaction=True)
def test_a_full_memo_drops_only_what_was_used_longest_ago():
    DepartmentFactory()
    memo, computed = ResultCache(room=3), []
    for key in "abcadacdb":
        memo.get(key, lambda key=key: computed.append(key))
    assert "".join(computed) == "abcdb"


READS = {
    "a value": (lambda: Department.objects.values_list("name"), "name"),
    "a filter": (lambda: Department.objects.filter(name="税務課").values_list("pk"), "name"),
    "an order": (lambda: Department.objects.order_by("name").values_list("pk"), "name"),
    "a join": (lambda: Assignment.objects.values_list("department__name"), "name"),
    "a join of itself": (lambda: Department.objects.values_list("children__name"), "name"),
    "a function": (lambda: Department.objects.order_by("pk").values_list(ExtractYear("valid_from")), "valid_from"),
    "raw SQL": (lambda: Assignment.objects.values_list(full_name_of("department")), "name"),
    "subqueries with one alias": (
        lambda: Assignment.objects.values_list(
            Exists(Department.objects.filter(pk=OuterRef("department"), name="税務課")),
            Exists(Assignment.objects.filter(valid_from__year=2001)),
        ),
        "name",
    ),
    "whole rows": (lambda: Department.objects.all(), "name valid_from"),
    "the history": (lambda: Department.history.values_list("history_id"), "name valid_from"),
}


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_an_edit_renews_the_results_that_have_read_its_column_and_no_others():
    department, memo = DepartmentFactory(), ResultCache()
    person(Role.CLERK, department)

    def computed():
        found = set()
        for key, (rows, _) in READS.items():
            memo.get(key, lambda key=key, rows=rows: (found.add(key), list(rows())))
        return found

    assert computed() == set(READS)
    for column, value in (("name", "税務課"), ("valid_from", date(2001, 4, 1))):
        setattr(department, column, value)
        department.save_as(SYSTEM, action="edit_organization")
        assert computed() == {key for key, (_, columns) in READS.items() if column in columns.split()}


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_a_new_row_renews_no_result_that_reaches_its_table_only_by_a_foreign_key():
    department, memo = DepartmentFactory(), ResultCache()
    clerk = person(Role.CLERK, department)
    joins = {
        "forward": lambda: list(Assignment.objects.values_list("department__name", flat=True)),
        "whole": lambda: [row.department.name for row in Assignment.objects.select_related("department")],
        "backward": lambda: list(User.objects.values_list("assignments__department__children__name", flat=True)),
    }

    def read():
        return {key: memo.get(key, rows) for key, rows in joins.items()}

    before = read()
    new = DepartmentFactory(parent=department, name="税務係")
    after = read()
    assert [key for key in joins if after[key] is before[key]] == ["forward", "whole"]
    assert after["backward"] == ["税務係"]
    Assignment(user=clerk, role=Role.HEAD, department=new).save_as(SYSTEM, action="edit_organization")
    assert sorted(read()["forward"]) == sorted(read()["whole"]) == sorted([department.name, "税務係"])


@pytest.mark.django_db(transaction=True)
def test_a_column_that_the_trail_lacks_may_have_changed_with_any_write():
    user, memo = person(Role.OFFICE), ResultCache()
    for text in ("one", "two"):
        user.password = text
        user.save_as(SYSTEM, action="edit_organization")
        assert memo.get("", lambda: User.objects.values_list("password", flat=True).get(pk=user.pk)) == text


@pytest.mark.django_db(transaction=True)
def test_a_write_while_a_page_is_built_is_seen_by_the_next_one():
    department, inner, outer = DepartmentFactory(), ResultCache(), ResultCache()

    def count(trail):
        return inner.get("", Department.objects.count, trail)

    before, trail = count({}), {}
    count(trail)
    DepartmentFactory(parent=department.parent, name="税務課")
    outer.get("", lambda: count(trail), trail)
    assert outer.get("", lambda: count({})) == before + 1


@pytest.mark.django_db(transaction=True)
def test_a_result_outlives_many_edits_of_other_columns_and_not_one_of_its_own():
    department, memo = DepartmentFactory(), ResultCache()

    def read():
        return memo.get("", lambda: list(Department.objects.values_list("name", flat=True)))

    def edit_other_columns():
        for day in range(1, 31):
            department.store_as(SYSTEM, action="edit_organization", valid_from=date(2001, 4, day))

    before = read()
    edit_other_columns()
    assert read() is before
    department.store_as(SYSTEM, action="edit_organization", name="税務課")
    edit_other_columns()
    assert "税務課" in read()
