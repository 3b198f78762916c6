"""The review page and the flags that answer its questions."""

import os
import subprocess
import sys

import pytest
from django.conf import settings
from django.urls import reverse
from lxml import html

from nerima_core.exchange.models import ImportReading, ImportRow, ImportRun, ImportSheetPart, RunState
from nerima_core.organization.models import Department, Role
from registry.activities.models import ActivityVersion
from tests.exchange.test_import_command import run as command
from tests.exchange.test_import_register import upload
from tests.exchange.test_reading import HEAD, book
from tests.organization.factories import DepartmentFactory, person
from tests.registry.factories import registered_activity
from tests.wards import shared

pytestmark = pytest.mark.django_db
DAY = "R3.4.1"


def build():
    section = DepartmentFactory(name="収納課")
    return section, DepartmentFactory(name="税務課", parent=section.parent), person(Role.OFFICE, section)


_rows, ward = shared(build)


class Page:
    """The review of one file, as a browser without JavaScript uses it."""

    def __init__(self, client, rows=None):
        self.client = client
        if rows:
            upload(client, book(rows)[1], "台帳.xlsx")
        self.pk = ImportRun.objects.latest("pk").pk
        self.open(reverse("view_import", args=[self.pk]))

    @property
    def run(self):
        return ImportRun.objects.get(pk=self.pk)

    def open(self, url):
        self.tree = html.fromstring(self.client.get(url).text)

    def texts(self, path):
        return [" ".join(one.text_content().split()) for one in self.tree.xpath(path)]

    def follow(self, words):
        self.open(self.tree.xpath(f"{QUESTIONS}//a[contains(., '{words}')]/@href")[0])

    def press(self, words, within="//main", **typed):
        button = self.tree.xpath(f"{within}//button[contains(., '{words}')]")[0]
        form = next(button.iterancestors("form"))
        data = (
            dict(form.form_values()) | typed | ({button.get("name"): button.get("value")} if button.get("name") else {})
        )
        answer = self.client.post(form.action, data)
        if answer.status_code == 303:
            self.open(answer["Location"])
        else:
            self.tree = html.fromstring(answer.text)
        return answer.status_code

    def fates(self):
        return self.texts("//ul[@class='legend']/li")


@pytest.fixture
def review(ward, sign_in):
    client = sign_in(ward[2])
    return lambda *rows: Page(client, rows)


@pytest.fixture
def dry_run(ward, tmp_path):
    def call(rows, *flags, code="registry"):
        (tmp_path / "a.xlsx").write_bytes(book(rows)[1])
        return command(code, tmp_path / "a.xlsx", *flags)

    return call


QUESTIONS = "//div[@class='asks']/section"


def test_the_import_waits_until_every_cell_has_a_fate(review):
    stray = ["", "", "", "", "R5.4.1"]
    page = review(
        ["一覧"], [*HEAD, "メモ", "廃止年月日"], ["甲", "収納課", DAY, "控え"], stray, ["乙", "税務課", DAY], stray
    )
    assert page.fates() == ["取込み 6", "見出し 5", "除外 1", "未処理 3"]
    assert page.texts("//h2[@id='h-questions']") == ["確認が必要 2件"]
    page.press("前の行の続き", QUESTIONS)
    assert (page.run.status, page.run.new) == (RunState.ASKING, 2)
    page.client.post(reverse("confirm_import", args=[page.pk]))
    assert not ActivityVersion.objects.exists()
    assert page.press("確定", QUESTIONS) == 422
    page.press("確定", QUESTIONS, choice="業務の目的")
    assert page.fates() == ["取込み 9", "見出し 5", "除外 1", "未処理 0"]
    page.press("元に戻す")
    assert page.run.status == RunState.ASKING
    page.press("取込先を保存", target_3="-")
    page.press("この内容で取り込む")
    assert [(one.name, one.purpose, str(one.abolished_on)) for one in ActivityVersion.objects.order_by("pk")] == [
        ("甲", "", "2023-04-01"), ("乙", "", "2023-04-01"),
    ]  # fmt: skip


def test_a_value_is_corrected_for_one_row_or_all_alike_and_only_the_file_keeps_the_old_one(review, ward):
    page = review(HEAD, ["甲", "収納課", "読めない日"], ["乙", "収納課", "読めない日"], ["丙", "収納課", "R4.4.1"])
    page.follow("修正")
    assert page.texts("//td[@class='edit']//p[last()]") == ["ファイルの値（C2）：「読めない日」"]
    assert page.press("同じ値", "//td", text="R3.4\x07") == 422
    page.press("同じ値", "//td", text=DAY)
    assert page.texts("//tr[@id='line-3']/td[4]") == ["R3.4.1 修正済（ファイルの値：読めない日）"]
    page.open(page.tree.xpath("//tr[@id='line-4']/td[3]/a/@href")[0])
    page.press("確定", "//td", choice="区民部 税務課")
    page.press("この内容で取り込む")
    stored = ActivityVersion.objects.order_by("pk").values_list("department", "registered_on__year")
    assert list(stored) == [(ward[0].pk, 2021), (ward[0].pk, 2021), (ward[1].pk, 2022)]
    reasons = [row.history_change_reason for row in page.run.history.all()]
    assert "台帳.xlsx：2行目（同じ値の行を含む）の登録年月日を修正" in reasons
    tables = (ImportRun.history, ImportRow.objects, ImportReading.objects, ImportSheetPart.objects)
    assert "読めない日" not in str([list(table.values()) for table in tables])


