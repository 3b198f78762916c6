"""Reminders follow from the task sources: of an arrival, before a deadline and after it, once each."""

from collections import Counter
from datetime import date, datetime, time, timedelta
from functools import partial

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.common.wareki import format_date
from nerima_core.notices import hourly
from nerima_core.notices.models import Notice, Reminder
from nerima_core.notices.tasks import run_hourly, send_text
from nerima_core.organization.models import Role, User
from nerima_core.web.tasks import reminders
from nerima_core.web.tasks.queries import dues
from nerima_privacy.home.inbox import inbox_of
from registry.filing.procedure import transitions
from tests.audits.factories import found, reported
from tests.complaints.factories import complaint
from tests.disclosures.factories import received
from tests.ending import end_transaction
from tests.incidents.factories import known
from tests.organization.factories import DepartmentFactory, person
from tests.registry.factories import activity_draft, submitted_activity
from tests.safeguards import factories as safeguards
from tests.wards import add_samples, copy_ward

pytestmark = pytest.mark.django_db
MONDAY = date(2026, 6, 1)


@pytest.fixture
def night(monkeypatch):
    """Sets the clock to the night of a day, and runs the round."""

    def run(day, send=reminders.send_all, hour=2):
        monkeypatch.setattr(timezone, "now", lambda: timezone.make_aware(datetime.combine(day, time(hour))))
        end_transaction()
        send(day)

    return run


def after(days):
    return MONDAY + timedelta(days=days)


def notices(user, words=""):
    """Each with the days since MONDAY."""
    rows = Notice.objects.filter(user=user, text__contains=words).order_by("pk")
    return [((timezone.localdate(row.created_at) - MONDAY).days, row.text) for row in rows]


def test_a_leak_reminds_the_office_of_each_report_and_its_head_shortly_before(night):
    night(MONDAY)
    section = DepartmentFactory()
    officer, head, stranger = person(Role.OFFICE, section), person(Role.HEAD, section), person(Role.HEAD)
    incident = known(format_date(MONDAY, "short"))
    first, final = ((due.day - MONDAY).days for due in dues(officer, MONDAY))
    for days in sorted({0, 1, 2, first + 1, final - 8, final - 7, final - 6, final - 3, final, final + 1, final + 2}):
        night(after(days))
    assert [days for days, _ in notices(officer, "「速報")] == [0, first + 1]
    assert [days for days, _ in notices(officer, "「確報")] == [final - 7, final + 1]
    assert [days for days, _ in notices(head, "「速報")] == [first - 3, first + 1]
    assert [days for days, _ in notices(head, "「確報")] == [final - 3, final + 1]
    assert notices(stranger, "法定") == []
    assert not Notice.objects.filter(text__contains=incident.title).exists()


def test_the_head_hears_on_friday_of_a_deadline_on_wednesday(night):
    section = DepartmentFactory()
    person(Role.OFFICE, section)
    head, case = person(Role.HEAD, section), received()
    assert case.due_on == date(2024, 7, 3)
    for day, count in ((27, 0), (28, 1), (30, 1)):
        night(date(2024, 6, day))
        assert len(notices(head, "法定")) == count


def test_a_reminder_names_the_last_open_day_as_the_home_does(night):
    officer, case = person(Role.OFFICE), received(date(2024, 12, 4))
    night(date(2024, 12, 20))
    (row,) = inbox_of(officer, date(2024, 12, 20)).own.rows
    assert (case.due_on >= date(2025, 1, 3), row.task.countdown.until) == (True, date(2024, 12, 27))
    assert "閉庁日のため、令和6年12月27日（金）までに" in notices(officer, "法定")[0][1]


def test_many_alike_are_one_notice_before_the_day_and_one_after_it(night):
    night(MONDAY)
    section = DepartmentFactory()
    for _ in range(5):
        found(section, due_on=after(17))
    clerk = person(Role.CLERK, section)
    for days in (9, 10, 10, 11, 18, 19):
        night(after(days))
    (before, text), (late, _) = notices(clerk, "期限のお知らせ（5件）")
    assert (before, late, text.count("令和8年6月18日"), text.endswith("ほか2件")) == (10, 18, 3, True)


