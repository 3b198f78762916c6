"""期限の暦: everything that is due, by day, as far as the person sees it."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from disclosures.models import Referral
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar as Category
from nerima_core.web.tasks import Due
from nerima_core.web.tasks.queries import dues
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.home.deadline_calendar import views
from nerima_privacy.home.deadline_calendar.feed import calendar_file
from nerima_privacy.home.deadline_calendar.views import IN_A_BOX
from tests.assessments.factories import assessed, work
from tests.audits.factories import found
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.factories import received
from tests.disclosures.standing import decided, row_of
from tests.incidents.factories import answered, known
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db
PAGE, FILE = "due_calendar", "due_calendar_file"


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def told(role, department=None):
    return {(due.category.code, due.title) for due in dues(person(role, department), timezone.localdate())}


def asked_about(case, department):
    row_of(case, Referral, department=department, asked_on=case.received_on, due_on=case.received_on)


def test_who_decides_sees_a_request_until_it_is_decided_and_who_is_asked_sees_the_question():
    section = DepartmentFactory()
    case, _ = received(days_ago(3)), decided(received(days_ago(4)))
    asked_about(case, section)
    assert told(Role.CLERK, section) == {("referrals", str(case))}
    assert told(Role.OFFICE) == {("requests", f"{case}（法の上限）")}
    assert told(Role.CLERK) == set()


def test_a_report_on_an_incident_is_due_from_the_first_day_on_and_not_only_once_it_is_judged():
    new = known(format_date(days_ago(3), "short"))
    assert told(Role.OFFICE) == {("incidents", f"{report}（判定待ち）：{new}") for report in ("速報", "確報")}
    new = answered(new, days_ago(3), rule43_1="yes")
    assert told(Role.OFFICE) == {("incidents", f"{report}：{new}") for report in ("速報", "確報")}
    answered(new, days_ago(3))
    assert told(Role.OFFICE) == set()


def test_a_month_names_some_and_each_day_tells_all():
    cases = [received(days_ago(40)) for _ in range(IN_A_BOX + 2)]
    day = cases[0].due_on
    office = Visitor(person(Role.OFFICE))
    month = office.get(f"{reverse(PAGE)}?month={day:%Y-%m}")
    (box,) = [one for week in month.context["weeks"] for one in week if one["day"] == day]
    assert (len(box["dues"]), box["more"], box["is_late"]) == (IN_A_BOX, 2, True)
    page = office.get(reverse(PAGE) + box["url"])
    lists = dict(page.context["lists"])
    assert len(lists) == 2  # of that day, and what is late
    assert all(len(rows) == len(cases) for rows in lists.values())
    for wrong in ("?month=2024-13", "?month=9999-12&day=x", "?month=1800-01&day=2024-02-30", "?sort=x&department=x"):
        assert office.get(reverse(PAGE) + wrong).status_code == 200


def test_it_is_narrowed_by_sort_and_department():
    received(days_ago(1))
    section = DepartmentFactory(name="収納課")
    finding = found(section, due_on=timezone.localdate() + timedelta(days=9))
    office = Visitor(person(Role.OFFICE))
    for query in ("?sort=findings", f"?department={section.full_name}"):
        page = office.get(f"{reverse(PAGE)}{query}&day={finding.due_on}")
        assert [due.title for _, rows in page.context["lists"] for due in rows] == [str(finding)]
        assert f"{finding.due_on.year}" in page.context["next"] or finding.due_on.month == 12


def test_a_day_before_any_era_is_no_day():
    assert Visitor(person(Role.OFFICE)).get(f"{reverse(PAGE)}?day=0001-01-01").context["lists"] == []


def test_a_department_has_its_assessments_and_the_requests_that_it_was_asked_about():
    section = DepartmentFactory()
    asked_about(received(days_ago(40)), section)
    assessed(work(section, persons=5000))
    person(Role.CLERK, section)
    page = Visitor(person(Role.OFFICE)).get(f"{reverse(PAGE)}?department={section.full_name}")
    assert {due.category.code for _, rows in page.context["lists"] for due in rows} == {"requests", "assessments"}


def test_the_secretariat_says_by_when_papers_are_due_and_the_office_sees_it(client):
    meeting = meeting_of(TermFactory())
    client.force_login(person(Role.SECRETARIAT))

    def save(days_after):
        typed = {"number": meeting.number, "held_on": meeting.held_on, "lock": meeting.lock}
        typed["papers_due_on"] = meeting.held_on + timedelta(days=days_after)
        return client.post(reverse("edit_meeting", args=[meeting.pk]), typed)

    assert "開催日までの日にしてください" in save(1).content.decode()
    assert save(-7).status_code == 303
    assert told(Role.OFFICE) == {("meetings", str(meeting)), ("meetings", f"資料の提出期限：{meeting}")}


def test_the_file_holds_what_is_overdue_and_what_is_to_come():
    coming, late = received(days_ago(1)), received(days_ago(40))
    calendar = Calendar.from_ical(Visitor(person(Role.OFFICE)).get(reverse(FILE)).content)
    events = [(event["dtstart"].dt, str(event["summary"])) for event in calendar.walk("VEVENT")]
    assert events == [(case.due_on, f"【開示等請求の決定】{case}（法の上限）") for case in (late, coming)]


def test_an_event_keeps_its_uid_when_title_and_day_change():
    def uid(due):
        (event,) = Calendar.from_ical(calendar_file([due], str)).walk("VEVENT")
        return event["uid"]

    due = Due(days_ago(1), Category("meetings", "会議", 0), "第1回", "/council/meetings/1/")
    assert uid(due) == uid(replace(due, title="第2回", day=days_ago(2))) != uid(replace(due, part="資料の提出期限"))


def test_an_empty_calendar_has_a_component():
    assert [part.name for part in Calendar.from_ical(calendar_file([], str)).subcomponents] == ["VTIMEZONE"]


def test_many_ask_for_no_more_than_one_does():
    section = DepartmentFactory()
    visitors = [Visitor(person(role, section)) for role in (Role.OFFICE, Role.CLERK, Role.AUDITOR, Role.SECRETARIAT)]

    def more():
        asked_about(received(days_ago(2)), section)
        found(section)

    def counted():
        return [statements(lambda one=one: one.get(reverse(PAGE))) for one in visitors]

    more()
    few = counted()
    for _ in range(4):
        more()
    assert counted() == few
    assert max(few) <= 40


def test_many_overdue_of_one_sort_are_counted_and_listed_whole_under_its_filter(monkeypatch):
    monkeypatch.setattr("nerima_privacy.home.deadline_calendar.views.LATE_OF_A_SORT", 2)
    for _ in range(3):
        received(days_ago(90))
    office = Visitor(person(Role.OFFICE))
    page = office.get(reverse(PAGE))
    assert '<a href="?sort=requests">開示等請求の決定：ほか1件を表示</a>' in page.text
    [(_, rows)] = office.get(f"{reverse(PAGE)}?sort=requests").context["lists"]
    assert len(rows) == 3


def test_many_alike_are_one_row_then_one_for_each_department_and_legal_deadlines_come_first(monkeypatch):
    inspections = Category("inspections", "実地検査", 130)
    many = [
        Due(days_ago(50), inspections, f"委託{nth}", f"/{nth}/", ["甲課" if nth < 9 else "乙課"]) for nth in range(12)
    ]
    legal = Due(days_ago(1), Category("requests", "開示等請求", 20), "第1号", "/r/", is_legal=True)
    monkeypatch.setattr(views, "dues", lambda user, day: [*many, legal])
    office = Visitor(person(Role.OFFICE))

    def late(url):
        return dict(office.get(url).context["lists"])["期限超過"]

    first, everything = late(reverse(PAGE))
    assert (first, everything.title, everything.department) == (legal, "12件の実地検査", "2課")
    shares = late(everything.url)
    assert [(one.title, one.department) for one in shares] == [("9件の実地検査", "甲課"), ("3件の実地検査", "乙課")]
    assert late(shares[0].url) == many[:9]
    weeks = office.get(f"{reverse(PAGE)}?month={days_ago(50):%Y-%m}").context["weeks"]
    assert [due.title for week in weeks for one in week for due in one["dues"]] == ["12件の実地検査"]
    events = Calendar.from_ical(office.get(reverse(FILE)).content).walk("VEVENT")
    assert len({str(event["uid"]) for event in events}) == len(events) == 2
