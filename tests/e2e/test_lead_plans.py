"""An activity with its file and a contract is put off, and ended, from each role's home with the screens counted."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from registry.records.sheets.kinds import OUTSOURCING
from tests.e2e.access import axe_findings
from tests.e2e.filing import field, fill
from tests.e2e.leading import Walk, follow
from tests.file_register.factories import registered_file
from tests.records import factories as made
from tests.registry.factories import registered_activity
from tests.registry.test_consistency import notified

pytestmark = pytest.mark.sweep
NAME = "補聴器購入費の助成に関する業務"
SOON, LATER = (timezone.localdate() + timedelta(days=days) for days in (30, 90))


def registered(since):
    department = Department.objects.get(name="収納課", valid_to=None)
    activity = registered_activity(department, since, name=NAME, number_as_printed="1303-91")
    file = registered_file(department, since, activities=[activity.activity], name="助成のファイル")
    named = {"activity": activity.activity, "activity_number": "1303-91", "activity_name": NAME}
    contract = made.draft(
        OUTSOURCING, department=department, continues_from=format_date(since), **named | made.CONFIRMED
    )
    return [activity, file, made.the_record(notified(contract))]


def ask(ward, answer):
    clerk = Walk(page := ward.window("shuno-tanto"))
    clerk.start("登録した内容を変更する")
    field(page, "変更する業務・個人情報ファイル・記録票").select_option(label=NAME)
    clerk.next("選択")
    expect(page.get_by_role("link", name=answer)).to_be_visible()
    assert axe_findings(page) == []
    page.get_by_role("link", name=answer).click()
    return clerk


def take_task(ward, user, button):
    walk = Walk(page := ward.window(user))
    follow(page.get_by_role("listitem").filter(has_text=NAME).locator("a.btn").first)
    expect(page.get_by_role("main")).to_contain_text("軽自動車税事務等委託")
    assert axe_findings(page) == []
    walk.next(button)
    return walk.loads


def periods(rows):
    for row in rows:
        row.refresh_from_db()
    return {(row.valid_from, row.valid_to) for row in rows}


def test_an_activity_is_put_off_with_its_file_and_its_contract_in_eleven_screens(ward):
    rows = registered(SOON)
    clerk = ask(ward, "開始の日")
    expect(clerk.page.get_by_label("助成のファイル")).to_be_checked()
    fill(clerk.page, {"変更後の日": format_date(LATER), "理由": "予算の成立が遅れたため"})
    assert axe_findings(clerk.page) == []
    clerk.next("申請")
    assert clerk.loads + take_task(ward, "shuno-kacho", "承認") + take_task(ward, "kokai-tanto", "受理") <= 11
    assert periods(rows) == {(LATER, None)}
    clerk.page.get_by_role("link", name=f"業務「{NAME}」の開始").last.click()
    clerk.page.get_by_text("変更する", exact=True).click()
    assert axe_findings(clerk.page) == []


def test_an_activity_is_ended_with_its_file_and_its_contract_in_eleven_screens(ward):
    rows = registered(since := timezone.localdate() - timedelta(days=100))
    clerk = ask(ward, "終了する")
    fill(clerk.page, {"廃止年月日（この日から廃止）": format_date(LATER), "理由": "事業を終えるため"})
    clerk.page.get_by_label("保有しない", exact=True).check()
    follow(clerk.page.get_by_role("button", name="廃止を申請"))
    assert clerk.loads + take_task(ward, "shuno-kacho", "承認") + take_task(ward, "kokai-tanto", "廃止を登録") <= 11
    assert periods(rows) == {(since, LATER)}