def test_a_new_task_tells_its_owners_once_but_not_who_made_it_and_a_second_waits_a_day(night):
    night(MONDAY)
    section, author, colleague = DepartmentFactory(), person(Role.OFFICE), person(Role.OFFICE)
    first = transitions.submit(activity_draft(section, name="一つ目"), actor=author)
    hourly.run(timezone.now())
    assert len(notices(colleague, "一つ目")) == 1
    submitted_activity(section, name="二つ目")
    for days in (0, 1, 2):
        night(after(days))
    assert [[days for days, _ in notices(colleague, name)] for name in ("一つ目", "二つ目")] == [[0], [1]]
    assert notices(author, "一つ目") == []
    transitions.send_back(first, reason="不備", actor=colleague)
    night(after(3))
    transitions.submit(first, actor=author)
    night(after(4))
    assert [days for days, _ in notices(colleague, "一つ目")] == [0, 4]


def test_what_is_returned_and_comes_back_on_the_same_day_arrives_again(night):
    night(MONDAY)
    section = DepartmentFactory()
    clerk, officer = person(Role.CLERK, section), person(Role.OFFICE)
    version = transitions.submit(activity_draft(section), actor=clerk)
    night(MONDAY)
    transitions.send_back(version, reason="不備", actor=officer)
    night(MONDAY, lambda day: transitions.submit(version, actor=clerk), hour=14)
    for days in (1, 2):
        night(after(days))
    assert [days for days, _ in notices(officer, "業務登録を審査する")] == [0, 1]


def test_a_late_report_arrives_for_the_office_that_was_just_reminded_of_it(night):
    night(MONDAY)
    finding, officer = found(due_on=after(-1)), person(Role.OFFICE)
    person(Role.CLERK, finding.department)
    night(MONDAY)
    assert len(notices(officer, "指摘事項の改善を督促する")) == 1
    night(MONDAY, lambda day: reported(finding), hour=14)
    night(after(1))
    assert len(notices(officer, "改善の報告を確認する")) == 1


def test_a_second_course_of_a_department_reminds_too(night):
    night(MONDAY)
    section = DepartmentFactory()
    clerk, plan = person(Role.CLERK, section), safeguards.plan(self_check=False)
    safeguards.designate(section, "1001")
    for days, title in enumerate(("基礎研修", "応用研修")):
        sent = len(notices(clerk, "受講"))
        safeguards.course(plan, title=title, due_on=after(5))
        night(after(days))
        assert len(notices(clerk, "受講")) > sent


def test_what_may_be_a_leak_does_not_wait_for_the_next_day(night):
    night(MONDAY)
    section, officer = DepartmentFactory(), person(Role.OFFICE)
    submitted_activity(section)
    night(MONDAY)
    assert len(notices(officer, "新しい要対応")) == 1
    complaint(topic="security")
    night(MONDAY, reminders.send_hourly)
    assert len(notices(officer, "苦情の報告の要否を確認する")) == 1
    system = safeguards.system(section)
    safeguards.review(system, after(-1), after(-31), anomalies="私的な照会", action_taken="注意した。")
    for _ in range(2):
        night(MONDAY, reminders.send_hourly)
    assert len(notices(officer, "ログの異常を確認する")) == 1


def test_an_hour_without_news_reads_no_user_and_a_new_role_brings_its_tasks(night):
    section = DepartmentFactory()
    submitted_activity(section)
    person(Role.CLERK, section)
    night(MONDAY)
    with CaptureQueriesContext(connection) as queries:
        night(MONDAY, reminders.send_hourly)
    assert not [one for one in queries if 'FROM "organization_user"' in one["sql"]]
    officer = person(Role.OFFICE)
    night(MONDAY, reminders.send_hourly)
    assert len(notices(officer, "新しい要対応")) == 1


