"""履歴の検証: each night and on a press of the button; what is found is told and named, what is whole is anchored."""

from datetime import datetime, timedelta
from threading import Thread

import pytest
from django.core import mail
from django.core.management import call_command
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.files.services import content_of
from nerima_core.history import anchors, verification
from nerima_core.history.anchors import Anchor
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import nightly
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Department, Role
from nerima_privacy.reports import sheets
from oversight.audits.models import TrailCheck
from oversight.audits.services import trail_checks
from oversight.audits.services.papers import draft_audit_paper, edit_audit_paper, issue_audit_paper
from tests.audits.factories import TODAY, AuditItemFactory, settled
from tests.history.test_chain import tamper
from tests.incidents.pages import signed_in
from tests.organization.factories import OrganFactory, person
from tests.printing.papers import fold, text_of
from tests.reports.factories import issued, table_issued
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db(transaction=True)
TRAIL = "organization_historicaldepartment"
WARD = timezone.get_default_timezone()


@pytest.fixture(autouse=True)
def _own_anchor(settings, tmp_path):
    """What lies beside the database, for one test."""
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"


@pytest.fixture
def organ():
    return OrganFactory(name="区長")


def worker():
    call_command("db_worker", batch=True, interval=0, startup_delay=False, verbosity=0)


def checked(**given):
    return trail_checks.check_trail(**{"in_full": False, "actor": SYSTEM, "begun_at": timezone.now()} | given)


def test_the_button_has_the_trail_checked_and_the_page_says_that_it_is_whole(organ):
    auditor = signed_in(Role.AUDITOR)
    page = reverse("trail_check_list")
    assert "検証の記録はありません" in auditor.get(page).content.decode()
    for _ in range(2):  # who presses twice asks once
        assert auditor.post(reverse("check_trail")).status_code == 303
    assert "検証しています" in auditor.get(page).content.decode()
    worker()
    assert "異常はありませんでした" in auditor.get(page).content.decode()
    check = TrailCheck.objects.get()
    assert Anchor.read(check.anchor) == anchors.kept()
    assert "署名" in auditor.get(check.get_absolute_url()).content.decode()


@pytest.mark.both_engines
def test_what_is_found_is_told_once_and_named_with_both_sides(organ, client):
    office, auditor = person(Role.OFFICE), person(Role.AUDITOR)
    row = organ.history.get().history_id
    tamper(f"UPDATE {TRAIL} SET name = '別の名称' WHERE history_id = {row}")
    checked()
    check = checked()
    assert (check.fault_count, check.anchor, anchors.kept()) == (2, "", None)
    assert [notice.user for notice in Notice.objects.order_by("user")] == [office, auditor]
    client.force_login(auditor)
    page = client.get(Notice.objects.first().url).content.decode()
    assert (verification.CHANGED in page, "最新の履歴と一致しません" in page) == (True, True)
    assert "名称：区長 → 別の名称" in page
    assert "名称：別の名称 → 区長" in page
    changes = client.get(reverse("change_list")).content.decode()
    assert str(check) in changes  # the check itself is a change like any other


def test_a_cut_end_is_found_by_the_anchor_beside_the_database(organ):
    anchors.keep(Anchor.now(timezone.now()))
    last = Department.history.latest("history_id").history_id
    tamper(
        "DELETE FROM history_link WHERE sequence > 0",
        f"DELETE FROM {TRAIL} WHERE history_id = {last}",
        f"DELETE FROM organization_department WHERE id = {organ.pk}",
    )
    assert [fault.what for fault in checked().faults] == [verification.CUT]


def test_an_anchor_beside_the_database_that_was_changed_is_no_anchor(organ, settings):
    anchors.keep(Anchor.now(timezone.now()))
    text = settings.HISTORY_ANCHOR.read_text(encoding="utf-8")
    settings.HISTORY_ANCHOR.write_text(text.replace("件数: 1", "件数: 0"), encoding="utf-8")
    assert [fault.what for fault in checked().faults] == [verification.SPOILT]


