"""A town's register with columns of its own comes in, changes, prints, goes out and comes in again."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from nerima_core.exchange.models import ImportRun
from nerima_core.history.write_context import SYSTEM
from registry.activities.models import ActivityVersion, CustomField
from registry.filing.procedure import transitions
from tests.exchange.conftest import table
from tests.file_register import factories as files
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import fold, text_of
from tests.registry.custom_fields.factories import custom_field, edit_field, send

pytestmark = pytest.mark.django_db

HEADER = [
    "事務の名称",
    "担当課",
    "登録年月日",
    "事務の目的",
    "対象者",
    "管理責任者",
    "保存期間",
    "廃棄方法",
    "根拠法令",
]
ROWS = [
    [
        "見本の収納事務",
        "収納課",
        "R5.4.1",
        "町税の収納",
        "納税者",
        "収納課長",
        "5年",
        "裁断、溶解",
        "見本条例\n見本規則",
    ],
    ["見本の相談事務", "収納課", "R5.4.1", "納付の相談", "相談者", "収納課長", "10年", "□裁断　■溶解", ""],
    ["見本の還付事務", "収納課", "R5.4.1", "過誤納の還付", "納税者", "収納課長", "同上", "－", "見本要綱"],
]


def upload(client, content, name="登録簿.csv", register="registry"):
    client.post(reverse("import_register", args=[register]), {"file": SimpleUploadedFile(name, content)})
    return ImportRun.objects.latest("pk")


def outcome(run):
    run.refresh_from_db()
    return run.status, run.new, run.changed, run.same


def keep(client, run, heading, kind):
    page = client.get(reverse("view_import", args=[run.pk]))
    assert "独自項目として追加" in page.text
    (key,) = (question["key"] for question in page.context["unplaced"] if question["heading"] == heading)
    answer = {"question": key, "answer": "keep", "custom_kind": kind}
    return client.post(reverse("answer_import_question", args=[run.pk]), answer)


def confirm(client, run):
    client.post(reverse("confirm_import", args=[run.pk]))
    return outcome(run)


def texts(version):
    version.refresh_from_db()
    return [field.text_in(version.custom_values) for field in CustomField.objects.all()]


@pytest.mark.both_engines
def test_a_towns_register_comes_back_without_a_difference(office):
    DepartmentFactory(name="収納課")
    later = timezone.localdate() + timedelta(days=30)
    run = upload(office, table(*ROWS, header=HEADER))
    for heading, kind in {"保存期間": "single", "廃棄方法": "multiple", "根拠法令": "text"}.items():
        assert keep(office, run, heading, kind).status_code == 303
    assert confirm(office, run) == ("applied", 3, 0, 0)
    first, second, third = ActivityVersion.objects.order_by("pk")
    assert texts(first) == ["5年", "裁断、溶解", "見本条例\n見本規則"]
    assert (texts(second), texts(third)) == (["10年", "溶解", ""], ["10年", "", "見本要綱"])

    period = CustomField.objects.get(label="保存期間")
    send(
        office,
        reverse("revise_activity", args=[first.pk], query={"cell": period.name}),
        starts_on=later,
        reason="改正",
        **{period.name: "c2"},
    )
    change = transitions.register(transitions.submit(first.replaced_by.get(), actor=SYSTEM), on=later, actor=SYSTEM)
    printed = fold(text_of(office.get(reverse("print_activity", args=[change.pk])).getvalue()))
    assert "保存期間10年廃棄方法裁断、溶解" in printed.replace(fold("（庁内用）"), "")
    assert printed.count("庁内用") == 3

    exports = {}
    for code, suffix, day in (("xlsx", "xlsx", timezone.localdate()), ("csv-cp932", "csv", later)):
        content = office.get(reverse("activity_list"), {"export": code, "items": "all", "as_of": day}).getvalue()
        exports[f"出力.{suffix}"] = content
        assert outcome(upload(office, content, f"出力.{suffix}")) == ("ready", 0, 0, 3)

    assert edit_field(office, period, label="保存年限", option_c1="五年").status_code == 303
    for name, content in {**exports, "登録簿.csv": table(*ROWS, header=HEADER)}.items():
        assert outcome(upload(office, content, name)) == ("ready", 0, 0, 3), name

    unknown = upload(office, table([*ROWS[2][:6], "永年"], header=HEADER[:7]))
    assert "マスタ管理の「独自項目」で追加" in office.get(reverse("view_import", args=[unknown.pk])).text

    unaware = table([*ROWS[2][:3], "還付と充当", "R6.4.1"], header=[*HEADER[:4], "変更年月日"])
    assert confirm(office, upload(office, unaware)) == ("applied", 0, 1, 0)
    assert texts(third.replaced_by.get()) == ["10年", "", "見本要綱"]


def test_a_column_that_cannot_be_a_choice_is_refused_and_kept_as_a_text(office):
    old = custom_field("file")
    version = files.registered_file(**{old.name: "見本条例"})
    files.published(files.counted(version, "2,000人"))
    place = "本庁舎の地下にある書庫。" * 6
    row = [version.name, version.department.full_name, str(version.registered_on), place]
    run = upload(office, table(row, header=["ファイル名", "所管課", "登録年月日", "保管場所"]), register="files")

    assert "「文字を入力」にしてください" in keep(office, run, "保管場所", "single").text
    assert send(office, reverse("import_columns", args=[run.pk]), column_3="*").status_code == 303

    assert confirm(office, run) == ("applied", 0, 1, 0)
    assert texts(version) == ["見本条例", place]


def upload_media(client, *cells):
    DepartmentFactory(name="収納課")
    rows = [[*row[:6], cell] for row, cell in zip(ROWS, cells, strict=False)]
    return upload(client, table(*rows, header=[*HEADER[:6], "廃棄方法"]))


def test_several_choices_keep_every_part(office):
    custom_field("activity", "廃棄方法", "multiple", ["裁断", "溶解", "消去", "消去・破壊"])
    run = upload_media(office, "裁断／消去・破壊", "細断・溶解", "両方")
    page = reverse("import_values", args=[run.pk])
    assert [asked["value"] for asked in office.get(page).context["form"].asked] == ["細断", "両方"]
    assert send(office, page, value_0="裁断", value_1="溶解、焼却").status_code == 422
    assert send(office, page, value_0="裁断", value_1="溶解、消去").status_code == 303

    assert confirm(office, run) == ("applied", 3, 0, 0)
    stored = [texts(version) for version in ActivityVersion.objects.order_by("pk")]
    assert stored == [["裁断、消去・破壊"], ["裁断、溶解"], ["溶解、消去"]]


def test_an_open_column_becomes_a_field_with_each_part_as_a_choice(office):
    run = upload_media(office, "裁断・溶解", "溶解／消去（HDD・SSD）")
    page = reverse("view_import", args=[run.pk])
    assert "列「廃棄方法」は取り込みません" not in office.get(page).text
    assert "列「廃棄方法」の入力方法を選択してから" in keep(office, run, "廃棄方法", "").text

    keep(office, run, "廃棄方法", "multiple")
    assert "この項目の「公表する」" in office.get(page).text
    assert list(CustomField.objects.get().option_labels.values()) == ["裁断", "溶解", "消去（HDD・SSD）"]


@pytest.mark.parametrize("kind", ["single", "multiple"])
def test_a_retired_choice_comes_back_unchanged_and_is_given_to_no_other_row(kind, office):
    DepartmentFactory(name="収納課")
    field = custom_field(label="保存期間", kind=kind, choices=["5年", "10年"])
    stored = table(ROWS[0][:7], ROWS[1][:7], header=HEADER[:7])
    assert confirm(office, upload(office, stored))[1] == 2
    edit_field(office, field, retired_options=["c1"])
    assert outcome(upload(office, stored))[1:] == (0, 0, 2)
    for row in ROWS[1:]:
        run = upload(office, table([*row[:6], "5年"], header=HEADER[:7]))
        assert outcome(run)[1:] == (0, 0, 0)
        assert "「5年」は、使用を終了した選択肢です" in office.get(reverse("view_import", args=[run.pk])).text
