"""業務登録票: the official sheet, its text, its page, and who may print it."""

from datetime import date, timedelta

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from registry.activities.collecting import FormEntry, edit_collecting_forms
from registry.activities.kinds import ItemKind
from registry.activities.links import BOXES
from registry.activities.services import (
    abolish_activity,
    register_activity,
    request_activity_abolition,
    revise_activity,
)
from registry.activities.transfers.services import transfer_activity
from registry.filing.procedure import transitions
from registry.filing.states import FilingStatus
from registry.records.sheets.kinds import LINKAGE
from tests.file_register.factories import registered_file
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, pages_of, text_of
from tests.records.factories import decided, reported
from tests.registry.factories import activity_draft, change_of, registered_activity, submitted_change_of
from tests.registry.small_ward import SmallWard
from tests.wards import shared

pytestmark = pytest.mark.django_db
TODAY = date(2024, 4, 1)
FULL = {
    "number_as_printed": "（1309-14）",
    "item_kinds": [kind.value for kind in ItemKind],
    "collected_from": ["person", "others"],
    "collection_note": "保護者",
    "has_sensitive": True,
    "has_deceased": False,
}
_rows, ward = shared(lambda: SmallWard(with_layouts=True))


def printed(version):
    sheet = sheets.get("activity")
    return output.print_rows(sheet, [sheet.queryset().get(pk=version.pk)], today=TODAY, allow_missing=False)


def text(version):
    """What the sheet says, read from its HTML."""
    sheet = sheets.get("activity")
    row = sheet.queryset().get(pk=version.pk)
    sheet.complete([row], TODAY)
    fragment = sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=TODAY))
    return fold(html.fromstring(fragment).text_content())


@pytest.fixture
def full(ward):
    """A business with everything filled in, changed once and abolished."""
    draft = activity_draft(ward.department, **FULL)
    forms = [FormEntry("教育相談申込書", "令和4年4月版", "氏名、住所")]
    draft = edit_collecting_forms(draft, entries=forms, lock=draft.lock, actor=SYSTEM)
    first = register_activity(transitions.submit(draft, actor=SYSTEM), on=date(2021, 4, 1), actor=SYSTEM)
    changed = register_activity(submitted_change_of(first, persons="約1,300人"), on=date(2022, 4, 1), actor=SYSTEM)
    return abolish_activity(changed, on=date(2023, 4, 1), reason="事業の終了のため", actor=SYSTEM)


def test_prints_every_box_in_the_order_of_the_form_on_one_page(full):
    kinds = "".join(f"☑{kind.label}" for kind in ItemKind)
    expected = (
        "業務登録票"
        "業務登録番号130914業務の名称児童生徒指導上の課題対応に関する業務"
        "業務の目的児童生徒の指導上の課題に対応する。所管課名区民部学校教育支援センター"
        "個人情報保護管理責任者学校教育支援センター所長対象者(個人の範囲)区立小中学校の児童生徒"
        f"対象者の人数約1,300人記録項目の種別{kinds}記録項目氏名、住所、生年月日"
        "収集の方法☑本人から☑本人以外から(保護者)収集に用いる帳票教育相談申込書(令和4年4月版):氏名、住所"
        "記録の媒体文書要注意情報☑あり□なし死者に関する情報□あり☑なし"
        "業務の開始年月日平成12年4月1日登録年月日令和3年4月1日変更年月日令和4年4月1日廃止年月日令和5年4月1日"
        "外部委託□有☑無目的外利用□有☑無外部提供□有☑無電算結合□有☑無個人情報ファイル□有☑無"
    )
    pdf = printed(full)
    assert fold(text_of(pdf)) == fold(f"{expected}失効(令和5年3月31日まで有効)")
    assert len(pages_of(pdf)) == 1


def test_of_a_draft_prints_blank_dates_and_empty_boxes(ward):
    draft = activity_draft(ward.department, item_kinds=[], collected_from=[], has_sensitive=None, started_on="")
    content = text(draft)
    assert "☑" not in content
    assert "業務の開始年月日年月日登録年月日年月日変更年月日年月日廃止年月日年月日外部委託" in content
    assert content.endswith("電算結合□有□無個人情報ファイル□有□無")


def test_leaves_a_box_blank_whose_records_are_not_kept_here(ward):
    version = registered_activity(ward.department)
    Ward(name="練馬区", modules_off="outsourcing inspections").save_as(SYSTEM, action="choose_modules")
    assert "外部委託□有□無目的外利用□有☑無" in text(version)


def test_says_which_links_the_business_has_on_its_day(ward):
    version = registered_activity(ward.department, number_as_printed="1309-14")
    reported(activity_number="1309-14")  # until 2022-03-31
    decided(LINKAGE, activity_number="1309-14")
    registered_file(ward.department, activities=[version.activity])
    expected = "外部委託□有☑無目的外利用□有☑無外部提供□有☑無電算結合☑有□無個人情報ファイル☑有□無"
    assert text(version).endswith(expected)
    abolish_activity(version, on=date(2022, 4, 1), reason="事業の終了のため", actor=SYSTEM)
    # A version that has ended speaks of its last day.
    assert text(version).endswith("外部委託□有☑無目的外利用☑有□無外部提供□有☑無電算結合□有☑無個人情報ファイル□有☑無")


