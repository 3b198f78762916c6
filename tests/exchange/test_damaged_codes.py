"""A code that a spreadsheet has taken for a number or a date holds its row as a question."""

import json
from contextlib import suppress
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User, Ward
from nerima_core.organization.services import name_ward
from tests.exchange.test_plausible_values import checked, held, store
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
FILES = Path(__file__).parent / "files"
DAMAGED = ["7月21日", "2026/7/21", "2026-07-21", "21-Jul", "Jul-21", "令和8年7月21日", "1.23E+11", "1E+11", "4217.0"]


def report_of(register, name, *options):
    out = StringIO()
    with suppress(SystemExit):
        call_command("import_register", register, FILES / name, *options, stdout=out)
    return json.loads(out.getvalue())


def contract(number, column="契約番号"):
    return [
        ["業務の名称", "所管課", "件名", "委託先", "委託期間", column],
        ["見本の業務", "収納課", "封入", "見本印刷株式会社", "R5.4.1～R9.3.31", number],
    ]


@pytest.fixture
def activity(section):
    store("registry", ["業務の名称", "所管課", "登録年月日"], ["見本の業務", "収納課", "R4.4.1"])


def test_a_user_name_without_its_zeros_makes_no_second_account_unasked(section):
    person(Role.ADMIN)
    assert report_of("users", "users-first.csv")["new"] == 1
    (question,) = report_of("users", "users-zeros-lost.csv")["questions"]
    assert question["column"] == "利用者名"
    assert "004217" in question["message"]
    assert report_of("users", "users-zeros-lost.csv", "--match", "利用者名:4217=004217")["same"] == 1
    assert not User.objects.filter(username="4217").exists()
    assert held("users", ["利用者名", "氏名"], ["5120", "見本 一郎"], ["105120", "見本 花子"]) == [(2, "利用者名")]
    assert report_of("users", "users-zeros-lost.csv", "--accept", "利用者名")["new"] == 1
    assert report_of("users", "users-zeros-lost.csv")["questions"] == []


def test_the_whole_name_is_asked_about_after_the_damaged_one(section):
    person(Role.ADMIN)
    report_of("users", "users-zeros-lost.csv")
    assert report_of("users", "users-first.csv")["wrong"] == 1


@pytest.mark.parametrize("column", ["契約番号", "諮問番号"])
def test_a_new_code_that_looks_like_a_date_or_a_float_is_one_question(activity, column):
    for text in DAMAGED:
        assert held("outsourcings", *contract(text, column)) == [(2, column)], text
    for text in ("7-21", "004217", "4217", "2026-07", "5-1-12", "12E3", "2026-15-01"):
        assert held("outsourcings", *contract(text, column)) == [], text


@pytest.mark.parametrize(
    ("column", "stored", "damaged"),
    [
        ("契約番号", "004217", "4217"),
        ("契約番号", "7-21", "46224"),
        ("契約番号", "5.10", "5.1"),
        ("契約番号", "123456789012", "123457000000"),
        ("記録媒体", "7-21", "7月21日"),
    ],
)
def test_a_stored_code_is_not_replaced_by_its_damaged_form(activity, column, stored, damaged):
    store("outsourcings", *contract(stored, column))
    assert held("outsourcings", *contract(damaged, column)) == [(2, column)]
    (draft,) = checked("outsourcings", *contract("009999", column))[1].drafts
    assert draft.outcome == "changed"


def test_an_activity_number_is_asked_about_where_no_format_restores_it(section):
    name_ward("見本市", actor=SYSTEM)
    Ward.objects.get().store_as(SYSTEM, action="edit_organization", reason="見本", number_format="")
    head = ["業務登録番号", "業務の名称", "所管課", "登録年月日"]
    store("registry", head, ["0012", "見本の業務", "収納課", "R4.4.1"])
    for text in ("12", "7月21日"):
        assert held("registry", head, [text, "別の仕事", "収納課", "R4.4.1"]) == [(2, "業務登録番号")]
