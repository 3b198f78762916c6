"""Departments are read from one column of paths, as a directory or a groupware exports them."""

import pytest

from nerima_core.organization.models import Department
from tests.exchange.test_damaged_codes import report_of
from tests.exchange.test_plausible_values import checked, store

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("section")]


def samples():
    return set(Department.objects.filter(name__startswith="見本").values_list("parent__name", "name", "kind"))


def test_the_paths_make_one_division_with_two_sections_and_only_once():
    for new in (3, 0):
        report = report_of("departments", "departments-as-paths.csv")
        assert (report["errors"], report["new"]) == ([], new)
    assert samples() == {
        ("区長", "見本環境部", "division"),
        ("見本環境部", "見本清掃課", "section"),
        ("見本環境部", "見本みどり課", "section"),
    }


@pytest.mark.parametrize(
    ("heading", "separator"), [("組織名", " > "), ("名称", "\\"), ("所属", "／"), ("組織名", "　")]
)
def test_other_separators_and_depths(heading, separator):
    paths = ["区長/見本局/見本部/見本課/管理係", "見本会計課", "見本公室/見本センター"]
    store("departments", [heading], *([path.replace("/", separator)] for path in paths))
    assert samples() == {
        ("区長", "見本局", "bureau"),
        ("見本局", "見本部", "division"),
        ("見本部", "見本課", "section"),
        ("区長", "見本会計課", "section"),
        ("区長", "見本公室", "division"),
        ("見本公室", "見本センター", "section"),
    }


@pytest.mark.parametrize("name", ["見本課/見本部", "見本部/試験部/見本課", "見本課"])
def test_levels_that_cannot_be_told_are_not_guessed(name):
    (draft,) = checked("departments", ["組織名"], [name])[1].drafts
    assert any("段階" in fault.column + fault.message for fault in draft.faults)
