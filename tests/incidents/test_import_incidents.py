"""事故の取込み: the printed table of a year comes in as closed cases, 「同上」 expanded, or not at all."""

import csv
import io
import json
from collections import Counter

import pytest
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from incidents.duties.coverage import counts_of
from incidents.models import AccountVersion, Incident, IncidentStatus, Quantity
from incidents.models.quantities import total_persons
from incidents.public_explanation.status import explanation_status
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import confirmed, reported
from tests.incidents.pages import signed_in
from tests.incidents.tables import HEADER, KINDS, RESTORED, TABLE, figures, ward_kinds
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db
FIRST = ("1", "誤送付 (2)", "【3年5月】 (委託事業者(区内病院))通知を同封し、送付（2名分）", "確認不足", "生活衛生課")
SECOND = ("2", "", "【平成31年4月】 名簿を送付(発信履歴28件)。", "同上", "学務課")


_kinds, kinds = shared(ward_kinds)


def test_the_printed_table_with_its_lost_heading_is_refused_at_the_row_where_it_is_missing(run):
    answer, code = run(TABLE, name="表6.tsv")
    assert code == 1
    assert figures(answer) == {"rows": 28, "new": 20, "changed": 0, "same": 0, "wrong": 8}
    error, *others = answer["errors"]
    assert (error["row"], error["column"], error["value"]) == (10, "種別", "")
    assert "「誤廃棄 (1)」は1件ですが、この行から8件、種別のない行が続きます" in error["message"]
    assert [(other["row"], other["column"]) for other in others] == [(row, "種別") for row in range(11, 18)]
    assert not Incident.objects.exists()


@pytest.mark.parametrize("form", ["tsv", "csv", "cp932"])
def test_the_printed_table_with_its_heading_restored_is_the_28_closed_cases_of_the_sample(form, run):
    table, encoding = RESTORED, "utf-8"
    if form == "cp932":  # which does not hold 齐
        table, encoding = RESTORED.replace("齐", "斉"), "cp932"
    if form != "tsv":
        table = list(csv.reader(io.StringIO(table), delimiter="\t"))[1:]
    answer, code = run(table, encoding=encoding)
    assert (code, answer["encoding"]) == (0, encoding)
    assert figures(answer) == {"rows": 28, "new": 28, "changed": 0, "same": 0, "wrong": 0}
    cases = Incident.objects.select_related("kind")
    assert Counter(case.kind.name for case in cases) == KINDS
    assert Counter(case.actor for case in cases) == {"ward": 16, "contractor": 6, "operator": 6}
    assert {case.status for case in cases} == {IncidentStatus.CLOSED}
    sums = [counts_of(Quantity.objects.filter(incident__kind__name=name)) for name in KINDS]
    assert [found["名分"] for found in sums] == [2, 11, 8, 17, 134, 20, 36]
    assert counts_of(Quantity.objects.all()) == {"名分": 228, "件": 30}
    text = (settings.BASE_DIR / "fixtures/demo/nerima-incidents.json").read_text(encoding="utf-8")
    sample = json.loads(text.replace("齐", "斉") if form == "cp932" else text)
    names = ("kind", "occurred_on", "actor", "actor_note", "summary", "figures", "cause", "departments")
    found = [
        {name: str(getattr(case, name)) for name in names[:5]}
        | {"cause": case.cause, "figures": "\n".join(map(str, case.quantities.all()))}
        | {"departments": [row.name for row in case.departments.all()]}
        for case in cases.order_by("pk").prefetch_related("quantities", "departments")
    ]
    assert found == [{name: item[name] for name in names} for item in sample["incidents"]]
    assert {case.cause_certainty for case in Incident.objects.all()} == {"confirmed"}
    assert Incident.objects.order_by("pk")[13].title == "紛失（石神井保健相談所）"


def test_each_同上_is_told_before_anything_is_written(run):
    answer, _ = run(RESTORED, "--dry-run")
    expanded = [note for note in answer["notes"] if note["column"] == "原因"]
    assert [note["row"] - 1 for note in expanded] == [3, 5, 9, 10, 11, 12, 16, 18, 19, 20, 22, 23, 26]
    crossing = [note for note in expanded if note["crosses_kinds"]]
    assert [(note["row"], note["from_row"], note["from_kind"], note["kind"]) for note in crossing] == [
        (row, 9, "誤廃棄", "紛失") for row in (10, 11, 12, 13)
    ]
    cause = "文書の管理体制が不十分であったため"
    over = "（種別をまたぎます：「誤廃棄」の行から）"
    assert crossing[0]["message"] == f"「同上」を、9行目の「{cause}」と読みました{over}。"
    assert not Incident.objects.exists()


