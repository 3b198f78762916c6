"""Answers and custom fields that are given after acceptance: on the record's page, or for many by a table."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import importing, registers
from nerima_core.exchange.exports import whole
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.sheet_cells import read_sheet
from registry.activities.consistency.queries import marks
from registry.activities.custom_fields.definition_form import CustomFieldForm
from registry.activities.custom_fields.services import create_custom_field
from registry.records.filings.links import question_url, sheet_url
from registry.records.interview.question_definitions import page_url, questions
from registry.records.models import Linkage
from registry.records.proposals.services.steps import request_approval
from registry.records.register.services.errata import columns_of
from registry.records.register.services.late_answers import confirm_data_categories
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, kind_of
from tests.forms.served import form_at, is_taken
from tests.incidents.pages import signed_in
from tests.interviews import served
from tests.organization.factories import person
from tests.records.factories import change_of, decided, draft, migrated, the_record
from tests.records.test_interview import answer_all, start
from tests.records.test_linked_contracts import filed
from tests.visiting import Visitor

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def confirm(record, **answers):
    record.refresh_from_db()
    confirm_data_categories(record, lock=record.lock, actor=person(Role.OFFICE), **answers)
    record.refresh_from_db()


def printed(record):
    return [(cell.key, cell.text) for cell in read_sheet(kind_of(record).sheet_code, record).cells]


def answers(record, *keys):
    record.refresh_from_db()
    return [questions()[key].words(record) for key in keys]


def exported(code):
    resource = registers.get(code).resource
    header, rows = whole(resource, resource().get_queryset())
    return [dict(zip(header, row, strict=True)) for row in rows]


def imported(code, rows):
    """Import the rows if none has an error. Return each row's errors, or else its outcome."""
    table = importing.read("a.csv", csv_bytes(list(rows[0]), [list(row.values()) for row in rows], "utf-8").content)
    resource, checked = importing.check(registers.get(code), table, today=timezone.localdate(), locking=True)
    if not any(row.faults for row in checked.drafts):
        resource.write(checked.written, actor=SYSTEM, reason="a.csv")
    return ["".join(fault.message for fault in row.faults) or row.outcome for row in checked.drafts]


def test_a_late_answer_needs_no_version_and_leaves_the_sheet_as_it_was_accepted():
    record = the_record(decided(OUTSOURCING, protection="再委託は認めない。"))
    clerk, sheet = signed_in(Role.CLERK, record.proposal.department), printed(record)
    url = reverse("confirm_data_categories", args=[OUTSOURCING, record.pk])
    assert "answer_subcontracting" not in clerk.get(url).context["form"].fields
    given = {"system_name": "見本システム", "answer_cloud": "yes", "answer_storage": "abroad", "lock": record.lock}
    given |= {"answer_erasure": "contract_end", "answer_handover": ["paper", "media"]}
    refused = clerk.post(url, given | {"answer_cloud": "no"})
    assert (refused.status_code, "見本システム" in refused.text) == (422, True)
    assert clerk.post(url, given).status_code == 303
    assert answers(record, "storage", "handover") == ["国外", "紙、USBメモリなどの媒体"]
    assert (printed(record), record.outsourcing.versions.count()) == (sheet, 1)
    assert record.history.latest().action == "confirm_data_categories"
    page = clerk.get(record.get_absolute_url()).text
    assert all(words in page for words in ("見本システム", "国外", "契約の終了時（バックアップも）", "USBメモリ"))
    confirm(record, answer_handover=["paper"], answer_erasure=[])
    assert (answers(record, "handover", "erasure"), printed(record)) == (["紙", ""], sheet)
    with pytest.raises(ValidationError, match="記載されている回答"):
        confirm(record, answer_subcontracting=["with_consent"])


def test_a_correction_replaces_an_unprinted_sentence_and_a_late_cloud_calls_for_the_contract():
    record = the_record(migrated(LINKAGE, linkage_form="前の行\nLGWANにより送受信する。\n次の行"))
    confirm(record, answer_line=["dedicated"])
    assert record.linkage_form == "前の行\n専用回線により送受信する。\n次の行"
    change = the_record(change_of(record))
    with pytest.raises(ValidationError, match="変更の案件"):  # the paper on that change compares the two texts
        confirm(record, answer_line=["lgwan"])
    confirm(record, answer_cloud=["yes"])
    assert answers(change, "line", "cloud") == ["専用回線", "保存する"]
    found = marks(person(Role.OFFICE), record, timezone.localdate())
    assert "missing-outsourcing-linkage" in [one.misfit.rule.code for one in found]


def test_a_late_answer_on_a_contract_is_also_that_of_its_linkage():
    pair = filed()
    confirm(pair.contract, system_name="見本システム", answer_cloud=["yes"], answer_storage=["domestic"])
    assert (answers(pair.linkage, "cloud", "storage"), pair.linkage.system_name) == (
        ["保存する", "国内"],
        "見本システム",
    )
    assert Linkage.objects.get().versions.count() == 1