def test_a_coming_business_has_the_file_that_begins_with_it(ward):
    first = timezone.localdate() + timedelta(days=60)
    version = registered_activity(ward.department, first)
    registered_file(ward.department, first, activities=[version.activity])
    change = revise_activity(version, reason="項目の追加", starts_on=first, actor=ward.people["担当"])
    page = ward.client("担当").get(reverse("view_activity", args=[version.activity_id])).context["page"]
    ticked = ["個人情報ファイル☑有□無" in text(one) for one in (version, change)]
    assert (ticked, page.links[-1].number) == ([True, True], 1)


def test_prints_without_the_links_where_the_layout_has_no_rows_for_them(ward):
    (layout,) = SheetLayout.objects.filter(code="activity", valid_from=None)
    for box in BOXES:
        del layout.wording["labels"][box]
    layout.save_as(SYSTEM, action="edit_reference")
    assert text(registered_activity(ward.department)).endswith("廃止年月日年月日")


def test_many_completed_sheets_take_one_statement(django_assert_num_queries, ward):
    sheet = sheets.get("activity")
    for _ in range(3):
        registered_activity(ward.department)
    rows = list(sheet.queryset())
    with django_assert_num_queries(1):
        sheet.complete(rows, TODAY)


@pytest.mark.parametrize(
    ("typed", "paper"),
    [
        ("H12.4", "平成12年4月"),
        ("平成12年4月1日", "平成12年4月1日"),
        ("R3年度", "令和3年度"),
        ("昭和60年ごろ", "昭和60年ごろ"),
        ("S60頃", "昭和60年頃"),
        ("平成12年4月1日（土）頃", "平成12年4月1日頃"),
    ],
)
def test_prints_the_start_as_far_as_it_is_known(typed, paper, ward):
    assert f"業務の開始年月日{paper}登録年月日" in text(activity_draft(ward.department, started_on=typed))


def test_the_first_version_keeps_its_own_dates(ward):
    first = registered_activity(ward.department)
    change_of(first)
    assert "登録年月日令和3年4月1日変更年月日年月日" in text(first)


def test_a_request_for_abolition_keeps_the_last_change_and_says_what_it_asks_for(ward):
    first = registered_activity(ward.department)
    day, clerk = date(2022, 4, 1), person(Role.CLERK, ward.department)
    second = register_activity(submitted_change_of(first), on=day, registered_on=day, actor=SYSTEM)
    request = request_activity_abolition(second, on=date(2099, 4, 1), reason="事業の終了", actor=clerk)
    assert "変更年月日令和4年4月1日廃止年月日令和81年4月1日" in text(request)
    assert sheets.get("activity").standing(request, TODAY) == "効力なし（廃止の申請）"
    transitions.withdraw(request, reason="継続のため", actor=clerk)
    assert "変更年月日令和4年4月1日廃止年月日年月日" in text(request)


def test_many_sheets_ask_no_more_statements_than_one(django_assert_num_queries, ward):
    sheet = sheets.get("activity")
    for _ in range(3):
        registered_activity(ward.department)
    with django_assert_num_queries(2):
        assert len([sheet.values(row) for row in sheet.queryset()]) == 3


def test_an_old_answer_stays_under_its_question_after_a_transfer_and_an_abolition(ward):
    version = registered_activity(ward.department, has_sensitive=False)
    transfer_activity(version, department=DepartmentFactory(), on=TODAY, reason="移管", actor=SYSTEM)
    moved = version.replaced_by.get()
    assert ("要注意情報" in text(moved), "要配慮" in text(moved), "仮" in text(moved)) == (True, False, False)
    abolish_activity(moved, on=date(2025, 4, 1), reason="事業の終了のため", actor=SYSTEM)
    assert ("要注意情報" in text(moved), "要配慮" in text(moved)) == (True, False)


@pytest.mark.parametrize(
    ("who", "status", "code"),
    [
        ("担当", "draft", 200),
        ("他課の担当", "draft", 404),
        ("他課の担当", "registered", 200),
    ],
)
def test_page_prints_for_who_may_see_the_version(who, status, code, ward):
    version = (
        registered_activity(ward.department) if status == FilingStatus.REGISTERED else activity_draft(ward.department)
    )
    answer = ward.client(who).get(reverse("print_activity", args=[version.pk]))
    assert answer.status_code == code
    if code == 200:
        assert (answer["Content-Type"], answer.content[:5]) == ("application/pdf", b"%PDF-")


def test_page_asks_first_when_a_character_has_no_shape(ward):
    version = registered_activity(ward.department, name="業務\U0001f600")
    client, url = ward.client("担当"), reverse("print_activity", args=[version.pk])
    assert client.get(url).status_code == 422
    assert "業務〓" in fold(text_of(client.get(url, {"allow_missing": "1"}).content))


def test_command_lists_and_prints_a_business(tmp_path, capsys, ward):
    number = registered_activity(ward.department).pk
    call_command("print_sheet", "--list", "activity")
    assert f'"id": {number}' in capsys.readouterr().out
    call_command("print_sheet", "activity", str(number), out=tmp_path / "sheet.pdf")
    assert "業務登録票" in fold(text_of((tmp_path / "sheet.pdf").read_bytes()))


def test_the_note_on_the_collection_stands_at_the_ticked_box(ward):
    draft = activity_draft(ward.department, collected_from=["person"], collection_note="予約フォーム")
    assert "☑本人から(予約フォーム)□本人以外から収集に" in text(draft)
