"""The records and the partners as tables: migration, repetition, correction and round trip."""

import io
import json
from datetime import date
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import importing, registers
from nerima_core.exchange.cells import UnknownValueError
from nerima_core.exchange.drafts import Draft
from nerima_core.exchange.models import ImportRun
from nerima_core.exchange.options import Options
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.importing.services import completion
from registry.records.models import (
    LinkageVersion,
    OutOfPurposeUseVersion,
    OutsourcingVersion,
    Partner,
    ProvisionVersion,
)
from registry.records.register.services import amending
from registry.records.search import VERSIONS
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING
from tests.exchange.test_import_command import run
from tests.exchange.test_import_register import upload
from tests.organization.factories import DepartmentFactory, person
from tests.records import factories
from tests.records.factories import carry_on, change_of, proposal_in
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db
TODAY = date(2024, 6, 1)
TAX, INSURANCE = "軽自動車税に関する業務", "国民健康保険に関する業務"
HEADER = ["業務の名称", "所管課", "委託の内容", "委託先", "開始年月日"]
ROW = [TAX, "収納課", "封入封かん", "見本印刷株式会社", "R3.4.1"]
CODES = {"linkage": "linkages", "out-of-purpose": "out_of_purpose_uses", "outsourcing": "outsourcings"}
CODES["provision"] = "provisions"


def build_section():
    department = DepartmentFactory(name="収納課")
    registered_activity(department, name=TAX, number_as_printed="0701-02")
    registered_activity(department, name=INSURANCE, number_as_printed="0701-03")
    return department


_rows, section = shared(build_section)


def bring(code, header, *rows, **options):
    """The drafts of a table, which is written unless a row is wrong."""
    table = importing.read("a.csv", csv_bytes(list(header), rows, "utf-8").content)
    with transaction.atomic():
        resource, checked = importing.check(
            registers.get(code), table, today=TODAY, options=Options(**options), locking=True
        )
        if not any(draft.faults for draft in checked.drafts):
            resource.write(checked.written, actor=SYSTEM, reason="a.csv")
    return checked.drafts


def outcomes(drafts):
    return [draft.outcome for draft in drafts]


def notes(drafts):
    return " ".join(remark.message for draft in drafts for remark in draft.remarks)


def exported(code):
    table = registers.get(code).resource().export()
    return table.headers, *map(list, table)


@pytest.mark.both_engines
def test_the_files_of_another_office_come_in_at_their_old_dates_once():
    def run(code):
        out = io.StringIO()
        call_command("import_register", code, str(Path(__file__).parent / f"imports/{code}-a.csv"), stdout=out)
        return [json.loads(out.getvalue())[key] for key in ("new", "same", "wrong")]

    assert [run("outsourcings"), run("linkages")] == [[2, 0, 0], [1, 0, 0]]
    assert [run("outsourcings"), run("linkages")] == [[0, 2, 0], [0, 1, 0]]
    first, linkage = OutsourcingVersion.objects.earliest("pk"), LinkageVersion.objects.get()
    assert (first.status, first.valid_from, first.valid_to) == ("migrated", date(2021, 4, 1), None)
    assert (first.work, first.activity.number, first.partner.name) == ("封入封かん", "0701-02", "見本印刷株式会社")
    assert first.proposal.form_date == date(2021, 3, 10)
    assert (linkage.council_date.start, linkage.consultation_number) == (date(2021, 1, 18), "21")
    assert linkage.provided_items == "氏名、納付額"
    assert list(OutsourcingVersion.objects.filter(VERSIONS["outsourcing"].matches("封入封かん"))) == [first]


