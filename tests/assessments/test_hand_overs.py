"""A round is handed from the department to the office, the council and back, with days that leave time."""

from datetime import date, timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.convening import convene_meeting
from councils.models import Meeting
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization.models import Role
from oversight.assessments.models import Assessment, AssessmentStatus, Occasion
from oversight.assessments.procedure import last_days
from oversight.assessments.services.public_entries import show_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet, remove_assessment_sheet
from registry.records.planning.forms import QuestionsForm
from tests.assessments.factories import (
    TODAY,
    assessed,
    counted,
    heard,
    published,
    reviewed,
    started,
    submitted,
    with_sheet,
    work,
)
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.sittings import told as put_report
from tests.files.conftest import pdf
from tests.home.dashboards import tasks
from tests.organization.factories import DepartmentFactory, person
from tests.registry.factories import registered_activity
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.walking import Walk

pytestmark = pytest.mark.django_db
DAY = date(2026, 12, 31)


@pytest.fixture
def set_day(monkeypatch):
    def set_day(day):
        monkeypatch.setattr(timezone, "now", clock(day))

    set_day(DAY)
    return set_day


@pytest.fixture
def people(set_day):
    department = DepartmentFactory(name="税務課")
    return person(Role.CLERK, department), person(Role.OFFICE, DepartmentFactory(name="情報公開課")), department


def hear(user, row, first, last):
    values = {"heard_from": str(first), "heard_until": str(last), "lock": row.lock}
    visitor = Visitor(user)
    return visitor.open(visitor.client.post(reverse("hear_assessment", args=[row.work_id]), values)["Location"])


def test_a_far_round_is_the_departments_and_after_the_hearing_is_set_the_offices(people):
    clerk, office, department = people
    row = started(work(department, persons=350_000, held_from=date(2027, 6, 1)), judged_on=DAY, on=DAY)
    assert [[one.is_awaited for one in tasks(user, "assessments")] for user in (clerk, office)] == [[False], [True]]
    hear(clerk, row, DAY, DAY + timedelta(days=30))
    (task,) = tasks(office, "assessments")
    assert (task.is_awaited, task.day, task.button) == (False, date(2027, 5, 10), "会議の次第に追加")
    assert [one.text for one in Notice.objects.filter(user=office)] == [f"{row}のつぎの手順は、第三者点検です。"]


def test_the_notice_of_a_step_is_read_with_the_step_whatever_it_says(people):
    clerk, office, department = people
    row = started(work(department, persons=350_000))
    hear(clerk, row, DAY - timedelta(days=31), DAY - timedelta(days=1))
    asking = Notice.objects.get(user=office)
    other = tell(office, asking.text, asking.url)
    Notice.objects.filter(pk=asking.pk).update(text="文言の異なるお知らせ")
    reviewed(Assessment.objects.get(), DAY)
    assert list(Notice.objects.filter(user=office, read_at=None)) == [other]


def test_a_hearing_that_ends_after_the_day_of_publication_is_warned_of(people):
    clerk, office, department = people
    subject = work(department, persons=350_000)
    assessed(subject, AssessmentLevel.ALL)
    row = started(subject, occasion=Occasion.CHANGE, change_on=date(2027, 1, 20), judged_on=DAY, on=DAY)
    assert "本日公示した場合" in tasks(clerk, "assessments")[0].detail
    text = hear(clerk, row, date(2027, 1, 5), date(2027, 2, 5)).response.text
    warning = "意見聴取の末日（令和9年2月5日）の後では、公表の期限（令和9年1月19日）に間に合いません。"
    assert text.count(warning) == 2  # as the message, and at the step
    assert "まで実施予定" in text
    assert "まで実施中" not in text
    assert warning in tasks(office, "assessments")[0].detail


@pytest.mark.parametrize(("days", "expected"), [(200, [72, 21, 7, 0]), (44, [42, 6, 2, 0]), (10, [10, 0, 0, 0])])
def test_the_steps_share_the_time_that_there_is(days, expected):
    publish_by = DAY + timedelta(days=days)
    found = last_days(Assessment(level=AssessmentLevel.ALL, judged_on=DAY), None, publish_by)
    assert [(publish_by - day).days for day in reversed(found.values())] == expected


def test_a_submission_asks_for_each_sheet_of_its_level(people):
    _, office, department = people
    row = started(counted(work(department), 350_000, 10))
    row = reviewed(heard(row), DAY)
    attach_assessment_sheet(
        row, level=AssessmentLevel.ALL, dated_on=DAY, note="", file=Upload("全項目.pdf", pdf()), on=DAY, actor=SYSTEM
    )
    with pytest.raises(DomainError, match="基礎項目評価書の添付"):
        submitted(row, DAY)
    client, url = Visitor(office).client, reverse("submit_assessment", args=[row.work_id])
    values = {"submitted_on": str(DAY), "lock": row.lock}
    assert "基礎項目評価書を添付してください" in client.post(url, values).text
    assert client.post(url, values | {"sheet_1": SimpleUploadedFile("基礎.pdf", pdf())}).status_code == 303
    assert sorted(row.sheets.values_list("level", flat=True)) == [AssessmentLevel.BASIC, AssessmentLevel.ALL]


