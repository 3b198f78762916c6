"""The auditor's search and files give the entry that was asked for, who approved it, and why it changed."""

from datetime import date, timedelta
from importlib import import_module
from io import BytesIO
from uuid import uuid4
from zipfile import ZipFile

import pytest
from django.apps import apps
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from nerima_core.exchange.models import ImportRun
from nerima_core.history.approvals import approval_lines
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization.models import Role, User
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.staffing import stand_in
from oversight.audits.change_search.operations import Operation
from oversight.audits.models import IndexedChange
from oversight.audits.trail import searching
from oversight.audits.trail.indexing import complete
from registry.records.proposals.services import drafting, steps
from registry.records.sheets.kinds import LINKAGE
from tests.audits.factories import found
from tests.audits.sheet_history.pages import history_of
from tests.ending import end_transaction
from tests.exported import read_table
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.records import factories as made
from tests.registry.factories import change_of, registered_activity
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
LIST = reverse("change_list")
DEPUTY = "代理 次郎（課長 一郎の代理）"


@pytest.fixture
def auditor():
    return signed_in(Role.AUDITOR)


def rows_of(content):
    table = read_table("changes.csv", content)
    return [dict(zip(table.columns, row.cells, strict=False)) for row in table.rows]


def exported(auditor, **asked):
    end_transaction()
    return rows_of(auditor.get(LIST, asked | {"export": "csv-utf8"}).content)


def evidence(auditor, row):
    end_transaction()
    with ZipFile(BytesIO(auditor.get(reverse("record_evidence", args=[row._meta.label_lower, row.pk])).content)) as one:
        return rows_of(one.read("changes.csv")), "".join(text_of(one.read("changes.pdf")).split())


def test_a_number_finds_its_activity_and_records_and_no_namesake(auditor):
    names = {"1309-14": "相談事務", "1309-15": "相談事務", "1309-16": "生活保護相談事務"}
    for number, name in names.items():
        version = registered_activity(name=name, number_as_printed=number)
        change_of(version, items=f"項目{number[-2:]}")
        proposal = drafting.create_proposal(title="案件", department=version.department, actor=SYSTEM)
        (sheet,) = drafting.add_records(proposal, kind=LINKAGE, activities=[version], actor=SYSTEM)
        made.edited(sheet, purpose=f"目的{number[-2:]}")
    rows = exported(auditor, q="１３０９－１４")
    text = "".join(row["変更の内容"] for row in rows)
    assert [words for words in ("項目14", "目的14", "項目15", "目的15", "項目16", "目的16") if words in text] == [
        "項目14",
        "目的14",
    ]
    assert {row["業務登録番号"] for row in rows} == {"1309-14"}
    assert "案件" in {row["台帳"] for row in rows}


def test_an_import_names_the_entries_that_the_search_found_in_it():
    entry = IndexedChange(sequence=1, register="registry.activityversion", record=1, subject="相談事務")
    run = IndexedChange(sequence=2, register=ImportRun._meta.label_lower, record=1, subject="業務.csv")
    assert [name for name, _ in Operation([entry], 1, [run], {}).matches] == ["相談事務"]
    assert Operation([entry, run], 2, [], {}).matches == []


def test_the_step_that_changed_a_status_names_the_action_and_not_an_update_before_it():
    minutes = {"register": "councils.minutes", "record": 1}
    update = IndexedChange(sequence=1, action="refresh_minutes", changes=[["出席委員", "甲", "乙"]], **minutes)
    step = IndexedChange(sequence=2, action="send_minutes", changes=[["状態", "案", "確認中"]], **minutes)
    assert Operation([update, step], 2, [], {}).lead.action == "send_minutes"


@pytest.mark.both_engines
def test_changes_are_chosen_by_the_records_section_whoever_made_them(auditor):
    own, other = DepartmentFactory(name="収納課"), DepartmentFactory(name="戸籍課")
    for section, mark in ((own, "甲"), (other, "乙")):
        change_of(registered_activity(section), items=f"項目{mark}")  # by the office
        made.draft(LINKAGE, department=section, purpose=f"目的{mark}")
        found(section, text=f"指摘{mark}")
    (renamed,) = reorganize(
        [own], [NewDepartment("納税課", own.parent)], on=date(2025, 4, 1), actor=SYSTEM, reason="改称"
    )
    for section in (own, renamed):
        text = "".join(row["変更の内容"] for row in exported(auditor, section=section.pk))
        assert [words in text for words in ("項目甲", "目的甲", "指摘甲", "乙")] == [True, True, True, False]
    assert "記録の所管課：区民部 納税課" in auditor.get(LIST, {"section": renamed.pk}).text


