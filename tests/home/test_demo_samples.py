"""The samples that load_demo places around the day of loading."""

import csv
import re
from datetime import date
from pathlib import Path

import pytest
from django.core.management import call_command
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from django.utils.html import strip_tags
from lxml import html

from councils.models import Appointment, Meeting
from disclosures.letters.services.drafts import draft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import DisclosureRequest, Referral, RequestStatus
from incidents.models import Incident, IncidentStatus
from nerima_core.common import fiscal_year
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User
from nerima_core.printing import sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.web.tasks import TaskSource
from nerima_core.web.tasks.queries import dues
from nerima_privacy.home.demo.loading import finish
from nerima_privacy.home.first_run.open_settings import SETTINGS
from nerima_privacy.home.inbox import inbox_of, tasks_by_department
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.facts import STOCKS
from nerima_privacy.reports.models import AnnualReport
from oversight.assessments.models import Assessment
from oversight.audits.models import Audit, AuditStatus, IndexedChange, TrailCheck
from oversight.audits.trail import indexing
from oversight.safeguards.board.rows import read_board
from registry.activities.consistency import queries as misfit_queries
from registry.activities.demo import MARK
from registry.activities.entry_updates.queries import outdated
from registry.records.contracts.yearly_contracts import contracts_of
from registry.records.demo.demo import load_ward
from registry.records.models import Proposal, Survey, SurveyStatus
from registry.records.papers.sheets import PAPER
from registry.records.sheets.kinds import KINDS
from registry.records.states import UNDECIDED
from tests.client import Client
from tests.ending import end_transaction
from tests.home.suggestions import follow_the_suggestions
from tests.wards import add_samples, copy_ward

pytestmark = pytest.mark.django_db
ROLES = [
    "shuno-tanto", "shuno-kacho", "zeimu-tanto", "kokai-tanto", "kokai-kacho", "joho-tanto", "shingikai", "kansa",
    "kanri",
]  # fmt: skip
MACHINES_DAY = "machine"
# April 1, which is a Sunday too; March 31 at the end of a term; the year's closure; a leap day; ten years on.
OTHER_DAYS = [MACHINES_DAY, "2029-04-01", "2028-03-31", "2027-12-29", "2027-01-02", "2028-02-29", "2036-06-15"]
# What the homes of release 6a52bf1f list on its demo, loaded on that day. `gone` says why a task is no longer there.
RELEASED_TASKS = Path(__file__).with_name("6a52bf1f-tasks.tsv")
RECORDED_ON = date(2027, 1, 2)
MOST_DAYS_LATE = 10  # the last working day before the longest closure


@pytest.fixture(
    params=[
        pytest.param(None, id="today", marks=[pytest.mark.sweep, pytest.mark.postgresql_sweep]),
        *(pytest.param(day, marks=[pytest.mark.sweep, pytest.mark.only_on("sqlite")]) for day in OTHER_DAYS),
    ]
)
def today(request, monkeypatch, settings, tmp_path):
    """The day of loading, with the ward of the papers in the database."""
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    if request.param == MACHINES_DAY:
        request.getfixturevalue("true_clock")
    elif request.param:
        now, ahead = timezone.now, date.fromisoformat(request.param) - timezone.localdate()
        monkeypatch.setattr(timezone, "now", lambda: now() + ahead)
    if connection.vendor == "sqlite":
        # The READMEs name a key of a new database, and a test that has committed in this process has used some up.
        with connection.cursor() as cursor:
            cursor.execute("DELETE FROM sqlite_sequence")
    if request.param:
        load_ward("nerima")  # The copy was loaded on the tests' day.
        end_transaction()
    else:
        copy_ward("nerima")
    return timezone.localdate()


def test_the_samples_live_on_the_day_of_loading_and_leave_the_real_papers_as_they_are(today):
    real = list(Proposal.objects.exclude(title__startswith=MARK).values_list("pk", flat=True))
    before = annual_report(2021), printed(real, today)

    add_samples()

    assert (annual_report(2021), printed(real, today)) == before
    assert Proposal.objects.exclude(title__startswith=MARK).count() == len(real)
    in_force = {code: model.objects.as_of(today).count() for code, model in STOCKS.items()}
    assert in_force == {"activities": 500, "files": 293, "outsourcings": 611, "linkages": 75}
    numbered = SheetLayout.objects.as_of(today).exclude(form_label="")
    assert [str(one) for one in numbered] == ["第５号様式 電算結合記録票", "第３号様式 目的外利用記録票"]
    assert outdated(today) == {}
    check_open_cases(today)
    check_the_past(today)
    check_an_ordinary_morning(today)
    if today == RECORDED_ON:
        check_the_released_tasks(today)
    check_homes(today)
    follow_the_suggestions()
    check_report_and_public_pages(today)
    check_a_second_loading(today)
    case = DisclosureRequest.objects.get(status=RequestStatus.DECIDED, outcomes__notified_on=None)
    letter = draft_letter(case, about=subjects_of(case)[0].key, paper_day=today, actor=SYSTEM)
    assert "03-0000-0000" in str(decrypt_letter(letter))
    assert decrypt_letter(letter)["issuer"] == "練馬区長　見本　太郎"


def printed(proposals, today):
    """The records and papers of these proposals as they print."""
    fragments = []
    for code in [*(kind.sheet_code for kind in KINDS.values()), PAPER]:
        sheet = sheets.get(code)
        found = list(sheet.queryset().filter(proposal__in=proposals).order_by("pk"))
        if sheet.complete:
            sheet.complete(found, today)
        fragments += [
            sheets.render_fragment(sheet, sheet.values(row), sheets.layout_for(sheet, row, today=today))
            for row in found
        ]
    assert len(fragments) > 10
    return fragments