def test_a_partner_is_created_once_whatever_the_spelling():
    spellings = [
        "見本印刷株式会社",
        "見本印刷（株）",
        "見本印刷　㈱",
        "(福)見本会",
        "社会福祉法人 見本会",
        "未定",
    ]
    drafts = bring(
        "outsourcings", HEADER, *([TAX, "収納課", f"作業{n}", one, "R3.4.1"] for n, one in enumerate(spellings))
    )
    assert {one.name for one in Partner.objects.all()} == {"見本印刷株式会社", "(福)見本会"}
    assert [one.partner_name for one in OutsourcingVersion.objects.order_by("pk")] == spellings
    assert "「見本印刷（株）」は、相手方「見本印刷株式会社」と同じ" in notes(drafts[1:2])
    (twin,) = bring("outsourcings", HEADER, [TAX, "収納課", "配送", "㈱見本印刷", "R3.4.1"])
    assert "「見本印刷株式会社」とよく似ています" in twin.faults[0].message


def test_a_period_in_one_cell_and_a_business_by_its_number_alone():
    periods = ["R3.4.1～R4.3.31", "令和3年5月1日から令和4年3月31日まで", "R3.6.1～継続", "平成12年4月以降継続"]
    bring("outsourcings", ["業務登録番号", "所管課", "件名", "委託先", "開始年月日"],
          *(["０７０１－０２", "収納課", "封入", "見本社", period] for period in periods))  # fmt: skip
    assert list(OutsourcingVersion.objects.order_by("pk").values_list("activity_name", "valid_from", "valid_to")) == [
        (TAX, date(2021, 4, 1), date(2022, 4, 1)),
        (TAX, date(2021, 5, 1), date(2022, 4, 1)),
        (TAX, date(2021, 6, 1), None),
        (TAX, date(2000, 4, 1), None),
    ]


def test_uses_and_provisions_come_with_their_other_side_and_grounds(section):
    using = ["目的外利用する業務の名称", "目的外利用する所管課", "目的外利用の目的", "目的外利用させる業務の名称"]
    bring(
        "out_of_purpose_uses",
        [*using, "開始年月日", "根拠"],
        [TAX, "収納課", "照合", INSURANCE, "R5.4.1", "法69条2項2号"],
    )
    use = OutOfPurposeUseVersion.objects.get()
    assert (use.providing_number, use.providing_department, use.grounds) == ("0701-03", section, ["act_internal"])
    header = ["業務の名称", "所管課", "外部提供の目的", "提供先", "開始年月日", "根拠", "形態"]
    bring("provisions", header, [TAX, "収納課", "見守り", "見本協議会", "H30.4.1", "本人の同意、審議会事項", "文書"])
    provision = ProvisionVersion.objects.get()
    assert (provision.grounds, provision.use_forms) == (["consent", "council"], ["document"])


def test_each_wrong_row_is_told_at_its_cell_and_nothing_is_written():
    header = [*HEADER, "終了年月日", "業務登録番号", "登録年月日"]
    wrong = [
        ("業務の名称", "軽自動車税の業務", "業務の名称", f"名称の近い業務：「{TAX}」"),
        ("業務の名称", "", "業務の名称", "入力してください"),
        ("業務登録番号", "0701-03", "業務の名称", "一致しません"),
        ("業務登録番号", "9999-99", "業務登録番号", "登録されていません"),
        ("所管課", "", "所管課", "入力してください"),
        ("委託の内容", "", "委託の内容", "いずれかを入力"),
        ("委託先", "", "委託先", "入力してください"),
        ("委託先", "あ" * 201, "委託先", "200"),
        ("開始年月日", "", "開始年月日", "入力してください"),
        ("終了年月日", "R2.3.31", "終了年月日", "初日より前"),
        ("登録年月日", "R9.4.1", "登録年月日", "本日より後"),
    ]
    base = dict(zip(header, [*ROW, "", "", ""], strict=True))
    rows = [list((base | {"委託の内容": f"作業{n}"} | {one[0]: one[1]}).values()) for n, one in enumerate(wrong)]
    *drafts, _, twin = bring("outsourcings", header, *rows, base.values(), base.values())
    for draft, (*_, column, words) in zip(drafts, wrong, strict=True):
        assert [(fault.column, words in fault.message) for fault in draft.faults] == [(column, True)], draft.faults
    assert "13行目と同じ記録票" in twin.faults[0].message
    assert not Partner.objects.exists()


