"""台帳の表: what goes out comes in again as the same."""

from datetime import date

import pytest

from nerima_core.exchange import registers
from nerima_core.exchange.drafts import Outcome
from nerima_core.organization.models import Role
from registry.file_register.kinds import EXCLUSION_CHOICES
from tests.councils.factories import AppointmentFactory
from tests.file_register.factories import changed_file, counted, file_draft, registered_file
from tests.incidents.factories import reported
from tests.organization.factories import UserFactory, person
from tests.registry.factories import (
    abolished_activity,
    activity_draft,
    registered_activity,
    submitted_change_of,
    written_activity,
)
from tests.reports.factories import carried
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
TODAY = date(2024, 4, 1)
CODES = ["departments", "files", "incidents", "members", "registry", "users", "yearly_figures"]
# Their round trip is in tests/records/test_import_records.py.
OF_RECORDS = ["linkages", "out_of_purpose_uses", "outsourcings", "partners", "provisions"]


def build_ward():
    """A few entries of every register."""
    first = registered_activity(number_as_printed="１３０９－１４", items="氏名\r\n住所", persons="")
    submitted_change_of(registered_activity(first.department, number_as_printed="1309-15"))
    abolished_activity(first.department, number_as_printed="1309-16")
    written_activity(first.department, date(2020, 4, 1))
    activity_draft(first.department)
    exclusions = [EXCLUSION_CHOICES[0][0], EXCLUSION_CHOICES[-1][0]]
    file = registered_file(first.department, activities=[first.activity], exclusions=exclusions)
    counted(file, "約1,200人")
    changed_file(file, date(2024, 1, 1), remarks="一、\n二、")
    file_draft(first.department)
    reported(
        first.department,
        "約2名分\n発信履歴28件",
        occurred_on="平成30年4月1日",
        actor="contractor",
        actor_note="区内病院",
    )
    person(Role.ADMIN, first.department)
    UserFactory()
    carried(2020, requests=335, source="見本")
    AppointmentFactory(category="expert")


_rows, _ward = shared(build_ward)


def exported(code):
    return registers.get(code).resource().export()


def checked(code, table):
    return registers.get(code).resource().check(table, range(2, 2 + len(table)), today=TODAY)


def test_the_registers_are_known_by_their_codes():
    assert sorted(registers.codes()) == sorted([*CODES, *OF_RECORDS, "attendance"])


@pytest.mark.parametrize("code", CODES)
def test_an_export_comes_in_again_as_the_same(code):
    table = exported(code)
    found = checked(code, table)
    assert len(table) > 0
    others = [draft for draft in found.drafts if draft.outcome != Outcome.SAME]
    assert [(draft.title, draft.faults, draft.changes) for draft in others] == []
    assert (found.matched, found.absent) == (list(table.headers), [])


@pytest.mark.parametrize("code", CODES)
def test_the_columns_bear_japanese_labels_once_each(code):
    labels = [column.label for column in registers.get(code).resource().columns]
    assert len(labels) == len(set(labels))
    assert all(not label.isascii() for label in labels)


def test_passwords_neither_go_out_nor_come_in():
    assert not any("パスワード" in column.label for column in registers.get("users").resource().columns)


@pytest.mark.parametrize("code", ["registry", "files"])
def test_only_what_is_registered_goes_out(code):
    names = [row["管理番号"] for row in exported(code).dict]
    assert len(names) == {"registry": 4, "files": 1}[code]