def check_open_cases(today):
    assert set(UNDECIDED) <= set(Proposal.objects.filter(title__startswith=MARK).values_list("status", flat=True))
    assert {one.status for one in Incident.objects.unfinished()} == {IncidentStatus.REPORTED, IncidentStatus.OPEN}
    referral = Referral.objects.get(answered_on=None)
    assert (referral.department.name, today <= referral.due_on < referral.case.due_on) == ("収納課", True)
    assert sum(bool(one.record.contract_renewal) for one in contracts_of(referral.department, today)) == 4
    meeting = Meeting.objects.filter(held_on__gt=today).latest("held_on")
    assert (meeting.term.holds(today), meeting.attendances.seated().count()) == (True, 12)
    assert {seat.member.surname[:2] for seat in Appointment.objects.as_of(today)} == {"見本"}
    assert Assessment.objects.running().count() == Audit.objects.filter(status=AuditStatus.PLANNED).count() == 1
    behind = [row.is_behind for row in read_board(fiscal_year.of(today), today).rows]
    assert not all(behind)
    assert any(behind) or (today.month, today.day) == (4, 1)
    assert Survey.objects.get(status=SurveyStatus.OPEN).due_on > today


def check_the_past(today):
    indexing.complete()
    client = Client()
    client.force_login(User.objects.get(username="kansa"))
    page = client.get(reverse("unusual_changes")).context
    lists = page["unchecked"] | page["unfiled"] | {name: page[name] for name in ("hours", "masses", "corrections")}
    assert [kind for kind, rows in lists.items() if not rows] == []
    by_people = list(IndexedChange.objects.filter(actor__isnull=False))
    assert max(row.written_at for row in by_people) <= timezone.now()
    if today.month != 4:  # the open cases begin with the fiscal year
        assert page["late"]
        assert len({timezone.localdate(row.written_at) for row in by_people}) > 10
    assert len({row.actor for row in by_people}) > 10


def tasks_on_home(user, today):
    """A row for each single task, wherever the home puts it."""
    for pile in inbox_of(user, today):
        for row in pile.rows:
            if row.folded:
                for _, rows in tasks_by_department(user, today, row.source.code, folded=row):
                    yield from rows
            else:
                yield row
                yield from row.following


def check_an_ordinary_morning(today):
    assert [setting.title for setting in SETTINGS if setting.lacks().exists()] == []
    misfits = misfit_queries.of_user(User.objects.get(username="kokai-tanto"), today, {})
    assert [misfit.title for misfit in misfits if misfit.since and misfit.rule.is_legal_duty] == []
    for user in User.objects.all():
        late = [row for row in tasks_on_home(user, today) if row.days < 0]
        assert [row.task.title for row in late if row.days < -MOST_DAYS_LATE] == [], user
        assert len(late) <= 3, (user, [row.task.title for row in late])


def check_the_released_tasks(today):
    listed = {
        (user.username, row.source.code, row.task.title)
        for user in User.objects.all()
        for row in tasks_on_home(user, today)
    }
    with RELEASED_TASKS.open(encoding="utf-8") as file:
        lines = list(csv.DictReader(file, delimiter="\t"))
    released = {(line["account"], line["source"], line["title"]): line["gone"] for line in lines}
    assert released.keys() - listed == {task for task, reason in released.items() if reason}


def check_homes(today):
    for user in User.objects.filter(username__in=ROLES):
        client = Client()
        client.force_login(user)
        page = client.get(reverse("home"))
        late = map("".join, re.findall(r"([\d,]+)\s*日超過|目安から([\d,]+)日", strip_tags(page.text)))
        assert (page.status_code, [days for days in late if int(days.replace(",", "")) > 60]) == (200, []), user
        drawn = html.fromstring(page.content).xpath("//*[contains(@class, 'inbox')]//li/p/a/text()")
        own = page.context["inbox"].own
        assert (sorted(drawn), own.more) == (sorted(row.task.title for row in own.rows), 0), user
        for source, task, *_ in page.context["inbox"].own.rows:
            assert task.verb != TaskSource.verb, source.code
            step = client.get(task.step_url or task.url)
            step = client.get(step["Location"]) if "Location" in step else step
            assert step.status_code == 200, (user, task)
            assert "令和3年度" not in task.title or source.code != "appeals"
        for row in (row for pile in page.context["inbox"] for row in pile.rows):
            if row.folded:
                assert client.get(row.task.url).context["total"] == row.size, row.task
            elif count := re.search(r"（(\d+)件）$", row.task.title):
                assert client.get(row.task.url).context["list"]["pager"].total == int(count[1]), row.task
        assert [due.title for due in dues(user, today) if (today - due.day).days > 60] == [], user


def check_report_and_public_pages(today):
    year, client = fiscal_year.of(today) - 1, Client()
    report = AnnualReport.objects.get(fiscal_year=year)
    assert (report.issued_on <= today, corrections(report)) == (True, [])
    assert "見本：予防接種に関する事務" in client.get(reverse("public_report", args=[year])).text
    found = strip_tags(client.get(reverse("public_search"), {"q": "特別区民税"}).text)
    assert "見本：特別区民税・都民税課税台帳ファイル" in found
    client.force_login(User.objects.get(username="kokai-tanto"))
    page = client.get(reverse("annual_report"), {"year": year}).text
    assert ("実際の区の運用状況ではありません" in page, "不明" in page) == (True, False)
    check = TrailCheck.objects.get()
    assert (check.is_full, check.fault_count, check.links > 9_000) == (True, 0, True)


def check_a_second_loading(today):
    end_transaction()
    links = Link.objects.count()
    call_command("load_demo", if_empty=True)
    finish.call("nerima", today.isoformat())
    end_transaction()
    assert Link.objects.count() == links
