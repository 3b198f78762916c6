"""The check of plausibility in the registers: a question holds its row, and can be answered."""

from datetime import date

import pytest

from nerima_core.exchange import importing, registers
from nerima_core.exchange.options import Options
from nerima_core.history.write_context import SYSTEM
from tests.councils.factories import BodyRuleFactory
from tests.exchange.test_reading import CLEAN, HEAD, ROWS, cells, text
from tests.incidents.factories import IncidentKindFactory
from tests.organization.factories import DepartmentFactory

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def checked(code, *rows, **options):
    book = importing.read(*text(*rows))
    return importing.check(registers.get(code), book, today=date(2026, 4, 1), options=Options(**options))


def held(code, *rows, **options):
    drafts = checked(code, *rows, **options)[1].drafts
    assert all(bool(draft.faults) == any(one.is_risky for one in draft.questions) for draft in drafts)
    return [(int(draft.line), one.column) for draft in drafts for one in draft.questions if one.is_risky]


def store(code, *rows, **options):
    resource, found = checked(code, *rows, **options)
    resource.write(found.written, actor=SYSTEM, reason="見本")


def test_a_garbled_name_holds_its_row_until_it_is_accepted_and_is_not_asked_about_again():
    rows = [["名称"], ["見本印刷"], ["見本?田運送"]]
    assert held("partners", *rows) == [(3, "名称")]
    assert held("partners", *rows, corrections=[{"row": 3, "column": "名称", "text": "見本髙田運送"}]) == []
    store("partners", *rows, accepted=["名称"])
    assert held("partners", *rows) == []


def test_alike_doubts_of_a_column_are_one_question():
    drafts = checked("partners", ["名称"], ["見本?田運送"], ["試験〓橋商店"], ["例示製菓★"])[1].drafts
    first, second, third = (draft.questions[0].key for draft in drafts)
    assert first == second != third
    assert held("partners", ["名称"], ["見本?田運送"], ["試験〓橋商店"], ["例示製菓★"], accepted=[first]) == [
        (4, "名称")
    ]


def test_a_choice_is_read_without_the_separator_that_its_struck_rival_leaves(section):
    rows = [[f"見本{at}台帳", "収納課", "R5.4.1", left] for at, left in enumerate(["有・", "／無"])]
    resource, found = checked("files", ["ファイル名", "所管課", "登録年月日", "要配慮個人情報"], *rows)
    attribute = next(column.attribute for column in resource.columns if column.label == "要配慮個人情報")
    assert [(draft.values[attribute], list(draft.faults)) for draft in found.drafts] == [(True, []), (False, [])]


def test_a_near_twin_of_a_partner_or_a_department_is_asked_about_unless_the_file_lists_both():
    store("partners", ["名称"], ["見本データ処理株式会社"])
    assert held("partners", ["名称"], ["見本デタ処理株式会社"], ["見本封入"], ["（株）見本封入"]) == [
        (2, "名称"),
        (4, "名称"),
    ]
    division = DepartmentFactory(name="学校教育課").parent.name
    assert held("departments", ["部", "課"], [division, "学校体育課"]) == [(2, "名称")]
    assert held("departments", ["部", "課"], [division, "学校体育課"], [division, "学校教育課"]) == []


@pytest.mark.parametrize(("code", "ending"), [("registry", "に関する業務"), ("files", "ファイル")])
def test_a_near_twin_of_an_entry_of_the_same_department_is_asked_about(section, code, ending):
    label, known = registers.get(code).resource().name_column, f"見本軽自動車税{ending}"

    def table(*names, department="収納課"):
        return [[label, "所管課", "登録年月日"], *([name, department, "R5.4.1"] for name in names)]

    store(code, *table(known))
    for name in (f"見本軽自転車税{ending}", "見本軽自動車税", f"見本軽自動車税{ending[:-1]}"):
        assert held(code, *table(name)) == [(2, label)], name
    slip = known.replace("動", "転")
    assert held(code, *table(slip, known, f"見本軽自動車税2{ending}")) == []
    assert held(code, *table(slip, department=DepartmentFactory(name="見本課").name)) == []
    (draft,) = checked(code, *table(slip), values={label: {slip: known}})[1].drafts
    assert (draft.is_new, draft.faults) == (False, [])
    head, row = table(slip)
    assert held(code, ["管理番号", *head], [str(draft.state["id"]), *row]) == []  # not the twin of its own old name


