"""The register `members`: rosters as offices keep them, corrections, refusals and the round trip."""

from datetime import date

import pytest
from tablib import Dataset

from councils.members.resources import MemberResource
from councils.members.services.members import hold_office
from councils.models import Appointment, Member, OfficeHolding, Term
from nerima_core.history.write_context import SYSTEM
from tests.councils.factories import AppointmentFactory, BodyRuleFactory, MemberFactory, TermFactory
from tests.councils.sittings import sitting

pytestmark = pytest.mark.django_db


def checked(table):
    if isinstance(table, str):
        headers, *rows = (line.split(",") for line in table.split("\n"))
        table = Dataset(*rows, headers=headers)
    resource = MemberResource()
    return resource, resource.check(table, range(2, 2 + len(table)), today=date(2025, 1, 1), locking=True)


def imported(table):
    resource, found = checked(table)
    assert [draft.faults for draft in found.drafts if draft.faults] == []
    resource.write(found.written, actor=SYSTEM, reason="名簿.csv")
    return found.drafts


def exported(*columns):
    return [tuple(row[column] for column in columns) for row in MemberResource().export().dict]


@pytest.mark.both_engines
def test_an_office_roster_comes_in_once_and_survives_the_round_trip():
    BodyRuleFactory()
    table = (
        "期,氏名,区分,役職,任期\n"
        "第８期,◎内 田　太 郎,学識経験者,,令和6年4月1日～令和8年3月31日\n"
        "8,中村（三）,臨時委員,副会長（2024-05-01～）,\n"
        "8,中村 弘,臨時委員,委員,"
    )
    notes = [remark.message for draft in imported(table) for remark in draft.remarks]
    assert {"第8期を新しく登録します。", "「臨時委員」を新しく登録します。"} <= set(notes)
    assert exported("期", "氏名", "同姓の区別", "区分", "役職", "解嘱の日") == [
        ("第8期", "内田　太郎", "", "学識経験者", "会長", "2026-03-31"),
        ("第8期", "中村", "三", "臨時委員", "副会長（2024-05-01～）", ""),
        ("第8期", "中村　弘", "", "臨時委員", "", ""),
    ]
    for again in (table, MemberResource().export()):
        assert [draft.outcome for draft in imported(again)] == ["same"] * 3
    assert (Term.objects.count(), Appointment.history.count()) == (1, 3)


def test_a_circle_is_asked_about_unless_the_file_marks_its_chair():
    BodyRuleFactory()

    def asked(*names):
        table = "\n".join(["氏名,任期", *(f"{name},H28.4.1～H30.3.31" for name in names)])
        return [one.message for draft in checked(table)[1].drafts for one in draft.questions if one.column == "役職"]

    assert asked("○見本 太郎") == ["「○」を副会長として読みました。"]
    assert asked("○見本 太郎", "◎試験 花子") == []


def test_a_reappointment_without_terms_is_a_second_seat_of_one_member():
    BodyRuleFactory(session_restart="fiscal_year")
    imported("氏名,名,委嘱の日,解嘱の日\n内田,太郎,2022-04-01,2024-03-31\n内田,太郎,2024-04-01,2026-03-31")
    assert (Member.objects.count(), exported("期", "委嘱の日")) == (1, [("", "2022-04-01"), ("", "2024-04-01")])


def test_a_fuller_name_and_another_chair_correct_the_roster():
    term = TermFactory()
    first, second = (
        AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=name)) for name in ("内田", "柴﨑")
    )
    hold_office(first, office="chair", actor=SYSTEM)
    assert [draft.outcome for draft in imported("氏名,役職\n内田 太郎,\n柴崎,会長")] == ["changed"] * 2
    assert exported("氏名", "役職") == [("内田　太郎", ""), ("柴﨑", "会長")]
    assert OfficeHolding.objects.get(is_removed=False).appointment == second


def test_what_the_pages_refuse_is_a_wrong_row():
    term = TermFactory(starts_on=date(2012, 4, 1), ends_on=date(2014, 3, 31))
    seat = sitting(members=1, term=term, held_on=date(2013, 1, 17)).attendances.get().appointment
    for table, words in {
        "期,氏名\n7,中村 三郎\n7,中村 三子": "名簿で区別できるよう",
        "期,氏名\n7,中村 三郎\n7,中村　三郎": "重複しています",
        "期,氏名,役職\n7,内田,会長\n7,廣田,会長": "内田委員が既に会長です",
        "期,氏名,役職\n7,内田,教授": "という役職はありません",
        "期,氏名,委嘱の日\n7,内田,2020-04-01": "第7期の期間",
        "期,氏名,期の開始日\n7,内田,2012-05-01": "と異なります",
        "氏名\n内田": "どの期の委員か分かりません",
        "審議体,氏名\n別の会,内田": "という審議体はありません",
        f"期,氏名\n7,{'長' * 41}": "40",
        f"管理番号,氏名\n{seat.pk},内田": "この管理番号の委嘱はありません",
        f"管理番号,氏名,解嘱の日\n{seat.pk},{seat.member},2012-12-31": "の会議に出席しています",
    }.items():
        assert words in "".join(fault.message for fault in checked(table)[1].drafts[-1].faults), table


def test_the_queries_do_not_grow_with_the_rows(django_assert_max_num_queries):
    TermFactory()
    with django_assert_max_num_queries(45):
        imported("氏名,区分\n" + "\n".join(f"見本{number} 太郎,臨時委員" for number in range(60)))


def test_a_post_beside_a_name_is_its_office():
    TermFactory()
    imported("氏名\n見本 太郎（会長）\n副会長　試験 花子\n例示 一郎 委員")
    assert exported("氏名", "役職") == [("見本　太郎", "会長"), ("試験　花子", "副会長"), ("例示　一郎", "")]