def test_a_layout_that_the_reader_does_not_know_is_remembered(review):
    def rows(*names):
        return [["件の名", *names], ["係の属", "収納課"], ["始めの日", *[DAY] * len(names)]]

    page = review(*rows("甲", "乙", "丙"))
    assert (page.press("下へ引き継ぐ", range="2行目"), page.tree.xpath("//input[@name='range']/@value")[0]) == (
        422,
        "2行目",
    )
    page.press("行と列を入れ替える", range="")
    page.press("下へ引き継ぐ", range="B2:D2")
    for label in HEAD:
        page.press("確定", QUESTIONS, choice=label)
    assert (page.run.status, page.run.new) == (RunState.READY, 3)
    again = review(*rows("丁", "戊", "己", "庚", "辛"))
    assert (again.run.status, again.run.new) == (RunState.READY, 5)


FORMS = {
    "one heading": [["事務の名称", "見本講座の受付事務"], ["ねらい", "受講者を決める"], ["書き留める事柄", "氏名"]],
    "long labels": [["事務の名称", "受付事務"], ["取り扱うねらい", "案内"], ["書き留める事柄", "氏名"]],
    "two a row": [["事務の名称", "受付事務", "担当課", "収納課"], ["ねらい", "案内", "書き留める事柄", "氏名"]],
}


@pytest.mark.parametrize("name", FORMS)
def test_a_form_with_few_known_headings_is_never_stored_as_a_list_unasked(dry_run, name):
    given = ["--set", "所管課=収納課", "--set", f"登録年月日={DAY}"]
    answer, code = dry_run(FORMS[name], *given)
    assert (code, "表の形" in answer["questions"][0]["message"]) == (1, True)
    answer, code = dry_run(FORMS[name], *given, "--apply", "form=")
    assert (code, [row["values"]["業務の名称"] for row in answer["read"]]) == (0, [FORMS[name][0][1]])


def test_a_list_whose_columns_bear_it_out_is_not_asked_about(dry_run):
    rows = [["事務の名称", "覚え"], ["甲の事務", "控え"], ["乙の事務", "写し"]]
    answer, code = dry_run(rows, "--set", "所管課=収納課", "--set", f"登録年月日={DAY}")
    assert (code, [one["column"] for one in answer["questions"]]) == (0, ["覚え"])


def test_the_shape_is_asked_first_and_the_answers_serve_the_next_file(review):
    first, *rest = FORMS["one heading"]
    page = review(first, *rest)
    assert page.texts(f"{QUESTIONS}//button") == ["一覧（1行が1件）", "単票（1枚が1件）", "横の一覧（1列が1件）"]
    page.press("単票", QUESTIONS)
    assert page.texts("//h2[@id='h-questions']") == ["確認が必要 3件"]
    page.press("まとめて除外", QUESTIONS)
    page.press("全行に設定", QUESTIONS, choice="収納課")
    assert page.press("全行に設定", QUESTIONS, choice="5.4.1") == 422
    assert page.tree.xpath(f"{QUESTIONS}//input[@name='choice']/@value") == ["5.4.1"]
    page.press("全行に設定", QUESTIONS, choice=DAY)
    assert (page.run.status, page.run.new) == (RunState.READY, 1)
    again = review([first[0], "別の事務"], *rest)
    assert again.tree.xpath(f"{QUESTIONS}//input[@name='choice']/@value") == ["収納課", DAY]
    assert again.texts("//h2[@id='h-questions']") == ["確認が必要 2件"]


def test_a_missing_value_is_given_row_by_row_and_an_unknown_one_beside_its_question(review, ward):
    page = review(HEAD[:2], ["甲", "税収課"], ["乙", "税収課"], ["丙", "収納課"])
    page.press("行ごとに入力", QUESTIONS)
    page.press("確定", QUESTIONS, choice="区民部 税務課")
    names = page.tree.xpath("//input[@form='fill-form']/@name")
    page.press("行ごとの入力を確定", **dict(zip(names, ["R2.4.1", "", "R4.4.1"], strict=True)))
    page.press("空欄の行に設定", QUESTIONS, choice=DAY)
    page.press("この内容で取り込む")
    stored = ActivityVersion.objects.order_by("pk").values_list("department", "registered_on__year")
    assert list(stored) == [(ward[1].pk, 2020), (ward[1].pk, 2021), (ward[0].pk, 2022)]