def test_a_later_check_reads_the_chain_from_where_it_was_whole_and_once_a_week_all_of_it(organ):
    now, told = timezone.now(), []
    first = trail_checks.check_nightly(now)
    row = organ.history.get().history_id
    tamper(f"UPDATE {TRAIL} SET actor_name = '別人' WHERE history_id = {row}")
    later = checked(say=told.append)
    assert (first.is_full, later.fault_count, told[0] - Anchor.read(first.anchor).count) == (True, 0, 1)
    nights = [trail_checks.check_nightly(now + timedelta(days=days)) for days in (6, 8)]
    assert [(night.is_full, [fault.row for fault in night.faults]) for night in nights] == [(False, []), (True, [row])]


def test_an_anchor_is_mailed_to_the_auditors(organ, settings):
    auditor = person(Role.AUDITOR)
    auditor.email = "kansa@example.jp"
    auditor.save_as(SYSTEM, action="edit_organization", reason="連絡先")
    check = checked()
    worker()
    (sent,) = mail.outbox
    assert sent.to == ["kansa@example.jp"]
    assert Anchor.read(sent.body.partition("\n\n")[2]) == Anchor.read(check.anchor)


def test_what_a_sheet_shows_of_an_anchor_is_found_in_the_chain_until_it_is_cut(organ):
    auditor = signed_in(Role.AUDITOR)
    anchor = Anchor.now(timezone.now())
    count, _, head = anchor.printed.partition("履歴")[2].partition("件　末尾 ")
    asked = {"count": count, "head": head}
    page = reverse("trail_check_list")
    assert "一致しました。" in auditor.get(page, asked).content.decode()
    assert "一致しません。" in auditor.get(page, asked | {"head": "0" * 32}).content.decode()
    refused = auditor.get(page, asked | {"head": "12ab"})
    assert (refused.status_code, "現在4文字" in refused.content.decode()) == (422, True)


def test_what_is_issued_bears_the_anchor_of_its_day_at_the_foot():
    seed_layouts(SYSTEM)
    AuditItemFactory()
    settled()
    paper = draft_audit_paper(fiscal_year=2024, paper_day=TODAY, actor=SYSTEM)
    texts = {name: getattr(paper, name).replace("（記入してください）", "手引") for name in ("overview", "results")}
    said = {name: getattr(paper, name) for name in ("title", "issuer", "paper_day", "lock")}
    paper = edit_audit_paper(paper, actor=SYSTEM, **said | texts)
    table_issued()
    anchor = Anchor.now(timezone.now())
    paper = issue_audit_paper(paper, lock=paper.lock, on=TODAY, actor=SYSTEM)
    assert fold(anchor.printed) in fold(text_of(content_of(paper.file)))
    anchor = Anchor.now(timezone.now())
    assert fold(anchor.printed) in fold(text_of(sheets.printed(issued(), TODAY, allow_missing=False)))


def test_the_worker_checks_each_night_and_plans_the_next(organ):
    evening = datetime(2026, 4, 1, 18, tzinfo=WARD)
    nightly.plan(evening)
    nightly.plan(evening)
    entry = DBTaskResult.objects.get()
    assert timezone.localtime(entry.run_after) == datetime(2026, 4, 2, nightly.HOUR, tzinfo=WARD)
    worker()  # that night is over since long
    assert TrailCheck.objects.get().fault_count == 0
    following = DBTaskResult.objects.exclude(pk=entry.pk).get(run_after__gt=timezone.now())
    assert following.run_after - timezone.now() <= timedelta(days=1)


@pytest.mark.both_engines
def test_a_check_sees_one_moment_and_keeps_nobody_from_writing(organ):
    found = verification.verify(tell=lambda count: _elsewhere(lambda: OrganFactory(name="教育委員会")))
    assert list(found) == []
    assert (Link.objects.count(), Department.objects.count()) == (2, 2)


def _elsewhere(write):
    """Done by somebody else, on a connection of their own."""

    def call():
        try:
            write()
        finally:
            connection.close()

    thread = Thread(target=call)
    thread.start()
    thread.join()