def test_a_near_twin_of_a_member_or_a_category_is_asked_about():
    BodyRuleFactory()
    head = ["期", "氏名", "区分"]
    store("members", head, ["1", "太田 一郎", "見本学識経験者"], ["1", "斉藤 誠", ""], ["1", "見本 Ａ", ""])
    for name in ("大田 一郎", "太田一朗", "斉籐 誠"):
        assert held("members", head, ["2", name, ""]) == [(2, "氏名")], name
    assert held("members", head, ["2", "太田 一郎", ""], ["2", "太田 二郎", ""], ["2", "見本 Ｂ", ""]) == []
    assert held("members", head, ["2", "試験 花子", "見本学識経験"]) == [(2, "区分")]


def test_an_incident_in_other_words_is_asked_about(section):
    head, kind = ["発生日", "種別", "内容", "人数", "原因", "所管"], IncidentKindFactory().name
    store("incidents", head, ["R6.5.14", kind, "見本通知を別人に送付", "2", "確認不足", "収納課"])
    again = [[day, kind, "見本の通知を別人へ送付した", "2", "確認不足", "収納課"] for day in ("R6.5.14", "R6.5.20")]
    assert held("incidents", head, *again) == [(2, "内容")]


def test_a_count_or_a_day_far_from_the_others_is_asked_about(section):
    values = [("R5.4.1", "120"), ("S5.4.1", "85"), ("R4.4.1", "20230401"), ("H30.4.1", "3")]
    rows = [[f"見本{at}台帳", "収納課", *own] for at, own in enumerate(values)]
    assert held("files", ["ファイル名", "所管課", "登録年月日", "本人の数"], *rows) == [
        (3, "登録年月日"),
        (4, "本人の数"),
    ]


def test_a_day_before_any_register_is_asked_about_without_neighbours(section):
    assert held("files", ["ファイル名", "所管課", "登録年月日"], ["見本台帳", "収納課", "S5.4.1"]) == [
        (2, "登録年月日")
    ]


def test_serials_that_may_all_be_days_of_an_era_are_asked_about(section):
    def asked(*days):
        rows = [[f"見本{at}台帳", "収納課", day] for at, day in enumerate(days)]
        return held("files", ["ファイル名", "所管課", "登録年月日"], *rows)

    assert asked("30401", "41001") == [(2, "登録年月日"), (3, "登録年月日")]
    assert asked("42461", "41001") == []


@pytest.mark.parametrize("stray", ["03-0000-0000", "R5.4.1", "120件"])
def test_a_figure_in_a_column_of_words_is_asked_about(stray):
    def asked(heading, *texts):
        return held("partners", ["名称", heading], *([f"見本{at}商事", one] for at, one in enumerate(texts)))

    words = ["見本区本町1-1"] * 3
    assert asked("住所", *words, stray) == [(5, "住所")]
    assert asked("備考", *words, stray) == asked("住所", words[0], stray, stray, stray) == []


def test_a_slip_in_a_loanword_or_a_heading_among_the_rows_is_asked_about():
    names = ["見本メンテナンス", "見本メンテンス", "霞ヶ関倉庫", "霞が関倉庫", "業者名", "相手方"]
    assert held("partners", ["名称", "住所"], *([name, "見本区1"] for name in names)) == [
        (at, "名称") for at in (3, 5, 6, 7)
    ]


def test_a_word_behind_a_short_given_name_is_not_joined_to_it():
    BodyRuleFactory()
    rows = [["1", name] for name in ("見本 明 再任", "学識経験者", "試 験　太 郎")]
    assert held("members", ["期", "氏名"], *rows) == [(2, "氏名"), (3, "氏名")]


@pytest.mark.parametrize("is_headed", [True, False])
def test_a_footer_in_unknown_words_is_not_taken_for_a_habit_of_further_lines(section, is_headed):
    def asked(*lines):
        rows = [[*HEAD, "記録項目"]]
        for row, line in zip(ROWS[:2], lines, strict=True):
            rows += [[*row, "氏名"], ["", "", "", line], *rows[:is_headed]]
        return [bool(draft.questions) for draft in checked("registry", *rows)[1].drafts]

    assert asked("見本区役所 その1", "見本区役所 その2") == [True, True]
    assert asked("住所", "電話番号") == [False, False]


def test_the_margins_of_a_printed_page_are_left_out():
    title = ["", "", "", "見本区業務一覧"]
    margins = [["", "", "", "- 1 -"], title, ["全1件"]]
    found = cells(text(title, [*HEAD, "記録項目"], [*ROWS[0], ""], *margins, [*ROWS[1], ""]))
    assert found == [row | {"記録項目": ""} for row in CLEAN]