def test_an_unknown_or_ambiguous_business_offers_choices_that_can_be_read(section):
    registered_activity(section, name=TAX, number_as_printed="0701-04")
    resource = registers.get("outsourcings").resource()
    resource.check(resource.export(), [], today=TODAY)
    widget = resource.fields["business"].widget
    for text, first in (("国民健康保険の業務", INSURANCE), (TAX, f"{TAX}（0701-02）")):
        with pytest.raises(UnknownValueError) as caught:
            widget.clean(text, {}, draft=Draft(2))
        assert caught.value.choices[0] == first
        found = {widget.clean(choice, {}, draft=Draft(2)).activity_id for choice in caught.value.choices}
        assert len(found) == len(caught.value.choices) > 1


def test_the_old_file_again_undoes_nothing_that_was_done_since():
    header, row = [*HEADER, "記録媒体", "委託理由"], [*ROW, "紙", ""]
    bring("outsourcings", header, row)
    assert outcomes(bring("outsourcings", header, [*ROW, "USB", ""])) == ["changed"]
    office, record = person(Role.OFFICE), OutsourcingVersion.objects.get()
    record = completion.complete_record(record, values={"purpose": "効率化"}, lock=record.lock, actor=office)
    respelt = [TAX, "収納課", "封入\n封かん", "見本印刷(株)", "2021/4/1", "USB", ""]
    assert outcomes(bring("outsourcings", header, respelt)) == ["same"]
    (draft,) = bring("outsourcings", header, row)
    assert (draft.outcome, "反映しません" in notes([draft])) == ("same", True)
    fix = {"values": {"work": "封入と発送"}, "reason": "誤記", "evidence": "旧台帳", "lock": record.lock}
    amending.correct_record(record, actor=office, **fix)
    assert outcomes(bring("outsourcings", header, row)) == ["same"]
    assert list(OutsourcingVersion.objects.values_list("work", "purpose", "media")) == [("封入と発送", "効率化", "USB")]


def test_a_row_that_shares_little_but_its_id_overwrites_nothing():
    bring("outsourcings", HEADER, ROW)
    header, key = ["管理番号", *HEADER], str(OutsourcingVersion.objects.get().outsourcing_id)
    (draft,) = bring("outsourcings", header, [key, TAX, "収納課", "データ入力", "見本データ", "R3.4.1"])
    assert [fault.column for fault in draft.faults] == ["管理番号"]
    assert outcomes(bring("outsourcings", header, [key, *ROW[:3], "見本データ", "R3.4.1"])) == ["changed"]
    record = OutsourcingVersion.objects.get()
    assert (record.partner.name, record.history.count(), record.lock) == ("見本データ", 2, 1)
    other = [key, INSURANCE, "収納課", "データ入力", "見本社", "R4.4.1"]
    assert outcomes(bring("outsourcings", header, other, corrects=True)) == ["changed"]
    assert OutsourcingVersion.objects.values_list("activity_number", "valid_from").get() == (
        "0701-03",
        date(2022, 4, 1),
    )


def test_an_export_comes_in_again_as_the_same_and_changes_no_record_of_the_procedure(client):
    lines = ["見本運送｜配送｜R3.4.1\n見本倉庫｜保管"]
    bring("outsourcings", [*HEADER, "再委託先と業務"], [*ROW, *lines])
    header, row = exported("outsourcings")
    row[header.index("開始年月日")] = "R4.4.1"
    assert outcomes(bring("outsourcings", header[1:], row[1:])) == ["new"]
    assert exported("outsourcings")[-1][1:] == row[1:]
    for kind in KINDS.values():
        proposal_in("decided", kind)
    change = change_of(LinkageVersion.objects.get(), changed_on="令和5年1月1日", purpose="変更後の目的")
    carry_on(change, "decided")
    for code in (*CODES.values(), "partners"):
        header, *rows = exported(code)
        assert outcomes(bring(code, header, *rows)) == ["same"] * len(rows) != [], code
    client.force_login(person(Role.OFFICE))
    content = client.get(reverse(LINKAGE.list_page), {"as_of": "R4.7.1", "export": "csv-utf8", "items": "all"}).content
    _, before_the_change = importing.check(registers.get("linkages"), importing.read("a.csv", content), today=TODAY)
    assert outcomes(before_the_change.drafts) == ["same"]
    header, row = exported("linkages")
    row[header.index("結合の形態")] = "専用線"
    assert "表からは変更できません" in bring("linkages", header, row)[0].faults[0].message


