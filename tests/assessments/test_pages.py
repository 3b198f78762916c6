"""特定個人情報保護評価のページ: departments register and count, the office publishes, what is due shows at once."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from oversight.assessments.models import AssessedWork, Assessment, AssessmentStatus, Occasion
from tests.assessments.factories import assessed, counted, policy, started, with_sheet, work
from tests.file_register.factories import registered_file
from tests.files.conftest import pdf
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.web.test_exports import exported, shown

pytestmark = pytest.mark.django_db


def text_of(client, url):
    return client.get(url).content.decode()


def test_a_department_registers_a_work_once_and_nobody_else_sees_it():
    department = DepartmentFactory(name="保健予防課")
    clerk = signed_in(Role.CLERK, department)
    file = registered_file(department, name="予防接種台帳").file
    url = reverse("register_assessed_work")
    given = boxes(clerk, url) | {"name": "予防接種に関する事務", "files": "予防接種台帳", "department": department.pk}
    given |= clerk.tokens_for(url)
    answers = [clerk.post(url, given) for _click in range(2)]
    row = AssessedWork.objects.get()
    assert [answer.headers["Location"] for answer in answers] == [row.get_absolute_url()] * 2
    assert [link.file for link in row.files.all()] == [file]
    page = text_of(clerk, row.get_absolute_url())
    assert "予防接種台帳" in page
    assert "対象人数と取扱者数を入力する" in page
    assert signed_in(Role.CLERK).get(row.get_absolute_url()).status_code == 404
    assert signed_in(Role.AUDITOR).get(row.get_absolute_url()).status_code == 200


def test_a_file_that_the_register_does_not_know_stays_in_its_box():
    clerk = signed_in(Role.CLERK)
    url = reverse("register_assessed_work")
    answer = clerk.post(url, boxes(clerk, url) | {"name": "事務", "files": "ない台帳"})
    page = answer.content.decode()
    assert answer.status_code == 422
    assert "「ない台帳」は登録されていません。" in page
    assert AssessedWork.objects.count() == 0


def test_a_count_that_crosses_a_threshold_is_on_the_first_page_of_the_office_at_once():
    department, today = DepartmentFactory(), timezone.localdate()
    row = work(department, persons=99_999)
    assessed(row, published_on=today - timedelta(days=30), on=today)
    office, clerk = signed_in(Role.OFFICE), signed_in(Role.CLERK, department)
    assert row.name not in text_of(office, reverse("home"))
    url = reverse("count_assessed_work", args=[row.pk])
    assert clerk.post(url, boxes(clerk, url) | {"persons": "100000"}).status_code == 303
    for client in (office, clerk):
        assert "しきい値判断の結果が変わったため、重点項目評価を行う" in text_of(client, reverse("home"))
    assert row.name not in text_of(signed_in(Role.CLERK), reverse("home"))


def test_the_office_takes_an_assessment_through_its_steps():
    today = timezone.localdate()
    policy(reviews_priority=True, review_body="実施委員会")
    row = work(DepartmentFactory(name="健康推進課"), persons=100_000, name="健康増進事業に関する事務")
    office = signed_in(Role.OFFICE)

    def sent(name, *more, **given):
        url = reverse(name, args=[row.pk, *more])
        return office.post(url, boxes(office, url) | given)

    assert sent("start_assessment", occasion=Occasion.FIRST).status_code == 303
    running = Assessment.objects.get()
    refused = sent("publish_assessment")
    assert refused.status_code == 422
    assert "先につぎの手順が必要です：第三者点検、個人情報保護委員会への提出" in refused.content.decode()
    assert sent("review_assessment", reviewed_on=str(today)).status_code == 303
    running.refresh_from_db()
    assert (running.review_body, running.printed_departments) == ("実施委員会", "健康推進課")
    sheet = SimpleUploadedFile("評価書.pdf", pdf())
    assert sent("attach_assessment_sheet", running.pk, file=sheet).status_code == 303
    assert sent("submit_assessment", sheet_1=SimpleUploadedFile("基礎.pdf", pdf())).status_code == 303
    assert sent("publish_assessment").status_code == 303
    running.refresh_from_db()
    assert (running.status, running.published_on) == (AssessmentStatus.DONE, today)
    again = office.get(reverse("publish_assessment", args=[row.pk]), follow=True)
    assert "既に終了しているか" in again.content.decode()


def test_a_file_is_read_by_those_who_see_its_work():
    department = DepartmentFactory()
    running = with_sheet(started(work(department, persons=1_000)))
    url = reverse("download_file", args=[running.sheets.get().file_id])
    assert signed_in(Role.CLERK, department).get(url).status_code == 200
    assert signed_in(Role.CLERK).get(url).status_code == 404


def test_a_department_reads_of_an_accident_elsewhere_only_that_there_was_one():
    department, today = DepartmentFactory(), timezone.localdate()
    row = work(department, persons=100_000)
    reported(title="名簿の誤送信", occurred_on=str(today - timedelta(days=40)), has_my_number=True, figures="500名分")
    url = row.get_absolute_url()
    page = text_of(signed_in(Role.CLERK, department), url)
    assert "他の課の重大事故が1件あります" in page
    assert "名簿の誤送信" not in page
    assert "名簿の誤送信" in text_of(signed_in(Role.OFFICE), url)


def test_the_judgement_of_another_day_is_shown_on_the_page():
    row = work(persons=1_000)
    office = signed_in(Role.OFFICE)
    assert "基礎項目評価</strong>（規則第4条第8号イ）" in text_of(office, row.get_absolute_url())
    assert "対象人数と取扱者数が未入力です" in text_of(office, f"{row.get_absolute_url()}?as_of=R5.4.1")


def test_the_list_is_narrowed_and_given_away_as_shown():
    today = timezone.localdate()
    small, large = (
        work(persons=500, name="小さな事務"),
        work(DepartmentFactory(name="税務課"), persons=300_000, name="税の事務"),
    )
    assessed(large, AssessmentLevel.ALL, published_on=today - timedelta(days=2000), on=today)
    office, url = signed_in(Role.OFFICE), reverse("assessed_work_list")

    def names(query):
        return [row.work.name for row in office.get(f"{url}{query}").context["rows"]]

    assert names("") == [large.name, small.name]
    assert names("?q=小さな") == names("?level=0") == [small.name]
    assert names("?department=税務課") == names("?state=late") == names("?level=3") == [large.name]
    assert names("?level=x&state=y") == [large.name, small.name]
    visitor = Visitor(person(Role.OFFICE))
    headings, *rows = exported(visitor, url, "csv-utf8")
    assert rows == shown(visitor, url)[1:]
    assert list(headings) == [
        "事務の名称",
        "所管課",
        "しきい値判断",
        "いまの評価",
        "公表した日",
        "つぎに行うこと",
        "期限",
        "残り",
    ]


def test_the_list_and_the_first_page_ask_the_same_for_many_as_for_one():
    office, addresses = signed_in(Role.OFFICE), [reverse("assessed_work_list"), reverse("home")]

    def asked():
        return [statements(lambda url=url: office.get(url)) for url in addresses]

    def one():
        row = work(persons=300_000, files=[registered_file().file])
        assessed(row, AssessmentLevel.ALL)

    one()
    few = asked()
    for _ in range(2):
        one()
    assert asked() == few


def test_the_successor_of_a_department_goes_on_with_its_works():
    organ, today = OrganFactory(), timezone.localdate()
    section = DepartmentFactory(name="保健予防課", parent=organ)
    row = work(section)
    successors = [NewDepartment("感染症対策課", organ)]
    (new,) = reorganize([section], successors, on=today, actor=SYSTEM, reason="組織改正のため")
    clerk = signed_in(Role.CLERK, new)
    assert clerk.get(row.get_absolute_url()).status_code == 200
    assert clerk.get(reverse("edit_assessed_work", args=[row.pk])).status_code == 200


def test_the_count_of_a_day_is_not_written_twice_with_two_figures():
    row = work(persons=1_000)
    office = signed_in(Role.OFFICE)
    url = reverse("count_assessed_work", args=[row.pk])
    answer = office.post(url, boxes(office, url) | {"counted_on": "R6.4.1", "persons": "2000"})
    assert answer.status_code == 422
    assert "この日の人数は登録済みです" in answer.content.decode()
    figure = row.figures.get(counted="persons")
    remove = reverse("remove_work_figure", args=[row.pk, figure.pk])
    assert office.post(remove, {"reason": ""}).status_code == 422
    assert office.post(remove, {"reason": "誤記"}).status_code == 303
    counted(row, 2_000)
    assert row.figures.standing().get(counted="persons").number == 2_000