def test_the_basic_sheet_is_called_needed_only_until_it_is_attached(people):
    clerk, _, department = people
    row = started(work(department, persons=350_000))
    client, url = Visitor(clerk).client, reverse("attach_assessment_sheet", args=[row.work_id, row.pk])
    assert "提出までに必要" in client.get(url).text
    with_sheet(row)
    assert "添付済み" in client.get(url).context["form"]["basic_file"].optional_note


def test_from_the_first_question_to_the_publication_in_21_page_loads(people, set_day):
    (clerk, office, _), walk, held_on = people, Walk(), DAY + timedelta(days=40)
    seed_layouts(SYSTEM)
    term = TermFactory(starts_on=DAY - timedelta(days=100), ends_on=DAY + timedelta(days=500))
    for _ in range(3):
        AppointmentFactory(term=term)
    meeting = meeting_of(term, held_on=held_on)
    put_report(meeting)
    convene_meeting(meeting, actor=SYSTEM)

    walk.home(clerk)
    walk.press("必要な手続を調べる*")
    answers = {"uses_numbers": "yes", "makes_file": "no", "headcount": "350000", "start": "R9.6.1"}
    walk.press("必要な手続を確認", activity_name="地方税の賦課", **answers)
    walk.press("評価対象の事務を登録")
    walk.press("登録", handlers="600")
    assert "しきい値判断：基礎項目評価および全項目評価" in walk.page.response.text
    assert "この手順の目安は令和9年3月20日、公表の期限は令和9年5月31日" in walk.press("評価を開始").response.text
    walk.press("評価書を添付*")
    walk.press("添付", file=SimpleUploadedFile("全項目.pdf", pdf()), basic_file=SimpleUploadedFile("基礎.pdf", pdf()))
    walk.press("公示を登録", heard_from="R8.12.31", heard_until="R9.1.30")

    walk.home(office)
    walk.press("会議の次第に追加*")
    walk.press("次第に追加*")
    set_day(held_on)
    meeting.refresh_from_db()
    item = meeting.items.get(matter_kind="assessment")
    assert (item.consultation.number, item.papers.get().is_ready) == (1, True)
    typed = Visitor(office).client.get(reverse("review_assessment", args=[Assessment.objects.get().work_id]))
    assert "令和9年2月9日の会議の次第にあります" in typed.text
    assert tasks(clerk, "assessments")[0].is_awaited
    assert tasks(office, "assessments")[0].step_url == meeting.get_absolute_url()
    walk.home(office)
    walk.press("開会*")
    walk.press("全員出席で開会*")
    result = {"items": [item.pk], "method": "none", "result": "conditional", "conditions": "委託先を明記すること。"}
    walk.press("*結果を記録*", **result)

    walk.home(office)
    walk.press("提出日を登録*")
    walk.press("提出した日を登録", heard_opinions="意見なし")
    walk.press("公表した日を登録", is_shown=True)
    public = Visitor()
    page = public.open(reverse("public_assessments"))
    files = [one.get("href") for one in page.buttons() if "評価書" in one.text_content()]
    assert [public.client.get(url).getvalue()[:4] for url in files] == [b"%PDF"] * 2
    row = Assessment.objects.get()
    assert (row.status, row.work.held_from, row.reviewed_on) == (AssessmentStatus.DONE, date(2027, 6, 1), held_on)
    assert (row.review_body, row.printed_departments) == (meeting.body.name, "税務課")
    assert "委託先を明記すること。" in row.review_opinions
    assert row.heard_opinions == "意見なし"
    told = "".join(Notice.objects.filter(user=clerk).values_list("text", flat=True))
    assert [
        words for words in ("第三者点検が終わりました", "提出しました", "公表されました") if words not in told
    ] == []
    assert not Notice.objects.filter(user=office, text__contains="つぎの手順", read_at=None).exists()
    walk.check(21)


def test_a_review_is_due_with_the_papers_of_its_only_meeting_which_is_not_asked_for(people):
    clerk, office, department = people
    term = TermFactory(starts_on=DAY - timedelta(days=100), ends_on=DAY + timedelta(days=500))
    meeting_of(term, held_on=DAY + timedelta(days=10), papers_due_on=DAY + timedelta(days=2))  # during the hearing
    meeting = meeting_of(term, held_on=DAY + timedelta(days=40), papers_due_on=DAY + timedelta(days=33))
    row = started(work(department, persons=350_000, held_from=date(2027, 6, 1)), judged_on=DAY, on=DAY)
    hear(clerk, row, DAY, DAY + timedelta(days=30))
    (task,) = tasks(office, "assessments")
    assert task.day == meeting.papers_due_on
    assert Visitor(office).open(task.step_url).url.startswith(reverse("view_agenda", args=[meeting.pk]))