@pytest.mark.both_engines
def test_a_search_by_section_reads_only_the_registers_in_which_it_has_rows_by_then():
    section = DepartmentFactory()
    registered_activity(section)

    def search():
        end_transaction()
        complete()
        with CaptureQueriesContext(connection) as queries:
            registers = {row.register for row in searching.found({"section": section})}
        return "audits.auditfinding" in registers, sum("historicalauditfinding" in query["sql"] for query in queries)

    assert search() == (False, 1)  # the query that asks which registers have rows
    assert search() == (False, 0)
    found(section)
    assert search() == (True, 2)


def test_a_deputys_approval_says_so_wherever_it_is_shown(auditor):
    seed_layouts(SYSTEM)
    proposal, today = made.draft(LINKAGE), timezone.localdate()
    head = person(Role.HEAD, proposal.department, "課長 一郎")
    deputy = person(Role.CLERK, proposal.department, "代理 次郎")
    days = {"valid_from": today, "last_day": today + timedelta(days=1)}
    stand_in(head.assignments.get(), deputy=deputy, actor=SYSTEM, reason="休暇", **days)
    deputy = User.objects.get(pk=deputy.pk)
    sheet = made.the_record(proposal)
    drafting.edit_record(sheet, values={"purpose": "別"}, lock=sheet.lock, actor=deputy)
    proposal = steps.request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    with request_id(uuid4().hex):
        proposal = steps.approve_proposal(proposal, actor=deputy, on=today)
    rows = exported(auditor, who=deputy.username)
    assert {(row["操作"], row["代理"]) for row in rows} == {("記録票の編集", ""), ("課長承認", "課長 一郎の代理")}
    assert "課長 一郎の代理" in auditor.get(LIST, {"who": deputy.username}).text
    assert DEPUTY in auditor.get(reverse("unusual_changes")).text
    assert [DEPUTY in step for step in history_of(sheet, person(Role.AUDITOR)).steps if "承認" in step] == [True, False]
    assert "課長一郎の代理" in evidence(auditor, sheet)[1]
    assert DEPUTY in approval_lines(proposal, hands_on=["request_approval"], approves="approve_proposal")[1][1]
    assert f"{DEPUTY}が承認" in auditor.get(proposal.get_absolute_url()).text


@pytest.mark.both_engines
def test_the_upgrade_marks_the_same_changes_as_a_deputys_that_the_index_marks():
    department, today = DepartmentFactory(), timezone.localdate()
    days = {"valid_from": today, "last_day": today + timedelta(days=1)}
    deputy = person(Role.CLERK, department)
    for name in ("課長 一郎", "ジョン・スミス（旧姓 見本）"):
        head = person(Role.HEAD, department, name)
        stand_in(head.assignments.get(), deputy=deputy, actor=SYSTEM, reason="休暇", **days)
    activity = registered_activity(department)
    for actor, action in ((deputy, "approve_activity"), (deputy, "edit_activity"), (head, "approve_activity")):
        activity.save_as(User.objects.get(pk=actor.pk), action=action, reason="承認（課長の代理）")
    end_transaction()
    complete()
    notes = IndexedChange.objects.exclude(deputy_note=None).values_list("pk", "deputy_note")
    indexed = dict(notes.all())
    assert list(indexed.values()) == ["課長 一郎、ジョン・スミス（旧姓 見本）の代理"]
    IndexedChange.objects.update(deputy_note=None)
    import_module("oversight.audits.migrations.0010_deputies").note_deputies(apps, connection.schema_editor())
    assert dict(notes.all()) == indexed


def test_the_evidence_gives_a_change_its_reason_and_no_internal_field(auditor):
    sheet = made.the_record(made.decided(LINKAGE))
    made.change_of(sheet, purpose="住所を除く")
    rows, printed = evidence(auditor, sheet)
    for table in (rows, exported(auditor, q="住所を除く")):
        (changed,) = (row for row in table if "→ 住所を除く" in row["変更の内容"])
        assert changed["理由・取込みのファイル"] == "版全体の理由：相手方の変更"
    assert "版全体の理由：相手方の変更" in printed
    text = printed + "".join(row["変更の内容"] for row in rows)
    internal = (
        "相手方の交代の番号",
        "相手方の初日を印刷",
        "案件内の順序",
        "終了の取りやめ",
        "未定の相手方を所管課が登録",
    )
    assert [label for label in internal if label in text] == []