@pytest.mark.both_engines
def test_the_queries_grow_with_batches_not_with_rows():
    def queries(numbers):
        with CaptureQueriesContext(connection) as captured:
            bring("outsourcings", HEADER, *([TAX, "収納課", f"作業{n}", f"見本{n}社", "R3.4.1"] for n in numbers))
        return len([query for query in captured if not query["sql"].startswith("INSERT")])

    queries([0])
    assert queries([1, 2]) == queries(range(3, 33))
    assert OUTSOURCING.model.history.count() == Partner.history.count() == 33


def test_partners_are_merged_by_name_and_renamed_by_id():
    header = ["名称", "住所"]
    rows = [["見本印刷株式会社", ""], ["見本印刷㈱", "見本町1-1"], ["見本データ", ""]]
    assert outcomes(bring("partners", header, *rows)) == ["new", "same", "new"]
    assert outcomes(bring("partners", header, *rows)) == ["same"] * 3
    assert outcomes(bring("partners", header, ["見本社", "甲町"], ["見本 社", "乙町"])) == ["new", "wrong"]
    key = str(Partner.objects.get(address="見本町1-1").pk)
    for row, outcome in ((["別の会社", "別町"], "wrong"), (["見本データ", "見本町1-1"], "wrong"),
                         (["見本ホールディングス", "見本町1-1"], "changed")):  # fmt: skip
        assert outcomes(bring("partners", ["管理番号", *header], [key, *row])) == [outcome]
    assert [row["name"] for row in Partner.objects.get(pk=key).former_names] == ["見本印刷株式会社"]
    assert outcomes(bring("partners", header, *rows)) == ["same"] * 3


def test_an_import_that_renames_a_partner_names_its_sheets(section):
    bring("outsourcings", HEADER, ROW)
    partner = Partner.objects.get()
    header = ["管理番号", "名称", "旧名称"]
    remarks = notes(bring("partners", header, [str(partner.pk), "見本ホールディングス", partner.name]))
    assert all(words in remarks for words in ("見本印刷株式会社", "見本ホールディングス", "収納課の外部委託"))


def test_an_administrator_cannot_change_a_partners_address_by_an_import(tmp_path):
    bring("partners", ["名称", "住所"], ["見本印刷株式会社", "見本町1-1"])
    table = tmp_path / "a.csv"
    table.write_text("名称,住所\n見本印刷株式会社,別町2-2\n")
    admin = person(Role.ADMIN)
    with nothing_written(), pytest.raises(CommandError, match="「相手方の名称・住所の変更」はできません"):
        call_command("import_register", "partners", str(table), "--as", admin.username, stdout=io.StringIO())


def test_the_preview_of_a_renaming_shows_a_departments_draft_to_the_office_alone(client):
    bring("partners", ["名称"], ["見本印刷株式会社"])
    partner = Partner.objects.get()
    factories.draft(OUTSOURCING, partner_name=partner.name, subject="検討中の封入")
    table = f"管理番号,名称,旧名称\n{partner.pk},見本ホールディングス,{partner.name}\n".encode()
    client.force_login(person(Role.OFFICE))
    upload(client, table, "a.csv", code="partners")
    url = ImportRun.objects.get().get_absolute_url()
    assert "検討中の封入" in client.get(url).text
    client.force_login(person(Role.ADMIN))
    assert "検討中の封入" not in client.get(url).text