def test_alike_questions_are_one_and_a_harmless_answer_is_remembered(review):
    page = review(HEAD, *([f"業務{at}", "収納課", f"{DAY} {at}:30"] for at in range(1, 21)))
    assert page.texts("//h2[@id='h-questions']") == ["確認が必要 1件"]
    assert len(page.texts(f"{QUESTIONS}//details//li")) == 19
    page.press("このままにする", QUESTIONS)
    again = review(HEAD, ["別の業務", "収納課", f"{DAY} 23:15"])
    assert (page.run.status, again.run.status) == (RunState.READY, RunState.READY)
    again.press("回答を解除")
    assert again.run.status == RunState.ASKING


def test_a_long_sheet_is_drawn_in_parts_beside_its_entries(review):
    page = review(HEAD, *([f"業務{at}", "収納課", "不明" if at > 109 else DAY] for at in range(120)))
    assert len(page.tree.xpath("//table[@class='grid']/tbody/tr")) == 51
    assert page.texts("//h2[@id='h-questions']") == ["確認が必要 1件"]
    page.follow("C112")
    assert page.texts("//td[contains(@class, 'is-chosen')]") == ["不明 未処理"]
    assert page.tree.xpath("//tr[@id='line-112']")


def test_a_command_passes_a_harmless_question_with_its_note_unless_it_is_strict(dry_run):
    rows = [[*HEAD, "メモ"], ["甲", "収納課", DAY, "控え"], ["乙", "収納課", DAY]]
    answer, code = dry_run(rows, "--strict")
    assert (code, answer["wrong"], ActivityVersion.objects.count()) == (1, 1, 0)
    assert dry_run(rows, "--strict", "--map", "メモ=", "--dry-run")[1] == 0
    answer, code = dry_run(rows)
    assert (
        answer["questions"]
        == answer["notes"]
        == [{"row": 0, "column": "メモ", "message": "列「メモ」は取り込みません。"}]
    )
    assert (code, ActivityVersion.objects.count()) == (0, 2)


def test_flags_answer_a_risky_question(dry_run):
    rows = [[*HEAD, "廃止年月日"], ["甲", "収納課", "不明"], ["", "", "", "R5.4.1"]]
    answer, _ = dry_run(rows)
    assert [(one["row"], one["column"]) for one in answer["questions"]] == [(2, "登録年月日"), (3, "")]
    answer, code = dry_run(rows, "--apply", "continue=3", "--correct", f"2:登録日={DAY}")
    assert (code, answer["questions"], answer["read"][0]["values"]["廃止年月日"]) == (0, [], "2023-04-01")


def test_a_unit_whose_name_suggests_another_organ_is_asked_about(dry_run):
    rows = [
        ["局", "部", "課"],
        ["教育局", "学校部", "学事課"],
        ["", "", "給食課"],
        ["産業局", "農政部", "農業振興課"],
        ["", "", "議会事務局"],
    ]
    answer, code = dry_run(rows, code="departments")
    assert [(one["row"], one["column"]) for one in answer["questions"]] == [(2, "実施機関"), (5, "実施機関")]
    assert (code, answer["wrong"]) == (1, 2)
    flags = ["--match", "実施機関:教育局=教育委員会", "--match", "実施機関:議会事務局=議会"]
    assert dry_run(rows, *flags, code="departments")[1] == 0
    organs = {row.name: row.lineage[-1] for row in Department.objects.sections()}
    assert [organs[name].name for name in ("給食課", "農業振興課", "議会事務局")] == ["教育委員会", "区長", "議会"]
    assert organs["議会事務局"].is_assembly
    assert dry_run(rows, code="departments")[0]["questions"] == []


def test_a_department_that_holds_is_not_taken_for_the_one_that_uses(dry_run, ward):
    registered_activity(ward[0], name="利用事務", number_as_printed="0101-01")
    registered_activity(ward[1], name="保有事務", number_as_printed="0101-02")
    rows = [
        ["所管課", "利用する業務", "保有する業務", "利用目的", "開始日"],
        ["税務課", "利用事務", "保有事務", "案内", DAY],
    ]
    answer, _ = dry_run(rows, code="out_of_purpose_uses")
    assert (answer["wrong"], "逆でないか" in answer["questions"][0]["message"]) == (1, True)
    assert dry_run(rows, "--dry-run", "--accept", "所管課", code="out_of_purpose_uses")[1] == 0
    answer, code = dry_run(rows, "--map", "所管課=保有課", code="out_of_purpose_uses")
    values = answer["read"][0]["values"]
    assert (code, values["目的外利用する所管課"], values["目的外利用させる所管課"]) == (
        0,
        "区民部 収納課",
        "区民部 税務課",
    )


def test_a_command_runs_under_an_ascii_locale():
    script = "from nerima_privacy import cli; import sys; cli._use_utf8(); print(sys.argv[1], len(sys.argv[1]))"
    ascii_only = os.environ | {
        "LC_ALL": "C",
        "PYTHONUTF8": "0",
        "PYTHONCOERCECLOCALE": "0",
        "PYTHONIOENCODING": "ascii",
    }
    done = subprocess.run(
        [sys.executable, "-c", script, "台帳.csv"],
        env=ascii_only,
        capture_output=True,
        cwd=settings.BASE_DIR,
        check=True,
    )
    assert done.stdout.decode("utf-8") == "台帳.csv 6\n"