def test_the_same_file_changes_nothing_and_another_word_corrects_the_case(run):
    run(RESTORED)
    trail = Incident.history.count()
    assert figures(run(RESTORED)[0]) == {"rows": 28, "new": 0, "changed": 0, "same": 28, "wrong": 0}
    assert Incident.history.count() == trail
    other = RESTORED.replace("医療費支払通知書」を紛失（1名分）", "医療費支払通知書」を紛失（約3名分）").replace(
        "\t保育課", "\t保育計画調整課"
    )
    assert figures(run(other)[0]) == {"rows": 28, "new": 0, "changed": 1, "same": 27, "wrong": 0}
    case = Incident.objects.order_by("pk")[11]
    assert [str(row) for row in case.quantities.filter(is_removed=False)] == ["約3名分"]
    assert [row.name for row in case.departments.filter(is_removed=False)] == ["保育計画調整課"]
    assert case.departments.count() == 2
    assert figures(run(other)[0])["same"] == 28


def test_a_row_is_read_with_its_era_its_partner_and_its_departments(run):
    section = DepartmentFactory(name="学務課")
    answer, code = run([FIRST, (*SECOND[:4], "学務課\n区民部 収納課")], "--dry-run")
    assert code == 1
    assert answer["errors"][0]["message"].startswith("令和元年度の事故です。番号のある表には、1つの年度（令和3年度）")
    rows = [
        FIRST,
        ("", *SECOND[1:4], "学務課\n区民部 収納課"),
        ("", "誤送付", "【3年6月】 通知を送付（1件）", "〃", "区民事務所 担当課 学務課"),
    ]
    answer, code = run(rows)
    assert code == 1  # a kind said again goes on with its heading
    assert answer["errors"][0]["message"].startswith("「誤送付 (2)」は2件ですが、この行から1件")
    answer, code = run([(row[0], "誤送付", *row[2:]) for row in rows])
    assert (code, answer["new"]) == (0, 3)
    first, second, third = Incident.objects.order_by("pk")
    assert (first.actor_words, first.occurred_on.text, first.summary) == (
        "委託事業者（区内病院）",
        "令和3年5月",
        "通知を同封し、送付",
    )
    assert (second.occurred_on.text, second.cause, second.department) == ("平成31年4月", "確認不足", section)
    assert [(row.name, row.department) for row in second.departments.all()] == [
        ("学務課", section),
        ("区民部 収納課", None),
    ]
    assert [row.name for row in third.departments.all()] == ["区民事務所 担当課", "学務課"]
    assert [note["row"] for note in answer["notes"] if note["column"] == "所管"] == [2, 3, 4]


@pytest.mark.parametrize(
    ("changed", "column", "message"),
    [
        ({3: "同上"}, "原因", "「同上」の上に、原因の書かれた行がありません"),
        ({3: ""}, "原因", "原因を入力してください"),
        ({1: ""}, "種別", "種別がありません"),
        ({1: "誤配送"}, "種別", "「誤配送」という種別はありません。つぎから選択してください：「誤交付」、"),
        ({1: "誤送付 (3)"}, "種別", "「誤送付 (3)」は3件ですが、行は1件です"),
        ({2: "3年5月 送付（2名分）"}, "内容", "先頭に発生した年月を【】で"),
        ({2: "【3年13月】送付（2名分）"}, "内容", "13月"),
        ({2: "【30年5月】送付（2名分）"}, "内容", "未来の日付です。令和でなければ、元号を"),
        ({2: "【3年5月】（委託事業者）（2名分）"}, "内容", "事故の内容がありません"),
        ({4: "同上"}, "所管", "上の行に値がない"),
        ({4: ""}, "所管", "所管を入力してください"),
        ({0: "一"}, "番号", "番号は数字で"),
    ],
)
def test_a_wrong_cell_is_told_at_its_place_and_nothing_comes_in(changed, column, message, run):
    row = [changed.get(place, cell) for place, cell in enumerate(("1", "誤送付", *FIRST[2:]))]
    good = ("2", "紛失", *FIRST[2:])
    answer, code = run([row, good])
    assert (code, figures(answer)["wrong"]) == (1, 1)
    (error,) = answer["errors"]
    assert (error["row"], error["column"], message in error["message"]) == (2, column, True), error["message"]
    assert not Incident.objects.exists()


