"""Each answer of the interview is a column of its register's list, with the value that the sheet shows."""

import json

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.interview import answer_columns
from registry.records.interview.question_definitions import questions
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, kind_of
from tests.organization.factories import person
from tests.records.factories import decided, draft, the_record

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
LGWAN = "LGWANにより送受信する。"


def value_of(record, key, **stored):
    if stored:
        record.store_as(SYSTEM, action="load_demo", **stored)
    rows = type(record).objects.filter(pk=record.pk)
    value = rows.values_list(answer_columns.expression(kind_of(record), key), flat=True).get()
    return json.loads(value) if answer_columns.column(kind_of(record), key).is_multiple else value


def test_the_database_reads_an_answer_as_the_sheet_does():
    linkage = the_record(draft(LINKAGE))
    cases = [
        ("line", {}, "", "unconfirmed"),
        ("line", {"line": ["left_open"]}, "", "unconfirmed"),
        ("line", {"line": ["dedicated"]}, "書き換えた文。", "dedicated"),
        ("line", {"line": ["other:衛星回線"]}, "", "other"),
        ("line", {"回線": ["専用回線"]}, "", "dedicated"),  # as release 0.4.0 stored it
        ("line", {"line": ["dedicated"]}, f"前の行\r\n{LGWAN}\r\n次の行", "lgwan"),
        ("line", {}, f"原則として{LGWAN}", "unconfirmed"),
        ("terms", {}, "", ["unconfirmed"]),
        ("terms", {"terms": ["oath", "clauses", "other:保険"]}, "", ["oath", "clauses", "other"]),
        ("terms", {"terms": ["clauses"]}, "従事者に誓約書を提出させる。", ["oath"]),
        ("storage", {"cloud": ["yes"], "storage": ["abroad"]}, "", "abroad"),
        ("storage", {"cloud": ["no"], "storage": ["abroad"]}, "", "not_asked"),
        ("storage", {"cloud": ["yes"]}, "", "unconfirmed"),
        ("storage", {}, "", "unconfirmed"),
    ]
    for key, answers, text, expected in cases:
        assert value_of(linkage, key, answers=answers, linkage_form=text) == expected, (answers, text)
        codes = {expected} if isinstance(expected, str) else set(expected)
        choices = questions()[key].choices.keys()
        assert choices & set(questions()[key].answer(linkage)) == choices & codes


def test_a_question_that_a_kind_is_not_asked_does_not_read_as_unknown():
    use, provision = the_record(draft(OUT_OF_PURPOSE)), the_record(draft(PROVISION))
    keys = ["cloud", "storage", "terms", "system_name"]
    for record in (use, provision):
        assert [value_of(record, key) for key in keys] == ["not_asked", "not_asked", ["not_asked"], "対象外"]
    assert value_of(provision, "storage", foreign_country="見本国") == "abroad"
    for answer, words in [("1000", "1,000人以上1万人未満"), ("other:約30人", "約30人"), ("unconfirmed", "")]:
        use.store_as(SYSTEM, action="load_demo", answers={"persons": [answer]})
        assert OUT_OF_PURPOSE.model.objects.values_list(answer_columns.volume(OUT_OF_PURPOSE)).get() == (words,)


def test_every_answer_of_every_kind_filters():
    for kind in KINDS.values():
        draft(kind)
        for key in answer_columns.keys_of(kind):
            values = answer_columns.column(kind, key).choices
            assert sum(kind.model.objects.filter(answer_columns.matches(kind, key, one)).count() for one in values) == 1


@pytest.mark.usefixtures("module_layouts")
@pytest.mark.parametrize("kind", [LINKAGE, OUTSOURCING], ids=lambda kind: kind.code)
def test_the_register_is_narrowed_and_counted_by_its_answers(client, kind):
    answers = {
        "甲": {"cloud": ["yes"], "erasure": ["contract_end"], "terms": ["oath", "clauses"]},
        "乙": {"cloud": ["no"]},
        "丙": {},
    }
    for name, given in answers.items():
        record = the_record(decided(kind, partner_name=f"見本{name}社"))
        record.store_as(SYSTEM, action="load_demo", answers=given, system_name=f"見本{name}システム")
    client.force_login(person(Role.OFFICE))
    query = {"state": "all", "f.クラウドへの保存": "yes", "tally": "消去の時期", "sort": "システムの名称"}
    text = client.get(reverse(kind.list_page), query).text
    assert "契約の終了時（バックアップも）" in text
    del query["tally"]
    (row,) = client.get(reverse(kind.list_page), query | {"format": "json", "columns": "契約の条件"}).json()["rows"]
    assert row["契約の条件"] == "従事者の誓約書、特記事項"
    text = client.get(reverse(kind.list_page), query).text
    assert ["見本甲社" in text, "見本乙社" in text, "見本丙社" in text] == [True, False, False]