@pytest.mark.parametrize("first", ["linkage", "outsourcing"])
def test_the_interview_asks_for_the_system_once_for_both_sheets(client, first):
    given = {
        "cloud": "yes",
        "storage": "abroad",
        "system_name": "見本システム",
        "handover": "line",
        "linkage_end": "open",
    }
    pages = []
    last, _ = answer_all(client, start(client, first), pages, **given)
    assert [{"system_name", "cloud", "storage"} & {*page.context["form"].fields} for page in pages][1:] == [set()]
    sheets = last.context["proposal"].records()
    assert [(one.system_name, *answers(one, "cloud", "storage")) for one in sheets] == [
        ("見本システム", "保存する", "国外")
    ] * 2


def test_a_table_fills_in_answers_and_changes_nothing_else_of_a_filed_record():
    record = the_record(decided(OUTSOURCING, protection="再委託は認めない。"))
    old = the_record(migrated(OUTSOURCING, subject="移行した委託"))
    columns, sheets, rows = columns_of(record), [printed(record), printed(old)], exported("outsourcings")
    assert (rows[0]["再委託の可否"], imported("outsourcings", rows)) == ("認めない", ["same"] * 2)
    given = {
        "クラウドへの保存": "有",
        "保存先": "国外",
        "受渡しの方法": "紙\nその他：手渡し、持参",
        "要配慮個人情報": "有",
    }
    for wrong, words in [
        ({"委託理由": "別の理由"}, "表からは変更できません"),
        ({"再委託の可否": "事前に承諾した場合のみ"}, "記載されている回答"),
        ({"保存先": "月面"}, "「国内」、「国外」"),
        ({"システムの名称": "長" * 101}, "100"),
    ]:
        assert words in imported("outsourcings", [rows[0] | given | wrong])[0]
    assert imported("outsourcings", [row | given for row in rows]) == ["changed"] * 2
    for one in (record, old):
        assert answers(one, "cloud", "storage", "handover") == ["保存する", "国外", "紙、手渡し、持参"]
    assert (columns_of(record), [printed(record), printed(old)]) == (columns | {"sensitive_data": "yes"}, sheets)
    assert imported("outsourcings", exported("outsourcings")) == ["same"] * 2


def test_a_new_row_brings_its_answers():
    filed()
    (row,) = exported("linkages")
    row |= {"管理番号": "", "電算結合の相手方": "見本別会社", "回線": "専用回線", "システムの名称": "見本システム"}
    assert imported("linkages", [row]) == ["new"]
    record = LINKAGE.model.objects.latest("pk")
    assert (answers(record, "line"), record.system_name) == (["専用回線"], "見本システム")


@pytest.mark.parametrize("code", KINDS)
def test_a_custom_field_is_asked_and_required_on_a_new_sheet(code):
    field = create_custom_field(
        register=code, label="重要度", kind="single", choices=["高", "低"], is_required=True, actor=SYSTEM
    )
    record = the_record(draft(KINDS[code]))
    clerk = signed_in(Role.CLERK, record.proposal.department)
    with pytest.raises(DomainError, match="重要度"):
        request_approval(record.proposal, actor=SYSTEM)
    page = served(clerk.get(page_url(record))) | {"then": "pause", field.name: "c1"}
    assert clerk.post(page_url(record), page).status_code == 303
    assert the_record(record.proposal).custom_values == {field.name: "c1"}
    assert "重要度" in clerk.get(clerk.get(sheet_url(record))["Location"]).text
    visitor = Visitor(person(Role.CLERK, record.proposal.department))
    assert is_taken(form_at(visitor, question_url(record, question="custom")).send({field.name: ["c2"]}))
    assert the_record(record.proposal).custom_values == {field.name: "c2"}


def test_a_custom_field_of_an_accepted_record_is_a_column_and_follows_a_change():
    record = the_record(decided(OUTSOURCING))
    field = create_custom_field(
        register="outsourcing", label="重要度", kind="single", choices=["高", "低"], actor=SYSTEM
    )
    office = signed_in(Role.OFFICE)
    url = reverse("confirm_data_categories", args=[OUTSOURCING, record.pk])
    assert office.post(url, {field.name: "c1", "lock": record.lock}).status_code == 303
    assert "重要度" in office.get(record.get_absolute_url()).text
    query = {"state": "all", "format": "json", "columns": "重要度"}
    found = [
        office.get(reverse("outsourcing_list"), query | {"f.重要度": code}).json()["rows"] for code in ("c1", "c2")
    ]
    assert ([row["重要度"] for row in found[0]], found[1]) == (["高"], [])
    record.refresh_from_db()
    change = the_record(change_of(record))
    assert change.custom_values == {field.name: "c1"}
    assert imported("outsourcings", [exported("outsourcings")[0] | {"重要度": "低"}]) == ["changed"]
    assert the_record(change.proposal).custom_values == {field.name: "c2"}
    form = CustomFieldForm({"register": "linkage", "label": "備考欄", "kind": "text", "position": 1, "is_public": "on"})
    assert "公表できません" in form.errors["is_public"][0]