def test_the_same_row_twice_is_refused(run):
    answer, _ = run([FIRST, ("1", "", *FIRST[2:])])
    assert [(error["row"], error["message"]) for error in answer["errors"]] == [(3, "2行目と同じ事故です。")]


def test_a_case_that_was_reported_here_is_found_and_never_changed_while_it_is_worked_on(kinds, run):
    section = DepartmentFactory(name="生活衛生課")
    day = "令和3年5月12日"
    case = reported(section, kind=kinds[1], occurred_on=day, summary="通知を同封し、送付", cause="確認不足")
    row = ("7", "誤送付", "【3年5月】 通知を同封し、送付（2名分）", "確認不足", "生活衛生課")
    answer, code = run([row])
    assert (code, figures(answer)["same"]) == (0, 1)
    answer, code = run([(*row[:3], "多忙", row[4])])
    assert (code, "所管課から報告" in answer["errors"][0]["message"]) == (1, True)
    cancel_incident(case, reason="事故ではなかった", actor=SYSTEM)
    answer, code = run([row])
    assert (code, answer["new"]) == (0, 1)
    assert Incident.objects.get(pk=case.pk).occurred_on.text == day


def test_only_the_office_takes_cases_over_and_sees_what_the_file_says_first():
    url = reverse("import_register", args=["incidents"])
    content = csv_bytes(HEADER, [FIRST, ("2", "紛失", *SECOND[2:3], "同上", "学務課")], "utf-8").content
    content = content.replace("【平成31年4月】".encode(), "【3年9月】".encode()).replace(b"(2)", b"(1)")
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR, Role.ADMIN):
        assert signed_in(role).get(url).status_code == 403
    office = signed_in(Role.OFFICE)
    sent = office.post(url, {"file": SimpleUploadedFile("表6.csv", content)})
    answer = office.get(sent.headers["Location"])
    page = answer.content.decode()
    assert "原因：「同上」を、2行目の「確認不足」と読みました（種別をまたぎます：「誤送付」の行から）。" in page
    assert "所管：「学務課」は組織にないため、名称だけを残します。" in page
    assert "1　誤送付　令和3年5月　生活衛生課" in page
    assert not Incident.objects.exists()
    run, (asked,) = answer.context["run"], answer.context["questions"]
    assert "種別をまたぎます" in asked["message"]
    office.post(reverse("answer_import_question", args=[run.pk]), {"question": asked["key"], "answer": "accept"})
    office.post(reverse("confirm_import", args=[run.pk]))
    case = Incident.objects.get(kind__name="紛失")
    assert (case.status, case.cause, case.source_note) == (IncidentStatus.CLOSED, "確認不足", "表6.csv　2番")
    assert case.history.get().history_change_reason == "表6.csv"
    assert office.get(case.get_absolute_url()).status_code == 200


def test_the_statements_do_not_grow_with_the_rows(run):
    few = "\n".join(RESTORED.splitlines()[:3]).replace("(6)", "(1)") + "\n"
    counts = []
    for table in (few, RESTORED):
        with CaptureQueriesContext(connection) as found:
            assert run(table, "--dry-run")[1] == 0
        counts.append(len(found))
    assert counts[0] == counts[1]


def test_an_import_confirms_no_account_and_its_correction_changes_no_confirmed_word(run):
    row = ("1", "誤送付", *FIRST[2:])
    run([row])
    assert not AccountVersion.objects.exists()
    confirmed(Incident.objects.get())
    answer, code = run([(*row[:3], "内部の調査の記録", row[4])])
    standing = explanation_status(Incident.objects.get())
    assert (code, answer["changed"], standing.needs_review, standing.account.cause) == (0, 1, True, "確認不足")


def test_a_count_beside_the_items_and_a_day_of_the_same_year(run):
    DepartmentFactory(name="学務課")
    header = "発生日,判明日時,種別,内容,原因,所管,漏えいした情報（人数）"
    answer, code = run(f"{header}\n令和6年6月上旬,同年7月2日,誤送付,通知を送付,確認不足,学務課,氏名、住所（3人）")
    assert (code, answer["errors"]) == (0, [])
    case = Incident.objects.get()
    assert (str(case.noticed_on.start), total_persons(case.quantities.all()).words) == ("2024-07-02", "3名分")