def test_a_partner_with_a_similar_name_is_offered_for_matching():
    bring("outsourcings", HEADER, ROW)
    row = [INSURANCE, "収納課", "入力", "見本印刷", "R4.4.1"]
    [asked, _] = bring("outsourcings", HEADER, row, ["", *row[1:]])
    assert [(one.value, one.choices) for one in asked.unknown] == [("見本印刷", ["見本印刷株式会社"])]
    bring("outsourcings", HEADER, row, values={"委託先": {"見本印刷": "見本印刷株式会社"}})
    assert Partner.objects.count() == 1


def test_a_period_and_a_partner_are_read_from_the_cells_that_offices_write():
    header = [*HEADER, "終了年月日", "委託先の住所"]
    rows = [
        [TAX, "収納課", "保守", "見本電算㈱\n見本市本町1-1", "自 R3.4.1\n至 R4.3.31", "", ""],
        [TAX, "収納課", "点検", "見本点検㈱（見本市本町2-2）", "R3.4.1から", "9月30日まで", "見本市本町3-3"],
        [TAX, "収納課", "配送", "見本配送㈱", "H30.4.1～（毎年度更新）", "", ""],
    ]
    drafts = bring("outsourcings", header, *rows)
    read = [(one.values["partner_name"], one.values["partner_address"], one.values["end"].end) for one in drafts]
    assert read == [
        ("見本電算㈱", "見本市本町1-1", date(2022, 3, 31)),
        ("見本点検㈱", "見本市本町3-3", date(2021, 9, 30)),
        ("見本配送㈱", "", None),
    ]
    unused = [remark.facts["unused"] for one in drafts for remark in one.remarks if remark.facts]
    assert unused == ["見本市本町2-2", "毎年度更新"]
    assert outcomes(bring("outsourcings", header, *rows)) == ["same"] * 3
    (partner,) = bring("partners", ["名称"], ["見本電算株式会社　見本市本町1-1"])
    assert (partner.is_new, partner.target("address")) == (False, "見本市本町1-1")


def test_a_table_does_not_put_another_company_over_the_facts_of_the_former_one():
    bring("outsourcings", [*HEADER, "前回の実地検査日"], [*ROW, "R5.9.1"])
    key = str(OutsourcingVersion.objects.get().outsourcing_id)
    header = ["管理番号", *HEADER]
    (refused,) = bring("outsourcings", header, [key, *ROW[:3], "株式会社見本データ", ROW[4]])
    assert "変更の案件を作成" in refused.faults[0].message
    similar = [key, *ROW[:3], "見本印刷所株式会社", ROW[4]]
    with rolled_back():  # A page waits for the answer to a question, even with leave to correct.
        (asked,) = bring("outsourcings", header, similar, corrects=True)
    assert ["表記の訂正" in question.message for question in asked.questions] == [True]


def test_a_command_takes_a_respelt_contractor_for_the_same_company_and_warns(tmp_path):
    bring("outsourcings", [*HEADER, "前回の実地検査日"], [*ROW, "R5.9.1"])
    row = [str(OutsourcingVersion.objects.get().outsourcing_id), *ROW[:3], "見本印刷所株式会社", ROW[4]]
    file = tmp_path / "a.csv"
    file.write_bytes(csv_bytes(["管理番号", *HEADER], [row], "utf-8").content)
    both_names = "「見本印刷所株式会社」は、「見本印刷株式会社」の表記の訂正"
    with nothing_written():
        answer, code = run("outsourcings", file, "--strict")
    assert (code, [both_names in error["message"] for error in answer["errors"]]) == (1, [True])
    for flags in ([], ["--strict", "--correct-by-id"], ["--strict", "--accept", "委託先"]):
        with rolled_back():
            answer, code = run("outsourcings", file, *flags)
            stored = OutsourcingVersion.objects.get()
        assert (code, sum(both_names in note["message"] for note in answer["notes"])) == (0, 1), flags
        assert stored.partner_name == "見本印刷所株式会社"