def test_the_hourly_round_lets_a_waiting_mail_go_first_and_then_goes_on(night, settings):
    settings.WATCH_OPERATION = True
    officers = [person(Role.OFFICE), person(Role.OFFICE)]
    night(MONDAY)
    submitted_activity(DepartmentFactory())
    Notice.objects.all().delete()
    send_text.enqueue("mihon@example.jp", "件名", "本文")

    def chore(day):
        hourly.giving_way(reminders.send_hourly)(timezone.now())

    night(MONDAY, chore)
    assert [notices(one) for one in officers] == [[], []]
    waiting = DBTaskResult.objects.ready().order_by("-priority")
    assert [one.task_path for one in waiting][-2:] == [send_text.module_path, run_hourly.module_path]
    waiting.delete()
    night(MONDAY, chore)
    assert [len(notices(one, "新しい要対応")) for one in officers] == [1, 1]


def test_a_restart_neither_runs_the_round_nor_puts_it_off(night, settings):
    settings.WATCH_OPERATION = True
    officer = person(Role.OFFICE)
    night(MONDAY)
    submitted_activity(DepartmentFactory())
    Notice.objects.all().delete()

    def start_worker(day):
        hourly.plan_start(timezone.now())
        for entry in DBTaskResult.objects.ready().filter(task_path=run_hourly.module_path):
            entry.delete()
            run_hourly.call(**entry.args_kwargs["kwargs"])

    night(MONDAY, start_worker, hour=8)
    night(MONDAY, start_worker, hour=8)
    assert notices(officer, "新しい要対応") == []
    night(MONDAY, start_worker, hour=9)
    assert len(notices(officer, "新しい要対応")) == 1


def test_after_an_upgrade_only_legal_deadlines_still_ahead_are_sent_whatever_led_to_their_page(night):
    night(MONDAY)
    officer = person(Role.OFFICE)
    submitted_activity(DepartmentFactory())
    _late, told, untold = (received(after(days)) for days in (-60, -27, -26))
    Notice.objects.create(user=officer, text="以前の通知", url=told.get_absolute_url())
    Reminder.objects.create(user=officer, key=Reminder.UPGRADE, kept_until=MONDAY)
    night(MONDAY)
    night(after(1))
    (_, (_, text)) = notices(officer)
    assert text.startswith("法定の期限のお知らせ（2件）")
    assert [f"開示等請求の決定「{case}" in text for case in (told, untold)] == [True, True]
    night(after(5))
    assert notices(officer)[-1][1].count("経過しました") == 2


@pytest.mark.sweep
@pytest.mark.only_on("sqlite")
def test_a_year_of_the_demo_in_which_nobody_acts(night, settings, tmp_path):
    """Legal deadlines every night while one is ahead. Few whole rounds, which puts more into one day's notices."""
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    copy_ward("nerima")
    add_samples()
    today, officer = timezone.localdate(), User.objects.get(username="kokai-tanto")
    head = User.objects.get(username="kokai-kacho")
    legal = [due for due in dues(officer, today) if due.is_legal and due.day >= today]
    assert {due.category.code for due in legal} >= {"requests", "incidents"}
    Notice.objects.all().delete()
    daily = max((due.day - today).days for due in legal) + 2
    rounds = {0, 7, 30, 91, 182, 365}
    legal_only = partial(reminders.send_deadlines, is_wanted=lambda source: source.is_legal)
    for days in sorted({*range(daily), *rounds}):
        night(today + timedelta(days=days), reminders.send_all if days in rounds else legal_only)
    for user in (officer, head):
        sent = Notice.objects.filter(user=user, text__startswith="法定")
        for (day, is_guideline), count in Counter((due.day, due.is_guideline) for due in legal).items():
            words = f"の{'目安' if is_guideline else '期限'}は、{format_date(day, 'weekday')}です"
            on = [timezone.localdate(row.created_at) for row in sent for _ in range(row.text.count(words))]
            assert (len(on), max(on) <= day) == (count, True), (user, day)
    a_day = Counter((row.user_id, timezone.localdate(row.created_at)) for row in Notice.objects.all())
    print(len(legal), "legal deadlines;", a_day.total(), "notices; at most", max(a_day.values()), "a day")
    assert max(a_day.values()) <= 3
    own = inbox_of(officer, today + timedelta(days=365)).own
    (inspections,) = [row for row in own.rows if row.source.code == "inspections"]
    assert (own.rows[0].is_legal, own.more, inspections.size > 500) == (True, 0, True)
    assert "区民部 収納課" in [name for name, *_ in inspections.departments]