def test_a_meeting_that_is_created_for_a_review_has_it_on_the_agenda_or_is_not_saved(people):
    clerk, office, department = people
    term, walk = TermFactory(starts_on=DAY - timedelta(days=100), ends_on=DAY + timedelta(days=500)), Walk()
    early = meeting_of(term, held_on=DAY + timedelta(days=10))
    hear(clerk, started(work(department, persons=350_000)), DAY, DAY + timedelta(days=30))
    walk.home(office)
    rule = "意見聴取の末日（令和9年1月30日）より後の会議"
    assert "公表ページに未掲載" in tasks(office, "assessments")[0].detail
    page, visitor = walk.press("会議の次第に追加*"), Visitor(office)
    assert rule in page.response.text
    page = visitor.press(page, page.primary()[0], {"held_on": "R9.1.30"})
    assert (page.response.status_code, list(Meeting.objects.all())) == (422, [early])
    for _ in range(2):  # a double click
        assert visitor.press(page, page.primary()[0], {"held_on": "R9.2.1"}).response.status_code == 200
    assert Meeting.objects.get(items__matter_kind="assessment").held_on == date(2027, 2, 1)


def test_a_hearing_that_is_over_asks_for_its_opinions(people, set_day):
    clerk, _, department = people
    row = started(work(department, persons=350_000))
    assert "意見と対応を入力" not in hear(clerk, row, DAY, DAY + timedelta(days=30)).response.text
    set_day(DAY + timedelta(days=31))
    assert "意見と対応を入力" in Visitor(clerk).client.get(row.work.get_absolute_url()).text


def test_a_headcount_outside_the_chosen_band_is_refused(people):
    answers = {"activity": "new", "activity_name": "賦課", "makes_file": "no", "uses_numbers": "yes"}
    for band, count, fits in [("1000", 9999, True), ("1000", 10000, False), ("unknown", 5, True), ("", 0, True)]:
        form = QuestionsForm(answers | {"persons": band, "headcount": count}, actor=people[0], day=DAY)
        assert list(form.errors) == ([] if fits else ["headcount"])


def test_a_hearing_stands_on_the_public_page_until_it_is_taken_down(people):
    clerk, office, department = people
    row, public = heard(with_sheet(started(work(department, persons=350_000)))), Visitor().client
    url, (draft, basic) = reverse("show_assessment", args=[row.work_id, row.pk]), row.sheets.all()
    values, client = {"is_shown": "on", "opinions_to": "税務課の窓口へ"}, Visitor(office).client

    def statuses():
        return [
            public.get(reverse("public_assessment_file", args=[one.pk, "pdf"])).status_code for one in (draft, basic)
        ]

    assert (Visitor(clerk).client.post(url, values).status_code, statuses()) == (403, [404, 404])
    assert client.post(url, {"is_shown": "on"}).status_code == 422
    assert (client.post(url, values).status_code, statuses()) == (303, [200, 404])
    assert row.hearing_words in public.get(reverse("public_assessments")).text
    assert client.get(reverse("publish_assessment", args=[row.work_id])).context["form"]["is_shown"].value()
    assert (client.post(url, {}).status_code, statuses()) == (303, [404, 404])


def test_the_public_page_says_that_a_work_has_ended(people):
    _, office, department = people
    row = published(submitted(with_sheet(started(work(department, persons=5000))), TODAY), TODAY)
    show_assessment(row, is_shown=True, actor=office)
    for day, has_ended in {timezone.localdate() + timedelta(days=1): False, timezone.localdate(): True}.items():
        row.work.store_as(office, action="edit_assessed_work", ended_on=day)
        assert ("に終了しました。" in Visitor().client.get(reverse("public_assessments")).text) == has_ended


def test_a_replaced_sheet_or_a_corrected_day_of_what_is_public_is_a_task(people):
    _, office, department = people
    row = published(submitted(with_sheet(started(work(department, persons=5000))), TODAY), TODAY)

    def put_up():
        assert len(tasks(office, "public_assessments")) == bool(Assessment.objects.get().shown)
        show_assessment(row, is_shown=True, actor=office)
        assert tasks(office, "public_assessments") == []

    put_up()
    remove_assessment_sheet(row.sheets.get(), reason="誤り", actor=office)
    with_sheet(row)
    put_up()
    Assessment.objects.get().store_as(office, action="correct_assessment", reason="誤り", published_on=DAY)
    put_up()
    assert "令和8年12月31日" in Visitor().client.get(reverse("public_assessments")).text


def test_a_missing_figure_is_named_and_a_work_without_an_activity_is_a_task(people):
    clerk, _, department = people
    subject, visitor = work(department), Visitor(clerk)
    page = visitor.open(f"{reverse('count_assessed_work', args=[subject.pk])}?go_on=1")
    assert "続けて、取扱者数を入力する" in visitor.press(page, page.primary()[0], {"persons": "350000"}).response.text
    started(counted(subject, None, 10), judged_on=DAY, on=DAY)
    (task,) = tasks(clerk, "unlinked_works")
    registered_activity(department, name="賦課の業務")
    page = visitor.open(task.step_url)
    visitor.press(page, page.primary()[0], {"activity": "賦課の業務"})
    assert tasks(clerk, "unlinked_works") == []
