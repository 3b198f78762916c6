"""The roster and attendance: tables as offices write them, moves, and the ways back."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from nerima_core.common.tables.writer import xlsx_bytes
from nerima_core.history.write_context import SYSTEM, WriteContext
from nerima_core.organization.models import OrganizationChange
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_core.organization.staff_moves.hooks import Move, followers
from oversight.safeguards import imports
from oversight.safeguards.models import CourseAttendance, Designation
from oversight.safeguards.services import courses, roster
from tests.exchange.test_review import QUESTIONS, Page
from tests.safeguards import factories as made
from tests.safeguards.conftest import TODAY, YEAR, page_after, signed_in
from tests.writes import refused, rolled_back

LATER = TODAY + timedelta(days=20)

pytestmark = pytest.mark.quick


def lines(text, headings=imports.ROSTER):
    return imports.read_lines("a.csv", text.encode("cp932"), headings).rows


def listed(day):
    rows = Designation.objects.as_of(day).order_by("number", "department__name")
    return list(rows.values_list("number", "department__name", "kind", "valid_to"))


def test_a_file_keeps_number_name_and_post_and_says_what_it_left(ward):
    table = xlsx_bytes(
        ["No", "所属", "職員 番号", "姓", "名", "役職", "生年月日", "事務名"],
        [["1", "区民部収納課", "２１", "見本", "0021", "主任", "S60.1.1", "収納に関する事務"],
         ["2", "〃", "a7", "見本", "Ｂ", "", "", "給与事務"]],
        "名簿",
    )  # fmt: skip
    client, sent = signed_in(ward.office), {"kind": "handler", "valid_from": "12/1"}

    def send(name, content):
        before = Designation.objects.count()
        preview = client.post(reverse("designate_staff"), sent | {"file": SimpleUploadedFile(name, content)}).text
        assert ("まだ登録されていません" in preview, Designation.objects.count()) == (True, before)
        form = html.fromstring(preview).get_element_by_id("page-form")
        return page_after(client, reverse("designate_staff"), dict(form.form_values())).text

    page = send("名簿.xlsx", table)
    assert all(words in page for words in ("2件を登録しました", "「生年月日」は、保存していません", "「給与事務」は、"))
    rows = Designation.objects.filter(token=Designation.objects.latest("pk").token)
    assert [(one.number, one.name, one.post, bool(one.work)) for one in rows] == [
        ("0021", "見本 0021", "主任", True),
        ("a7", "見本 Ｂ", "", False),
    ]
    exported = client.get(reverse("designation_list"), {"export": "csv-cp932"}).content
    assert "8件は、指定済みのため" in send("名簿.csv", exported)
    assert roster.cancel_designation(rows[0], reason="誤り", with_others=True, actor=ward.clerk) == 2


def test_a_roster_loses_its_marks_and_total_and_asks_about_a_doubtful_name(ward):
    text = "職員番号,氏名\n31,見本 一子※1\n32,⻑⾕川 二郎\n33,見本 ?郎\n合計,3名"
    table = imports.read_lines("a.csv", text.encode(), imports.ROSTER)
    assert [line.cells["name"] for line in table.rows] == ["見本 一子", "長谷川 二郎", "見本 ?郎"]
    assert [note[:7] for note in table.notes] == ["5行目は、合計"]
    client, url = signed_in(ward.office), reverse("designate_staff")
    entered = Designation.objects.filter(number__in=["31", "32", "33"])

    def previewed():
        sent = {"kind": "manager", "department": ward.clerk.assignments.get().department_id, "valid_from": "12/1"}
        page = client.post(url, sent | {"file": SimpleUploadedFile("a.csv", text.encode())})
        return form_of(page)

    def form_of(page):
        return dict(html.fromstring(page.text).get_element_by_id("page-form").form_values())

    asked = client.post(url, previewed())
    assert (asked.status_code, "4行目：「見本 ?郎」：文字化け" in asked.text) == (422, True)
    assert not entered.exists()
    assert client.post(url, form_of(asked) | {"confirmed_names": "見本 ?郎"}).status_code == 303
    assert entered.count() == 3
    assert client.post(url, previewed()).status_code == 303  # a name on the roster is not asked about again


def test_a_staff_number_that_became_a_date_is_asked_about(ward):
    file = SimpleUploadedFile("a.csv", "職員番号,氏名\n21-Jul,見本 一子".encode())
    sent = {"kind": "manager", "department": ward.clerk.assignments.get().department_id, "valid_from": "12/1"}
    page = signed_in(ward.office).post(reverse("designate_staff"), sent | {"file": file})
    assert "2行目：「21-Jul」：表計算ソフト" in page.text


def test_a_table_with_a_fault_saves_nothing_and_names_its_row(ward):
    faults = {
        "0021,別の 人,,,": "「見本 0021」の番号です",
        "見本,0031,,,": "職員番号を英数字で",
        "31,,,,": "氏名を入力",
        "31,見本,税務課,,": "他の課の職員",
        "31,見本,ない課,,": "ない課",
        "31,見本,,総括責任者,": "登録できません",
        "31,見本,,係長,": "区分「係長」",
        "31,見本,,,令和8年4月": "年月日まで",
        f"31,{'長' * 81},,,": "80文字以内",
    }
    for row, words in faults.items():
        with refused(ValidationError, f"4行目：.*{words}"):
            table = lines(f"名簿\n職員番号,氏名,所管課,区分,指定日\n30,見本,,,\n{row}")
            made.designate(ward.late, lines=table, actor=ward.clerk)
    with pytest.raises(ValueError, match="「職員番号」の見出し"):
        lines("30,見本")


def test_an_end_is_entered_and_taken_back_but_never_overlaps(ward):
    row = Designation.objects.get(number="0012")
    with refused(NotPermitted):
        roster.edit_designation(row, values={"valid_to": TODAY}, lock=0, actor=ward.clerk)
    roster.edit_designation(row, values={"valid_to": TODAY}, lock=0, actor=ward.tax_clerk)
    with rolled_back():
        made.designate(ward.tax, "0012", valid_from=LATER)
        with refused(ValidationError, "重複"):
            roster.edit_designation(row, values={"valid_to": None}, lock=1, actor=ward.tax_clerk)
    assert roster.edit_designation(row, values={"valid_to": None}, lock=1, actor=ward.tax_clerk).valid_to is None


def test_two_managers_of_one_department_at_once_are_saved_with_a_warning(ward):
    department, manager = ward.nursery, {"kind": "manager", "valid_from": LATER}
    assert made.designate(department, "71", kind="manager").notes == []
    (warning,) = made.designate(department, "72", **manager).notes
    assert all(words in warning for words in ("保育課の保護責任者", "「見本 71」と「見本 72」", "指定の最終日"))
    first, client = Designation.objects.get(number="71"), signed_in(ward.office)
    for lock, (last, overlaps) in enumerate([(LATER + timedelta(days=1), True), (LATER, False)]):
        sent = {"name": first.name, "valid_from": first.valid_from, "last_day": last - timedelta(days=1), "lock": lock}
        page = page_after(client, reverse("edit_designation", args=[first.pk]), sent).text
        first.refresh_from_db()
        assert (first.valid_to, "期間が重複しています" in page) == (last, overlaps)


def test_the_roster_follows_moves_and_their_cancellation(ward):
    follower, before = next(one for one in followers() if one.code == "safeguards"), listed(LATER)
    moves = [
        Move("11", "", None, (ward.tax,)),
        Move("0012", "", None, ()),
        Move("0013", "", None, (ward.nursery,), keeps=True),
        Move("0021", "", None, (ward.nursery,)),
    ]
    write = WriteContext(SYSTEM, "edit_organization", "異動")
    assert (follower.known(["11", "99"], LATER), len(follower.preview(moves, LATER))) == ({"11": "見本 0011"}, 3)
    saved = follower.save(moves, LATER, write)
    assert [row[:2] for row in listed(LATER)] == [
        ("0011", "税務課"),
        ("0013", "税務課"),
        ("0021", "保育課"),
        ("0022", "収納課"),
    ]
    assert len(listed(TODAY)) == len(before)
    follower.cancel(saved, LATER, write)
    assert listed(LATER) == before


def test_a_cancelled_reorganisation_gives_the_roster_back(ward):
    made.designate(ward.late, "0012")
    made.designate(ward.tax, "0014", valid_from=LATER + timedelta(days=5))
    day = LATER + timedelta(days=9)
    before = listed(day)
    reorganize(
        [ward.tax, ward.late], [NewDepartment("税務収納課", ward.tax.parent)], on=LATER, actor=SYSTEM, reason="統合"
    )
    assert ({row[1] for row in listed(day)}, len(listed(day))) == ({"税務収納課"}, len(before) - 1)
    cancel_change(OrganizationChange.objects.get(), actor=SYSTEM, reason="中止")
    assert listed(day) == before


def imported(ward, text, attended_on=""):
    client, file = signed_in(ward.office), SimpleUploadedFile("a.csv", text.encode("cp932"))
    client.post(reverse("import_attendance", args=[ward.course.pk]), {"file": file, "attended_on": attended_on})
    return Page(client)


def attended():
    return list(
        CourseAttendance.objects.standing().filter(number__startswith="002").values_list("number", "attended_on")
    )


def test_e_learning_lists_of_several_shapes_enter_those_who_finished(ward):
    tables = {
        f"受講者一覧\nユーザーID,氏名,ステータス,修了日時\n21,見本　0021,修了,{YEAR}/12/03 10:15:00\n"
        "22,見本 0022,受講中,\n99,他,修了,": "「99」は名簿にない",
        "職員番号\t受講日\n0021\t12月3日\n0022\t-\n0011\t12/1": "修了としました",
        "職員番号,修了日,最終受講日\n0021,12/3,12/4\n0022,,12/4": "",
        "職員番号,合否,受講日\n0021,合格,12/3\n0022,不合格,12/3\n0021,合格,12/4": "",
        "職員番号,研修名,進捗率\n0021,基礎研修,100%\n0022,基礎研修,80%\n0022,別の研修,100%": "",
        "職員番号,研修名,進捗率\n0021,別の研修,100%": "一覧は、「別の研修」のものです",
        "職員番号,受講状況\n0021,受講済み\n0022,": "",
        "職員番号\n0021": "修了としました",
    }
    for text, question in tables.items():
        with rolled_back(text):
            page = imported(ward, text, "12/3")
            if question:
                assert question in page.texts(QUESTIONS)[0]
                page.press("このままにする", QUESTIONS)
            assert (attended(), page.texts(f"{QUESTIONS}//li")) == ([], [])
            page.press("この内容で取り込む")
            assert attended() == [("0021", date(YEAR, 12, 3))]


def test_nobody_has_attended_because_a_column_was_not_understood(ward):
    text = "職員番号,学習進捗,最終受講日\n0021,100%,12/2\n0022,40%,12/2"
    page = imported(ward, text)
    assert (page.run.new, "列「学習進捗」" in page.texts(QUESTIONS)[0]) == (0, True)
    page.press("除外", QUESTIONS)
    assert page.run.new == 0
    page.press("元に戻す")
    page.press("確定", QUESTIONS, choice="受講状況")
    page.press("この内容で取り込む")
    assert attended() == [("0021", date(YEAR, 12, 2))]
    assert imported(ward, text).run.same == 2
    courses.cancel_attendance(CourseAttendance.objects.last(), reason="誤り", actor=ward.clerk)
    assert imported(ward, text).run.new == 1


def test_a_result_that_another_column_contradicts_holds_its_row(ward):
    page = imported(ward, "職員番号,進捗率,合否,受講日\n0021,100%,合格,12/2\n0022,100%,不合格,12/2")
    assert (page.run.new, "「不合格」" in page.texts(QUESTIONS)[0]) == (1, True)


def test_a_roster_reads_the_ditto_marks_of_the_registers():
    table = imports.read_lines("a.csv", "職員番号,職名\n1,主任\n2,上に同じ".encode(), imports.ROSTER)
    assert table.rows[1].cells["post"] == "主任"


def test_the_review_calls_an_absentee_not_entered_and_the_import_not_final(ward):
    page = imported(ward, "職員番号,合否,受講日\n0021,合格,12/3\n0022,不合格,12/3")
    assert page.texts("//td[@class='outcome']") == ["新規", "登録なし"]
    assert page.texts("//form[contains(@action, '/confirm/')]") == ["この内容で取り込む（新規1件、変更0件）"]


def test_attendance_is_never_guessed(ward):
    faults = {
        "職員番号,受講状況,受講日\n0021,保留,12/3": "受講状況「保留」",
        "職員番号,氏名,修了日\n0021,別人,12/3": "名簿の「見本 0021」",
        "職員番号,修了日\n0021,12/11": "本日までの日",
        f"職員番号,修了日\n0021,{YEAR}/3/31": "年度の初日から",
        "職員番号,合否\n0021,合格": "受講した日がありません",
        "職員番号,研修名\n0021,甲\n0022,乙": "複数の研修",
    }
    for text, words in faults.items():
        page = imported(ward, text)
        assert (page.run.status, words in page.texts(QUESTIONS)[0]) == ("wrong", True), text


def test_a_department_ticks_its_own_absentees(ward):
    client, name = signed_in(ward.clerk), f"course_{ward.course.pk}"
    url, sent = reverse("record_attendance"), {"attended_on": "12/10"}
    assert [number for number, _ in client.get(url).context["form"].fields[name].choices] == ["0021", "0022"]
    assert [client.post(url, sent | {name: one}).status_code for one in ([], "0012", "0021", "0021")] == [
        422,
        422,
        303,
        303,
    ]
    assert "受講済（期限後）" in client.get(reverse("trainee_list")).text
    with refused(NotPermitted):
        made.attend(ward.course, "0022", actor=ward.tax_clerk)


def test_an_individual_number_is_no_staff_number(ward):
    with refused(ValidationError, "個人番号"):
        made.designate(ward.tax, "123456789018")
