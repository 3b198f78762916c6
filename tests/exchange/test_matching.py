"""Matching the columns and values of a file, on the pages and by flags; and what must not be overwritten."""

import json
from io import StringIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse

from nerima_core.exchange.models import ImportRun, RunState
from nerima_core.organization.models import Department, Role
from registry.activities.models import ActivityVersion
from tests.exchange.conftest import table
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db
HEAD = ["業務の名称", "所管課", "登録年月日"]
ROW = ["見本ファイルの管理", "収納課", "H28.4.1"]
_rows, section = shared(lambda: DepartmentFactory(name="収納課"))


@pytest.fixture
def run(section, tmp_path):
    def call(header, *rows, code="registry", flags=()):
        path, out = tmp_path / "台帳.csv", StringIO()
        path.write_bytes(table(*rows, header=header))
        try:
            call_command("import_register", code, str(path), *flags, stdout=out)
        except SystemExit as leaving:
            assert leaving.code == 1  # noqa: PT017
        return json.loads(out.getvalue())

    return call


def test_the_pages_match_a_file_once_and_remember_it(section, sign_in):
    client = sign_in(person(Role.OFFICE, section))

    def upload(*names):
        files = [
            SimpleUploadedFile(f"{name}.csv", table([name, "税収課"], header=["業務の名前", "担当課"]))
            for name in names
        ]
        response = client.post(reverse("import_register", args=["registry"]), {"file": files})
        pk = ImportRun.objects.latest("pk").pk
        assert response["Location"] == reverse("view_import", args=[pk])
        return reverse("import_columns", args=[pk])

    columns = upload("見本A", "見本B")
    form = client.get(columns).context["form"]
    assert (form["column_0"].value(), form.needed) == ("業務の名称", {"set_registered_on"})
    said = {"column_0": "業務の名称", "column_1": "所管課", "sheets": ["見本A.csv", "見本B.csv"]}
    refused = client.post(columns, said | {"set_registered_on": "5.4.1"})
    assert (refused.status_code, "元号がありません" in refused.text) == (422, True)
    values = client.post(columns, said | {"set_registered_on": "R5.4.1"})["Location"]
    assert [(one["value"], one["rows"]) for one in client.get(values).context["form"].asked] == [("税収課", 2)]
    assert client.post(values, {"value_0": "納税課"}).status_code == 422
    preview = client.get(client.post(values, {"value_0": "収納課"})["Location"]).text
    assert "「見本B.csv」の2" in preview
    assert preview.count("R5.4.1\n") == 2
    first = ImportRun.objects.get()
    client.post(reverse("confirm_import", args=[first.pk]))
    assert sorted(ActivityVersion.objects.values_list("name", "department")) == [
        ("見本A", section.pk),
        ("見本B", section.pk),
    ]
    assert client.get(columns).status_code in (403, 409)

    columns = upload("見本C")
    assert client.get(columns).context["form"].needed == {"set_registered_on"}
    client.post(columns, said | {"set_registered_on": "R5.4.1"})
    assert ImportRun.objects.latest("pk").status == RunState.READY


def test_flags_say_what_the_pages_say(run):
    flags = ["--map", "件名=業務の名称", "--set", "登録日=R5.4.1", "--match", "所管課:税収課=収納課"]
    answer = run(["件名", "所管課", "メモ"], ["見本", "税収課", "控え"], flags=flags)
    assert answer["read"][0]["values"] == {"業務の名称": "見本", "所管課": "区民部 収納課", "登録年月日": "2023-04-01"}
    assert answer["left_aside"] == ["メモ"]
    assert {note["column"] for note in answer["notes"]} == {"所管課", "メモ", "登録年月日"}


@pytest.mark.parametrize("flag", [("--map", "ない見出し=所管課"), ("--set", "ない列=1"), ("--set", "登録年月日")])
def test_a_misspelt_flag_is_a_wrong_call(run, flag):
    with pytest.raises(CommandError) as refusal:
        run(HEAD, ROW, flags=flag)
    assert refusal.value.returncode == 2


def test_nothing_is_overwritten_by_accident(run):
    run(HEAD, ROW)
    key = str(ActivityVersion.objects.get().activity_id)
    assert run(HEAD, ["見本ﾌｧｲﾙ\nの　管理", *ROW[1:]])["same"] == 1
    assert run(HEAD[:2], ROW[:2], flags=["--set", "登録年月日=R5.4.1"])["same"] == 1
    other = (["管理番号", "業務の名称", "登録年月日"], [key, "別の業務", "H20.4.1"])
    given = ["--dry-run", "--set", "所管課=収納課"]
    [error] = run(*other, flags=given)["errors"]
    assert (error["column"], "見本ファイルの管理" in error["message"]) == ("管理番号", True)
    assert run(["管理番号", *HEAD], [key, "別の業務", "収納課", "H20.4.1"])["wrong"] == 1
    assert run(*other, flags=[*given, "--own-ids"])["new"] == 1
    assert run(*other, flags=[*given, "--correct-by-id"])["changed"] == 1


@pytest.mark.parametrize(
    ("typed", "is_found"),
    [
        ("区民部収納課管理係", True),
        ("見本市 区民部 収納課（納税担当）", True),
        ("区長 収納課", True),
        ("教育部 収納課", False),
        ("収納課・税務課", False),
        ("税務課・収納課", False),
        ("国保収納課", False),
    ],
)
def test_a_section_is_found_with_its_neighbours_but_not_guessed(run, typed, is_found):
    answer = run(HEAD, ["見本", typed, "H28.4.1"], flags=["--dry-run"])
    assert (answer["new"], answer["wrong"]) == (is_found, not is_found)


def test_a_chart_brings_each_unit_once_and_again_changes_nothing(run):
    chart = [
        ["見本局", "見本部", "見本課", "一係"],
        ["", "", "見本課", "二係"],
        ["", "", "別課", ""],
        ["－", "区民部", "窓口課", ""],
    ]
    assert run(["局", "部", "課", "係"], *chart, code="departments")["new"] == 5
    paths = {" ".join(unit.name for unit in row.lineage) for row in Department.objects.sections()}
    assert paths >= {"見本課 見本部 見本局 区長", "別課 見本部 見本局 区長", "窓口課 区民部 区長"}
    again = run(["局", "部", "課", "係"], *chart, code="departments")
    assert (again["same"], again["rows"]) == (3, 3)


def test_a_count_without_a_day_is_counted_once(run):
    file = (["ファイル名", "所管課", "登録年月日", "本人の数"], [*ROW, "1234"])
    assert "取込みの日" in run(*file, code="files")["notes"][0]["message"]
    assert run(*file, code="files")["same"] == 1
