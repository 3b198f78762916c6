"""状況調査のページ: what the office and a department see and type."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.explicit_answers import served_values
from nerima_core.common.wareki import format_date
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from registry.records.models import Survey, SurveyRow, SurveySheet
from registry.records.surveys.services import answering, surveying
from tests.client import Client
from tests.markup import unindented
from tests.organization.factories import person
from tests.printing.papers import text_of
from tests.records.factories import section
from tests.records.survey_factories import (
    YEAR,
    answer,
    answered,
    late_record,
    opened,
    policy,
    record_in_force,
    sheet_of_two_kinds,
    submitted_sheet,
    survey_of_one,
    two_kinds,
)
from tests.wards import shared
from tests.web.test_exports import exported, shown
from tests.writes import nothing_written, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
UNKNOWN = "本人の同意による利用・提供は別に集計し、合計には含めていません"


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def page(client, name, *arguments, query=""):
    answer = client.get(reverse(name, args=arguments) + query)
    assert answer.status_code == 200, answer.content.decode()
    return answer.content.decode()


def typed(sheet, **given):
    """The form of a sheet as it is first shown, but for `given` (「persons」 of the first row)."""
    found = {}
    for row in sheet.rows.all():
        found |= {f"{name}_{row.pk}": "" for name in answering.ANSWERED} | {f"lock_{row.pk}": row.lock}
    first = sheet.rows.first()
    return found | {f"{name}_{first.pk}": value for name, value in given.items()}


def send(client, sheet, data):
    return client.post(reverse("answer_survey", args=[sheet.pk]), data)


class TestASurveyOfOneUse:
    _rows, survey_of_one_use = shared(survey_of_one, scope="class")

    def test_figures_are_read_as_people_write_them(self, survey_of_one_use):
        sheet, row, clerk = survey_of_one_use
        client = signed_in(clerk)
        for text in ["1234", "１２３４", "1,234", "１，２３４人", " 1234 "]:
            with rolled_back(text):
                assert send(client, sheet, typed(sheet, persons=text)).status_code == 303
                row.refresh_from_db()
                assert row.persons == 1234

    def test_what_is_no_figure_is_refused_beside_its_box_and_kept(self, survey_of_one_use):
        sheet, _, clerk = survey_of_one_use
        client = signed_in(clerk)
        for text in ["-1", "－１", "たくさん", "1.5", "12a", "99999999999", "約100"]:
            with rolled_back(text):
                refused = send(client, sheet, typed(sheet, persons=text, note="備考の文"))
                shown = refused.content.decode()
                assert refused.status_code == 422
                assert "延べ人数は、" in shown
                assert f'value="{text}"' in shown
                assert 'value="備考の文"' in shown
                assert SurveyRow.objects.get().persons is None

    def test_an_end_before_the_start_is_refused_beside_its_box(self, survey_of_one_use):
        sheet, _, clerk = survey_of_one_use
        refused = send(signed_in(clerk), sheet, typed(sheet, persons="1", ended_on="R4.3.31"))
        assert refused.status_code == 422
        assert "効力発生日（令和4年4月1日）より前にはできません" in refused.content.decode()

    def test_a_stale_answer_shows_both_and_is_saved_by_the_second_try(self, survey_of_one_use):
        sheet, row, clerk = survey_of_one_use
        client, before = signed_in(clerk), typed(sheet, persons="5")
        answering.answer_survey(sheet, answers={row.pk: answer(row, persons=7, note="ほかの人")}, actor=clerk)
        refused = send(client, sheet, before)
        shown = refused.content.decode()
        assert refused.status_code == 422
        assert "別の画面で同じ行が保存されました" in shown
        assert re.search(r"の延べ人数</th><td>7</td><td><span class=\"chg\">5</span>", unindented(shown))
        lock = re.search(rf'name="lock_{row.pk}" value="(\d+)"', shown)[1]
        assert send(client, sheet, before | {f"lock_{row.pk}": lock}).status_code == 303
        assert sheet.rows.get().persons == 5

    def test_a_sheet_of_another_department_does_not_exist_for_a_clerk_and_a_closed_one_cannot_be_answered(
        self, survey_of_one_use
    ):
        sheet, _, clerk = survey_of_one_use
        stranger = signed_in(person(Role.CLERK, section("別の課")))
        for name in ("view_surveysheet", "answer_survey", "submit_survey", "print_survey_sheet"):
            assert stranger.get(reverse(name, args=[sheet.pk])).status_code == 404
        surveying.close_survey(sheet.survey, actor=person(Role.OFFICE), on=timezone.localdate())
        assert send(signed_in(clerk), sheet, typed(sheet, persons="1")).status_code == 409
        assert "未提出のまま締切" in page(signed_in(clerk), "view_surveysheet", sheet.pk)

    def test_the_office_sees_who_has_not_answered_and_reminds_them(self, survey_of_one_use):
        sheet, _, _ = survey_of_one_use
        office = signed_in(person(Role.OFFICE))
        shown = page(office, "view_survey", sheet.survey_id)
        assert sheet.department.full_name in shown
        assert "回答中" in shown
        assert "未集計" in shown
        assert office.post(reverse("remind_survey", args=[sheet.survey_id])).status_code == 303
        again = office.post(reverse("remind_survey", args=[sheet.survey_id]))
        assert again.status_code == 422
        assert "督促する課がありません" in again.content.decode()
        assert sheet.department.full_name not in page(office, "view_survey", sheet.survey_id, query="?status=submitted")

    def test_the_first_pages_name_what_waits(self, survey_of_one_use):
        sheet, _, clerk = survey_of_one_use
        home = page(signed_in(clerk), "home")
        assert "1年間の人数を回答する" in home
        assert reverse("view_surveysheet", args=[sheet.pk]) in home
        office = page(signed_in(person(Role.OFFICE)), "home")
        assert sheet.survey.get_absolute_url() in office
        assert "提出 0／1課" in office
        submitted_sheet(sheet)
        assert "1年間の人数を回答する" not in page(signed_in(clerk), "home")

    def test_the_office_moves_the_day_and_takes_a_closing_back_on_the_page(self, survey_of_one_use):
        sheet, _, _ = survey_of_one_use
        survey, office = sheet.survey, signed_in(person(Role.OFFICE))
        given = {"due_on": "", "reason": "回答がおくれているため"}
        refused = office.post(reverse("move_survey_due", args=[survey.pk]), given)
        assert (refused.status_code, "回答がおくれているため" in refused.content.decode()) == (422, True)
        day = timezone.localdate()
        assert (
            office.post(reverse("move_survey_due", args=[survey.pk]), given | {"due_on": str(day)}).status_code == 303
        )
        surveying.close_survey(survey, actor=person(Role.OFFICE), on=day)
        assert reverse("reopen_survey", args=[survey.pk]) in page(office, "view_survey", survey.pk)
        assert office.post(reverse("reopen_survey", args=[survey.pk]), given | {"due_on": str(day)}).status_code == 303
        shown = page(signed_in(person(Role.CLERK, sheet.department)), "view_surveysheet", sheet.pk)
        assert reverse("submit_survey", args=[sheet.pk]) in shown


def test_a_sheet_that_ends_a_record_leads_to_the_file_that_ends_it():
    sheet, row, clerk = survey_of_one(period_to="令和6年3月31日")
    client = signed_in(clerk)
    assert send(client, sheet, typed(sheet, persons="1", ended_on="R4.9.30")).status_code == 303
    shown = page(client, "view_surveysheet", sheet.pk)
    assert "記録票は効力が続いています" in shown
    assert row.use.versions.get().get_absolute_url() in shown


def test_the_opening_says_whether_a_jump_will_be_asked_about():
    office = signed_in(person(Role.OFFICE))
    assert "このまま開始すると、理由の入力を求めません" in page(office, "open_survey")
    policy(30)
    assert "30％を超えて増減した行" in page(office, "open_survey")


def test_a_jump_shows_last_years_figure_and_is_saved_with_a_word_of_reason():
    policy()
    record = record_in_force(period_to="令和6年3月31日")
    submitted_sheet(opened().sheets.get(), persons=1000)
    sheet = opened(2023, on=timezone.localdate(), due_on=timezone.localdate()).sheets.get()
    client = signed_in(person(Role.CLERK, record.proposal.department))
    assert "前年度の延べ人数：1,000人" in page(client, "answer_survey", sheet.pk)
    refused = send(client, sheet, typed(sheet, persons="2000", note="残る文"))
    assert refused.status_code == 422
    assert "50％を超えて増減しています" in refused.content.decode()
    assert 'value="残る文"' in refused.content.decode()
    assert send(client, sheet, typed(sheet, persons="2000", jump_reason="対象の拡大")).status_code == 303
    assert sheet.rows.get().jump_reason == "対象の拡大"


class TestASheetOfFourRows:
    _rows, sheet = shared(sheet_of_two_kinds, scope="class")

    def test_a_department_saves_in_parts_and_submits_when_all_is_there(self, sheet):
        client = signed_in(person(Role.CLERK, sheet.department))
        assert send(client, sheet, typed(sheet, persons="3")).status_code == 303
        refused = client.post(reverse("submit_survey", args=[sheet.pk]))
        assert refused.status_code == 422
        assert "延べ人数が未入力の行があります" in refused.content.decode()
        answered(sheet)
        assert client.post(reverse("submit_survey", args=[sheet.pk])).status_code == 303
        assert "提出済" in page(client, "view_surveysheet", sheet.pk)
        assert client.get(reverse("answer_survey", args=[sheet.pk])).status_code == 409

    def test_rows_by_consent_stand_apart_and_the_open_question_is_told_on_page_list_and_sheet(self, sheet):
        clerk, office = signed_in(person(Role.CLERK, sheet.department)), signed_in(person(Role.OFFICE))
        shown = page(clerk, "answer_survey", sheet.pk)
        assert (
            shown.index("外部提供の業務")
            < shown.index("本人の同意のみによるもの")
            < shown.index("同意の目的外利用の業務")
        )
        for text in (
            shown,
            page(clerk, "view_surveysheet", sheet.pk),
            page(office, "view_survey", sheet.survey_id),
            page(office, "survey_row_list", sheet.survey_id),
        ):
            assert UNKNOWN in text
        exported = office.get(reverse("survey_row_list", args=[sheet.survey_id]) + "?export=csv-cp932").content.decode(
            "cp932"
        )
        assert exported.count("公表した合計にふくまれるかは不明") == 2
        pdf = clerk.get(reverse("print_survey_sheet", args=[sheet.pk])).content
        assert "計に含めていません" in text_of(pdf).replace("\n", "")

    def test_the_rows_answer_how_many_persons_went_to_whom_and_on_what_ground(self, sheet):
        office, url = signed_in(person(Role.OFFICE)), reverse("survey_row_list", args=[sheet.survey_id])
        assert url in page(office, "survey_list")
        assert "未集計（ほかに未提出 2件）" in office.get(url).text
        row = submitted_sheet(sheet, persons=1234).rows.get(provision__isnull=False, by_consent=False)
        answer = office.get(url, {"q": row.counterpart, "kind": "provision", "format": "json"}).json()
        assert row.grounds in [one["根拠"] for one in answer["rows"]]
        assert {"label": "延べ人数の合計", "text": "1,234人"} in answer["conditions"]

    def test_the_sheet_prints_each_row_its_sums_and_that_its_number_is_provisional(self, sheet):
        sheet = submitted_sheet(sheet, persons=1234, note="窓口")
        answer = signed_in(person(Role.CLERK, sheet.department)).get(reverse("print_survey_sheet", args=[sheet.pk]))
        assert answer.headers["Content-Type"] == "application/pdf"
        text = text_of(answer.content).replace("\n", "")
        for words in ("状況調査票", "令和4年度", "目的外利用の業務", "1,234", "令和5年5月8日", "窓口"):
            assert words in text

    def test_a_record_that_is_added_after_the_deadline_gets_a_new_one(self, sheet):
        late_record(sheet.department)
        clerk = person(Role.CLERK, sheet.department)
        office = signed_in(person(Role.OFFICE))
        url = reverse("refresh_survey", args=[sheet.survey_id])
        served = served_values(office.get(url).context["form"]) | {"due_on": ""}
        due_on = timezone.localdate() + timedelta(days=14)
        with nothing_written():
            assert office.post(url, served).status_code == 422
            assert "本日以降" in office.post(url, served | {"due_on": "令和5年6月1日"}).text
            assert office.post(url).status_code == 422
        office.post(url, served | {"due_on": str(due_on)})
        assert Survey.objects.get().due_on == due_on
        assert format_date(due_on) in Notice.objects.get(user=clerk, text__contains="追加されました").text

    def test_lists_and_sheets_ask_the_same_number_of_statements_for_many_rows(self, sheet):
        department, survey = sheet.department, sheet.survey
        office, clerk = signed_in(person(Role.OFFICE)), signed_in(person(Role.CLERK, department))
        pages = [
            (office, reverse("survey_list")),
            (office, reverse("view_survey", args=[survey.pk])),
            (office, reverse("survey_row_list", args=[survey.pk])),
            (clerk, reverse("survey_sheet_list")),
            (clerk, reverse("view_surveysheet", args=[sheet.pk])),
            (clerk, reverse("answer_survey", args=[sheet.pk])),
        ]
        few = [statements(lambda client=client, url=url: client.get(url)) for client, url in pages]
        two_kinds(department, mark="（二つめ）")
        for number in range(2):
            record_in_force(activity_name=f"業務{number}", department=section(f"第{number}課"))
        surveying.refresh_survey(survey, actor=person(Role.OFFICE), on=timezone.localdate())
        assert SurveySheet.objects.count() == 3
        assert [statements(lambda client=client, url=url: client.get(url)) for client, url in pages] == few
        assert max(few) <= 10

    def test_the_files_of_the_lists_hold_what_their_pages_show(self, sheet):
        department, survey = sheet.department, sheet.survey
        answered(sheet, persons=12_345)
        office, clerk = (Visitor(user) for user in (person(Role.OFFICE), person(Role.CLERK, department)))
        of_survey = [reverse(name, args=[survey.pk]) for name in ("view_survey", "survey_row_list")]
        released = {"督促日": "督促した日", "終了日": "終了した日"}
        released["同意による（合計に含めない）"] = "同意による（合計にふくめない。公表した合計にふくまれるかは不明）"
        for visitor, urls in ((office, of_survey), (clerk, [reverse("survey_sheet_list")])):
            for url in urls:
                wanted = [[released.get(cell, cell) for cell in row] for row in shown(visitor, url)]
                assert exported(visitor, url, "csv-utf8") == wanted
        assert len(exported(office, f"{of_survey[1]}?kind=provision", "xlsx")) == 3


class TestTheOpening:
    _rows, record = shared(record_in_force, scope="class")

    def test_the_office_opens_a_survey_and_is_told_that_a_year_has_one_already(self):
        office = signed_in(person(Role.OFFICE))
        data = {"year": YEAR, "due_on": "令和20年5月8日"}
        assert office.post(reverse("open_survey"), data).status_code == 303
        assert "1課に通知しました" in page(office, "survey_list") or Survey.objects.get().sheets.count() == 1
        again = office.post(reverse("open_survey"), data)
        assert again.status_code == 422
        assert "令和4年度の状況調査は、既にあります" in again.content.decode()

    def test_a_wrong_opening_is_refused_in_words(self):
        office = signed_in(person(Role.OFFICE))
        for data, words in [
            ({"due_on": ""}, "回答期限を入力してください"),
            ({"due_on": "令和4年"}, "年月日まで"),
            ({"due_on": "R4.1.1"}, "回答期限は、開始日より前にはできません"),
            ({"year": "1999"}, "年度は、選択肢の中から選択してください"),
            ({"year": "abc"}, "年度は、選択肢の中から選択してください"),
        ]:
            with rolled_back(data):
                refused = office.post(reverse("open_survey"), {"year": YEAR, "due_on": "令和20年5月8日"} | data)
                assert refused.status_code == 422
                assert words in refused.content.decode()
                assert not Survey.objects.exists()


def test_a_long_sheet_is_answered_page_by_page():
    department = section("収納課")
    for number in range(3):
        record_in_force(department=department, activity_name=f"第{number}の業務")
    sheet = opened().sheets.get()
    client = signed_in(person(Role.CLERK, department))
    first, second, third = sheet.rows.all()
    with rows_a_page(2):
        assert "第2の業務" not in page(client, "answer_survey", sheet.pk)
        onward = send(client, sheet, typed(sheet, persons="1") | {"next": "1"})
        assert onward.headers["Location"].endswith("/answer/?page=2")
        client.post(onward.headers["Location"], {f"persons_{third.pk}": "3", f"lock_{third.pk}": "0"})
    assert [row.persons for row in sheet.rows.all()] == [1, None, 3]
    assert second.history.count() == 1 < first.history.count() + 1
